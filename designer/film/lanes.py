"""The two lanes under a timeline: whether the VMs run, and whether protection is full."""

from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.outages import OutageKind
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.lines import ScenarioLine
from designer.model.scenario import ActionKind

VMS_LANE, PROTECTION_LANE = msg_in("status", "VMs"), msg("Protection")
_Place = tuple[int, int]
"""The index of a step, and a time."""
_VmCondition = tuple[Role, Message]
_Outage = tuple[_Place, int | None, _VmCondition]
"""The start, the end and the kind of one VM's outage."""
_NO_OUTAGE = Role.ONLINE, msg_in("lane of the VMs", "no outage")
_PLANNED = Role.PENDING, msg_in("lane of the VMs", "planned interruption")
_BACKUP_TIERS_OFF = Role.PENDING, msg_in("lane of the VMs", "backup tiers off")
_OUTAGE = Role.FAILED, msg_in("lane of the VMs", "outage")


class ProtectionLevel(Struct, frozen=True):
    """The protection after a line, which is reduced against ``reduced_count`` kinds of failure."""

    role: Role
    text: Message
    reduced_count: int = 0

    @property
    def gravity(self) -> tuple[bool, int]:
        """Orders the levels from the best to the worst."""
        return self.role is Role.FAILED, self.reduced_count


AS_DESIGNED = ProtectionLevel(Role.ONLINE, msg_in("protection", "full"))
_REDUCED = msg_in("protection", "reduced")
_UNKNOWN = ProtectionLevel(Role.OFFLINE, msg("not computed yet"))


class LanePart(Struct, frozen=True):
    """One coloured part of a lane. It lasts from the step with the index ``step``, at ``time_us``, to the next part.

    ``role`` is ``ONLINE`` if all is well, ``PENDING`` or ``FAILED`` if not, and ``OFFLINE`` if that is not known.
    ``brief`` stands in for a ``text`` that does not fit.
    """

    step: int
    time_us: int
    role: Role
    text: Message
    brief: Message | None = None


def vm_lane(timeline: Timeline) -> tuple[LanePart, ...]:
    """Return the lane that shows when any VM is interrupted, for how long, and whether as planned.

    Pauses that connections survive are left out, because they would stripe the lane of a drain.
    """
    changes: dict[_Place, Counter[_VmCondition]] = {(0, 0): Counter()}
    outages = list(_outages(timeline))
    for start, end_us, condition in outages:
        changes.setdefault(start, Counter())[condition] += 1
        if end_us is not None:
            changes.setdefault(max(start, _place_of(timeline, end_us)), Counter())[condition] -= 1
    parts: list[LanePart] = []
    under_way: Counter[_VmCondition] = Counter()
    for place in sorted(changes):
        under_way.update(changes[place])
        role, text = next((key for key in (_OUTAGE, _BACKUP_TIERS_OFF, _PLANNED) if under_way[key] > 0), _NO_OUTAGE)
        if not parts or parts[-1].text != text:
            parts.append(LanePart(*place, role, text))
    ends_us = (*(part.time_us for part in parts[1:]), None)
    return tuple(_with_length(timeline, part, end_us, outages) for part, end_us in zip(parts, ends_us, strict=True))


def _with_length(timeline: Timeline, part: LanePart, end_us: int | None, outages: Sequence[_Outage]) -> LanePart:
    """Add to an interruption the longest outage of one VM in it. One without an end lasts beyond the run."""
    if part.role is Role.ONLINE or end_us == part.time_us:
        return part
    length = msg_in("outage", "not over")
    if end_us is not None and timeline.has_unconverged_pause(part.time_us, end_us):
        length = msg_in("outage", "length unknown")
    elif end_us is not None:
        spans = (
            (since_us, end_us if until_us is None else until_us)
            for (_, since_us), until_us, (_, text) in outages
            if text == part.text and since_us < end_us
        )
        longest_us = max(
            (until - since for since, until in spans if until > part.time_us), default=end_us - part.time_us
        )
        length = duration_text(longest_us)
        if longest_us < end_us - part.time_us:
            length = msg("up to {time}", time=length)
    return replace(part, text=msg("{outage}, {length}", outage=part.text, length=length), brief=length)


def _place_of(timeline: Timeline, time_us: int, cause: int | None = None) -> _Place:
    """Return the first step at this time, but none before the action with the index ``cause``.

    An action that takes no time shares its instant with the next one, whose outage must not show under it.
    """
    step = bisect_left(timeline.times_us, time_us)
    return (step if cause is None else max(step, timeline.actions[cause].steps.start)), time_us


def _outages(timeline: Timeline) -> Iterator[_Outage]:
    """Yield each outage. One is planned unless a failure has caused it."""
    failures = {place for place, result in enumerate(timeline.actions) if result.action.kind is ActionKind.FAIL}
    for outage in timeline.ended_outages:
        start = _place_of(timeline, outage.start_us, outage.action)
        if outage.kind is OutageKind.PLANNED_OFF:
            yield start, outage.end_us, _BACKUP_TIERS_OFF
        elif outage.kind is OutageKind.OUTAGE:
            yield start, outage.end_us, _OUTAGE if outage.action in failures else _PLANNED
    failed = (vm_id for vm_id in timeline.left_down if timeline.end.vm(vm_id).down_by in {*failures, None})
    lasting = dict.fromkeys(failed, _OUTAGE) | dict.fromkeys(timeline.planned_off, _BACKUP_TIERS_OFF)
    for vm in timeline.end.vms:
        if vm.down_since_us is not None:
            yield _place_of(timeline, vm.down_since_us, vm.down_by), None, lasting.get(vm.id, _PLANNED)


def protection_lane(lines: Sequence[ScenarioLine], known: Mapping[int, ProtectionLevel]) -> tuple[LanePart, ...]:
    """Return the lane for what is ``known``: the protection after each line, by its number.

    A line that reduces protection counts from its start. Protection returns only once the cluster has settled, which
    includes a copy that an earlier line has begun. After a line that is not known, any level may be such a return.
    """
    parts: list[LanePart] = []
    shown, settled = AS_DESIGNED, (0, 0)
    for number, line in enumerate(lines):
        level, start = known.get(number, _UNKNOWN), _start_of(line)
        settled = max(settled, start, (line.result.steps.stop - 1, line.result.end_us))
        if level is not _UNKNOWN and (shown is _UNKNOWN or level.gravity < shown.gravity):
            if number + 1 < len(lines) and _start_of(lines[number + 1]) < settled:
                continue
            start = settled
        if not parts or (shown.role, shown.text) != (level.role, level.text):
            parts.append(LanePart(*start, level.role, level.text, _REDUCED if level.reduced_count else None))
        shown = level
    return tuple(parts)


def _start_of(line: ScenarioLine) -> _Place:
    return line.result.steps.start, line.result.start_us
