"""The failures of one or more designs in order of importance, with equivalent ones merged into one row."""

from collections.abc import Hashable, Iterable, Sequence

from msgspec import Struct

from designer.assessment.effects import effect_of
from designer.assessment.failure_rating import rate_failure
from designer.assessment.outcome_words import impact_of
from designer.base.texts import Message, msg, msg_n
from designer.comparison.by_architecture import contender_of
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.evaluation.matrix import Row

_SINGLE_ORDER = (
    LossKind.NODE,
    LossKind.SITE,
    LossKind.LINK,
    LossKind.ROUTE,
    LossKind.SWITCH,
    LossKind.ARRAY,
    LossKind.DRIVE,
    LossKind.WITNESS,
    LossKind.MEDIATOR,
    LossKind.NODES,
)
"""The single failures that a client asks about first; other single failures, double failures and sequences follow."""
_OTHER, _DOUBLE, _SEQUENCE = range(len(_SINGLE_ORDER), len(_SINGLE_ORDER) + 3)


class FailureGroup(Struct, frozen=True):
    """One row of a failure table: ``events`` have the same effect within each design.

    ``rows`` holds for each design the worst rated event with the longest outage, and None where none of them applies.
    """

    title: Message
    events: tuple[str, ...]
    rows: tuple[Row | None, ...]

    @property
    def key(self) -> str:
        """The first event, which identifies the row."""
        return self.events[0]


class _Event(Struct, frozen=True):
    """``family`` is the title shared by the events that may merge; ``effects`` are by design, None if inapplicable."""

    expression: str
    title: Message
    rank: tuple[int, int]
    family: Message | None
    effects: tuple[Hashable, ...]


def failure_groups(columns: Sequence[tuple[Design, Sequence[Row]]]) -> tuple[FailureGroup, ...]:
    """Merge and order the failure matrices of these designs. Every event is in exactly one group."""
    tables = [{row.event: row for row in rows} for _, rows in columns]
    events: dict[str, _Event] = {}
    for design, rows in sorted(columns, key=lambda column: -len(column[1])):
        for row in rows:
            if row.event not in events:
                effects = tuple(
                    _effect(other, table.get(row.event)) for (other, _), table in zip(columns, tables, strict=True)
                )
                events[row.event] = _Event(row.event, row.title, *_classify(design, row.event), effects)
    groups = []
    for group in _grouped(events.values()):
        family_size = sum(event.family == group[0].family for event in events.values())
        expressions = tuple(event.expression for event in group)
        worst = tuple(
            _worst(design, [table[expression] for expression in expressions if expression in table])
            for (design, _), table in zip(columns, tables, strict=True)
        )
        groups.append(FailureGroup(_title(group, family_size), expressions, worst))
    return tuple(groups)


def _worst(design: Design, rows: Sequence[Row]) -> Row | None:
    def gravity(row: Row) -> tuple[int, float]:
        effect = effect_of(design, parse_target(row.event, design), row.verdict)
        return rate_failure(design, effect).severity, effect.outage_s

    return max(rows, key=gravity) if len(rows) > 1 else next(iter(rows), None)


def _grouped(events: Iterable[_Event]) -> list[list[_Event]]:
    """Put each event, in order of rank, into the first group with whose members it may merge."""
    groups: list[list[_Event]] = []
    group_of: dict[Hashable, list[_Event]] = {}
    for event in sorted(events, key=lambda member: member.rank):
        key = event.family or event.expression, event.effects
        if key not in group_of:
            group_of[key] = next((group for group in groups if all(_is_alike(event, member) for member in group)), [])
        if not group_of[key]:
            groups.append(group_of[key])
        group_of[key].append(event)
    return groups


def _effect(design: Design, row: Row | None) -> Hashable:
    return None if row is None else (row.verdict.outcome, impact_of(design, row.verdict))


def _is_alike(event: _Event, other: _Event) -> bool:
    pairs = zip(event.effects, other.effects, strict=True)
    return (
        event.family is not None
        and event.family == other.family
        and all(mine is None or theirs is None or mine == theirs for mine, theirs in pairs)
    )


def _classify(design: Design, event: str) -> tuple[tuple[int, int], Message | None]:
    """Return the event's sort key, and the title of its family if it has one."""
    instants = parse_target(event, design)
    losses = instants[0]
    kinds = {loss.kind for loss in losses}
    if len(instants) > 1:
        return (_SEQUENCE, 0), None
    if kinds == {LossKind.LINK}:
        is_route = len(losses) == 1 and any(link.id == losses[0].id for link in design.routes)
        return (_SINGLE_ORDER.index(LossKind.LINK), int(is_route)), msg("any one route") if is_route else None
    if len(losses) > 1:
        title = worded_for(SiteText(msg("one server at each site"), msg("one server in each rack")), design)
        is_pair = kinds == {LossKind.NODE} and len({design.node(loss.id).site for loss in losses}) > 1
        return ((_DOUBLE, 0), title) if is_pair else ((_DOUBLE, 1), None)
    kind = losses[0].kind
    rank = _SINGLE_ORDER.index(kind) if kind in _SINGLE_ORDER else _OTHER
    if kind is LossKind.DRIVE:
        return (rank, 0), msg("any one drive")
    if kind is LossKind.SWITCH:
        return (rank, 0), msg("any one switch")
    if kind is not LossKind.NODE:
        return (rank, 0), None
    role = design.site(design.node(losses[0].id).site).role
    return (rank, list(SiteRole).index(role)), contender_of(design).any_node.get(role)


def _title(group: Sequence[_Event], family_size: int) -> Message:
    first = group[0]
    if len(group) == 1 or first.family is None:
        return first.title
    if len(group) == family_size:
        return first.family
    if len(group) == 2 and "+" not in first.expression:
        return msg("{first} or {second}", first=first.title, second=group[1].title)
    return msg_n("{first} (and {n} similar case)", "{first} (and {n} similar cases)", len(group) - 1, first=first.title)
