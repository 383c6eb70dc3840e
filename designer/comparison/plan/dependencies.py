"""What a task has to wait for: a delivery, or other tasks.

A task also waits while it would leave a broken reference, such as a VM on a server that has not arrived. That needs no
rule here, since the model refuses such a design.
"""

from collections.abc import Sequence

from designer.comparison.plan.outages import fits_cpu
from designer.comparison.plan.tasks import PlanTask, WorkStage
from designer.comparison.plan.work import Work
from designer.costs.bom_item import BomItem
from designer.costs.parts import MEDIATOR, parts_of
from designer.costs.specifications import product_word
from designer.editing.hardware.measures import circuit_links
from designer.editing.quick_fixes.capacity import overfull_arrays
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.witness import WitnessKind
from designer.model.workload import ResourceGroup
from designer.resilience.network.migration_options import cluster_facts

_BUYING = frozenset(
    {Work.NEW_SITE, Work.NEW_NETWORK_PART, Work.NETWORK, Work.NEW_LINK, Work.NEW_STORAGE, Work.STORAGE, Work.NEW_SERVER,
     Work.SERVER, Work.REPLACE_SERVER, Work.MOVE_SERVER, Work.WITNESS, Work.REBUILD}
)  # fmt: skip
_REPAIRS = frozenset({Work.REPAIR_SERVER, Work.REPAIR_WITNESS, Work.RESUME_REPLICATION})
_OF_WINDOWS = frozenset({Work.WINDOWS, Work.VM_VERSION, Work.REINSTALL})
_FILLING_STORAGE = frozenset({Work.MIRROR, Work.NEW_VOLUME, Work.RESIZE, Work.MOVE_VOLUME})
_MOVING_VMS = frozenset({Work.MOVE_VMS, Work.SPREAD_VMS})
_AFTER: dict[Work, frozenset[Work]] = {
    Work.WINDOWS: frozenset({Work.ORDER}),
    Work.REINSTALL: frozenset({Work.ORDER}),
    Work.NEW_SERVER: _OF_WINDOWS | {Work.ARCHITECTURE},
    Work.TIMEOUTS: _OF_WINDOWS,  # their defaults, and some of the settings themselves, come with the version
    # With fewer votes, the old witness could become a single point of failure.
    Work.TAKE_VOTES: frozenset({Work.NEW_SERVER, Work.MOVE_SERVER, Work.GIVE_VOTES, Work.WITNESS, Work.REPAIR_WITNESS}),
    **dict.fromkeys(_MOVING_VMS, frozenset({Work.MORE_OWNERS})),
    Work.OWNERS: _MOVING_VMS | {Work.MORE_OWNERS, Work.NEW_ROLE},
    Work.SAN_PROTOCOL: frozenset({Work.NEW_NETWORK_PART, Work.NETWORK, Work.SERVER}),
    Work.REMOVE_ADAPTERS: frozenset({Work.SAN_PROTOCOL}),
    Work.RETIRE_SERVER: _OF_WINDOWS,
    Work.MIRROR: frozenset({Work.NEW_STORAGE, Work.ARCHITECTURE}),
    Work.RETIRE: frozenset(
        {Work.NEW_LINK, Work.NEW_NETWORK_PART, Work.NEW_STORAGE, Work.NETWORK, Work.STOP_MIRROR, *_MOVING_VMS}
    ),
}


def buys(work: Work, ids: Sequence[str], part: BomItem) -> bool:
    """Whether this work on these elements is what the part of the bill is for."""
    if work is Work.MEDIATOR:
        return part.kind == MEDIATOR
    return work in _BUYING and not set(part.subjects).isdisjoint(ids)


def other_parts(design: Design, tasks: Sequence[PlanTask]) -> list[BomItem]:
    """Return the parts of the bill that no task installs, such as licences."""
    buyers = [(task.work, task.ids) for task in tasks]
    return [part for part in parts_of(design) if not any(buys(work, ids, part) for work, ids in buyers)]


def replaced_circuits(design: Design) -> set[str]:
    """Return the ids of Today's links that are ordered anew, since a circuit cannot be extended."""
    owned = {link.id for link in circuit_links(design) if link.owned}
    return owned.intersection(key for part in parts_of(design) for key in part.subjects)


def too_small_arrays(design: Design, task: PlanTask) -> dict[str, int]:
    """Return the arrays that the task fills and that the design leaves too small, with the GiB that each needs."""
    if task.work not in _FILLING_STORAGE:
        return {}
    stores = {store for lun in _volumes(design, task) for store in lun.arrays}
    return {array_id: gib for array_id, gib in overfull_arrays(design).items() if array_id in stores}


def with_dependencies(today: Design, design: Design, tasks: Sequence[PlanTask]) -> list[PlanTask]:
    """Note on each task what it waits for. Return them, with one more that orders the other parts, if there are any."""
    # A storage account or a file share for the witness is set up in minutes, and nothing is delivered for it.
    delivered = [part for part in parts_of(design) if product_word(part.kind) != "witness"]
    for task in tasks:
        ids = task.ids
        is_bought = any(buys(task.work, ids, part) for part in delivered)
        task.needs_delivery = is_bought or bool(too_small_arrays(design, task))

    # VMs that only make way for a server's move or retirement do so after the other servers have been extended.
    leaving = {task.stages[0].drained for task in tasks if task.work in {Work.MOVE_SERVER, Work.RETIRE_SERVER}}
    if any(task.needs_delivery and task.work in {Work.SERVER, Work.NEW_SERVER} for task in tasks):
        for task in tasks:
            task.needs_delivery |= not leaving.isdisjoint(_sources(today, task))

    ordered = other_parts(design, tasks)
    orders = [PlanTask(Work.ORDER, (WorkStage(()),), Work.ORDER, needs_delivery=True)] if ordered else []
    orders_for_storage = any(not part.kind.startswith("licence/Windows") for part in ordered)
    all_tasks = [*orders, *tasks]
    for task in tasks:
        kinds = _AFTER.get(task.work, frozenset())
        if _needs_new_windows(today, design, task):
            kinds |= _OF_WINDOWS
        if orders_for_storage and task.work in {Work.NEW_STORAGE, Work.MIRROR, Work.SAN_PROTOCOL, Work.SETTING}:
            kinds |= {Work.ORDER}
        if any(stage.drained for stage in task.stages):
            kinds |= _REPAIRS
        task.waits_for += [
            other
            for other in all_tasks
            if other.work in kinds or _prepares(other, task, today, design) or _enables(other, task, today, design)
        ]
    return all_tasks


def _needs_new_windows(today: Design, design: Design, task: PlanTask) -> bool:
    if not today.nodes:
        return False
    version = cluster_facts(today)
    if task.work is Work.WITNESS:
        return design.witness is not None and design.witness.kind is WitnessKind.CLOUD and not version.cloud_witness
    state = _state_of_volumes(today, design, task)
    by_windows = any(kind_of(state, lun).replicates_by_nodes for lun in _volumes(state, task))
    return task.work in _FILLING_STORAGE and by_windows and not version.storage_replica


def _prepares(other: PlanTask, task: PlanTask, today: Design, design: Design) -> bool:
    """Whether the ``other`` task must first be done to the volumes or VMs of this one."""
    if other.work is Work.RESIZE and task.work in {Work.MIRROR, Work.STOP_MIRROR}:
        return not set(other.ids).isdisjoint(task.ids)
    if other.work in _MOVING_VMS and task.work is Work.NEW_ROLE:
        moved = set(other.ids)
        return any(isinstance(edit.value, ResourceGroup) and edit.value.vm in moved for edit in task.edits)
    if other.work is Work.COMPATIBILITY and task.work in _MOVING_VMS:
        return any(_needs_compatibility(today, design, edit.element) for edit in task.edits if edit.path == ("node",))
    return False


def _needs_compatibility(today: Design, design: Design, vm_id: str) -> bool:
    """Whether the VM can live-migrate to its planned server only with the planned processor compatibility."""
    ends = today.vm(vm_id).node, design.vm(vm_id).node
    old = [today.node(key) if key in today.node_ids else design.node(key) for key in ends]
    new = [design.node(key) if key in design.node_ids else today.node(key) for key in ends]
    return not fits_cpu(*old) and fits_cpu(*new)


def _state_of_volumes(today: Design, design: Design, task: PlanTask) -> Design:
    """A volume is resized where it is today, so that needs nothing that only its new mirror needs."""
    return today if task.work is Work.RESIZE else design


def _enables(other: PlanTask, task: PlanTask, today: Design, design: Design) -> bool:
    """Whether the ``other`` task gives this one the space, the bandwidth or the empty server that it needs."""
    if other.rank is Work.REDUCTION:
        return False
    if task.work is Work.MOVE_SERVER and other.work in _MOVING_VMS:
        return task.stages[0].drained in _sources(today, other)
    if task.work in {Work.MIRROR, Work.SYNCHRONOUS} and other.work is Work.NETWORK:
        faster = (design.find(edit.element) for edit in other.edits if edit.path == ("rate_mbit",))
        return any(isinstance(link, NetworkLink | ReplicationLink) for link in faster)
    if task.work not in _FILLING_STORAGE:
        return False
    stores = {store for lun in _volumes(_state_of_volumes(today, design, task), task) for store in lun.arrays}
    if other.work is Work.STORAGE:
        return not stores.isdisjoint(other.ids)
    changes_drives = any(edit.path in {("drives",), ("drive_gib",)} for edit in other.edits)
    adds_drives = changes_drives or other.work is Work.NEW_SERVER
    return adds_drives and any(pool.id in stores for pool in design.pools)


def _sources(today: Design, task: PlanTask) -> set[str]:
    """Return the servers from which the task moves VMs."""
    if task.work not in _MOVING_VMS:
        return set()
    return {today.vm(edit.element).node for edit in task.edits if edit.path == ("node",)}


def _volumes(design: Design, task: PlanTask) -> list[LunPair]:
    return [element for element in map(design.find, task.ids) if isinstance(element, LunPair)]
