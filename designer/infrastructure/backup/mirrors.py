"""The synchronous mirrors through which a restore writes.

A restored block is acknowledged only when both sites have it, and by then it is no longer reduced. So a mirror over
2 × 1 Gbit/s takes at most 250 MB/s, however fast the repository is. Like a full copy, it has the links to itself.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.infrastructure.storage.racks import copies_across_racks, rack_links, volumes_across_racks
from designer.infrastructure.topology.carriers import carried_links, carried_mbit
from designer.infrastructure.two_clusters.sizing import GB_PER_GIB
from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.link import ReplicationLink


class Mirror(Struct, frozen=True):
    """``vms`` are those with a disk on one of its volumes."""

    vms: frozenset[str]
    rate_mb_s: float

    def writing_s(self, gib: float) -> float:
        return gib * GB_PER_GIB * 1000 / self.rate_mb_s


def is_mirrored(lun: LunPair) -> bool:
    return len(lun.copies) > 1 and lun.mode is ReplicationMode.SYNC and lun.state is PairState.SYNCHRONIZED


def mirrors_of(design: Design) -> list[Mirror]:
    """Return the mirrors between the sites or racks that hold VMs, while nothing has failed."""
    mirrors = []
    for lun_ids, rate_mb_s in _mirrored_volumes(design):
        vms = frozenset(vm.id for vm in design.vms if not lun_ids.isdisjoint(vm.luns))
        if vms:
            mirrors.append(Mirror(vms, rate_mb_s))
    return mirrors


def _mirrored_volumes(design: Design) -> Iterator[tuple[set[str], float]]:
    """Yield the volumes that share links, with their rate. Without a link, no write waits for the other copy."""
    luns_by_stores = defaultdict(set)
    for lun in filter(is_mirrored, design.luns):
        luns_by_stores[lun.arrays].add(lun.id)
    for stores, lun_ids in luns_by_stores.items():
        links = [link for link in carried_links(design) if {link.a, link.b} == stores]
        if links:
            yield lun_ids, _rate_mb_s(design, links)

    if between_racks := rack_links(design):
        yield volumes_across_racks(design), _rate_mb_s(design, between_racks) / copies_across_racks(design)


def _rate_mb_s(design: Design, links: Sequence[ReplicationLink]) -> float:
    compression = min(link.compression for link in links)
    return compression * sum(carried_mbit(design, link) for link in links) / 8
