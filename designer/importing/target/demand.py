"""The VMs that the new cluster must run, before they are placed."""

from copy import replace

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.importing.draft import ImportOptions, Line
from designer.importing.inventory import Inventory, Subject
from designer.importing.node_mapping import map_nodes
from designer.importing.selection import hosts_of
from designer.importing.target.named_sites import NO_SITES, NamedSites, named_sites
from designer.importing.workload import build_workload
from designer.model.era import Era
from designer.model.project_data.estate import LeftOutReason
from designer.model.site import SiteRole
from designer.model.workload import ResourceGroup, StartPriority, VirtualMachine
from designer.planning.blueprint import PRIMARY


class WorkloadDemand(Struct, frozen=True):
    """VMs with their disk sizes, and in the same order their groups."""

    vms: tuple[VirtualMachine, ...]
    groups: tuple[ResourceGroup, ...]
    lines: tuple[Line, ...]
    assumptions: tuple[Message, ...]
    host_peak_mib_s: float | None = None
    sites: NamedSites = NO_SITES


def demand_of(estate: Inventory, options: ImportOptions, era: Era) -> WorkloadDemand:
    """Take the VMs off their hosts. Raises ``DesignerError`` if there are none to size for."""
    machines = tuple(replace(machine, host="") for machine in estate.machines)
    homeless, options = replace(estate, hosts=(), machines=machines), replace(options, primary=(), secondary=())
    workload = build_workload(homeless, options, map_nodes(homeless, options, ()), era, own_luns=False)
    if not workload.vms:
        raise DesignerError(
            "sizing-no-vms",
            msg("There is no running VM to size a cluster for. Include powered-off VMs, or keep the existing hosts."),
        )
    vms = tuple(
        vm.evolve(
            disk_gib=lun.r1.size_gib,
            assumed_sizes=vm.assumed_sizes,
            priority=StartPriority.LOW if vm.priority is StartPriority.NONE else vm.priority,
        )
        for vm, lun in zip(workload.vms, workload.luns, strict=True)
    )
    assumptions = list(workload.assumptions)
    if manual := sum(vm.priority is StartPriority.NONE for vm in workload.vms):
        assumptions.append(
            msg_n(
                "{n} VM that is not restarted automatically today gets the start priority Low.",
                "{n} VMs that are not restarted automatically today get the start priority Low.",
                manual,
            )
        )
    if off := sum(options.why_left_out(machine) is LeftOutReason.POWERED_OFF for machine in machines):
        assumptions.append(
            msg_n(
                "{n} powered-off VM is left out, and so are its disks.",
                "{n} powered-off VMs are left out, and so are their disks.",
                off,
            )
        )
    hosts = (Line(Subject.HOST, host.name, reason=msg("replaced by new servers")) for host in hosts_of(estate))
    outcomes = zip(workload.lines, estate.machines, strict=False)
    sites = named_sites({line.element_id: machine for line, machine in outcomes if line.element_id}, estate.hosts)
    roles = {key: SiteRole.PRIMARY if site == PRIMARY else SiteRole.SECONDARY for key, site in sites.homes.items()}
    vms = tuple(vm.evolve(home_site=roles[vm.id]) if vm.id in roles else vm for vm in vms)
    return WorkloadDemand(
        vms, workload.groups, (*hosts, *workload.lines), tuple(assumptions), estate.host_peak_mib_s, sites
    )
