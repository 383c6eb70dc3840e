"""The one function that generates a design's automatic values (docs/sizing.md).

A design holds three things: the client's facts, the variant's choices, and the values that the architect has set.
``generate`` works out the rest from those: where the VMs and their disks go, and every automatic size, link figure and
vote. It never reads the present number of an automatic value, so the order of earlier edits cannot matter.

The wizard, the import, New variant, Propose, a sweep, a change of product and Resize all prepare a design and call it.
"""

from collections.abc import Callable, Collection, Iterable

from designer.model.design import Design
from designer.model.node import Node
from designer.model.set_values import (
    Generated,
    ValueKey,
    as_set,
    generated_elements,
    is_fixed,
    with_changes_set,
    with_each,
)
from designer.model.tiers import tier_groups
from designer.model.value_kind import ValueKind
from designer.planning.sizing.capacity import (
    movable_volumes,
    separable_vms,
    with_packed_volumes,
    with_sized_drives,
    with_sized_volumes,
)
from designer.planning.sizing.distance import site_distance_km, with_link_distances, with_stated_distance
from designer.planning.sizing.links import with_sized_links
from designer.planning.sizing.nodes import with_sized_nodes
from designer.planning.sizing.placement import confinable_vms, with_balanced_vms
from designer.planning.sizing.votes import with_kept_votes, with_votes
from designer.planning.structure.by_architecture import structure_of
from designer.planning.structure.local_vms import local_vms

_Step = Callable[[Design], Design]

_STEPS: tuple[tuple[_Step, frozenset[ValueKind]], ...] = (
    (with_votes, frozenset({ValueKind.VOTE})),
    (with_link_distances, frozenset({ValueKind.DISTANCE, ValueKind.LATENCY})),
    (with_sized_volumes, frozenset({ValueKind.VOLUME_SIZE})),
    (with_sized_drives, frozenset({ValueKind.DRIVES})),
    (with_sized_nodes, frozenset({ValueKind.MEMORY, ValueKind.CPU})),
    (with_sized_links, frozenset({ValueKind.BANDWIDTH})),
)
"""Each step with the kinds of values that it gives. A step may read the results of those before it."""


def generate(design: Design, *, rebalances: bool = True) -> Design:
    """Return the design with its VMs placed and every automatic value generated. Set values and owned sizes stay.

    Without ``rebalances``, the VMs keep their nodes unless their tiers move them.
    """
    start = design
    # Votes decide whether VMs can be kept at one site, so they come before the placement.
    design = with_votes(with_known_set_values(design))
    design = _with_second_copies(design)
    if rebalances or design.groups != start.groups:
        design = _with_placed_vms(design)
    design = _with_values(with_packed_volumes(design))
    return start if design == start else design


def generate_values(design: Design, wanted: Iterable[ValueKey]) -> Design:
    """Generate only these values, where they are automatic, and move no VM. This serves an element that is drawn."""
    design, wanted = with_known_set_values(design), set(wanted)
    for step, kinds in _STEPS:
        element_ids = {element_id for element_id, kind in wanted if kind in kinds}
        if element_ids:
            kept = [(element_id, kind) for element_id in element_ids for kind in kinds]
            design = _with_step(design, step, element_ids, set(kept) - wanted)
    return design


def rebalanced(design: Design) -> Design:
    """Balance the VMs over the nodes as they are. No size changes, and no VM leaves its volume."""
    return with_balanced_vms(design, movable=(), on_equal_nodes=False)


def with_known_set_values(design: Design, basis: Design | None = None) -> Design:
    """Decide who set each value of a design from an earlier release, whose file does not say. No number changes.

    A value counts as set unless generating, for the VMs where they are, gives exactly it. The answer is stored, so
    this happens once. ``basis`` is the design with facts that it was sized for but does not hold.
    """
    if design.records_set_values:
        return design
    distance_km = site_distance_km(design)
    basis = with_stated_distance(basis or design, distance_km)
    generated = {element.id: element for element in generated_elements(_with_values(basis))}

    def decided(element: Generated) -> Generated:
        element = with_changes_set(generated[element.id], element)
        if isinstance(element, Node) and element.preset:
            return as_set(element, ValueKind.MEMORY, ValueKind.CPU)
        return element

    design = with_each(with_stated_distance(design, distance_km), decided)
    return with_kept_votes(design).evolve(records_set_values=True)


def _with_second_copies(design: Design) -> Design:
    """Decide by their tiers which VMs use the second site."""
    if not tier_groups(design) and not local_vms(design):
        return design
    return structure_of(design).with_copies(design, confinable_vms, separable_vms)


def _with_placed_vms(design: Design) -> Design:
    """Automatic nodes come out equal, so their present sizes do not count. Beside fixed nodes they may not."""
    has_fixed_size = [is_fixed(node, ValueKind.MEMORY) or is_fixed(node, ValueKind.CPU) for node in design.nodes]
    are_all_fixed = all(is_fixed(node, ValueKind.MEMORY) and is_fixed(node, ValueKind.CPU) for node in design.nodes)
    movable = movable_volumes(design)
    if not are_all_fixed:
        design = with_balanced_vms(design, movable, on_equal_nodes=True)
    if any(has_fixed_size):
        design = with_sized_nodes(with_sized_drives(design))
        design = with_balanced_vms(design, movable, on_equal_nodes=False)
    return design


def _with_values(design: Design) -> Design:
    for step, _ in _STEPS:
        design = step(design)
    return design


def _with_step(design: Design, step: _Step, element_ids: Collection[str], kept: Collection[ValueKey]) -> Design:
    """Take the step's result for these elements alone. Their ``kept`` values are held as if they were set."""

    def held(element: Generated) -> Generated:
        return as_set(element, *(kind for element_id, kind in kept if element_id == element.id))

    generated = {element.id: element for element in generated_elements(step(with_each(design, held)))}

    def taken(element: Generated) -> Generated:
        if element.id not in element_ids:
            return element
        return generated[element.id].evolve(set_values=element.set_values)

    return with_each(design, taken)
