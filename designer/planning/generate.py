"""The one function that generates a design's automatic values (docs/model/sizes.md).

A design holds three things: the client's facts, the variant's choices, and the values that the architect has set.
``generate`` works out the rest from those: where the VMs and their disks go, and every automatic size, link figure,
vote and replication interval. It never reads the present number of an automatic value, so the order of earlier edits
cannot matter.

Every edit calls it, and so do the wizard, the import, Add variants and a sweep.
"""

from collections.abc import Callable, Collection, Iterable, Mapping

from msgspec import Struct

from designer.base.grouping import multimap
from designer.base.ids import replace_by_id
from designer.model.design import Design
from designer.model.set_values import (
    Generated,
    ValueKey,
    as_set,
    generated_elements,
    is_fixed,
    with_each,
)
from designer.model.site import SiteRole
from designer.model.tiers import tier_groups
from designer.model.value_kind import ValueKind
from designer.planning.availability_groups import (
    members_for_standby,
    with_members_at_standby,
    without_replicas_of_groups,
)
from designer.planning.network.switching import with_fitting_switches
from designer.planning.repository_boxes import with_repository_boxes
from designer.planning.sizing.capacity import with_sized_arrays, with_sized_drives, with_sized_volumes
from designer.planning.sizing.csv_packing import movable_volumes, separable_vms, with_packed_volumes
from designer.planning.sizing.distance import with_link_distances
from designer.planning.sizing.links import with_sized_links
from designer.planning.sizing.nodes import node_needs, size_of, with_sized_nodes
from designer.planning.sizing.placement import confinable_vms, with_balanced_vms, with_fitting_shares
from designer.planning.sizing.replica_interval import with_replica_interval
from designer.planning.sizing.votes import with_votes
from designer.planning.structure.by_architecture import structure_of
from designer.planning.structure.local_vms import local_vms


class _Step(Struct, frozen=True):
    """A function that generates all automatic values of these ``kinds``, in the whole design."""

    run: Callable[[Design], Design]
    kinds: tuple[ValueKind, ...]


_STEPS = (
    _Step(with_votes, (ValueKind.VOTE,)),
    _Step(with_link_distances, (ValueKind.DISTANCE, ValueKind.LATENCY)),
    _Step(with_sized_volumes, (ValueKind.VOLUME_SIZE,)),
    _Step(with_sized_arrays, (ValueKind.VOLUME_SIZE,)),
    _Step(with_sized_drives, (ValueKind.DRIVES,)),
    _Step(with_sized_nodes, (ValueKind.MEMORY, ValueKind.CPU)),
    _Step(with_replica_interval, (ValueKind.INTERVAL,)),
    _Step(with_sized_links, (ValueKind.BANDWIDTH,)),
)
"""A step may read the results of those before it."""


def generate(design: Design) -> Design:
    """Return the design with every automatic value generated; the very same design if none changes."""
    start = design
    # Votes decide whether VMs can be kept at one site, so they come before the placement.
    design = with_votes(design)
    moved_ids = members_for_standby(design)
    design = _with_second_copies(with_members_at_standby(design, moved_ids))
    design = without_replicas_of_groups(design, moved_ids)
    design = _with_placed_vms(design)
    design = with_generated_values(with_packed_volumes(design))
    if design.listed_sizes.switches:  # the usual sizes already follow each change of the network
        design = with_fitting_switches(design)
    design = with_repository_boxes(design)
    return start if design == start else design


def generate_values(design: Design, wanted: Iterable[ValueKey]) -> Design:
    """Generate only these values, where they are automatic, and move no VM. This serves an element that is drawn."""
    wanted = set(wanted)
    for step in _STEPS:
        kinds_by_element = multimap((element_id, kind) for element_id, kind in wanted if kind in step.kinds)
        if kinds_by_element:
            design = _with_wanted_values(design, step, kinds_by_element)
    return design


def with_generated_values(design: Design) -> Design:
    """Generate the automatic sizes, link figures, votes and interval for the VMs where they are."""
    for step in _STEPS:
        design = step.run(design)
    return design


def with_gathered_vms(design: Design) -> Design:
    """Undo the spreading of the VMs: each one that is free to move returns to the primary site, with its disks."""
    homeless_ids = {vm.id for vm in design.vms if vm.home_site is None}

    def with_home(homed: Design, role: SiteRole | None) -> Design:
        vms = (vm.evolve(home_site=role) if vm.id in homeless_ids else vm for vm in homed.vms)
        return homed.evolve(vms=tuple(vms))

    gathered = with_balanced_vms(with_home(design, SiteRole.PRIMARY), movable_volumes(design), on_equal_nodes=True)
    return with_packed_volumes(with_home(gathered, None))


def _with_second_copies(design: Design) -> Design:
    """Decide by their tiers which VMs use the second site."""
    if not tier_groups(design) and not local_vms(design):
        return design
    decided = structure_of(design).with_copies(design, confinable_vms, separable_vms)
    set_vms = [vm for vm in design.vms if is_fixed(vm, ValueKind.SECOND_COPY)]
    if not set_vms:
        return decided
    set_groups = filter(None, (design.group_of(vm.id) for vm in set_vms))
    return decided.evolve(vms=replace_by_id(decided.vms, *set_vms), groups=replace_by_id(decided.groups, *set_groups))


def _with_placed_vms(design: Design) -> Design:
    """Balance the VMs over the nodes, although the sizes of automatic nodes depend on the placement in turn."""
    are_sizes_fixed = [is_fixed(node, kind) for node in design.nodes for kind in (ValueKind.MEMORY, ValueKind.CPU)]
    movable = movable_volumes(design)

    # Automatic nodes will be sized alike, so the first pass takes all nodes to be equal.
    if not all(are_sizes_fixed):
        design = with_balanced_vms(design, movable, on_equal_nodes=True)

    # A set or owned node may be too small for an equal share. Size the rest, and balance by the real sizes.
    if any(are_sizes_fixed):
        design = with_sized_nodes(with_sized_drives(design))
        if all(are_sizes_fixed) or _has_small_node(design):
            design = with_balanced_vms(design, movable, on_equal_nodes=False)
            design = with_fitting_shares(design, movable)
    return design


def _has_small_node(design: Design) -> bool:
    """Whether a node has less than an equal share needs. One that is merely larger is no reason to move VMs."""
    needs = node_needs(design)
    for node in design.nodes:
        need = needs[node.id]
        if node.available_mib < need.memory_mib or size_of(node).cores < need.cores(node.threads_per_core):
            return True
    return False


def _with_wanted_values(design: Design, step: _Step, kinds_by_element: Mapping[str, Collection[ValueKind]]) -> Design:
    """Generate only the wanted values of one step: it runs on a scratch copy, from which their elements are taken.

    A step gives all its values at once, and one can depend on another. If only a link's latency is wanted, it must
    follow the length that the link has now. In the scratch copy that length is set, so the step leaves it alone.
    """

    def with_unwanted_values_set(element: Generated) -> Generated:
        if element.id not in kinds_by_element:
            return element
        unwanted = [kind for kind in step.kinds if kind not in kinds_by_element[element.id]]
        return as_set(element, *unwanted)

    scratch = step.run(with_each(design, with_unwanted_values_set))
    scratch_by_id = {element.id: element for element in generated_elements(scratch)}

    def with_new_numbers(element: Generated) -> Generated:
        if element.id not in kinds_by_element:
            return element
        # The element takes the copy's numbers, but keeps its own record of what the architect has set.
        return scratch_by_id[element.id].evolve(set_values=element.set_values)

    return with_each(design, with_new_numbers)
