"""From Windows Server 2022 on, a drained node's drives are in maintenance mode and take no writes (S151)."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.model.era import Era
from designer.model.scenario import Movement, MovementKind
from designer.planning.blueprint import WitnessPlace
from designer.runbook.products.maintenance_mode import enter_maintenance_mode
from tests.support.operating import played
from tests.support.scripts import fails, ran, repairs, running_on
from tests.support.storage_designs import on_storage
from tests.support.timelines import steps_of

DRAIN = Movement(kind=MovementKind.DRAIN, node="p1")


def pooled(product="none-s2d", shape=(2, 0), copies=2, era=Era.W2025):
    return on_storage(product, *shape, WitnessPlace.CLOUD, era=era, copies=copies)


@pytest.mark.parametrize(
    ("product", "shape", "copies", "fault", "stops"),
    [
        ("s2d-stretch", (2, 2), 2, "node:p2", True),
        ("s2d-stretch", (2, 2), 2, "drive:p2", True),
        ("s2d-stretch", (2, 2), 2, "node:s1", False),
        ("s2d-campus", (2, 2), 2, "drive:s1", True),
        ("s2d-campus", (2, 2), 2, "node:p2", False),
        ("s2d-campus", (2, 2), 4, "node:s1", False),
        ("none-s2d", (2, 0), 2, "drive:p2", True),
        ("none-s2d", (2, 0), 4, "drive:p2", False),
        ("none-s2d", (3, 0), 3, "drive:p2", False),
        ("none-s2d", (3, 0), 3, "node:p2", True),  # a copy is left, but only a third of the drives
        ("hyper-v-replica-s2d", (2, 2), 2, "node:p2", True),
    ],
)
def test_a_further_fault_finds_the_pool_as_if_the_node_were_down(product, shape, copies, fault, stops):
    design = pooled(product, shape, copies)

    drained = ran(design, DRAIN, fails(fault, 600))
    failed = ran(design, None, fails(f"node:p1>{fault}"))

    assert bool(steps_of(drained, StepKind.POOL_OFFLINE)) is stops
    assert bool(steps_of(failed, StepKind.POOL_OFFLINE)) is stops


@pytest.mark.parametrize(("era", "is_manual"), [(Era.W2016, True), (Era.W2019, True), (Era.W2022, False)])
def test_the_drives_stay_in_use_where_the_runbook_sets_the_mode_by_hand(era, is_manual):
    design = pooled(era=era)

    assert bool(running_on(ran(design, DRAIN, fails("drive:p2", 600)))) is is_manual
    assert any(enter_maintenance_mode(design, design.nodes, "$Node")) is is_manual


def test_a_restart_does_not_end_the_mode():
    timeline = ran(pooled(), DRAIN, fails("node:p1", 600), repairs("node:p1", 1200))

    assert not steps_of(timeline, StepKind.POOL_REPAIR_STARTED)
    assert running_on(timeline) == {"vm-01": "p2", "vm-02": "p2"}


def test_the_volumes_return_with_the_current_copy():
    timeline = ran(pooled(), DRAIN, fails("node:p2", 600), repairs("node:p2", 1200))
    offline = next(step for step in timeline.steps if step.kind is StepKind.POOL_OFFLINE)

    assert "The drives of P1 are in maintenance mode." in str(offline.why)
    assert running_on(timeline) == {"vm-01": "p2", "vm-02": "p2"}


def test_the_last_copy_stays_in_use():
    assert not steps_of(ran(pooled(), DRAIN, fails("node:p2")), StepKind.POOL_OFFLINE)


@pytest.mark.parametrize(("product", "fault"), [("s2d-campus", "node:s1"), ("s2d-stretch", "node:p2")])
def test_an_unhealthy_pool_refuses_an_evacuation_as_it_does_a_drain(product, fault):
    timeline = played(pooled(product, (2, 2)), f"fail {fault}", "drain p1", "evacuate site-p")
    _, drain, evacuation = timeline.actions

    assert "must first be Healthy" in str(evacuation.refusal)
    assert evacuation.refusal == drain.refusal
    assert not timeline.end.node("p1").paused


def test_the_pool_of_the_other_site_does_not_refuse_an_evacuation():
    assert played(pooled("s2d-stretch", (2, 2)), "fail node:s1", "evacuate site-p").actions[1].refusal is None


@pytest.mark.parametrize(("product", "in_maintenance"), [("s2d-campus", ["p1", "p2"]), ("s2d-stretch", ["p1"])])
def test_an_evacuation_sets_the_mode_on_the_drives_that_the_pool_can_do_without(product, in_maintenance):
    design = pooled(product, (2, 2))

    evacuated = played(design, "evacuate site-p").end
    resumed = played(design, "evacuate site-p", "wait 600", "resume site-p")

    assert [node.id for node in evacuated.nodes if node.in_maintenance] == in_maintenance
    assert steps_of(resumed, StepKind.POOL_REPAIR_STARTED)
    assert not any(node.in_maintenance or node.missed_us for node in resumed.end.nodes)
