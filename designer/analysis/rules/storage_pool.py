"""Rules for every Storage Spaces Direct pool, and for campus and stretch clusters (docs/storage)."""

from collections.abc import Callable, Iterable, Iterator
from functools import wraps
from math import ceil

from msgspec import Struct

from designer.analysis.bandwidth_remedy import bandwidth_remedy
from designer.analysis.by_architecture import analysis_of
from designer.analysis.finding import Severity
from designer.analysis.lookups import ids
from designer.analysis.rule import Check, Observation, Rule, eras_before
from designer.base.texts import msg, sentences
from designer.base.units import milliseconds_text, rate_text
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.storage.capacity.raw_limits import exceeds_raw_limits, raw_limits_tb, raw_tb
from designer.infrastructure.storage.capacity.volume_count import advised_volume_count
from designer.infrastructure.storage.lookup import kind_for
from designer.infrastructure.storage.pool_quorum import racks_of
from designer.infrastructure.storage.selection import replica_volumes
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts
from designer.model.link import NetworkLink
from designer.model.node import Edition, Node
from designer.model.pool import PoolPlatform, StoragePool
from designer.model.products import products_of
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.storage.product import StorageProduct
from designer.model.witness import WitnessKind
from designer.planning.sizing.distance import assumes_one_location, exceeds_one_location, stated_distance_km
from designer.planning.storage_plans import STRETCH_PRODUCT, STRETCH_SITE_NODES, plan_of
from designer.resilience.cluster.votes import witness_vote_configured
from designer.resilience.evaluation.name_lists import named

_RACKS = 2


class _Platform(Struct, frozen=True):
    """A platform's limits: nodes in a rack, drives in a node, and storage ports of a node across the link."""

    label: str
    most_nodes: int
    least_drives: int
    ports: int


_PLATFORMS = {
    PoolPlatform.WINDOWS_SERVER: _Platform("Windows Server", most_nodes=5, least_drives=4, ports=1),
    PoolPlatform.AZURE_LOCAL: _Platform("Azure Local", most_nodes=4, least_drives=2, ports=2),
}


def _for_campus(check: Callable[[Design, StoragePool], Iterable[Observation]]) -> Check:
    @wraps(check)
    def checked(design: Design) -> Iterable[Observation]:
        return () if design.pool is None else check(design, design.pool)

    return checked


def for_each_pool(check: Callable[[Design, StoragePool], Iterable[Observation]]) -> Check:
    @wraps(check)
    def checked(design: Design) -> Iterable[Observation]:
        return (observation for pool in design.pools for observation in check(design, pool))

    return checked


def pool_nodes(design: Design, pool: StoragePool) -> list[Node]:
    return [node for node in design.nodes if design.pool_by_node.get(node.id) is pool]


def _site_pools(design: Design) -> dict[str, StoragePool]:
    return {pool.site: pool for pool in design.pools if pool.site is not None}


def _product(design: Design) -> StorageProduct | None:
    return next((product for product in products_of(design) if kind_for(product).spans_racks), None)


def _rack_sizes(design: Design) -> tuple[int, ...]:
    return tuple(len(nodes) for site in design.sites if (nodes := design.nodes_in(site.id)))


def _links_between_racks(design: Design) -> list[NetworkLink]:
    return [link for link in design.network_links if design.nodes_in(link.a) and design.nodes_in(link.b)]


def old_windows(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD01: copies are placed by rack from Windows Server 2025 on."""
    product, order = _product(design), tuple(Era)
    if product is None:
        return
    old = [node for node in design.nodes if order.index(node.os) < order.index(product.first_era)]
    if old:
        yield Observation(
            (*ids(old), pool.id),
            msg(
                "A campus cluster requires {system}, which is not installed on {nodes}.",
                system=facts(product.first_era).label,
                nodes=named(design, ids(old)),
            ),
            msg("Use Windows Server 2025 with update KB5072033 or later, or Azure Local 2510 or later."),
        )


def not_datacenter(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD02: Windows Server needs the Datacenter edition; Azure Local has no editions."""
    lesser = [node for node in pool_nodes(design, pool) if node.edition is not Edition.DATACENTER]
    if lesser and pool.platform is PoolPlatform.WINDOWS_SERVER:
        yield Observation(
            (*ids(lesser), pool.id),
            msg(
                "Storage Spaces Direct requires the Datacenter edition, which is not installed on {nodes}.",
                nodes=named(design, ids(lesser)),
            ),
            msg("Use the Datacenter edition on all servers."),
        )


def unsupported_racks(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD03: exactly two racks of equal size, up to the platform's limit."""
    sizes, platform = _rack_sizes(design), _PLATFORMS[pool.platform]
    if sizes and (len(sizes) != _RACKS or len(set(sizes)) > 1 or sizes[0] > platform.most_nodes):
        yield Observation(
            (pool.id,),
            msg(
                "The servers are arranged as {sizes}. {platform} supports two equal racks, from 1+1 to {most}+{most}.",
                sizes="+".join(map(str, sizes)),
                platform=platform.label,
                most=platform.most_nodes,
            ),
            msg("Put the same number of servers, at most {most}, into each of two racks.", most=platform.most_nodes),
        )


def high_latency(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD04: every write waits for the other rack."""
    product = _product(design)
    limit = None if product is None else product.max_rtt_us
    for link in _links_between_racks(design):
        if limit is not None and link.rtt_us > limit.value:
            yield Observation(
                (link.id, pool.id),
                msg(
                    "{link} has a latency of {latency}; at most {most} is supported between the racks.",
                    link=link.name,
                    latency=milliseconds_text(link.rtt_us),
                    most=milliseconds_text(limit.value),
                ),
                msg("Place the racks closer together, or use Storage Replica or active-active arrays."),
            )


def distant_racks(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD23: both racks must be in one location, however low the latency. A campus is assumed to span up to 2 km."""
    if exceeds_one_location(design):
        distance_km = stated_distance_km(design) or 0
        yield Observation(
            (pool.id,),
            msg("The sites are {km}\u00a0km apart, but a campus cluster must be in one location.", km=distance_km),
            msg("Place the racks closer together, or use Storage Replica or active-active arrays."),
        )


def unstated_location(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD24: until a distance is stated, one location is a condition of the design."""
    if assumes_one_location(design):
        yield Observation(
            (pool.id,),
            msg("A campus cluster must be in one location, and no distance is stated."),
            msg("If both racks are in one building or campus, enter a distance of 0\u00a0km."),
        )


def too_few_drives(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD05: the minimum for flash drives without a cache tier."""
    platform = _PLATFORMS[pool.platform]
    short = [node for node in pool_nodes(design, pool) if node.drives < platform.least_drives]
    if short:
        yield Observation(
            (*ids(short), pool.id),
            msg(
                "{platform} requires at least {least} drives in each server; there are fewer in {nodes}.",
                platform=platform.label,
                least=platform.least_drives,
                nodes=named(design, ids(short)),
            ),
            msg("Add flash drives, not counting the boot drive."),
        )


def unequal_drives(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD06: the number must be the same; a different size only strands capacity."""
    nodes = [node for node in pool_nodes(design, pool) if node.drives]
    remedy = msg("Give every server the same number of drives of the same size.")
    if len({node.drives for node in nodes}) > 1:
        text = msg("The servers have different numbers of drives, so a rack may not have pool quorum on its own.")
        if pool.site is not None:
            text = msg("The servers of {pool} have different numbers of drives.", pool=pool.name)
        yield Observation((pool.id, *ids(nodes)), text, remedy)
    elif len({node.drive_gib for node in nodes}) > 1:
        text = msg("The servers have drives of different sizes, so some capacity may be unusable.")
        yield Observation((pool.id, *ids(nodes)), text, remedy, Severity.WARNING)


def unsupported_copies(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD07: Azure Local fixes the copies by rack size; Windows Server also nests four on 1+1."""
    smallest = min(_rack_sizes(design), default=0)
    if (
        pool.platform is not PoolPlatform.AZURE_LOCAL
        or not smallest
        or pool.copies == plan_of(design).usual_copies(smallest)
    ):
        return
    if smallest == 1:
        yield Observation(
            (pool.id,), msg("On 1+1, Azure Local keeps two copies."), msg("Use two copies, or add servers.")
        )
    else:
        yield Observation((pool.id,), msg("From 2+2 on, Azure Local keeps four copies."), msg("Use four copies."))


def unsuitable_witness(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD08: a file share or cloud witness outside both racks."""
    witness = design.witness
    remedy = msg("Use a cloud witness, or a file share at a third location that each rack reaches on its own.")
    if witness is None or not witness_vote_configured(design):
        yield Observation((pool.id,), msg("A campus cluster requires a witness to survive the loss of a rack."), remedy)
    elif witness.kind is WitnessKind.DISK:
        yield Observation((witness.id, pool.id), msg("Storage Spaces Direct does not support a disk witness."), remedy)
    elif design.share_site is not None and design.nodes_in(design.share_site):
        text = msg(
            "The witness is in {rack}, so the loss of that rack stops the cluster.",
            rack=design.name_of(design.share_site),
        )
        yield Observation((witness.id, pool.id), text, remedy)


def volumes_exceed_capacity(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD09: volumes that do not fit are an error, and those that use the reserve a warning."""
    capacity = capacity_of(design, pool)
    if capacity.free_gib >= 0 or not capacity.raw_gib:
        return
    remedy = msg("Add drives, or reduce the volumes to {usable}\u00a0GiB in total.", usable=capacity.usable_gib)
    if capacity.volumes_gib > capacity.most_gib:
        text = msg(
            "The volumes total {volumes}\u00a0GiB, but {pool} holds at most {most}\u00a0GiB.",
            volumes=capacity.volumes_gib,
            pool=pool.name,
            most=capacity.most_gib,
        )
        yield Observation((pool.id,), text, remedy)
    else:
        text = msg(
            "The volumes use part of the {reserve}\u00a0GiB that {pool} should keep free to rebuild a failed drive.",
            reserve=capacity.reserve_gib,
            pool=pool.name,
        )
        yield Observation((pool.id,), text, remedy, Severity.WARNING)


def low_bandwidth(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD10: Azure Local's formula (nodes of a rack, ports, port rate) at the slowest supported port."""
    links = _links_between_racks(design)
    needed = max(_rack_sizes(design), default=0) * _PLATFORMS[pool.platform].ports * limits.POOL_PORT_MBIT.value
    rate = sum(link.rate_mbit for link in links)
    if links and rate < needed:
        text = msg(
            "The racks are connected with {rate}, but their servers' storage traffic needs at least {needed}.",
            rate=rate_text(rate),
            needed=rate_text(needed),
        )
        more_bandwidth = msg("Increase the bandwidth between the racks: it carries every write and every repair.")
        remedy = bandwidth_remedy(design, ids(links), more_bandwidth, msg("Choose another storage product."))
        yield Observation((*ids(links), pool.id), text, remedy)


def two_copies(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD11: the how-to says that two copies do not survive a rack; the topology page and Azure Local say they do."""
    if pool.copies == _RACKS and pool.platform is PoolPlatform.WINDOWS_SERVER and len(racks_of(design)) == _RACKS:
        yield Observation(
            (pool.id,),
            msg(
                "Microsoft's documentation is inconsistent on whether a volume with two copies survives the loss of a "
                "rack. We assume that it does."
            ),
            msg(
                "Test the loss of a rack before going into production, or use four copies with at least two servers "
                "in each rack."
            ),
        )


def stretch_on_old_windows(design: Design) -> Iterator[Observation]:
    """SD12: Windows Server 2022 and earlier have no stretch cluster with Storage Spaces Direct."""
    order, first = tuple(Era), STRETCH_PRODUCT.first_era
    old = [node for node in design.nodes if order.index(node.os) < order.index(first)]
    if old and _site_pools(design):
        yield Observation(
            ids(old),
            msg(
                "A pool at each site requires {system}, which is not installed on {nodes}.",
                system=facts(first).label,
                nodes=named(design, ids(old)),
            ),
            msg("Use {system}, or choose other storage.", system=facts(first).label),
        )


def stretch_support_unconfirmed(design: Design) -> Iterator[Observation]:
    """SD26: the topology is new in Windows Server, so we advise having the server vendor's support in writing."""
    if pools := _site_pools(design):
        yield Observation(
            ids(pools.values()),
            msg("S2D stretch is new in Windows Server 2025, and the server vendor's support is unconfirmed."),
            msg("Before ordering, have the server vendor confirm in writing that it supports S2D stretch."),
        )


def unsupported_sites(design: Design) -> Iterator[Observation]:
    """SD13: two sites with the same number of nodes and of drives, from 2+2 to 8+8 nodes."""
    pools, sizes = _site_pools(design), _rack_sizes(design)
    if not pools or not sizes:
        return
    subjects, least, most = ids(pools.values()), STRETCH_SITE_NODES[0], STRETCH_SITE_NODES[-1]
    drives = [sum(node.drives for node in design.nodes_in(site)) for site in pools]
    if len(sizes) != _RACKS or not plan_of(design).allows(*sizes):
        yield Observation(
            subjects,
            msg(
                "The servers are arranged as {sizes}. A pool at each site requires two equal sites, from "
                "{least}+{least} to {most}+{most}.",
                sizes="+".join(map(str, sizes)),
                least=least,
                most=most,
            ),
            msg("Put the same number of servers, {least} to {most}, at each of two sites.", least=least, most=most),
        )
    elif len(set(drives)) > 1:
        text = msg("The sites have {drives} drives, but must have the same number.", drives="+".join(map(str, drives)))
        yield Observation(subjects, text, msg("Give every server the same number of drives of the same size."))


def unsuitable_mirror(design: Design) -> Iterator[Observation]:
    """SD14: a three-way mirror keeps each copy on another node of its site; a nested one needs two nodes and 2019."""
    for site, pool in _site_pools(design).items():
        if pool.copies == 3 > len(design.nodes_in(site)):
            text = msg("{pool} keeps three copies, which requires three servers at its site.", pool=pool.name)
            yield Observation((pool.id,), text, msg("Use two copies, or add servers."))
        elif pool.copies == 4 and (len(design.nodes_in(site)) != 2 or oldest_era(design) in eras_before(Era.W2019)):
            text = msg(
                "{pool} keeps four copies, which requires exactly two servers with Windows Server 2019 or later.",
                pool=pool.name,
            )
            yield Observation((pool.id,), text, msg("Use two copies on two servers, and three on more."))


def disk_witness(design: Design) -> Iterator[Observation]:
    """SD15: with a pool at a site, the witness is a file share or in the cloud."""
    if _site_pools(design) and design.witness is not None and design.witness.kind is WitnessKind.DISK:
        text = msg("Storage Spaces Direct does not support a disk witness.")
        yield Observation((design.witness.id,), text, analysis_of(design).disk_witness_remedy)


def too_much_capacity(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD20: at most 400 TB in a node and 4 PB in a pool; 100 TB and 1 PB on Windows Server 2016."""
    era = oldest_era(design)
    sizes_tb = [raw_tb(node.drives, node.drive_gib) for node in pool_nodes(design, pool)]
    if era is not None and exceeds_raw_limits(sizes_tb, era):
        node_tb, pool_tb = raw_limits_tb(era)
        text = msg(
            "{pool} has {raw}\u00a0TB of drives, with up to {largest}\u00a0TB in a server. This Windows version "
            "supports {pool_limit}\u00a0TB in a pool and {node_limit}\u00a0TB in a server.",
            pool=pool.name,
            raw=ceil(sum(sizes_tb)),
            largest=ceil(max(sizes_tb)),
            pool_limit=pool_tb,
            node_limit=node_tb,
        )
        yield Observation((pool.id,), text, msg("Use fewer or smaller drives in each server."))


def large_volumes(design: Design, pool: StoragePool) -> Iterator[Observation]:
    """SD22: Microsoft advises at most 64 TB for a volume, taken as 65,536 GiB."""
    most_gib = limits.POOL_VOLUME_GIB.value
    large = [lun for lun in design.luns_on(pool.id) if lun.r1.array == pool.id and lun.r1.size_gib > most_gib]
    if large:
        text = msg(
            "{pool} has volumes of up to {size}\u00a0GiB, but Microsoft advises at most 64\u00a0TB: {volumes}.",
            pool=pool.name,
            volumes=named(design, ids(large)),
            size=max(lun.r1.size_gib for lun in large),
        )
        remedy = msg("Spread the VMs' disks over more volumes, as many as the pool has servers or a multiple of that.")
        yield Observation((*ids(large), pool.id), text, remedy)


def many_volumes(design: Design) -> Iterator[Observation]:
    """SD25: Microsoft advises at most 64 volumes in a cluster, and 32 on Windows Server 2016.

    The copies and logs of Storage Replica are assumed to count, since each is a volume of a pool.
    """
    count = sum(len(design.luns_on(pool.id)) for pool in design.pools)
    most = advised_volume_count(design)
    if count > most:
        text = msg("Volumes in the cluster: {count}. Microsoft advises at most {most}.", count=count, most=most)
        counted = msg("We count the copies and logs of Storage Replica too.") if replica_volumes(design) else None
        remedy = msg("Use fewer volumes, of up to 64\u00a0TB each, or divide the VMs between several clusters.")
        yield Observation(ids(design.pools), sentences(text, counted), remedy)


_ERROR, _CAMPUS = Severity.ERROR, ("S87", "S88")
RULES: tuple[Rule, ...] = (
    Rule("SD01", _ERROR, msg("Windows version without campus clusters"), _for_campus(old_windows), _CAMPUS),
    Rule("SD02", _ERROR, msg("Storage Spaces Direct without Datacenter"), for_each_pool(not_datacenter), ("S103",)),
    Rule("SD03", _ERROR, msg("Unsupported rack sizes"), _for_campus(unsupported_racks), _CAMPUS),
    Rule("SD04", _ERROR, msg("Latency between the racks too high"), _for_campus(high_latency), _CAMPUS),
    Rule("SD05", _ERROR, msg("Too few drives in a server"), for_each_pool(too_few_drives), ("S102",)),
    Rule("SD06", _ERROR, msg("Servers with different drives"), for_each_pool(unequal_drives), ("S102",)),
    Rule("SD07", _ERROR, msg("Unsupported number of copies"), _for_campus(unsupported_copies), ("S88",)),
    Rule("SD08", _ERROR, msg("No suitable witness for the pool"), _for_campus(unsuitable_witness), ("S87", "S101")),
    Rule("SD09", _ERROR, msg("Volumes exceed the pool's capacity"), for_each_pool(volumes_exceed_capacity), ("S100",)),
    Rule(
        "SD10",
        Severity.WARNING,
        msg("Low bandwidth between the racks"),
        _for_campus(low_bandwidth),
        ("S88", "S102"),
        Standing.JUDGEMENT,
    ),
    Rule("SD11", Severity.INFO, msg("Two copies and the loss of a rack"), _for_campus(two_copies), _CAMPUS),
    Rule("SD12", _ERROR, msg("Windows version without a pool at each site"), stretch_on_old_windows, ("S87", "S202")),
    Rule("SD13", _ERROR, msg("Unsupported server or drive counts"), unsupported_sites, ("S200",)),
    Rule("SD14", _ERROR, msg("Mirror does not suit the servers"), unsuitable_mirror, ("S100", "S110")),
    Rule("SD15", _ERROR, msg("Disk witness with a pool"), disk_witness, ("S87", "S101")),
    Rule("SD20", _ERROR, msg("Raw capacity above the limit"), for_each_pool(too_much_capacity), ("S102",)),
    Rule("SD22", Severity.WARNING, msg("Volume larger than advised"), for_each_pool(large_volumes), ("S100",)),
    Rule("SD23", _ERROR, msg("Campus cluster between distant sites"), _for_campus(distant_racks), ("S87",)),
    Rule("SD24", Severity.INFO, msg("One location is not confirmed"), _for_campus(unstated_location), ("S87",)),
    Rule("SD25", Severity.WARNING, msg("More volumes than advised"), many_volumes, ("S100",)),
    Rule(
        "SD26",
        Severity.INFO,
        msg("S2D stretch needs the server vendor's support"),
        stretch_support_unconfirmed,
        ("S202",),
        Standing.JUDGEMENT,
    ),
)
