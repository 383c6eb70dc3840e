"""Rules that report what the evaluator finds after each single failure, whatever the cause (docs/model/failures.md).

They are silent about a cause that a specific rule of at least the same severity already reports.
"""

from collections.abc import Callable, Iterable, Iterator
from copy import replace
from functools import cache

from msgspec import Struct

from designer.analysis.by_architecture import analysis_of
from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.restores import restore_after
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.outage_causes import Cause, cause_of, remedy_for
from designer.analysis.rule import Observation, Rule
from designer.analysis.rules import (
    active_active,
    cluster,
    groups,
    hosts,
    links,
    membership,
    memory,
    pairs,
    products,
    quorum,
)
from designer.analysis.single_verdicts import SingleFailure, failure_case, route_failures, single_failures
from designer.analysis.takeovers import takeovers_in
from designer.analysis.tier_findings import judged_groups, of_group
from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n, sentences
from designer.infrastructure.topology.carriers import cable_routes
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, WitnessPath
from designer.model.node import Node
from designer.model.policy import RecoveryTargets
from designer.model.reference.limits import Standing
from designer.model.services import services_of
from designer.model.tiers import tier_groups, tier_targets
from designer.planning.storage_choice import is_unstretched
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.single_failures import does_harm, failing_elements, left_down, losing_writes
from designer.resilience.evaluation.summary import Verdict
from designer.resilience.failover.planned_off import off_as_planned

_SPECIFIC_RULES = {
    Cause.QUORUM: ("QU01", "QU02", "QU03", "QU04", "QU08", "QU20"),
    Cause.MEMORY: ("ME01",),
    Cause.PROCESSORS: ("ME12",),
    Cause.VERSION: ("ME12",),
    Cause.NO_OWNER: ("CL10",),
    Cause.DOMINO: ("ST19",),
    Cause.NO_STORAGE: ("ST05",),
    Cause.NO_COPY: ("ST17",),
    Cause.STALE_COPY: ("ST12", "ST33"),
    Cause.SUSPENDED: ("ST29", "ST40"),
    Cause.MANUAL_FAILOVER: ("CL07", "CL08", "ST34"),
}
_MAY_BE_INTENDED = {Cause.NOT_CLUSTERED, Cause.DOMINO, Cause.STALE_COPY, Cause.MANUAL_FAILOVER}
_RULE_BY_ID = {
    rule.id: rule
    for module in (active_active, cluster, groups, hosts, links, membership, memory, pairs, products, quorum)
    for rule in module.RULES
}


class _Harm(Struct, frozen=True):
    """The failures that harm VMs for one cause. ``explanation`` is the evaluator's, for the first of them.

    ``failed`` names the ``count`` failures. Those of cable routes have the routes' links as their ``elements``.
    """

    cause: Cause
    failed: tuple[Message | str, ...]
    count: int
    elements: tuple[str, ...]
    vms: tuple[str, ...]
    explanation: Message


def outage_after_node_failure(design: Design) -> Iterator[Observation]:
    """SF01: after the failure of any one node, every VM must restart without an administrator or a repair.

    Where a single host is the chosen design, it is a warning. Either way it needs a target that is missed.
    """
    failures = (failure for failure in _failures(design) if isinstance(failure.element, Node))
    yield from _outages(design, failures, Severity.ERROR)
    nodes = (element for element in analysis_of(design).unsurvivable() if isinstance(element, Node))
    yield from _missed_recovery(design, nodes, Severity.WARNING if is_unstretched(design) else Severity.ERROR)


def outage_after_other_failure(design: Design) -> Iterator[Observation]:
    """SF02: one failed site, array, link, witness or mediator should not leave VMs down.

    A race for the witness is judged by its worse ending. Unless the cluster is stretched, the loss of its site or
    array is reported only if it misses a target.
    """
    failures = (failure for failure in _failures(design) if not isinstance(failure.element, Node))
    yield from _outages(design, failures, Severity.WARNING)
    others = (element for element in analysis_of(design).unsurvivable() if not isinstance(element, Node))
    yield from _missed_recovery(design, others, Severity.WARNING)


def writes_lost_after_failure(design: Design) -> Iterator[Observation]:
    """SF03: VMs that recover automatically from a single failure should keep every acknowledged write."""
    for harm in _harms(design, _failures(design), _restarted_with_loss, Severity.WARNING):
        lost = msg_n(
            "A failure of {elements} can lose acknowledged writes of {vms}.",
            "A failure of any one of {elements} can lose acknowledged writes of {vms}.",
            harm.count,
            elements=harm.failed,
            vms=named(design, harm.vms),
        )
        yield _observation(design, harm, sentences(lost, harm.explanation))


def _outages(design: Design, failures: Iterable[SingleFailure], severity: Severity) -> Iterator[Observation]:
    for harm in _harms(design, failures, left_down, severity):
        outage = msg_n(
            "A failure of {elements} stops {vms}, with no automatic recovery.",
            "A failure of any one of {elements} causes an outage with no automatic recovery; it can affect {vms}.",
            harm.count,
            elements=harm.failed,
            vms=named(design, harm.vms),
        )
        yield _observation(design, harm, sentences(outage, harm.explanation))


def _missed_recovery(design: Design, elements: Iterable[Element], severity: Severity) -> Iterator[Observation]:
    """Failures that follow from the choice of architecture are findings only where they miss a target."""
    analysis, failures = analysis_of(design), tuple(single_failures(design, elements))
    for group in judged_groups(design):
        own, failed, stopped = set(ids(group.vms)), list[str](), set[str]()
        for failure in failures:
            targets = tier_targets(design, group.tier, failure_case(failure.element))
            if targets and (vms := own & analysis.late_vms(targets, _not_restored(design, failure, targets))):
                failed.append(failure.element.id)
                stopped |= vms
        if failed:
            vm_ids = ids(vm for vm in group.vms if vm.id in stopped)
            text = of_group(design, group, analysis.late_text(failed, vm_ids))
            yield Observation((*failed, *vm_ids), text, analysis.late_remedy(), severity)


def _not_restored(design: Design, failure: SingleFailure, targets: RecoveryTargets) -> list[VmVerdict]:
    """Return the VMs that are left down. Where recovery may be manual, the backup rules judge those that need it."""
    restore = None if targets.is_automatic else restore_after(design, failure.verdict)
    restored = set(restore.vms) if restore else set()
    return [vm for vm in left_down(failure.verdict) if vm.vm not in restored]


def _observation(design: Design, harm: _Harm, message: Message) -> Observation:
    subjects = harm.elements if harm.cause is Cause.QUORUM else (*harm.elements, *harm.vms)
    waiver = msg("If this is intended, accept the risk.") if harm.cause in _MAY_BE_INTENDED else None
    return Observation(subjects, message, sentences(remedy_for(harm.cause, design), waiver), outage_cause=harm.cause)


def _restarted_with_loss(verdict: Verdict) -> tuple[VmVerdict, ...]:
    down = {vm.vm for vm in left_down(verdict)}
    return tuple(vm for vm in losing_writes(verdict) if vm.vm not in down and not vm.never_ran)


@memoize(same=is_same_to_rules)
def _failures(design: Design) -> tuple[SingleFailure, ...]:
    """Evaluate the single failures in the order of the design's elements, and keep those that disturb a VM.

    Of two clusters they are the primary's, whose own verdicts show why it cannot recover.
    """
    own = each_cluster(design)[0]
    failing = set(ids(failing_elements(own))).difference(ids(analysis_of(design).unsurvivable())) if own.vms else set()
    failures = single_failures(own, (element for element in own.elements() if element.id in failing))
    routes = route_failures(own) if own.vms else ()
    return tuple(failure for failure in (*failures, *routes) if failure.verdict.affected)


def _harms(
    design: Design,
    failures: Iterable[SingleFailure],
    harmed: Callable[[Verdict], tuple[VmVerdict, ...]],
    severity: Severity,
) -> Iterator[_Harm]:
    """Group the harmed VMs by cause, leaving out those that a specific rule reports."""
    own = each_cluster(design)[0]
    reported = cache(lambda cause: _reported_subjects(own, cause, severity))
    by_cause: dict[tuple[Cause, bool], dict[str, tuple[SingleFailure, list[VmVerdict]]]] = {}
    for failure in failures:
        planned = _spared(design, failure)
        for vm in (vm for vm in harmed(failure.verdict) if vm.vm not in planned):
            cause = cause_of(own, failure.verdict, vm)
            involved = _places(failure.element) if cause is Cause.QUORUM else _parts(design, vm)
            if reported(cause).isdisjoint(involved):
                alike = by_cause.setdefault((cause, bool(failure.route)), {})
                alike.setdefault(failure.route or failure.element.id, (failure, []))[1].append(vm)
    for (cause, are_routes), by_element in by_cause.items():
        first, first_vms = next(iter(by_element.values()))
        vm_ids = {vm.vm for _, vms in by_element.values() for vm in vms}
        explanation = sentences(
            msg("For example, this is what happens if {element} fails.", element=design.name_of(first.element.id))
            if len(by_element) > 1 and not are_routes
            else None,
            _explanation(design, cause, first, tuple(first_vms)),
        )
        harmed_vms = ids(vm for vm in design.vms if vm.id in vm_ids)
        if are_routes:
            names = tuple(msg("cable route {route}", route=name) for name in by_element)
            links = tuple(link_id for name in by_element for link_id in cable_routes(design)[name])
            yield _Harm(cause, names, len(names), links, harmed_vms, explanation)
        else:
            yield _Harm(cause, named(design, by_element), len(by_element), tuple(by_element), harmed_vms, explanation)


def _spared(design: Design, failure: SingleFailure) -> set[str]:
    """Return the VMs that need not survive the failure. Of two clusters, only the verdict of both knows them."""
    if failure.route or not (does_harm(failure.verdict) and (tier_groups(design) or services_of(design))):
        return set()
    verdict = next(single_failures(design, (design.by_id[failure.element.id],))).verdict
    spared = {takeover.member for takeover in takeovers_in(design, verdict)}
    if tier_groups(design):
        spared.update(off_as_planned(design, verdict.after.down, ids(design.vms)), verdict.left_out)
    return spared


def _reported_subjects(design: Design, cause: Cause, severity: Severity) -> frozenset[str]:
    """Return the subjects of the specific findings about this cause that are at least this severe."""
    rules = (_RULE_BY_ID[rule] for rule in _SPECIFIC_RULES.get(cause, ()))
    findings = (finding for rule in rules for finding in rule.findings(design))
    return frozenset(
        subject for finding in findings if finding.severity.rank <= severity.rank for subject in finding.subjects
    )


def _places(element: Element) -> tuple[str, ...]:
    """Return the element and its sites, which is what quorum findings name."""
    if isinstance(element, NetworkLink):
        return element.a, element.b
    return (element.site,) if isinstance(element, Node | WitnessPath) else (element.id,)


def _parts(design: Design, verdict: VmVerdict) -> Iterator[str]:
    """Yield the VM and what it depends on, which is what the other specific findings name."""
    yield verdict.vm
    if verdict.node is not None:
        yield verdict.node
    if (group := design.group_of(verdict.vm)) is not None:
        yield group.id
    for lun in map(design.lun, design.vm(verdict.vm).luns):
        yield from (lun.id, *lun.arrays)
    yield from ids(design.mediators)


def _explanation(design: Design, cause: Cause, failure: SingleFailure, vms: tuple[VmVerdict, ...]) -> Message:
    if design.replica is not None:
        return next(single_failures(design, (design.by_id[failure.element.id],))).verdict.reason
    if cause is Cause.NOT_CLUSTERED:
        return msg("The cluster restarts only VMs that are clustered roles.")
    if cause is Cause.NO_NODE:
        return msg("No server is left.")
    votes = failure.verdict.quorum if cause in {Cause.QUORUM, Cause.SPLIT_BRAIN} else None
    return sentences(
        msg("Either site may reach the witness first. The worse of the two results is described here.")
        if failure.is_race
        else None,
        reason(design, votes, tuple(replace(vm, held_us=0) for vm in vms), unprotected=False),
        failure.verdict.arbitration if cause in {Cause.SUSPENDED, Cause.NO_STORAGE} else None,
    )


RULES: tuple[Rule, ...] = tuple(
    Rule(rule_id, severity, title, check, standing=Standing.JUDGEMENT)
    for rule_id, severity, title, check in (
        ("SF01", Severity.ERROR, msg("Outage after one server failure"), outage_after_node_failure),
        ("SF02", Severity.WARNING, msg("Outage after a single failure"), outage_after_other_failure),
        ("SF03", Severity.WARNING, msg("Data loss after a single failure"), writes_lost_after_failure),
    )
)
