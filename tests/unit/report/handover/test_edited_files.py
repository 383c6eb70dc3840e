"""An export keeps every file that was changed after it was written, and no other."""

import os
from concurrent.futures import CancelledError
from pathlib import Path

import pytest

from designer.persistence.files import save
from designer.persistence.folders import export_record
from designer.planning.blueprint import Blueprint
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, Handover, HandoverOrder
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.commands import in_process
from tests.support.folders import held

PROJECT = project_of(built(Blueprint(1, 1, vms=1)))
NAMES = {"runbook.md", "runbook.ps1"}


@pytest.fixture
def folder(tmp_path, monkeypatch) -> Path:
    monkeypatch.setattr(export_record, "export_records_folder", lambda: tmp_path / "records")
    export(tmp_path / "out")
    return tmp_path / "out"


def export(folder: Path, language="en", kinds=("md", "ps1"), version=None, **options: object) -> Handover:
    order = HandoverOrder(folder, {Deliverable.RUNBOOK: kinds}, language, version=version, reproducible=True)
    return export_handover(PROJECT, order, **options)


@pytest.mark.every_case
def test_each_edit_is_kept_under_a_name_of_its_own(folder):
    generated = held(folder)
    for edit in (b"first", b"second"):
        (folder / "runbook.md").write_bytes(edit)
        handover = export(folder)

    assert held(folder) == generated | {"runbook.kept-1.md": b"first", "runbook.kept-2.md": b"second"}
    assert str(handover.moved) == "What was changed after the last export is kept as runbook.kept-2.md."


@pytest.mark.every_case
def test_an_edit_that_keeps_the_size_and_the_date_is_found(folder):
    file = folder / "runbook.md"
    before, edit = file.stat(), file.read_bytes().swapcase()
    file.write_bytes(edit)
    os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))
    export(folder)
    assert held(folder)["runbook.kept-1.md"] == edit


@pytest.mark.every_case
def test_unchanged_files_leave_no_copies_even_in_a_renamed_folder(folder):
    assert export(folder, "cs").moved is None
    renamed = folder.rename(folder.with_name("renamed"))
    assert export(renamed).moved is None
    assert held(renamed).keys() == NAMES


@pytest.mark.every_case
@pytest.mark.parametrize("edit", [b"", b"mine"])
def test_an_export_of_other_files_in_between_changes_nothing(folder, edit):
    (folder / "runbook.md").write_bytes(held(folder)["runbook.md"] + edit)
    assert export(folder, "cs", kinds=("ps1",)).moved is None
    export(folder, "cs")
    assert held(folder).keys() - NAMES == ({"runbook.kept-1.md"} if edit else set())


@pytest.mark.every_case
@pytest.mark.parametrize("damage", [None, b"{", b"[]"])
def test_without_a_record_whatever_differs_is_kept(folder, tmp_path, damage):
    generated = held(folder)
    (record,) = (tmp_path / "records").iterdir()
    record.unlink()
    if damage:
        record.write_bytes(damage)
    (folder / "runbook.md").write_bytes(b"of an earlier release")

    handover = export(folder)

    assert held(folder) == generated | {"runbook.kept-1.md": b"of an earlier release"}
    assert str(handover.moved) == "The earlier files may have been edited, so they are kept: runbook.kept-1.md."


@pytest.mark.every_case
def test_a_record_that_cannot_be_written_does_not_fail_the_export(folder, monkeypatch):
    monkeypatch.setattr(export_record, "export_records_folder", lambda: folder / "runbook.md/records")
    assert export(folder).moved is None


@pytest.mark.every_case
def test_a_cancel_takes_back_the_copy_and_records_nothing(folder):
    def progress(share):
        if share == 1:
            raise CancelledError

    (folder / "runbook.md").write_bytes(b"mine")
    before = held(folder)
    with pytest.raises(CancelledError):
        export(folder, "cs", progress=progress)
    assert held(folder) == before
    export(folder, "cs")
    assert held(folder).keys() - NAMES == {"runbook.kept-1.md"}


@pytest.mark.every_case
def test_an_edited_file_of_an_issued_version_moves_with_it_and_is_named(folder):
    export(folder, version="1.0")
    (folder / "runbook.md").write_bytes(b"mine")

    handover = export(folder)

    assert (held(folder).keys(), held(folder / "1.0")["runbook.md"]) == (NAMES, b"mine")
    assert str(handover.moved).endswith(f"is kept as {Path('1.0/runbook.md')}.")


@pytest.mark.slow
def test_the_command_names_the_word_file_that_it_kept(folder, tmp_path):
    save(PROJECT, tmp_path / "p.geocluster")
    (folder / "hld.docx").write_bytes(b"mine")

    done = in_process("export", tmp_path / "p.geocluster", "-o", folder)

    assert (len(held(folder)), held(folder)["hld.kept-1.docx"]) == (8 + 1, b"mine")
    assert b"hld.kept-1.docx" in done.stderr
