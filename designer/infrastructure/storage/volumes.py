"""Questions about several volumes at once, each of which its own kind answers."""

from collections.abc import Iterable
from itertools import cycle

from designer.infrastructure.storage.access import replication_up
from designer.infrastructure.storage.copies import stores_with_data
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import PairStatus, apply_consistency_groups
from designer.infrastructure.storage.pool_repair import lost_stores
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node


def pairs_at_start(design: Design) -> tuple[PairStatus, ...]:
    """Return the design's pairs, reconciled with the replication links and consistency groups."""
    up = Down()
    pairs = (
        kind_of(design, lun).pair_at_start(lun, replicating=replication_up(design, up, lun)) for lun in design.luns
    )
    return apply_consistency_groups(design, tuple(pairs))


def leaves_volumes_behind(design: Design, lun_ids: Iterable[str]) -> bool:
    """Whether a VM that changes sites uses redirected access to these LUNs instead of reversing their replication."""
    return all(kind_of(design, lun).stays_behind(lun) for lun in map(design.lun, lun_ids))


def needs_cluster(design: Design, lun_ids: Iterable[str]) -> bool:
    """Whether one of these volumes lies on the nodes' drives, and so goes offline without cluster quorum."""
    return any(not kind_of(design, lun).has_arrays for lun in map(design.lun, lun_ids))


def spread_owners(design: Design, luns: Iterable[LunPair], site_id: str) -> dict[str, Node]:
    """Assign the volumes, by id, to the site's nodes in turn."""
    return dict(zip((lun.id for lun in luns), cycle(design.nodes_in(site_id)), strict=False))


def planned_owners(design: Design) -> dict[str, Node]:
    """Return the nodes to which the runbook gives the active-active CSVs, by id. Windows places the other CSVs."""
    homes = {lun: kind_of(design, lun).owner_site(design, lun) for lun in mirrored_volumes(design) if lun.csv}
    owners: dict[str, Node] = {}
    for site in design.sites:
        owners |= spread_owners(design, (lun for lun, home in homes.items() if home == site.id), site.id)
    return owners


def is_data_lost(design: Design, down: Down, lun_ids: Iterable[str]) -> bool:
    """Whether no copy is left of one of these volumes."""
    lost = lost_stores(design, down)
    return bool(lost) and any(stores_with_data(design, design.lun(lun_id)) <= lost for lun_id in lun_ids)
