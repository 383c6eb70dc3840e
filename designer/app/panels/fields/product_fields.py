"""Which inspector fields apply to a design's storage product, and what the product calls them."""

from designer.base.texts import Message, msg
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.copies import is_left_unreplicated
from designer.infrastructure.storage.lookup import kind_for, kinds_of, pool_of
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import Array, LunPair, PairState, ReplicationMode, ReplicationTechnology
from designer.model.design import Design, Element
from designer.model.labels.choice_labels import short_name_of_choice
from designer.model.link import Network, ReplicationLink, SanLink
from designer.model.node import Node
from designer.model.policy import EnablerProduct
from designer.model.pool import PoolPlatform, StoragePool
from designer.model.products import (
    has_replaceable_rtt_limit,
    has_unknown_storage,
    is_generic,
    product_for,
    product_of,
    products_of,
)
from designer.model.site import Site
from designer.model.storage.product import StorageProduct
from designer.model.unknowns import DESCRIBE_LINKS, has_unknown_witness, unknowns_of, volumes_of_unknown_mode
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup, ResourceSettings
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import local_csvs

_LINK_FAILURE = frozenset({"domino", "link_limbo_ms", "autolink_recovery"})
_REPLICATION = _LINK_FAILURE | {"mode", "state", "writable", "stale_s", "cycle_s", "consistency_group"}
_GROUP_ENABLER = frozenset(
    {"cluster_enabler_resource", "disk_depends_on_enabler", "policy"}
    | {f"enabler_resource.{name}" for name in ResourceSettings.model_fields}
)
_CLUSTER_ENABLER = frozenset(
    {f"enabler.{name}" for name in ("product", "version", "policy", "takeover_link_down", "delay_failback")}
)
_ROLE_CHANGE = {
    "timings.role_change_ms": msg("Direction change"),
    "timings.role_change_per_device_ms": msg("Change per volume"),
}
_PAIR_TECHNOLOGIES = tuple(
    (technology.value, short_name_of_choice(technology))
    for technology in ReplicationTechnology
    if kind_for(product_for(technology)).has_replica
)


def unused_fields(design: Design, element: Element) -> frozenset[str]:
    """Return the paths of the element's fields that mean nothing for its product."""
    match element:
        case LunPair():
            return _of_lun(design, element) | _of_preference(design, element) | _of_second_copy(design, element)
        case Node():
            return _of_node(design, element)
        case ResourceGroup() if not uses_enabler(design):
            return _GROUP_ENABLER
        case Array() | ReplicationLink() | SanLink() | Witness():
            return _of_storage(design, element)
        case _:
            return _of_place(design, element)


def unused_settings(design: Design) -> frozenset[str]:
    """Return the paths of the cluster settings that mean nothing for the design's products."""
    unused = set() if uses_enabler(design) else set(_CLUSTER_ENABLER)
    if not has_r1_and_r2(design) and not any(kind.replicates_by_nodes for kind in kinds_of(design)):
        unused |= set(_ROLE_CHANGE)
    if not _has_mediator(design):
        unused.add("timings.io_pause_ms")
    if not any(map(is_generic, design.luns)) or has_unknown_storage(design):
        unused |= {"generic_arrays.product_name", "generic_arrays.without_mediator"}
    if not has_replaceable_rtt_limit(design):
        unused.add("generic_arrays.max_rtt_us")
    if not design.cluster.metro_witness and (design.mediator is not None or not _has_mediator(design)):
        unused.add("metro_witness")
    if not volumes_of_unknown_mode(design):
        unused.add("is_replication_mode_unknown")
    if DESCRIBE_LINKS.isdisjoint(unknowns_of(design)):
        unused.add("are_links_unknown")
    if not has_unknown_witness(design):
        unused.add("quorum.is_witness_unknown")
    return frozenset(unused)


def setting_labels(design: Design) -> dict[str, Message]:
    """Return the labels, by path, that replace those in SRDF's words."""
    return {} if has_r1_and_r2(design) else _ROLE_CHANGE


def storage_labels(design: Design) -> dict[str, Message]:
    """Return the labels, by path, that replace those in an array's words."""
    return {"luns": msg("Volumes"), "r1.array": msg("Storage")} if design.pools else {}


def uses_enabler(design: Design) -> bool:
    """Whether a Cluster Enabler is configured, or could be."""
    return design.cluster.enabler.product is not EnablerProduct.NONE or has_r1_and_r2(design)


def has_r1_and_r2(design: Design) -> bool:
    """Whether the arrays swap roles. While nothing is replicated, the platform decides."""
    return any(kind.has_r1_and_r2 for kind in kinds_of(design) or (kind_for(platform_of(design).product),))


def _has_mediator(design: Design) -> bool:
    return any(kind.has_mediator for kind in kinds_of(design))


def copy_titles(design: Design, lun: LunPair) -> tuple[Message, Message]:
    """Return the headings of the LUN's two copies in the product's words."""
    product = product_of(design, lun)
    if lun.r2 is None and (pool_of(design, lun) or not has_r1_and_r2(design)):
        return msg("Storage"), msg("Storage")
    if kind_for(product).has_r1_and_r2:
        return msg("R1 copy"), msg("R2 copy")
    if lacks_preference(lun):
        return msg("First copy"), msg("Second copy")
    first, second = product.words.source, product.words.target
    if lun.writable_array != lun.r1.array:
        first, second = second, first
    return msg("Copy: {role}", role=first), msg("Copy: {role}", role=second)


def writable_label(product: StorageProduct) -> Message | None:
    """Return the product's name for the array that hosts write to; None for the usual one."""
    kind = kind_for(product)
    if kind.has_mediator:
        return msg("Preferred side")
    return msg("Source side") if kind.replicates_by_nodes else None


def state_entries(product: StorageProduct, present: PairState) -> tuple[tuple[object, str], ...]:
    """Return one pair state for each of the product's state names; nothing if it uses SRDF's names."""
    if not product.words.states:
        return ()
    named = {product.words.state(state): state for state in reversed(PairState)}
    named[product.words.state(present)] = present
    return tuple((state.value, product.words.state(state)) for state in PairState if state in named.values())


def technology_entries(design: Design, lun: LunPair) -> tuple[tuple[object, Message | str], ...]:
    """Return the products that can replicate the volume. One without a second copy gets it from the design's own."""
    if lun.r2 is not None:
        return _PAIR_TECHNOLOGIES
    technology = platform_of(design).product.technology
    return ((technology.value, short_name_of_choice(technology)),)


def _of_second_copy(design: Design, lun: LunPair) -> frozenset[str]:
    """Logs, and the CSVs that sizing keeps at one site, are meant to have one copy."""
    is_local = lun.id in log_volumes(design) or lun.id in local_csvs(design)
    has_choice = lun.r2 is not None or (is_left_unreplicated(design, lun) and not is_local)
    return frozenset() if has_choice else frozenset({"technology"})


def _of_lun(design: Design, lun: LunPair) -> frozenset[str]:
    if lun.r2 is None and pool_of(design, lun):
        return _REPLICATION | {"r1.array", "r1.device"}
    if lun.r2 is None and not has_r1_and_r2(design):
        return _REPLICATION
    kind = kind_for(product_of(design, lun))
    if kind.has_r1_and_r2:
        return frozenset()
    if not kind.has_one_source and lun.mode is ReplicationMode.SYNC:
        return _LINK_FAILURE | {"cycle_s", "mode"}
    return _LINK_FAILURE | {"cycle_s"}


def _of_preference(design: Design, lun: LunPair) -> frozenset[str]:
    if lacks_preference(lun):
        return frozenset({"writable"})
    arbitration = product_of(design, lun).arbitration
    may_race = lun.r2 is not None and arbitration is not None and arbitration.may_lack_preference
    return frozenset() if may_race else frozenset({"no_preference"})


def _of_node(design: Design, node: Node) -> frozenset[str]:
    unused = set() if uses_enabler(design) else {"cluster_enabler_installed"}
    in_pool = node.id in design.pool_by_node
    is_alone = any(cluster.node_ids == {node.id} and not cluster.arrays for cluster in each_cluster(design))
    if not in_pool and not node.pool_reserve_mib:
        unused.add("pool_reserve_mib")
    if not (in_pool or is_alone or node.drives):
        unused |= {"drives", "drive_gib"}
    if not _has_fabric(design, node.site):
        unused |= {"hbas", "hba_rate_mbit", "wwpns"}
    return frozenset(unused)


def _has_fabric(design: Design, site_id: str) -> bool:
    return not design.uses_iscsi and (not design.pools or bool(design.arrays_in(site_id)))


def _of_place(design: Design, element: Element) -> frozenset[str]:
    """Only Fibre Channel has fabrics, and only a pool across both sites has a choice of platform."""
    if isinstance(element, Site) and not _has_fabric(design, element.id):
        return frozenset({"fabrics", "fabrics_owned"})
    if isinstance(element, Network) and element.stretched:
        return frozenset({"secondary_subnet"})
    if isinstance(element, StoragePool) and element.site and element.platform is PoolPlatform.WINDOWS_SERVER:
        return frozenset({"platform"})
    return frozenset()


def _of_storage(design: Design, element: Array | ReplicationLink | SanLink | Witness) -> frozenset[str]:
    products = products_of(design)
    is_classic = has_r1_and_r2(design)
    match element:
        case Array():
            is_licensed = is_classic or element.licences or any(product.licences for product in products)
            applies = {"licences": bool(is_licensed), "write_intent_log": is_classic, "wwpns": not design.uses_iscsi}
        case ReplicationLink():
            on_arrays = is_classic or not all(kind.replicates_by_nodes for kind in kinds_of(design))
            applies = {"shares_host_fabric": element.shares_host_fabric or (on_arrays and not design.switches)}
        case SanLink():
            is_remote = design.node(element.node).site != design.array(element.array).site
            applies = {"carried_by": is_remote and not design.uses_iscsi}
        case Witness():
            applies = {"mirrored": element.mirrored or _has_mediator(design)}
    return frozenset(path for path, is_used in applies.items() if not is_used)
