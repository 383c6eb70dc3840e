"""Quick fixes for errors that only mean that a part of the design is not drawn yet."""

from collections.abc import Iterable
from math import ceil

from designer.base.texts import Message, msg
from designer.base.units import GIB_PER_TIB
from designer.editing.commands.connections import Connect
from designer.editing.commands.drawing import LinkSites, WireStorage
from designer.editing.commands.second_copy import SetSecondCopy, partner_store
from designer.editing.quick_fixes import missing_parts
from designer.editing.quick_fixes.builder import FixBuilder, subjects_of_type
from designer.editing.quick_fixes.capacity import overfull_arrays
from designer.editing.quick_fixes.storage import replicating_arrays
from designer.editing.support.allowed_connections import are_connected
from designer.editing.support.auto_storage import has_all_volumes
from designer.infrastructure.storage.lookup import is_replicated
from designer.model.array import Array, LunPair
from designer.model.node import Node
from designer.model.pool import PoolPlatform
from designer.model.workload import VirtualMachine
from designer.planning.extent import node_counts, oldest_era
from designer.planning.storage_plans import plan_of


def complete_storage(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Add what the VMs need to have their data at both sites."""
    before = steps.design
    is_about_volumes = bool(subjects_of_type(steps, subjects, LunPair))
    if is_replicated(before) and (is_about_volumes or has_all_volumes(before)):
        return None
    add_missing_nodes(steps, subjects)
    for adding in missing_parts.arrays(steps.design, steps.words):
        steps.do(adding)
    steps.do(WireStorage(steps.design_id, steps.words))
    if len(steps.design.nodes) > len(before.nodes):
        return msg("Complete both sites with servers and storage")
    if len(steps.design.arrays) > len(before.arrays):
        return msg("Add the second array") if before.arrays else msg("Add arrays")
    return msg("Set up the volumes and their replication")


def add_missing_nodes(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    for missing in (missing_parts.sites, missing_parts.nodes):
        for adding in missing(steps.design, steps.words):
            steps.do(adding)
    return msg("Add the missing servers")


def equalise_nodes(steps: FixBuilder, subjects: tuple[str, ...]) -> Message | None:
    """Fill up the racks or sites of the pools, unless one may be too large. Azure Local has a lower limit."""
    design = steps.design
    most = plan_of(design).site_nodes(oldest_era(design))[-1]
    if {pool.platform for pool in design.pools} != {PoolPlatform.WINDOWS_SERVER} or max(
        node_counts(design), default=0
    ) > most:
        return None
    return add_missing_nodes(steps, subjects)


def mirror_volumes(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    """Give these LUNs a copy on the array with which theirs replicates."""
    luns = subjects_of_type(steps, subjects, LunPair)
    lun_ids = tuple(lun.id for lun in luns if lun.r2 is None and partner_store(steps.design, lun))
    command = SetSecondCopy(steps.design_id, lun_ids, is_wanted=True)
    steps.do(command)
    if steps.design.changes_today:  # an existing array does not grow by itself, so the space is bought with the copy
        for array_id, needed_gib in overfull_arrays(steps.design).items():
            steps.set(array_id, "usable_gib", ceil(needed_gib / GIB_PER_TIB) * GIB_PER_TIB)
    return command.label(steps.project)


def add_lan(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:  # noqa: ARG001 - fix signature
    steps.do(LinkSites(steps.design_id))
    return msg("Add a LAN link between the sites")


def add_local_paths(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    """Cable the nodes of these VMs to their site's array, if they have no local path."""
    design = steps.design
    node_ids = tuple(dict.fromkeys(vm.node for vm in subjects_of_type(steps, subjects, VirtualMachine)))
    for node in map(design.node, node_ids):
        if all(path.carried_by for path in design.san_links_of(node.id)):
            _connect(steps, node, design.arrays_in(node.site)[:1])
    return msg("Add the missing host paths of {what}", what=steps.named(node_ids))


def add_uniform_paths(steps: FixBuilder, subjects: tuple[str, ...]) -> Message:
    for node in subjects_of_type(steps, subjects, Node):
        _connect(steps, node, replicating_arrays(steps.design))
    return msg("Add the missing host paths of {what}", what=steps.named(subjects))


def _connect(steps: FixBuilder, node: Node, arrays: Iterable[Array]) -> None:
    for array in arrays:
        if not are_connected(steps.design, node.id, array.id):
            steps.do(Connect(steps.design_id, node.id, array.id))
