"""Acting on the picture of Simulate, in the real window: drags, menus and Add an action…."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.operating import search
from designer.app.modes.simulate.operating.choices import StateChoices
from designer.app.modes.simulate.operating.faults import FaultTargets, usual_degradation
from designer.engine.kernel.state import Phase
from designer.engine.simulation import Simulation, rules_for
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_CAMPUS, SRDF_CE, STORAGE_REPLICA
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.failover.dependencies import VM
from tests.support.controls import nameless_controls
from tests.support.film_gestures import LEFT, RIGHT, carry, drag, entries, open_submenu, pick, place_of
from tests.support.operating import do, sequence
from tests.support.product_designs import design_on
from tests.support.roles import ROLE, with_role
from tests.support.shipped import sample_project

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")]


@pytest.fixture
def simulate(open_simulate, qtbot):
    """Opens a sample in Simulate, at the end of these actions."""

    def opened(sample, *lines):
        page = open_simulate(sample_project(sample))
        page.run_scenario(sequence(*lines).evolve(id="run"))
        played(qtbot, page)
        return page

    return opened


def played(qtbot, page) -> list[str]:
    """Go to the end of the run, and return its actions."""
    qtbot.waitUntil(lambda: page.facts is not None and not page.is_computing, timeout=60_000)
    page.playback.to_end()
    QApplication.processEvents()
    return [result.action.command for result in page.facts.timeline.actions]


def right_click(page, what):
    QTest.mouseClick(page.canvas.viewport(), RIGHT, pos=place_of(page.canvas, what))
    return page.operator.menu


def then(page, query):
    QTest.keyClick(page.column.then, Qt.Key.Key_Space)
    QTest.keyClicks(page.operator.dialog.search, query)
    return page.operator.dialog


def choices_at_start(design) -> StateChoices:
    return StateChoices(design, rules_for(design), FaultTargets(design), Simulation(design).state)


def test_a_vm_is_dragged_across_and_back_from_the_closing_comparison(simulate, qtbot):
    page = simulate("article")

    drag(page.canvas, "vm-01", "s1")
    played(qtbot, page)
    assert "finale" in page.canvas.canvas.value.by_key
    drag(page.canvas, "vm-01", "p1")

    assert played(qtbot, page) == ["migrate vm-01 s1", "migrate vm-01 p1"]
    assert page.facts.timeline.end.vm("vm-01").node == "p1"


def test_a_dragged_role_is_moved(open_window, workspace, qtbot):
    window = open_window(Project(title="Roles", designs=(with_role(),)))
    workspace.controller.set_mode(Mode.SIMULATE)
    page = window.pages.simulate
    page.start_again()
    played(qtbot, page)

    drag(page.canvas, ROLE, "s1")

    assert played(qtbot, page) == [f"move {ROLE} s1"]


def test_a_close_up_lets_its_vm_be_dragged_and_gives_way_to_the_whole_design(simulate, qtbot):
    page = simulate("article", "migrate vm-01 p2")
    assert "vm-02" not in page.canvas.canvas.value.by_key

    carry(page.canvas, f"resource:{VM}", "s1")
    assert page.canvas.adornments.target == "s1"
    QTest.keyClick(page.canvas, Qt.Key.Key_Escape)
    QTest.mouseRelease(page.canvas.viewport(), LEFT, pos=place_of(page.canvas, "s1"))
    assert not page.operator.drag.ghost.isVisible()
    assert played(qtbot, page) == ["migrate vm-01 p2"]

    QTest.mouseClick(page.view.film_screen.whole_design, LEFT)
    QApplication.processEvents()
    drag(page.canvas, "vm-02", "s1")
    assert played(qtbot, page) == ["migrate vm-01 p2", "migrate vm-02 s1"]


def test_a_paused_node_says_why_it_takes_no_vm_and_empty_canvas_still_pans(simulate, qtbot):
    page = simulate("three-variants", "drain p1")
    canvas, gesture = page.canvas, page.operator.drag

    mail = next(vm for vm in page.facts.design.vms if vm.name == "mail")
    end = carry(canvas, mail.id, "p1")
    assert (gesture.ghost.isVisible(), gesture.ghost.text()) == (True, "mail")
    assert (canvas.adornments.flashed, canvas.adornments.refused) == (("s1",), {"p1"})
    assert gesture.reason.isVisible()
    QTest.mouseRelease(canvas.viewport(), LEFT, pos=end)
    assert gesture.reason.isVisible()
    assert "paused" in gesture.reason.text()
    assert played(qtbot, page) == ["drain p1"]

    before = place_of(canvas, "p1")
    drag(canvas, QPoint(3, 3), QPoint(43, 23))
    assert place_of(canvas, "p1") - before == QPoint(40, 20)


def test_a_nodes_menu_follows_its_state_through_a_patch_night(simulate, qtbot):
    page = simulate("three-variants")

    for offered, chosen in (
        (["Drain", "Shut down", "Remove its vote", "Fail"], "Drain"),
        (["Resume", "Shut down", "Remove its vote", "Fail"], "Shut down"),
        (["Start", "Remove its vote"], "Start"),
        (["Resume", "Shut down", "Remove its vote", "Fail"], "Resume"),
    ):
        menu = right_click(page, "p1")
        assert list(entries(menu)) == offered
        pick(menu, chosen)
        played(qtbot, page)

    assert played(qtbot, page) == ["drain p1", "shutdown p1", "start p1", "resume p1"]


def test_a_vm_of_a_crowded_node_is_reached_by_its_chip_and_by_its_nodes_menu(simulate, qtbot):
    page = simulate("stretch-or-replicate")

    menu = right_click(page, "vm-01")
    pick(menu, "Shut down")
    played(qtbot, page)
    listed = open_submenu(right_click(page, "p1"), "Virtual machines")
    part = next(iter(entries(listed)))
    pick(listed, part, "VM-01", "Start")

    assert played(qtbot, page) == ["shutdown vm-01", "start vm-01"]


def test_the_menu_key_cuts_a_link_and_its_menu_then_repairs_it(simulate, qtbot):
    page = simulate("article")

    for path in (("Failure: LAN link",), ("Repair: LAN link",)):
        QApplication.sendEvent(page.canvas, QContextMenuEvent(QContextMenuEvent.Reason.Keyboard, QPoint(), QPoint()))
        pick(page.operator.menu, "Links", "LAN", *path)
        played(qtbot, page)

    assert played(qtbot, page) == ["fail link:link-lan", "repair link:link-lan"]


def test_a_right_click_pauses_a_migration_and_offers_to_cancel_it(simulate, qtbot):
    page = simulate("article", "migrate vm-01 s1")
    steps = page.facts.timeline.steps
    page.playback.go_to_step(next(place for place, step in enumerate(steps) if step.phase is Phase.MEMORY))
    page.playback.play()

    menu = right_click(page, f"resource:{VM}")
    assert not page.playback.is_playing
    assert not any(entry.isEnabled() for entry in entries(menu)["Migrate to"].menu().actions())
    pick(menu, "Cancel its migration")

    assert played(qtbot, page) == ["migrate vm-01 s1", "cancel vm-01"]
    assert page.facts.timeline.end.vm("vm-01").node == "p1"


def test_prevent_quorum_is_offered_for_the_lost_nodes_after_quorum_was_forced():
    design = sample_project("article").designs[2]
    simulation = Simulation(design)
    simulation.play(do("fail site:site-p"), do("repair quorum:s1"))
    choices = choices_at_start(design).in_state(simulation.state)

    offered = {choice.action.command for choice in choices.faults(("p1", "s1", "site-p"))}

    assert {"repair prevent-quorum:p1", "repair site:site-p"} <= offered
    assert not {"repair prevent-quorum:s1", "repair quorum:s1", "fail path:site-p"} & offered


def test_then_takes_a_suggestion_a_wait_a_vm_and_a_degraded_link_by_keyboard(simulate, qtbot):
    page = simulate("three-variants", "drain p1")

    dialog = then(page, "")
    assert nameless_controls(dialog) == []
    dialog.reject()
    dialog = then(page, "migrate erp-db p1")
    QTest.keyClick(dialog.search, Qt.Key.Key_Return)
    assert "paused" in dialog.rows.currentItem().text()
    dialog.reject()
    for query in ("", "wait 1,5 h", "erp-db s1", "degraded lan"):
        QTest.keyClick(then(page, query).search, Qt.Key.Key_Return)
        commands = played(qtbot, page)

    assert commands == ["drain p1", "resume p1", "wait 90min", "migrate vm-01 s1", "fail link:link-lan~latency=50"]


@pytest.mark.parametrize(
    ("sample", "design_id", "link_id"),
    [
        ("stretch-or-replicate", "three-plus-two", "link-lan"),
        ("active-active", "two-plus-two", "link-replication"),
        ("article", "two-plus-one", "link-replication"),
    ],
)
def test_a_link_can_be_made_slow_and_the_suggested_figures_break_nothing(sample, design_id, link_id):
    design = sample_project(sample).design(design_id)
    (choice,) = (choice for choice in choices_at_start(design).faults([link_id]) if choice.degrades)
    quality, simulation = usual_degradation(design, link_id), Simulation(design)

    simulation.play(choice.action.evolve(target=str(Loss(LossKind.LINK, link_id, quality))))

    assert [degraded.link for degraded in simulation.state.degraded] == [link_id]
    assert simulation.state.silent == ()


def test_the_search_finds_one_of_a_thousand_vms_without_listing_the_actions_of_all(context, monkeypatch):
    design = build(Blueprint(2, 2, vms=1000))
    choices, asked = choices_at_start(design), []
    planned = choices.planned
    monkeypatch.setattr(choices, "planned", lambda element_id: asked.append(element_id) or planned(element_id))
    last = design.vms[-1]

    found = list(search.ActionSearch(context, choices, None).matches(f"shut {last.name}"))

    assert [choice.action.command for choice in found] == [f"shutdown {last.id}"]
    assert len({vm.id for vm in design.vms}.intersection(asked)) < 20


def test_the_exact_title_comes_before_the_suggestion(context):
    design = build(Blueprint(1, 1))
    simulation = Simulation(design)
    simulation.play(*(Action(kind=ActionKind.FAIL, target=target) for target in ("node:s1", "node:p1")))
    choices = StateChoices(design, rules_for(design), FaultTargets(design), simulation.state)
    both = Action(kind=ActionKind.REPAIR, target="node:s1+node:p1")

    finder = search.ActionSearch(context, choices, both)

    assert next(finder.matches("repair p1")).action.command == "repair node:p1"
    assert next(finder.matches("fail Array S")).action.command == "fail array:array-s"


@pytest.mark.parametrize(
    ("query", "waits_ms"),
    [("8h", [28_800_000]), ("wait 90", [5_400_000, 324_000_000, 90_000]), ("wait 0 s", []), ("wait 400 days", [])],
)
def test_a_typed_time_is_a_wait(context, query, waits_ms):
    finder = search.ActionSearch(context, choices_at_start(build(Blueprint(1, 1))), None)

    assert [choice.action.wait_ms for choice in finder.matches(query)] == waits_ms


@pytest.mark.parametrize(
    ("product", "offered"),
    [
        (SRDF_CE, {"array", "split", "swap"}),
        (ACTIVECLUSTER, {"array", "mediator"}),
        (STORAGE_REPLICA, {"array", "swap"}),
        (S2D_CAMPUS, {"drive"}),
    ],
)
def test_the_search_has_every_failure_of_the_matrix_and_only_what_the_storage_has(context, product, offered):
    design = design_on(product)
    targets = {
        choice.action.target for choice in search.ActionSearch(context, choices_at_start(design), None).matches("fail")
    }

    assert targets >= set(events_of(design))
    assert {target.partition(":")[0] for target in targets} & {"array", "split", "swap", "mediator", "drive"} == offered


@pytest.mark.parametrize(
    ("action", "title"),
    [
        (Action(kind=ActionKind.REPAIR, target="quorum:s1"), "Force quorum on S1"),
        (Action(kind=ActionKind.REPAIR, target="promote:lun-01/array-s"), "Promote LUN sql-01 on CLARiiON S"),
    ],
)
def test_a_decision_by_hand_waits_as_long_as_the_suggested_one(simulate, qtbot, action, title):
    earlier = ["repair quorum:s1@1800"] if "promote" in action.target else []
    page = simulate("article", "fail site:site-p", *earlier)
    suggested_at_us = page.facts.timeline.actions[-1].start_us + page.column.suggestion.actions[0].after_ms * 1000

    page.operator.chosen.emit(action)
    played(qtbot, page)

    assert page.facts.timeline.actions[-1].start_us == suggested_at_us >= 29 * 60 * 1_000_000
    assert str(page.column.lines.rows[-1].title) == title
