"""Joins the passages of one action of a scenario into a few beats.

The shutdown of a site has ten passages: each node goes off, the others regroup, replication stops, and so on. In a
scenario that is one beat, with the theme ``POWER``. Likewise, the moves of all volumes are one beat, and so is a
resynchronization. A failure keeps its chapters, and whatever harms a VM keeps its own caption.
"""

from collections.abc import Sequence
from dataclasses import replace
from enum import Enum, auto

from designer.base.record import record
from designer.engine.kernel.state import REPLICA, Phase
from designer.engine.kernel.step_kind import StepKind
from designer.film.chapters import joined, one_per_chapter
from designer.film.topics import Passage, Topic


class BeatTheme(Enum):
    WAIT = auto()
    POWER = auto()
    """Equipment goes off, comes on or is repaired."""
    VOLUMES = auto()
    MOVES = auto()
    RESYNC = auto()
    POOL_REPAIR = auto()


@record
class ThemedPassage:
    """A passage without a theme is told as in the film of a single action."""

    theme: BeatTheme | None
    passage: Passage


_THEMES = {
    Topic.POWER_OFF: BeatTheme.POWER,
    Topic.POWER_ON: BeatTheme.POWER,
    Topic.REPAIR: BeatTheme.POWER,
    Topic.VOLUME_PAUSE: BeatTheme.VOLUMES,
    Topic.VOLUME_SWITCH: BeatTheme.VOLUMES,
    Topic.MOVES: BeatTheme.MOVES,
    Topic.RESYNC: BeatTheme.RESYNC,
    Topic.IN_SYNC: BeatTheme.RESYNC,
}
_ASIDES = frozenset(
    {
        Topic.REGROUP,
        Topic.ARBITRATION,
        Topic.QUORUM,
        Topic.REDIRECTED,
        Topic.REPLICATION_STOPS,
        Topic.UNREPLICATED,
        Topic.MEDIATOR_MISSED,
        Topic.IO_PAUSE,
        Topic.IO_RESUMES,
    }
)
"""These topics continue the theme before them. Its caption tells what came of them."""
_OF_A_RECOVERY = frozenset(
    {Topic.FAULT, Topic.HEARTBEATS, Topic.FORCED_QUORUM, Topic.PROMOTION, Topic.TAKEOVER, Topic.BOOT, Topic.DECISION}
)
_OF_A_POOL_REPAIR = frozenset({StepKind.POOL_REPAIR_STARTED, StepKind.POOL_REPAIRED})
_SWITCHING = frozenset({Topic.POWER_OFF, Topic.POWER_ON, Topic.QUORUM})
_REQUESTS = frozenset({StepKind.NODE_DRAINED, StepKind.NODE_RESUMED, StepKind.SHUTDOWN_REQUESTED})


def themed_passages(passages: Sequence[Passage], *, is_brief: bool) -> list[ThemedPassage]:
    """Return the passages of one stretch, joined by theme. If ``is_brief``, a request has no beat of its own."""
    if _is_quiet_wait(passages):
        return [ThemedPassage(BeatTheme.WAIT, joined(tuple(passages)))]
    if any(passage.topic in _OF_A_RECOVERY for passage in passages):
        passages = tuple(one_per_chapter(passages))

    themes = [_theme(passage) for passage in passages]
    if is_brief and BeatTheme.MOVES in themes and {BeatTheme.VOLUMES, BeatTheme.POWER}.isdisjoint(themes):
        return [_themed(BeatTheme.MOVES, list(passages))]

    # Replication stops or resumes while equipment still goes off, comes on or joins.
    last_switching = max((place for place, passage in enumerate(passages) if passage.topic in _SWITCHING), default=0)

    groups: list[tuple[BeatTheme | None, list[Passage]]] = []
    for place, (theme, passage) in enumerate(zip(themes, passages, strict=True)):
        current = groups[-1][0] if groups else None
        is_of_replication = theme is BeatTheme.RESYNC or passage.steps[0].subject == REPLICA
        is_meanwhile = current is BeatTheme.POWER and is_of_replication and place < last_switching
        if is_meanwhile or _continues(current, theme, passage):
            groups[-1][1].append(passage)
        elif theme is not None and len(groups) == 1 and _leads_into(groups[0][1][0], theme, is_brief=is_brief):
            groups[0] = theme, [*groups[0][1], passage]
        else:
            groups.append((theme, [passage]))
    return [_themed(theme, parts) for theme, parts in groups]


def _themed(theme: BeatTheme | None, parts: list[Passage]) -> ThemedPassage:
    if theme is None:
        return ThemedPassage(None, parts[0])
    passage = joined(tuple(parts))
    return ThemedPassage(theme, replace(passage, topic=Topic.MOVES) if theme is BeatTheme.MOVES else passage)


def _is_quiet_wait(passages: Sequence[Passage]) -> bool:
    """Whether the stretch is a wait, after which every VM is where and as it was."""
    if passages[0].topic is not Topic.WAIT or any(passage.topic is Topic.FAULT for passage in passages):
        return False
    vms = zip(passages[0].before.vms, passages[-1].after.vms, strict=True)
    return all((old.node, old.condition) == (new.node, new.condition) for old, new in vms)


def _theme(passage: Passage) -> BeatTheme | None:
    step = passage.steps[0]
    if passage.parts[1:]:
        return None
    if step.kind is StepKind.VOLUME_MOVE_REQUESTED:
        return BeatTheme.VOLUMES
    if step.kind in _OF_A_POOL_REPAIR:
        return BeatTheme.POOL_REPAIR
    if passage.topic is Topic.OTHER and step.phase is Phase.RESYNC and _is_about_volume(passage):
        return BeatTheme.RESYNC
    return _THEMES.get(passage.topic)


def _continues(current: BeatTheme | None, theme: BeatTheme | None, passage: Passage) -> bool:
    """Whether a passage with this theme is told in the beat of the ``current`` one."""
    if current is None or passage.parts[1:]:
        return False
    if theme is not None:
        return theme is current or (current, theme) == (BeatTheme.MOVES, BeatTheme.POOL_REPAIR)
    if passage.steps[0].kind is StepKind.POOL_DEGRADED:
        return current is BeatTheme.POWER
    if passage.topic is Topic.OTHER:
        return _is_about_volume(passage)
    return passage.topic in _ASIDES


def _is_about_volume(passage: Passage) -> bool:
    subject = passage.steps[0].subject
    return any(pair.id == subject for pair in passage.after.pairs)


def _leads_into(request: Passage, theme: BeatTheme, *, is_brief: bool) -> bool:
    """Whether the request is told with what follows. That of a shutdown is, if nothing has to move first."""
    return (
        request.steps[0].kind in _REQUESTS and request.topic not in _THEMES and (is_brief or theme is BeatTheme.POWER)
    )
