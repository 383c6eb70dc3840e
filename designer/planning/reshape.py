"""Derive another configuration (shape) of a design: m+n nodes, witness, votes and storage product.

VMs, links and settings stay, and a pool follows the node count. Added nodes copy the existing ones.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace
from functools import cache

from msgspec import Struct

from designer.base.errors import DesignerError
from designer.base.grouping import multimap
from designer.base.ids import next_id
from designer.base.texts import msg
from designer.infrastructure.storage.lookup import kinds_of
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.era import facts
from designer.model.link import SanLink, WitnessPath
from designer.model.node import NETBIOS_LENGTH, Node, computer_name, host_name
from designer.model.note import remaining_notes
from designer.model.products import on_pools, product_named, products_of, without_replication
from designer.model.set_values import as_automatic, as_set, set_in_all
from designer.model.site import Site, SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.value_kind import ValueKind
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.advice import products_for, usual_witness_of, witnesses_for
from designer.planning.arithmetic.packing import local_owners
from designer.planning.blueprint import (
    QUORUM_MODES,
    Blueprint,
    WitnessPlace,
    check_node_counts,
    design_id_of,
    site_misfit,
)
from designer.planning.carried_layout import carried_layout
from designer.planning.extent import main_sites, node_counts, oldest_era
from designer.planning.labels import label_of
from designer.planning.network.layouts import with_following_network
from designer.planning.sizing.votes import with_fewest_votes_set
from designer.planning.storage_choice import (
    StorageChoice,
    host_paths,
    is_unstretched,
    misfit,
    storage_choice_of,
    usual_choice,
)
from designer.planning.storage_plans import plan_for, plan_of
from designer.planning.structure.storage_change import with_fitting_pools, with_storage
from designer.planning.structure.unstretched import with_own_disks, with_roles


class Shape(Struct, frozen=True):
    """A configuration that a sweep explores.

    ``primary`` and ``secondary`` are the node counts. ``silent_primary`` and ``silent_secondary`` count the nodes
    without a vote, which are the last of their site. ``storage`` is a product id; empty keeps the design's.

    A shape that removes no vote leaves the votes automatic, unless it is taken exactly (``variant_of``).
    """

    primary: int
    secondary: int
    witness: WitnessPlace = WitnessPlace.NONE
    silent_primary: int = 0
    silent_secondary: int = 0
    storage: str = ""

    @property
    def label(self) -> str:
        """``2+1``."""
        return f"{self.primary}+{self.secondary}"

    @property
    def removes_votes(self) -> bool:
        return bool(self.silent_primary or self.silent_secondary)


def shapes(design: Design, most_primary: int, most_secondary: int, storage: Sequence[str] = ()) -> tuple[Shape, ...]:
    """List every combination of the ``storage`` products, node counts, supported witness and votes, in this order.

    Nodes of a site are interchangeable, so only the number without a vote varies; at least one vote remains. A pool
    has equal racks and no disk witness. Raises ``DesignerError`` for a node count out of range, and for a product that
    is unknown or needs a later Windows version.
    """
    check_node_counts("shape-nodes", most_primary, most_secondary)
    if is_unstretched(design):
        message = msg("Only stretched clusters can be explored, and {design} is not one.", design=design.label)
        raise DesignerError("shape-sites", message, subjects=(design.id,))
    _main_sites(design)
    plans = {key: plan_for(_product_for(design, key)) for key in storage} or {"": plan_of(design)}
    return tuple(
        replace(shape, storage=product_id)
        for product_id, plan in plans.items()
        for primary in range(1, most_primary + 1)
        for secondary in range(1, most_secondary + 1)
        if plan.allows(primary, secondary)
        for witness in _witnesses(design)
        if plan.has_disk_witness or witness is not WitnessPlace.DISK
        for shape in _votes(primary, secondary, witness)
    )


def shape_of(design: Design) -> Shape:
    """Return the design's current configuration, whichever nodes of a site lack a vote."""
    primary, secondary, *_ = (*(design.nodes_in(site.id) for site in _main_sites(design)), ())
    return Shape(
        len(primary),
        len(secondary),
        witness_place(design),
        sum(node.votes == 0 for node in primary),
        sum(node.votes == 0 for node in secondary),
    )


def witness_place(design: Design) -> WitnessPlace:
    """Classify the witness; a file share outside both sites counts as at a third site."""
    witness = design.witness
    if witness is None:
        return WitnessPlace.NONE
    if witness.kind is WitnessKind.DISK:
        return WitnessPlace.DISK
    if witness.kind is WitnessKind.CLOUD:
        return WitnessPlace.CLOUD
    role = SiteRole.THIRD if witness.site is None else design.site(witness.site).role
    return {SiteRole.PRIMARY: WitnessPlace.PRIMARY, SiteRole.SECONDARY: WitnessPlace.SECONDARY}.get(
        role, WitnessPlace.THIRD
    )


def reshape(design: Design, shape: Shape, words: DefaultNames = ENGLISH_NAMES) -> Design:
    """Return the design in another configuration, arranged alike, with the matching blueprint id and label.

    Existing nodes are kept in order; added ones copy the last of their site. VMs stay at their site and are distributed
    round-robin; owner lists follow, local nodes first. Raises ``DesignerError`` unless its sites have nodes and the
    counts are in range. Without secondary nodes the result is a single site.
    """
    check_node_counts("shape-nodes", shape.primary, shape.secondary or 1)
    _main_sites(design)
    product = product_after(design, shape)
    if (reason := site_misfit(product, shape.secondary, shape.witness)) is not None:
        raise DesignerError("storage-misfit", reason, subjects=(design.id,))
    if is_unstretched(design) or not shape.secondary or (product and product.replicates_vms):
        design = _restructured(
            design, shape, product if product and shape.secondary else without_replication(product), words
        )
    else:
        design = _with_nodes(_on_product(design, product, words) if product and shape.storage else design, shape)
    if shape.removes_votes:
        design = with_fewest_votes_set(design)
    label = label_of(shape.primary, shape.secondary, product, words)
    return design.evolve(id=design_id_of(shape.primary, shape.secondary), label=label)


def product_after(design: Design, shape: Shape) -> StorageProduct | None:
    """Return the shape's product, or else the design's. A single site that gains a second is stretched as usual."""
    if shape.storage:
        return _product_for(design, shape.storage)
    choice = storage_choice_of(design)
    if choice is not None and choice.product.is_for_one_site and shape.secondary:
        return products_for(oldest_era(design))[0]
    if choice is None:
        return None
    counts = {SiteRole.PRIMARY: shape.primary, SiteRole.SECONDARY: shape.secondary}
    has_pool = any(counts[role] > 1 for role in choice.product.pooled_sites)
    return choice.product if has_pool else on_pools(choice.product, ())


def has_third_site(design: Design) -> bool:
    return design.site_with_role(SiteRole.THIRD) is not None


def witness_after(design: Design, shape: Shape, *, assumes_third_site: bool = False) -> WitnessPlace:
    """Return the witness of the variant that the design gives in this shape.

    Variants are comparable only if all of them have a witness outside their two sites, or none has. A stretched variant
    therefore inherits such a witness, and adds none unless ``assumes_third_site``. For example, a 2+1 without a witness
    gives a 2+2 with a file share at the primary site, even if its arrays have a mediator at a third site.
    """
    present, product, era = shape_of(design), product_after(design, shape), oldest_era(design)
    before = Blueprint(present.primary, present.secondary, era=era, storage=storage_choice_of(design))
    after = Blueprint(shape.primary, shape.secondary, era=era, storage=StorageChoice(product) if product else None)
    usual = usual_witness_of(after)
    fits = present.witness in witnesses_for(era, product) or not shape.storage

    # One site or two clusters keep only a witness that the architect has chosen against the usual one.
    if not after.is_stretched:
        usual_before = {usual_witness_of(before), WitnessPlace.SECONDARY}
        if before.is_stretched:
            usual_before.add(WitnessPlace.PRIMARY)
        return present.witness if fits and present.witness not in usual_before else usual

    if fits and present.witness in {WitnessPlace.THIRD, WitnessPlace.CLOUD}:
        return present.witness
    if fits and before.is_stretched and present.witness is WitnessPlace.DISK:
        return present.witness

    # Without dynamic witness, its vote would make an odd number of votes even.
    if usual is WitnessPlace.NONE:
        return WitnessPlace.NONE
    if before.is_stretched and present.witness in {WitnessPlace.PRIMARY, WitnessPlace.SECONDARY}:
        return present.witness
    if assumes_third_site:
        return WitnessPlace.THIRD

    # An odd number of nodes has a majority without a witness, so it gets none that the design lacks.
    is_odd = (shape.primary + shape.secondary) % 2 == 1
    return WitnessPlace.NONE if is_odd and present.witness is WitnessPlace.NONE else WitnessPlace.PRIMARY


def _restructured(design: Design, shape: Shape, product: StorageProduct, words: DefaultNames) -> Design:
    """Reshape a design that is not stretched, or will not be. A site comes before its nodes, and storage after them."""
    drawn = design
    design = _on_product(design, product, words) if design.is_single_site and shape.secondary else with_roles(design)
    present = shape_of(design)
    design = _with_nodes(design, Shape(shape.primary, shape.secondary or present.secondary, present.witness))
    design = _with_witness_and_votes(_on_product(design, product, words), shape, words)
    if is_unstretched(design):
        design = with_following_network(design, with_own_disks(design))
    return design.evolve(layout=carried_layout(drawn, design))


def _with_nodes(design: Design, shape: Shape) -> Design:
    ends = _main_sites(design)
    counts = ((shape.primary, shape.silent_primary), (shape.secondary, shape.silent_secondary))
    site_nodes = (node for site, count in zip(ends, counts, strict=False) for node in _site_nodes(design, site, *count))
    elsewhere = tuple(node for node in design.nodes if design.site(node.site) not in ends)
    nodes = (*site_nodes, *elsewhere)
    vms = _distribute_vms(design, nodes)
    san_links, witness_parts = _san_links(design, nodes), _witness_parts(design, shape.witness, ends)
    reshaped = design.evolve(
        nodes=nodes,
        san_links=san_links,
        notes=tuple(note.evolve(about=None) for note in design.notes),
        vms=vms,
        groups=_groups_for(design, nodes, vms),
        layout=design.layout.evolve(places=(), routes=()),
        waivers=(),
        **witness_parts,
    )
    notes = remaining_notes(design.notes, reshaped.by_id)
    reshaped = with_following_network(design, with_fitting_pools(design, reshaped))
    return reshaped.evolve(notes=notes, layout=carried_layout(design, reshaped))


def with_quorum(design: Design, shape: Shape) -> Design:
    """Return the design with exactly the shape's witness and votes. Its nodes, VMs and waivers stay as they are."""
    return with_fewest_votes_set(_with_witness_and_votes(design, shape, ENGLISH_NAMES))


def _with_witness_and_votes(design: Design, shape: Shape, words: DefaultNames) -> Design:
    silent = dict(zip(_main_sites(design), (shape.silent_primary, shape.silent_secondary), strict=False))
    voting = {
        node.id: node
        for site, count in silent.items()
        for node in _site_nodes(design, site, len(design.nodes_in(site.id)), count)
    }
    nodes = tuple(voting.get(node.id, node) for node in design.nodes)
    return with_witness_at(design.evolve(nodes=nodes), shape.witness, words)


def with_witness_at(design: Design, place: WitnessPlace, words: DefaultNames = ENGLISH_NAMES) -> Design:
    parts = _witness_parts(design, place, _main_sites(design), words)
    if not parts:
        return design
    notes = tuple(note.evolve(about=None) for note in design.notes)
    changed = design.evolve(notes=notes, layout=design.layout.evolve(places=(), routes=()), **parts)
    notes = remaining_notes(design.notes, changed.by_id)
    changed = with_following_network(design, changed)
    return changed.evolve(notes=notes, layout=carried_layout(design, changed))


def _product_for(design: Design, product_id: str) -> StorageProduct:
    product = product_named(product_id)
    reason = misfit(usual_choice(product, 1, 1), oldest_era(design))
    if reason is not None:
        raise DesignerError("storage-misfit", reason, subjects=(design.id,))
    return product


def _on_product(design: Design, product: StorageProduct, words: DefaultNames) -> Design:
    """Return the design on this product, with its present options where the product has them."""
    if products_of(design) == (product,):
        return design
    counts = node_counts(design)
    choice, before = usual_choice(product, counts[0], counts[-1]), storage_choice_of(design)
    if before is not None:
        paths = before.paths if host_paths(before.product) else None
        choice = replace(choice, volumes=before.volumes, interval_s=before.interval_s, product_name=before.product_name)
        for pool in design.pools[:1] if before.product.pooled_sites and product.pooled_sites else ():
            if pool.copies != plan_of(design).usual_copies(len(design.nodes_in(pool.site or ""))):
                choice = replace(choice, copies=pool.copies)
        choice = choice.keeping(paths, before.mediator)
    return with_storage(design, choice, words)


_MainSites = tuple[Site, ...]
"""The primary site and, unless it is the only one, the secondary."""


def _main_sites(design: Design) -> _MainSites:
    sites = main_sites(design)
    if len(sites) < (1 if is_unstretched(design) and design.is_single_site else 2) or not all(node_counts(design)):
        raise DesignerError(
            "shape-sites",
            msg(
                "To explore configurations, {design} needs a primary and a secondary site with at least one server "
                "each.",
                design=design.label,
            ),
            subjects=(design.id,),
        )
    return sites


def _witnesses(design: Design) -> tuple[WitnessPlace, ...]:
    knows_cloud = all(facts(node.os).cloud_witness for node in design.nodes)
    return tuple(place for place in WitnessPlace if place is not WitnessPlace.CLOUD or knows_cloud)


def _votes(primary: int, secondary: int, witness: WitnessPlace) -> Iterator[Shape]:
    for silent_primary in range(primary + 1):
        for silent_secondary in range(secondary + 1):
            if silent_primary + silent_secondary < primary + secondary:
                yield Shape(primary, secondary, witness, silent_primary, silent_secondary)


def _site_nodes(design: Design, site: Site, count: int, silent: int) -> tuple[Node, ...]:
    """Return ``count`` nodes of a site, padded with copies of its last; the last ``silent`` have no vote."""
    nodes = list(design.nodes_in(site.id)[:count])
    taken = set(design.by_id)
    names = {node.name for node in design.nodes}
    model = design.nodes_in(site.id)[-1].evolve(set_values=set_in_all(design.nodes_in(site.id)))
    while len(nodes) < count:
        node_id = next_id(model.id.rstrip("0123456789") or model.id, taken)
        taken.add(node_id)
        name = _next_name(model.name, names)
        names.add(name)
        nodes.append(model.without_addresses().evolve(id=node_id, name=name, owned=False))
    voting = [as_automatic(node.evolve(votes=1), ValueKind.VOTE) for node in nodes[: count - silent]]
    voteless = [as_set(node.evolve(votes=0), ValueKind.VOTE) for node in nodes[max(count - silent, 0) :]]
    return (*voting, *voteless)


def _next_name(model: str, taken: set[str]) -> str:
    """Count on from the model's number, at its width: P10 is followed by P11, and HV08 by HV09.

    Windows compares only the first 15 characters, so a longer name gives up the end of its stem for the number.
    """
    computer_names = {computer_name(name) for name in taken}
    host = host_name(model) or model
    domain = model.removeprefix(host)
    stem = host.rstrip("0123456789") or host
    digits = host.removeprefix(stem)
    number = int(digits or 0) + 1
    while True:
        ending = str(number).zfill(len(digits))
        kept = stem[: NETBIOS_LENGTH - len(ending)] if host_name(model) else stem
        name = kept + ending + domain
        if computer_name(name) not in computer_names:
            return name
        number += 1


def _san_links(design: Design, nodes: tuple[Node, ...]) -> tuple[SanLink, ...]:
    """Keep the SAN links of existing nodes; added nodes copy those of the site's last node."""
    taken = set(design.by_id)
    links: list[SanLink] = []
    for node in nodes:
        if design.find(node.id) is not None:
            links += (link for link in design.san_links if link.node == node.id)
            continue
        model = design.nodes_in(node.site)[-1].id
        for link in design.san_links:
            if link.node == model:
                link_id = link.id.replace(model, node.id)
                link_id = next_id(f"san-{node.id}-", taken) if link_id in taken else link_id
                taken.add(link_id)
                links.append(link.evolve(id=link_id, node=node.id))
    return tuple(links)


def _distribute_vms(design: Design, nodes: tuple[Node, ...]) -> tuple[VirtualMachine, ...]:
    """Distribute the VMs round-robin over the nodes of their site."""
    nodes_by_site = multimap((node.site, node.id) for node in nodes)
    former_by_site = multimap((node.site, node.id) for node in design.nodes)
    placed: Counter[str] = Counter()
    vms = []
    for vm in design.vms:
        site_id = design.node(vm.node).site
        hosts: Sequence[str] = nodes_by_site[site_id]
        # A VM that was confined to some nodes of its site stays on those, if any remains.
        group = design.group_of(vm.id)
        if group is not None and group.hosts is not None and not group.hosts.issuperset(former_by_site[site_id]):
            hosts = group.hosts_among(hosts) or hosts
        host = hosts[placed[site_id] % len(hosts)]
        vms.append(vm if vm.node == host else vm.with_valid(node=host))
        placed[site_id] += 1
    return tuple(vms)


def _groups_for(design: Design, nodes: tuple[Node, ...], vms: tuple[VirtualMachine, ...]) -> tuple[ResourceGroup, ...]:
    """Rebuild owner lists, local nodes first. A group that may use all nodes of a site may use its new ones too."""
    site_of = {node.id: node.site for node in nodes}
    home_sites = {vm.id: site_of[vm.node] for vm in vms}
    local = local_owners(vms, multimap((node.site, node.id) for node in nodes).values())

    @cache
    def possible_and_remote(owners: tuple[str, ...], home_site: str) -> tuple[tuple[str, ...], list[str]]:
        usable = _nodes_of_owner_sites(design, owners, site_of, home_site)
        remote = [node_id for node_id in usable if site_of[node_id] != home_site]
        return _without_barred(design, owners, site_of, usable), remote

    turns: Counter[str] = Counter()
    groups = []
    for group in design.groups:
        home_site = home_sites[group.vm]
        possible, remote = possible_and_remote(group.possible_owners, home_site)

        # The groups of a site take turns at the first remote owner, so that a lost site spreads them evenly.
        first = turns[home_site] % len(remote) if remote else 0
        turns[home_site] += 1
        in_order = (*local[group.vm], *remote[first:], *remote[:first])
        preferred = tuple(filter(set(possible).__contains__, in_order))

        kept = group.with_hosts(lambda hosts: tuple(node.id for node in nodes if node.id in hosts))
        groups.append(kept.with_valid(preferred_owners=preferred, possible_owners=possible))
    return tuple(groups)


def _nodes_of_owner_sites(design: Design, owners: Sequence[str], site_of: dict[str, str], home_site: str) -> list[str]:
    """Return the new design's nodes, the keys of ``site_of``, at the sites of a group's possible ``owners``."""
    if not owners:
        return list(site_of)
    site_ids = {home_site, *(design.node(owner).site for owner in owners)}
    return [node_id for node_id, site_id in site_of.items() if site_id in site_ids]


def _without_barred(
    design: Design, owners: Sequence[str], site_of: dict[str, str], node_ids: list[str]
) -> tuple[str, ...]:
    """Keep only the group's named owners at a site where it was barred from a node, if one of those owners remains."""
    sites_with_barred = {node.site for node in design.nodes if node.id not in owners}
    sites_with_owner = {site_of[owner] for owner in owners if owner in site_of}
    restricted = sites_with_barred & sites_with_owner
    return tuple(node_id for node_id in node_ids if node_id in owners or site_of[node_id] not in restricted)


def _witness_parts(
    design: Design, place: WitnessPlace, ends: _MainSites, words: DefaultNames = ENGLISH_NAMES
) -> dict[str, object]:
    """Return the design fields to change for this witness; empty if it stays the same."""
    if place is witness_place(design) and _has_independent_witness(design):
        return {}
    quorum = design.cluster.quorum.evolve(mode=QUORUM_MODES[place])

    # The third site goes if only the old witness needed it.
    sites = tuple(site for site in design.sites if site.role is not SiteRole.THIRD or is_site_used(design, site))
    witness: Witness | None = None
    match place:
        case WitnessPlace.NONE:
            pass
        case WitnessPlace.DISK:
            witness = _disk_witness(design, ends[0])
        case WitnessPlace.CLOUD:
            witness = Witness(name="Cloud witness", kind=WitnessKind.CLOUD)
        case WitnessPlace.PRIMARY:
            witness = _share_witness(ends[0])
        case WitnessPlace.SECONDARY:
            witness = _share_witness(ends[-1])
        case WitnessPlace.THIRD:
            third = design.site_with_role(SiteRole.THIRD) or _new_third_site(design, words)
            sites = (*(site for site in sites if site.id != third.id), third)
            witness = _share_witness(third)
    return {
        "cluster": design.cluster.evolve(quorum=quorum),
        "sites": sites,
        "witness": witness,
        "witness_paths": _paths_for(design, place, ends),
    }


def _disk_witness(design: Design, primary: Site) -> Witness:
    """Put the disk on the primary site's array. Of two clusters, the standby may be the only one with an array."""
    arrays = design.arrays_in(primary.id)
    if not arrays and design.replica:
        arrays = design.arrays
    return Witness(
        name="Witness disk",
        kind=WitnessKind.DISK,
        array=arrays[0].id if arrays else None,
        size_mib=1024,
        mirrored=bool(arrays) and any(kind.has_mediator for kind in kinds_of(design)),
    )


def _share_witness(site: Site) -> Witness:
    return Witness(name="File share witness", site=site.id)


def _new_third_site(design: Design, words: DefaultNames) -> Site:
    site_id = next_id("site-w", set(design.by_id)) if "site-w" in design.by_id else "site-w"
    return Site(id=site_id, name=words.third_site, role=SiteRole.THIRD)


def _paths_for(design: Design, place: WitnessPlace, ends: _MainSites) -> tuple[WitnessPath, ...]:
    """Give the sites paths to a witness outside them, and keep those that lead to a mediator."""
    if place in {WitnessPlace.CLOUD, WitnessPlace.THIRD}:
        return design.witness_paths or _new_paths(design, ends)
    mediates_outside = design.mediator is not None and design.mediator.site not in {site.id for site in ends}
    return design.witness_paths if mediates_outside else ()


def _new_paths(design: Design, ends: _MainSites) -> tuple[WitnessPath, ...]:
    taken = set(design.by_id)
    paths = []
    for letter, site in zip("PS", ends, strict=False):
        wanted = f"path-{letter.lower()}"
        path_id = next_id("path-", taken) if wanted in taken else wanted
        paths.append(WitnessPath(id=path_id, name=f"Path {letter}", site=site.id))
    return tuple(paths)


def _has_independent_witness(design: Design) -> bool:
    """Whether the witness is independent of the design's nodes and VMs, which reshaping may change."""
    return design.witness is None or design.witness.hosted_by is None


def is_site_used(design: Design, site: Site) -> bool:
    """Whether anything other than the witness refers to the site."""
    quorum = design.cluster.quorum
    named = site.id in {quorum.preferred_site, quorum.core_group_site, design.mediator and design.mediator.site}
    lines = any(site.id in {link.a, link.b} for link in design.network_links)
    return bool(design.nodes_in(site.id) or design.arrays_in(site.id)) or lines or named
