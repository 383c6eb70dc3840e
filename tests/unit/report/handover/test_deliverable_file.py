"""A file that is written on its own keeps an edited predecessor, as an export does, and no other."""

import errno
from pathlib import Path

import pytest

from designer.base.errors import ProjectUnwritable
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint
from designer.report.handover.deliverable_file import write_deliverable
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.commands import in_process
from tests.support.folders import held

PROJECT = project_of(built(Blueprint(1, 1, vms=1)))


def export_runbook(folder: Path, version: str | None = None) -> None:
    export_handover(PROJECT, HandoverOrder(folder, {Deliverable.RUNBOOK: ("md",)}, version=version))


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("report", "mine.docx"),
        ("runbook", "mine.md"),
        ("draw", "mine.drawio"),
        ("prices", "mine.csv"),
        ("animate --fail node:p1", "mine.html"),
    ],
)
def test_a_command_keeps_an_edited_file_and_no_other(tmp_path, command, name):
    save(PROJECT, tmp_path / "p.geocluster")
    output = tmp_path / "out" / name
    output.parent.mkdir()
    words = (*command.split(), tmp_path / "p.geocluster", "-o", output)
    for language in ("cs", "en"):
        assert in_process(*words, "--language", language).returncode == 0
    assert held(output.parent).keys() == {name}
    edited = output.read_bytes() + b"mine"
    output.write_bytes(edited)

    done = in_process(*words)

    copy = output.with_stem("mine.kept-1")
    assert (done.returncode, held(output.parent).keys()) == (0, {name, copy.name})
    assert copy.read_bytes() == edited != output.read_bytes()
    assert copy.name.encode() in done.stderr


@pytest.mark.parametrize(("content", "copies"), [(b"a colleague's", {"a.kept-1.md": b"a colleague's"}), (b"", {})])
def test_a_file_without_a_record_is_kept_unless_it_is_empty(tmp_path, content, copies):
    (tmp_path / "a.md").write_bytes(content)

    write_deliverable(b"new", tmp_path / "a.md")

    assert held(tmp_path) == {"a.md": b"new"} | copies


def test_a_failed_write_leaves_no_copy(tmp_path, monkeypatch):
    file, replace = tmp_path / "a.md", Path.replace
    file.write_bytes(b"mine")

    def refuse(source: Path, target: Path) -> None:
        if target == file:
            raise OSError(errno.EIO, "refused")
        replace(source, target)

    monkeypatch.setattr(Path, "replace", refuse)
    with pytest.raises(ProjectUnwritable):
        write_deliverable(b"new", file)

    assert held(tmp_path) == {"a.md": b"mine"}


@pytest.mark.slow
def test_an_export_and_a_single_file_replace_each_other_without_copies(tmp_path):
    export_runbook(tmp_path)
    write_deliverable(b"on its own", tmp_path / "runbook.md")
    export_runbook(tmp_path)

    assert held(tmp_path).keys() == {"runbook.md"}


@pytest.mark.slow
def test_an_issue_does_not_move_a_single_file_away(tmp_path):
    write_deliverable(b"drawn", tmp_path / "network.svg")

    export_runbook(tmp_path, "1.0")

    assert held(tmp_path)["network.svg"] == b"drawn"


@pytest.mark.slow
def test_an_edited_file_of_an_issued_version_is_kept_once(tmp_path):
    export_runbook(tmp_path, "1.0")
    for edit in (b"first", b"second"):
        (tmp_path / "runbook.md").write_bytes(edit)
        write_deliverable(b"new", tmp_path / "runbook.md")

    assert held(tmp_path / "1.0")["runbook.md"] == b"first"
    assert {path.name: path.read_bytes() for path in tmp_path.glob("*.kept-*")} == {"runbook.kept-1.md": b"second"}
