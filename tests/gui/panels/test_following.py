"""Panels follow edits without losing a person's place in them, and rest while they are out of sight."""

from collections.abc import Callable

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QTreeWidgetItem
from pytestqt.qtbot import QtBot

from designer.analysis.run import analyse
from designer.app.document.document_controller import CheckResult, DocumentController
from designer.app.panels.findings.problems import ProblemsPanel
from designer.app.panels.model_tree import ModelTree
from designer.app.panels.properties.after_loss import AfterLoss
from designer.app.panels.properties.fold import Fold
from designer.app.services.context import AppContext
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.properties import SetProperty
from designer.editing.support.new_elements import ElementKind
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import commands, full_project

pytestmark = pytest.mark.slow

DESIGN = "two-plus-one"


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    return open_window(Project(designs=(build(Blueprint(2, 1, vms=40)),)))


def rows(item: QTreeWidgetItem) -> tuple[object, ...]:
    said = item.data(0, Qt.ItemDataRole.AccessibleTextRole)
    return item.text(0), said, [rows(item.child(place)) for place in range(item.childCount())]


@settings(max_examples=settings().max_examples // 4, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(data=st.data())
def test_after_any_edits_the_tree_reads_like_a_new_one(context: AppContext, data: st.DataObject) -> None:
    controller = DocumentController(full_project())
    kept = ModelTree(controller, context)
    kept.show()

    try:
        for _ in range(4):
            controller.run(data.draw(commands(controller.project)))
            if controller.design is not None:
                controller.set_judgement(CheckResult(controller.design_id, analyse(controller.design)))
    finally:
        kept.close()

    fresh = ModelTree(controller, context)
    assert rows(kept.tree.invisibleRootItem()) == rows(fresh.tree.invisibleRootItem())


@settings(max_examples=settings().max_examples // 4, suppress_health_check=[HealthCheck.function_scoped_fixture])
@given(data=st.data())
def test_whichever_findings_come_and_go_the_problems_read_like_new_ones(
    context: AppContext, data: st.DataObject
) -> None:
    controller = DocumentController(Project(designs=(build(Blueprint(2, 1, vms=40, secondary_memory_mib=8192)),)))
    kept, findings = ProblemsPanel(controller, context), analyse(controller.design)
    kept.show()

    try:
        for _ in range(4):
            kept.bar.order.setCurrentIndex(data.draw(st.integers(0, 2)))
            controller.set_judgement(
                CheckResult(DESIGN, tuple(finding for finding in findings if data.draw(st.booleans())))
            )
    finally:
        kept.close()

    fresh = ProblemsPanel(controller, context)
    fresh.bar.order.setCurrentIndex(kept.bar.order.currentIndex())
    assert cells(kept) == cells(fresh)


def cells(panel: ProblemsPanel) -> list[tuple[object, ...]]:
    table = panel.table
    return [
        (table.columnSpan(row, 0), *(table.model().index(row, column).data() for column in range(table.columnCount())))
        for row in range(table.rowCount())
    ]


def test_the_tree_follows_from_one_variant_to_another_and_to_another_order(context: AppContext) -> None:
    first, second = build(Blueprint(2, 1, vms=5)), build(Blueprint(1, 2, vms=4))
    turned = second.evolve(id="turned", sites=second.sites[::-1], groups=second.groups[::-1])
    controller = DocumentController(Project(designs=(first, second, turned)))
    kept = ModelTree(controller, context)
    kept.show()

    for design in (second, turned, first):
        controller.show_design(design.id)
        controller.set_judgement(CheckResult(design.id, analyse(design)))
        fresh = ModelTree(controller, context)
        assert rows(kept.tree.invisibleRootItem()) == rows(fresh.tree.invisibleRootItem())
    kept.close()


def test_the_tree_keeps_its_place_when_a_vm_goes(window: MainWindow, workspace: Workspace, qtbot: QtBot) -> None:
    window.panels.show_panel("left", "model")
    bar = window.each.tree.tree.verticalScrollBar()
    qtbot.waitUntil(lambda: bar.maximum() > 10)
    bar.setValue(10)

    workspace.controller.run(RemoveElements(DESIGN, ("vm-40",)))

    assert bar.value() == 10


def test_the_tree_stays_where_it_was_scrolled_to(window: MainWindow, workspace: Workspace, qtbot: QtBot) -> None:
    window.panels.show_panel("left", "model")
    workspace.controller.select(("p1",))
    bar = window.each.tree.tree.verticalScrollBar()
    qtbot.waitUntil(lambda: bar.maximum() >= 20)
    bar.setValue(20)

    workspace.controller.run(RenameElement(DESIGN, "p1", "Alpha"))
    workspace.checks.check_now()

    assert bar.value() == 20
    assert "on Alpha" in rows(window.each.tree._items["vm-01"])[1]


def test_a_panel_out_of_sight_rests_and_catches_up(window: MainWindow, workspace: Workspace) -> None:
    window.panels.show_panel("left", "model")
    window.docks["left"].hide()

    workspace.controller.run(RenameElement(DESIGN, "p1", "Alpha"))
    assert window.each.tree._items["p1"].text(0) == "P1"
    window.panels.show_panel("left", "model")

    assert window.each.tree._items["p1"].text(0) == "Alpha"


def test_the_problems_keep_the_keyboard_through_an_edit(window: MainWindow, workspace: Workspace, qtbot: QtBot) -> None:
    window.panels.show_panel("bottom", "problems")
    table = window.each.problems.table
    window.activateWindow()
    table.setFocus()
    qtbot.waitUntil(table.hasFocus)

    workspace.controller.run(RenameElement(DESIGN, "s1", "Alpha"))
    workspace.checks.check_now()

    assert table.hasFocus()
    assert any("Alpha" in table.item(row, 1).text() for row in range(table.rowCount()) if table.item(row, 1))


def test_what_a_node_carries_after_a_loss_follows_its_memory(window: MainWindow, workspace: Workspace) -> None:
    workspace.controller.select(("s1",))
    shown = window.each.inspector.form.findChild(AfterLoss).findChildren(QLabel)[-1]
    assert shown.text().startswith("40 VMs run here")

    workspace.controller.run(SetProperty(DESIGN, "s1", "memory_mib", 12 * 1024))
    workspace.checks.check_now()

    assert shown.text().startswith("2 VMs run here"), "12 GiB less the parent's hold two VMs of 4 GiB"
    assert shown.text().endswith(" more."), "the 38 that wait are not all named"


def test_the_inspector_starts_at_the_top_for_a_new_node(
    window: MainWindow, workspace: Workspace, qtbot: QtBot, monkeypatch: pytest.MonkeyPatch
) -> None:
    workspace.controller.select(("s1",))
    workspace.checks.check_now()
    window.each.inspector.form.findChild(Fold).head.click()  # More settings
    qtbot.wait(20)
    bar = window.each.inspector.form.verticalScrollBar()
    bar.setValue(end := bar.maximum())
    monkeypatch.setattr(workspace.context.tasks, "submit", lambda *_, **__: None)

    window.canvas.commit_new(AddElement(DESIGN, ElementKind.NODE, inside="site-s"))
    qtbot.wait(20)

    assert window.each.inspector.row("name").editor.text() == "S2"
    assert bar.value() == 0 < end


def test_what_is_added_is_selected_with_the_edit_and_reported_once_it_is_drawn(
    window: MainWindow, workspace: Workspace
) -> None:
    controller, heard = workspace.controller, []
    controller.select(("s1",))
    controller.document_changed.connect(lambda _: heard.append(controller.selection))
    controller.selection_changed.connect(lambda chosen: heard.append(chosen[0] in window.canvas.picture.by_key))

    controller.run(AddElement(DESIGN, ElementKind.NODE, inside="nowhere"), makes="s2")
    assert controller.selection == ("s1",), "a refused edit selects nothing"
    controller.run(AddElement(DESIGN, ElementKind.NODE, inside="site-s"), makes="s2")

    assert heard == [("s2",), True]


def test_the_status_bar_has_room_for_a_long_name_and_stays_still(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    label, widths = window.status.selected, []
    workspace.controller.run(RenameElement(DESIGN, "s1", "hv-ostrava-poruba-07"))

    for node_id in ("p1", "s1", "p2"):
        workspace.controller.select((node_id,))
        qtbot.wait(10)
        widths.append(label.width())
        assert label.width() >= label.sizeHint().width()

    assert widths[0] == widths[1] == widths[2]


def test_problems_are_dimmed_only_when_new_ones_keep_one_waiting(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    panel = ProblemsPanel(controller := DocumentController(workspace.controller.project), workspace.context, window)
    findings = analyse(controller.design)
    panel.show()

    controller.set_judgement(CheckResult(DESIGN, findings, is_stale=True))
    assert panel.table.isEnabled()
    qtbot.waitUntil(lambda: not panel.table.isEnabled())
    controller.set_judgement(CheckResult(DESIGN, findings))

    assert panel.table.isEnabled()


def test_votes_and_capacity_in_front_follow_an_edit_with_its_findings(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    window.panels.show_panel("bottom", "votes")
    workspace.controller.run(RenameElement(DESIGN, "p1", "Alpha"))
    qtbot.waitUntil(lambda: window.each.votes.losses.facts.rows[0].cells[0].text == "server Alpha")

    window.panels.show_panel("bottom", "capacity")
    workspace.controller.run(RenameElement(DESIGN, "p1", "Beta"))
    qtbot.waitUntil(lambda: window.each.capacity.table.facts.rows[0].cells[0].text == "Beta")


def test_undo_does_not_select_what_had_only_made_room(window: MainWindow, workspace: Workspace) -> None:
    before = window.canvas.picture.by_key["s1"].bounds
    window.canvas.commit_new(AddElement(DESIGN, ElementKind.NODE, 560, 88, inside="site-p"))
    assert window.canvas.picture.by_key["s1"].bounds != before

    workspace.controller.undo()

    assert workspace.controller.selection == ()


def test_a_long_name_of_a_site_does_not_widen_the_inspector(window, workspace, qtbot) -> None:
    workspace.controller.run(RenameElement(DESIGN, "site-p", "Frankfurt Rechenzentrum Hanauer Landstrasse"))
    workspace.controller.select(("s1",))
    workspace.checks.check_now()
    qtbot.wait(20)

    form = window.each.inspector.form
    assert form.widget().width() <= form.viewport().width()
