"""The chapters in which a failure is told, such as detection, quorum and the start of the VMs.

The engine's phases interleave: a VM may still be detecting the loss of its disk while the nodes regroup. A viewer needs
each part of the story once, and in order. The run is therefore split into episodes, one for each event of the scenario,
and within an episode the chapter only moves forward. A site failure and its later repair are two episodes.

A migration has no chapters, because the engine's phases already tell it in order.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from enum import StrEnum
from itertools import groupby

from designer.engine.kernel.state import Phase, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Timeline
from designer.film.topics import Passage, Topic, moving_vms, passages_of


class FilmChapter(StrEnum):
    """In the order in which they are told. The values differ from those of :class:`Phase`."""

    HARMLESS = "no-interruption"
    FAILURE = "failure"
    REPAIR = "repair"
    POWER_OFF = "power-off"
    POWER_ON = "power-on"
    WAIT = "wait"
    IO_PAUSE = "io-pause"
    DETECTION = "detection"
    QUORUM = "quorum"
    WAITING = "waiting"
    ADMINISTRATOR = "administrator"
    START = "start"
    RECOVERY = "recovery"
    """Takes the place of ``START`` if no VM has to boot."""
    SHUTDOWN = "shutdown"
    ADDRESSES = "addresses"
    BACKLOG = "backlog"


_ORDER = tuple(FilmChapter)
_CHAPTERS = {
    Topic.IO_PAUSE: FilmChapter.IO_PAUSE,
    Topic.HEARTBEATS: FilmChapter.DETECTION,
    Topic.REGROUP: FilmChapter.QUORUM,
    Topic.ARBITRATION: FilmChapter.QUORUM,
    Topic.QUORUM: FilmChapter.QUORUM,
    Topic.NODES_AWAITED: FilmChapter.WAITING,
    Topic.NODES_GIVEN_UP: FilmChapter.WAITING,
    Topic.ADMINISTRATOR: FilmChapter.ADMINISTRATOR,
    Topic.DECISION: FilmChapter.ADMINISTRATOR,
    Topic.FORCED_QUORUM: FilmChapter.ADMINISTRATOR,
    Topic.PROMOTION: FilmChapter.ADMINISTRATOR,
    Topic.PREEMPTION: FilmChapter.START,
    Topic.TAKEOVER: FilmChapter.START,
    Topic.BOOT: FilmChapter.START,
    Topic.RUNNING: FilmChapter.START,
}
"""The topics that are reactions to a failure, and the chapter that each begins."""
_OF_REPLICA: dict[Topic | StepKind, FilmChapter | Phase] = {
    Topic.SHUTDOWNS: FilmChapter.SHUTDOWN,
    Topic.LAST_CHANGES: Phase.REPLICATION,
    Topic.REVERSAL: Phase.REPLICATION,
    Topic.REPLICAS_BOOT: FilmChapter.START,
    Topic.NEW_ADDRESSES: FilmChapter.ADDRESSES,
    StepKind.FAILOVER_NEEDED: FilmChapter.ADMINISTRATOR,
    StepKind.REPLICA_BEHIND: FilmChapter.BACKLOG,
    StepKind.REPLICA_BACKLOG: FilmChapter.BACKLOG,
    StepKind.REPLICA_LOG_FULL: FilmChapter.BACKLOG,
    StepKind.REPLICA_RESYNC_STARTED: Phase.RESYNC,
    StepKind.REPLICA_CATCHING_UP: Phase.REPLICATION,
}
"""What Hyper-V Replica does is told outside the order of a cluster's recovery."""
_ENDED_BY_REPLICA = frozenset({FilmChapter.FAILURE, FilmChapter.REPAIR, FilmChapter.QUORUM})
"""Once a step of Hyper-V Replica has interrupted one of these chapters, the film does not return to it."""
_OWN_CHAPTERS = {
    Topic.REPAIR: FilmChapter.REPAIR,
    Topic.POWER_OFF: FilmChapter.POWER_OFF,
    Topic.POWER_ON: FilmChapter.POWER_ON,
    Topic.WAIT: FilmChapter.WAIT,
}
"""The events that name their chapter. The regroup that follows one stays part of it."""
_EVENTS = frozenset(
    {
        *_OWN_CHAPTERS,
        Topic.FAILOVER,
        Topic.FAULT,
        Topic.FORCED_QUORUM,
        Topic.PROMOTION,
        Topic.RESUMPTION,
        Topic.OPERATION,
    }
)
"""What the scenario does to the cluster, as opposed to how the cluster reacts."""
_OF_A_RECOVERY = frozenset({Phase.DETECT, Phase.REGROUP, Phase.ARBITRATE, Phase.RESTART, Phase.RETRY, Phase.MANUAL})
_ONE_BEAT = frozenset(
    {FilmChapter.DETECTION, FilmChapter.QUORUM, FilmChapter.WAITING, FilmChapter.ADMINISTRATOR, FilmChapter.START}
)
_OF_A_REQUEST = frozenset(
    {Topic.REQUEST, Topic.MOVE_ENDS, Topic.NODE_DRAIN, Topic.FAILBACK, Topic.VOLUME_PAUSE, Topic.VOLUME_SWITCH}
)


def told_phases(timeline: Timeline) -> tuple[FilmChapter | Phase, ...]:
    """Return for each step its chapter or, in a migration or resynchronization, the engine's phase."""
    told: list[FilmChapter | Phase] = []
    for episode in _episodes(passages_of(timeline)):
        ended: set[FilmChapter] = set()
        for passage, chapter in zip(episode, _chapters(episode), strict=True):
            for step in passage.steps:
                replica_phase = _OF_REPLICA.get(passage.topic) or _OF_REPLICA.get(step.kind)
                if replica_phase is not None:
                    told.append(replica_phase)
                    if chapter in _ENDED_BY_REPLICA:
                        ended.add(chapter)
                elif chapter in ended or step.kind is StepKind.REPLICA_CAUGHT_UP:
                    told.append(told[-1])  # what is being told goes on
                else:
                    told.append(chapter or step.phase)
    return tuple(told)


def one_per_chapter(passages: Sequence[Passage]) -> Iterator[Passage]:
    """Join the passages of each chapter. What follows the cluster's last reaction keeps its own passages."""
    for episode in _episodes(passages):
        end = _last_reaction(episode) + 1
        for chapter, run in groupby(zip(episode[:end], _chapters(episode), strict=False), key=lambda pair: pair[1]):
            parts = tuple(passage for passage, _ in run)
            yield from _beats(parts) if chapter in _ONE_BEAT else parts
        yield from episode[end:]


def _beats(parts: tuple[Passage, ...]) -> Iterator[Passage]:
    """Join a chapter's passages. After an administrator's action, the next wait for one is told apart."""
    is_action = parts[0].topic in _EVENTS
    cut = next((at for at, part in enumerate(parts) if is_action and part.topic is Topic.DECISION), len(parts))
    yield from (joined(some) for some in (parts[:cut], parts[cut:]) if some)


def joined(parts: tuple[Passage, ...]) -> Passage:
    first = parts[0]
    steps = tuple(step for part in parts for step in part.steps)
    return replace(first, indices=range(first.indices.start, parts[-1].indices.stop), steps=steps, parts=parts)


def _episodes(passages: Sequence[Passage]) -> list[list[Passage]]:
    """Split the run at each action and each event of the scenario. Failures at the same instant are one event."""
    episodes: list[list[Passage]] = []
    for passage in passages:
        first = episodes[-1][0] if episodes else None
        if (
            first is None
            or passage.follows_rest
            or (
                passage.topic in _EVENTS
                and (passage.topic, passage.steps[0].time_us) != (first.topic, first.steps[0].time_us)
            )
        ):
            episodes.append([])
        episodes[-1].append(passage)
    return episodes


def _chapters(episode: Sequence[Passage]) -> Iterator[FilmChapter | None]:
    """Yield each passage's chapter, which never goes back; None for one that keeps the engine's phases."""
    has_boots = any(passage.topic is Topic.BOOT for passage in episode)
    has_moves = any(passage.topic in _OF_A_REQUEST or moving_vms(passage.steps) for passage in episode)
    last_reaction = _last_reaction(episode)
    current = _first_chapter(episode)
    for index, passage in enumerate(episode):
        begun = _chapter_begun_by(passage, has_boots=has_boots)
        phase = passage.steps[0].phase
        if begun is not None:
            current = _next_chapter(current, begun)
            yield current
        elif passage.topic in _EVENTS:
            yield current
        elif passage.topic is Topic.GUESTS_STOP and current is None:
            yield FilmChapter.SHUTDOWN
        elif phase is Phase.RESYNC:
            # A resync is an aside while the cluster still reacts, and a phase of its own afterwards.
            yield current if index < last_reaction else None
        elif has_moves and phase not in _OF_A_RECOVERY:
            yield None  # part of a migration or a volume move
        else:
            yield current


def _last_reaction(episode: Sequence[Passage]) -> int:
    """Return the index of the last passage that is a reaction to a failure, or -1."""
    return max((index for index, passage in enumerate(episode) if passage.topic in _CHAPTERS), default=-1)


def _next_chapter(current: FilmChapter | None, begun: FilmChapter) -> FilmChapter:
    """Return the later of the two chapters."""
    if current is None:
        return begun
    if current in _OWN_CHAPTERS.values() and begun is FilmChapter.QUORUM:
        return current
    return max(current, begun, key=_ORDER.index)


def _chapter_begun_by(passage: Passage, *, has_boots: bool) -> FilmChapter | None:
    """Return the chapter that a passage begins, if any. Where VMs boot, a frozen VM that continues begins none."""
    chapter = _CHAPTERS.get(passage.topic)
    if chapter is FilmChapter.START and not has_boots:
        return FilmChapter.RECOVERY
    if passage.topic is Topic.RUNNING and all(step.kind is not StepKind.VM_RUNNING for step in passage.steps):
        return None
    return chapter


def _first_chapter(episode: Sequence[Passage]) -> FilmChapter | None:
    first, topics = episode[0], {passage.topic for passage in episode}
    if first.topic in _OWN_CHAPTERS:
        return _OWN_CHAPTERS[first.topic]
    if first.topic is not Topic.FAULT:
        return FilmChapter.ADMINISTRATOR if first.topic in _EVENTS else None
    if topics & {Topic.HEARTBEATS, Topic.REGROUP}:
        return FilmChapter.DETECTION
    is_calm = topics.isdisjoint({*_CHAPTERS, Topic.VMS_DOWN, Topic.VMS_FROZEN, Topic.MOVE_ENDS, Topic.ROLL_BACK})
    is_running = all(vm.condition is VmCondition.RUNNING or vm.down_since_us is None for vm in first.after.vms)
    if not (is_calm and is_running):
        return FilmChapter.FAILURE
    changes_path = any(step.kind is StepKind.PATH_FAILOVER for passage in episode for step in passage.steps)
    return FilmChapter.IO_PAUSE if changes_path else FilmChapter.HARMLESS
