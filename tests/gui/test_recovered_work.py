"""Work that a killed program left behind, and work that was thrown away: both can be had again."""

import errno
import os
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMessageBox, QPushButton
from pytestqt.qtbot import QtBot

from designer.app.dialogs.recovering.change_list import ChangeListDialog
from designer.app.dialogs.recovering.recovery import RecoveryDialog
from designer.app.dialogs.recovering.unsaved import UnsavedDialog
from designer.app.document import autosave
from designer.app.files import project_saver
from designer.app.window.shell import Shell
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project
from designer.persistence.discarded import find_discarded
from designer.persistence.file_state import digest_of
from designer.persistence.files import save, write_project
from designer.persistence.journal import Journal, find_recoverable, read_journal
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import click

pytestmark = pytest.mark.slow


@pytest.fixture
def folder(tmp_path: Path) -> Path:
    return tmp_path / "recovery"


def _left_behind(folder: Path, title: str, origin: Path | None = None) -> None:
    """What a killed program leaves."""
    Journal(folder, origin, key=title).write(_project(title))


def _project(title: str) -> Project:
    return Project(title=title, designs=(build(Blueprint(2, 1)),))


def _saved(tmp_path: Path, title: str) -> Path:
    path = tmp_path / f"{title}.geocluster"
    save(_project(title), path)
    return path


@pytest.mark.parametrize(
    "begin",
    [
        lambda files: files.new_from(_project("From the wizard")),
        lambda files: files.open_made(_project("Imported")),
    ],
    ids=["from numbers", "from an inventory"],
)
def test_a_project_that_is_in_no_file_yet_is_kept_before_its_first_edit(shell, qtbot, monkeypatch, begin) -> None:
    """What a long import brought must not need an edit to be safe."""
    monkeypatch.setattr(autosave, "is_due", lambda edits, _oldest_s: edits > 0)  # without the pause of two seconds
    shell.open_all(())

    begin(shell.shown.window.files)

    qtbot.waitUntil(shell.shown.recovery.path.exists)
    assert [node.name for node in read_journal(shell.shown.recovery.path).project.designs[0].nodes] == [
        "P1",
        "P2",
        "S1",
    ]


def _titles(shell: Shell) -> list[str]:
    return [workspace.controller.project.title for workspace in shell._workspaces]


def _offered(shell: Shell) -> RecoveryDialog:
    return next(widget for widget in shell.shown.window.findChildren(RecoveryDialog) if widget.isVisible())


def test_restored_work_gets_a_tab_of_its_own(shell: Shell, folder: Path, tmp_path: Path) -> None:
    _left_behind(folder, "2+1")
    shell.open_all((_saved(tmp_path, "moravia"),))

    click(_offered(shell).restore)

    assert _titles(shell) == ["moravia", "2+1"]
    assert shell.shown.controller.project.title == "2+1"
    assert not shell.shown.controller.is_clean
    assert [one.project.title for one in find_recoverable(folder)] == []  # it is this run's own journal now
    assert len(list(folder.glob("*.geocluster-journal"))) == 1


def test_everything_that_was_left_behind_comes_back_at_once(shell: Shell, folder: Path) -> None:
    for title in ("one", "two", "three"):
        _left_behind(folder, title)
    shell.open_all(())

    click(_offered(shell).restore)

    assert sorted(_titles(shell)) == ["one", "three", "two"]


def test_work_on_a_file_that_is_open_takes_its_tab_and_not_a_second_one(
    shell: Shell, folder: Path, tmp_path: Path
) -> None:
    path = _saved(tmp_path, "moravia")
    _left_behind(folder, "moravia, changed", path)
    shell.open_all((path,))

    click(_offered(shell).restore)

    assert _titles(shell) == ["moravia, changed"]
    assert shell.shown.controller.path == path


def test_work_on_a_file_that_was_changed_meanwhile_costs_none_of_the_changes(
    shell: Shell, folder: Path, tmp_path: Path
) -> None:
    path = _saved(tmp_path, "moravia")
    _left_behind(folder, "moravia, left behind", path)
    shell.open_all((path,))
    controller = shell.shown.controller
    controller.run(RenameElement(controller.design_id, "p1", "Typed since"))

    click(_offered(shell).restore)

    assert _titles(shell) == ["moravia", "moravia, left behind"]
    assert controller.design.node("p1").name == "Typed since"
    assert shell.shown.controller.path is None  # else one would write over the other


def test_work_on_the_welcome_page_is_compared_before_one_decides(shell: Shell, folder: Path, tmp_path: Path) -> None:
    path = _saved(tmp_path, "plan")
    changed = RenameElement("two-plus-one", "p1", "HV-A1").apply(_project("plan"))
    Journal(folder, path, key="plan").write(changed)
    shell.open_all(())
    window = shell.shown.window

    click(window.pages.welcome.findChild(QPushButton, "recovery:compare"))

    changes = window.findChild(ChangeListDialog)
    assert "P1 → HV-A1" in changes.list.item(0).text()
    changes.reject()
    click(window.pages.welcome.findChild(QPushButton, "recovery:restore"))
    assert shell.shown.controller.design.node("p1").name == "HV-A1"


def test_discarding_on_the_welcome_page_can_be_undone_and_the_work_restored(shell: Shell, folder: Path) -> None:
    _left_behind(folder, "Plan")
    shell.open_all(())
    window = shell.shown.window

    click(window.pages.welcome.findChild(QPushButton, "recovery:discard"))
    assert find_recoverable(folder) == ()
    click(window.strip.findChild(QPushButton))
    click(window.pages.welcome.findChild(QPushButton, "recovery:restore"))

    assert _titles(shell) == ["Plan"]


def test_discarded_work_is_listed_on_the_welcome_page_and_restored_from_there(
    shell: Shell, folder: Path, qtbot: QtBot
) -> None:
    _left_behind(folder, "Plan")
    shell.open_all(())
    welcome = shell.shown.window.pages.welcome
    assert not welcome.discarded.isVisible()
    click(welcome.findChild(QPushButton, "recovery:discard"))

    qtbot.waitUntil(welcome.discarded.isVisible)
    click(welcome.discarded)
    dialog = _offered(shell)
    assert dialog.list.count() == 1
    click(dialog.restore)

    assert _titles(shell) == ["Plan"]
    assert find_discarded(folder) == ()


def test_deleting_for_good_asks_first(shell: Shell, folder: Path) -> None:
    _left_behind(folder, "Plan")
    shell.open_all(())
    click(shell.shown.window.pages.welcome.findChild(QPushButton, "recovery:discard"))
    shell.shown.window.actions_set.trigger("file.recovered")
    dialog = _offered(shell)

    for button, left in ((QMessageBox.StandardButton.Cancel, 1), (QMessageBox.StandardButton.Yes, 0)):
        click(dialog.delete)
        box = next(widget for widget in dialog.findChildren(QMessageBox, "delete-for-good") if widget.isVisible())
        click(box.button(button))

        assert len(find_discarded(folder)) == left

    assert not dialog.isVisible()


def test_one_list_has_unsaved_work_earlier_versions_and_discarded_work(shell, folder, tmp_path) -> None:
    path = _saved(tmp_path, "plan")
    save(_project("newer"), path)
    shell.open_all((path,))
    for title in ("one", "two"):
        _left_behind(folder, title)
    shell.shown.window.actions_set.trigger("file.recovered")
    dialog = _offered(shell)
    dialog.list.item(1).setSelected(False)

    click(dialog.discard)

    kinds = [dialog.list.item(row).text().split(", ")[1].split()[0] for row in range(dialog.list.count())]
    assert kinds == ["unsaved", "saved", "discarded"]
    dialog.list.selectAll()
    assert not dialog.discard.isEnabled()
    assert not dialog.delete.isEnabled()
    click(dialog.restore)
    assert sorted(_titles(shell)) == ["newer", "one", "plan", "two"]


def test_what_is_not_saved_on_closing_is_kept_as_discarded_work(shell: Shell, folder: Path, tmp_path: Path) -> None:
    shell.open_all((_saved(tmp_path, "one"),))
    controller = shell.shown.controller
    controller.run(RenameElement(controller.design_id, "p1", "Typed last"))

    shell.shown.window.actions_set.trigger("file.close")
    box = shell.shown.window.findChild(QMessageBox, "unsaved")
    click(box.button(QMessageBox.StandardButton.Discard))

    (kept,) = find_discarded(folder)
    assert kept.work.project.designs[0].node("p1").name == "Typed last"
    assert find_recoverable(folder) == ()


def test_projects_without_a_tick_at_the_end_are_kept_as_discarded_work(
    shell: Shell, folder: Path, tmp_path: Path
) -> None:
    shell.open_all((_saved(tmp_path, "one"), _saved(tmp_path, "two")))
    for workspace in tuple(shell._workspaces):
        workspace.controller.run(RenameElement(workspace.controller.design_id, "p1", "Changed"))
    shell.shown.window.close()
    dialog = shell.shown.window.findChild(UnsavedDialog)

    QTest.keyClick(dialog.boxes[1], Qt.Key.Key_Space)
    click(dialog.close_button)

    assert [one.work.project.title for one in find_discarded(folder)] == ["two"]


def test_working_without_a_recovery_copy_is_reported_once(
    shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shell.open_all((_saved(tmp_path, "one"),))
    reported: list[str] = []
    shell.shown.controller.noticed.connect(lambda notice: reported.append(str(notice.message)))

    def full(*_: object, **_how: str) -> None:
        raise OSError(errno.ENOSPC, "No space left on device")

    with monkeypatch.context() as disk:
        disk.setattr(Journal, "write", full)
        for name in ("A", "B"):
            shell.shown.controller.run(RenameElement(shell.shown.controller.design_id, "p1", name))
            shell.shown.recovery.write_now()

    assert reported == ["Autosave cannot write a recovery copy: the disk is full."]
    assert shell.shown.recovery.write_now()


def test_what_is_being_saved_is_in_the_recovery_copy_first(
    shell: Shell, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shell.open_all((_saved(tmp_path, "one"),))
    kept: list[str] = []

    def slow(*arguments, **options):
        kept.append(read_journal(shell.shown.recovery.path).project.designs[0].node("p1").name)
        return write_project(*arguments, **options)

    monkeypatch.setattr(project_saver, "write_project", slow)
    shell.shown.controller.run(RenameElement(shell.shown.controller.design_id, "p1", "HV-A1"))
    shell.shown.window.actions_set.trigger("file.save")

    assert kept == ["HV-A1"]


def test_a_journal_that_cannot_be_written_leaves_the_old_one(
    shell: Shell, folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    _left_behind(folder, "Plan")
    shell.open_all(())

    def full(*_: object, **_how: str) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(Journal, "write", full)
    click(shell.shown.window.pages.welcome.findChild(QPushButton, "recovery:restore"))

    assert _titles(shell) == ["Plan"]
    assert [one.project.title for one in find_recoverable(folder)] == ["Plan"]


def test_work_that_is_put_off_stays_within_reach_and_is_reported_with_its_file(shell, folder, tmp_path) -> None:
    path = _saved(tmp_path, "one")
    _left_behind(folder, "newer", path)
    _left_behind(folder, "other")
    shell.open_all(())

    shell.shown.window.findChild(RecoveryDialog).reject()
    assert "Recover work" in str(shell.shown.window.strip.persistent[-1].message)

    shell.shown.window.files.open_file(str(path))
    window = shell.shown.window
    assert str(window.strip.persistent[-1].message) == "Unsaved work on one.geocluster can be restored."

    window.actions_set.trigger("file.recovered")
    next(widget for widget in window.findChildren(RecoveryDialog) if widget.isVisible()).restore.click()
    assert {workspace.controller.project.title for workspace in shell._workspaces} == {"newer", "other"}
    assert window.strip.persistent == ()


def test_without_work_left_behind_the_menu_says_so(shell) -> None:
    shell.open_all(())

    shell.shown.window.actions_set.trigger("file.recovered")

    assert str(shell.shown.window.strip.notice.message).startswith("There is no unsaved work")


def test_work_that_went_on_after_another_program_wrote_does_not_come_back_over_its_file(
    shell, folder, tmp_path
) -> None:
    path = _saved(tmp_path, "one")
    shell.open_all((path,))
    space = shell.shown
    space.controller.run(RenameElement(space.controller.design_id, "p1", "Early"))
    space.recovery.write_now()
    assert not read_journal(space.recovery.path).is_overtaken

    save(_project("Somebody else's"), path)
    space.controller.run(RenameElement(space.controller.design_id, "p2", "Late"))
    space.recovery.write_now()
    space.window.files.open_recovered(read_journal(space.recovery.path))

    assert (shell.shown.controller.path, shell.shown.controller.design.node("p2").name) == (None, "Late")
    assert "has changed since this work began" in str(shell.shown.window.strip.notice.message)


def test_each_tab_shows_its_own_work_until_that_is_settled_anywhere(shell, folder, tmp_path, qtbot) -> None:
    paths = _saved(tmp_path, "one"), _saved(tmp_path, "two")
    _left_behind(folder, "newer", paths[1])
    shell.open_all(paths)
    first, second = shell._workspaces
    first.window.findChild(RecoveryDialog).reject()
    assert "two.geocluster" in str(second.window.strip.persistent[-1].message)

    shell.show(second)
    second.window.files.open_recovered(*find_recoverable(folder))
    shell.show(first)

    qtbot.waitUntil(first.window.strip.isHidden)
    assert second.window.strip.persistent == ()


def test_work_restored_while_its_file_is_away_still_knows_that_file(shell, folder, tmp_path) -> None:
    path = _saved(tmp_path, "one")
    Journal(folder, path).write(_project("newer"), base=digest_of(path))
    path.unlink()
    shell.open_all(())
    space = shell.shown
    space.window.files.open_recovered(*find_recoverable(folder))
    assert "deleted or moved" in str(space.window.strip.notice.message)

    save(_project("Somebody else's"), path)
    os.utime(path, (0, 0))

    assert read_journal(space.recovery.path).is_overtaken


def test_what_is_typed_while_changes_are_written_through_still_belongs_to_its_file(
    shell, preferences, tmp_path
) -> None:
    preferences.writes_through = True
    shell.open_all((_saved(tmp_path, "one"),))
    space = shell.shown
    space.controller.run(RenameElement(space.controller.design_id, "p1", "Written"))
    space.controller.open_field.hold(RenameElement(space.controller.design_id, "p2", "Typed"))

    space.recovery.write_now()

    found = read_journal(space.recovery.path)
    assert (space.controller.is_clean, found.is_overtaken) == (True, False)
    assert found.project.designs[0].node("p2").name == "Typed"


def test_restoring_writes_nothing_through(shell, preferences, folder, tmp_path) -> None:
    preferences.writes_through = True
    path = _saved(tmp_path, "one")
    before = path.read_bytes()
    Journal(folder, path).write(_project("newer"), base=digest_of(path))
    shell.open_all(())

    shell.shown.window.files.open_recovered(*find_recoverable(folder))

    assert (shell.shown.controller.path, path.read_bytes()) == (path, before)
