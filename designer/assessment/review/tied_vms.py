"""The causes that tie a VM to its server or its site: it is no clustered role, or its possible owners are too few."""

from designer.analysis.finding import Finding
from designer.analysis.outage_causes import Cause
from designer.assessment.requirement_table.condition_rows import row_judging
from designer.assessment.requirement_table.row import RowId
from designer.assessment.review.cause import OpenFindings, ReviewCause, UnsizedCost
from designer.base.texts import msg, msg_n, sentences
from designer.model.design import Design
from designer.resilience.evaluation.name_lists import named

_OWNERS_RULE = "CL10"


def owners_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings about VMs whose possible owners are all at one site.

    Such a VM also stays off if that site's array fails, because it may not follow its disks to the other site.
    """
    main = findings.take(_OWNERS_RULE)
    if not main:
        return None
    vm_ids = _vms_of(today, *main)
    further = findings.take_if(
        lambda found: found.outage_cause is Cause.NO_OWNER and set(vm_ids).issuperset(_vms_of(today, found))
    )
    vms, count = named(today, vm_ids), len(vm_ids)
    explanation = msg_n(
        "The cluster may run {vms} only on the servers of one site, its possible owners. If that site is lost, it "
        "stays off.",
        "The cluster may run each of {vms} only on the servers of one site, its possible owners. If that site is "
        "lost, they stay off.",
        count,
        vms=vms,
    )
    return ReviewCause(
        "owners",
        msg_n("{n} VM may not leave its site", "{n} VMs may not leave their site", count),
        explanation,
        main[0].remedy,
        UnsizedCost.NO_PURCHASE,
        is_serious=True,
        findings=(*main, *further),
        row_ids=tuple(dict.fromkeys((RowId.SITE, *_rows_of(today, further)))),
    )


def not_clustered_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings about VMs that are no clustered roles, whichever failure stops them."""
    taken = findings.take_if(lambda found: found.outage_cause is Cause.NOT_CLUSTERED)
    if not taken:
        return None
    vm_ids = _vms_of(today, *taken)
    vms, count = named(today, vm_ids), len(vm_ids)
    explanation = msg_n(
        "If its server fails, {vms} stays off, because the cluster restarts only clustered roles.",
        "If their server fails, {vms} stay off, because the cluster restarts only clustered roles.",
        count,
        vms=vms,
    )
    remedy = msg_n("Make {vms} a clustered role.", "Make {vms} clustered roles.", count, vms=vms)
    if on_local_disks := [vm_id for vm_id in vm_ids if not today.vm(vm_id).luns]:
        move = msg("Move the disks of {vms} to a volume of the cluster.", vms=named(today, on_local_disks))
        remedy = sentences(move, remedy)
    return ReviewCause(
        "not-clustered",
        msg_n("{n} VM is not clustered", "{n} VMs are not clustered", count),
        explanation,
        remedy,
        UnsizedCost.NOT_ESTIMATED if on_local_disks else UnsizedCost.NO_PURCHASE,
        is_serious=True,
        findings=taken,
        row_ids=_rows_of(today, taken),
    )


def _vms_of(today: Design, *findings: Finding) -> list[str]:
    """Return the VMs that the findings name, directly or by their roles, in the design's order."""
    subjects = {subject for finding in findings for subject in finding.subjects}
    subjects |= {group.vm for group in today.groups if group.id in subjects}
    return [vm.id for vm in today.vms if vm.id in subjects]


def _rows_of(today: Design, findings: tuple[Finding, ...]) -> tuple[str, ...]:
    return tuple(filter(None, (row_judging(today, finding) for finding in findings)))
