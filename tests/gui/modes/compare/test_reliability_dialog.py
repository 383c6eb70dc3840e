"""Figures typed over in a table: with units, undoable, marked, refused in a sentence, and taken back."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QLineEdit

from designer.app.modes.compare.parts.figure_table import FigureTable
from designer.app.modes.compare.tabs.reliability_dialog import ReliabilityDialog
from designer.model.project_data.reliability import AssumptionKind, Grade, PartKind
from tests.support.keys import type_ahead
from tests.support.widgets import enter_text, exposed

pytestmark = pytest.mark.slow


@pytest.fixture
def dialog(qtbot, context, controller) -> ReliabilityDialog:
    return exposed(qtbot, ReliabilityDialog(controller, context))


def type_into(qtbot, table: FigureTable, row: int, column: int, text: str) -> None:
    table.setCurrentCell(row, column)
    table.setFocus()
    qtbot.keyClick(table, Qt.Key.Key_F2)
    editor = table.findChild(QLineEdit)
    assert editor is not None
    enter_text(editor, text)
    QApplication.processEvents()


def test_a_new_usual_value_takes_its_bounds_along(qtbot, dialog):
    """Twice the repair time of a server: 4, 6 and 72 hours become 8, 12 and 144."""
    type_into(qtbot, dialog.parts, 0, 5, "0.5 d")

    (typed,) = dialog.draft.project.reliability.parts
    assert (typed.kind, typed.element, typed.mttr_h) == (PartKind.SERVER, None, (8.0, 12.0, 144.0))
    assert typed.mttf_h == (87_600.0, 175_000.0, 438_000.0)
    assert dialog.parts.item(0, 9).text() == "entered"


def test_what_contradicts_itself_is_refused_in_a_sentence(qtbot, dialog):
    type_into(qtbot, dialog.parts, 0, 4, "100 h")

    assert dialog.draft.project.reliability.parts == ()
    assert dialog.message_label.isVisible()
    assert "must be in the order low ≤ base ≤ high" in dialog.message_label.text()
    assert dialog.parts.item(0, 4).text() == "4\u00a0h"


def test_what_is_no_time_says_what_one_looks_like(qtbot, dialog):
    type_into(qtbot, dialog.parts, 0, 5, "soon")

    assert "6\u00a0h" in dialog.message_label.text()
    assert dialog.draft.project.reliability.parts == ()


def test_a_value_far_from_all_that_is_known_is_taken_and_doubted(qtbot, dialog):
    """A server that fails every 200 hours: another unit may have been meant."""
    assert not dialog.doubts.isVisible()
    type_into(qtbot, dialog.parts, 0, 2, "200 h")

    assert dialog.draft.project.reliability.parts[0].mttf_h[1] == 200
    assert "Check the unit." in dialog.doubts.text()
    dialog.draft.undo()
    assert not dialog.doubts.isVisible()


def test_grade_and_source_can_be_given(qtbot, dialog):
    type_into(qtbot, dialog.parts, 0, 8, "Contract 17")
    grades = dialog.parts.cellWidget(0, 7)
    grades.setFocus()
    qtbot.keyClick(grades, Qt.Key.Key_Up)
    QApplication.processEvents()

    (typed,) = dialog.draft.project.reliability.parts
    assert (typed.source, typed.grade) == ("Contract 17", Grade.VENDOR)


def test_one_element_gets_figures_of_its_own_and_loses_them(qtbot, dialog):
    dialog.parts.setCurrentCell(0, 2)
    menu = dialog.own.menu()
    menu.aboutToShow.emit()
    names = [action.text() for action in menu.actions()]
    menu.actions()[names.index("P2")].trigger()

    assert [(part.kind, part.element) for part in dialog.draft.project.reliability.parts] == [(PartKind.SERVER, "p2")]
    assert dialog.parts.item(dialog.parts.currentRow(), 0).text() == "Server, P2"
    qtbot.mouseClick(dialog.reset, Qt.MouseButton.LeftButton)
    assert dialog.draft.project.reliability.parts == ()


def test_assumptions_are_typed_in_their_own_table(qtbot, dialog):
    type_into(qtbot, dialog.assumed, 0, 2, "90")

    (typed,) = dialog.draft.project.reliability.assumptions
    assert typed.kind is AssumptionKind.COVERAGE
    assert typed.value[1] == pytest.approx(0.9)
    qtbot.mouseClick(dialog.reset_assumed, Qt.MouseButton.LeftButton)
    assert dialog.draft.project.reliability.assumptions == ()


def test_figures_typed_ahead_are_not_joined_and_a_refused_one_stays(dialog):
    dialog.parts.setCurrentCell(0, 5)
    dialog.parts.setFocus()

    type_ahead(dialog, "11\n12\nsoon\n")

    assert dialog.draft.project.reliability.parts[0].mttr_h[1] == 12
    assert dialog.focusWidget().text() == "soon"
    assert dialog.message_label.isVisible()
