"""Find a variant that would meet every target after a small change, and would then rank first."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import every_target, with_remaining_errors
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, SingleEffects, evaluated
from designer.assessment.missing_vote import voting_sites
from designer.assessment.remedies import with_outside_mediator
from designer.assessment.shortages import link_shortage
from designer.assessment.targets import recovery_checks
from designer.base.errors import DesignerError
from designer.base.memoize import passing_owners
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import duration_text, memory_text, microseconds
from designer.comparison.automatic_failover import failover_advice
from designer.comparison.by_architecture import contender_of
from designer.comparison.ranking.order import ranked
from designer.costs.difference import cost_difference
from designer.editing.requirements.out_of_date import brought_up_to_date, can_be_sized
from designer.editing.support.lookups import shortened
from designer.editing.support.naming import free_id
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
from designer.planning.reshape import Shape, shape_of, with_quorum, witness_place
from designer.planning.sizing.nodes import with_set_size
from designer.planning.sizing.votes import with_fewest_votes_set
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.name_lists import named

_LONGEST_LABEL = 120


class Suggestion(Struct, frozen=True):
    """The variant ``based_on``, after ``changes`` with which it would rank first. Only Compare gives the ``cause``."""

    based_on: str
    label: Message
    changes: tuple[Message, ...]
    sentence: Message
    assessment: Assessment
    title: Message
    cause: Message | None = None

    @property
    def paragraph(self) -> Message:
        return sentences(self.sentence, self.cause)

    @property
    def design(self) -> Design:
        return self.assessment.design


class _Draft(Struct, frozen=True):
    """A changed design. Each change has a word for the variant's label, and a description."""

    design: Design
    changes: tuple[tuple[Message, Message], ...] = ()

    def then(self, design: Design, *changes: tuple[Message, Message]) -> _Draft:
        return _Draft(design, (*self.changes, *changes))


def suggestion_for(variants: Sequence[Assessment]) -> Suggestion | None:
    """Try a witness, votes, a mediator, memory and a shorter replication interval.

    None if nothing helps, or if no mended variant would rank before those that meet every target already.
    """
    taken = {variant.design.id for variant in variants}
    hopeful = worth_mending(variants)
    with passing_owners():
        offers = [variant.derived(_Cure).offer(taken, variant) for variant in hopeful]
    cures = [cure for cure in offers if cure is not None]
    if not cures:
        return None
    meeting = [variant for variant in variants if variant.meets_targets]
    first = ranked([*meeting, *(cure.assessment for cure in cures)])[0]
    return next((cure for cure in cures if cure.assessment is first), None)


def worth_mending(variants: Sequence[Assessment]) -> list[Assessment]:
    """Return the variants that miss a target, and could rank first if they did not.

    No change makes a variant cheaper, so one that clearly costs more than a flawless rival stays behind it.
    """
    missing = [variant for variant in variants if _runs(variant) and not variant.meets_targets]
    flawless = [variant for variant in variants if variant.meets_targets and not variant.errors]
    if not missing or not flawless:
        return missing
    first = ranked(flawless)[0]
    hopeful = []
    for variant in missing:
        difference = cost_difference(variant.total, first.total)
        if difference.amount < 0 or difference.is_tie:
            hopeful.append(variant)
    return hopeful


def _runs(variant: Assessment) -> bool:
    return bool(variant.design.vms) and not variant.idle_count


class _Cure:
    """The smallest cure of one variant, sought once for any rivals, names, prices and drawing."""

    def __init__(self, variant: Assessment) -> None:
        cures = ((place, cure) for place, draft in enumerate(_drafts(variant)) if (cure := _tried(variant, draft)))
        self._place, cure = next(cures, (0, None))
        self._latest = variant.design, cure

    def offer(self, taken: set[str], variant: Assessment) -> Suggestion | None:
        base, known = self._latest
        if known is None:
            return None
        cure = known if base is variant.design else _described(variant, _drafts(variant)[self._place])
        design_id = free_id(cure.based_on, taken)
        design = cure.design if cure.design.id == design_id else cure.design.evolve(id=design_id)
        cure = replace(cure, assessment=known.assessment.carried_over(design, variant.prices))
        self._latest = variant.design, cure
        return replace(cure, sentence=with_remaining_errors(cure.sentence, cure.assessment))


def _drafts(variant: Assessment) -> list[_Draft]:
    if _stays_short_of_bandwidth(variant):
        return []
    design = variant.design
    drafts = (
        sized
        for place, mediated in enumerate(_with_mediator(_Draft(design)))
        for voted in _with_quorum(mediated, variant.derived(_quorum_shapes, place))
        for sized in _with_memory(voted)
        if sized.changes
    )
    return sorted((*_interval_drafts(variant), *drafts), key=lambda draft: len(draft.changes))


def _stays_short_of_bandwidth(variant: Assessment) -> bool:
    """No change adds bandwidth. Only where there are tiers can other votes mean that fewer VMs are mirrored."""
    return any(load.is_short for load in variant.demand.links) and not tier_groups(variant.design)


def _interval_drafts(variant: Assessment) -> list[_Draft]:
    """Return the variant at the automatic interval, if it misses an RPO at a longer one that is set or out of date."""
    if not any(check.id == "rpo" for check in variant.missed_targets):
        return []
    released = with_automatic(variant.design, [ValueKind.INTERVAL])
    design = generate_values(released, [REPLICA_INTERVAL])
    interval_s = clusters_of(design).settings.interval_s
    if interval_s >= clusters_of(variant.design).settings.interval_s:
        return []
    description = msg("replication every {interval}", interval=duration_text(microseconds(interval_s)))
    return [_Draft(design, ((msg_in("variant with", "a shorter interval"), description),))]


def _tried(variant: Assessment, draft: _Draft) -> Suggestion | None:
    suggestion = _described(variant, draft)
    mended = suggestion.assessment
    # A slow link misses a target whatever the failures do, and is found much sooner.
    if link_shortage(mended.design, mended.demand) or not _survives_known_failures(variant, mended.design):
        return None
    return suggestion if mended.meets_targets and set(mended.errors) <= set(variant.errors) else None


def _survives_known_failures(variant: Assessment, design: Design) -> bool:
    """Evaluate only the failures that miss a target now, which rules out most drafts at little cost."""
    deciding = {check.effect.event for check in variant.missed_targets if check.effect is not None}
    effects: list[tuple[FailureKind, Effect]] = []
    for kind, effect in variant.singles.by_kind:
        if effect.event in deciding:
            with suppress(DesignerError):  # the change has removed what failed
                effects.append((kind, evaluated(design, parse_target(effect.event, design))))
    return all(check.is_met is not False for check in recovery_checks(design, SingleEffects(tuple(effects))))


def _described(variant: Assessment, draft: _Draft) -> Suggestion:
    base, changes = variant.design, tuple(description for _, description in draft.changes)
    label = msg("{label} with {change}", label=base.label, change=draft.changes[0][0])
    sentence = msg(
        "{label} would meet {every_target} with {changes}.",
        label=base.label,
        every_target=every_target(variant),
        changes=changes,
    )
    design = _followed(variant, draft).evolve(
        id=free_id(base.id, {base.id}), label=shortened(str(label), _LONGEST_LABEL), description=""
    )
    assessment = Assessment(design, variant.reliability, variant.prices, today=variant.today)
    title = msg("A small change meets {every_target}", every_target=every_target(variant))
    return Suggestion(base.id, label, changes, sentence, assessment, title, cause=_set_memory_text(base, design))


def _followed(variant: Assessment, draft: _Draft) -> Design:
    """Return the draft as that edit would leave the variant: automatic values follow, unless they were stale."""
    return brought_up_to_date(with_set(with_fewest_votes_set(draft.design), variant.derived(_stale_values)))


def _stale_values(variant: Assessment) -> tuple[ValueKey, ...]:
    design = variant.design
    if not can_be_sized(design):
        return ()
    try:
        return tuple(values_to_keep(design))
    except DesignerError:  # nothing will follow the change either
        return ()


def _set_memory_text(base: Design, mended: Design) -> Message | None:
    for node in base.nodes:
        if ValueKind.MEMORY in node.set_values and node.memory_mib < mended.node(node.id).memory_mib:
            return msg("Its memory was set, so it does not follow the workload.")
    return None


def _with_mediator(draft: _Draft) -> Iterator[_Draft]:
    yield draft
    if (mediated := with_outside_mediator(draft.design)) is not None:
        yield draft.then(mediated, (msg_in("variant with", "a mediator"), msg("a mediator at a third site")))


def _with_quorum(draft: _Draft, shapes: Sequence[Shape]) -> Iterator[_Draft]:
    yield draft
    for shape in shapes:
        changed = with_quorum(draft.design, shape)
        yield draft.then(changed, *_quorum_changes(draft.design, changed))


def _quorum_shapes(variant: Assessment, place: int) -> list[Shape]:
    """Return the witnesses and votes to try on the draft at this place of :func:`_with_mediator`."""
    design = list(_with_mediator(_Draft(variant.design)))[place].design
    pool_lacks_witness = design.pool_nodes and design.witness is None
    if len(voting_sites(design)) < 2 and not pool_lacks_witness:
        return []
    try:
        present = shape_of(design)
    except DesignerError:
        return []
    advice = failover_advice(design)
    outside = present.witness if present.witness is WitnessPlace.CLOUD else WitnessPlace.THIRD
    shapes = (
        replace(present, witness=outside),
        replace(present, witness=outside, silent_primary=0, silent_secondary=0),
        present if advice is None else advice.shape,
    )
    return [shape for shape in dict.fromkeys(shapes) if shape != present]


def _quorum_changes(before: Design, after: Design) -> Iterator[tuple[Message, Message]]:
    if witness_place(before) is not witness_place(after):
        yield msg_in("variant with", "a witness"), msg("a file share witness at a third site")
    changed = [node for node in after.nodes if node.votes != before.node(node.id).votes]
    votes = msg_in("variant with", "other votes")
    if silent := tuple(node.name for node in changed if not node.votes):
        yield votes, msg_n("no vote for {nodes}", "no votes for {nodes}", len(silent), nodes=silent)
    if voting := tuple(node.name for node in changed if node.votes):
        yield votes, msg_n("a vote for {nodes}", "votes for {nodes}", len(voting), nodes=voting)


def _with_memory(draft: _Draft) -> Iterator[_Draft]:
    yield draft
    design = draft.design
    grown: dict[str, int] = {}
    for nodes in filter(None, (design.nodes_in(site.id) for site in design.sites)):
        needed = contender_of(design).needed_mib(design, nodes)
        mib = memory_step_mib(needed + max(node.pool_reserve_mib for node in nodes))
        short = (node for node in nodes if node.available_mib < needed and not node.owned)
        grown |= {node.id: mib for node in short if node.memory_mib < mib <= facts(node.os).max_host_memory_mib}
    if grown:
        nodes = tuple(with_set_size(node, None, grown.get(node.id)) for node in design.nodes)
        changes = []
        for mib in sorted(set(grown.values())):
            node_ids = [node_id for node_id in grown if grown[node_id] == mib]
            changes.append(msg("{memory} of memory in {nodes}", memory=memory_text(mib), nodes=named(design, node_ids)))
        more = msg_in("variant with", "more memory")
        yield draft.then(design.evolve(nodes=nodes), *((more, change) for change in changes))
