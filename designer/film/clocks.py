"""The named clocks of a run: the elapsed time and, in a live migration, the blackout."""

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Timeline

ELAPSED = msg_in("name of a clock", "elapsed")
BLACKOUT = msg("blackout")
_DOWNTIME = msg("downtime")


@record
class ClockReading:
    name: Message
    time_us: int

    @property
    def figure(self) -> Message:
        """The time, rounded as in the captions and the documents."""
        return duration_text(self.time_us)


def clock_readings(timeline: Timeline, step: int, time_us: int) -> tuple[ClockReading, ...]:
    """Return the clocks above or below a film of the whole design; the step -1 stands for the opening."""
    elapsed = ClockReading(ELAPSED, time_us)
    if not timeline.rounds:
        return (elapsed,)
    state = timeline.state_after(step)
    if len(timeline.actions) > 1 and (since_us := _lasting_since_us(state, timeline.end)) is not None:
        return elapsed, ClockReading(_DOWNTIME, max(time_us - since_us, 0))
    return elapsed, ClockReading(outage_name(timeline), blackout_so_far_us(state, time_us, timeline.planned_off))


def _lasting_since_us(state: ClusterState, end: ClusterState) -> int | None:
    """Return when the first outage began that lasts beyond the run. Beside it, an earlier and shorter one misleads."""
    lasting = (now for now, last in zip(state.vms, end.vms, strict=True) if now.down_since_us == last.down_since_us)
    return min(
        (vm.down_since_us for vm in lasting if vm.down_since_us is not None and not vm.is_shut_down), default=None
    )


def outage_name(timeline: Timeline) -> Message:
    """A blackout is the pause of a migrating VM. If a VM has to boot, or stays off, the time is downtime."""
    return _DOWNTIME if timeline.is_lasting or any(vm.restarted for vm in timeline.end.vms) else BLACKOUT


def blackout_so_far_us(state: ClusterState, time_us: int, planned_off: frozenset[str] = frozenset()) -> int:
    """Return the longest interruption of any VM up to this time. At the end of a run it is the run's blackout."""
    longest_us = 0
    for vm in state.vms:
        longest_us = max(longest_us, vm.outage_us)
        if vm.down_since_us is not None and vm.id not in planned_off and not vm.is_shut_down:
            longest_us = max(longest_us, time_us - vm.down_since_us)
    return longest_us
