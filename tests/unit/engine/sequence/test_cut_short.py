"""A planned operation that a failure interrupts is reported as cut short, and not as done."""

import pytest

from designer.base.units import US_PER_S
from designer.engine.status.ending import ending_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played


@pytest.mark.parametrize("fault", ["node:p1", "site:site-p", "vm:vm-01"])
def test_a_vm_that_crashes_while_it_shuts_down_is_not_shut_down_as_planned(fault):
    design = design_named("active-active")

    timeline = played(design, "shutdown vm-01", f"fail {fault}@5")

    shutdown = timeline.actions[0]
    assert (shutdown.is_cut_short, shutdown.busy_us, shutdown.reported_shut_down) == (True, 5 * US_PER_S, ())
    assert timeline.still_down == ("vm-01",)
    assert "as planned" not in str(ending_of(design, timeline).text)


def test_a_vm_cannot_finish_its_shutdown_without_its_disks():
    timeline = played(design_named("article"), "shutdown vm-01", "fail array:array-p@5")

    assert (timeline.actions[0].is_cut_short, timeline.actions[0].reported_shut_down) == (True, ())


def test_a_failure_elsewhere_leaves_a_shutdown_clean():
    shutdown = played(design_named("active-active"), "shutdown vm-01", "fail node:s1@5").actions[0]

    assert (shutdown.is_cut_short, shutdown.reported_shut_down) == (False, ("vm-01",))


def test_a_crashed_vm_can_be_started_before_its_shutdown_would_have_ended():
    timeline = played(design_named("single-host"), "shutdown vm-01", "fail vm:vm-01@5", "start vm-01@1")

    assert (timeline.actions[-1].refusal, timeline.still_down) == (None, ())


def test_a_node_that_fails_while_it_shuts_down_needs_a_repair():
    timeline = played(design_named("active-active"), "shutdown p1", "fail node:p1@3", "start p1")

    shutdown, _, start = timeline.actions
    assert (shutdown.is_cut_short, shutdown.busy_us) == (True, 3 * US_PER_S)
    assert not timeline.end.node("p1").is_switched_off
    assert start.refusal is not None


@pytest.mark.parametrize(
    "lines",
    [
        ("shutdown site-s", "fail site:site-s@1"),
        ("shutdown s1", "start s1", "fail node:s1@1"),
        ("shutdown site-s", "start site-s", "fail site:site-s@1"),
    ],
)
def test_a_shutdown_or_a_start_ends_with_the_failure_of_its_target(lines):
    operation = played(design_named("active-active"), *lines).actions[-2]

    assert (operation.is_cut_short, operation.busy_us) == (True, US_PER_S)


def test_a_promotion_is_cut_short_when_its_array_fails():
    timeline = played(design_named("article"), "repair promote:lun-01/array-s", "fail array:array-s@2")

    assert timeline.actions[0].is_cut_short
