"""What helps against a risk. A change of witness, votes, mediator, policy or nodes is tried on the evaluator first."""

from collections.abc import Iterator
from contextlib import suppress
from copy import replace

from msgspec import Struct

from designer.analysis.figures.replication_link import independent_paths
from designer.analysis.figures.restores import restore_advice
from designer.analysis.lookups import links_between, pairs_by_arrays
from designer.analysis.outage_causes import Cause, incompatibility_remedy, remedy_for
from designer.analysis.rule import eras_before
from designer.assessment.effect import Effect
from designer.assessment.effects import evaluated
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_names import PartClass
from designer.assessment.worst_case import WorstCase
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, sentences
from designer.editing.quick_fixes.builder import FixBuilder
from designer.editing.quick_fixes.storage import place_mediator_at_third_site
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.storage.lookup import kinds_of
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.sizing import replica_load
from designer.model.design import Design, oldest_era
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.project import Project
from designer.model.tiers import start_priority
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import Shape, reshape, shape_of, with_quorum
from designer.planning.sizing.votes import with_votes
from designer.planning.storage_choice import MediatorPlace, mediator_place
from designer.resilience.cluster.fault_syntax import LossKind
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.two_clusters import WAITING_LOSES_NOTHING

_REMEDIES = {
    Cause.QUORUM: msg("Rehearse starting the cluster by hand (forced quorum)."),
    Cause.NO_NODE: msg("Keep a spare server."),
    Cause.NO_STORAGE: msg("Keep backups on separate storage."),
    Cause.STALE_COPY: msg("Raise an alarm when replication stops."),
    Cause.SUSPENDED: msg("Rehearse forcing a volume online."),
    Cause.MANUAL_FAILOVER: msg("Rehearse the manual failover."),
    Cause.SPLIT_BRAIN: msg("Have the carrier confirm that the routes share no duct."),
    Cause.DISCONNECTED: msg("Raise an alarm when a switch or a route fails."),
}
"""What is left to do where no change of the design helps."""
_REPAIR_AT_ONCE = msg("Raise an alarm on the first failure, and repair it at once.")
_REHEARSED = frozenset({Cause.QUORUM, Cause.SUSPENDED, Cause.MANUAL_FAILOVER})
_OF_POOL = frozenset({PartClass.SERVER, PartClass.SERVERS, PartClass.THREE_SERVERS, PartClass.DRIVE})
_NOTICEABLE_S = 300
"""A manual recovery must be this much shorter for a change to count as help. It is an assumption."""


class RiskRemedy(Struct, frozen=True):
    """``is_redesign`` distinguishes a change of the design from a precaution that goes with it as it is."""

    text: Message
    is_redesign: bool = False


def remedy(design: Design, failure: FailureClass) -> RiskRemedy:
    """Advise what helps against the risky events of the class."""
    worst = WorstCase(tuple(effect for _, effect in failure.risky) or failure.worst.effects)
    cause = failure.risk_cause or Cause.NO_STORAGE
    if worst.gravest.event.startswith(f"{LossKind.ROUTE}:"):
        return RiskRemedy(msg("Run the links between the sites over separate routes."), is_redesign=True)
    if not design.is_stretched and (
        advice := _pool_remedy(design, failure) or _unstretched_remedy(design, failure, worst)
    ):
        return advice
    with suppress(DesignerError):  # a drawn design may not allow the change
        for change, changed in _changes(design, failure, cause):
            if _helps(changed, failure, worst):
                return RiskRemedy(change, is_redesign=True)
    if design.is_stretched and (addition := _addition(design, cause, is_single=failure.is_single)) is not None:
        return RiskRemedy(addition, is_redesign=True)
    if cause in _REHEARSED and worst.gravest.not_started:
        return _more_room(worst.gravest)
    return RiskRemedy(_precaution(design, failure, worst, cause))


def with_outside_mediator(design: Design) -> Design | None:
    """Return the design with a mediator at a third site; None if it has one outside its sites, or cannot have one."""
    is_outside = mediator_place(design) in {MediatorPlace.THIRD, MediatorPlace.CLOUD}
    if not is_outside and any(kind.has_mediator for kind in kinds_of(design)):
        steps = FixBuilder(Project(designs=(design,)), design.id)
        with suppress(DesignerError):  # such as no room for a third site
            place_mediator_at_third_site(steps, () if design.mediator is None else (design.mediator.id,))
            return steps.design
    return None


def _precaution(design: Design, failure: FailureClass, worst: WorstCase, cause: Cause) -> Message:
    """Rehearsing is no help to VMs that wait for a repair, and backups are none where the data is intact."""
    effect = worst.gravest
    needs_restore = worst.rpo_s and worst.lossiest.data_loss is not DataLoss.SECONDS
    if effect.outcome is Outcome.O and needs_restore and cause in {Cause.NO_NODE, Cause.NO_STORAGE}:
        return restore_advice(worst.restore) if worst.restore else _REMEDIES[Cause.NO_STORAGE]
    if effect.outcome is Outcome.O and (cause in _REHEARSED or cause is Cause.NO_STORAGE):
        if not failure.is_single:
            return _REPAIR_AT_ONCE
        return remedy_for(Cause.NO_STORAGE, design)
    has_redundancy = not (failure.is_single and design.is_stretched) or cause in _REHEARSED
    return _REMEDIES[cause] if has_redundancy and cause in _REMEDIES else remedy_for(cause)


def _unstretched_remedy(design: Design, failure: FailureClass, worst: WorstCase) -> RiskRemedy | None:
    effect = worst.gravest
    if failure.parts == ((PartClass.SWITCHES,),):
        return RiskRemedy(msg("Keep a spare switch, and update one switch at a time."))
    if effect.outcome is Outcome.O and worst.rpo_s:
        if worst.restore:
            return RiskRemedy(restore_advice(worst.restore))
        if design.cluster.requirements.backup:  # nothing is restored, so the replicas are intact
            return RiskRemedy(_REMEDIES[Cause.NO_NODE] if failure.risk_cause is Cause.NO_NODE else _REPAIR_AT_ONCE)
        return RiskRemedy(msg("Keep backups at another location, and test the restore."))
    if effect.not_started:
        return _more_room(effect)
    if effect.data_loss is DataLoss.SINCE_SUSPEND:
        resync = msg("Raise an alarm on the replication health, and resynchronize at once.")
        return RiskRemedy(resync if replica_load(design).log_limit_percent else _REMEDIES[Cause.STALE_COPY])
    fails_over = effect.data_loss is DataLoss.INTERVAL and failure.risk_cause is not Cause.QUORUM
    return RiskRemedy(_REMEDIES[Cause.MANUAL_FAILOVER]) if fails_over else None


def _pool_remedy(design: Design, failure: FailureClass) -> RiskRemedy | None:
    """Advise on failures that stop the production cluster's pool and leave its data intact."""
    cluster = each_cluster(design)[0]
    if failure.is_single or not (cluster.pools and all(map(_OF_POOL.issuperset, failure.parts))):
        return None

    def stops(candidate: Design) -> bool:
        return any(evaluated(each_cluster(candidate)[0], event).outcome is Outcome.O for event, _ in failure.risky)

    if not stops(cluster):
        return None
    cure = None
    with suppress(DesignerError):  # a drawn design may not allow the change
        cure = next((change for change, changed in _pool_changes(design, cluster) if not stops(changed)), None)
    waiting = WAITING_LOSES_NOTHING if failure.worst.gravest.changes_site else None
    return RiskRemedy(sentences(cure or _REPAIR_AT_ONCE, waiting), is_redesign=cure is not None)


def _pool_changes(design: Design, cluster: Design) -> Iterator[tuple[Message, Design]]:
    def with_copies(copies: int) -> Design:
        return cluster.evolve(pools=tuple(pool.evolve(copies=copies) for pool in cluster.pools))

    if len(cluster.nodes) > 2:
        yield msg("Keep three copies, which needs more drive space."), with_copies(3)
    elif oldest_era(cluster) not in eras_before(Era.W2019):
        yield msg("Use a nested mirror, which needs twice the drive space."), with_copies(4)
    yield from _quorum_changes(design, is_single=False)
    if len(cluster.nodes) == 3:
        yield msg("Give the production cluster a fourth server."), reshape(design, replace(shape_of(design), primary=4))


def _more_room(effect: Effect) -> RiskRemedy:
    memory = msg("Add memory or a server.") if Misfit.MEMORY in effect.misfits else None
    others = map(incompatibility_remedy, sorted(set(effect.misfits) - {Misfit.MEMORY}))
    return RiskRemedy(sentences(memory, *others), is_redesign=True)


def _changes(design: Design, failure: FailureClass, cause: Cause) -> Iterator[tuple[Message, Design]]:
    """Yield the changes worth trying against this cause, smallest first."""
    if cause is Cause.QUORUM:
        yield from _quorum_changes(design, is_single=failure.is_single)
    if cause is Cause.SUSPENDED and (mediated := with_outside_mediator(design)) is not None:
        yield msg("Place a mediator at a third site."), mediated
    if design.is_stretched and (cause is Cause.NO_NODE or (design.pools and failure.worst.off_count)):
        yield from _second_servers(design)
    if cause is Cause.MANUAL_FAILOVER and design.is_stretched:
        cluster = design.cluster.evolve(enabler=design.cluster.enabler.evolve(policy=FailoverPolicy.AUTO))
        groups = tuple(group.evolve(policy=None) if group.policy else group for group in design.groups)
        if (cluster, groups) != (design.cluster, design.groups):
            yield msg("Make failover between sites automatic."), design.evolve(cluster=cluster, groups=groups)


def _second_servers(design: Design) -> Iterator[tuple[Message, Design]]:
    present = shape_of(design)
    if min(present.primary, present.secondary) == 1:
        shape = Shape(max(present.primary, 2), max(present.secondary, 2), present.witness)
        grown = with_votes(reshape(design, shape))
        texts = SiteText(msg("Give each site at least two servers."), msg("Give each rack at least two servers."))
        has_more_copies = any(new.copies > old.copies for old, new in zip(design.pools, grown.pools, strict=False))
        yield sentences(worded_for(texts, design), msg("Keep four copies.") if has_more_copies else None), grown


def _quorum_changes(design: Design, *, is_single: bool) -> Iterator[tuple[Message, Design]]:
    present = shape_of(design)
    if not design.is_stretched:
        if design.witness is None:
            yield msg("Add a witness."), with_quorum(design, replace(present, witness=WitnessPlace.THIRD))
        return
    is_even = present.primary - present.silent_primary == present.secondary - present.silent_secondary
    voters = min(present.primary, present.secondary)
    even = replace(present, silent_primary=present.primary - voters, silent_secondary=present.secondary - voters)
    if present.witness not in {WitnessPlace.THIRD, WitnessPlace.CLOUD}:
        yield (
            msg("Add a witness at a third site.")
            if is_even
            else msg("Add a witness at a third site, and give both sites equal votes."),
            with_quorum(design, replace(present if is_even else even, witness=WitnessPlace.THIRD)),
        )
    elif is_single and not is_even:
        yield msg("Give both sites equal votes."), with_quorum(design, even)


def _helps(changed: Design, failure: FailureClass, before: WorstCase) -> bool:
    """Whether each of the risky events now ends better than the worst of them did."""
    bar = before.off_count, before.rpo_s, not before.gravest.is_automatic, before.rto_s - _NOTICEABLE_S
    after = (evaluated(changed, event).of_tier(failure.tier) for event, _ in failure.risky)
    return bool(failure.risky) and all(
        (len(effect.left_off), effect.rpo_s, not effect.is_automatic, effect.rto_s) < bar for effect in after
    )


def _addition(design: Design, cause: Cause, *, is_single: bool) -> Message | None:
    """Return the part that is missing against this cause, if one is."""
    has_one_route = len({link.route or link.id for link in design.network_links}) <= 1
    has_one_path = any(independent_paths(links_between(design, arrays)) <= 1 for arrays in pairs_by_arrays(design))
    priorities = {start_priority(design, vm) for vm in design.vms}
    can_prioritise = oldest_era(design) not in eras_before(Era.W2012) and len(priorities) == 1
    additions: tuple[tuple[Cause, bool, Message], ...] = (
        (Cause.SPLIT_BRAIN, has_one_route, msg("Add a second, separate route between the sites.")),
        (Cause.SPLIT_BRAIN, is_single, msg("End the routes on two switches at each site.")),
        (Cause.STALE_COPY, has_one_path and not is_single, msg("Give replication a second, separate path.")),
        (Cause.MEMORY, can_prioritise and not is_single, msg("Give the important VMs a high priority.")),
        (Cause.MEMORY, True, msg("Add memory or a server.")),
    )
    return next((text for against, applies, text in additions if against is cause and applies), None)
