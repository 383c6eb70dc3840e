"""Registers are written on Requirements, saved scenarios changed and removed in Simulate; all of it is undoable."""

import pytest
from PySide6.QtCore import QRect, Qt, QTime
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from designer.app.document.document_controller import Mode
from designer.app.modes.requirements.registers_dialog import RegistersDialog
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.editing.commands.variants import AddRegisterEntry, AddScenario
from designer.model.project_data.register import RegisterKind
from designer.model.scenario import Action, ActionKind
from tests.support.scenario_list import confirm
from tests.support.widgets import exposed, recorded

pytestmark = pytest.mark.every_case


@pytest.fixture
def registers(controller, context, qtbot) -> RegistersDialog:
    return exposed(qtbot, RegistersDialog(controller, context))


@pytest.fixture
def page(controller, context, qtbot) -> SimulatePage:
    fail = Action(kind=ActionKind.FAIL, target="node:p1")
    controller.run(AddScenario("Loss of P1", controller.design_id, None, (fail,)))
    controller.set_mode(Mode.SIMULATE)
    made = exposed(qtbot, SimulatePage(controller, context))
    made.run_scenario(controller.project.scenarios[0])
    return made


def test_a_line_is_added_and_typed_in_place(registers, qtbot) -> None:
    registers.kinds.setCurrentIndex(list(RegisterKind).index(RegisterKind.RISK))
    QTest.mouseClick(registers.add, Qt.MouseButton.LeftButton)
    line = registers.table.findChild(QLineEdit)
    line.selectAll()

    QTest.keyClicks(line, "The line between the sites is rented")
    QTest.keyClick(line, Qt.Key.Key_Return)

    qtbot.waitUntil(lambda: registers.draft.project.registers[-1].text == "The line between the sites is rented")
    assert registers.draft.project.registers[-1].kind is RegisterKind.RISK


def test_a_text_of_whichever_length_is_read_whole(workspace, controller, context, qtbot) -> None:
    """At the width it is painted in: the cell's, without the padding of the style and the margins of Qt."""
    for words in range(4, 24):
        controller.run(
            AddRegisterEntry(RegisterKind.REQUIREMENT, "The line is rented. " * words, owner="IT operations")
        )
    registers = exposed(qtbot, RegistersDialog(controller, context))

    table = registers.table
    room = QRect(0, 0, table.columnWidth(1) - 2 * (8 + 3), 2000)
    for row in range(table.rowCount()):
        text = table.item(row, 1).text()
        assert table.rowHeight(row) >= table.fontMetrics().boundingRect(room, Qt.TextFlag.TextWordWrap, text).height()


def test_a_cell_changes_its_field_and_an_empty_text_is_refused(registers, controller) -> None:
    registers.draft.run(AddRegisterEntry(RegisterKind.REQUIREMENT, "RTO of a site: 15 min"))
    notices = recorded(controller.noticed)
    registers.kinds.setCurrentIndex(list(RegisterKind).index(RegisterKind.REQUIREMENT))
    row = registers.table.rowCount() - 1

    registers.table.item(row, 2).setText("must")
    registers.table.item(row, 1).setText("")

    entry = registers.draft.project.registers[-1]
    assert (entry.text, entry.priority) == ("RTO of a site: 15 min", "must")
    assert notices
    assert registers.table.item(row, 1).text() == "RTO of a site: 15 min"


def test_delete_removes_a_line_and_undo_brings_it_back(registers) -> None:
    registers.draft.run(AddRegisterEntry(RegisterKind.DECISION, "2+1"))
    registers.kinds.setCurrentIndex(list(RegisterKind).index(RegisterKind.DECISION))
    registers.table.setCurrentCell(0, 1)

    QTest.keyClick(registers.table, Qt.Key.Key_Delete)

    assert not registers.draft.project.registers
    registers.draft.undo()
    assert registers.draft.project.registers[0].text == "2+1"
    assert registers.table.rowCount() == 1


def test_a_saved_scenario_is_changed(page, controller) -> None:
    page.column.saving.edit.trigger()
    dialog = page.findChild(ScenarioDialog)
    dialog.name.setText("Loss of P1, later repaired")
    dialog.begins.setTime(QTime(22, 30))

    confirm(dialog)

    saved = controller.project.scenarios[0]
    assert saved.name == "Loss of P1, later repaired"
    assert saved.begins_at_min == 22 * 60 + 30
    assert page.column.chooser.title == "Loss of P1, later repaired"
    assert page.request.scenario == saved


def test_a_scenario_without_a_name_is_refused(page, controller) -> None:
    page.column.saving.edit.trigger()
    dialog = page.findChild(ScenarioDialog)
    dialog.name.clear()

    confirm(dialog)

    assert dialog.isVisible()
    dialog.reject()
    assert controller.project.scenarios[0].name == "Loss of P1"


def test_a_saved_scenario_is_removed_and_comes_back(page, controller) -> None:
    page.column.saving.remove.trigger()

    assert not controller.project.scenarios
    controller.undo()
    assert controller.project.scenarios[0].name == "Loss of P1"


def test_a_long_reason_is_scrolled_to_its_end_and_edited_without_losing_its_paragraphs(registers, qtbot) -> None:
    """A decision record of release 2.0.0 becomes such a reason."""
    reason = "\n\n".join(["Pros of 2+1: One server less."] * 40)
    registers.draft.run(AddRegisterEntry(RegisterKind.DECISION, "2+1 is chosen.", reason))
    registers.kinds.setCurrentIndex(list(RegisterKind).index(RegisterKind.DECISION))
    table = registers.table
    cell = table.model().index(table.rowCount() - 1, 2)

    qtbot.waitUntil(lambda: table.verticalScrollBar().maximum() > 0, timeout=1000)
    table.scrollToBottom()
    assert table.visualRect(cell).bottom() <= table.viewport().height()

    table.edit(cell)
    line = table.findChild(QLineEdit)
    QTest.keyClick(line, Qt.Key.Key_End)
    QTest.keyClicks(line, " Agreed.")
    QTest.keyClick(line, Qt.Key.Key_Return)
    assert registers.draft.project.registers[-1].reason == f"{reason} Agreed."
