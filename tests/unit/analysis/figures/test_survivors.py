"""Who carries what after a loss: every VM finds the place that its group would find, if memory allows."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.analysis.figures import survivors
from designer.analysis.figures.survivors import (
    PLACEMENT_NEUTRAL_FIELDS,
    Placement,
    after_drains,
    after_losses,
    losses,
    settled,
)
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import MemoryKind, StartPriority, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.cluster.fault_syntax import Instant, parse_target
from designer.resilience.evaluation.verdict import evaluate
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, never_seen
from tests.support.otherwise import otherwise

pytestmark = pytest.mark.usefixtures("no_results_of_equals")

GIB = 1024


def two_plus_one(**changes: object) -> Design:
    return built(Blueprint(2, 1, vms=3, **changes))


def by_node(placement: Placement) -> dict[str, list[str]]:
    return {node.id: [vm.id for vm in load] for node, load in placement.loads}


def after(design: Design, lost: str) -> Placement:
    return next(loss for loss in after_losses(design) if loss.lost == lost)


def test_losses_are_each_node_and_each_site_of_several():
    assert [(lost, [node.id for node in rest]) for lost, rest, _ in losses(two_plus_one())] == [
        ("p1", ["p2", "s1"]),
        ("p2", ["p1", "s1"]),
        ("s1", ["p1", "p2"]),
        ("site-p", ["s1"]),
    ]


def test_single_node_has_no_survivor():
    design = built(Blueprint(1, 1, vms=0))
    design = design.evolve(
        nodes=design.nodes[:1], san_links=design.san_links[:1], layout=design.layout.without(frozenset({"s1"}))
    )

    assert list(losses(design)) == []


def test_settled_cluster_keeps_the_places_of_the_design():
    assert by_node(settled(two_plus_one())) == {"p1": ["vm-01", "vm-03"], "p2": ["vm-02"], "s1": []}


def test_neighbour_takes_over_before_the_other_site_unless_the_owners_say_otherwise():
    design = changed(two_plus_one(), "groups", "group-01", preferred_owners=("p1", "s1", "p2"))

    assert by_node(after(two_plus_one(), "p1")) == {"p2": ["vm-01", "vm-02", "vm-03"], "s1": []}
    assert by_node(after(design, "p1")) == {"p2": ["vm-02", "vm-03"], "s1": ["vm-01"]}


def test_lost_site_moves_everything_to_the_other():
    assert by_node(after(two_plus_one(), "site-p")) == {"s1": ["vm-01", "vm-02", "vm-03"]}


def test_full_neighbour_passes_the_rest_on():
    """8 GiB leave 8,192 − 384 − 240 = 7,568 MiB: one VM of 4,096 + 56 each."""
    design = two_plus_one(node_memory_mib=8 * GIB, secondary_memory_mib=16 * GIB)
    design = changed(design, "vms", "vm-03", node="s1")

    placement = after(design, "p1")

    assert by_node(placement) == {"p2": ["vm-02"], "s1": ["vm-01", "vm-03"]}
    assert placement.left_out == ()


def test_node_outside_the_possible_owners_is_not_used():
    design = changed(two_plus_one(), "groups", "group-02", possible_owners=("p1", "p2"), preferred_owners=("p2",))

    placement = after(design, "site-p")

    assert by_node(placement) == {"s1": ["vm-01", "vm-03"]}
    assert placement.left_out == ()  # Its owner list keeps it off, not memory.


def test_priority_goes_before_the_order_of_the_list():
    """From 2012 on; 8 GiB carry one VM."""
    small = two_plus_one(secondary_memory_mib=8 * GIB, era=Era.W2012)
    design = changed(small, "vms", "vm-03", priority=StartPriority.HIGH)

    assert by_node(after(design, "site-p")) == {"s1": ["vm-03"]}


def test_vm_outside_the_cluster_stays_where_it_was():
    design = two_plus_one().evolve(groups=())

    placement = after(design, "site-p")

    assert by_node(placement) == {"s1": []}
    assert placement.left_out == ()


def test_a_vm_that_never_ran_takes_no_room_from_one_that_a_person_starts():
    """vm-01 is drawn away from its storage. 8 GiB carry one VM, and without quorum nothing starts by itself."""
    design = changed(built(Blueprint(1, 1, vms=2, secondary_memory_mib=8 * GIB)), "vms", "vm-01", node="s1")

    assert by_node(after(design, "p1")) == {"s1": ["vm-02"]}
    assert evaluate(design, parse_target("node:p1", design)).not_started == ()


@pytest.mark.every_case
def test_a_node_with_memory_for_all_takes_no_more_vms_than_its_windows_runs():
    """384 in Windows Server 2008 R2 (S55)."""
    design = built(Blueprint(2, 1, vms=390, node_memory_mib=4096 * GIB))

    assert len(after(design, "site-p").left_out) == 6
    assert len(next(drain for drain in after_drains(design) if drain.lost == "site-p").left_out) == 6


def test_emptying_by_migration_needs_what_the_vms_hold():
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, maximum_mib=16 * GIB, demand_mib=10_000)
    design = changed_all(two_plus_one(node_memory_mib=64 * GIB, secondary_memory_mib=12 * GIB), "vms", memory=memory)

    failed = after(design, "site-p")
    drained = next(drain for drain in after_drains(design) if drain.lost == "site-p")

    assert failed.left_out == ()
    assert [vm.id for vm in drained.left_out] == ["vm-01", "vm-02", "vm-03"]


@pytest.mark.parametrize("secondary_gib", [8, 12, 16, 24, 64])
@pytest.mark.parametrize(("primary", "secondary"), [(1, 1), (2, 1), (2, 2), (3, 2)])
def test_who_stays_off_is_the_same_as_in_the_verdict_of_the_failure(primary, secondary, secondary_gib):
    design = built(
        Blueprint(primary, secondary, vms=6, node_memory_mib=24 * GIB, secondary_memory_mib=secondary_gib * GIB)
    )

    for placement in after_losses(design):
        kind = "site" if placement.lost.startswith("site") else "node"
        verdict = evaluate(design, parse_target(f"{kind}:{placement.lost}", design))
        assert {vm.id for vm in placement.left_out} == set(verdict.not_started)


PRIORITIES = (StartPriority.LOW, StartPriority.HIGH, StartPriority.NONE, StartPriority.MEDIUM)


@pytest.mark.parametrize("secondary_gib", [8, 12, 16, 24, 64])
@pytest.mark.parametrize(
    ("primary", "secondary", "no_votes"), [(1, 1, ()), (2, 1, ("p2",)), (2, 2, ()), (3, 2, ("p3",))]
)
def test_where_quorum_holds_every_vm_finds_the_place_of_the_verdict(primary, secondary, no_votes, secondary_gib):
    blueprint = Blueprint(
        primary,
        secondary,
        WitnessPlace.THIRD,
        no_votes=no_votes,
        vms=6,
        node_memory_mib=32 * GIB,
        secondary_memory_mib=secondary_gib * GIB,
    )
    design = built(blueprint)
    mixed = (vm.evolve(priority=PRIORITIES[number % 4]) for number, vm in enumerate(design.vms))
    design = design.evolve(vms=tuple(mixed))

    for placement in after_losses(design):
        kind = "site" if placement.lost.startswith("site") else "node"
        verdict = evaluate(design, parse_target(f"{kind}:{placement.lost}", design))
        placed = {vm.id: node.id for node, load in placement.loads for vm in load}
        assert {vm.id for vm in placement.left_out} == set(verdict.not_started)
        assert placed == {vm.vm: vm.node for vm in verdict.vms if vm.started}


@pytest.mark.parametrize("field", PLACEMENT_NEUTRAL_FIELDS)
def test_what_placements_are_remembered_across_decides_nothing(field):
    design = two_plus_one(
        witness=WitnessPlace.THIRD, no_votes=("p2",), node_memory_mib=16 * GIB, secondary_memory_mib=12 * GIB
    )
    other = otherwise(design, field)

    assert other != design
    for compute in (survivors._after_losses, survivors._after_drains):
        assert compute(never_seen(other)) == compute(design)


@pytest.mark.slow
@given(data=st.data())
def test_what_was_remembered_is_what_would_be_found_anew(data):
    """Memory and votes decide only now and then: whoever answers from memory must know when."""
    design = two_plus_one(
        witness=WitnessPlace.THIRD, era=Era.W2012, node_memory_mib=16 * GIB, secondary_memory_mib=12 * GIB
    )
    for _ in range(3):
        node, vm = data.draw(st.sampled_from(design.nodes)), data.draw(st.sampled_from(design.vms))
        memory = VmMemory(
            kind=MemoryKind.DYNAMIC,
            startup_mib=data.draw(st.integers(1, 16)) * GIB,
            minimum_mib=GIB,
            maximum_mib=16 * GIB,
        )
        votes, memory_mib = data.draw(st.integers(0, 1)), data.draw(st.integers(4, 40)) * GIB
        design = changed(design, "nodes", node.id, votes=votes, memory_mib=memory_mib)
        design = changed(design, "vms", vm.id, memory=memory)

        anew = never_seen(design)

        assert (after_losses(design), after_drains(design)) == (after_losses(anew), after_drains(anew))
        for placement in after_losses(design):
            verdict = evaluate(design, (_loss_of(design, placement.lost),))
            assert {one.id for one in placement.left_out} == set(verdict.not_started)


def _loss_of(design: Design, lost: str) -> Instant:
    return next(instant for one, _, instant in losses(design) if one == lost)


def test_placements_carry_the_elements_of_the_design_that_is_asked_about():
    design = two_plus_one()
    renamed = changed(design, "vms", "vm-01", name="Mail")

    before, now = after_losses(design), after_losses(renamed)

    assert [one.lost for one in before] == [one.lost for one in now]
    assert "Mail" in {vm.name for one in now for _, load in one.loads for vm in load}
    assert "Mail" not in {vm.name for one in before for _, load in one.loads for vm in load}


def test_edit_of_memory_places_anew():
    roomy = two_plus_one(secondary_memory_mib=16 * GIB)
    tight = changed(roomy, "nodes", "s1", memory_mib=8 * GIB)

    assert after(roomy, "site-p").left_out == ()
    assert [vm.id for vm in after(tight, "site-p").left_out] == ["vm-02", "vm-03"]
