"""Compares a live migration to the other site with the same migration within one site."""

from collections import Counter
from collections.abc import Iterator
from itertools import count

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.engine.kernel.state import Phase, ProcedureKind
from designer.engine.kernel.timeline import RunOutcome, Timeline
from designer.engine.operations.volume_move import volume_moves
from designer.engine.run import run
from designer.engine.status.run_kind import is_single_move
from designer.film.closeup_layout import single_migration
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import Action, ActionKind, Scenario

_DISTURBANCES = frozenset({Phase.DETECT, Phase.REGROUP, Phase.ARBITRATE, Phase.RESTART, Phase.RETRY, Phase.MANUAL})


class MigrationComparison(Struct, frozen=True):
    """Two runs of one VM's migration. Without a ``neighbour``, ``within`` goes to an assumed twin of the source."""

    across: Timeline
    within: Timeline
    vm: str
    source: str
    target: str
    neighbour: str | None


def compare_with_lateral(design: Design, timeline: Timeline) -> MigrationComparison | None:
    """Return the comparison for a completed live migration of one VM to another site, else None.

    A run with faults or a volume move has none, because their delays would be blamed on the distance. Nor has a
    VM that leaves its volume behind: its time says nothing about a move of the storage. A copy that does not
    converge has no time to compare.
    """
    if not is_single_move(timeline) or timeline.outcome is not RunOutcome.COMPLETED:
        return None
    if any(step.phase in _DISTURBANCES for step in timeline.steps) or timeline.unconverged:
        return None
    migration = single_migration(timeline)
    if any(volume_moves(step.state) for step in timeline.steps):
        return None
    if migration is None or migration.kind is not ProcedureKind.LIVE:
        return None
    vm, source, target = migration.vm, design.node(migration.source), design.node(migration.target)
    if source.site == target.site or timeline.end.vm(vm).through:
        return None
    for variant, node in _candidates(design, source):
        request = Action(kind=ActionKind.MIGRATE, target=vm, to=node.id)
        try:
            within = run(variant, Scenario(id="lateral", name="Lateral", sequence=(request,)))
        except DesignerError:
            continue
        if within.outcome is RunOutcome.COMPLETED and not within.unconverged:
            neighbour = node.name if variant is design else None
            return MigrationComparison(timeline, within, design.name_of(vm), source.name, target.name, neighbour)
    return None


def phase_times(timeline: Timeline) -> Counter[Phase]:
    """Return the microseconds spent in each phase; they add up to the length of a run that begins at once."""
    spent: Counter[Phase] = Counter()
    for step, end in zip(timeline.steps, (*timeline.times_us[1:], timeline.total_us), strict=True):
        spent[step.phase] += end - step.time_us
    return spent


def _candidates(design: Design, source: Node) -> Iterator[tuple[Design, Node]]:
    """Yield the other nodes of the source's site, then an empty twin of the source in a copy of the design."""
    yield from ((design, node) for node in design.nodes_in(source.site) if node.id != source.id)
    links = design.san_links_of(source.id)
    free = (f"twin-{number}" for number in count() if design.find(f"twin-{number}") is None)
    twin_id = next(free)
    twin = source.without_addresses().evolve(id=twin_id, name=twin_id)

    def with_twin(owners: tuple[str, ...]) -> tuple[str, ...]:
        return (*owners, twin_id) if owners else owners

    try:
        variant = design.evolve(
            nodes=(*design.nodes, twin),
            san_links=(*design.san_links, *(link.evolve(id=next(free), node=twin_id) for link in links)),
            groups=tuple(
                group.with_hosts(with_twin).evolve(possible_owners=with_twin(group.possible_owners))
                for group in design.groups
            ),
        )
    except DesignerError:
        return
    yield variant, twin
