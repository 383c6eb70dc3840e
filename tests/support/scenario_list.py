"""Drives the scenario list as a user does."""

from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialogButtonBox

from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.scenarios.scenario_list import ScenarioList
from designer.app.modes.simulate.scenarios.standard_scenarios import ScenarioParameter


def titles(scenarios: ScenarioList) -> list[str]:
    return [scenarios.rows.item(row).text() for row in range(scenarios.rows.count())]


def click_row(scenarios: ScenarioList, title: str) -> None:
    rows = scenarios.rows
    item = rows.item(titles(scenarios).index(title))
    rows.scrollToItem(item)
    QTest.mouseClick(rows.viewport(), Qt.MouseButton.LeftButton, pos=rows.visualItemRect(item).center())


def set_parameter(scenarios: ScenarioList, parameter: ScenarioParameter, value: str) -> None:
    box = scenarios.boxes[parameter]
    assert box.isVisibleTo(scenarios)
    assert box.findData(value) >= 0
    box.activated.emit(box.findData(value))


def open_composer(scenarios: ScenarioList) -> ScenarioDialog:
    click_row(scenarios, "Combine failures…")
    return next(dialog for dialog in scenarios.findChildren(ScenarioDialog) if dialog.isVisible())


def confirm(dialog: ScenarioDialog) -> None:
    QTest.mouseClick(dialog.buttons.button(QDialogButtonBox.StandardButton.Save), Qt.MouseButton.LeftButton)
