"""Differences of two variants: values with their units, and what follows from them."""

import pytest
from PySide6.QtCore import Qt

from designer.app.document.document_controller import DocumentController
from designer.app.modes.compare.tabs.difference_panel import DifferencePanel
from designer.base.texts import msg
from designer.editing.commands.comparison import KeepBaseline
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetVote
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed

pytestmark = pytest.mark.slow


def designs():
    small = build(Blueprint(2, 1))
    p2 = as_set(small.node("p2").evolve(memory_mib=65536, votes=0), ValueKind.VOTE)
    nodes = tuple(p2 if node.id == "p2" else node for node in small.nodes)
    return small, small.evolve(id="changed", label="changed", nodes=nodes), build(Blueprint(2, 2))


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(Project(designs=designs()))


@pytest.fixture
def panel(qtbot, controller, context) -> DifferencePanel:
    return exposed(qtbot, DifferencePanel(controller, context), 520, 400)


def shown(panel) -> dict[tuple[str, str], tuple[str, str]]:
    return {(row.key, row.cells[1].text): (row.cells[2].text, row.cells[3].text) for row in panel.table.facts.rows}


def test_values_stand_side_by_side_with_their_units(panel):
    first, second, _ = designs()
    panel.show_designs([first, second])
    memory = first.node("p2").memory_mib // 1024

    assert shown(panel)["p2", "Memory"] == (f"{memory}\u00a0GiB", "64\u00a0GiB")
    assert shown(panel)["p2", "Votes"] == ("1", "0")


def test_the_two_can_be_swapped(qtbot, panel):
    first, _, larger = designs()
    panel.show_designs([first, larger])
    qtbot.mouseClick(panel.swap, Qt.MouseButton.LeftButton)

    assert panel.first.currentData() == larger.id
    assert shown(panel)["s2", "Servers"] == ("present", "absent")


def test_another_pair_can_be_chosen_by_the_keyboard(qtbot, panel):
    panel.show_designs(designs())
    panel.second.setFocus()
    qtbot.keyClick(panel.second, Qt.Key.Key_Up)

    assert panel.second.currentData() == "changed"
    assert ("p2", "Votes") in shown(panel)


def test_variants_that_are_added_later_are_compared_with_the_first(panel):
    first, _, larger = designs()
    panel.show_designs([first])
    assert panel._stack.currentWidget() is panel._alone

    panel.show_designs([first, larger])

    assert (panel.first.currentData(), panel.second.currentData()) == (first.id, larger.id)
    assert shown(panel)["s2", "Servers"] == ("absent", "present")


def test_a_single_variant_that_no_baseline_holds_is_not_compared_with_itself(panel, controller):
    controller.run(KeepBaseline("Offer"))

    panel.show_designs([build(Blueprint(1, 1))])

    assert panel.first.currentText() == "2+2 in “Offer”"
    assert panel.second.currentData() == "one-plus-one"


def test_equal_variants_say_so(panel):
    first = designs()[0]
    panel.show_designs([first, first.evolve(id="other", label="other")])

    assert panel._stack.currentIndex() == 1


def test_what_has_changed_since_a_baseline_and_what_follows_from_it(qtbot, panel, controller):
    """Without the vote of P2, the one vote of P1 and that of S1 are no majority once either is lost."""
    controller.run(KeepBaseline("Offer", "2026-01-31"))
    controller.run(
        MacroCommand((SetVote("two-plus-one", "p2", 0), RemoveElements("two-plus-one", ("vm-02",))), msg("x"))
    )
    panel.show_designs(controller.project.designs)
    panel.since("base-1")

    rows = {(row.cells[0].text, row.cells[1].text): row for row in panel.table.facts.rows}
    assert shown(panel)["p2", "Votes"] == ("1", "0")
    assert ("present", "absent") in [values for (key, _), values in shown(panel).items() if key == "vm-02"]
    assert [cell.text for cell in rows["server S1", "Outcome"].cells[2:]] == ["No impact", "Manual restart"]


def test_a_variant_of_a_baseline_is_compared_with_what_it_is_today(qtbot, panel, controller):
    panel.show_designs(controller.project.designs)
    controller.run(KeepBaseline("Offer"))
    controller.run(SetVote("changed", "p1", 0))
    panel.show_designs(controller.project.designs)
    panel.first.setFocus()
    qtbot.keyClick(panel.first, Qt.Key.Key_Down)

    assert panel.first.currentText() == "changed in “Offer”"
    assert panel.second.currentData() == "changed"
    assert shown(panel)["p1", "Votes"] == ("1", "0")
    assert panel.summary_label.text() == "1 differing property."


def test_a_baseline_is_brought_back_and_removed(panel, controller):
    panel.show_designs(controller.project.designs)
    controller.run(KeepBaseline("Offer"))

    assert panel.first.currentText() == "2+1 in “Offer”"
    panel.baselines.restore.trigger()
    assert controller.project.designs[-1].label == "2+1 (Offer)"
    panel.baselines.remove.trigger()
    assert controller.project.kept_baselines == ()
    assert not panel.baselines.remove.isEnabled()


def test_a_single_variant_is_compared_with_what_it_was_at_the_last_baseline(panel, controller):
    controller.run(KeepBaseline("Offer", "2026-01-31"))
    first, *others = controller.project.designs
    controller.run(SetVote(first.id, "p1", 0))
    panel.show_designs(others)
    for box, design in zip((panel.first, panel.second), others, strict=True):
        box.setCurrentIndex(box.findData(design.id))

    panel.show_designs([controller.project.design(first.id)])

    assert shown(panel)["p1", "Votes"] == ("1", "0")
