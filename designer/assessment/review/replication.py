"""The causes of lost data: volumes without a second copy, and copies that lag behind."""

from designer.analysis.finding import Finding, Severity
from designer.analysis.lookups import ids, pairs
from designer.analysis.outage_causes import Cause
from designer.analysis.run import RULES
from designer.analysis.tier_findings import wants_automatic_failover
from designer.assessment.requirement_table.row import RowId
from designer.assessment.review.cause import OpenFindings, Purchase, ReviewCause, UnsizedCost
from designer.base.texts import msg, msg_n, sentences
from designer.base.units import capacity_text
from designer.editing.support.lookups import with_element
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.model.unknowns import DECIDE_REPLICATION, unknowns_of
from designer.planning.sizing.array_need import needed_gib
from designer.resilience.evaluation.name_lists import named

NO_COPY_RULE = "ST05"
_LIMITS_OF_SYNCHRONOUS = ("ST13", "ST14")


def no_copy_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings about volumes that exist at only one of two sites."""
    unmirrored = {lun.id for lun in today.luns if lun.r2 is None}
    taken = findings.take_if(lambda found: found.rule == NO_COPY_RULE and not unmirrored.isdisjoint(found.subjects))
    if not taken:
        return None
    subjects = {subject for finding in taken for subject in finding.subjects}
    luns = [lun for lun in today.luns if lun.id in subjects]
    vm_ids = ids(vm for vm in today.vms if vm.id in subjects)
    volumes = named(today, ids(luns))
    effect = msg_n(
        "{vms} stays off if the site with its disks is lost. Its data must then be restored from a backup.",
        "{vms} stay off if the site with their disks is lost. Their data must then be restored from a backup.",
        len(vm_ids),
        vms=named(today, vm_ids),
    )
    found = msg_n("{volumes} exists at only one site.", "{volumes} exist at only one site.", len(luns), volumes=volumes)
    remedy = msg(
        "Replicate {volumes}, which needs {size} at the other site.",
        volumes=volumes,
        size=capacity_text(sum(lun.r1.size_gib for lun in luns)),
    )
    further = findings.take_if(
        lambda found: found.outage_cause is Cause.NO_STORAGE and not subjects.isdisjoint(found.subjects)
    )
    return ReviewCause(
        "no-copy",
        msg_n("{volumes} is not replicated", "{volumes} are not replicated", len(luns), volumes=volumes),
        sentences(found, effect),
        remedy,
        _space_for_copies(today, luns),
        is_serious=True,
        effect=effect,
        findings=(*taken, *further),
        row_ids=(RowId.SITE, RowId.COMPONENT),
    )


def lagging_copy_cause(today: Design, findings: OpenFindings) -> ReviewCause | None:
    """Take the findings about asynchronous volumes.

    No rule reports them while another obstacle, such as lost quorum, stops the failover first. They are a cause all
    the same, if the failover is to be automatic.
    """
    if not DECIDE_REPLICATION.isdisjoint(unknowns_of(today)):
        return None
    protected = [vm for vm in today.vms if not is_from_backup(today, vm)]
    used = {lun_id for vm in protected for lun_id in vm.luns}
    luns = [lun for lun in pairs(today) if lun.mode is ReplicationMode.ASYNC and lun.id in used]
    if not luns:
        return None
    taken = findings.take_if(_is_about_lag)
    if not taken and (any(map(_is_about_lag, findings.accepted)) or not wants_automatic_failover(today)):
        return None

    lun_ids = ids(luns)
    volumes = named(today, lun_ids)
    vm_ids = ids(vm for vm in protected if not set(lun_ids).isdisjoint(vm.luns))
    effect = msg_n(
        "If its site is lost, {vms} waits for an administrator and loses its latest writes.",
        "If their site is lost, {vms} wait for an administrator and lose their latest writes.",
        len(vm_ids),
        vms=named(today, vm_ids),
    )
    found = msg("The second copy of {volumes} always lags behind the first.", volumes=volumes)
    remedy = msg("Switch {volumes} to synchronous replication.", volumes=volumes)
    if _is_too_far_for_synchronous(today, luns):
        remedy = msg("The sites are too far apart for synchronous replication. Rehearse the manual failover.")
    title = msg_n(
        "{volumes} is replicated asynchronously", "{volumes} are replicated asynchronously", len(luns), volumes=volumes
    )
    return ReviewCause(
        "lagging-copy",
        title,
        sentences(found, effect),
        remedy,
        UnsizedCost.NO_PURCHASE,
        is_serious=True,
        effect=effect,
        findings=taken,
        row_ids=(RowId.SITE, RowId.COMPONENT),
    )


def _is_about_lag(finding: Finding) -> bool:
    return finding.rule == "ST12" or finding.outage_cause is Cause.STALE_COPY


def _is_too_far_for_synchronous(today: Design, luns: list[LunPair]) -> bool:
    tried = with_element(today, *(lun.evolve(mode=ReplicationMode.SYNC) for lun in luns))
    found = (finding for rule in RULES if rule.id in _LIMITS_OF_SYNCHRONOUS for finding in rule.findings(tried))
    return any(finding.severity is Severity.ERROR for finding in found)


def _space_for_copies(today: Design, luns: list[LunPair]) -> Purchase | UnsizedCost:
    """Size the space on the other array. One whose capacity nobody has entered is taken to be full."""
    if len(today.arrays) != 2 or any(today.find(lun.r1.array) not in today.arrays for lun in luns):
        return UnsizedCost.NOT_ESTIMATED
    before, after = [], []
    for array in today.arrays:
        added_gib = sum(lun.r1.size_gib for lun in luns if lun.r1.array != array.id)
        used_gib = needed_gib(today, array)
        capacity_gib = array.usable_gib or used_gib or 1
        if added_gib and used_gib + added_gib > capacity_gib:
            before.append(array.evolve(usable_gib=capacity_gib))
            after.append(array.evolve(usable_gib=used_gib + added_gib))
    if not after:
        return UnsizedCost.NO_PURCHASE
    may_have_room = any(today.array(array.id).usable_gib is None for array in after)
    return Purchase(with_element(today, *before), with_element(today, *after), may_be_needless=may_have_room)
