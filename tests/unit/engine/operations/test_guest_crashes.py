"""A guest that crashes while it is being moved: only what failed is brought up again.

See docs/model/failover.md, docs/model/migration.md.
"""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.model.scenario import MovementKind
from tests.support.scripts import design, fails, moves, ran, running_on

CRASH = "vm:vm-01"


def crashed(at_s: float, kind: MovementKind = MovementKind.LIVE):
    return ran(design(2, 1, vms=1), moves(kind), fails(CRASH, at_s))


@pytest.mark.parametrize("at_s", [1.0, 20.0])
def test_before_the_pause_the_guest_is_restarted_in_place(at_s):
    """Delay of the restart 0.5 s and boot 60 s; disk, configuration and enabler stay online on P1."""
    timeline = crashed(at_s)

    touched = {step.after.split(":")[0] for step in timeline.steps if step.time_us > at_s * 1e6 and ": " in step.after}
    assert timeline.outcome is RunOutcome.FAILED
    assert timeline.blackout_us == 60_500_000
    assert running_on(timeline) == {"vm-01": "p1"}
    assert touched == set()


def test_while_the_group_goes_offline_only_what_is_off_comes_online_again():
    """At 42.5 s the configuration is on its way offline, the disk still online: configuration 1 s, boot 60 s."""
    timeline = crashed(42.5)

    booted = next(step for step in timeline.steps if step.after == "starting")
    assert running_on(timeline) == {"vm-01": "p1"}
    assert (booted.time_us, booted.duration_us) == (43_500_000, 60_000_000)


def test_once_the_roles_change_the_storage_follows_and_the_guest_boots_at_the_target():
    """Nothing is wrong with the arrays, so their swap ends as it would have, and the pair stays protected."""
    whole, timeline = ran(design(2, 1, vms=1), moves()), crashed(45.0)

    configured = next(step.time_us for step in whole.steps if step.after == "Virtual Machine Configuration: Online")
    pair = timeline.end.pairs[0]
    assert timeline.outcome is RunOutcome.FAILED
    assert running_on(timeline) == {"vm-01": "s1"}
    assert (pair.state.value, pair.writable) == ("Synchronized", "array-s")
    assert timeline.total_us == configured + 60_000_000


def test_a_guest_that_has_just_arrived_is_restarted_where_it_is():
    timeline = crashed(51.0)

    assert running_on(timeline) == {"vm-01": "s1"}
    assert timeline.blackout_us == 60_500_000


@pytest.mark.every_case
@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK, MovementKind.MOVE])
def test_a_guest_may_crash_at_every_step_of_every_movement(kind):
    """Whatever is going on, the guest runs again once, with its pair in order."""
    of = design(2, 1, vms=1)
    for time in sorted({step.time_us for step in ran(of, moves(kind)).steps}):
        timeline = ran(of, moves(kind), fails(CRASH, time / 1e6))

        assert list(running_on(timeline)) == ["vm-01"], time
        assert timeline.end.pairs[0].state.value == "Synchronized", time


@pytest.mark.parametrize(("lost_at_s", "crash_at_s"), [(42.225, 42.725), (42.475, 42.475)])
def test_a_guest_that_crashes_after_its_disk_is_lost_while_going_offline_boots_at_the_other_site(lost_at_s, crash_at_s):
    """The I/O times out after 60 s, 30 s here and 30 s at a neighbour are in vain; then the roles change (9.5)."""
    timeline = ran(design(1, 1, vms=1), moves(), fails("fabric:site-p", lost_at_s), fails(CRASH, crash_at_s))

    passes = next(step for step in timeline.steps if step.time_us > 60e6 and step.phase.value == "role-change")
    assert passes.time_us == round((crash_at_s + 120) * 1e6)
    assert running_on(timeline) == {"vm-01": "s1"}
