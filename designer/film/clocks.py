"""The named clocks of a run: the elapsed time, and the longest blackout or downtime so far."""

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text
from designer.engine.kernel.outages import OutageKind
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.slow_migration import UNKNOWN_TIME
from designer.engine.totals import longest_outage_us

ELAPSED = msg_in("name of a clock", "elapsed")
BLACKOUT = msg("blackout")
_DOWNTIME = msg("downtime")


class ClockReading(Struct, frozen=True):
    name: Message
    time_us: int
    is_unknown: bool = False

    @property
    def figure(self) -> Message:
        """The time, rounded as in the captions and the documents."""
        return UNKNOWN_TIME if self.is_unknown else duration_text(self.time_us)


def clock_readings(timeline: Timeline, step: int, time_us: int) -> tuple[ClockReading, ...]:
    """Return the clocks above or below a film of the whole design; the step -1 stands for the opening."""
    elapsed = ClockReading(ELAPSED, time_us)
    state = timeline.state_after(step)
    if any(state.vm(vm_id).unconverged_since_us is not None for vm_id in timeline.unconverged):
        return elapsed, ClockReading(_DOWNTIME, downtime_so_far_us(timeline, state, time_us), is_unknown=True)
    if len(timeline.actions) > 1 and (since_us := _lasting_since_us(timeline, state)) is not None:
        return elapsed, ClockReading(_DOWNTIME, max(time_us - since_us, 0))
    return elapsed, ClockReading(outage_name(timeline), downtime_so_far_us(timeline, state, time_us))


def _lasting_since_us(timeline: Timeline, state: ClusterState) -> int | None:
    """Return when the first outage began that lasts beyond the run. Beside it, an earlier and shorter one misleads."""
    if not (left_down := set(timeline.left_down)):
        return None
    pairs = zip(state.vms, timeline.end.vms, strict=True)
    lasting = (now for now, last in pairs if now.id in left_down and now.down_since_us == last.down_since_us)
    return min((vm.down_since_us or 0 for vm in lasting), default=None)


def outage_name(timeline: Timeline) -> Message:
    """A blackout is the pause of a migrating VM. If a VM has to boot, or stays off, the time is downtime."""
    has_only_pauses = not timeline.is_lasting and not timeline.has_restart
    return BLACKOUT if timeline.rounds and has_only_pauses else _DOWNTIME


def blackout_so_far_us(state: ClusterState, time_us: int) -> int:
    """Return the longest interruption of any VM up to this time. At the end of a run it is the run's blackout."""
    return longest_outage_us(state, time_us, frozenset())


def downtime_so_far_us(timeline: Timeline, state: ClusterState, time_us: int) -> int:
    """Return the blackout so far, without the outages in which a VM is off as planned."""
    if not timeline.planned_outages:
        return blackout_so_far_us(state, time_us)
    longest_us = 0
    for outage in timeline.ended_outages:
        if outage.end_us <= time_us and outage.kind is not OutageKind.PLANNED_OFF:
            longest_us = max(longest_us, outage.length_us)
    for vm in state.vms:
        is_planned = vm.is_shut_down or (vm.id, vm.down_since_us) in timeline.planned_outages
        if vm.down_since_us is not None and not is_planned:
            longest_us = max(longest_us, time_us - vm.down_since_us)
    return longest_us
