"""What was issued is recognised by its files, and no command overwrites it."""

from concurrent.futures import CancelledError
from functools import cache
from pathlib import Path

import pytest

from designer.assets.translations import translator
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.undo.session import Session
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint
from designer.report.chapter import Chapter
from designer.report.document import report
from designer.report.handover.export import export_handover
from designer.report.handover.issued_files import issued_files
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.report.subject import find_subject
from designer.report.versions.issuing import issue_command
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.commands import in_process
from tests.support.folders import held
from tests.support.issued_projects import issued
from tests.support.word_files import TemplateBuilder, p, section

DRAFT = project_of(built(Blueprint(1, 1, vms=1)))
RUNBOOK = {Deliverable.RUNBOOK: ("md",)}


@cache
def document(version: str | None, kind: str = "pdf", language: str = "en") -> bytes:
    project = (
        issued(DRAFT, version, without=tuple(Chapter))
        if version
        else SetDocumentDetail("author", "Eva").apply(issued(DRAFT))
    )
    return report(project, translator=translator(language), kind=kind, without=frozenset(Chapter))


def fill(folder: Path) -> dict[str, bytes]:
    """Write what every release leaves of an issued version: its files, and no other record."""
    files = {"hld.pdf": document("1.0"), "runbook.md": b"as sent", "overview.svg": b"<svg/>", "slides.pptx": b"PK"}
    for name, data in files.items():
        (folder / name).write_bytes(data)
    return files


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("version", "kind", "language"),
    [("1.0", "pdf", "en"), ("Rev. B/2 <ČR> & co", "pdf", "cs"), ("Rev. B/2 <ČR> & co", "docx", "cs")],
)
def test_the_cover_names_the_version_whatever_the_project(tmp_path, version, kind, language):
    (tmp_path / f"lld.{kind}").write_bytes(document(version, kind, language))
    assert issued_files(tmp_path).name == version


@pytest.mark.every_case
@pytest.mark.parametrize(("project", "printed_status", "version"), [("1.0", "Approved", "1.0"), (None, "Final", None)])
def test_a_status_on_the_firms_cover_does_not_count(tmp_path, project, printed_status, version):
    cover = (p("Version"), p("{{version}}"), p("Status"), p(printed_status))
    template = TemplateBuilder().saved(*cover, p("{{content}}"), section())
    subject = issued(DRAFT, project, without=tuple(Chapter)) if project else DRAFT
    data = report(subject, translator=translator("en"), kind="docx", without=frozenset(Chapter), word_template=template)
    (tmp_path / "hld.docx").write_bytes(data)
    found = issued_files(tmp_path)
    assert (found and found.name) == version


@pytest.mark.every_case
def test_a_draft_of_the_next_version_and_damaged_files_are_not_issued(tmp_path):
    (tmp_path / "hld.pdf").write_bytes(document(None))
    (tmp_path / "lld.pdf").write_bytes(b"%PDF-1.4 cut short")
    (tmp_path / "lld.docx").write_bytes(b"")
    assert issued_files(tmp_path) is None


@pytest.mark.every_case
def test_a_draft_moves_the_issued_files_and_no_others(tmp_path):
    sent = fill(tmp_path)
    (tmp_path / "offer.pdf").write_bytes(b"mine")

    first = export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK))
    second = export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK))

    assert held(tmp_path / "1.0") == sent
    assert sorted(path.name for path in tmp_path.iterdir()) == ["1.0", "offer.pdf", "runbook.md"]
    assert str(first.moved) == f"The files of the issued version 1.0 were moved to {tmp_path / '1.0'}."
    assert second.moved is None


@pytest.mark.every_case
def test_a_version_without_documents_is_kept_too(tmp_path):
    export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK, version="1.0"))
    sent = held(tmp_path)
    export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK, "cs"))
    assert held(tmp_path / "1.0") == sent
    assert issued_files(tmp_path) is None


@pytest.mark.slow
def test_a_version_moves_away_the_files_of_a_draft_that_it_does_not_replace(tmp_path):
    export_handover(DRAFT, HandoverOrder(tmp_path, {Deliverable.RUNBOOK: ("md", "ps1")}))
    script = held(tmp_path)["runbook.ps1"] + b"# edited"
    (tmp_path / "runbook.ps1").write_bytes(script)

    first = export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK, version="1.0"))
    assert held(tmp_path).keys() == {"runbook.md", ".geocluster-version"}
    export_handover(first.command.apply(DRAFT), HandoverOrder(tmp_path, RUNBOOK, version="1.1"))

    assert str(first.moved) == f"Files of an earlier draft were moved to {tmp_path / 'draft'}: runbook.ps1."
    assert held(tmp_path / "draft") == {"runbook.ps1": script}
    assert held(tmp_path / "1.0").keys() == {"runbook.md", ".geocluster-version"}


@pytest.mark.slow
def test_a_version_that_is_exported_again_moves_a_draft_too_even_in_a_renamed_folder(tmp_path):
    export_handover(DRAFT, HandoverOrder(tmp_path / "old", {Deliverable.RUNBOOK: ("ps1",)}))
    folder = (tmp_path / "old").rename(tmp_path / "new")

    export_handover(issued(DRAFT), HandoverOrder(folder, RUNBOOK))

    assert (held(folder / "draft").keys(), "runbook.ps1" in held(folder)) == ({"runbook.ps1"}, False)


@pytest.mark.slow
def test_a_file_that_no_export_wrote_is_named_but_neither_moved_nor_archived(tmp_path):
    (tmp_path / "slides.pptx").write_bytes(b"mine")
    first = export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK, version="1.0"))
    (tmp_path / "network.png").write_bytes(b"added later")

    export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK))

    assert list(map(str, first.warnings)) == [
        "The version was issued without a customer, so its documents name none.",
        "The folder also holds files that are not part of version 1.0: slides.pptx.",
    ]
    assert held(tmp_path / "1.0").keys() == {"runbook.md", ".geocluster-version"}
    assert held(tmp_path).keys() == {"runbook.md", "slides.pptx", "network.png"}


@pytest.mark.slow
def test_a_cancelled_issue_puts_the_files_of_the_draft_back(tmp_path):
    def progress(share):
        if share == 1:
            raise CancelledError

    export_handover(DRAFT, HandoverOrder(tmp_path, {Deliverable.RUNBOOK: ("ps1",)}))
    with pytest.raises(CancelledError):
        export_handover(DRAFT, HandoverOrder(tmp_path, RUNBOOK, version="1.0"), progress)

    assert [path.name for path in tmp_path.iterdir()] == ["runbook.ps1"]


@pytest.mark.every_case
def test_a_single_output_replaces_its_file_after_the_version_is_copied_once(tmp_path):
    sent, file = fill(tmp_path), tmp_path / "p.geocluster"
    save(DRAFT, file)

    first = in_process("runbook", file, "-o", tmp_path / "runbook.md")
    second = in_process("draw", file, "-o", tmp_path / "overview.svg")

    assert held(tmp_path / "1.0") == sent
    assert (tmp_path / "runbook.md").read_bytes().startswith(b"# Runbook")
    assert b"version 1.0 were copied" in first.stderr
    assert (second.returncode, b"were copied" in second.stderr) == (0, False)


def test_undo_stops_at_an_issued_version():
    session = Session(DRAFT)
    session.run(SetDocumentDetail("author", "Eva"))
    session.run(issue_command(find_subject(session.project, None, with_comparison=False), "1.0", "2026-01-05", ()))
    as_issued = session.project
    session.run(SetDocumentDetail("author", "Petr"))

    assert [session.undo(), session.undo()] == [True, False]
    assert session.project is as_issued
