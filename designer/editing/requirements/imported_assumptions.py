"""Decide which of an import's assumptions still hold for a variant.

An import stores its assumptions as sentences in the project's register, such as "The file share witness is at a third
site." The architect then corrects the design, and makes variants that differ from it. So each sentence that describes
the design has a condition here, and is shown only for the variants that meet it. The entry itself stays in the project,
because it applies again if the witness is moved back.

A sentence on how the file was read has no condition, and nor has one that the architect has written or reworded.
"""

import re
from collections.abc import Callable, Sequence
from functools import partial

from designer.base.texts import ENGLISH
from designer.base.units import memory_text
from designer.editing.requirements.first_sizing import superseded_remarks
from designer.editing.requirements.imported_texts import english_wordings, is_source
from designer.editing.support.imported_description import is_as_imported
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import facts
from designer.model.labels.role_texts import unknown_guests_text
from designer.model.link import NetworkLink, Rdma, ReplicationLink
from designer.model.node import computer_name
from designer.model.policy import EnablerProduct
from designer.model.project import Project
from designer.model.project_data.register import RegisterEntry, RegisterKind
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.model.witness import WitnessKind
from designer.model.workload import MemoryKind, SizeKind, StartPriority, VirtualMachine
from designer.planning.blueprint import PRIMARY, SECONDARY

_Match = re.Match[str]
_Condition = Callable[[Design, _Match], bool]


def entries_for(project: Project, design: Design) -> tuple[RegisterEntry, ...]:
    """Return the entries of the registers, without the imported assumptions that do not hold for this variant."""
    english = english_wordings(project)
    is_added_later = not is_as_imported(design) and any(map(is_as_imported, project.designs))
    has_imported_hosts = design.changes_today or not is_added_later
    superseded = superseded_remarks(project, design)

    entries = []
    for entry in project.registers:
        is_imported = entry.kind is RegisterKind.ASSUMPTION and entry.reason and is_source(entry.reason)
        wording = english.get(entry.text, "") if is_imported else ""
        if entry not in superseded and _holds(wording, design, has_imported_hosts=has_imported_hosts):
            entries.append(entry)
    return tuple(entries)


def entries_in_use(project: Project) -> tuple[RegisterEntry, ...]:
    """Return the entries that hold for any variant, and those that the architect has given an owner or a status."""
    if not project.designs:
        return project.registers
    holding_ids = {entry.id for design in project.designs for entry in entries_for(project, design)}
    return tuple(entry for entry in project.registers if entry.id in holding_ids or entry.owner or entry.status)


def _holds(wording: str, design: Design, *, has_imported_hosts: bool) -> bool:
    for pattern, condition in _ABOUT_IMPORTED_CLUSTER.items():
        if found := re.match(pattern, wording):
            return has_imported_hosts and condition(design, found)
    for pattern, condition in _ABOUT_ANY_VARIANT.items():
        if found := re.match(pattern, wording):
            return condition(design, found)
    return True


def _count(found: _Match) -> int:
    return int(found["count"].replace(",", ""))


def _has_share_at_third_site(design: Design, _found: _Match) -> bool:
    witness = design.witness
    if witness is None or witness.kind is not WitnessKind.FILE_SHARE or witness.hosted_by or witness.site is None:
        return False
    return design.site(witness.site).role is SiteRole.THIRD


def _has_hosts_at_imported_sites(design: Design, _found: _Match) -> bool:
    """Whether no host has changed its site. A node keeps the id, such as ``p3``, that it got at its first one."""
    first_sites = {"p": PRIMARY, "s": SECONDARY}
    return all(node.site == first_sites.get(node.id[0], node.site) for node in design.nodes)


def _has_default_storage_and_links(design: Design, _found: _Match) -> bool:
    has_default_product = design.cluster.enabler.product is not EnablerProduct.NONE or not design.arrays
    is_synchronous = all(lun.mode is ReplicationMode.SYNC for lun in design.luns)
    has_entered_capacity = any(array.usable_gib is not None for array in design.arrays)
    return has_default_product and is_synchronous and not has_entered_capacity and _has_default_links(design, _found)


def _has_default_links(design: Design, _found: _Match) -> bool:
    links: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *design.replication_links)
    return all({ValueKind.BANDWIDTH, ValueKind.LATENCY}.isdisjoint(link.set_values) for link in links)


def _has_two_fibre_channel_paths(design: Design, _found: _Match) -> bool:
    hosts = (design.node(link.node) for link in design.san_links)
    has_two = all(node.hbas == design.site(node.site).fabrics == 2 for node in hosts)
    return bool(design.arrays) and not design.uses_iscsi and has_two


def _has_only_replicated_vms(design: Design, _found: _Match) -> bool:
    return all(design.lun(lun_id).r2 is not None for vm in design.vms for lun_id in vm.luns)


def _has_only_synchronous_mirrors(design: Design, _found: _Match) -> bool:
    luns = [design.lun(lun_id) for vm in design.vms for lun_id in vm.luns]
    return all(lun.r2 is not None and lun.mode is ReplicationMode.SYNC for lun in luns)


def _lacks_mediator(design: Design, _found: _Match) -> bool:
    return design.mediator is None and not design.cluster.metro_witness


def _has_own_replicated_luns(design: Design, _found: _Match) -> bool:
    used_ids = set()
    for vm in design.vms:
        if len(vm.luns) != 1 or vm.luns[0] in used_ids:
            return False
        lun = design.lun(vm.luns[0])
        if lun.r2 is None or vm.disk_gib not in {None, 0, lun.r1.size_gib}:
            return False
        used_ids.add(lun.id)
    return True


def _runs_system(design: Design, found: _Match) -> bool:
    return all(ENGLISH.render(facts(node.os).label) == found["system"] for node in design.nodes)


def _has_nodes_of_assumed_memory(design: Design, found: _Match) -> bool:
    sizes = (ENGLISH.render(memory_text(node.memory_mib)).replace("\u00a0", " ") for node in design.nodes)
    return found["memory"] in sizes


def _has_hosts_of_unknown_size(design: Design, found: _Match) -> bool:
    unknown_names = {computer_name(node.name) for node in design.nodes if node.assumed_sizes}
    return unknown_names.issuperset(map(computer_name, _names_in(found["hosts"])))


def _has_nodes_widened_for_vm(design: Design, found: _Match) -> bool:
    """Whether a node has just enough cores for that VM, as the import gave it."""
    vcpus = _count(found)
    if vcpus != max((vm.vcpus for vm in design.vms), default=0):
        return False
    return any(0 <= node.logical_processors - vcpus < node.sockets * node.threads_per_core for node in design.nodes)


def _has_planned_nodes_at_both_sites(design: Design, found: _Match) -> bool:
    return design.node_count(SiteRole.PRIMARY) == design.node_count(SiteRole.SECONDARY) == _count(found)


def _has_planned_copies_of_largest_host(design: Design, found: _Match) -> bool:
    largest_mib = max((node.memory_mib for node in design.nodes), default=0)
    for site in design.sites:
        if [node.memory_mib for node in design.nodes_in(site.id)] == [largest_mib] * _count(found):
            return True
    return False


def _has_pool_copies(design: Design, found: _Match) -> bool:
    return any(pool.copies == _count(found) for pool in design.pool_by_node.values())


def _has_assumed_pool_reserve(design: Design, found: _Match) -> bool:
    reserves_mib = [node.pool_reserve_mib for node in design.nodes if node.reserve_mib is None]
    reserve = ENGLISH.render(memory_text(max(reserves_mib, default=0))).replace("\u00a0", " ")
    return bool(design.pool_by_node) and reserve == found["memory"]


def _has_unknown_guests(design: Design, found: _Match) -> bool:
    current = unknown_guests_text(design.vms)
    return current is not None and ENGLISH.render(current).split()[0] == found["count"]


def _has_vms_at_both_sites(design: Design, _found: _Match) -> bool:
    return len({design.node(vm.node).site for vm in design.vms}) > 1


def _has_low_priorities(design: Design, found: _Match) -> bool:
    return sum(vm.priority is StartPriority.LOW for vm in design.vms) >= _count(found)


def _has_guessed_tier_order(design: Design, found: _Match) -> bool:
    return _names_in(found["tiers"]) == [tier.name for tier in design.cluster.requirements.tiers]


def _has_measured_writes(design: Design, _found: _Match) -> bool:
    return any(vm.measured_write_mib_s is not None and vm.write_mib_s is None for vm in design.vms)


def _has_estimated_demand(design: Design, _found: _Match) -> bool:
    return any(vm.memory.kind is not MemoryKind.DYNAMIC and vm.memory.demand_mib is not None for vm in design.vms)


def _lacks_demand(vm: VirtualMachine) -> bool:
    return vm.memory.kind is MemoryKind.DYNAMIC and vm.memory.demand_mib is None


def _has_estimated_maximum(vm: VirtualMachine) -> bool:
    memory = vm.memory
    if memory.kind is not MemoryKind.DYNAMIC or memory.demand_mib is None or memory.maximum_mib is None:
        return False
    return abs(memory.maximum_mib - 1.2 * memory.demand_mib) <= 1


def _all_named_vms(is_true_of: Callable[[VirtualMachine], bool], design: Design, found: _Match) -> bool:
    """Whether the statement is true of each VM in a list such as "SQL01, SQL02, and 3 more"."""
    true_names = {vm.name for vm in design.vms if is_true_of(vm)}
    names = _names_in(found["vms"])
    further_count = 0
    if more := re.fullmatch(r"(?P<count>[\d,]+) more", names[-1]):
        names, further_count = names[:-1], _count(more)
    # A VM's own name may contain the "and" at which the list was split.
    name_parts = {part for name in true_names for part in _names_in(name)}
    is_complete = not further_count or len(true_names) >= len(names) + further_count
    return is_complete and name_parts.issuperset(names)


def _names_in(listing: str) -> Sequence[str]:
    return re.split(r", and |, | and ", listing)


_ABOUT_IMPORTED_CLUSTER: dict[str, _Condition] = {
    r"(Hosts are assigned to sites|[\d,]+ hosts? outside the two largest groups)": _has_hosts_at_imported_sites,
    r"Unless the inventory specifies them, arrays": _has_default_storage_and_links,
    r"The networks and the links between the sites are those of a new design": _has_default_links,
    r"The inventory does not describe the volumes, .* a copy at each site": _has_only_replicated_vms,
    r"Windows cannot see which volumes are replicated": _has_only_replicated_vms,
    r"Each host is assumed to reach its array through two": _has_two_fibre_channel_paths,
    r"The hosts use iSCSI, which": lambda design, _: not design.uses_iscsi,
    r"RDMA is enabled, but": lambda design, _: all(network.rdma is Rdma.NONE for network in design.networks),
    r"Windows cannot see the links between the sites": _has_default_links,
    r"The inventory does not describe the volumes,": _has_only_synchronous_mirrors,
    r"The inventory does not say whether the arrays have a mediator,": _lacks_mediator,
    r"Each VM has one dedicated LUN,": _has_own_replicated_luns,
    r"(Server|Node)s run (?P<system>.+)\.$": _runs_system,
    r"(Server|Node)s of unknown size have (?P<memory>[^:]+):": _has_nodes_of_assumed_memory,
    r"(Server|Node)s with unknown CPUs .*\((?P<count>[\d,]+) vCPUs\)": _has_nodes_widened_for_vm,
    r"The inventory lists no hosts; (?P<count>\d+) (server|node)s": _has_planned_nodes_at_both_sites,
    r"The inventory has no host for one of the sites; .*?(?P<count>\d+) \w": _has_planned_copies_of_largest_host,
    r"The collector got no answer from (?P<hosts>.+), so their hardware is unknown": _has_hosts_of_unknown_size,
    r"The cluster uses Storage Spaces Direct, but": lambda design, _: not design.pool_by_node,
    r"The pool's drives and CSVs are sized for the VMs, with (?P<count>\d+) copies": _has_pool_copies,
}
"""The sentences on the cluster that an import has built of the listed hosts, by their beginnings in English.

Projects of 2.0.0 and earlier have stored them with the word "node".
"""

_VMS = r".*: (?P<vms>.+)\.$"
_ABOUT_ANY_VARIANT: dict[str, _Condition] = {
    r"The file share witness is at a third site": _has_share_at_third_site,
    r"Storage Spaces Direct is assumed to take (?P<memory>.+) on each ": _has_assumed_pool_reserve,
    r"During a live migration, each VM changes (?P<count>\d+) MiB": lambda design, found: all(
        vm.dirty_mib_s == _count(found) for vm in design.vms
    ),
    r"(?P<count>[\d,]+) VMs? ha(s|ve) no recognised guest OS": _has_unknown_guests,
    r"(The VMs stay at the two sites|The inventory names \d+ sites)": _has_vms_at_both_sites,
    r"(?P<count>[\d,]+) VMs? that (is|are) not restarted automatically": _has_low_priorities,
    r".*The start order of the tiers is a guess: (?P<tiers>.+)\. Put": _has_guessed_tier_order,
    r"The inventory's write rates are taken as averages": _has_measured_writes,
    r"Memory demand and minimum memory are estimated": _has_estimated_demand,
    r"VMs with unknown memory" + _VMS: partial(_all_named_vms, lambda vm: SizeKind.MEMORY in vm.assumed_sizes),
    r"VMs with an unknown CPU count" + _VMS: partial(_all_named_vms, lambda vm: SizeKind.VCPUS in vm.assumed_sizes),
    r"VMs with unknown disk sizes" + _VMS: partial(_all_named_vms, lambda vm: SizeKind.DISK in vm.assumed_sizes),
    r"VMs with Dynamic Memory whose demand is unknown" + _VMS: partial(_all_named_vms, _lacks_demand),
    r"VMs whose maximum memory is unknown" + _VMS: partial(_all_named_vms, _has_estimated_maximum),
    r"These VMs are on none of the cluster's volumes" + _VMS: partial(_all_named_vms, lambda vm: not vm.luns),
    r"(Suspended VMs are|VMs that are now powered off)" + _VMS: partial(_all_named_vms, lambda _: True),
}
"""The sentences on the workload and on parts that any variant may have."""
