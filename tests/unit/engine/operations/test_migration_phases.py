"""Every phase of a cross-site live migration against every way to break it: how each has to end, worked out by hand.

The rows follow the phases of docs/model/migration.md, "if it fails" and "if cancelled", together with quorum (4.2:
nodes P1 and P2 have two of three votes) and the storage decision table (3.6). Until the pause nothing has been given
away, so the VM goes on at the source. From the pause on it has been interrupted. While the source still owns the disk
it is resumed there; once the roles have begun to change it cannot go back, and what it had in memory is lost with the
target.
"""

import pytest

from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.model.scenario import EVERY_MOVEMENT
from tests.support.scripts import design, fails, moves, ran
from tests.support.timelines import cancels

AT = {
    "pre-check": 0.3,
    "setup": 1.0,
    "memory": 20.0,
    "memory, dirty rounds": 41.0,
    "stop-and-copy": 42.0,
    "offline": 42.5,
    "role-change": 45.0,
    "online": 49.0,
    "resume": 50.5,
    "clean-up": 51.0,
}
FAULTS = {
    "target": "node:s1",
    "source": "node:p1",
    "network": "link:link-lan",
    "replication": "link:link-replication",
    "array": "array:array-s",
    "enabler": "enabler:s1",
}

STAYS = ("cancelled", "p1", False)
"""Given up before the pause: the VM has not noticed anything."""
RESUMED = ("failed", "p1", False)
"""Paused, and resumed where it was."""
REBOOTED = ("failed", "p", True)
"""Its memory is lost; it boots again at the primary site."""
ARRIVED = ("completed", "s1", False)
ARRIVED_THEN_LOST = ("completed", "p", True)
"""The movement was over before the fault took effect; then the VM was started again at the primary site."""

BEFORE_THE_PAUSE = dict.fromkeys(FAULTS, STAYS) | {"source": REBOOTED, "cancel": STAYS}
BEFORE_THE_HANDOVER = dict.fromkeys(FAULTS, RESUMED) | {"source": REBOOTED, "cancel": ARRIVED}
TABLE = {
    # Row 0: refused without impact. There is nothing yet that could be cancelled, so the wish is refused.
    "pre-check": BEFORE_THE_PAUSE | {"cancel": ARRIVED},
    # Rows 1-3: the skeleton is removed, the source is unaffected; cancelling is allowed.
    "setup": BEFORE_THE_PAUSE,
    "memory": BEFORE_THE_PAUSE,
    "memory, dirty rounds": BEFORE_THE_PAUSE,
    # Row 4: resumed on the source. Not to be cancelled.
    "stop-and-copy": BEFORE_THE_HANDOVER,
    # Row 5: the disk is still the source's. The LAN is no longer needed by the copy, but a group is handed over by both
    # nodes: it waits until S1 has lost the cluster (5 s of missed beats and 2 s of regroup) and is resumed on P1.
    "offline": BEFORE_THE_HANDOVER,
    # Row 6: R1 is no longer writable, so the VM starts cold. Without its target node that is after a failback of the
    # roles (D10); without the target array R1 is opened alone, since nobody has written to R2 yet (D6). A cut of the
    # line leaves R2 writable (D4).
    # S1 goes on without the LAN, but the movement is not over before both nodes agree: at 52.0 s S1 loses the cluster,
    # and its VM goes down.
    "role-change": {
        "target": REBOOTED,
        "source": ARRIVED,
        "network": REBOOTED,
        "replication": ARRIVED,
        "array": REBOOTED,
        "enabler": REBOOTED,
        "cancel": ARRIVED,
    },
    # Row 7: the image is lost, reboot. The roles have been swapped: without its array the copy at P is taken over (D6).
    # The Cluster Enabler resource is online already; that its service has stopped is found out by the next poll.
    "online": {
        "target": REBOOTED,
        "source": ARRIVED,
        "network": REBOOTED,
        "replication": ARRIVED,
        "array": REBOOTED,
        "enabler": ARRIVED_THEN_LOST,
        "cancel": ARRIVED,
    },
}
TABLE["resume"] = TABLE["online"]
# Row 9: the VM runs at the target, and losing that is no longer a matter of the movement, but of an ordinary restart;
# the movement counts as failed where it was not over. A lost disk is given up 120 s later only.
TABLE["clean-up"] = TABLE["online"] | {"array": ARRIVED_THEN_LOST}


def broken(phase: str, how: str) -> Timeline:
    action = cancels(EVERY_MOVEMENT, AT[phase]) if how == "cancel" else fails(FAULTS[how], AT[phase])
    return ran(design(), moves(), action)


def test_the_times_lie_in_their_phases():
    timeline = ran(design(), moves())

    for phase, at in AT.items():
        step = timeline.at(round(at * 1e6)).step
        assert step.phase.value == phase.partition(",")[0]
    assert timeline.at(41_000_000).intervals[0].round > 1


@pytest.mark.parametrize(("phase", "how"), [(phase, how) for phase in TABLE for how in TABLE[phase]])
def test_a_fault_or_a_cancel_ends_as_the_phase_says(phase, how):
    outcome, where, restarted = TABLE[phase][how]

    timeline = broken(phase, how)

    vm = timeline.end.vm("vm-01")
    if where == "p":  # on its own node, unless that is what has failed
        where = "p2" if how == "source" else "p1"
    assert timeline.outcome.value == outcome
    assert (vm.condition.value, vm.node) == ("running", where)
    assert timeline.end.pair("lun-01").writable == f"array-{where[0]}"
    assert vm.restarted is restarted
    if outcome == "cancelled":
        assert vm.outage_us == timeline.blackout_us == 0
    if outcome == "failed":
        assert vm.outage_us > 0


@pytest.mark.parametrize("phase", TABLE)
def test_a_cancel_is_allowed_from_set_up_until_the_pause_and_else_says_why_not(phase):
    timeline = broken(phase, "cancel")

    allowed = phase in {"setup", "memory", "memory, dirty rounds"}
    narrated = [str(step.text) for step in timeline.steps if "ancel" in str(step.text)]
    assert len(narrated) == 1
    assert ("refused" in narrated[0]) is not allowed
    assert (timeline.outcome is RunOutcome.CANCELLED) is allowed
