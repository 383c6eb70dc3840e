"""Host I/O to the other site's array, which uniform access sends between the sites (docs/model/links.md)."""

from collections import Counter
from collections.abc import Sequence

from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.products import product_of
from designer.planning.network.fabrics import inter_switch_links
from designer.storage.capacity.writes import write_rates_by_lun
from designer.topology.carriers import carriers_of, sites_of
from designer.topology.iscsi import iscsi_networks

READ_PERCENT = 70
"""The share of reads in a VM's throughput. It is an assumption: a design has write rates only."""


def far_io_mib_s(design: Design, luns: Sequence[LunPair]) -> tuple[float, float] | None:
    """Return the peak reads and writes across the sites: normally, and after the worse loss of one of the two arrays.

    None if no node has a path to an active array at another site. A node prefers its own site's array, unless the
    paths to it only stand by. A LUN's rate is divided among its VMs, which run on their initial nodes.
    """
    rates, normal, by_site, is_uniform = write_rates_by_lun(design), 0.0, dict[str, float](), False
    for lun in luns:
        if (arbitration := product_of(design, lun).arbitration) is None:
            continue
        users = Counter(vm.node for vm in design.vms if lun.id in vm.luns)
        serving = lun.arrays if arbitration.serves_both else {lun.writable_array}
        for node in design.nodes:
            wired = lun.arrays & {path.array for path in design.san_links_of(node.id)}
            near = {array for array in wired if design.site_of(array) == node.site}
            is_uniform |= wired != near
            if wired != near and users[node.id]:
                mib_s = rates[lun.id].peak_mib_s * users[node.id] / users.total() * 100 / (100 - READ_PERCENT)
                by_site[node.site] = by_site.get(node.site, 0.0) + mib_s
                normal += 0.0 if near & serving else mib_s
    return (normal, max(by_site.values(), default=0.0)) if is_uniform else None


def far_bandwidth(design: Design, links: Sequence[ReplicationLink]) -> tuple[int, bool]:
    """Return the Mbit/s of the routes or inter-switch links with the far paths, and whether ``links`` use them too."""
    if design.uses_iscsi:
        fabrics, sites = (
            {network.id for network in iscsi_networks(design) if network.stretched},
            {*sites_of(design, links[0])},
        )
        between = (line for line in design.network_links if {line.a, line.b} == sites)
        routes = [line for line in between if fabrics.intersection(line.networks or fabrics)]
        is_shared = any(line in routes for link in links for line in carriers_of(design, link))
        return sum(line.rate_mbit for line in routes), is_shared
    carrying = {path.carried_by for path in design.san_links} & {link.id for link in links}
    circuits = [circuit for circuit in inter_switch_links(design) if circuit.link in carrying]
    return sum(circuit.rate_mbit for circuit in circuits), any(circuit.replicates for circuit in circuits)
