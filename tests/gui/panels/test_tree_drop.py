"""Rows of the model tree are dropped on another one: VMs go to that node, nodes and arrays to that site."""

import pytest
from PySide6.QtCore import QMimeData, QPointF, Qt
from PySide6.QtGui import QDropEvent

from designer.app.panels.model_tree import ModelTree
from designer.app.panels.tree_drop import drop_of
from tests.support.widgets import exposed
from tests.support.windows import one_undo_step


@pytest.fixture
def panel(controller, context, qtbot) -> ModelTree:
    return exposed(qtbot, ModelTree(controller, context), 240, 600)


def _drop(panel: ModelTree, element_id: str) -> None:
    tree, either = panel.tree, Qt.DropAction.MoveAction | Qt.DropAction.CopyAction
    data: QMimeData = tree.mimeData(tree.selectedItems())
    spot = QPointF(tree.visualItemRect(panel._items[element_id]).center())
    event = QDropEvent(spot, either, data, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    event.setDropAction(Qt.DropAction.MoveAction)

    tree.dropEvent(event)

    assert event.dropAction() is Qt.DropAction.CopyAction, "of a move Qt puts the rows elsewhere by itself"


def test_vms_dropped_on_a_node_run_there_after_one_step(panel, controller) -> None:
    with one_undo_step(controller):
        vms = tuple(vm.id for vm in controller.design.vms[:2])
        controller.select(vms)

        _drop(panel, "s1")

        assert {controller.design.vm(vm).node for vm in vms} == {"s1"}
        assert set(controller.selection) == set(vms)


def test_a_node_dropped_on_something_at_the_other_site_stands_there(panel, controller) -> None:
    controller.select(("p2",))

    _drop(panel, "array-s")

    assert controller.design.node("p2").site == "site-s"


@pytest.mark.parametrize(("moved", "target"), [(("p1",), "p2"), (("p1", "vm-01"), "s1"), (("vm-01",), "site-s")])
def test_what_means_nothing_cannot_be_dropped(controller, moved, target) -> None:
    assert drop_of(controller.design, moved, target) is None
