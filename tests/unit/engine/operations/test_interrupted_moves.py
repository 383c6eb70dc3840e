"""What a fault does to a cross-site migration, beyond the endings in the table of ``test_migration_phases``."""

import pytest

from designer.engine.kernel.state import Waiting
from designer.engine.kernel.timeline import RunOutcome
from designer.model.scenario import MovementKind
from tests.support.scripts import changes, design, fails, moves, phases, ran, repairs, running_on, with_share
from tests.unit.engine.operations.test_migration_phases import AT


def broken(target: str, phase: str, of=None):
    return ran(of or design(), moves(), fails(target, AT[phase]))


@pytest.mark.parametrize("fault", ["node:s1", "link:link-lan", "link:link-replication", "array:array-s"])
def test_a_vm_that_was_paused_resumes_at_the_source_but_noticed_it(fault):
    timeline = broken(fault, "stop-and-copy")

    assert timeline.outcome is RunOutcome.FAILED
    assert 0 < timeline.blackout_us < 1_000_000
    assert running_on(timeline)["vm-01"] == "p1"
    assert not timeline.end.vm("vm-01").restarted


def test_a_line_cut_in_the_swap_leaves_the_vm_running_unprotected_at_the_target():
    timeline = broken("link:link-replication", "role-change")

    pair = timeline.end.pair("lun-01")
    assert timeline.outcome is RunOutcome.COMPLETED
    assert running_on(timeline)["vm-01"] == "s1"
    assert (pair.state.value, pair.writable) == ("Failed Over", "array-s")
    assert pair.stale_since_us is not None


def test_a_swap_that_fails_leaves_the_vm_running_unprotected_until_a_person_resumes():
    """Row D4, with nothing cut: the blackout is that of any other move, and the next move back is a failback."""
    whole = ran(design(), moves())
    failed = ran(design(), moves(), fails("swap:lun-01"))
    mended = ran(design(), moves(), fails("swap:lun-01"), repairs("swap:lun-01", 60), repairs("pair:lun-01", 61))

    in_vain = ran(design(), moves(), fails("swap:lun-01"), repairs("pair:lun-01", 61))

    pair = failed.end.pair("lun-01")
    assert in_vain.end.pair("lun-01").state.value == "R1 Updated"
    assert (failed.outcome, failed.blackout_us) == (RunOutcome.COMPLETED, whole.blackout_us)
    assert (pair.state.value, pair.writable, pair.copy.value) == ("Failed Over", "array-s", "old")
    assert any("without a mirror" in str(step.text) for step in failed.steps)
    assert mended.end.pair("lun-01").state.value == "Synchronized"
    assert mended.end.pair("lun-01").writable == "array-s"


@pytest.mark.parametrize("at_s", [43.5, 45.0, 46.0, 48.0])
def test_a_target_array_lost_while_the_roles_change_brings_the_group_back_cold(at_s):
    """R1 is not writable any more, so nothing is resumed; nothing was written to R2, so R1 is opened without a person.

    20 s without the other array, disk 5 s, configuration 1 s, boot 60 s.
    """
    timeline = ran(design(), moves(), fails("array:array-s", at_s))

    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline)["vm-01"] == "p1"
    assert timeline.total_us == round(at_s * 1e6) + 86_000_000
    assert timeline.end.pair("lun-01").writable == "array-p"
    assert timeline.end.writes[0].lost == 0


def test_what_was_written_to_the_target_is_not_given_up_by_itself():
    """The swap has failed and the VM has run at the target: its array dies with the only copy of those writes (D7)."""
    timeline = ran(design(), moves(), fails("swap:lun-01"), fails("array:array-s", 60))

    assert "vm-01" not in running_on(timeline)
    assert timeline.end.vm("vm-01").waits_for is Waiting.PERSON


def test_a_lan_cut_while_the_group_goes_offline_is_waited_out_at_the_source():
    """Cut at 42.5 s; 5 s of missed beats, 2 s of regroup, then 2.0 s for the resources and 0.5 s to resume on P1."""
    timeline = broken("link:link-lan", "offline")

    paused = next(step.time_us for step in timeline.steps if step.after == "paused")
    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline)["vm-01"] == "p1"
    assert not timeline.end.vm("vm-01").restarted
    assert timeline.blackout_us == 52_000_000 - paused
    assert timeline.end.pair("lun-01").writable == "array-p"


def test_a_lan_cut_that_the_target_survives_alone_costs_the_memory():
    """1+2: S1 and S2 go on. The VM waits on P1 until that node stops, and boots at the other site."""
    timeline = broken("link:link-lan", "offline", design(1, 2))

    assert timeline.outcome is RunOutcome.FAILED
    assert timeline.end.quorum.active_members == ("s1", "s2")
    assert running_on(timeline)["vm-01"] in {"s1", "s2"}
    assert timeline.end.vm("vm-01").restarted


@pytest.mark.parametrize(
    ("phase", "late_s"), [("offline", 3.29), ("role-change", 0), ("online", 1.29), ("clean-up", 3.29)]
)
def test_a_lan_that_is_back_before_anybody_believed_it_lost_only_delays_the_movement(phase, late_s):
    """Back after 4 s: the threshold of 5 missed beats is not reached.

    The group would have been handed over at 43.21 s, and the movement was over at 51.71 s: it waits until 46.5, 53 or
    55 s instead.
    """
    timeline = ran(design(), moves(), fails("link:link-lan", AT[phase]), repairs("link:link-lan", AT[phase] + 4))

    finished = next(step.time_us for step in timeline.steps if "is complete" in str(step.text))
    assert finished / 1e6 == pytest.approx(51.71 + late_s, abs=0.01)

    assert timeline.outcome is RunOutcome.COMPLETED
    assert running_on(timeline)["vm-01"] == "s1"
    assert not timeline.end.vm("vm-01").restarted


def test_a_round_that_was_broken_off_shows_the_time_it_really_took():
    timeline = broken("node:s1", "memory")

    round_one = next(step for step in timeline.steps if step.phase.value == "memory")
    assert round_one.time_us + round_one.duration_us == 20_000_000
    assert timeline.rounds[0].sent_mib == pytest.approx(4096 * 18 / 36.626, rel=0.001)


def test_a_saved_vm_is_restored_where_it_can_be():
    of = with_share(1, 1)

    timeline = ran(of, moves(MovementKind.QUICK), fails("node:s1", 45))

    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline)["vm-01"] == "p1"
    assert not timeline.end.vm("vm-01").restarted


def test_a_move_is_possible_again_after_the_repair():
    repaired, resumed = repairs("link:link-replication", 50), repairs("pair:lun-01", 60)
    timeline = ran(design(), moves(), fails("link:link-replication", 5), repaired, resumed)

    assert timeline.outcome is RunOutcome.CANCELLED
    assert timeline.end.pair("lun-01").state.value == "Synchronized"
    assert changes(timeline, "lun-01") == ["Partitioned", "Suspended", "SyncInProg", "Synchronized"]
    assert "resync" in phases(timeline)


@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK, MovementKind.MOVE])
@pytest.mark.parametrize(("target", "back_s"), [("array:array-p", 206.0), ("fabric:site-p", 196.0)])
def test_a_disk_lost_during_the_checks_is_answered_like_any_lost_disk(kind, target, back_s):
    timeline = ran(with_share(1, 1, vms=1), moves(kind), fails(target, 0.2))

    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline) == {"vm-01": "s1"}
    assert timeline.end.vm("vm-01").restarted
    assert timeline.blackout_us == round(back_s * 1e6)  # 60 + 30 + 30 s, the roles (20 or 10 s), disk, 5 + 1, boot, 60


@pytest.mark.parametrize("at_s", [42.5, 42.8, 43.1])
def test_a_group_never_goes_back_to_an_array_that_is_lost(at_s):
    timeline = ran(with_share(1, 1, vms=1), moves(), fails("array:array-p", at_s))

    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline) == {"vm-01": "s1"}
    after = [step for step in timeline.steps if step.time_us > at_s * 1e6]
    assert not any(step.after == "running" and step.time_us < 100e6 for step in after)
    handed_over = next(step.time_us for step in after if step.before == "moving")
    assert timeline.end.vm("vm-01").outage_us == handed_over + 86_000_000 - _paused_at(timeline)  # 20 + 5 + 1 + 60


def _paused_at(timeline):
    return next(step.time_us for step in timeline.steps if step.after == "paused")


@pytest.mark.parametrize(("target", "back_s"), [("array:array-p", 86.0), ("fabric:site-p", 76.0)])
def test_memory_cannot_be_saved_to_a_disk_that_is_lost(target, back_s):
    timeline = ran(with_share(1, 1, vms=1), moves(MovementKind.QUICK), fails(target, 20))

    vm = timeline.end.vm("vm-01")
    assert timeline.outcome is RunOutcome.FAILED
    assert vm.restarted  # a cold start: nothing was saved that could be read back
    assert timeline.total_us == round((20 + back_s) * 1e6)


def test_a_movement_whose_guest_crashes_is_not_described_as_the_loss_of_its_node():
    timeline = ran(with_share(1, 1, vms=1), moves(), fails("vm:vm-01", 20))

    texts = [str(step.text) for step in timeline.steps]
    assert any("is not in the Running state" in text for text in texts)
    assert not any("is unavailable" in text for text in texts)
