"""Nothing is removed that a person did not mean: not from a panel, not by a band."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from designer.app.document.document_controller import DocumentController
from designer.app.panels.tables.table_editor import TableEditor
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.drawing.graphics.geometry import around
from designer.editing.commands.elements import AddElement, ElementKind, RenameElement
from designer.editing.commands.placement import MoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.layout import bounds
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.shipped import sample_project
from tests.support.windows import activate

pytestmark = pytest.mark.slow

NO, CTRL = Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ControlModifier
KEYS = [(Qt.Key.Key_Delete, NO), (Qt.Key.Key_Backspace, NO), (Qt.Key.Key_X, CTRL)]


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow], project: Project, qtbot: QtBot) -> MainWindow:
    shown = open_window(project)
    activate(qtbot, shown)
    return shown


@pytest.fixture
def controller(workspace: Workspace) -> DocumentController:
    return workspace.controller


def _place(window: MainWindow, name: str) -> QWidget:
    if name in {"canvas", "problems", "tree"}:
        window.panels.show_panel("left", "model")
        window.panels.show_panel("bottom", "problems")
        return {"canvas": window.canvas.view, "problems": window.each.problems.table, "tree": window.each.tree.tree}[
            name
        ]
    return window.each.inspector.row(name).editor


@pytest.mark.parametrize(("key", "held"), KEYS)
@pytest.mark.parametrize(
    ("place", "stays"),
    [("canvas", False), ("tree", False), ("problems", True), ("processor_compatibility", True), ("edition", True)],
)
def test_keys_remove_an_element_only_where_it_is_what_has_the_keyboard(
    window, controller, place, stays, key, held
) -> None:
    controller.select(("p1",))
    widget = _place(window, place)
    widget.setFocus()

    QTest.keyClick(widget, key, held)

    assert ("p1" in controller.design.by_id) is stays


@pytest.mark.parametrize("touched", [False, True])
def test_a_band_around_one_site_leaves_the_pairs_of_which_it_has_a_copy(window, touched) -> None:
    canvas = window.canvas
    primary, secondary = (canvas.picture.symbol_of(one).bounds.grown(4) for one in ("site-p", "site-s"))
    copy = canvas.picture.by_key["lun-01@array-s"].bounds.grown(1)

    assert {"site-s", "array-s"} <= set(canvas.host.elements_in(secondary, touched=touched))
    assert "lun-01" not in canvas.host.elements_in(secondary, touched=touched)
    assert "lun-01" in canvas.host.elements_in(around((primary, secondary)), touched=touched)
    assert canvas.host.elements_in(copy, touched=False) == ("lun-01",)


@pytest.mark.parametrize("removed", ["array-s", "site-s", "p1"])
def test_undo_selects_what_was_removed_and_not_what_went_along(window, controller, removed) -> None:
    controller.select((removed,))
    window.actions_set.trigger("edit.delete")
    once = controller.project

    window.actions_set.trigger("edit.undo")
    assert controller.selection == (removed,)

    window.actions_set.trigger("edit.delete")
    assert controller.project == once


def test_undo_does_not_select_the_site_that_was_pushed_aside(window, controller) -> None:
    controller.select(("p2",))
    before = bounds.boxes(controller.design)["site-s"]
    window.canvas.commit(MoveElements(controller.design_id, ("p2",), 120, 0))
    assert bounds.boxes(controller.design)["site-s"] != before
    controller.select(())

    window.actions_set.trigger("edit.undo")

    assert controller.selection == ("p2",)


def test_redo_selects_the_new_vm_without_its_lun(window, controller) -> None:
    controller.run(AddElement(controller.design_id, ElementKind.VM))
    window.actions_set.trigger("edit.undo")
    assert controller.selection == ()

    window.actions_set.trigger("edit.redo")

    assert controller.selection == ("vm-07",)


def test_delete_removes_nothing_from_a_tab_or_a_button(window, controller) -> None:
    tables = window.panels.show_panel("bottom", "tables")
    controller.select(("p1",))

    for widget in (window.findChild(QWidget, "search"), tables.kinds, tables.add, window.variants):
        widget.setFocus()
        QTest.keyClick(window.focusWidget(), Qt.Key.Key_Delete)

    assert controller.is_clean


def test_a_row_is_not_left_selected_when_nothing_is(window, controller) -> None:
    tables = window.panels.show_panel("bottom", "tables")
    window.canvas.view.setFocus()
    controller.select(("p1",))

    controller.select(())

    assert not tables.table.selectedIndexes()


@pytest.mark.parametrize("where", ["table", "canvas"])
def test_a_vm_that_is_cut_as_a_row_comes_back_with_its_lun(window, controller, where) -> None:
    before, tables = controller.design, window.pages.show_vms().editor
    tables.table.setFocus()
    tables.table.selectRow(0)
    QTest.keyClick(tables.table, Qt.Key.Key_X, CTRL)
    assert "lun-01" not in controller.design.by_id
    assert QGuiApplication.clipboard().text().startswith("VM-01\t"), "a spreadsheet still gets cells"

    if where == "canvas":
        controller.leave_vm_sheet()
    target = tables.table if where == "table" else window.canvas.view
    target.setFocus()
    QTest.keyClick(target, Qt.Key.Key_V, CTRL)

    assert controller.design == before


def test_a_second_paste_goes_where_the_first_one_went(window, controller) -> None:
    controller.select(("vm-01",))
    window.actions_set.trigger("edit.copy")
    controller.select(("s1",))

    window.actions_set.trigger("edit.paste")
    window.actions_set.trigger("edit.paste")

    assert [vm.node for vm in controller.design.vms[-2:]] == ["s1", "s1"]


@pytest.fixture
def vms(window: MainWindow) -> TableEditor:
    tables = window.pages.show_vms().editor
    tables.table.setFocus()
    return tables


def test_backspace_on_a_cell_takes_no_element(vms, controller) -> None:
    vms.table.choose(1, 0)

    QTest.keyClick(vms.table, Qt.Key.Key_Backspace)

    assert controller.is_clean


def test_the_table_marks_what_an_undo_has_selected(vms, controller) -> None:
    controller.run(RenameElement(controller.design_id, "vm-01", "Other"))
    vms.table.selectRow(3)

    controller.undo()

    assert controller.selection == ("vm-01",)
    assert [index.row() for index in vms.table.selectedIndexes()] == [0]


def test_a_cut_row_overwrites_no_other(vms, controller) -> None:
    before = controller.design
    vms.table.selectRow(0)
    QTest.keyClick(vms.table, Qt.Key.Key_X, CTRL)

    vms.table.selectRow(0)
    QTest.keyClick(vms.table, Qt.Key.Key_V, CTRL)

    assert controller.design == before
    assert controller.selection == ("vm-01",)


def test_a_cut_row_goes_into_another_project_with_its_lun(vms, controller) -> None:
    controller.run(SetProperty(controller.design_id, "lun-01", "r1.size_gib", 77))
    vms.table.selectRow(0)
    QTest.keyClick(vms.table, Qt.Key.Key_X, CTRL)
    controller.adopt(Project(designs=(build(Blueprint(1, 1, vms=0)),)), None)

    vms.paste()

    assert [controller.design.lun(vm.luns[0]).r1.size_gib for vm in controller.design.vms] == [77]


def test_delete_goes_on_working_after_a_click_on_the_mode(window, controller) -> None:
    controller.select(("p1",))
    window.canvas.view.setFocus()

    button = window.findChild(QWidget, "mode:design")
    QTest.mouseClick(window.windowHandle(), Qt.MouseButton.LeftButton, pos=button.mapTo(window, button.rect().center()))

    assert window.focusWidget() is window.canvas.view


def test_what_is_typed_goes_into_the_row_that_is_marked(window, vms, controller) -> None:
    vms.table.choose(0, 0)
    window.canvas.view.setFocus()
    controller.select(("vm-03",))
    assert vms.table.currentIndex().row() == 2

    controller.select(("p1",))
    assert not vms.table.currentIndex().isValid()


def test_a_row_that_is_added_is_what_is_selected(vms, controller) -> None:
    vms.table.choose(1, 0)
    vms.add.setFocus()

    vms.add.click()

    assert controller.selection == ("vm-07",)


def test_deleting_the_last_route_says_that_the_replication_went_with_it(open_window, workspace) -> None:
    window = open_window(sample_project("three-variants"))
    controller, notices = workspace.controller, []
    controller.noticed.connect(notices.append)

    reported = []
    for route in controller.design.routes:
        controller.select((route.id,))
        window.actions_set.trigger("edit.delete")
        reported.append(any("1 replication link" in str(notice.message) for notice in notices))

    assert reported == [False, True]
    assert not controller.design.replication_links
