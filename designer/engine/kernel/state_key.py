"""The state key: a hash of all that determines a run's future, used to prune already explored states.

The key covers the state and the pending events. Two runs with equal keys continue identically. It omits only what
cannot affect the future.

Absolute time is omitted. Only the automatic failback window reads it, so the time of day is included if the design has
such a window. Timestamps that are read again (stage start, failovers, restarts, since when a group is held) are
included as exact ages, so that thresholds within periods agree, and dropped once they have expired.

Serial numbers of procedures and steps are omitted. Pending events are included in order, with the procedure's position
instead of its number. Events for a stage that was aborted or rescheduled are omitted, as they have no effect.

Report-only fields are omitted: VM downtime, migration outcomes, and the totals of data written and lost. They only
determine the name of the outcome, see :func:`designer.engine.run.outcome_history`. Data held by only one side is
included, brought up to date, because it determines the resync time; beyond the LUN's size, only that fact is included.

There is no symmetry reduction of nodes or VMs: the engine breaks ties by design order, so exchanging two of them
changes a run.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from hashlib import blake2b
from operator import attrgetter
from typing import Any, NamedTuple

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_DAY, US_PER_H, US_PER_MS, US_PER_S
from designer.engine.kernel.compile import Plan, rate_kib_s
from designer.engine.kernel.event_queue import EventQueue, QueuedEvent
from designer.engine.kernel.events import Advance
from designer.engine.kernel.state import ClusterState, Procedure, QuorumState, VmState
from designer.engine.kernel.tracking.rope import Rope
from designer.engine.kernel.write_accounting import changed_kib, updated_writes
from designer.model.array import PairState, ReplicationMode

AGES = frozenset(
    {
        "stale_since_us",
        "held_since_us",
        "cut_off_since_us",
        "failovers",
        "restarts",
        "tried",
        "since_us",
        "round_since_us",
        "lost_us",
        "missed_us",
        "unheard",
        "noticed_us",
    }
)
"""Timestamp fields that are read again, and are hashed as ages."""

REPORT_ONLY_FIELDS: dict[type, frozenset[str]] = {
    ClusterState: frozenset({"moved", "seen_at_us"}),
    QuorumState: frozenset({"by_hand"}),
    VmState: frozenset({"down_since_us", "outage_us", "restarted", "held_us", "unconverged_since_us"}),
}
"""Report-only fields, which cannot affect the rest of a run."""

NAMES_ONLY = frozenset({"serial", "cause", "next_serial", "action", "down_by"})
"""Fields that number procedures, steps and actions."""

_HANDLED_SEPARATELY = frozenset({"procedures", "writes"}) | NAMES_ONLY | REPORT_ONLY_FIELDS[ClusterState]
_Timestamps = tuple[tuple[str, int], ...]
"""Timestamps that are read again, each with a label."""

_NEVER_EXPIRES = "held "
"""Label of a timestamp whose age never expires."""

_parts_of = attrgetter(*(name for name in ClusterState.__match_args__ if name not in _HANDLED_SEPARATELY))
_procedure_names = tuple(name for name in Procedure.__match_args__ if name not in NAMES_ONLY | AGES | {"stages"})
_procedure_values = attrgetter(*_procedure_names)
_DIGEST_SIZE = 12
_HASH_FROM_LENGTH = 24
_CACHE_SIZE = 400_000


def pending_events(state: ClusterState, agenda: EventQueue) -> tuple[QueuedEvent, ...]:
    """Return the pending events in order, without those whose procedure was aborted or stage rescheduled."""
    alive = {procedure.serial: procedure for procedure in state.procedures}
    return tuple(entry for entry in agenda.entries() if _has_effect(entry, alive))


def _has_effect(entry: QueuedEvent, alive: dict[int, Procedure]) -> bool:
    event = entry.event
    if not isinstance(event, Advance):
        return True
    procedure = alive.get(event.serial)
    if procedure is None or event.index not in {None, procedure.index}:
        return False
    stage = procedure.stage
    return stage is None or entry.time_us == procedure.since_us + stage.duration_us


def expiry_us(plan: Plan) -> int:
    """Return the time after which all threshold periods have expired and any unreplicated copy is fully stale."""
    periods = [US_PER_H]  # node failures count towards quarantine for an hour
    for group in plan.design.groups:
        periods.append(group.failover_period_h * US_PER_H)
        periods += [settings.restart_period_ms * US_PER_MS for settings in plan.chain(group.vm).settings.values()]
    for lun in plan.design.luns:
        rate = rate_kib_s(plan, lun, plan.vms_of_lun[lun.id])
        periods.append(lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB * US_PER_S // rate + 1 if rate else 0)
    return max(periods)


class StateKeys:
    """Compute state keys that are the same in every process.

    Parts shared by many states are serialized once, memoized by identity. The cache keeps them alive.
    """

    def __init__(self, plan: Plan) -> None:
        self._plan = plan
        self._expiry_us = expiry_us(plan)
        self._cache: dict[int, _Serialized] = {}
        groups = plan.design.groups
        self._has_failback_window = any(group.auto_failback and group.failback_start_h is not None for group in groups)

    def of(self, state: ClusterState, now: int, due: Sequence[QueuedEvent]) -> bytes:
        """Hash a state and its pending events, with times relative to ``now``."""
        if len(self._cache) > _CACHE_SIZE:
            self._cache.clear()
        words: list[str] = []
        for part in _parts_of(state):
            known = self._serialize(part)
            words.append(known.text)
            if known.ages:
                words += self._ages(known.ages, now)
        words += [self._serialize_writes(state, place, now) for place in range(len(state.writes))]
        places: dict[int, int] = {}
        for place, procedure in enumerate(state.procedures):
            places[procedure.serial] = place
            round_us = now - procedure.round_since_us if procedure.round_since_us else 0
            words += (
                self._serialize(procedure.stages).text,
                f"{_procedure_values(procedure)}/{now - procedure.since_us}/{round_us}",
                *(f"{unheard.node}/{unheard.noticed_us - now}" for unheard in procedure.unheard),
            )
        for entry in due:
            event = entry.event
            what = f"{places[event.serial]}/{event.index}" if isinstance(event, Advance) else event
            words.append(f"{entry.time_us - now}/{entry.priority}/{what}")
        if self._has_failback_window:
            words.append(str(now % US_PER_DAY))
        return blake2b("|".join(words).encode(), digest_size=_DIGEST_SIZE).digest()

    def _ages(self, instants: _Timestamps, now: int) -> Iterator[str]:
        """Yield the labelled ages that have not expired."""
        for what, instant in instants:
            if what == _NEVER_EXPIRES or now - instant < self._expiry_us:
                yield f"{what}{now - instant}"

    def _serialize_writes(self, state: ClusterState, place: int, now: int) -> str:
        """Serialize the writes that only one side of a pair has, and those in transit for an asynchronous pair."""
        pair, account = state.pairs[place], state.writes[place]
        if pair.target is None:
            return ""
        lun = self._plan.luns[pair.id]
        in_transit = ""
        if lun.mode is ReplicationMode.ASYNC:
            account = updated_writes(self._plan, state, pair.id, now)
            age = min(now - account.last_us, 2 * lun.cycle_s * US_PER_S)
            in_transit = f"{age}/{account.last_rate_kib_s}"
        elif pair.state is not PairState.SYNCHRONIZED:
            account = updated_writes(self._plan, state, pair.id, now)
        first, second = account.at_first - account.common, account.at_second - account.common
        if not (first or second):
            return f"{account.held}/{in_transit}"
        if changed_kib(account, lun) >= lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB:
            return f"whole/{account.held}/{in_transit}"
        return f"{first}/{second}/{account.held}/{in_transit}"

    def _serialize(self, part: object) -> _Serialized:
        entry = self._cache.get(id(part))
        if entry is None or entry.part is not part:
            entry = self._cache[id(part)] = self._serialize_uncached(part)
        return entry

    def _serialize_uncached(self, part: object) -> _Serialized:
        """Serialize a part without its timestamps, which are returned separately and in order."""
        if part is None:
            return _NOTHING
        if isinstance(part, str | bool):
            return _Serialized(part, str(part))
        if isinstance(part, tuple | Rope):
            if part and not hasattr(type(part[0]), "__match_args__"):
                return _Serialized(part, str(part))
            return self._serialize_fields(part, (("", item) for item in part))
        kind = _KINDS.get(part.__class__) or _kind_of(part.__class__)
        if kind.plain:
            return _Serialized(part, _shortened(map(str, kind.values(part))))
        return self._serialize_fields(part, zip(kind.names, kind.values(part), strict=True))

    def _serialize_fields(self, part: object, named: Iterable[tuple[str, Any]]) -> _Serialized:
        words: list[str] = []
        ages: list[tuple[str, int]] = []
        for name, value in named:
            if name in AGES:
                text, field_ages = _split_timestamps(name, value)
                words.append(text)
                ages += field_ages
            elif not name or isinstance(value, tuple):
                known = self._serialize(value)
                words.append(known.text)
                ages += known.ages
            else:
                words.append(str(value))
        return _Serialized(part, _shortened(words), tuple(ages))


def _split_timestamps(name: str, value: Any) -> tuple[str, _Timestamps]:  # noqa: ANN401 - what fields of AGES hold
    """Split a field into its text without timestamps and its labelled timestamps."""
    if name in {"stale_since_us", "cut_off_since_us"}:
        return ("no" if value is None else "yes"), ()
    if name == "held_since_us":
        return "", (((_NEVER_EXPIRES, value),) if value else ())
    if name in {"restarts", "tried"}:
        return "", tuple((f"{name} {key} ", instant) for key, instant in value)
    return "", tuple((f"{name} ", instant) for instant in value)


class _Serialized(NamedTuple):
    """A serialized part: its text, and the timestamps that the text omits."""

    part: object
    text: str
    ages: _Timestamps = ()


_NOTHING = _Serialized(None, "-")


class _Kind(NamedTuple):
    """The fields to serialize for a class. ``plain`` classes hold only strings and numbers."""

    names: tuple[str, ...]
    values: Callable[[object], tuple[Any, ...]]
    plain: bool


_KINDS: dict[type, _Kind] = {}


def _kind_of(kind: type[Any]) -> _Kind:
    report_only = REPORT_ONLY_FIELDS.get(kind, frozenset())
    names = tuple(name for name in kind.__match_args__ if name not in report_only)
    plain = not any(name in AGES or "tuple" in str(kind.__annotations__[name]) for name in names)
    entry = _KINDS[kind] = _Kind(names, attrgetter(*names), plain)
    return entry


def _shortened(words: Iterable[str]) -> str:
    """Join the words, and hash the result if it is long."""
    text = f"({','.join(words)})"
    return text if len(text) < _HASH_FROM_LENGTH else blake2b(text.encode(), digest_size=_DIGEST_SIZE).hexdigest()
