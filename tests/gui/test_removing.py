"""Nothing is removed that a person did not mean: not from a panel, not by a band, not out of a locked layer."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget
from pytestqt.qtbot import QtBot

from designer.app.document_controller import DocumentController
from designer.app.main_window import MainWindow
from designer.app.workspace import Workspace
from designer.drawing.geometry import around
from designer.drawing.layers import Layer
from designer.editing import ground
from designer.editing.placement import MoveElements
from designer.editing.wiring import Disconnect
from designer.model.project import Project

NO, CTRL = Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ControlModifier
KEYS = [(Qt.Key.Key_Delete, NO), (Qt.Key.Key_Backspace, NO), (Qt.Key.Key_X, CTRL)]


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow], project: Project, qtbot: QtBot) -> MainWindow:
    shown = open_window(project)
    shown.activateWindow()
    qtbot.waitUntil(shown.isActiveWindow)
    return shown


@pytest.fixture
def controller(workspace: Workspace) -> DocumentController:
    return workspace.controller


def _place(window: MainWindow, name: str) -> QWidget:
    if name in {"canvas", "problems", "tree"}:
        window.sides["left"].raise_panel("model")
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

    assert {"site-s", "array-s"} <= set(canvas.elements_in(secondary, touched=touched))
    assert "lun-01" not in canvas.elements_in(secondary, touched=touched)
    assert "lun-01" in canvas.elements_in(around((primary, secondary)), touched=touched)
    assert canvas.elements_in(copy, touched=False) == ("lun-01",)


@pytest.mark.parametrize("action", ["edit.delete", "edit.cut"])
def test_a_site_does_not_take_the_nodes_of_a_locked_layer_along(window, controller, action) -> None:
    controller.layers.lock(Layer.COMPUTE, locked=True)
    controller.select(("site-p",))

    window.actions_set.trigger(action)

    assert controller.is_clean
    assert str(window.strip.notice.message) == "That would remove P1, whose layer “Nodes” is locked."

    controller.layers.show_all()
    window.actions_set.trigger(action)
    assert "p1" not in controller.design.by_id


def test_a_locked_layer_does_not_hold_a_node_by_its_line(window, controller) -> None:
    controller.layers.lock(Layer.STORAGE, locked=True)
    controller.select(("p2",))

    window.actions_set.trigger("edit.delete")

    assert "p2" not in controller.design.by_id


def test_cutting_a_node_spares_the_vms_of_a_locked_layer_and_the_clipboard(window, controller) -> None:
    controller.layers.lock(Layer.VMS, locked=True)
    controller.select(("p1",))

    window.actions_set.trigger("edit.cut")

    assert controller.is_clean
    assert not QGuiApplication.clipboard().text()


def test_no_panel_removes_from_a_locked_layer(window, controller) -> None:
    controller.layers.lock(Layer.STORAGE, locked=True)
    controller.layers.lock(Layer.COMPUTE, locked=True)
    tables = window.sides["bottom"].raise_panel("tables")
    tables.table.choose(0)

    tables.delete_rows()

    assert "“Nodes” is locked" in str(window.strip.notice.message)
    assert not controller.run(Disconnect(controller.design_id, ("san-p1",)))
    assert controller.is_clean


def test_the_automatic_layout_leaves_a_locked_layer_where_it_is(window, controller) -> None:
    controller.run(MoveElements(controller.design_id, ("p1", "array-p"), -40, 16))
    before = ground.boxes(controller.design)
    controller.layers.lock(Layer.COMPUTE, locked=True)

    window.actions_set.action("arrange.auto").trigger()

    after = ground.boxes(controller.design)
    assert [after[key] == before[key] for key in ("p1", "p2", "s1", "array-p")] == [True, True, True, False]
