"""``geocluster report``: formats, paper and templates."""

from pathlib import Path

import docx
import pptx
import pytest
from openpyxl import load_workbook

from designer.assets.loader import sample_bytes
from designer.base.texts import ENGLISH
from designer.cli.main import main
from designer.model.project_data.authoring import Template
from designer.persistence.files import load
from designer.persistence.template_file import save_template
from designer.report.document import DOCUMENT_KINDS, report


@pytest.fixture(autouse=True)
def in_folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("a.geocluster").write_bytes(sample_bytes("article"))


@pytest.mark.slow
def test_word_takes_a_saved_template_and_the_paper() -> None:
    save_template(Template(company="Fabrikam"), Path("ours.json"))

    assert main(["report", "a.geocluster", "-o", "a.DOCX", "--template", "ours.json", "--paper", "letter"]) == 0

    section = docx.Document("a.DOCX").sections[1]
    assert (section.page_width.inches, section.page_height.inches) == (8.5, 11)
    assert "Fabrikam" in section.footer.paragraphs[0].text


@pytest.mark.slow
def test_excel_lists_the_vms_with_their_memory_as_a_number() -> None:
    assert main(["report", "a.geocluster", "-o", "a.xlsx", "--profile", "lld"]) == 0

    vm = load(Path("a.geocluster")).main_design().vms[0]
    row = next(row for row in load_workbook("a.xlsx")["VMs"].values if row[0] == vm.name)
    assert vm.memory.startup_mib / 1024 in row


@pytest.mark.slow
def test_the_slides_take_the_design_the_language_and_a_saved_template() -> None:
    save_template(Template(company="Fabrikam"), Path("ours.json"))
    options = ["--design", "one-plus-one", "--language", "cs", "--template", "ours.json"]

    assert main(["report", "a.geocluster", "-o", "a.pptx", *options]) == 0

    presentation = pptx.Presentation("a.pptx")
    last = presentation.slides[-1]
    assert presentation.core_properties.language == "cs-CZ"
    assert "1+1" in last.shapes.title.text
    assert any("Fabrikam" in shape.text for shape in last.placeholders)
    assert Path("a.pptx").stat().st_size < 15_000_000


@pytest.mark.parametrize(
    "option", [("--profile", "lld"), ("--with", "quorum"), ("--without", "quorum"), ("--paper", "letter")]
)
def test_slides_refuse_the_options_of_documents(capsys: pytest.CaptureFixture[str], option: tuple[str, str]) -> None:
    assert main(["report", "a.geocluster", "-o", "a.pptx", *option]) == 2

    assert f"{option[0]} does not apply to slides" in capsys.readouterr().err
    assert not Path("a.pptx").exists()


@pytest.mark.slow
@pytest.mark.parametrize("kind", DOCUMENT_KINDS)
def test_progress_can_cancel_the_writing(kind) -> None:
    def cancel_late(share: float) -> None:
        if 0.85 < share < 1:
            raise InterruptedError

    with pytest.raises(InterruptedError):
        report(
            load(Path("a.geocluster")), translator=ENGLISH, design_id="two-plus-one", kind=kind, progress=cancel_late
        )


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(
    ("output", "template", "named"),
    [
        ("a.pdf", "bad.docx", "only to .docx"),
        ("a.docx", "bad.docx", "damaged"),
        ("a.docx", "none.dotx", "none.dotx"),
        ("a.docx", "none.json", "none.json"),
        ("a.docx", "old.doc", ".dotx"),
        ("bad.docx", "bad.docx", "overwritten"),
    ],
)
def test_a_bad_template_is_refused(capsys: pytest.CaptureFixture[str], output: str, template: str, named: str) -> None:
    Path("bad.docx").write_text("text", "utf-8")

    assert main(["report", "a.geocluster", "-o", output, "--template", template]) == 2

    assert named in capsys.readouterr().err
    assert sorted(path.name for path in Path().iterdir()) == ["a.geocluster", "bad.docx"]


@pytest.mark.slow
def test_the_workbook_lists_every_cable_and_address(tmp_path):
    project, book = str(tmp_path / "cabled.geocluster"), str(tmp_path / "cabled.xlsx")
    assert main(["new", project, "--nodes", "5+5", "--storage", "activecluster", "--network", "separate-storage"]) == 0

    assert main(["report", project, "-o", book, "--profile", "lld"]) == 0

    rows = {sheet.title: sum(cell.value is not None for cell in sheet["C"][1:]) for sheet in load_workbook(book)}
    ethernet = 10 * 4 + 2 * 2 + 2 * 2 + 2 + 4  # node ports, array management, peer links, routes, uplinks
    fibre_channel = 10 * 2 + 2 * (4 + 4) + 2  # HBAs, host and replication ports of the arrays, inter-switch links
    assert rows["Cables"] == ethernet + fibre_channel
    nodes = [row for row in load_workbook(book)["Addresses"].values if row[4] == "Management" and len(row[0]) == 2]
    assert [row[2] for row in nodes] == [f"10.0.10.{host}" for host in range(11, 21)]
