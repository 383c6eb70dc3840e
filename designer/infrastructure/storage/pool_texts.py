"""Texts about a Storage Spaces Direct pool: its part in the explanation of an outcome, and the hardware it needs."""

from collections.abc import Collection

from designer.base.texts import Message, msg, sentences, with_label
from designer.infrastructure.storage.pool_quorum import (
    PoolLayout,
    complete_racks,
    drive_votes,
    empty_racks,
    has_half_of_drives,
    has_pool_quorum,
    serves_pool,
)
from designer.infrastructure.storage.pool_repair import is_pool_unprotected, settled_pool
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.pool import StoragePool


def offline_text(design: Design, pool: StoragePool, down: Down, node_ids: Collection[str]) -> Message:
    """Explain why these nodes cannot bring the pool's volumes online."""
    reason = _offline_reason(design, pool, down, node_ids)
    drained = tuple(node.name for node in PoolLayout(design, pool).nodes if node.id in down.maintenance)
    if drained:
        return sentences(msg("The drives of {nodes} are in maintenance mode.", nodes=drained), reason)
    return reason


def _offline_reason(design: Design, pool: StoragePool, down: Down, node_ids: Collection[str]) -> Message:
    if not has_pool_quorum(design, pool, down, node_ids):
        held, total = drive_votes(design, pool, down, node_ids)
        if 0 < total == 2 * held:
            return msg("Without a witness, Microsoft rates a pool of four servers for the failure of only one.")
        return msg(
            "The pool has lost quorum: {held} of {total} drives are left, and it needs at least half.",
            held=held,
            total=total,
        )
    if any(design.node(node_id).site in empty_racks(design) for node_id in node_ids):
        return msg("No network joins the racks, so this rack's drives are empty.")
    if down.stale.intersection(node_ids):
        return msg("The remaining copies have missed writes and cannot be used until they are repaired.")
    return msg("All copies of some data are on the failed servers or drives.")


def pool_text(
    design: Design, down: Down, active_members: Collection[str], survivors: Collection[str]
) -> Message | None:
    """Describe the pools that a survivor could use. ``survivors`` have quorum, or are the nodes to force it on."""
    used = [design.pool_by_node.get(node_id) for node_id in survivors]
    texts = []
    for pool in design.pools:
        text = _state_text(design, pool, down, active_members, survivors=survivors) if pool in used else None
        if text:
            texts.append(text if pool.site is None else with_label(pool.name, text))
    return sentences(*texts) if texts else None


def pool_hardware_text(design: Design) -> Message | None:
    """Return the conditions that the supplier of a pool's servers must meet (S102)."""
    if not design.pools:
        return None
    return msg(
        "For Storage Spaces Direct, Microsoft requires servers, adapters, drives and drivers that are certified for "
        "this Windows version in the Windows Server Catalog, flash drives with power-loss protection, and no RAID on "
        "the pool's drives."
    )


def _state_text(
    design: Design, pool: StoragePool, down: Down, active_members: Collection[str], *, survivors: Collection[str]
) -> Message | None:
    if not serves_pool(design, pool, down, survivors):
        return offline_text(design, pool, down, survivors)
    if empty_racks(design):
        return None  # what follows is about the copies in the other rack
    after, racks = settled_pool(design, down, active_members), PoolLayout(design, pool).racks
    own = {node.id for nodes in racks.values() for node in nodes}
    said = []
    if own & (down.unrebuilt - after.unrebuilt):
        said.append(msg("The pool rebuilds the copies of the failed drive in the background."))
    if is_pool_unprotected(design, after):
        said.append(msg("One rack no longer holds a current copy of all data, until the pool is repaired."))
    elif own & (after.stale | after.unrebuilt):
        said.append(msg("The volumes stay online with fewer copies."))
    if not has_half_of_drives(design, pool, down, survivors):
        said.append(_minority_text(design, pool, down, active_members, survivors=survivors))
    lost_rack = any(all(node.id not in survivors for node in nodes) for nodes in racks.values())
    if pool.copies == len(racks) and lost_rack and complete_racks(design, down, survivors):
        said.append(
            msg(
                "Microsoft's documentation is inconsistent on whether a volume with two copies survives the loss of a "
                "rack. We assume that it does."
            )
        )
    return sentences(*said) if said else None


def _minority_text(
    design: Design, pool: StoragePool, down: Down, active_members: Collection[str], *, survivors: Collection[str]
) -> Message:
    """Say what the result rests on where four copies stay usable on fewer than half of the drives."""
    if not active_members and pool.site is None:
        return msg(
            "Microsoft states that four copies survive a rack and a server at once, but the cluster's votes do not "
            "suffice for that. After forced quorum, the volumes may have to be brought online by hand."
        )
    held, total = drive_votes(design, pool, down, survivors)
    return msg(
        "{held} of {total} drives are left. Microsoft states that four copies survive this, although its general rule "
        "of pool quorum needs half of the drives.",
        held=held,
        total=total,
    )
