"""``geocluster import``: the project it writes can be used at once, and what it refuses leaves nothing."""

import json
from pathlib import Path

import pytest

from designer.persistence.files import load
from tests.support.commands import in_process
from tests.support.plain_texts import pdf_pages
from tests.support.processes import command
from tests.support.workbooks import rvtools, workbook


@pytest.fixture
def export(tmp_path: Path) -> Path:
    path = tmp_path / "export.xlsx"
    path.write_bytes(rvtools())
    return path


@pytest.mark.slow
def test_an_imported_design_opens_checks_simulates_and_reports(tmp_path: Path, export: Path) -> None:
    made = command("import", export.name, "-o", "plan.geocluster", "--json", cwd=tmp_path)

    assert (made.returncode, made.stderr) == (0, b"")
    answer = json.loads(made.stdout)
    assert (answer["format"], answer["kind"], answer["label"]) == ("geocluster/import/1", "rvtools", "2+2")
    assert answer["vms"] == ["vm-01", "vm-02", "vm-03"]
    assert {"subject": "vm", "name": "golden", "id": None, "site": None, "reason": "template"} in answer["lines"]
    project = load(tmp_path / "plan.geocluster")
    assert project.title == "export"
    assert [entry.text for entry in project.registers] == answer["assumptions"]
    for words in (
        ("check", "plan.geocluster"),
        ("simulate", "plan.geocluster", "--migrate", "vm-01", "--to", "s1"),
        ("failures", "plan.geocluster"),
        ("report", "plan.geocluster", "-o", "plan.pdf"),
    ):
        done = command(*words, cwd=tmp_path)
        assert done.returncode == 0, done.stderr


@pytest.mark.slow
@pytest.mark.parametrize(("written", "printed"), [("en", "cs"), ("cs", "en")])
def test_an_import_in_one_language_gives_a_document_in_the_other(
    tmp_path: Path, export: Path, written: str, printed: str
) -> None:
    words = {
        "en": ("Array P", "Imported from RVTools", "Hosts are assigned to sites by datacenter"),
        "cs": ("Pole P", "Importováno z", "Hostitelé jsou přiřazeni k lokalitám podle datacentra"),
    }
    in_process("import", export.name, "-o", "plan.geocluster", "--language", written, cwd=tmp_path)
    in_process("report", "plan.geocluster", "-o", "plan.pdf", "--profile", "lld", "--language", printed, cwd=tmp_path)

    pages = " ".join(" ".join(page.split()) for page in pdf_pages(tmp_path / "plan.pdf"))

    assert [text for text in words[written] if text in pages] == []
    assert all(text in pages for text in words[printed])


@pytest.mark.sweep
@pytest.mark.parametrize(
    ("data", "words", "sentence"),
    [
        (b"nothing", (), "export.xlsx is not in a recognised inventory format."),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + "EncryptedPackage".encode("utf-16-le"), (), "protected by a password"),
        (b"nothing", ("--kind", "rvtools"), "is not an export from RVTools"),
        (rvtools(), ("--kind", "visio"), "--kind must be one of"),
        (rvtools(), ("-o", "export.xlsx"), "would be overwritten"),
        (rvtools(), ("-o", ""), "import requires -o; see"),
    ],
)
def test_what_cannot_be_imported_gets_one_sentence_and_writes_nothing(
    tmp_path: Path, data: bytes, words: tuple[str, ...], sentence: str
) -> None:
    (tmp_path / "export.xlsx").write_bytes(data)

    done = in_process("import", "export.xlsx", "-o", "plan.geocluster", *words, cwd=tmp_path)

    assert (done.returncode, done.stdout) == (2, b"")
    assert done.stderr.decode().count("\n") == 1
    assert sentence in done.stderr.decode()
    assert [path.name for path in tmp_path.iterdir()] == ["export.xlsx"]
    assert (tmp_path / "export.xlsx").read_bytes() == data


def test_the_collector_for_hyper_v_comes_with_the_program(tmp_path: Path) -> None:
    done = in_process("import", "--collector", "collect.ps1", cwd=tmp_path)

    assert done.returncode == 0, done.stderr
    assert b"Get-VMHost" in (tmp_path / "collect.ps1").read_bytes()


@pytest.mark.slow
def test_an_existing_project_is_replaced_and_kept_as_its_backup(tmp_path: Path, export: Path) -> None:
    before = tmp_path / "plan.geocluster"
    assert in_process("new", str(before), "--nodes", "1+1").returncode == 0

    assert in_process("import", str(export), "-o", str(before)).returncode == 0

    assert load(before).designs[0].label == "2+2"
    assert load(tmp_path / "plan.geocluster.bak").designs[0].label == "1+1"


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["drawio", "graphml"])
def test_a_drawing_for_others_comes_back_as_the_design_it_was(tmp_path: Path, kind: str) -> None:
    assert in_process("new", "plan.geocluster", "--nodes", "2+1", cwd=tmp_path).returncode == 0
    assert in_process("draw", "plan.geocluster", "-o", f"plan.{kind}", cwd=tmp_path).returncode == 0
    refused = in_process("import", f"plan.{kind}", "-o", "back.geocluster", cwd=tmp_path)
    assert (refused.returncode, b"--with-design" in refused.stderr) == (2, True)
    assert in_process("draw", "plan.geocluster", "-o", f"plan.{kind}", "--with-design", cwd=tmp_path).returncode == 0

    done = in_process("import", f"plan.{kind}", "-o", "back.geocluster", cwd=tmp_path)

    assert (done.returncode, done.stderr) == (0, b"")
    assert load(tmp_path / "back.geocluster").designs[0].nodes == load(tmp_path / "plan.geocluster").designs[0].nodes


@pytest.mark.every_case
def test_flags_correct_the_mapping_and_the_answer_names_what_was_not_read(tmp_path: Path) -> None:
    sheets = {"A": [["Gerät", "RAM", "Disk", "Note"], ["crm", 512, 300, "old"]], "B": [["Name", "RAM"], ["web", 4]]}
    (tmp_path / "list.xlsx").write_bytes(workbook(sheets))
    flags = ("--column", "Gerät=name", "--unit", "memory=GB", "--sheet", "A", "--json")

    answer = json.loads(in_process("import", "list.xlsx", "-o", "plan.geocluster", *flags, cwd=tmp_path).stdout)

    assert (answer["unused_columns"], answer["unused_sheets"]) == (["Note"], ["B"])
    (vm,) = load(tmp_path / "plan.geocluster").designs[0].vms
    assert (vm.name, vm.memory.startup_mib, vm.disk_gib) == ("crm", 512 * 1024, 300)
