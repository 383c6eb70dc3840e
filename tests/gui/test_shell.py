"""Several projects in one window: tabs, closing without losing, reopening, damaged and changed files."""

import os
import sys
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QFileDialog, QLineEdit, QMessageBox, QPushButton
from pytestqt.qtbot import QtBot

from designer.app.commands.mnemonics import read
from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.dialogs.import_wizard.wizard import ImportWizard
from designer.app.dialogs.recovering.change_list import ChangeListDialog
from designer.app.dialogs.recovering.recovery import RecoveryDialog
from designer.app.dialogs.recovering.salvage import SalvageDialog
from designer.app.dialogs.recovering.unsaved import UnsavedDialog
from designer.app.files import project_saver
from designer.app.main import ArgumentError, parse, restart_command
from designer.app.runtime.background import TaskRunner
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.services.preferences import Preferences, Theme
from designer.app.window.shell import Shell
from designer.base.errors import ProjectUnwritable
from designer.base.texts import msg
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project
from designer.persistence.files import load, save
from designer.persistence.lock_note import Holder, read_note, remove_note, write_note
from designer.planning.blueprint import Blueprint, build
from tests.support.workbooks import rvtools

pytestmark = pytest.mark.slow


@pytest.fixture
def file_of(tmp_path: Path) -> Callable[[str], Path]:
    def made(title: str) -> Path:
        path = tmp_path / f"{title}.geocluster"
        save(Project(title=title, designs=(build(Blueprint(2, 1)),)), path)
        return path

    return made


def _names(shell: Shell) -> list[str]:
    bar = shell.shown.window.projects
    return [bar.tabText(place) for place in range(bar.count())]


def _rename(shell: Shell, name: str) -> None:
    controller = shell.shown.controller
    assert controller.run(RenameElement(controller.design_id, "p1", name))


def _answer(shell: Shell, button: QMessageBox.StandardButton) -> None:
    box = shell.shown.window.findChild(QMessageBox, "unsaved")
    assert box is not None
    QTest.mouseClick(box.button(button), Qt.MouseButton.LeftButton)
    box.deleteLater()


def test_a_second_file_gets_a_tab_of_its_own_and_the_first_stays(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"),))
    _rename(shell, "Kept")

    shell.shown.window.files.open_file(str(file_of("two")))

    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["one", "two"]
    assert shell.shown.controller.project.title == "two"
    assert _names(shell) == ["one.geocluster *", "two.geocluster"]
    assert not shell._workspaces[0].controller.is_clean


def test_every_file_that_is_opened_gets_its_findings(
    qapp, qtbot: QtBot, preferences: Preferences, tmp_path: Path, file_of
) -> None:
    tasks = TaskRunner()
    shell = Shell(qapp, preferences, tasks, folder=tmp_path / "recovery")

    shell.open_all((file_of("one"), file_of("two")))

    qtbot.waitUntil(lambda: all(one.controller.judgement.findings for one in shell._workspaces), timeout=20_000)
    for workspace in tuple(shell._workspaces):
        workspace.window.close_quietly()
        workspace.window.deleteLater()
    shell.stop()
    tasks.shutdown()


def test_a_file_that_is_open_comes_to_the_front_instead_of_opening_twice(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"), file_of("two")))

    shell._workspaces[0].window.files.open_file(str(file_of("two")))

    assert len(shell._workspaces) == 2
    assert shell.shown is shell._workspaces[1]


def test_keys_walk_through_the_projects(shell: Shell, file_of, qtbot: QtBot) -> None:
    shell.open_all((file_of("one"), file_of("two")))
    with qtbot.waitExposed(shell._workspaces[0].window):
        shell.show(shell._workspaces[0])

    shell.shown.window.actions_set.trigger("window.next_project")

    assert shell.shown.controller.project.title == "two"
    assert [workspace.window.isVisible() for workspace in shell._workspaces] == [False, True]


def test_closing_a_project_leaves_the_others(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"), file_of("two")))

    shell.shown.window.actions_set.trigger("file.close")

    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["two"]
    assert shell.shown.window.isVisible()


@pytest.mark.parametrize("titles", [("one",), ("one", "two")])
def test_with_everything_saved_the_program_ends_at_the_first_word(shell: Shell, file_of, titles) -> None:
    shell.open_all(tuple(file_of(title) for title in titles))
    shell.show(shell._workspaces[-1])

    shell.shown.window.actions_set.trigger("file.quit")

    assert not any(workspace.window.isVisible() for workspace in shell._workspaces)


def _two_changed(shell: Shell, first: Path, second: Path) -> UnsavedDialog:
    """Both projects changed, and the question that closing the window brings."""
    shell.open_all((first, second))
    _rename(shell, "Changed in one")
    shell.show(shell._workspaces[1])
    _rename(shell, "Changed in two")
    shell.shown.window.close()
    dialog = shell.shown.window.findChild(UnsavedDialog)
    assert dialog is not None
    return dialog


def test_closing_asks_once_about_all_projects_and_saves_those_with_a_tick(shell: Shell, file_of, preferences) -> None:
    paths = file_of("one"), file_of("two")
    dialog = _two_changed(shell, *paths)

    assert [read(box.text()) for box in dialog.boxes] == ["one.geocluster", "two.geocluster"]
    QTest.keyClick(dialog.boxes[1], Qt.Key.Key_Space)
    QTest.mouseClick(dialog.close_button, Qt.MouseButton.LeftButton)

    assert load(paths[0]).designs[0].node("p1").name == "Changed in one"
    assert load(paths[1]).designs[0].node("p1").name == "P1"
    assert not any(workspace.window.isVisible() for workspace in shell._workspaces)
    assert preferences.session == tuple(str(path) for path in paths)


def test_escape_from_the_question_keeps_all_projects_open_and_closing_asks_again(shell: Shell, file_of) -> None:
    dialog = _two_changed(shell, file_of("one"), file_of("two"))

    QTest.keyClick(dialog, Qt.Key.Key_Escape)

    assert shell.shown.window.isVisible()
    assert not any(workspace.controller.is_clean for workspace in shell._workspaces)
    shell.shown.window.close()
    again = next(widget for widget in shell.shown.window.findChildren(UnsavedDialog) if widget.isVisible())
    again.reject()
    assert shell.shown.window.isVisible()


def test_a_project_that_cannot_be_saved_keeps_the_program_open(shell: Shell, file_of, tmp_path: Path) -> None:
    dialog = _two_changed(shell, file_of("one"), file_of("two"))
    shell._workspaces[1].controller.saved_as(tmp_path / "gone" / "two.geocluster")
    _rename(shell, "Changed again")

    QTest.mouseClick(dialog.close_button, Qt.MouseButton.LeftButton)

    assert shell.shown is shell._workspaces[1]
    assert shell.shown.window.isVisible()
    notice = shell.shown.window.strip.notice
    assert "two.geocluster" in str(notice.message)
    assert notice.action == shell.shown.window.files.saver.ask_save, "another place is one click away"


def test_a_file_that_another_program_changed_is_asked_about_before_the_end(shell: Shell, file_of) -> None:
    paths = file_of("one"), file_of("two")
    dialog = _two_changed(shell, *paths)
    save(Project(title="from elsewhere", designs=(build(Blueprint(1, 1)),)), paths[0])
    shell._workspaces[0].watch.look()

    QTest.mouseClick(dialog.close_button, Qt.MouseButton.LeftButton)

    box = shell._workspaces[0].window.findChild(QMessageBox, "changed-outside")
    assert load(paths[0]).title == "from elsewhere"
    box.button(QMessageBox.StandardButton.Save).click()
    assert load(paths[0]).title == "one"
    assert not any(workspace.window.isVisible() for workspace in shell._workspaces)


def test_cancel_keeps_everything_open(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"),))
    _rename(shell, "Changed")

    shell.shown.window.close()
    _answer(shell, QMessageBox.StandardButton.Cancel)

    assert shell.shown.window.isVisible()
    assert not shell.shown.controller.is_clean


def test_the_projects_of_the_last_time_are_opened_where_that_is_wanted(shell: Shell, file_of, preferences) -> None:
    preferences.session = (str(file_of("one")), str(file_of("two")), "/gone/away.geocluster")
    preferences.reopens = True

    shell.open_all(())

    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["one", "two"]


def test_a_damaged_file_is_opened_for_what_is_left_and_is_not_touched(shell: Shell, file_of) -> None:
    path = file_of("hurt")
    hurt = path.read_bytes()[:-400]
    path.write_bytes(hurt)
    shell.open_all(())

    shell.shown.window.files.open_file(str(path))
    shell.shown.window.strip.notice.action()
    dialog = shell.shown.window.findChild(SalvageDialog)
    assert dialog.dropped.count() >= 1
    QTest.mouseClick(dialog.accept_rest, Qt.MouseButton.LeftButton)

    controller = shell.shown.controller
    assert controller.is_open
    assert controller.path is None
    assert not controller.is_clean
    assert path.read_bytes() == hurt


def test_a_damaged_file_is_saved_from_beside_a_project_that_stays_open(shell: Shell, file_of) -> None:
    hurt = file_of("hurt")
    hurt.write_bytes(hurt.read_bytes()[:-400])
    shell.open_all((file_of("one"),))
    _rename(shell, "Kept")

    shell.shown.window.files.open_file(str(hurt))
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)
    assert [workspace.controller.project.title for workspace in shell._workspaces] == ["one"]
    assert _names(shell) == ["one.geocluster *"]
    strip = shell.shown.window.strip
    offer = next(widget for widget in strip.findChildren(QPushButton) if read(widget.text()) == "Recover contents…")
    QTest.mouseClick(offer, Qt.MouseButton.LeftButton)
    dialog = shell.shown.window.findChild(SalvageDialog)
    QTest.mouseClick(dialog.accept_rest, Qt.MouseButton.LeftButton)

    assert [workspace.controller.path is None for workspace in shell._workspaces] == [False, True]
    assert shell.shown.controller.path is None


def test_after_a_save_that_failed_the_next_one_says_that_all_is_well(shell: Shell, file_of, monkeypatch) -> None:
    """Else the sentence about a full disk goes on standing there."""

    def full(_project, path, **_options) -> None:
        raise ProjectUnwritable("disk-full", msg("There is no room left to save {name}.", name=path.name))

    shell.open_all((file_of("one"),))
    _rename(shell, "Kept")
    files, strip = shell.shown.window.files, shell.shown.window.strip
    with monkeypatch.context() as patched:
        patched.setattr(project_saver, "write_project", full)
        files.save()
    assert strip.notice.severity is NoticeSeverity.ERROR

    files.save()

    assert strip.notice.severity is NoticeSeverity.DONE
    assert shell.shown.controller.is_clean


def test_an_earlier_version_is_compared_and_opened_beside_the_present_one(shell: Shell, file_of) -> None:
    path = file_of("plan")
    shell.open_all((path,))
    window = shell.shown.window
    for name in ("HV-1", "HV-2"):
        _rename(shell, name)
        window.actions_set.trigger("file.save")

    window.actions_set.trigger("file.recovered")
    dialog = window.findChild(RecoveryDialog)
    assert dialog.list.count() == 2
    QTest.mouseClick(dialog.compare, Qt.MouseButton.LeftButton)
    changes = dialog.findChild(ChangeListDialog)
    assert "HV-1 → HV-2" in changes.list.item(0).text()
    changes.reject()
    QTest.mouseClick(dialog.restore, Qt.MouseButton.LeftButton)

    first, second = shell._workspaces
    assert [one.controller.design.node("p1").name for one in (first, second)] == ["HV-2", "HV-1"]
    assert (second.controller.path, second.controller.is_clean) == (None, False)
    assert load(path).designs[0].node("p1").name == "HV-2"


def test_a_file_changed_by_another_program_is_noticed_and_not_overwritten_unasked(shell: Shell, file_of) -> None:
    path = file_of("shared")
    shell.open_all((path,))
    _rename(shell, "Mine")
    save(Project(title="Theirs"), path)

    shell.shown.watch.look()
    assert "shared.geocluster" in str(shell.shown.window.strip.notice.message)
    shell.shown.window.actions_set.trigger("file.save")

    box = shell.shown.window.findChild(QMessageBox, "changed-outside")
    assert box is not None
    assert load(path).title == "Theirs"
    QTest.mouseClick(box.button(QMessageBox.StandardButton.Save), Qt.MouseButton.LeftButton)
    assert load(path).designs[0].node("p1").name == "Mine"
    assert not shell.shown.watch.is_changed


def _overwrite_questions(shell: Shell) -> list[QMessageBox]:
    return [box for box in shell.shown.window.findChildren(QMessageBox, "changed-outside") if box.isVisible()]


@pytest.mark.every_case
@pytest.mark.parametrize("way", ["save", "save as", "autosave"])
def test_a_change_that_keeps_the_size_and_the_date_is_not_overwritten(shell: Shell, file_of, preferences, way) -> None:
    path = file_of("shared")
    shell.open_all((path,))
    shell.shown.watch.look()
    _rename(shell, "Mine")
    before = path.stat()
    path.write_bytes(path.read_bytes().replace(b'"shared"', b'"theirs"'))
    os.utime(path, ns=(before.st_atime_ns, before.st_mtime_ns))
    saver = shell.shown.window.files.saver
    preferences.writes_through = way == "autosave"

    {"save": saver.save, "save as": partial(saver.save_to, path), "autosave": saver.autosave}[way]()

    assert load(path).title == "theirs"
    assert not shell.shown.controller.is_clean
    assert len(_overwrite_questions(shell)) == (0 if way == "autosave" else 1)


def test_a_change_while_the_question_is_open_is_asked_about_again(shell: Shell, file_of) -> None:
    path = file_of("shared")
    shell.open_all((path,))
    save(Project(title="Theirs"), path)
    shell.shown.window.files.save()
    save(Project(title="Theirs again"), path)

    _overwrite_questions(shell)[0].button(QMessageBox.StandardButton.Save).click()
    assert load(path).title == "Theirs again"

    _overwrite_questions(shell)[0].button(QMessageBox.StandardButton.Save).click()
    assert load(path).title == "shared"


def test_a_change_while_the_project_is_being_opened_is_noticed(shell: Shell, file_of) -> None:
    path = file_of("shared")
    shell.open_all((path,))
    shell.shown.controller.document_opened.connect(lambda: save(Project(title="Theirs"), path))
    shell.shown.window.files.reload()

    shell.shown.watch.look()

    assert shell.shown.watch.is_changed


def test_what_another_program_changed_is_read_before_it_is_loaded(shell: Shell, file_of) -> None:
    path = file_of("shared")
    shell.open_all((path,))
    window, theirs = shell.shown.window, load(path)
    save(RenameElement(theirs.designs[0].id, "p1", "Theirs").apply(theirs), path)
    shell.shown.watch.look()

    window.strip.notice.other()
    changes = window.findChild(ChangeListDialog)
    assert "P1 → Theirs" in changes.list.item(0).text()
    changes.reject()

    assert shell.shown.controller.design.node("p1").name == "P1"
    window.strip.notice.action()
    assert shell.shown.controller.design.node("p1").name == "Theirs"


def test_our_own_saving_is_no_change_by_another_program(shell: Shell, file_of) -> None:
    shell.open_all((file_of("own"),))
    _rename(shell, "Mine")
    shell.shown.window.actions_set.trigger("file.save")

    shell.shown.watch.look()

    assert not shell.shown.watch.is_changed


def test_who_else_has_the_file_open_is_shown_and_the_note_goes_with_the_window(shell: Shell, file_of) -> None:
    path, mine = file_of("theirs"), file_of("mine")
    write_note(path, Holder("jana", "another-machine", 4711, "2026-01-02T03:04:05Z"))

    shell.open_all((path, mine))

    assert "jana" in str(shell._workspaces[0].window.strip.notice.message)
    assert read_note(path).user == "jana"
    assert read_note(mine) is not None
    shell.shown.window.close()
    assert read_note(mine) is None


@pytest.mark.parametrize("word", ["--theme=purple", "--mode=dream", "--nonsense"])
def test_words_that_mean_nothing_are_refused(word: str) -> None:
    with pytest.raises(ArgumentError) as refusal:
        parse([word])

    assert word.partition("=")[0] in str(refusal.value)


def test_larger_texts_come_with_a_new_start_that_keeps_the_projects(
    shell: Shell, file_of, preferences: Preferences
) -> None:
    paths = file_of("one"), file_of("two")
    shell.open_all(paths)
    window = shell.shown.window

    preferences.size_percent = 110
    action = window.strip.findChild(QPushButton)
    assert action.text() == "Restart now"
    QTest.mouseClick(action, Qt.MouseButton.LeftButton)

    assert shell.is_restart_requested
    assert preferences.session == tuple(map(str, paths))
    assert not window.isVisible()


def test_a_new_start_that_is_not_wanted_after_all_is_forgotten(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"),))
    _rename(shell, "Kept")

    shell.request_restart()
    _answer(shell, QMessageBox.StandardButton.Cancel)

    assert not shell.is_restart_requested


def test_a_file_is_known_by_its_whole_path(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.chdir(tmp_path)

    assert parse(["mine.geocluster"]).paths == (tmp_path / "mine.geocluster",)


@pytest.mark.parametrize(
    ("original", "words", "again"),
    [
        (["py", "-m", "designer", "open", "a"], ["open", "a"], ["-m", "designer", "b", "c"]),
        (["py", "/bin/geocluster"], [], ["/bin/geocluster", "b", "c"]),
    ],
)
def test_the_program_is_started_again_as_it_was_started(
    original: list[str], words: list[str], again: list[str]
) -> None:
    assert restart_command(original, words, ("b", "c")) == [sys.executable, *again]


def test_a_file_that_is_deleted_outside_is_reported_journalled_and_asked_about(shell: Shell, file_of) -> None:
    shell.open_all((path := file_of("one"),))
    space = shell.shown
    path.unlink()

    space.window.close()

    assert "was deleted or moved" in str(space.window.strip.notice.message)
    assert space.recovery.path.exists()
    _answer(shell, QMessageBox.StandardButton.Save)
    assert load(path).title == "one"


@pytest.mark.parametrize(("answer", "title"), [("Cancel", "plan-v1.2"), ("Save", "one")])
def test_a_name_with_a_dot_overwrites_no_project_unasked(shell: Shell, file_of, answer: str, title: str) -> None:
    other = file_of("plan-v1.2")
    shell.open_all((file_of("one"),))
    window = shell.shown.window

    window.files.ask_save()
    dialog = window.findChild(QFileDialog)
    dialog.findChild(QLineEdit).setText("plan-v1.2")
    dialog.accept()
    window.findChild(QMessageBox, "exists").button(QMessageBox.StandardButton[answer]).click()

    assert load(other).title == title


def test_nothing_is_saved_over_the_file_of_another_tab(shell: Shell, file_of) -> None:
    own, other = file_of("one"), file_of("two")
    shell.open_all((own, other))
    window = shell.shown.window

    window.files.ask_save()
    dialog = window.findChild(QFileDialog)
    dialog.setOption(QFileDialog.Option.DontConfirmOverwrite)
    dialog.findChild(QLineEdit).setText(other.name)
    dialog.accept()

    assert (load(other).title, shell.shown.controller.path) == ("two", own)
    assert "open in another tab" in str(window.strip.notice.message)


def test_a_damaged_second_file_at_the_start_is_reported_and_costs_the_window_no_size(
    shell: Shell, file_of, preferences: Preferences
) -> None:
    good, bad, geometry = file_of("good"), file_of("bad"), preferences.geometry
    bad.write_bytes(bad.read_bytes()[:-200])

    shell.open_all((good, bad, good))

    assert len(shell._workspaces) == 1
    assert "bad.geocluster" in str(shell.shown.window.strip.notice.message)
    assert preferences.geometry == geometry


def test_a_file_that_another_program_has_emptied_is_asked_about(shell: Shell, file_of) -> None:
    shell.open_all((path := file_of("one"),))

    path.write_bytes(b"")

    assert shell.shown.window.files.would_lose_work()


def test_writing_through_neither_saves_what_is_discarded_nor_brings_a_moved_file_back(
    shell: Shell, file_of, preferences: Preferences
) -> None:
    preferences.writes_through = True
    shell.open_all((path := file_of("one"),))
    path.rename(path.with_name("moved"))

    shell.shown.window.files.close_document()
    _answer(shell, QMessageBox.StandardButton.Discard)

    assert not path.exists()


def test_another_theme_waits_for_an_open_question(shell: Shell, file_of, preferences, qtbot: QtBot) -> None:
    shell.open_all((file_of("one"),))
    _rename(shell, "Kept")
    window = shell.shown.window
    window.close()

    preferences.theme = Theme.DARK
    qtbot.wait(200)

    assert shell.shown.window is window
    _answer(shell, QMessageBox.StandardButton.Cancel)
    qtbot.waitUntil(lambda: shell.shown.context.is_dark, timeout=60_000)


def test_a_dropped_project_is_known_by_what_is_in_it(shell: Shell, file_of) -> None:
    shell.open_all(())
    path = file_of("one")

    shell.shown.window.imports.open_dropped([str(path.rename(path.with_suffix(".json")))])

    assert shell.shown.controller.project.title == "one"


def test_the_canvas_has_the_keyboard_in_a_window_that_is_built_anew(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"), file_of("two")))

    shell.shown.rebuild()

    assert shell.shown.window.focusWidget() is shell.shown.window.canvas.view


def test_the_note_is_taken_over_from_who_has_left_and_the_warning_goes(shell: Shell, file_of) -> None:
    path, other = file_of("shared"), Holder("jana", "another-machine", 4711, "2026-01-02T03:04:05Z")
    write_note(path, other)
    shell.open_all((path,))
    assert shell.shown.window.strip.persistent

    remove_note(path, other)
    shell.shown.watch.look()

    assert read_note(path).process == os.getpid()
    assert not shell.shown.window.strip.isVisible()


def _import_question(shell: Shell) -> ImportWizard:
    (dialog,) = (widget for widget in shell.shown.window.findChildren(ImportWizard) if widget.isVisible())
    return dialog


def test_exports_dropped_with_a_project_go_into_that_one_in_turn(shell: Shell, file_of, tmp_path: Path) -> None:
    shell.open_all((file_of("one"),))
    exports = [tmp_path / name for name in ("notes.txt", "a.xlsx", "b.xlsx")]
    for path, content in zip(exports, (b"nothing", rvtools(), rvtools()), strict=True):
        path.write_bytes(content)

    shell.shown.window.imports.open_dropped([*map(str, exports), str(file_of("two"))])
    _import_question(shell).reject()
    assert str(shell.shown.window.strip.notice.message) == "2 more files were dropped."
    shell.shown.window.strip.notice.action()
    for _ in range(2):
        dialog = _import_question(shell)
        dialog.as_they_are.setChecked(True)
        for _step in range(3 - dialog.steps.currentRow()):
            dialog.next.click()

    projects = [workspace.controller.project for workspace in shell._workspaces]
    assert {project.title: len(project.designs) for project in projects} == {"one": 1, "two": 3}


def test_a_damaged_file_among_dropped_ones_is_reported_in_the_tab_in_front(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"),))
    damaged = file_of("bad")
    damaged.write_bytes(damaged.read_bytes()[:500])

    shell.shown.window.imports.open_dropped([str(damaged), str(file_of("two"))])

    assert shell.shown.controller.project.title == "two"
    assert "bad.geocluster" in str(shell.shown.window.strip.notice.message)


def test_the_session_is_known_without_an_orderly_end(shell: Shell, file_of, preferences: Preferences) -> None:
    paths = file_of("one"), file_of("two"), file_of("three")
    shell.open_all(paths)

    shell.step(1)

    assert (preferences.session, preferences.session_front) == (tuple(map(str, paths)), str(paths[1]))


def test_the_project_that_was_in_front_is_so_again(shell: Shell, file_of, preferences: Preferences) -> None:
    preferences.session = (str(file_of("one")), str(file_of("two")))
    preferences.session_front, preferences.reopens = preferences.session[1], True

    shell.open_all(())

    assert shell.shown.controller.project.title == "two"


@pytest.mark.parametrize(
    ("fate", "reported"), [("changed", "Another program has changed"), ("gone", "deleted or moved")]
)
def test_a_warning_about_the_file_stands_for_as_long_as_it_holds(
    shell: Shell, file_of, fate: str, reported: str
) -> None:
    path = file_of("one")
    shell.open_all((path,))
    space = shell.shown
    path.unlink()
    if fate == "changed":
        save(Project(title="Somebody else's"), path)
    space.watch.look()

    space.rebuild()
    space.controller.notify(Notice(msg("No differences.")))
    _rename(shell, "Other")

    assert space.window.strip.isVisible()
    assert reported in str(space.window.strip.notice.message)

    space.window.files.saver.save_to(path)
    if fate == "changed":
        _overwrite_questions(shell)[0].button(QMessageBox.StandardButton.Save).click()

    assert space.window.strip.persistent == ()
    assert not space.window.strip.isVisible() or reported not in str(space.window.strip.notice.message)


def test_a_picture_is_called_after_project_and_variant(shell: Shell, file_of) -> None:
    shell.open_all((file_of("Bank v1.2"),))

    shell.shown.window.actions_set.trigger("file.export_picture")
    shell.shown.window.findChild(ExportDialog).buttons.main.click()

    dialog = shell.shown.window.findChild(QFileDialog)
    assert Path(dialog.selectedFiles()[0]).name == "Bank v1-2 2+1.svg"
    dialog.reject()


def test_a_warning_stays_when_what_it_offers_is_given_up_and_goes_when_the_file_is_back(shell: Shell, file_of) -> None:
    path = file_of("one")
    shell.open_all((path,))
    space, strip = shell.shown, shell.shown.window.strip
    away = path.rename(path.with_suffix(".away"))
    space.watch.look()

    strip.findChildren(QPushButton)[0].click()
    space.window.findChild(QFileDialog).reject()
    assert strip.isVisible()

    away.rename(path)
    space.watch.look()
    assert not strip.isVisible()


def test_presets_that_are_kept_in_two_tabs_are_in_both(shell: Shell, file_of) -> None:
    shell.open_all((file_of("one"), file_of("two")))
    first, second = shell._workspaces

    for space, name in ((first, "Dell"), (second, "HP")):
        space.context.presets.keep(space.controller.design.node("p1"), name)
    shell.show(second)
    shell.show(first)

    for space in (first, second):
        assert [one.name for one in space.context.presets.all() if one.is_own] == ["Dell", "HP"]
    assert any("HP" in placeable.id for placeable in first.window.canvas.placer.offered)


def test_a_new_theme_reaches_a_background_tab_only_when_it_is_shown(qtbot, shell, preferences, file_of):
    shell.open_all((file_of("front"), file_of("back")))
    front, back = shell._workspaces
    waiting = back.window

    with qtbot.waitSignal(front.window_built):
        preferences.theme = Theme.DARK
    qtbot.waitUntil(lambda: not back._rebuild_soon.isActive())
    assert front.context.is_dark
    assert back.window is waiting

    shell.show(back)
    assert back.context.is_dark
    assert back.window.isVisible()
