"""Drives the left column of Simulate as a user does."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialogButtonBox, QMenu

from designer.app.modes.simulate.scenarios.scenario_chooser import ScenarioChooser
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.engine.kernel.timeline import Moment
from designer.engine.standard_scenarios.offer import ScenarioParameter


def moment_of(page: SimulatePage) -> Moment:
    """Return the run's moment at the playhead."""
    timeline, cue = page.facts.timeline, page.playback.cue
    return timeline.moment(cue.step, cue.time_us) if cue.step >= 0 else Moment(0, timeline.steps[0], timeline.start, ())


def titles(chooser: ScenarioChooser) -> list[str]:
    chooser.menu.aboutToShow.emit()
    return [entry.text() for entry in chooser.menu.actions()]


def click_row(chooser: ScenarioChooser, title: str) -> None:
    place = titles(chooser).index(title)
    chooser.menu.actions()[place].trigger()


def set_parameter(chooser: ScenarioChooser, parameter: ScenarioParameter, value: str) -> None:
    box = chooser.boxes[parameter]
    assert box.isVisibleTo(chooser)
    assert box.findData(value) >= 0
    box.activated.emit(box.findData(value))


def confirm(dialog: ScenarioDialog) -> None:
    QTest.mouseClick(dialog.buttons.button(QDialogButtonBox.StandardButton.Save), Qt.MouseButton.LeftButton)


def line_titles(page: SimulatePage) -> list[str]:
    return [str(line.title).replace("\u00a0", " ") for line in page.column.lines.rows]


def click_entry(text: str) -> None:
    """Click the entry of the open menu that begins with this text."""
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    entries = [entry for entry in menu.actions() if entry.text().startswith(text)]
    assert entries, [entry.text() for entry in menu.actions()]
    QTest.mouseClick(menu, Qt.MouseButton.LeftButton, pos=menu.actionGeometry(entries[0]).center())
    for _ in range(100):  # a submenu opens after a delay
        if entries[0].menu() is None or entries[0].menu().isVisible():
            return
        QTest.qWait(20)
    raise AssertionError(f"The submenu {text} stays closed")


def press_entry(text: str) -> None:
    """Go down to the entry of the open menu that begins with this text, and press Enter."""
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    for _ in menu.actions():
        QTest.keyClick(menu, Qt.Key.Key_Down)
        if menu.activeAction().text().startswith(text):
            QTest.keyClick(menu, Qt.Key.Key_Return)
            return
    raise AssertionError([entry.text() for entry in menu.actions()])
