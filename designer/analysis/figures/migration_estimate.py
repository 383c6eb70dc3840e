"""The live migrations of a design as the rules and documents read them, estimated once for all of them."""

from designer.analysis.design_cache import is_same_to_rules
from designer.base.memoize import memoize
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.node import Node
from designer.resilience.migration.moves import Moves
from designer.resilience.network.migration_path import migration_order, path_over


@memoize(same=is_same_to_rules)
def moves_of(design: Design) -> Moves:
    return Moves(design)


def migration_mbit(design: Design, source: Node, target: Node) -> int:
    """Return the bandwidth of the fastest live migration network between two nodes, end to end; 0 without one."""
    ways = (path_over(design, Down(), network, (source, target)) for network in migration_order(design, None))
    return max((way.rate_mbit for way in ways if way is not None), default=0)
