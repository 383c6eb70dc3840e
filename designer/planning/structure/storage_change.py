"""Give a design another storage product: arrays or pool, volumes, host paths, replication link and mediator.

Whatever still applies stays: ids, names, prices, positions, and settings that do not belong to the old product.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

from designer.base.errors import DesignerError
from designer.base.ids import next_id
from designer.base.texts import msg
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.racks import spans_racks
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.own_disks import mirrored_gib, own_disks_gib
from designer.model.array import ARRAY_MODEL_FIELDS, Array, ReplicationLicence, ReplicationMode
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import COLLECTIONS, Design
from designer.model.era import facts
from designer.model.layout import Layout
from designer.model.link import LinkProtocol, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import remaining_notes, remaining_waivers
from designer.model.policy import ClusterSettings, EnablerProduct, GenericArrays, QuorumMode
from designer.model.pool import Copies, StoragePool
from designer.model.product_size import ListedDrive
from designer.model.products import has_unknown_storage, products_of
from designer.model.reference import limits
from designer.model.set_values import is_fixed
from designer.model.site import Site, SiteRole
from designer.model.storage.product import HostPaths
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import ResourceGroup, change_by_class
from designer.planning.arithmetic.packing import drives_for, drives_needed, mirrored_drives_for
from designer.planning.carried_layout import carried_layout
from designer.planning.carried_writes import with_writes_of
from designer.planning.extent import node_counts, oldest_era
from designer.planning.network.layouts import with_following_network
from designer.planning.storage_choice import (
    MAX_VOLUMES,
    MediatorPlace,
    StorageChoice,
    host_paths,
    local_csvs,
    storage_choice_of,
)
from designer.planning.storage_plans import POOL_RESERVE_MIB, plan_for, plan_of
from designer.planning.structure.by_architecture import structure_of
from designer.planning.structure.local_vms import local_vms, without_local_csvs
from designer.planning.structure.volumes import Stores, Volumes, volumes_on


def with_storage(design: Design, choice: StorageChoice, words: DefaultNames = ENGLISH_NAMES) -> Design:
    """Return the design on this storage; raises ``DesignerError`` if it lacks a site.

    Without replication the secondary site goes, and a single site that gets a product gains one like itself.
    """
    if choice.product.uses_csv and not 1 <= choice.volumes <= MAX_VOLUMES:
        message = msg("A design must have 1 to {most} CSVs, not {count}.", most=MAX_VOLUMES, count=choice.volumes)
        raise DesignerError("storage-volumes", message)
    if (
        (local_vms(design) or local_csvs(design))
        and (old := storage_choice_of(design))
        and old.product != choice.product
    ):
        design = without_local_csvs(structure_of(design).released(design))
    structure = structure_of(choice.product)
    start = structure.with_sites(design, words)
    changed = structure.converted(design, start, choice, lambda ready: _Change(ready, choice, words).result())
    changed = with_following_network(start, with_enough_drives(changed))
    return changed.evolve(layout=carried_layout(design, changed))


def with_enough_drives(design: Design) -> Design:
    """Give each cluster with a pool, and each single host, enough equal drives; sufficient and fixed ones stay."""
    nodes = {node.id: node for node in design.nodes}

    # A node outside a pool reserves no memory for one.
    for node in design.nodes:
        if node.pool_reserve_mib and node.id not in design.pool_by_node:
            nodes[node.id] = node.evolve(pool_reserve_mib=0)

    if design.pools:
        for cluster in each_cluster(design):
            for pool in cluster.pools:
                members = [nodes[node.id] for node in cluster.nodes]
                nodes |= _enlarged_for_pool(cluster, pool, members, design.listed_sizes.drives)

    for host_id, needed_gib in own_disks_gib(design).items():
        host = nodes[host_id]
        if mirrored_gib(host) < needed_gib and not is_fixed(host, ValueKind.DRIVES):
            drives, drive_gib = mirrored_drives_for(needed_gib, design.listed_sizes.drives)
            nodes[host_id] = host.evolve(drives=drives, drive_gib=drive_gib)

    changed = tuple(nodes.values())
    return design if changed == design.nodes else design.evolve(nodes=changed)


def _enlarged_for_pool(
    cluster: Design, pool: StoragePool, members: list[Node], listed: Sequence[ListedDrive]
) -> dict[str, Node]:
    """Return by id the members that get other drives to hold the pool's volumes; none if all have enough."""
    if not members:
        return {}
    volumes_gib = sum(lun.r1.size_gib for lun in cluster.luns_on(pool.id))
    rack_nodes = min(len(cluster.nodes_in(node.site)) for node in members)
    if all(node.drives >= drives_needed(volumes_gib, pool.site_copies, rack_nodes, node.drive_gib) for node in members):
        return {}

    # A pool needs equal nodes, so one with fixed drives is the model for the others.
    model = next((node for node in members if node.drives and is_fixed(node, ValueKind.DRIVES)), None)
    if model is None:
        drives, drive_gib = drives_for(volumes_gib, pool.site_copies, rack_nodes, listed)
    else:
        drives, drive_gib = model.drives, model.drive_gib

    enlarged = {}
    for node in members:
        if not is_fixed(node, ValueKind.DRIVES):
            is_new_to_pool = not node.drives and not node.pool_reserve_mib
            reserve_mib = POOL_RESERVE_MIB if is_new_to_pool else node.pool_reserve_mib
            enlarged[node.id] = node.evolve(drives=drives, drive_gib=drive_gib, pool_reserve_mib=reserve_mib)
    return enlarged


def with_fitting_pools(before: Design, design: Design) -> Design:
    """Let the pools follow the node count since ``before``: in their copies, if those were the usual, and in drives."""
    if not design.pools:
        return design
    plan = plan_of(design)

    def fitted(pool: StoragePool) -> StoragePool:
        old, new = (plan.pool_nodes(state, pool) for state in (before, design))
        follows = pool.copies == plan.usual_copies(old) or (old != new and plan.copies_misfit(pool.copies, new))
        return pool.evolve(copies=plan.usual_copies(new)) if follows else pool

    return with_enough_drives(design.evolve(pools=tuple(map(fitted, design.pools))))


def remote_paths(
    local: Iterable[SanLink], links: Iterable[ReplicationLink], new_id: Callable[[str], str]
) -> list[SanLink]:
    """Return for each local host path one to the array's partner, carried by their replication link."""
    partners = {end: (other, link.id) for link in links for end, other in ((link.a, link.b), (link.b, link.a))}
    return [
        path.evolve(id=new_id(f"{path.id[:56]}-remote"), array=partner[0], carried_by=partner[1])
        for path in local
        if (partner := partners.get(path.array)) is not None
    ]


def is_named_after_hardware(array: Array) -> bool:
    """Whether a word of the array's name is its family or its model, as in "PowerStore Leeds"."""
    hardware = {array.family.value, *array.model.casefold().split()[:1]}
    return not hardware.isdisjoint(array.name.casefold().split())


class _Change:
    """One change of product. Each method returns one part of the new design."""

    def __init__(self, design: Design, choice: StorageChoice, words: DefaultNames) -> None:
        primary, secondary = design.site_with_role(SiteRole.PRIMARY), design.site_with_role(SiteRole.SECONDARY)
        self._design, self._choice, self._product, self._words = design, choice, choice.product, words
        self._ends = {letter: site.id for letter, site in (("P", primary), ("S", secondary)) if site}
        self._kind, self._plan = kind_for(choice.product), plan_for(choice.product)
        self._same_product = [product.id for product in products_of(design)] == [choice.product.id]
        self._keeps_arrays = self._same_product and design.cluster.enabler.product is choice.product.enabler
        self._before = storage_choice_of(design) if self._same_product else None
        self._pooled = {site.id for site in design.sites if site.role in choice.product.pooled_sites}
        self._taken = set(design.by_id)

    def result(self) -> Design:
        design = self._design
        pools, arrays = self._plan.pools(design, self._copies(), self._new_id), self._arrays()
        stores = Stores.of(self._product, self._ends.values(), arrays, pools)
        volumes = volumes_on(design, self._choice, stores)
        links, witness = self._replication_links(stores), self._witness()
        sites, mediators = self._sites_and_mediators()
        grouped = {lun.consistency_group for lun in volumes.luns}
        emptied = {lun.consistency_group for lun in design.luns} - grouped
        parts: dict[str, Any] = {name: getattr(design, name) for name in COLLECTIONS} | {
            "sites": sites,
            "nodes": tuple(map(self._node, design.nodes)),
            "arrays": self._licensed(arrays, volumes),
            "pools": pools,
            "mediators": mediators,
            "luns": volumes.luns,
            "consistency_groups": tuple(group for group in design.consistency_groups if group.id not in emptied),
            "vms": volumes.vms,
            "groups": change_by_class(design.groups, self._group),
            "replication_links": links,
            "san_links": self._host_paths(stores, links),
            "witness_paths": self._witness_paths(witness, mediators),
        }
        present = {element.id for elements in parts.values() for element in elements} - volumes.replaced
        present |= set() if witness is None else {witness.id}
        parts["notes"] = remaining_notes(design.notes, present)
        waivers = remaining_waivers(design.waivers, present)
        changed = design.evolve(
            **parts, witness=witness, cluster=self._cluster(witness), waivers=waivers, layout=Layout()
        )
        return with_writes_of(changed, design)

    def _copies(self) -> Copies:
        """Return the chosen number of copies, or the usual one if the product does not offer that."""
        chosen, usual = self._choice.copies, self._plan.usual_copies(min(node_counts(self._design)))
        return chosen if chosen in self._plan.copy_counts else usual

    def _new_id(self, wanted: str) -> str:
        wanted = wanted[:60]
        new_id = next_id(f"{wanted}-", self._taken) if wanted in self._taken else wanted
        self._taken.add(new_id)
        return new_id

    def _arrays(self) -> tuple[Array, ...]:
        """Keep the arrays that offer the product, replace the others' hardware, and add those that are missing."""
        product = self._product
        if product.array is None:
            return ()
        family, model = product.array
        partner = next((array for array in self._design.arrays if array.family in product.families), None)
        arrays = []
        for array in self._design.arrays:
            if self._keeps_arrays or self._plan.suits(array, product):
                arrays.append(array)
                continue
            fresh = Array(id=array.id, name=self._array_name(array), site=array.site, family=family, model=model)
            if partner is not None:
                fresh = fresh.with_fields_of(partner, ARRAY_MODEL_FIELDS)
            arrays.append(fresh.evolve(usable_gib=array.usable_gib))
        for letter, site in self._ends.items():
            if not self._design.arrays_in(site):
                array_id, name = self._new_id(f"array-{letter.lower()}"), self._words.array_at(letter)
                arrays.append(Array(id=array_id, name=name, site=site, family=family, model=model))
        return tuple(array for array in arrays if array.site not in self._pooled)

    def _array_name(self, array: Array) -> str:
        """Keep a replaced array's name, unless it names the old hardware."""
        letter = next((letter for letter, site in self._ends.items() if site == array.site), None)
        is_only = len(self._design.arrays_in(array.site)) == 1
        return self._words.array_at(letter) if letter and is_only and is_named_after_hardware(array) else array.name

    def _licensed(self, arrays: tuple[Array, ...], volumes: Volumes) -> tuple[Array, ...]:
        """Give the arrays the licences that the volumes need, and remove those of other products."""
        if self._keeps_arrays:
            return arrays
        modes = {lun.mode for lun in volumes.luns if lun.r2 is not None} or {ReplicationMode.SYNC}
        licensed = []
        for array in arrays:
            licences = [key for mode, key in self._product.licences if mode in modes or key in array.licences]
            has_log = array.write_intent_log or ReplicationLicence.MIRRORVIEW_S in licences
            licensed.append(array.evolve(licences=tuple(licences), write_intent_log=has_log))
        return tuple(licensed)

    def _node(self, node: Node) -> Node:
        if self._same_product:
            return node
        fitted = self._plan.fitted_node(self._design, node).evolve(cluster_enabler_installed=self._kind.needs_enabler)
        return fitted.evolve(drives=node.drives) if node.owned else fitted

    def _group(self, group: ResourceGroup) -> ResourceGroup:
        if self._same_product:
            return group
        has_enabler = self._kind.needs_enabler
        policy = group.policy if has_enabler else None
        return group.evolve(cluster_enabler_resource=has_enabler, disk_depends_on_enabler=has_enabler, policy=policy)

    def _replication_links(self, stores: Stores) -> tuple[ReplicationLink, ...]:
        design, protocol = self._design, self._product.protocol
        if protocol is None:
            return ()
        links = tuple(
            link.evolve(protocol=protocol, round_trips=None, shares_host_fabric=False)
            if not self._same_product and {LinkProtocol.SMB, LinkProtocol.IP} & {protocol, link.protocol}
            else link
            for link in design.replication_links
        )
        a, b = stores.by_site.values()
        if self._kind.has_arrays == bool(design.pools):  # the stores are replaced, and the link joins the new ones
            links = tuple(link.evolve(a=a, b=b) for link in links)
        if any({link.a, link.b} == {a, b} for link in links):
            return links
        link_id = self._new_id("link-replication")
        added = ReplicationLink(id=link_id, name="Replication", a=a, b=b, protocol=protocol)
        lan = next((link for link in design.network_links if {link.a, link.b} == stores.by_site.keys()), None)
        return (*links, added if lan is None else added.evolve(rtt_us=lan.rtt_us, distance_km=lan.distance_km))

    def _host_paths(self, stores: Stores, links: tuple[ReplicationLink, ...]) -> tuple[SanLink, ...]:
        """Give each node paths to its site's arrays and, if uniform, to their partners over the replication link."""
        design = self._design
        if not self._kind.has_arrays:
            return ()
        uniform = self._choice.paths is HostPaths.UNIFORM and HostPaths.UNIFORM in host_paths(self._product)
        paths: list[SanLink] = []
        for node in (node for node in design.nodes if node.site not in self._pooled):
            own = design.san_links_of(node.id)
            local = [path for path in own if design.array(path.array).site == node.site]
            if not local and node.site in stores.by_site:
                path_id, array = self._new_id(f"san-{node.id}"), stores.by_site[node.site]
                local = [SanLink(id=path_id, node=node.id, array=array, rate_mbit=node.hba_rate_mbit)]
            paths += local
            if uniform:
                paths += [path for path in own if path not in local] or remote_paths(local, links, self._new_id)
        return design.san_links if set(paths) == set(design.san_links) else tuple(paths)

    def _witness(self) -> Witness | None:
        """Mirror a disk witness on active-active arrays. A pool has none, so a cloud witness takes its place."""
        witness = self._design.witness
        if witness is None or witness.kind is not WitnessKind.DISK or self._same_product:
            return witness
        if not self._plan.has_disk_witness:
            return Witness(id=witness.id, name="Cloud witness", kind=WitnessKind.CLOUD)
        return witness.evolve(mirrored=self._kind.has_mediator and witness.array is not None)

    def _sites_and_mediators(self) -> tuple[tuple[Site, ...], tuple[Mediator, ...]]:
        design, arbitration, place = self._design, self._product.arbitration, self._choice.mediator
        sites, old = tuple(map(self._site, design.sites)), design.mediator
        if old is not None and self._before is not None and self._before.mediator is place:
            return sites, (old,)
        mediators: tuple[Mediator, ...] = ()
        if arbitration is not None and place is not MediatorPlace.NONE:
            site_id = {MediatorPlace.PRIMARY: self._ends["P"], MediatorPlace.SECONDARY: self._ends["S"]}.get(place)
            if place is MediatorPlace.THIRD:
                third = design.site_with_role(SiteRole.THIRD)
                if third is None:
                    third = Site(id=self._new_id("site-w"), name=self._words.third_site, role=SiteRole.THIRD)
                    sites += (third,)
                site_id = third.id
            vendors = {product.arbitration.mediator for product in products_of(design) if product.arbitration}
            name = arbitration.mediator if old is None or old.name in vendors else old.name
            mediators = (Mediator(id=self._new_id("mediator") if old is None else old.id, name=name, site=site_id),)
        if old is not None and old.site is not None and all(new.site != old.site for new in mediators):
            sites = tuple(site for site in sites if site.id != old.site or self._is_needed(site))
        return sites, mediators

    def _is_needed(self, site: Site) -> bool:
        """Whether anything but the mediator is at the site or refers to it."""
        design, quorum = self._design, self._design.cluster.quorum
        named = {quorum.preferred_site, quorum.core_group_site, design.witness and design.witness.site}
        named |= {end for link in design.network_links for end in (link.a, link.b)}
        named |= {node.site for node in design.nodes} | {array.site for array in design.arrays}
        return site.role is not SiteRole.THIRD or site.id in named | {path.site for path in design.witness_paths}

    def _site(self, site: Site) -> Site:
        """Call sites with default names racks while they share a pool."""
        if site.role is SiteRole.THIRD or self._same_product:
            return site
        defaults = {name(site.role) for words in (self._words, ENGLISH_NAMES) for name in (words.site, words.rack)}
        if site.name not in defaults or self._kind.spans_racks == spans_racks(self._design):
            return site
        return site.evolve(name=(self._words.rack if self._kind.spans_racks else self._words.site)(site.role))

    def _witness_paths(self, witness: Witness | None, mediators: tuple[Mediator, ...]) -> tuple[WitnessPath, ...]:
        """Give both sites a path while the witness or the mediator is outside them."""
        design, ends = self._design, self._ends.values()
        outside = any(mediator.site not in ends for mediator in mediators)
        outside |= witness is not None and witness.kind is not WitnessKind.DISK and witness.site not in ends
        if (witness, mediators) == (design.witness, design.mediators):
            return design.witness_paths
        if not outside:
            return ()
        return design.witness_paths or tuple(
            WitnessPath(id=self._new_id(f"path-{letter.lower()}"), name=f"Path {letter}", site=site)
            for letter, site in self._ends.items()
        )

    def _preferred_site(self) -> str | None:
        """Drop the preference for racks, which share one site, and prefer the primary when they become sites again."""
        design, preferred = self._design, self._design.cluster.quorum.preferred_site
        if self._kind.spans_racks or not self._kind.is_protected:
            return None
        if preferred is None and spans_racks(design) and facts(oldest_era(design)).preferred_site:
            return self._ends["P"]
        return preferred

    def _cluster(self, witness: Witness | None) -> ClusterSettings:
        cluster = self._design.cluster.evolve(metro_witness=False)
        if self._keeps_arrays:
            return cluster
        # Naming unknown storage does not tell its mode. A product that replaces a known one is planned with its mode.
        if not has_unknown_storage(self._design):
            cluster = cluster.evolve(is_replication_mode_unknown=False)
        enabler = cluster.enabler.evolve(product=self._product.enabler)
        eras = {node.os for node in self._design.nodes}
        fitting = [release for release in limits.ENABLER_RELEASES if eras <= release.eras]
        if enabler.product is not EnablerProduct.NONE and limits.enabler_release(enabler.version) not in fitting:
            enabler = enabler.evolve(version=fitting[0].text)
        quorum = cluster.quorum.evolve(preferred_site=self._preferred_site())
        if witness is not None and self._design.witness is not None and witness.kind is not self._design.witness.kind:
            quorum = quorum.evolve(mode=QuorumMode.NODE_AND_CLOUD)
        timings = cluster.timings.evolve(io_pause_ms=None)
        return cluster.evolve(enabler=enabler, quorum=quorum, timings=timings, generic_arrays=GenericArrays())
