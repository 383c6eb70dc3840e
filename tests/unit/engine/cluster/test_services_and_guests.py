"""The Cluster Enabler service of a node, and guests that crash: restart in place, fail over, give up."""

import pytest

from designer.engine.kernel.state import Waiting
from designer.engine.run import run
from designer.model.policy import EnablerProduct
from tests.support.designs import with_settings
from tests.support.scripts import changes, design, fails, moves, ran, repairs, running_on, script, with_share
from tests.unit.engine.kernel.test_pending_timeout import with_resource


def test_a_stopped_service_sends_its_groups_to_the_neighbour():
    """Poll 5 s, a restart in vain 30 s, then disk 5 s, configuration 1 s, boot 60 s; only these 66 s are an outage."""
    timeline = ran(design(2, 1, vms=1), None, fails("enabler:p1"))

    assert timeline.outcome.value == "recovered"
    assert running_on(timeline) == {"vm-01": "p2"}
    assert max(step.time_us for step in timeline.steps if step.after == "running") == 101_000_000
    assert timeline.end.vms[0].outage_us == 66_000_000
    assert "Cluster Enabler: Failed" in changes(timeline, "vm-01")
    assert timeline.end.pairs[0].writable == "array-p"


@pytest.mark.parametrize("target", ["enabler:p1", "resource:group-01/enabler"])
@pytest.mark.parametrize(("threshold", "lasts_s"), [(0, 4), (1, 34), (3, 94)])
def test_a_vm_runs_on_until_the_restarts_of_its_enabler_are_used_up(target, threshold, lasts_s):
    """docs/model/failures.md: noticed after 5 s, and each restart that the threshold allows takes 30 s."""
    of = with_resource(design(2, 1, vms=1), "enabler", restart_threshold=threshold)
    mended = ran(of, None, fails(target), repairs(target, lasts_s))
    too_late = ran(of, None, fails(target), repairs(target, lasts_s + 2))

    assert mended.outcome.value == "unaffected"
    assert mended.total_us == lasts_s * 1_000_000
    assert too_late.end.vms[0].restarted
    went_down = next(step.time_us for step in too_late.steps if step.after == "Cluster Enabler: Failed")
    assert went_down == (lasts_s + 1) * 1_000_000


def test_a_disk_that_is_lost_meanwhile_is_graver_than_the_service():
    """The service stops, the fabric goes 10 s later: from then on it is a lost disk. 10 + 60 + 30 + 30 + 10 + 66 s."""
    timeline = ran(with_share(2, 1, vms=1), None, fails("enabler:p1"), fails("fabric:site-p", 10))

    assert running_on(timeline) == {"vm-01": "s1"}
    assert timeline.total_us == 206_000_000


def test_without_the_service_anywhere_the_vm_waits_and_the_repair_starts_it():
    everywhere = "enabler:p1+enabler:p2+enabler:s1"
    lost = ran(design(2, 1, vms=1), None, fails(everywhere))
    back = ran(design(2, 1, vms=1), None, fails(everywhere), repairs("enabler:p2", 600))

    assert lost.end.vms[0].waits_for is Waiting.ENABLER
    assert running_on(back) == {"vm-01": "p2"}


def test_a_node_that_starts_anew_starts_its_service():
    timeline = ran(with_share(2, 1, vms=1), None, fails("enabler:p1+node:p1"), repairs("node:p1", 600))

    assert timeline.end.nodes[0].enabler


def test_groups_without_the_resource_do_not_need_the_service():
    of = with_settings(design(2, 1, vms=1), "enabler", product=EnablerProduct.NONE)

    assert ran(of, None, fails("enabler:p1")).outcome.value == "unaffected"


@pytest.mark.parametrize("node", ["p1", "s1"])
def test_a_migration_needs_the_service_at_both_ends_while_it_copies(node):
    timeline = ran(design(2, 1, vms=1), moves(), fails(f"enabler:{node}", 10))

    first = next(step for step in timeline.steps if "is cancelled" in str(step.text))
    assert first.time_us == 10_000_000
    assert running_on(timeline) == {"vm-01": "p1" if node == "s1" else "p2"}


@pytest.mark.parametrize("at_s", [0.2, 0.45, 0.6])
@pytest.mark.parametrize("target", ["enabler:p1", "enabler:s1", "link:link-replication"])
def test_what_is_lost_during_the_checks_ends_a_migration_as_after_them(target, at_s):
    """The checks last 0.5 s, that of the storage from 0.375 s on; nothing has been copied when it is cancelled."""
    timeline = ran(with_share(2, 1, vms=1), moves(), fails(target, at_s))

    cancelled = next(step for step in timeline.steps if "is cancelled" in str(step.text))
    assert cancelled.time_us == max(round(at_s * 1_000_000), 375_000)
    assert timeline.sent_kib == 0
    assert running_on(timeline) == {"vm-01": "p2" if target == "enabler:p1" else "p1"}


@pytest.mark.slow
def test_the_service_may_stop_at_any_step_of_a_migration():
    of = design(2, 1, vms=1)
    times = sorted({step.time_us for step in run(of, script(moves())).steps})

    for time in times:
        for target in ("enabler:p1", "enabler:s1", "vm:vm-01"):
            timeline = ran(of, moves(), fails(target, time / 1_000_000))
            assert len(running_on(timeline)) == 1, (target, time)


def test_a_crashed_guest_is_booted_where_it_was():
    """Delay of the restart 0.5 s, boot 60 s; the disk stays online."""
    timeline = ran(design(2, 1, vms=1), None, fails("vm:vm-01"))

    assert timeline.outcome.value == "recovered"
    assert timeline.end.vms[0].outage_us == 60_500_000
    assert running_on(timeline) == {"vm-01": "p1"}
    assert timeline.end.groups[0].failovers == ()
    assert not any("Physical Disk" in after for after in changes(timeline, "vm-01"))


def test_the_second_crash_within_a_quarter_of_an_hour_is_answered_by_a_failover():
    soon = ran(design(2, 1, vms=1), None, fails("vm:vm-01"), fails("vm:vm-01", 300))
    late = ran(design(2, 1, vms=1), None, fails("vm:vm-01"), fails("vm:vm-01", 901))

    assert running_on(soon) == {"vm-01": "p2"}
    assert len(soon.end.groups[0].failovers) == 1
    assert running_on(late) == {"vm-01": "p1"}


def test_a_guest_that_crashes_again_and_again_spends_all_failovers():
    """2+1: one restart, two failovers (P2, then S1, since P1 has been tried), then no more within 6 h."""
    crashes = tuple(fails("vm:vm-01", at) for at in (0, 100, 300, 500))

    timeline = ran(design(2, 1, vms=1), None, *crashes)
    before_the_last = ran(design(2, 1, vms=1), None, *crashes[:-1])

    assert [running_on(ran(design(2, 1, vms=1), None, *crashes[:count])) for count in (1, 2)] == [
        {"vm-01": "p1"},
        {"vm-01": "p2"},
    ]
    assert running_on(before_the_last) == {"vm-01": "s1"}
    assert running_on(timeline) == {"vm-01": "s1"}
    assert timeline.end.vms[0].outage_us == 3_600_000_000 + 60_500_000, "given up for an hour, then restarted in place"

    assert len(timeline.end.groups[0].failovers) == 2
    assert len([step for step in timeline.steps if "The guest OS of" in str(step.text)]) == 4


def test_a_guest_that_is_off_cannot_crash():
    timeline = ran(design(1, 1, vms=1), None, fails("node:p1"), fails("vm:vm-01", 100))

    assert not any("The guest OS of" in str(step.text) for step in timeline.steps)


def test_a_move_whose_service_stops_leaves_the_vm_running_while_the_service_may_come_back():
    """Row 15 of docs/model/failures.md: one restart is allowed; back within its 30 s, nobody has noticed anything."""
    back, gone = (
        ran(design(2, 1, vms=1), moves(), fails("enabler:p1", 10), *mended)
        for mended in ((repairs("enabler:p1", 30),), ())
    )

    assert (back.outcome.value, back.blackout_us, running_on(back)) == ("cancelled", 0, {"vm-01": "p1"})
    assert gone.at(40_000_000).state.vm("vm-01").condition.value == "running"
    assert (gone.outcome.value, running_on(gone)) == ("failed", {"vm-01": "p2"})
