"""The table of connections: joining and parting by keys, for those who do not see the canvas."""

from collections.abc import Callable

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox

from designer.app.document.document_controller import DocumentController
from designer.app.panels.tables.connections import ConnectionsPanel
from designer.app.panels.tables.end_choice import EndChoice
from designer.app.services.context import AppContext
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from tests.support.builders import commands, full_project


def _choose(box: QComboBox, words: str) -> None:
    """Go to an entry with the arrow keys."""
    wanted = next(place for place in range(box.count()) if box.itemText(place).endswith(words))
    for _ in range(box.count() + 1):
        if box.currentIndex() == wanted:
            return
        QTest.keyClick(box, Qt.Key.Key_Down if box.currentIndex() < wanted else Qt.Key.Key_Up)


def test_two_elements_are_joined_and_parted_by_keys(
    open_window: Callable[[Project], MainWindow], workspace: Workspace, project: Project
) -> None:
    window, controller = open_window(project), workspace.controller
    controller.run(RemoveElements(controller.design_id, ("link-replication",)))
    controller.select(())
    window.panels.show_panel("bottom", "connections")
    panel = window.each.connections

    _choose(panel.first, "Array P")
    _choose(panel.second, "Array S")
    QTest.keyClick(panel.join, Qt.Key.Key_Space)

    (link,) = controller.design.replication_links
    assert {link.a, link.b} == {"array-p", "array-s"}
    row = next(at for at in range(panel.joints.rowCount()) if panel.joints.index(at, 1).data().endswith("Array P"))
    panel.table.selectRow(row)
    QTest.keyClick(panel.part, Qt.Key.Key_Space)
    assert len(controller.design.links()) == len(project.designs[0].links()) - 1


@pytest.mark.slow
@settings(max_examples=settings().max_examples // 4, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(data=st.data())
def test_after_any_edits_the_panel_reads_like_a_new_one(context: AppContext, data: st.DataObject) -> None:
    controller = DocumentController(full_project())
    kept = ConnectionsPanel(controller, context)
    kept.show()
    try:
        for _ in range(4):
            kept.first.setCurrentIndex(data.draw(st.integers(0, max(0, kept.first.count() - 1))))
            controller.run(data.draw(commands(controller.project)))
    finally:
        kept.close()

    fresh = ConnectionsPanel(controller, context)
    fresh.refresh()
    fresh.first.setCurrentIndex(kept.first.currentIndex())
    assert _read(kept) == _read(fresh)


def test_a_vm_is_offered_nodes_and_luns_and_a_node_remote_nodes_arrays_and_notes(
    controller: DocumentController, context: AppContext
) -> None:
    controller.run(AddElement(controller.design_id, ElementKind.NOTE, name="Rack 4"))
    panel = ConnectionsPanel(controller, context)
    panel.refresh()

    _choose(panel.first, "VM-01")
    assert _entries(panel.second)[:3] == [("P1", False), ("P2", True), ("S1", True)]
    _choose(panel.first, "P1")
    assert [name for name, _ in _entries(panel.second)] == ["S1", "Array P", "Array S", "Rack 4"]


def _read(panel: ConnectionsPanel) -> tuple[object, ...]:
    cells = [panel.joints.index(row, column).data() for row in range(panel.joints.rowCount()) for column in range(3)]
    return cells, panel.table.verticalHeader().count(), _entries(panel.first), _entries(panel.second)


def _entries(box: EndChoice) -> list[tuple[str, bool]]:
    return [(box.itemText(place), box.is_free(place)) for place in range(box.count())]


def test_delete_parts_a_vm_from_its_lun_and_removes_neither_them_nor_its_node(open_window, workspace, project, qtbot):
    window, controller = open_window(project), workspace.controller
    window.activateWindow()
    qtbot.waitUntil(window.isActiveWindow)
    controller.select(("vm-01",))
    table = window.panels.show_panel("bottom", "connections").table
    table.setFocus()

    for row in (0, 1):
        table.selectRow(row)
        QTest.keyClick(table, Qt.Key.Key_Delete)

    assert controller.design.by_id.keys() == project.designs[0].by_id.keys()
    assert controller.design.vm("vm-01").luns == ()
