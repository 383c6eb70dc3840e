"""Cache of routed and labelled links, reused while their inputs are unchanged.

Most edits change only a name or a value, and routing and label placement dominate the cost of a diagram.
"""

from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.lan_lines import wire_lan
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.placement import Placing
from designer.drawing.diagram.replication_lines import wire_replication
from designer.drawing.diagram.san_lines import wire_sans
from designer.drawing.diagram.storage_links import wire_storage
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState
from designer.infrastructure.topology.carriers import carried_links
from designer.infrastructure.two_clusters.clusters import used_witness_paths
from designer.model.design import Design
from designer.planning.sizing.distance import stated_distance_km

_CACHE_SIZE = 4
"""Number of diagrams cached, for switching between variants."""


class _Cache:
    """Recent wirings, newest first. The tuple is replaced as a whole, which makes it thread-safe."""

    def __init__(self) -> None:
        self.wirings: tuple[LinkPainter, ...] = ()


_CACHE = _Cache()


def wired(
    design: Design,
    placing: Placing,
    condition: DisplayState,
    lettering: Lettering,
    *,
    revealed: frozenset[str] = frozenset(),
) -> LinkPainter:
    """Return all links of the design, routed and labelled. The caller may add to the result."""
    for known in _CACHE.wirings:
        if (
            _link_states(known.condition) == _link_states(condition)
            and known.lettering == lettering
            and known.revealed == revealed
            and known.placing == placing
            and _routing_inputs(known.design) == _routing_inputs(design)
        ):
            return known.renamed(design)
    fresh = LinkPainter(design, placing, condition, lettering, revealed=revealed)
    wire(fresh)
    _CACHE.wirings = (fresh.renamed(design), *_CACHE.wirings[: _CACHE_SIZE - 1])
    return fresh


def wire(wiring: LinkPainter) -> None:
    """Route and label every link, in an order that keeps crossings few."""
    wire_lan(wiring)
    wire_sans(wiring)
    wire_replication(wiring)
    wire_storage(wiring)


def _link_states(condition: DisplayState) -> tuple[object, ...]:
    """Return the part of a condition that links show; most steps of a simulation change only VMs."""
    return condition is AS_DESIGNED, condition.health, condition.qualities, condition.pairs, condition.progress


def _routing_inputs(design: Design) -> tuple[object, ...]:
    """Return the fields besides positions that links depend on; node and array names affect only tooltips.

    Unchanged values are identical objects, so comparing them is fast.
    """
    return (
        design.san_links,
        design.network_links,
        design.networks,
        stated_distance_km(design),
        architecture_look(design).arrow_link(),
        carried_links(design),
        bool(design.switches),
        used_witness_paths(design),
        design.layout.routes,
        design.luns,
        design.witness,
        design.mediators,
        design.pools,
        [(node.id, node.site, node.drives) for node in design.nodes],
        [(array.id, array.site, array.family) for array in design.arrays],
    )
