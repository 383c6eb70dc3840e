"""Host I/O to the other site's array, which uniform access sends between the sites (docs/model/links.md)."""

from collections.abc import Sequence

from designer.base.grouping import group_by
from designer.infrastructure.topology.carriers import carriers_of, sites_of
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.products import product_of
from designer.model.write_load import Stream, write_load
from designer.planning.network.fabrics import inter_switch_links

READ_PERCENT = 70
"""The share of reads in a VM's throughput. It is an assumption: a design has write rates only."""


def far_io_mib_s(design: Design, luns: Sequence[LunPair]) -> tuple[float, float] | None:
    """Return the peak reads and writes across the sites: normally, and after the worse loss of one of the two arrays.

    None if no node has a path to an active array at another site. A node prefers its own site's array, unless the
    paths to it only stand by. The VMs run on their initial nodes.
    """
    load, is_uniform = write_load(design), False
    normal, by_site = list[Stream](), dict[str, list[Stream]]()
    wired_arrays = {node.id: {path.array for path in design.san_links_of(node.id)} for node in design.nodes}
    site_arrays = {site.id: {store.id for store in design.stores if store.site == site.id} for site in design.sites}
    for lun in luns:
        if (arbitration := product_of(design, lun).arbitration) is None:
            continue
        users = group_by(load.by_lun[lun.id], lambda stream: stream.vm and design.vm(stream.vm).node)
        serving = lun.arrays if arbitration.serves_both else {lun.writable_array}
        for node in design.nodes:
            wired = lun.arrays & wired_arrays[node.id]
            near = wired & site_arrays[node.site]
            is_uniform |= wired != near
            if wired != near and node.id in users:
                by_site.setdefault(node.site, []).extend(users[node.id])
                normal += () if near & serving else users[node.id]

    def io_mib_s(streams: Sequence[Stream]) -> float:
        return load.total(streams).peak_mib_s * 100 / (100 - READ_PERCENT)

    return (io_mib_s(normal), max(map(io_mib_s, by_site.values()), default=0.0)) if is_uniform else None


def has_far_writers(design: Design, link: ReplicationLink) -> bool:
    """Whether a VM writes to the other site's array in normal operation, because the paths to its own only stand by."""
    far_luns_by_site: dict[str, set[str]] = {site.id: set() for site in design.sites}
    for lun in design.luns:
        arbitration = product_of(design, lun).arbitration
        if arbitration is None or arbitration.serves_both or lun.arrays != {link.a, link.b}:
            continue
        for array_id in lun.arrays - {lun.writable_array}:
            far_luns_by_site[design.site_of(array_id)].add(lun.id)
    return any(far_luns_by_site[design.node(vm.node).site].intersection(vm.luns) for vm in design.vms)


def far_bandwidth(design: Design, links: Sequence[ReplicationLink]) -> tuple[int, bool]:
    """Return the Mbit/s of the routes or inter-switch links with the far paths, and whether ``links`` use them too."""
    rates_mbit, is_shared = far_circuits(design, links)
    return round(sum(rates_mbit)), is_shared


def far_circuits(design: Design, links: Sequence[ReplicationLink]) -> tuple[list[float], bool]:
    """Return the same, with the rate of each circuit."""
    if design.uses_iscsi:
        fabrics, sites = (
            {network.id for network in iscsi_networks(design) if network.stretched},
            {*sites_of(design, links[0])},
        )
        between = (line for line in design.network_links if {line.a, line.b} == sites)
        routes = [line for line in between if fabrics.intersection(line.networks or fabrics)]
        is_shared = any(line in routes for link in links for line in carriers_of(design, link))
        return [line.rate_mbit for line in routes], is_shared
    carrying = {path.carried_by for path in design.san_links} & {link.id for link in links}
    if not design.switches:
        paths_mbit: list[float] = []
        for link in links:
            if link.id in carrying:
                paths_mbit += [link.rate_mbit / link.paths] * link.paths
        return paths_mbit, bool(carrying)
    circuits = [circuit for circuit in inter_switch_links(design) if circuit.link in carrying]
    return [circuit.rate_mbit for circuit in circuits], any(circuit.replicates for circuit in circuits)
