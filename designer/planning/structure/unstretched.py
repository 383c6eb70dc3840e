"""Move a design's VMs, sites and links between a stretched cluster, two clusters and a single site.

Arrays and volumes are left to ``storage_change``; ``by_architecture`` orders the steps.
"""

from collections import Counter
from math import ceil

from designer.base.ids import next_id
from designer.infrastructure.topology.carriers import management_network
from designer.infrastructure.two_clusters.clusters import clusters_of, on_nodes
from designer.infrastructure.two_clusters.links import site_links
from designer.infrastructure.two_clusters.sizing import disks_gib
from designer.model.defaults.names import DefaultNames
from designer.model.design import Design
from designer.model.era import facts
from designer.model.link import NetworkLink, WitnessPath
from designer.model.policy import QuorumMode
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.set_values import as_set, set_in_all
from designer.model.site import Site, SiteRole
from designer.model.value_kind import ValueKind
from designer.model.witness import WitnessKind
from designer.model.workload import ResourceGroup
from designer.model.write_load import entered_change_percent
from designer.planning.arithmetic.packing import balance, local_owners, memory_need_mib, starting_at
from designer.planning.carried_writes import with_writes_of
from designer.planning.network.layouts import with_following_network
from designer.planning.network.single_hosts import with_fitting_hosts
from designer.planning.network.traffic import is_addressed
from designer.planning.replaced_parts import with_parts
from designer.planning.storage_choice import StorageChoice


def with_vms_at(design: Design, site: Site) -> Design:
    """Balance the VMs from elsewhere over the site's nodes, if it has any, and keep all roles on those."""
    nodes = {node.id: node.available_mib for node in design.nodes_in(site.id)}
    if not nodes:
        return design
    used = Counter({key: sum(map(memory_need_mib, design.vms_on(key))) for key in nodes})
    moved = balance({vm.id: memory_need_mib(vm) for vm in design.vms if vm.node not in nodes}, nodes, used)
    vms = tuple(vm.evolve(node=moved[vm.id]) if vm.id in moved else vm for vm in design.vms)
    owners = local_owners(vms, [tuple(nodes)])
    groups = (
        group.evolve(preferred_owners=owners[group.vm]) if group.vm in moved else group for group in design.groups
    )
    return design.evolve(vms=vms, groups=tuple(on_nodes(group, frozenset(nodes)) for group in groups))


def replica_settings(design: Design, choice: StorageChoice) -> ReplicaSettings:
    """Return the design's settings for the chosen product, within what that offers."""
    old, usual = design.replica or ReplicaSettings(), ReplicaSettings(product=ReplicaProduct(choice.product.plain_id))
    if choice.interval_s is not None and usual.offers(choice.interval_s):
        scheduled = as_set(usual.evolve(interval_s=choice.interval_s), ValueKind.INTERVAL)
    elif old.product is usual.product and old.chosen_interval_s is None:
        scheduled = old  # an automatic interval stays until it is generated again
    else:
        scheduled = usual
    return old.evolve(
        product=usual.product,
        product_name=choice.product_name,
        interval_s=scheduled.interval_s,
        set_values=scheduled.set_values,
        history_h=min(old.history_h, usual.most_history_h),
    )


def with_replica(design: Design, settings: ReplicaSettings) -> Design:
    """Split a cluster on unreplicated storage into one at each site, joined by a WAN."""
    quorum = design.cluster.quorum.evolve(preferred_site=None, core_group_site=None)
    changed = design.evolve(cluster=design.cluster.evolve(replica=settings, quorum=quorum))
    if design.replica is not None:
        return changed
    links, management = site_links(design), management_network(design)
    carried = () if management is None else (management.id,)
    wan = [
        link.evolve(name=_renamed(link, "LAN", "WAN"), networks=carried, route="", switches=()) for link in links[:1]
    ]
    others = (link for link in design.network_links if link not in links)
    networks = tuple(network.evolve(stretched=False) for network in design.networks)
    return with_parts(changed, networks=networks, network_links=(*wan, *others))


def at_one_site(design: Design) -> Design:
    """Return a design, whose VMs run at the primary site, without its secondary site."""
    home, witness = design.site_with_role(SiteRole.PRIMARY), design.witness
    if home and witness and witness.site and design.site(witness.site).role is SiteRole.SECONDARY:
        design = design.evolve(witness=witness.evolve(site=home.id, address=""))
    primary = clusters_of(design).primary
    parts = {name: getattr(primary, name) for name in _OF_A_SITE}
    return with_writes_of(with_parts(design, **parts, network_links=(), groups=primary.groups or design.groups), design)


_OF_A_SITE = (
    "sites", "nodes", "arrays", "pools", "luns", "vms", "networks", "switches",
    "san_links", "witness", "witness_paths", "cluster",
)  # fmt: skip


def with_own_disks(design: Design, keeping: frozenset[str] = frozenset()) -> Design:
    """Take pools, and arrays other than those to keep, from single hosts; without a cluster, the witness goes too."""
    counts = Counter(node.site for node in design.nodes)
    arrays = {array.id for array in design.arrays if counts[array.site] == 1} - keeping
    gone = arrays | {pool.id for pool in design.pools if counts[pool.site or ""] == 1}
    luns, disks = {lun.id for lun in design.luns if lun.r1.array in gone}, disks_gib(design)
    parts: dict[str, object] = {
        "arrays": tuple(array for array in design.arrays if array.id not in arrays),
        "pools": tuple(pool for pool in design.pools if pool.id not in gone),
        "luns": tuple(lun for lun in design.luns if lun.id not in luns),
        "san_links": tuple(link for link in design.san_links if link.array not in arrays),
        "vms": tuple(
            vm
            if luns.isdisjoint(vm.luns)
            else vm.evolve(luns=(), disk_gib=ceil(disks[vm.id]), assumed_sizes=vm.assumed_sizes)
            for vm in design.vms
        ),
    }
    if max(counts.values(), default=0) == 1:
        quorum = design.cluster.quorum.evolve(mode=QuorumMode.NODE_MAJORITY)
        parts |= {"witness": None, "witness_paths": (), "cluster": design.cluster.evolve(quorum=quorum)}
        parts |= {"groups": ()} if design.is_single_site else {}
    elif design.witness is not None and design.witness.array in arrays:
        left = (array.id for array in design.arrays if array.id not in arrays)
        parts["witness"] = design.witness.evolve(array=next(left, None))
    return with_writes_of(_without_idle_sites(with_parts(design, **parts)), design)


def with_second_site(design: Design, words: DefaultNames) -> Design:
    """Give a single site a second one with the same nodes, and a link to it. Its storage is still to be added."""
    design = with_fitting_hosts(design, design.evolve(platform=None))
    taken = set(design.by_id)

    def free(wanted: str) -> str:
        taken.add(free_id := next_id(f"{wanted}-", taken) if wanted in taken else wanted)
        return free_id

    home = next(site for site in design.sites if site.role is SiteRole.PRIMARY)
    site = Site(id=free("site-s"), name=words.secondary_site, role=SiteRole.SECONDARY)
    shared_sizes = set_in_all(design.nodes_in(home.id))
    twins = tuple(
        node.without_addresses().evolve(
            id=free(f"s{number}"), name=f"S{number}", site=site.id, owned=False, set_values=shared_sizes
        )
        for number, node in enumerate(design.nodes_in(home.id), start=1)
    )
    paths = [WitnessPath(id=free("path-s"), name="Path S", site=site.id) for _ in design.witness_paths[:1]]
    changed = design.evolve(
        sites=(home, site, *(other for other in design.sites if other is not home)),
        nodes=(*design.nodes, *twins),
        network_links=(NetworkLink(id=free("link-lan"), name="LAN", a=home.id, b=site.id), *design.network_links),
        witness_paths=(*design.witness_paths, *paths),
    )
    return with_following_network(design, changed)


def as_one_cluster(design: Design) -> Design:
    """Stretch the cluster over both sites: its networks, its link and the owners of its roles."""
    links, home = site_links(design), design.site_with_role(SiteRole.PRIMARY)
    carried = tuple(network.id for network in design.networks)
    lan = (
        link.evolve(name=_renamed(link, "WAN", "LAN"), networks=carried) if link in links else link
        for link in design.network_links
    )
    prefers = all(facts(node.os).preferred_site for node in design.nodes)
    home_id = home and home.id
    quorum = design.cluster.quorum.evolve(preferred_site=home_id if prefers else None, core_group_site=home_id)
    return design.evolve(
        cluster=design.cluster.evolve(replica=None, quorum=quorum, change_percent=entered_change_percent(design)),
        networks=tuple(
            network if is_addressed(design, network) else network.evolve(stretched=True) for network in design.networks
        ),
        network_links=tuple(lan),
        groups=tuple(_everywhere(design, group, turn) for turn, group in enumerate(design.groups)),
    )


def with_roles(design: Design) -> Design:
    """Give each VM of a single host, which has no cluster roles, the role that it needs in a cluster."""
    taken, groups = set(design.by_id), list(design.groups)
    for vm in (vm for vm in design.vms if design.group_of(vm.id) is None and len(design.nodes) == 1):
        taken.add(group_id := next_id("group-", taken, digits=2))
        owners = {"preferred_owners": (vm.node,), "possible_owners": (vm.node,)}
        groups.append(on_nodes(ResourceGroup(id=group_id, name=vm.name, vm=vm.id).evolve(**owners), design.node_ids))
    return design.evolve(groups=tuple(groups))


def _everywhere(design: Design, group: ResourceGroup, turn: int) -> ResourceGroup:
    site = design.node(design.vm(group.vm).node).site
    away = [node.id for node in design.nodes if node.site != site and node.id not in group.preferred_owners]
    return group.evolve(
        preferred_owners=(*group.preferred_owners, *(starting_at(away, away[turn % len(away)]) if away else ())),
        possible_owners=tuple(dict.fromkeys((*group.possible_owners, *away))),
    )


def _renamed(link: NetworkLink, old: str, new: str) -> str:
    return new if link.name in {old, f"{old} A"} else link.name


def _without_idle_sites(design: Design) -> Design:
    """Drop a third site, and the paths to it, that neither the witness nor anything else needs."""
    witness = design.witness
    used = {node.site for node in design.nodes} | {array.site for array in design.arrays}
    used |= {switch.site for switch in design.switches} | ({witness.site} if witness and witness.site else set())
    used |= {end for link in design.network_links for end in (link.a, link.b)}
    sites = tuple(site for site in design.sites if site.role is not SiteRole.THIRD or site.id in used)
    is_outside = witness is not None and witness.kind is not WitnessKind.DISK
    return with_parts(design, sites=sites, witness_paths=design.witness_paths if is_outside else ())
