"""Where Windows moves a VM because of its CSV (docs/model/failures.md).

From Windows Server 2016 on, a cluster over two sites knows the site of each node. Within minutes it migrates a running
VM to the site that owns the VM's CSV, whatever the preferred site (S46, S140). A VM at the secondary site on a CSV
that the primary owns therefore does not stay there, even if both arrays can write to the CSV.

Generating, drawing, the rules and the runbook all ask this module, so that VMs run where they were judged.
"""

from collections.abc import Mapping
from operator import is_

from designer.base.memoize import memoize
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.racks import is_site_aware
from designer.model.design import Design
from designer.model.workload import VirtualMachine

SOURCES = ("S46", "S140")


@memoize(same=is_)
def csv_sites(design: Design) -> Mapping[str, str]:
    """Return, by CSV id, the site to which Windows moves the CSV's VMs. It is empty where Windows does not do this."""
    if not is_site_aware(design):
        return {}
    sites = {}
    for lun in design.luns:
        if lun.csv and (site_id := kind_of(design, lun).owner_site(design, lun)):
            sites[lun.id] = site_id
    return sites


def displaced_vms(design: Design) -> dict[str, list[VirtualMachine]]:
    """Return the VMs that Windows will move away from their site, by the id of the site to which it moves them."""
    sites = csv_sites(design)
    displaced: dict[str, list[VirtualMachine]] = {}
    for vm in design.vms if sites else ():
        other_sites = {sites[key] for key in vm.luns if key in sites} - {design.node(vm.node).site}
        for site_id in sorted(other_sites):
            if _can_migrate_to(design, vm, site_id):
                displaced.setdefault(site_id, []).append(vm)
    return displaced


def _can_migrate_to(design: Design, vm: VirtualMachine, site_id: str) -> bool:
    """Whether the cluster can migrate the VM to the site: it is a clustered VM with a possible owner there."""
    group = design.group_of(vm.id)
    if group is None or not vm.is_vm:
        return False
    return any(group.hosts is None or node.id in group.hosts for node in design.nodes_in(site_id))
