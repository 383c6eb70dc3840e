"""Single failures that no cluster at one site survives: its site, its array, and whatever stops a single host.

They follow from the choice of design, so they are findings only where they miss a target.
"""

from collections.abc import Iterable, Iterator

from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Observation
from designer.analysis.single_verdicts import single_failures
from designer.base.texts import Message, msg, msg_n
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.policy import FailureCase
from designer.model.site import Site
from designer.replica.clusters import clusters_of, each_cluster, is_single_host
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.single_failures import failing_elements, left_down


def unsurvivable(design: Design) -> tuple[Element, ...]:
    """Return the elements whose failure the production cluster is not built to survive; none if it is stretched."""
    if design.is_stretched or not design.vms:
        return ()
    cluster = each_cluster(design)[0]
    sites = {node.site for node in cluster.nodes}
    if len(sites) > 1:
        return ()
    return tuple(
        design.by_id[element.id]
        for element in failing_elements(cluster)
        if is_single_host(cluster) or isinstance(element, Array) or element.id in sites
    )


def missed_recovery(
    design: Design, elements: Iterable[Element], severity: Severity = Severity.WARNING
) -> Iterator[Observation]:
    """Report the failures whose recovery misses a target. A replica that cannot start is left to the HR rules."""
    failed, stopped = list[str](), set[str]()
    replicated = set(ids(clusters_of(design).replicated)) if design.replica else set()
    for failure in single_failures(design, (element for element in elements if _misses_target(design, element))):
        down = left_down(failure.verdict)
        if vms := {vm.vm for vm in down if design.replica is None or (vm.started and vm.vm in replicated)}:
            failed.append(failure.element.id)
            stopped |= vms
    if failed:
        vm_ids = ids(vm for vm in design.vms if vm.id in stopped)
        yield Observation((*failed, *vm_ids), _outage_text(design, failed, vm_ids), _remedy(design), severity=severity)


def _misses_target(design: Design, element: Element) -> bool:
    """A manual failover misses only the demand for automatic recovery; waiting for a repair misses every target."""
    case = FailureCase.SITE if isinstance(element, Site | Array) else FailureCase.COMPONENT
    targets = design.cluster.recovery_targets(case)
    return targets.is_automatic or (design.replica is None and targets.rto_s is not None)


def _outage_text(design: Design, failed: list[str], vm_ids: tuple[str, ...]) -> Message:
    elements, vms = named(design, failed), named(design, vm_ids)
    if design.replica is None:
        return msg_n(
            "A failure of {elements} stops {vms} until repair, which misses the recovery target.",
            "A failure of any one of {elements} stops {vms} until repair, which misses the recovery target.",
            len(failed),
            elements=elements,
            vms=vms,
        )
    return msg_n(
        "After a failure of {elements}, an administrator must fail over {vms}. The target is automatic recovery.",
        "After a failure of any one of {elements}, an administrator must fail over {vms}. The target is automatic "
        "recovery.",
        len(failed),
        elements=elements,
        vms=vms,
    )


def _remedy(design: Design) -> Message:
    if design.replica is None:
        return msg("Plan to restore from backup and accept the risk, or change the targets.")
    return msg("Allow manual recovery in the targets; Hyper-V Replica never fails over automatically.")
