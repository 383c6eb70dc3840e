"""The keys of a spreadsheet in the table editor: typed with a real keyboard, read from the design."""

import pytest
from PySide6.QtCore import QItemSelectionModel, QPoint, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QWidget

from designer.app.panels.tables.table_cells import Rows
from designer.app.panels.tables.table_editor import TableEditor
from tests.support.widgets import exposed

_SHIFT, _CONTROL = Qt.KeyboardModifier.ShiftModifier, Qt.KeyboardModifier.ControlModifier


@pytest.fixture
def editor(controller, context, qtbot) -> TableEditor:
    made = exposed(qtbot, TableEditor(controller, context, kinds=tuple(Rows)), 1100, 300)
    made.activateWindow()
    made.table.setFocus()
    qtbot.waitUntil(made.table.hasFocus)
    return made


def _column(editor: TableEditor, path: str) -> int:
    return next(place for place, spec in enumerate(editor.model.columns) if spec.path == path)


def _stand(editor: TableEditor, row: int, path: str) -> None:
    editor.table.setCurrentIndex(editor.model.index(row, _column(editor, path)))


def _keyboard() -> QWidget:
    """Whatever has the keyboard: the open cell, else the table."""
    widget = QApplication.focusWidget()
    assert widget is not None
    return widget


def _type(*keys: str | Qt.Key, modifier: Qt.KeyboardModifier = Qt.KeyboardModifier.NoModifier) -> None:
    for key in keys:
        if isinstance(key, Qt.Key):
            QTest.keyClick(_keyboard(), key, modifier)
        else:
            for letter in key:
                QTest.keyClicks(_keyboard(), letter)


def _place(editor: TableEditor) -> tuple[int, str]:
    now = editor.table.currentIndex()
    return now.row(), editor.model.columns[now.column()].path


def _gib(controller) -> list[int]:
    return [node.memory_mib // 1024 for node in controller.design.nodes]


@pytest.mark.every_case
def test_enter_takes_what_is_typed_and_goes_down(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "memory_mib")

    _type("64 GB", Qt.Key.Key_Return, "128 GB", Qt.Key.Key_Return)

    assert _gib(controller)[:2] == [64, 128]
    assert _place(editor) == (2, "memory_mib")


@pytest.mark.every_case
def test_tab_goes_right_and_enter_returns_below_the_first_cell(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "sockets")

    _type("4", Qt.Key.Key_Tab, "12", Qt.Key.Key_Return, "1", Qt.Key.Key_Tab, "6", Qt.Key.Key_Return)

    assert [(node.sockets, node.cores_per_socket) for node in controller.design.nodes[:2]] == [(4, 12), (1, 6)]
    assert _place(editor) == (2, "sockets")


def test_shift_goes_back(editor: TableEditor) -> None:
    _stand(editor, 1, "sockets")

    _type("2", Qt.Key.Key_Return, modifier=_SHIFT)
    assert _place(editor) == (0, "sockets")

    _type(Qt.Key.Key_Backtab, modifier=_SHIFT)
    assert _place(editor) == (0, "reserve_mib")


def test_arrows_leave_a_cell_that_is_typed_over(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "memory_mib")

    _type("32 GB", Qt.Key.Key_Down, "48 GB", Qt.Key.Key_Right)

    assert _gib(controller)[:2] == [32, 48]
    assert _place(editor) == (1, "reserve_mib")


def test_f2_changes_the_text_that_is_there(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "name")

    _type(Qt.Key.Key_F2, "x", Qt.Key.Key_Left, "y", Qt.Key.Key_Return)

    assert controller.design.nodes[0].name == "P1yx"


def test_escape_gives_up_what_was_typed(editor: TableEditor, controller) -> None:
    before = controller.project
    _stand(editor, 0, "memory_mib")

    _type("7", Qt.Key.Key_Escape)

    assert controller.project is before
    assert _place(editor) == (0, "memory_mib")


def test_what_is_refused_stays_open_to_be_corrected(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "memory_mib")

    _type("much", Qt.Key.Key_Return)
    assert _keyboard().text() == "much"

    _type(Qt.Key.Key_Backspace, Qt.Key.Key_Backspace, Qt.Key.Key_Backspace, Qt.Key.Key_Backspace)
    _type("80 GB", Qt.Key.Key_Return)
    assert _gib(controller)[0] == 80


def test_a_choice_is_typed_or_taken_by_its_first_letters(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "site")

    _type("sec", Qt.Key.Key_Return)

    assert controller.design.nodes[0].site == controller.design.nodes[2].site


@pytest.mark.every_case
def test_new_rows_are_typed_one_after_the_other(editor: TableEditor, controller) -> None:
    _stand(editor, 3, "name")

    _type("P8", Qt.Key.Key_Return, "P9", Qt.Key.Key_Return)

    assert [node.name for node in controller.design.nodes[3:]] == ["P8", "P9"]


def test_delete_clears_cells_that_may_be_empty_and_nothing_else(editor: TableEditor, controller, context) -> None:
    _stand(editor, 0, "reserve_mib")
    _type("9 GiB", Qt.Key.Key_Return, Qt.Key.Key_Up)
    assert controller.design.nodes[0].reserve_mib == 9 * 1024

    _type(Qt.Key.Key_Delete)
    assert controller.design.nodes[0].reserve_mib is None

    before, reported = controller.project, []
    controller.noticed.connect(reported.append)
    _type(Qt.Key.Key_Delete)
    assert reported == []
    _stand(editor, 0, "memory_mib")
    _type(Qt.Key.Key_Delete)
    assert controller.project is before
    assert [context.text(one.message) for one in reported] == ["A value is required: Memory."]


def test_delete_removes_rows_that_are_chosen_whole(editor: TableEditor, controller) -> None:
    heads = editor.table.verticalHeader()
    middle = heads.sectionViewportPosition(1) + heads.sectionSize(1) // 2
    QTest.mouseClick(heads.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(6, middle))

    _type(Qt.Key.Key_Delete)

    assert [node.name for node in controller.design.nodes] == ["P1", "S1"]


@pytest.mark.every_case
def test_one_copied_cell_fills_the_selected_range(editor: TableEditor, controller) -> None:
    _stand(editor, 0, "memory_mib")
    _type("40 GB", Qt.Key.Key_Return, Qt.Key.Key_Up)
    _type(Qt.Key.Key_C, modifier=_CONTROL)

    _type(Qt.Key.Key_Down)
    _type(Qt.Key.Key_Down, modifier=_SHIFT)
    _type(Qt.Key.Key_V, modifier=_CONTROL)

    assert _gib(controller) == [40, 40, 40]
    controller.undo()
    assert _gib(controller)[0] == 40
    assert _gib(controller)[1:] != [40, 40]


def test_a_row_of_cells_fills_the_selected_rows(editor: TableEditor, controller) -> None:
    QGuiApplication.clipboard().setText("4\t16\n")
    flags = QItemSelectionModel.SelectionFlag.Select
    _stand(editor, 0, "sockets")
    for row in range(3):
        editor.table.selectionModel().select(editor.model.index(row, _column(editor, "sockets")), flags)

    _type(Qt.Key.Key_V, modifier=_CONTROL)

    assert {(node.sockets, node.cores_per_socket) for node in controller.design.nodes} == {(4, 16)}


@pytest.mark.every_case
def test_a_paste_widens_columns_but_not_those_a_person_has_set(editor: TableEditor, context) -> None:
    editor.show_rows(Rows.VMS)
    name, system = _column(editor, "name"), _column(editor, "guest_os")
    narrow = editor.table.columnWidth(name)
    editor.table.horizontalHeader().resizeSection(system, 70)
    QGuiApplication.clipboard().setText(
        "Name\tOS\nsap-production-database-01\tSUSE Linux Enterprise Server 15 for SAP\n"
    )

    _type(Qt.Key.Key_V, modifier=_CONTROL)

    metrics = editor.table.fontMetrics()
    assert editor.table.columnWidth(name) > max(narrow, metrics.horizontalAdvance("sap-production-database-01"))
    assert editor.table.columnWidth(system) == 70
    editor.show_rows(Rows.NODES)
    editor.show_rows(Rows.VMS)
    assert editor.table.columnWidth(system) == 70


@pytest.mark.slow
def test_the_keys_of_a_spreadsheet_stay_in_the_table_and_do_not_reach_the_picture(window, workspace) -> None:
    """The window has them too: to select everything, to cut what is selected, and to show it at its actual size."""
    controller, canvas = workspace.controller, window.canvas.view
    window.panels.show_panel("bottom", "tables")
    editor = window.each.tables
    canvas.zoom_by(0.5)
    before = canvas.current_scale
    editor.table.setFocus()
    _stand(editor, 1, "reserve_mib")
    _type("9 GiB", Qt.Key.Key_Return, Qt.Key.Key_Up)

    _type(Qt.Key.Key_X, modifier=_CONTROL)
    assert [node.reserve_mib for node in controller.design.nodes] == [None, None, None]
    assert QGuiApplication.clipboard().text().replace("\u00a0", "") == "9GiB\n"

    _type(Qt.Key.Key_Home, modifier=_CONTROL)
    assert (editor.table.currentIndex().row(), editor.table.currentIndex().column()) == (0, 0)
    assert canvas.current_scale == before

    _type(Qt.Key.Key_A, modifier=_CONTROL)
    assert set(controller.selection) == {node.id for node in controller.design.nodes}
