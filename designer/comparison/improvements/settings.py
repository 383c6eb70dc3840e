"""Candidates on the same nodes: with a witness, other votes, a mediator, more memory or a shorter interval."""

from collections.abc import Iterator
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.missing_vote import voting_sites
from designer.assessment.remedies import with_outside_mediator
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.base.units import duration_text, memory_text, microseconds
from designer.comparison.by_architecture import contender_of
from designer.comparison.improvements.candidate import ChangedDesign
from designer.editing.requirements.out_of_date import brought_up_to_date, can_be_sized
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.design import Design
from designer.model.era import facts
from designer.model.set_values import REPLICA_INTERVAL, ValueKey, with_automatic, with_set
from designer.model.tiers import tier_groups
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.packing import memory_step_mib
from designer.planning.blueprint import WitnessPlace
from designer.planning.generate import generate_values
from designer.planning.kept_values import values_to_keep
from designer.planning.reshape import Shape, shape_of, with_quorum
from designer.planning.sizing.nodes import with_set_size
from designer.planning.sizing.votes import with_fewest_votes_set
from designer.resilience.evaluation.name_lists import named

_MOST_REMOVED_VOTES = 4
"""Nobody would run a cluster in which more nodes lack a vote."""


def with_other_settings(base: Assessment) -> Iterator[ChangedDesign]:
    """Yield every combination of the changes, those with the fewest changes first."""
    # No change adds bandwidth. Only where there are tiers can other votes mean that fewer VMs are mirrored.
    if any(load.is_short for load in base.demand.links) and not tier_groups(base.design):
        return
    unchanged = ChangedDesign(base, base.design, ())
    candidates = [unchanged]
    for change in (_with_mediator, _with_quorum, _with_memory):
        candidates += [changed for candidate in candidates for changed in change(candidate)]
    candidates = [*_with_shorter_interval(unchanged), *candidates[1:]]
    for candidate in sorted(candidates, key=lambda candidate: len(candidate.changes)):
        yield _with_following_values(candidate)


def with_other_quorum(base: Assessment) -> Iterator[ChangedDesign]:
    """Yield the changes of the witness and the votes alone, the smallest first."""
    return map(_with_following_values, _with_quorum(ChangedDesign(base, base.design, ())))


def _changed(candidate: ChangedDesign, design: Design, name: Message, *changes: Message) -> ChangedDesign:
    """Add changes to the candidate, which keeps the name of its first one."""
    return ChangedDesign(candidate.base, design, (*candidate.changes, *changes), candidate.name or name)


def _with_following_values(candidate: ChangedDesign) -> ChangedDesign:
    """Let the automatic values follow the changes as they follow an edit. Those that were out of date stay."""
    design = with_set(with_fewest_votes_set(candidate.design), candidate.base.derived(_stale_values))
    return replace(candidate, design=brought_up_to_date(design))


def _stale_values(variant: Assessment) -> tuple[ValueKey, ...]:
    if not can_be_sized(variant.design):
        return ()
    try:
        return tuple(values_to_keep(variant.design))
    except DesignerError:  # nothing will follow the change either
        return ()


def _with_mediator(candidate: ChangedDesign) -> Iterator[ChangedDesign]:
    if (design := with_outside_mediator(candidate.design)) is not None:
        yield _changed(candidate, design, msg_in("variant with", "a mediator"), msg("a mediator at a third site"))


def _with_quorum(candidate: ChangedDesign) -> Iterator[ChangedDesign]:
    """Put the witness outside both sites: with the present votes, with all votes, and with equal votes."""
    before = candidate.design
    pool_lacks_witness = before.pool_nodes and before.witness is None
    if len(voting_sites(before)) < 2 and not pool_lacks_witness:
        return
    try:
        present = shape_of(before)
    except DesignerError:
        return
    witness = present.witness if present.witness is WitnessPlace.CLOUD else WitnessPlace.THIRD
    shapes = [replace(present, witness=witness), Shape(present.primary, present.secondary, witness)]
    voters = min(present.primary, present.secondary)
    if voters and abs(present.primary - present.secondary) <= _MOST_REMOVED_VOTES:
        shapes.append(
            replace(shapes[0], silent_primary=present.primary - voters, silent_secondary=present.secondary - voters)
        )

    for shape in dict.fromkeys(shapes):
        if shape == present:
            continue
        design = with_quorum(before, shape)
        name = msg_in("variant with", "other votes")
        changes = list(_vote_changes(before, design))
        if witness is not present.witness:
            name = msg_in("variant with", "a witness")
            changes.insert(0, msg("a file share witness at a third site"))
        yield _changed(candidate, design, name, *changes)


def _vote_changes(before: Design, after: Design) -> Iterator[Message]:
    changed = [node for node in after.nodes if node.votes != before.node(node.id).votes]
    if silent := tuple(node.name for node in changed if not node.votes):
        yield msg_n("no quorum vote for {nodes}", "no quorum votes for {nodes}", len(silent), nodes=silent)
    if voting := tuple(node.name for node in changed if node.votes):
        yield msg_n("a vote for {nodes}", "votes for {nodes}", len(voting), nodes=voting)


def _with_memory(candidate: ChangedDesign) -> Iterator[ChangedDesign]:
    """Enlarge the nodes that are short of memory, unless the client already owns them."""
    design = candidate.design
    new_mib: dict[str, int] = {}
    for nodes in filter(None, (design.nodes_in(site.id) for site in design.sites)):
        needed_mib = contender_of(design).needed_mib(design, nodes)
        mib = memory_step_mib(needed_mib + max(node.pool_reserve_mib for node in nodes))
        for node in nodes:
            is_short = node.available_mib < needed_mib and not node.owned
            if is_short and node.memory_mib < mib <= facts(node.os).max_host_memory_mib:
                new_mib[node.id] = mib
    if not new_mib:
        return
    changes = []
    for mib in sorted(set(new_mib.values())):
        node_ids = [node_id for node_id in new_mib if new_mib[node_id] == mib]
        changes.append(msg("{memory} of memory in {nodes}", memory=memory_text(mib), nodes=named(design, node_ids)))
    enlarged = design.evolve(nodes=tuple(with_set_size(node, None, new_mib.get(node.id)) for node in design.nodes))
    yield _changed(candidate, enlarged, msg_in("variant with", "more memory"), *changes)


def _with_shorter_interval(candidate: ChangedDesign) -> Iterator[ChangedDesign]:
    """Take the automatic replication interval, if an RPO is missed at a longer one that is set or out of date."""
    if not any(check.id == "rpo" for check in candidate.base.missed_targets):
        return
    design = generate_values(with_automatic(candidate.design, [ValueKind.INTERVAL]), [REPLICA_INTERVAL])
    interval_s = clusters_of(design).settings.interval_s
    if interval_s < clusters_of(candidate.design).settings.interval_s:
        change = msg("replication every {interval}", interval=duration_text(microseconds(interval_s)))
        yield _changed(candidate, design, msg_in("variant with", "a shorter interval"), change)
