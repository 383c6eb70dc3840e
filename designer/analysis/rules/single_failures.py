"""Rules that report what the evaluator finds after each single failure, whatever the cause (docs/model/failures.md).

They are silent about a cause that a specific rule of at least the same severity already reports.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from enum import Enum, auto
from functools import cache

from designer.analysis.design_cache import cached_ignoring
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids, specimens_of
from designer.analysis.rule import FIGURES, MEMORY, VOTES, Observation, Rule
from designer.analysis.rules import active_active, cluster, groups, links, membership, memory, pairs, products, quorum
from designer.base.record import record
from designer.base.texts import Message, msg, msg_n, sentences
from designer.model.design import Design, Element
from designer.model.link import NetworkLink, WitnessPath
from designer.model.node import Node
from designer.model.reference.limits import Standing
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome, VmVerdict, affected
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.single_failures import SingleFailure, left_down, losing_writes, single_failures
from designer.resilience.evaluation.verdict import Verdict
from designer.resilience.storage.failover_table import DataLoss

_HEEDS = VOTES | MEMORY


class _Cause(Enum):
    NOT_CLUSTERED = auto()
    NO_NODE = auto()
    QUORUM = auto()
    MEMORY = auto()
    NO_OWNER = auto()
    NO_RESTART = auto()
    TIMEOUT = auto()
    DOMINO = auto()
    SHARED_STORAGE = auto()
    NO_STORAGE = auto()
    STALE_COPY = auto()
    SUSPENDED = auto()
    MANUAL_FAILOVER = auto()
    SPLIT_BRAIN = auto()


_SPECIFIC_RULES = {
    _Cause.QUORUM: ("QU01", "QU02", "QU03", "QU04", "QU20"),
    _Cause.MEMORY: ("ME01",),
    _Cause.NO_OWNER: ("CL10",),
    _Cause.DOMINO: ("ST19",),
    _Cause.NO_STORAGE: ("ST05",),
    _Cause.STALE_COPY: ("ST12", "ST17", "ST33"),
    _Cause.SUSPENDED: ("ST29", "ST40"),
    _Cause.MANUAL_FAILOVER: ("CL07", "CL08", "ST34"),
}
_RULE_BY_ID = {
    rule.id: rule
    for module in (active_active, cluster, groups, links, membership, memory, pairs, products, quorum)
    for rule in module.RULES
}


@record
class _Harm:
    """The failures that harm VMs for one cause. ``explanation`` is the evaluator's, for the first of them."""

    cause: _Cause
    elements: tuple[str, ...]
    vms: tuple[str, ...]
    explanation: Message


def outage_after_node_failure(design: Design) -> Iterator[Observation]:
    """SF01: after the failure of any one node, every VM must restart without an administrator or a repair."""
    failures = (failure for failure in _failures(design) if isinstance(failure.element, Node))
    yield from _outages(design, failures, Severity.ERROR)


def outage_after_other_failure(design: Design) -> Iterator[Observation]:
    """SF02: one failed site, array, link, witness or mediator should not leave VMs down.

    A race for the witness is judged by its worse ending.
    """
    failures = (failure for failure in _failures(design) if not isinstance(failure.element, Node))
    yield from _outages(design, failures, Severity.WARNING)


def writes_lost_after_failure(design: Design) -> Iterator[Observation]:
    """SF03: VMs that recover automatically from a single failure should keep every acknowledged write."""
    for harm in _harms(design, _failures(design), _restarted_with_loss, Severity.WARNING):
        lost = msg_n(
            "A failure of {elements} can lose acknowledged writes of {vms}.",
            "A failure of any one of {elements} can lose acknowledged writes of {vms}.",
            len(harm.elements),
            elements=named(design, harm.elements),
            vms=named(design, harm.vms),
        )
        yield _observation(harm, sentences(lost, harm.explanation))


def _outages(design: Design, failures: Iterable[SingleFailure], severity: Severity) -> Iterator[Observation]:
    for harm in _harms(design, failures, left_down, severity):
        outage = msg_n(
            "A failure of {elements} stops {vms}, with no automatic recovery.",
            "A failure of any one of {elements} causes an outage with no automatic recovery; it can affect {vms}.",
            len(harm.elements),
            elements=named(design, harm.elements),
            vms=named(design, harm.vms),
        )
        yield _observation(harm, sentences(outage, harm.explanation))


def _observation(harm: _Harm, message: Message) -> Observation:
    subjects = harm.elements if harm.cause is _Cause.QUORUM else (*harm.elements, *harm.vms)
    return Observation(subjects, message, _remedy(harm.cause))


def _restarted_with_loss(verdict: Verdict) -> tuple[VmVerdict, ...]:
    down = {vm.vm for vm in left_down(verdict)}
    return tuple(vm for vm in losing_writes(verdict) if vm.vm not in down and not vm.never_ran)


@cached_ignoring(*FIGURES - _HEEDS)
def _failures(design: Design) -> tuple[SingleFailure, ...]:
    """Evaluate the single failures that disturb a VM. Where VMs restart depends on memory, so all VMs take part."""
    disturbing = _disturbing(specimens_of(design).design)
    return tuple(single_failures(design, (element for element in design.elements() if element.id in disturbing)))


@cached_ignoring(*FIGURES - VOTES, "name")
def _disturbing(specimens: Design) -> frozenset[str]:
    """Return the elements whose failure disturbs a VM; one VM of each class is enough to tell."""
    if not specimens.vms:
        return frozenset()
    return frozenset(failure.element.id for failure in single_failures(specimens) if affected(failure.verdict.vms))


def _harms(
    design: Design,
    failures: Iterable[SingleFailure],
    harmed: Callable[[Verdict], tuple[VmVerdict, ...]],
    severity: Severity,
) -> Iterator[_Harm]:
    """Group the harmed VMs by cause, leaving out those that a specific rule reports."""
    reported = cache(lambda cause: _reported_subjects(design, cause, severity))
    by_cause: dict[_Cause, dict[str, tuple[SingleFailure, list[VmVerdict]]]] = {}
    for failure in failures:
        for vm in harmed(failure.verdict):
            cause = _cause_of(design, failure.verdict, vm)
            involved = _places(failure.element) if cause is _Cause.QUORUM else _parts(design, vm)
            if reported(cause).isdisjoint(involved):
                by_cause.setdefault(cause, {}).setdefault(failure.element.id, (failure, []))[1].append(vm)
    for cause, by_element in by_cause.items():
        first, first_vms = next(iter(by_element.values()))
        vm_ids = {vm.vm for _, vms in by_element.values() for vm in vms}
        explanation = sentences(
            msg("For example, {element} fails.", element=design.name_of(first.element.id))
            if len(by_element) > 1
            else None,
            _explanation(design, cause, first, tuple(first_vms)),
        )
        yield _Harm(cause, tuple(by_element), ids(vm for vm in design.vms if vm.id in vm_ids), explanation)


def _reported_subjects(design: Design, cause: _Cause, severity: Severity) -> frozenset[str]:
    """Return the subjects of the specific findings about this cause that are at least this severe."""
    findings = (found for rule in _SPECIFIC_RULES.get(cause, ()) for found in _RULE_BY_ID[rule].findings(design))
    return frozenset(
        subject for found in findings if found.severity.rank <= severity.rank for subject in found.subjects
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


def _cause_of(design: Design, verdict: Verdict, vm: VmVerdict) -> _Cause:
    """Return the first obstacle, in the evaluator's order."""
    is_clustered = design.group_of(vm.vm) is not None
    is_stale = vm.data_loss in {DataLoss.SECONDS, DataLoss.SINCE_SUSPEND}
    obstacles = (
        (not is_clustered, _Cause.NOT_CLUSTERED),
        (not verdict.quorum.standings, _Cause.NO_NODE),
        (not verdict.quorum.winners, _Cause.QUORUM),
        (vm.tied, _Cause.NO_OWNER),
        (vm.broken, _Cause.TIMEOUT),
        (vm.halted, _Cause.DOMINO),
        (vm.bound, _Cause.SHARED_STORAGE),
        (vm.outcome is Outcome.O, _Cause.NO_STORAGE),
        (vm.outcome in AUTOMATIC and vm.has_no_room, _Cause.MEMORY),
        (vm.outcome is Outcome.T_SPLIT, _Cause.SPLIT_BRAIN),
        (vm.over_limit or vm.by_settings, _Cause.NO_RESTART),
        (vm.row == "D16", _Cause.SUSPENDED),
        (vm.row in {"D7", "D12"} or (is_stale and vm.outcome in AUTOMATIC), _Cause.STALE_COPY),
    )
    return next((cause for applies, cause in obstacles if applies), _Cause.MANUAL_FAILOVER)


def _explanation(design: Design, cause: _Cause, failure: SingleFailure, vms: tuple[VmVerdict, ...]) -> Message:
    if cause is _Cause.NOT_CLUSTERED:
        return msg("The cluster restarts only VMs that are clustered roles.")
    if cause is _Cause.NO_NODE:
        return msg("No node is left.")
    votes = failure.verdict.quorum if cause in {_Cause.QUORUM, _Cause.SPLIT_BRAIN} else None
    return sentences(
        msg("The sites race for the witness, and this is the worse ending.") if failure.is_race else None,
        reason(design, votes, tuple(replace(vm, held_us=0) for vm in vms), unprotected=False),
        failure.verdict.arbitration if cause in {_Cause.SUSPENDED, _Cause.NO_STORAGE} else None,
    )


def _remedy(cause: _Cause) -> Message:  # noqa: C901, PLR0911, PLR0912 - one return per cause
    match cause:
        case _Cause.NOT_CLUSTERED:
            return msg("Make these VMs clustered roles, or waive this finding if they may stay down.")
        case _Cause.NO_NODE:
            return msg("Add a node at another site.")
        case _Cause.QUORUM:
            return msg(
                "Give every site a path to a voting witness at a third site, and assign the votes so that the "
                "remaining nodes keep a majority."
            )
        case _Cause.MEMORY:
            return msg("Add memory to the nodes that take over, or lower the VMs' startup memory.")
        case _Cause.NO_OWNER:
            return msg("Add possible owners that survive this failure.")
        case _Cause.NO_RESTART:
            return msg("Let these roles start automatically, and allow failover in their threshold and restart action.")
        case _Cause.TIMEOUT:
            return msg("Raise the resource's pending timeout above the time that it needs to come online.")
        case _Cause.DOMINO:
            return msg("Disable domino mode, or waive this finding if an outage is preferred to unmirrored writes.")
        case _Cause.SHARED_STORAGE:
            return msg("Give VMs that share storage the same possible owners, or give each its own LUN.")
        case _Cause.NO_STORAGE:
            return msg(
                "Provide a second node, with a path to a current copy of the storage, that survives this failure."
            )
        case _Cause.STALE_COPY:
            return msg("Replicate synchronously and keep the pairs synchronized, or waive this finding with its RPO.")
        case _Cause.SUSPENDED:
            return msg(
                "Give both arrays their own path to a mediator at a third site, and keep a node with a path to the "
                "preferred array."
            )
        case _Cause.MANUAL_FAILOVER:
            return msg(
                "Make failover between sites automatic, or provide a node with enough memory at the same site. If "
                "manual failover is intended, waive this finding."
            )
        case _Cause.SPLIT_BRAIN:
            return msg("Add an inter-site LAN link over a diverse route, so that one failure cannot split the cluster.")


RULES: tuple[Rule, ...] = tuple(
    Rule(rule_id, severity, title, check, standing=Standing.JUDGEMENT, heeds=_HEEDS)
    for rule_id, severity, title, check in (
        ("SF01", Severity.ERROR, msg("Outage after one node failure"), outage_after_node_failure),
        ("SF02", Severity.WARNING, msg("Outage after another single failure"), outage_after_other_failure),
        ("SF03", Severity.WARNING, msg("Data loss after a single failure"), writes_lost_after_failure),
    )
)
