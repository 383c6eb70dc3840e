"""The table editor: cells read and write like the inspector, and a spreadsheet is pasted whole or not at all."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QContextMenuEvent, QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialogButtonBox

from designer.app.panels.tables.cell_errors import CellErrorsDialog
from designer.app.panels.tables.sheet_paste import Area, plan_paste, read_cells
from designer.app.panels.tables.table_cells import Rows, table_text
from designer.app.panels.tables.table_editor import TableEditor
from designer.assets.translations import translator
from designer.base.texts import ENGLISH
from designer.editing.commands.elements import RemoveElements, RenameElement
from designer.model.labels.field_labels import field_label
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed
from tests.support.windows import one_undo_step

_ACCEPT = QDialogButtonBox.ButtonRole.AcceptRole


@pytest.fixture
def editor(controller, context, qtbot) -> TableEditor:
    return exposed(qtbot, TableEditor(controller, context, kinds=tuple(Rows)), 900, 300)


def _applied(project: Project, rows: Rows, text: str, onto: Area | None = None) -> Project:
    plan = plan_paste(project, project.designs[0].id, rows, text, onto=onto)
    assert plan.errors == ()
    assert plan.command is not None
    return plan.command.apply(project)


@pytest.mark.parametrize(
    ("text", "cells"),
    [
        ("a\tb\nc\td\n", (("a", "b"), ("c", "d"))),
        ("a;b\n1,5;2\n", (("a", "b"), ("1,5", "2"))),
        ('"a, and b",c\n', (("a, and b", "c"),)),
        ('"two\nlines"\tx\n', (("two\nlines", "x"),)),
        ("P1\n\n\n", (("P1",),)),
    ],
)
def test_what_spreadsheets_copy_is_read(text, cells) -> None:
    assert read_cells(text) == cells


def test_headings_identify_the_columns_and_names_find_the_rows(project: Project) -> None:
    after = _applied(project, Rows.NODES, "Name\tMemory\tSockets\nS1\t128 GiB\t4\nP1\t96 GB\t2\n")

    design = after.designs[0]
    assert (design.node("s1").memory_mib, design.node("s1").sockets) == (131072, 4)
    assert design.node("p1").memory_mib == 98304
    assert design.node("p2") == project.designs[0].node("p2")


def test_czech_headings_and_decimal_commas_are_understood(project: Project) -> None:
    heads = f"{_czech('name')};{_czech('dirty_mib_s')}"

    after = _applied(project, Rows.VMS, f"{heads}\n{project.designs[0].vms[0].name};12,5 MiB/s\n")

    assert after.designs[0].vms[0].dirty_mib_s == 12.5


def _czech(field: str) -> str:
    return translator("cs").render(field_label(field))


def test_rows_below_the_last_make_new_elements(project: Project) -> None:
    after = _applied(project, Rows.NODES, "P3\tPrimary site\nS2\tSecondary site\n", Area(3))

    names = {node.name: after.designs[0].name_of(node.site) for node in after.designs[0].nodes[3:]}
    assert names == {"P3": "Primary site", "S2": "Secondary site"}


def test_vms_come_with_their_luns_from_a_sheet(project: Project) -> None:
    before = project.designs[0]
    after = _applied(project, Rows.VMS, "Name,Node,vcpus\nmail,P1,4\nweb,P2,2\n").designs[0]

    fresh = {vm.name: vm for vm in after.vms if vm.id not in before.by_id}
    assert {name: (after.name_of(vm.node), vm.vcpus) for name, vm in fresh.items()} == {
        "mail": ("P1", 4),
        "web": ("P2", 2),
    }
    assert all(vm.luns for vm in fresh.values())


def test_every_cell_that_does_not_fit_is_named_and_nothing_changes(project: Project) -> None:
    text = "Name\tMemory\tSite\nP1\tmuch\tPrimary site\nP2\t64 GiB\tAtlantis\n"

    plan = plan_paste(project, project.designs[0].id, Rows.NODES, text)

    assert plan.command is None
    assert [(error.row, error.column) for error in plan.errors] == [(1, 1), (2, 2)]
    assert str(plan.errors[0].message).startswith("B2")
    assert "Atlantis" in str(plan.errors[1].message)


def test_pasting_by_keyboard_is_one_step_that_undo_takes_back(editor: TableEditor, controller) -> None:
    with one_undo_step(controller):
        QGuiApplication.clipboard().setText("Name\tMemory\nP1\t32 GiB\nP2\t48 GiB\n")
        editor.table.setFocus()

        QTest.keyClick(editor.table, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)

        assert [node.memory_mib for node in controller.design.nodes[:2]] == [32768, 49152]


def test_a_sheet_that_does_not_fit_is_answered_with_its_cells(editor: TableEditor, controller) -> None:
    before = controller.project
    QGuiApplication.clipboard().setText("Name\tVotes\nP1\tmany\n")

    editor.paste()

    dialog = editor.findChild(CellErrorsDialog)
    assert dialog.list.item(0).text().startswith("B2")
    assert controller.project is before
    dialog.reject()


def test_the_cells_that_fit_can_be_pasted_without_the_others(editor: TableEditor, controller) -> None:
    before = controller.project
    QGuiApplication.clipboard().setText("Name\tNode\tStartup memory\nWEB\tP2\t8 GiB\nSQL\tESX9\tmuch\nDC\tP2\tfour\n")
    editor.show_rows(Rows.VMS)

    editor.paste()
    dialog = editor.findChild(CellErrorsDialog)
    assert [dialog.list.item(row).text()[:2] for row in range(dialog.list.count())] == ["B3", "C3", "C4"]
    (others,) = (button for button in dialog.buttons.buttons() if dialog.buttons.buttonRole(button) is _ACCEPT)
    QTest.mouseClick(others, Qt.MouseButton.LeftButton)

    added = [
        (vm.name, vm.node, vm.memory.startup_mib) for vm in controller.design.vms if vm.name in {"WEB", "SQL", "DC"}
    ]
    usual = before.designs[0].vms[0].memory.startup_mib
    assert added == [("WEB", "p2", 8192), ("SQL", "p1", usual), ("DC", "p2", usual)]
    controller.undo()
    assert controller.project is before


def test_what_is_copied_can_be_pasted_back(editor: TableEditor, controller) -> None:
    editor.table.selectAll()
    editor.copy()

    plan = plan_paste(controller.project, controller.design_id, Rows.NODES, QGuiApplication.clipboard().text())

    assert plan.errors == ()
    assert plan.command is None or plan.command.apply(controller.project) == controller.project


@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_a_right_click_offers_what_the_keys_do_and_to_delete_the_rows(editor: TableEditor, controller) -> None:
    editor.table.choose(1)
    spot = editor.table.visualRect(editor.model.index(1, 0)).center()
    asked = QContextMenuEvent(QContextMenuEvent.Reason.Mouse, spot, editor.table.viewport().mapToGlobal(spot))

    QApplication.sendEvent(editor.table.viewport(), asked)
    menu = QApplication.activePopupWidget()
    menu.actions()[-1].trigger()
    menu.close()

    assert [node.id for node in controller.design.nodes] == ["p1", "s1"]


def test_a_column_grows_with_a_longer_name(editor: TableEditor, controller) -> None:
    controller.run(RenameElement(controller.design_id, "p1", "HV-PRAGUE-PRODUCTION-01"))

    cell = editor.model.index(0, 0)
    assert editor.table.columnWidth(0) > editor.table.fontMetrics().horizontalAdvance(cell.data())


def test_a_chosen_row_is_selected_everywhere(editor: TableEditor, controller, qtbot) -> None:
    with qtbot.waitExposed(editor):
        editor.activateWindow()
    editor.table.setFocus()
    qtbot.waitUntil(editor.table.hasFocus)

    editor.table.selectRow(1)

    assert controller.selection == ("p2",)


def test_selected_elements_go_to_a_spreadsheet_and_come_back_changed():
    design = build(Blueprint(2, 1, vms=2))
    text = table_text(design, ("vm-02", "p2", "p1"), ENGLISH)
    nodes, vms = text.split("\n\n")

    assert [line.split("\t")[0] for line in nodes.splitlines()] == ["Name", "P1", "P2"]
    assert [line.split("\t")[0] for line in vms.splitlines()] == ["Name", design.vm("vm-02").name]

    project = Project(designs=(design,))
    plan = plan_paste(
        project, design.id, Rows.NODES, nodes.replace("96 GiB", "128 GiB").replace("96\u00a0GiB", "128 GiB")
    )
    after = plan.command.apply(project).designs[0]
    assert [node.memory_mib // 1024 for node in after.nodes] == [128, 128, design.node("s1").memory_mib // 1024]


def test_rows_that_are_removed_leave_the_keyboard_in_its_cell(editor: TableEditor, controller) -> None:
    editor.table.setCurrentIndex(editor.model.index(1, 2))

    controller.run(RemoveElements(controller.design_id, ("p1", "s1")))

    assert [editor.model.text_at(row, 0) for row in range(editor.model.rowCount())] == ["P2", ""]
    assert editor.table.currentIndex() == editor.model.index(0, 2)


def test_a_row_that_is_cut_and_pasted_comes_back_and_overwrites_nobody(editor: TableEditor, controller) -> None:
    editor.table.selectRow(2)

    QTest.keyClick(editor.table, Qt.Key.Key_X, Qt.KeyboardModifier.ControlModifier)
    assert len(controller.design.nodes) == 2
    QTest.keyClick(editor.table, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)

    assert [node.name for node in controller.design.nodes] == ["P1", "P2", "S1"]


def test_one_size_in_a_sheet_is_that_of_both_copies(project: Project) -> None:
    lun = _applied(project, Rows.LUNS, "Name\tSize\nL1\t500 GB\n").designs[0].luns[-1]

    assert [copy.size_gib for copy in lun.copies] == [500, 500]


def test_two_rows_of_one_name_that_contradict_each_other_are_reported(project: Project) -> None:
    plan = plan_paste(project, project.designs[0].id, Rows.VMS, "Name\tMemory\nd\t4 GB\nD\t8 GB\n")

    assert [(error.row, error.column) for error in plan.errors] == [(2, 1)]
