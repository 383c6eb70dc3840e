"""The bandwidth that replication leaves to a live migration on the routes between the switches."""

from collections import Counter
from operator import is_

from designer.base.memoize import memoize
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.resilience.failover.resync import bundles_of, links_between, total_bps, write_rates
from designer.resilience.network.fair_share import BITS_PER_KIB, left_bps
from designer.resilience.network.migration_path import MigrationPath


def spare_mbit(design: Design, down: Down, path: MigrationPath) -> float:
    """Return the bandwidth that is left on the path while all VMs write at their average rate."""
    if path.line is None or not design.switches:
        return path.rate_mbit
    spare_bps = left_bps(total_bps((path.line,)), _replicated_bps(design, down)[path.line.id])
    return min(path.rate_mbit, spare_bps / 1_000_000)


@memoize(same=is_)
def _replicated_bps(design: Design, down: Down) -> Counter[str]:
    """Spread the writes over the working routes in proportion to their bandwidth."""
    rates, written, taken = write_rates(design, {vm.id for vm in design.vms}), Counter[frozenset[str]](), Counter[str]()
    for lun in design.luns:
        written[lun.arrays] += rates[lun.id] * BITS_PER_KIB
    for ends, bps in written.items():
        for bundle in bundles_of(design, down, links_between(design, down, ends)).values():
            taken.update({line.id: bps * total_bps((line,)) // total_bps(bundle) for line in bundle})
    return taken
