"""Where a design is too small for its workload. Every shortage is a missed target (docs/model/assessment.md).

Nobody types the target "large enough", but every client has it. Memory headroom, vCPUs and disk space after growth have
targets of their own. This module adds the other shortages, such as a link of 1 Gbit/s for writes that need 1.6. So a
variant that Requirements calls too small can never meet every target.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.figures.replication_link import LinkLoad, estimated_rate_text
from designer.analysis.finding import Finding
from designer.analysis.run import RULES
from designer.assessment.available_bandwidth import bandwidth_limit
from designer.assessment.demand import Demand
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, msg, msg_in, sentences
from designer.base.units import rate_text
from designer.editing.quick_fixes.capacity import PART_BY_RULE, SizedPart
from designer.infrastructure.backup.plan import backup_share_text
from designer.infrastructure.two_clusters.sizing import replica_load, replica_writes
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.services import partnered_ids
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine
from designer.planning.sizing.links import is_wan_short, wan_need_mbit
from designer.planning.structure.by_architecture import structure_of
from designer.resilience.evaluation.name_lists import abbreviated_list

PART_BY_TARGET = {
    "headroom": SizedPart.MEMORY,
    "memory-size": SizedPart.MEMORY,
    "vcpu-ratio": SizedPart.CPU,
    "cpu-size": SizedPart.CPU,
    "disk-space": SizedPart.VOLUMES,
    "volumes-size": SizedPart.VOLUMES,
    "bandwidth": SizedPart.LINKS,
    "spare-bandwidth": SizedPart.LINKS,
    "links-size": SizedPart.LINKS,
}
"""The part that is too small if this target is missed."""

_SIZE_TITLES = {
    SizedPart.MEMORY: msg("Memory of the servers"),
    SizedPart.CPU: msg("Cores of the servers"),
    SizedPart.VOLUMES: msg("Storage capacity"),
    SizedPart.LINKS: msg("Link bandwidth"),
}
_RULE_TITLES = {rule.id: rule.title for rule in RULES}
_PATH_LOSS_RULE = "ST18"


class LinkShortage(Struct, frozen=True):
    """A link has less bandwidth than the workload needs. ``is_assumed`` if the need rests on assumed writes."""

    needed_mbit: float
    available_mbit: int
    is_assumed: bool
    consequence: Message
    remedy: Message

    @property
    def needed_text(self) -> Message:
        rate = estimated_rate_text(self.needed_mbit)
        return msg("about {rate}", rate=rate) if self.is_assumed else rate

    @property
    def gap(self) -> Message:
        return msg("needs {needed}, has {available}", needed=self.needed_text, available=rate_text(self.available_mbit))


def link_shortage(design: Design, demand: Demand) -> LinkShortage | None:
    """Return the worst shortage while all paths work. The rules ST16, HR02 and HR03 judge the same figures."""
    if is_wan_short(design):
        wan = replica_load(design)
        is_assumed = replica_writes(design).is_assumed
        remedy = _usual_remedy(is_assumed=is_assumed)
        consequence = sentences(msg("The replicas fall behind."), backup_share_text(design))
        return LinkShortage(wan_need_mbit(design), int(wan.link_mbit), is_assumed, consequence, remedy)
    shortages = []
    for load in demand.links:
        if load.is_short:
            shortages.append(_of_mirror(design, load, load.required_mbit, load.capacity_mbit))
        elif load.far is not None and load.far.is_short:
            shortages.append(_of_mirror(design, load, load.far.required_mbit, load.far.capacity_mbit))
    return max(shortages, key=lambda shortage: shortage.needed_mbit - shortage.available_mbit, default=None)


def shortage_checks(
    design: Design, demand: Demand, findings: Sequence[Finding], checks: Sequence[TargetCheck]
) -> Iterator[TargetCheck]:
    """Yield a missed target for each part that is too small, unless one of the other ``checks`` reports it already.

    ``findings`` are the warnings and errors that are not waived.
    """
    missed = [check for check in checks if check.is_met is False]
    reported = {PART_BY_TARGET[check.id] for check in missed if check.id in PART_BY_TARGET}
    if any(check.effect is not None and check.effect.not_started for check in missed):
        reported.add(SizedPart.MEMORY)

    # Where more is needed than can be had, the links are bound to be too slow, and that is not reported again.
    limit = bandwidth_limit(design, demand)
    if limit is not None and limit.is_exceeded:
        reported.add(SizedPart.LINKS)
    elif link := _link_check(design, demand, findings):
        reported.add(SizedPart.LINKS)
        yield link

    for finding in findings:
        part = PART_BY_RULE.get(finding.rule)
        if part is not None and part not in reported:
            reported.add(part)
            yield _size_check(part, _RULE_TITLES[finding.rule])

    has_missed_site_target = any(check.case is FailureCase.SITE for check in missed)
    if not has_missed_site_target and (vms := vms_without_copy(design)):
        yield _copies_check(vms)


def vms_without_copy(design: Design) -> list[VirtualMachine]:
    """Return the VMs that are not restored from backup, and have neither a place nor a partner at the second site."""
    partnered = partnered_ids(design)
    left_out = structure_of(design).left_out_vms(design)
    return [vm for vm in left_out if not is_from_backup(design, vm) and vm.id not in partnered]


def _usual_remedy(*, is_assumed: bool) -> Message:
    return msg("Measure the writes, or add bandwidth.") if is_assumed else msg("Add bandwidth, or replicate fewer VMs.")


def _of_mirror(design: Design, load: LinkLoad, needed_mbit: float, available_mbit: float) -> LinkShortage:
    consequence = msg("Host I/O is delayed, or replication is suspended.")
    is_assumed = bool(load.assumed_mbit)
    usual = _usual_remedy(is_assumed=is_assumed)
    remedy = bandwidth_remedy(design, load.links, usual, msg("Replicate fewer VMs."))
    return LinkShortage(needed_mbit, int(available_mbit), is_assumed, consequence, remedy)


def _link_check(design: Design, demand: Demand, findings: Sequence[Finding]) -> TargetCheck | None:
    """Return the missed target of a link that is too slow, or None.

    A shortage after a path failure can be accepted with a waiver; one in normal operation cannot.
    """
    if shortage := link_shortage(design, demand):
        return _bandwidth_check("bandwidth", msg("Link bandwidth"), shortage)
    found_links = [finding.subjects for finding in findings if finding.rule == _PATH_LOSS_RULE]
    for load in demand.links:
        if load.links in found_links:
            shortage = _of_mirror(design, load, load.normal_required_mbit, load.surviving_mbit)
            return _bandwidth_check("spare-bandwidth", msg("Link bandwidth after a path failure"), shortage)
    return None


def _bandwidth_check(target_id: str, title: Message, shortage: LinkShortage) -> TargetCheck:
    available = rate_text(shortage.available_mbit)
    return TargetCheck(target_id, title, shortage.needed_text, available, False, msg("the workload"), gap=shortage.gap)


def _size_check(part: SizedPart, rule_title: Message) -> TargetCheck:
    found = msg("“{title}”", title=rule_title)
    target = msg_in("requirement", "sufficient")
    return TargetCheck(f"{part.value}-size", _SIZE_TITLES[part], target, found, False, msg("the workload"), gap=found)


def _copies_check(vms: Sequence[VirtualMachine]) -> TargetCheck:
    names = abbreviated_list(tuple(vm.name for vm in vms))
    lacking = msg("missing for {names}", names=names)
    title = msg("A place at the second site")
    return TargetCheck(
        "copies", title, msg_in("requirement", "required"), lacking, False, msg("the workload"), gap=lacking
    )
