"""Which nodes can bring a Storage Spaces Direct pool online: pool quorum and a complete copy (S87, S101).

Each rack holds an equal share of the copies of every slab, on different nodes. Slabs are spread over all drives, so a
rack lacks some slab as soon as it misses as many nodes as it has copies. If every rack lacks some, it is assumed that
one slab is missing from all of them. On 1+1, four copies are a nested mirror, with two in each node (S110).
"""

from collections.abc import Collection

from designer.model.design import Design
from designer.storage.capacity.pool_capacity import racks_of
from designer.topology.down import Down


def copies_per_rack(design: Design) -> dict[str, int]:
    """Return, by site, the number of nodes over which the rack spreads the copies of one slab."""
    racks = racks_of(design)
    copies = 0 if design.pool is None else design.pool.copies
    return {site: min(max(copies // len(racks), 1), len(nodes)) for site, nodes in racks.items()}


def has_four_copies(design: Design) -> bool:
    """Whether two equal racks hold two copies each, which Microsoft states to survive a rack and one more fault."""
    racks = [(len(nodes), sum(node.drives for node in nodes)) for nodes in racks_of(design).values()]
    return design.pool is not None and design.pool.copies == 4 and len(racks) == 2 and racks[0] == racks[1]


def copies_per_node(design: Design) -> int:
    """Return the most copies of one slab that a node holds, on different drives."""
    return 2 if has_four_copies(design) and set(copies_per_rack(design).values()) == {1} else 1


def drive_votes(design: Design, down: Down, node_ids: Collection[str]) -> tuple[int, int]:
    """Return the working drives in these nodes, and all drives of the pool. Failed drives stay in the total."""
    holders = [node for node in design.nodes if node.drives]
    held = sum(node.drives - (node.id in down.drives) for node in holders if node.id in node_ids)
    return held, sum(node.drives for node in holders)


def has_half_of_drives(design: Design, down: Down, node_ids: Collection[str]) -> bool:
    """Whether these nodes meet the general rule of pool quorum (S101).

    Half of the drives is enough: the pool's owner breaks the tie, and ownership follows cluster quorum.
    """
    held, total = drive_votes(design, down, node_ids)
    return 0 < total <= 2 * held


def has_pool_quorum(design: Design, down: Down, node_ids: Collection[str]) -> bool:
    """Whether these nodes have pool quorum, provided that they have cluster quorum.

    With four copies, one rack that lacks one node or one drive is enough (S87, S88). No source extends that to further
    faults, so a failed drive counts until it is replaced, even if its copies have been rebuilt.
    """
    if has_half_of_drives(design, down, node_ids):
        return True
    return has_four_copies(design) and any(
        any(node.id in node_ids for node in nodes)
        and sum(node.id not in node_ids or node.id in down.drives for node in nodes) <= 1
        for nodes in racks_of(design).values()
    )


def complete_racks(design: Design, down: Down, node_ids: Collection[str]) -> tuple[str, ...]:
    """Return the sites at which these nodes hold a current copy of every slab."""
    current = frozenset(node_ids) - down.stale
    if down.unrebuilt and copies_per_node(design) == 1:
        current -= down.unrebuilt
    copies = copies_per_rack(design)
    return tuple(
        site for site, nodes in racks_of(design).items() if sum(node.id not in current for node in nodes) < copies[site]
    )


def serves_pool(design: Design, down: Down, node_ids: Collection[str]) -> bool:
    """Whether these connected nodes can keep the volumes online, provided that they have cluster quorum."""
    return (
        design.pool is not None
        and has_pool_quorum(design, down, node_ids)
        and bool(complete_racks(design, down, node_ids))
    )
