"""Cascading delete: remove elements without leaving dangling references, and no more than necessary.

- A site takes its nodes, arrays, switches, LAN links and witness path with it, and a witness that it hosts.
- A switch leaves its ports without a cable. Its routes move to another switch of the site.
- A node takes its SAN links. Its VMs move to the next preferred owner, else to the same site, else to the first
  remaining node; if no node remains they are removed too.
- An array takes its SAN and replication links and a witness disk on it. A LUN pair keeps its other copy as an
  unreplicated LUN; a LUN with no copy left is removed.
- A VM takes its resource group and the LUNs that no other VM uses; a CSV stays.
- A witness takes its paths unless the mediator uses them, and the quorum mode becomes node majority.
- A mediator goes with its site, takes the paths unless a witness uses them, and clears ``metro_witness``.
- A pool takes its volumes. A replication link takes the host paths that it carries. If the last one carried
  none, the design records that, so that a new link adds none.
- A replication link whose carrier link is removed becomes a dedicated link. In a design with switches, one that is
  only traffic on the routes goes with the last of them.
- A note that points to a removed element loses its callout.
- A box takes its arrows. Boxes and arrows outlast any other site or end, which another variant may have.
- Removed ids are dropped from waivers and from lists of owners, networks and LUNs. A waiver goes with its last subject.
"""

from collections.abc import Sequence

from designer.base.frozen import Frozen
from designer.editing.layout.framing import without_members
from designer.editing.support.lookups import element_of
from designer.editing.support.volumes import exclusive_luns
from designer.infrastructure.topology.carriers import carriers_of, is_on_routes
from designer.model.array import LunPair
from designer.model.design import COLLECTIONS, Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.note import Waiver
from designer.model.policy import ClusterSettings, QuorumMode
from designer.model.set_values import as_automatic
from designer.model.storage.product import HostPaths
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine, change_by_class
from designer.planning.storage_choice import storage_choice_of


def without(design: Design, element_ids: tuple[str, ...]) -> Design:
    """Remove the elements and their dependants; the module docstring lists the rules."""
    gone = _closure(design, element_ids)
    if not gone:
        return design
    kept = {name: tuple(element for element in getattr(design, name) if element.id not in gone) for name in COLLECTIONS}
    kept["nodes"] = tuple(_node_without(node, gone) for node in kept["nodes"])
    kept["luns"] = tuple(_lun_without(lun, gone) for lun in kept["luns"])
    kept["vms"] = tuple(_vm_without(design, vm, gone) for vm in kept["vms"])
    kept["notes"] = tuple(_cleared(note, "about", gone) for note in kept["notes"])
    kept["mediators"] = tuple(_cleared(mediator, "hosted_by", gone) for mediator in kept["mediators"])
    cluster = (
        design.cluster if kept["mediators"] or not design.mediators else design.cluster.evolve(metro_witness=False)
    )
    kept["groups"] = change_by_class(kept["groups"], lambda group: _group_without(group, gone))
    kept["replication_links"] = tuple(_cleared(link, "carried_by", gone) for link in kept["replication_links"])
    kept["network_links"] = tuple(_link_without(design, link, gone) for link in kept["network_links"])
    kept["switches"] = tuple(_cleared(switch, "peer", gone) for switch in kept["switches"])
    loses_replication = bool(design.replication_links) and not kept["replication_links"]
    witness_goes = design.witness is not None and design.witness.id in gone
    return design.evolve(
        **kept,
        had_local_paths=_has_local_paths(design) if loses_replication else design.had_local_paths,
        witness=None if design.witness is None or witness_goes else _cleared(design.witness, "hosted_by", gone),
        cluster=_cluster_without(cluster, gone, witness_goes=witness_goes),
        waivers=tuple(narrowed(design.waivers, gone).values()),
        layout=without_members(design, gone).without(frozenset(gone)),
    )


def narrowed(waivers: Sequence[Waiver], gone: set[str]) -> dict[Waiver, Waiver]:
    """Map each surviving waiver to its narrowed form; drop those that would duplicate another."""
    taken = {(waiver.rule, waiver.subjects) for waiver in waivers}
    remaining: dict[Waiver, Waiver] = {}
    for waiver in waivers:
        left = _remaining(waiver.subjects, gone)
        if left == waiver.subjects:
            remaining[waiver] = waiver
        elif left and (waiver.rule, left) not in taken:
            remaining[waiver] = waiver.evolve(subjects=left)
            taken.add((waiver.rule, left))
    return remaining


def _has_local_paths(design: Design) -> bool:
    choice = storage_choice_of(design)
    return choice is not None and choice.paths is HostPaths.LOCAL and bool(design.san_links)


def _closure(design: Design, element_ids: tuple[str, ...]) -> set[str]:
    """Return the ids with the transitive closure of their dependants."""
    gone = {element_of(design, element_id).id for element_id in element_ids}
    while further := _dependants(design, gone) - gone:
        gone |= further
    return gone


def _dependants(design: Design, gone: set[str]) -> set[str]:
    """Return the elements that cannot stay without the removed ones. Their own dependants are not included."""
    return (
        _lost_equipment(design, gone)
        | _lost_links(design, gone)
        | _lost_workload(design, gone)
        | _lost_witness_parts(design, gone)
        | _lost_arrows(design, gone)
    )


def _lost_equipment(design: Design, gone: set[str]) -> set[str]:
    kinds = (design.nodes, design.arrays, design.switches, design.pools, design.mediators)
    return {element.id for elements in kinds for element in elements if element.site in gone}


def _lost_links(design: Design, gone: set[str]) -> set[str]:
    lost = {link.id for link in design.network_links if {link.a, link.b} & gone}
    lost |= {link.id for link in design.san_links if {link.node, link.array, link.carried_by} & gone}
    for link in design.replication_links:
        if {link.a, link.b} & gone or _loses_all_routes(design, link, gone):
            lost.add(link.id)
    return lost


def _lost_workload(design: Design, gone: set[str]) -> set[str]:
    lost = exclusive_luns(design, gone)
    lost |= {lun.id for lun in design.luns if lun.arrays <= gone}
    lost |= {group.id for group in design.groups if group.vm in gone}
    # While a node remains, the VMs move to it.
    if design.node_ids <= gone:
        lost |= {vm.id for vm in design.vms}
    return lost


def _lost_witness_parts(design: Design, gone: set[str]) -> set[str]:
    paths_lead_nowhere = _paths_go(design, gone)
    lost = {path.id for path in design.witness_paths if paths_lead_nowhere or path.site in gone}
    witness = design.witness
    if witness is not None and {witness.site, witness.array} & gone:
        lost.add(witness.id)
    return lost


def _lost_arrows(design: Design, gone: set[str]) -> set[str]:
    removed_boxes = gone.intersection(box.id for box in design.boxes)
    return {arrow.id for arrow in design.arrows if {arrow.a, arrow.b} & removed_boxes}


def _loses_all_routes(design: Design, link: ReplicationLink, gone: set[str]) -> bool:
    routes = carriers_of(design, link.evolve(carried_by=None)) + carriers_of(design, link)
    return is_on_routes(design, link) and all(route.id in gone for route in routes)


def _paths_go(design: Design, gone: set[str]) -> bool:
    """Whether the last element that the witness paths lead to is removed."""
    ends = [end for end in (design.witness, design.mediator) if end is not None]
    return any(end.id in gone for end in ends) and all(end.id in gone or getattr(end, "array", None) for end in ends)


def _link_without(design: Design, link: NetworkLink, gone: set[str]) -> NetworkLink:
    if gone.intersection(link.networks):
        link = link.evolve(networks=_remaining(link.networks, gone))
    if gone.isdisjoint(link.switches):
        return link
    choices = (
        _remaining((key, *(switch.id for switch in design.switches_in(site_id))), gone)
        for key, site_id in zip(link.switches, (link.a, link.b), strict=True)
    )
    ends = tuple(ids[0] for ids in choices if ids)
    return link.evolve(switches=ends if len(ends) == len(link.switches) else ())


def _node_without(node: Node, gone: set[str]) -> Node:
    if any(port.switch in gone for port in node.ports):
        node = node.evolve(ports=tuple(_cleared(port, "switch", gone) for port in node.ports))
    if not any(nic.network in gone for nic in node.nics):
        return node
    return node.evolve(nics=tuple(nic for nic in node.nics if nic.network not in gone))


def _lun_without(lun: LunPair, gone: set[str]) -> LunPair:
    lun = _cleared(lun, "consistency_group", gone)
    if lun.arrays.isdisjoint(gone):
        return lun
    left = tuple(copy for copy in lun.copies if copy.array not in gone)
    writable = None if lun.writable in gone else lun.writable
    return lun.evolve(r1=left[0], r2=None, writable=writable)


def _vm_without(design: Design, vm: VirtualMachine, gone: set[str]) -> VirtualMachine:
    if gone.intersection(vm.luns):
        vm = vm.evolve(luns=_remaining(vm.luns, gone))
    if gone.intersection(vm.migration_networks):
        vm = vm.evolve(migration_networks=_remaining(vm.migration_networks, gone))
    return as_automatic(vm.evolve(node=_next_home(design, vm, gone)), ValueKind.NODE) if vm.node in gone else vm


def _next_home(design: Design, vm: VirtualMachine, gone: set[str]) -> str:
    group = design.group_of(vm.id)
    preferred = () if group is None else group.preferred_owners
    near = tuple(node.id for node in design.nodes_in(design.node(vm.node).site))
    everybody = tuple(node.id for node in design.nodes)
    return next(node_id for node_id in (*preferred, *near, *everybody) if node_id not in gone)


def _group_without(group: ResourceGroup, gone: set[str]) -> ResourceGroup:
    if group.named_owners.isdisjoint(gone):
        return group
    return group.with_hosts(lambda hosts: _remaining(hosts, gone)).evolve(
        preferred_owners=_remaining(group.preferred_owners, gone),
        possible_owners=_remaining(group.possible_owners, gone),
    )


def _cluster_without(cluster: ClusterSettings, gone: set[str], *, witness_goes: bool) -> ClusterSettings:
    quorum = _cleared(_cleared(cluster.quorum, "preferred_site", gone), "core_group_site", gone)
    if witness_goes:
        quorum = quorum.evolve(mode=QuorumMode.NODE_MAJORITY)
    return cluster if quorum is cluster.quorum else cluster.evolve(quorum=quorum)


def _cleared[Owner: Frozen](owner: Owner, field: str, gone: set[str]) -> Owner:
    """Clear an optional reference if its target is removed."""
    return owner.evolve(**{field: None}) if getattr(owner, field) in gone else owner


def _remaining(ids: tuple[str, ...], gone: set[str]) -> tuple[str, ...]:
    return tuple(element_id for element_id in ids if element_id not in gone)
