"""With Hyper-V Replica each site is a cluster of its own: keep owners, LUNs and host networks within their site."""

from designer.editing.support.naming import free_id
from designer.model.design import Design
from designer.model.workload import ResourceGroup
from designer.planning.arithmetic.packing import owners_by_turn
from designer.planning.storage_choice import is_unstretched
from designer.topology.carriers import management_network


def with_separate_clusters(before: Design, design: Design) -> Design:
    """Let what was added or moved since ``before`` keep to its site. A stretched design stays as it is."""
    if len(before.nodes) == 1 < len(design.nodes) and is_unstretched(design) and not before.groups:
        design = _with_roles(design)
    if design.replica is None:
        return design
    if (before.nodes, before.vms, before.groups) != (design.nodes, design.vms, design.groups):
        design = design.evolve(groups=tuple(_local(before, design, *entry) for entry in enumerate(design.groups)))
    if any(lun.r2 and lun.id not in before.by_id for lun in design.luns):
        design = design.evolve(luns=tuple(lun.evolve(r2=None, writable=None) for lun in design.luns))
    known = before.by_id.keys() if before.networks else set()
    if all(net.id in known for net in design.networks) and all(link.id in known for link in design.network_links):
        return design
    carried = (management.id,) if (management := management_network(design)) else ()
    return design.evolve(
        networks=tuple(net if net.id in known else net.evolve(stretched=False) for net in design.networks),
        network_links=tuple(
            link if link.id in known else link.evolve(networks=carried) for link in design.network_links
        ),
    )


def _with_roles(design: Design) -> Design:
    """Make the VMs of a single host highly available when it becomes a cluster."""
    groups = list(design.groups)
    for turn, vm in enumerate(vm for vm in design.vms if design.group_of(vm.id) is None):
        owners = owners_by_turn([node.id for node in design.nodes], vm.node, turn)
        group = ResourceGroup(id=free_id(f"group-{vm.id}"[:64], design.by_id), name=vm.name, vm=vm.id)
        groups.append(group.evolve(preferred_owners=owners, possible_owners=owners))
    return design.evolve(groups=tuple(groups))


def _local(before: Design, design: Design, turn: int, group: ResourceGroup) -> ResourceGroup:
    """Drop the other site's owners. A list that named all of the VM's site, or is left behind there, gets all again."""
    home = design.node(design.vm(group.vm).node)
    nodes = [node.id for node in design.nodes_in(home.site)]
    former = {node.id for node in before.nodes if node.site == home.site}
    if not group.possible_owners:  # they were all removed
        group = group.evolve(preferred_owners=owners_by_turn(nodes, home.id, turn), possible_owners=tuple(nodes))
    if former == set(nodes) and group.named_owners <= former:
        return group

    def local(owners: tuple[str, ...]) -> tuple[str, ...]:
        kept = tuple(owner for owner in owners if owner in nodes)
        is_left_behind = home.id not in former or (len(kept) <= 1 and kept != owners)
        if not owners or not (is_left_behind or former.intersection(nodes).issubset(kept)):
            return kept
        return tuple(dict.fromkeys((*kept, *owners_by_turn(nodes, home.id, turn))))

    return group.with_hosts(local).evolve(
        preferred_owners=local(group.preferred_owners), possible_owners=local(group.possible_owners)
    )
