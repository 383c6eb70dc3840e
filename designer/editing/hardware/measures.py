"""The measures in which the hardware of two designs can differ, each with its title and the wording of its values.

A measure is of the whole design, such as the storage product, or of each element, such as a node's memory. Elements are
matched by id.
"""

from collections import Counter
from collections.abc import Callable, Iterable
from functools import partial

from msgspec import Struct

from designer.analysis.lookups import sized_gib
from designer.base.texts import Message, msg, msg_n, with_commas, with_label, yes_or_no
from designer.base.units import capacity_text, duration_text, gib_text, microseconds, milliseconds_text, rate_text
from designer.editing.hardware.size_texts import size_text, times_text
from designer.infrastructure.storage.racks import preferred_site
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.array import Array
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.policy import EnablerProduct
from designer.model.products import products_of
from designer.model.services import partnered_ids
from designer.model.storage.product import Switching
from designer.model.tiers import is_from_backup
from designer.model.unknowns import UNKNOWN, is_capacity_unknown
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.network.circuit_speeds import bandwidth_text, circuit_mbit
from designer.planning.platforms import configured_platform
from designer.planning.repository_boxes import repository_boxes
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.storage_choice import storage_choice_of
from designer.resilience.cluster.votes import has_preferred_site, lower_priority_node

Values = tuple[Message | str, ...]
"""A value in words. It is a list, since a design may have two storage products, or no witness."""
WHOLE_DESIGN = ""
"""Stands for an element's id in a measure of the whole design."""
_ById = dict[str, Values]
_PairsById = dict[str, tuple[Values, Values]]


class HardwareMeasure(Struct, frozen=True):
    """Something to compare. ``read`` takes two designs, and returns each element's value in both.

    With ``always_names``, a change names its elements even if all of them change alike.
    """

    title: Message | str
    read: Callable[[Design, Design], _PairsById]
    always_names: bool = False


def circuit_links(design: Design) -> list[NetworkLink | ReplicationLink]:
    """Return the links between the sites that are ordered as circuits. Replication over the LAN needs none."""
    carried = _carried_ids(design)
    return [link for link in inter_site_links(design) if link.id not in carried]


# How the values of two designs are paired


def _of_design(title: Message | str, read: Callable[[Design], Iterable[Message | str]]) -> HardwareMeasure:
    return HardwareMeasure(title, lambda before, after: {WHOLE_DESIGN: (tuple(read(before)), tuple(read(after)))})


def _of_kept_elements(
    title: Message | str, read: Callable[[Design], _ById], *, always_names: bool = False
) -> HardwareMeasure:
    """Make a measure that ignores added and removed elements."""

    def pairs(before: Design, after: Design) -> _PairsById:
        old, new = read(before), read(after)
        return {key: (old[key], new[key]) for key in new if key in old}

    return HardwareMeasure(title, pairs, always_names)


def _of_servers(title: Message, read: Callable[[Design], _ById]) -> HardwareMeasure:
    return HardwareMeasure(title, lambda before, after: _paired_sizes(read(before), read(after)))


def _paired_sizes(old: _ById, new: _ById) -> _PairsById:
    """Pair the sizes of servers or arrays. If all had one size, one more or less of that size is no change."""
    old_sizes = set(old.values())
    if len(old_sizes) != 1:
        return _paired(old, new)
    (common_size,) = old_sizes
    return {key: (common_size, size) for key, size in new.items()}


def _paired(old: _ById, new: _ById) -> _PairsById:
    return {key: (old.get(key, ()), new.get(key, ())) for key in old | new}


# The values of the whole design


def _products(design: Design) -> list[Message | str]:
    """Name the products as the window's header does: the selected Cluster Enabler, whichever arrays it has."""
    configured, products = configured_platform(design).product, products_of(design)
    if not products and design.platform is None and storage_choice_of(design) is None:
        return []
    if configured.enabler is not EnablerProduct.NONE:
        products = tuple(configured if product.switching is Switching.ENABLER else product for product in products)
    return list(dict.fromkeys(product.title for product in products or (configured,)))


def _product_names(before: Design, after: Design) -> _PairsById:
    """Compare the names of one kind of replication product. Another kind is a change of ``PRODUCT``."""
    old, new = clusters_of(before).settings, clusters_of(after).settings
    return {WHOLE_DESIGN: ((old.title,), (new.title,))} if old.product is new.product else {}


def _node_counts(design: Design) -> Values:
    counts = [len(design.nodes_in(site.id)) for site in design.sites]
    return ("+".join(str(count) for count in counts if count),) if design.nodes else ()


def _array_models(design: Design) -> list[Message]:
    counts = Counter(array.model or name_of_choice(array.family) for array in design.arrays)
    return [times_text(count, model) for model, count in counts.items()]


def _mediators(design: Design) -> list[Message | str]:
    return [design.name_of(mediator.site) if mediator.site else msg("Cloud") for mediator in design.mediators]


def _placed_witness(design: Design) -> Values:
    witness = design.witness
    if witness is None:
        return ()
    place = witness.hosted_by or witness.array or witness.site
    return (with_commas(name_of_choice(witness.kind), design.name_of(place) if place else None),)


def _placed_mediator(design: Design) -> list[Message | str]:
    hosts = [design.name_of(mediator.hosted_by) for mediator in design.mediators if mediator.hosted_by]
    return [*hosts] or _mediators(design)


def _interval(design: Design) -> Values:
    if not replicated_vms(design):
        return ()
    return (duration_text(microseconds(clusters_of(design).settings.interval_s)),)


def _circuits(design: Design) -> list[Message]:
    counts = Counter[int]()
    for link in circuit_links(design):
        counts[circuit_mbit(link)] += link.paths if isinstance(link, ReplicationLink) else 1
    return [times_text(count, rate_text(rate_mbit)) for rate_mbit, count in sorted(counts.items())]


def _uncopied_vms(design: Design) -> Values:
    partnered = partnered_ids(design)
    needing_copy = (vm for vm in design.vms if not is_from_backup(design, vm) and vm.id not in partnered)
    return (str(sum(vm.kept_local or not vm.replicated for vm in needing_copy)),)


# The values of each element


def _node_sizes(kind: ValueKind, design: Design) -> _ById:
    return {node.id: (size_text(design, node, kind),) for node in design.nodes}


def _drives(design: Design) -> _ById:
    return {node.id: (size_text(design, node, ValueKind.DRIVES),) if node.drives else () for node in design.nodes}


def _cpu_families(design: Design) -> _ById:
    return {node.id: (node.cpu_family or msg("model not known"),) for node in design.nodes}


def _compatibility_modes(design: Design) -> _ById:
    return {node.id: (yes_or_no(node.processor_compatibility),) for node in design.nodes}


def _volume_sizes(design: Design) -> _ById:
    return {lun.id: _distinct(gib_text(copy.size_gib) for copy in lun.copies) for lun in design.luns}


def _volume_copies(design: Design) -> _ById:
    return {lun.id: (msg_n("{n} copy", "{n} copies", len(lun.copies)),) for lun in design.luns}


def _entered_capacities(design: Design) -> _ById:
    return {array.id: (gib_text(array.usable_gib),) if array.usable_gib else () for array in design.arrays}


def _preferred_site(design: Design) -> Values:
    """Name the site where the preference has an effect. 2012 R2 has another property for it."""
    site_id = preferred_site(design)
    if site_id is not None and has_preferred_site(design):
        return (design.name_of(site_id),)
    node_id = lower_priority_node(design)
    return () if node_id is None else (with_label("LowerQuorumPriorityNodeID", design.name_of(node_id)),)


def _capacities(gib_of: Callable[[Design, Array], int], before: Design, after: Design) -> _PairsById:
    """Give the arrays' capacities in TiB, as the bill does, unless rounding would hide a difference."""
    old_gib = {array.id: gib_of(before, array) for array in before.arrays}
    new_gib = {array.id: gib_of(after, array) for array in after.arrays}
    sizes_gib = {*old_gib.values(), *new_gib.values()}
    rounded_sizes = {str(capacity_text(gib)) for gib in sizes_gib}
    text = capacity_text if len(rounded_sizes) == len(sizes_gib) else gib_text

    old: _ById = {key: (text(gib),) for key, gib in old_gib.items()}
    new: _ById = {key: (text(gib),) for key, gib in new_gib.items()}
    for design, texts in ((before, old), (after, new)):
        texts.update({array.id: (UNKNOWN,) for array in design.arrays if is_capacity_unknown(design, array)})
    return _paired_sizes(old, new)


def _bandwidths(design: Design) -> _ById:
    carried = _carried_ids(design)
    links = design.network_links + design.replication_links
    return {link.id: (msg("over the LAN") if link.id in carried else bandwidth_text(design, link),) for link in links}


def _lengths(design: Design) -> _ById:
    lengths: _ById = {}
    for link in design.network_links + design.replication_links:
        distance = (msg("{value}\u00a0km", value=link.distance_km),) if link.distance_km else ()
        lengths[link.id] = (*distance, milliseconds_text(link.rtt_us))
    return lengths


def _carried_ids(design: Design) -> set[str]:
    return {link.id for link in design.replication_links if is_on_routes(design, link)}


def _distinct(values: Iterable[Message | str]) -> Values:
    return tuple(dict.fromkeys(values))


def _counted(count: int) -> Values:
    return (str(count),) if count else ()


# Sites and quorum
SITES = _of_design(msg("Sites"), lambda design: (site.name for site in design.sites))
WITNESS = _of_design(msg("Witness"), lambda design: (name_of_choice(design.witness.kind),) if design.witness else ())
VOTES = _of_kept_elements(msg("Votes"), lambda design: {node.id: (str(node.votes),) for node in design.nodes})
NODES_WITHOUT_VOTE = _of_design(
    msg("Servers without a vote"), lambda design: (node.name for node in design.nodes if not node.votes)
)

# Servers
NODES = _of_design(msg("Servers"), _node_counts)
MEMORY = _of_servers(msg("Memory per server"), partial(_node_sizes, ValueKind.MEMORY))
CORES = _of_servers(msg("Cores per server"), partial(_node_sizes, ValueKind.CPU))
DRIVES = _of_servers(msg("Drives per server"), _drives)
CPUS = _of_servers(msg("CPUs"), _cpu_families)
CPU_COMPATIBILITY = _of_kept_elements(field_label("processor_compatibility"), _compatibility_modes)

# Storage
PRODUCT = _of_design(msg("Storage product"), _products)
PRODUCT_NAME = HardwareMeasure(field_label("product_name"), _product_names)
ARRAYS = _of_design(msg("Arrays"), _array_models)
SAN = _of_design(field_label("san"), lambda design: (name_of_choice(design.san),) if design.arrays else ())
MEDIATOR = _of_design(msg("Mediator"), _mediators)
ENABLER = _of_design(msg("Cluster Enabler"), lambda design: (name_of_choice(design.cluster.enabler.product),))
DATA_COPIES = _of_design(msg("Data copies"), lambda design: _distinct(str(pool.copies) for pool in design.pools))
CSVS = _of_design(msg("Number of CSVs"), lambda design: _counted(sum(lun.csv for lun in design.luns)))
OTHER_LUNS = _of_design(msg("Other LUNs"), lambda design: _counted(sum(not lun.csv for lun in design.luns)))
VOLUMES = _of_design(msg("Volumes"), lambda design: (gib_text(sum(lun.r1.size_gib for lun in design.luns)),))
VOLUME_SIZE = _of_kept_elements(msg("Volume size"), _volume_sizes, always_names=True)
SIZED_CAPACITY = HardwareMeasure(msg("Array capacity"), partial(_capacities, sized_gib))
"""The arrays as they were last sized, which is what an edit changes."""
ORDERED_CAPACITY = HardwareMeasure(msg("Array capacity"), partial(_capacities, ordered_gib))
"""The arrays as the bill lists them, which is more if their volumes have grown since they were sized."""
REPOSITORIES = _of_design(
    msg("Backup capacity needed"), lambda design: _distinct(box.detail for box in repository_boxes(design))
)

# Replication and links
INTERVAL = _of_design(field_label("interval_s"), _interval)
UNCOPIED_VMS = _of_design(msg("VMs without a second copy"), _uncopied_vms)
REPLICATION_LINKS = _of_design(
    msg("Replication link"), lambda design: (name_of_choice(link.protocol) for link in design.replication_links)
)
REMOTE_PATHS = _of_design(
    msg("Host paths to the other site"),
    lambda design: _counted(sum(link.carried_by is not None for link in design.san_links)),
)
CIRCUITS = _of_design(msg("Links between the sites"), _circuits)
BANDWIDTH = HardwareMeasure(
    msg("Bandwidth"), lambda before, after: _paired(_bandwidths(before), _bandwidths(after)), always_names=True
)
LINK_LENGTH = _of_kept_elements(msg("Distance and latency"), _lengths, always_names=True)

# Equipment that stays in service. An element that comes or goes is no change of these.
KEPT_MEMORY = _of_kept_elements(msg("Memory"), partial(_node_sizes, ValueKind.MEMORY), always_names=True)
KEPT_CORES = _of_kept_elements(msg("CPUs"), partial(_node_sizes, ValueKind.CPU), always_names=True)
KEPT_DRIVES = _of_kept_elements(msg("Drives"), _drives, always_names=True)
KEPT_CAPACITY = _of_kept_elements(msg("Array capacity"), _entered_capacities, always_names=True)
KEPT_BANDWIDTH = _of_kept_elements(msg("Bandwidth"), _bandwidths, always_names=True)
VOLUME_COPIES = _of_kept_elements(msg("Volume"), _volume_copies, always_names=True)
PLACED_WITNESS = _of_design(msg("Witness"), _placed_witness)
PLACED_MEDIATOR = _of_design(msg("Mediator"), _placed_mediator)

# Its effect depends on the Windows version, so it can change while its field stays.
PREFERRED_SITE = _of_design(field_label("preferred_site"), _preferred_site)
