"""The lines under a step's title, which say exactly what it changes."""

from collections.abc import Iterator, Sequence

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_in, with_aside, with_label, with_semicolons
from designer.base.units import gib_text
from designer.comparison.diff.change_texts import altered_texts
from designer.comparison.diff.difference import Altered, Difference, difference
from designer.comparison.plan.tasks import PlanTask
from designer.comparison.plan.work import Work
from designer.costs.bom_item import BomItem
from designer.costs.parts import parts_of
from designer.editing.hardware import measures
from designer.editing.hardware.comparison import compare_hardware
from designer.editing.support.lookups import caption
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.network.cables import Cable, CableUse, cables_of, device_names
from designer.resilience.evaluation.name_lists import sorted_list

_TITLE_SAYS_ALL = frozenset(
    {Work.REPAIR_SERVER, Work.REPAIR_WITNESS, Work.RESUME_REPLICATION, Work.GIVE_VOTES, Work.TAKE_VOTES,
     Work.SYNCHRONOUS, Work.ASYNCHRONOUS, Work.STOP_MIRROR, Work.WINDOWS, Work.REINSTALL, Work.NEW_ROLE,
     Work.REMOVE_ROLE}
)  # fmt: skip
_MAY_CHANGE_CABLES = frozenset(
    {
        Work.NEW_NETWORK_PART,
        Work.NETWORK,
        Work.STORAGE,
        Work.NEW_STORAGE,
        Work.SAN_PROTOCOL,
        Work.SERVER,
        Work.MOVE_SERVER,
        Work.RETIRE,
    }
)
_ONE_VM_AT_A_TIME = msg(
    "Shut down one VM at a time, and wait until its applications answer again, so that the VMs of one service, such as "
    "the domain controllers, are never off together"
)
_MEASURES = {Work.WITNESS: measures.PLACED_WITNESS, Work.MEDIATOR: measures.PLACED_MEDIATOR}
_SHOWN_BY_CABLES = frozenset({("ports", "switch"), ("peer",), ("switches",), ("array",), ("owned",)})
_Connection = tuple[Message | str, str]
"""A device's port or link, and the id of the device at the other end."""


def details_of(task: PlanTask, before: Design, after: Design, final: Design) -> tuple[Message, ...]:
    """Describe the task. The bill of the ``final`` design names what is installed."""
    if task.work in _TITLE_SAYS_ALL:
        return ()
    if task.work in {Work.MOVE_VMS, Work.SPREAD_VMS}:
        return *_moves(task, before, after), *_owner_changes(task, before, after)
    if task.work in {Work.MORE_OWNERS, Work.OWNERS}:
        return tuple(_owner_changes(task, before, after))
    if task.work in {Work.MIRROR, Work.NEW_VOLUME, Work.MOVE_VOLUME}:
        return *_new_copies(task, before, after), *_changes_of_volumes(task, before, after)
    if task.work is Work.VM_VERSION:
        return (_ONE_VM_AT_A_TIME,)
    if task.work is Work.WITNESS and after.witness is None:
        return ()
    if task.work in _MEASURES and (changes := compare_hardware(before, after, [_MEASURES[task.work]])):
        none = msg_in("witness or mediator", "none")
        return (msg("{old} → {new}", old=changes[0].before or none, new=changes[0].after or none),)
    return _listed_changes(task, before, after, final)


def _listed_changes(task: PlanTask, before: Design, after: Design, final: Design) -> tuple[Message, ...]:
    found = difference(before, after)
    altered = tuple(change for change in found.altered if _is_shown(change))
    lines = [*_installed(task, before, final), *altered_texts(Difference((), (), altered), before, after)]
    if voteless := [node.id for node in after.nodes if node.id in found.added and not node.votes]:
        lines.append(msg("Remove the vote of {names}", names=names_of(after, voteless)))
    if task.work is Work.COMPATIBILITY or (task.work is Work.VM_HARDWARE and len(task.ids) > 1):
        lines.insert(0, _ONE_VM_AT_A_TIME)
    if task.work in _MAY_CHANGE_CABLES:
        lines += _cabling(before, after)
    return tuple(lines)


def proof_details(design: Design) -> tuple[Message, ...]:
    lines = [msg("Live-migrate a VM, and then switch off one server. Its VMs restart, so agree a time with the users.")]
    if len(design.nodes) < 2:
        return (msg("Restart the server, at a time that is agreed with the users."),)
    if not design.is_single_site:
        lines.append(msg("Then test the loss of each site that the VMs are designed to survive."))
    return tuple(lines)


def item_text(part: BomItem) -> Message:
    return msg("{n} × {facts}", n=part.count, facts=part.title)


def names_of(design: Design, ids: Sequence[str]) -> tuple[Message | str, ...]:
    return sorted_list(caption(design, key) for key in ids)


def _is_shown(change: Altered) -> bool:
    """The free space that follows from a new size is no work, and nobody has measured it."""
    return change.path not in _SHOWN_BY_CABLES and change.path != ("free_gib",)


def _installed(task: PlanTask, before: Design, final: Design) -> Iterator[Message]:
    """Yield the parts of the bill that are new elements, or that replace an element."""
    new_ids = {edit.element for edit in task.edits if before.find(edit.element) is None or edit.path == ("owned",)}
    for part in parts_of(final):
        if own := [key for key in part.subjects if key in new_ids]:
            yield with_label(names_of(final, own), part.title)


def _moves(task: PlanTask, before: Design, after: Design) -> Iterator[Message]:
    vms = [vm for vm in map(after.find, task.ids) if isinstance(vm, VirtualMachine)]
    to_other_disks = [vm for vm in vms if vm.luns != before.vm(vm.id).luns and vm.luns]
    for lun_ids, alike in group_by(to_other_disks, lambda vm: vm.luns).items():
        names = names_of(after, [vm.id for vm in alike])
        yield msg("Move the disks of {names} to {volumes}", names=names, volumes=names_of(after, lun_ids))
    to_other_node = [vm for vm in vms if vm.node != before.vm(vm.id).node]
    for node_id, alike in group_by(to_other_node, lambda vm: vm.node).items():
        yield msg("Move {names} to {node}", node=after.name_of(node_id), names=names_of(after, [vm.id for vm in alike]))


def _owner_changes(task: PlanTask, before: Design, after: Design) -> Iterator[Message]:
    """Yield the new owners, with one line for all VMs that get the same."""
    groups = [group for group in map(after.find, task.ids) if isinstance(group, ResourceGroup)]
    pairs = [(old, new) for new in groups if (old := before.group_of(new.vm))]
    possible = [new for old, new in pairs if old.possible_owners != new.possible_owners]
    for owners, alike in group_by(possible, lambda group: frozenset(group.possible_owners or after.node_ids)).items():
        names = names_of(after, [group.vm for group in alike])
        servers = tuple(node.name for node in after.nodes if node.id in owners)
        yield msg("Possible owners of {names}: {servers}", names=names, servers=servers)
    preferred = [new for old, new in pairs if old.preferred_owners != new.preferred_owners]
    for order, alike in group_by(preferred, lambda group: group.preferred_owners).items():
        names = names_of(after, [group.vm for group in alike])
        yield msg(
            "Preferred owners of {names}: {servers}", names=names, servers=tuple(map(after.name_of, order)) or "–"
        )


def _changes_of_volumes(task: PlanTask, before: Design, after: Design) -> Iterator[Message]:
    """Yield what else changes when an existing volume gets a new copy: its size, or how it is replicated."""
    for old in map(before.find, task.ids):
        if not isinstance(old, LunPair):
            continue
        new = after.lun(old.id)
        if old.r1.size_gib != new.r1.size_gib:
            sizes = msg("{old} → {new}", old=gib_text(old.r1.size_gib), new=gib_text(new.r1.size_gib))
            yield with_label(new.name, sizes)
        if old.r2 is not None and new.r2 is None:
            yield msg("Stop replicating {names}", names=new.name)
        elif old.r2 is not None and old.mode is not new.mode:
            yield (
                msg("Switch {names} to synchronous replication", names=new.name)
                if new.mode is ReplicationMode.SYNC
                else msg("Switch {names} to asynchronous replication", names=new.name)
            )


def _new_copies(task: PlanTask, before: Design, after: Design) -> Iterator[Message]:
    """Yield what to create on each array or pool."""
    has_pair = any(isinstance(lun, LunPair) and lun.r2 is not None for lun in map(before.find, task.ids))
    if has_pair and task.work is Work.MIRROR:
        yield msg("The present replication is removed first, so there is no second copy until the new one is complete")
    created: dict[str, list[Message]] = {}
    for lun in map(after.find, task.ids):
        if not isinstance(lun, LunPair):
            continue
        old = before.find(lun.id)
        for copy in lun.copies:
            if not isinstance(old, LunPair) or copy.array not in old.arrays:
                created.setdefault(copy.array, []).append(with_aside(lun.name, gib_text(copy.size_gib)))
    for store_id, volumes in created.items():
        yield msg("Create {volumes} on {array}", array=after.name_of(store_id), volumes=sorted_list(volumes))


def _cabling(before: Design, after: Design) -> Iterator[Message]:
    """Yield the cables that a device which stays gains or loses. A new device is cabled when it is installed."""
    old_names, new_names = device_names(before), device_names(after)
    old, new = _connections(before), _connections(after)

    def change_of(key: str) -> tuple[Message | None, Message | None]:
        lost = [connection for connection in old.get(key, []) if connection not in new.get(key, [])]
        gained = [connection for connection in new.get(key, []) if connection not in old.get(key, [])]
        return _connections_text(lost, old_names), _connections_text(gained, new_names)

    kept = [key for key in new_names if key in old_names]
    for (lost, gained), ids in group_by(kept, change_of).items():
        names = sorted_list(new_names[key] for key in ids)
        if gained:
            yield msg("Connect {names}: {cables}", names=names, cables=gained)
        elif lost:
            yield msg("Disconnect {names}: {cables}", names=names, cables=lost)


def _connections(design: Design) -> dict[str, list[_Connection]]:
    """Return the cables by the device at their first end."""
    connections = {}
    for key, cables in group_by(cables_of(design), lambda cable: cable.a.element).items():
        connections[key] = list(dict.fromkeys((_cable_name(design, cable), cable.b.element) for cable in cables))
    return connections


def _cable_name(design: Design, cable: Cable) -> Message | str:
    """Name a cable by its port, unless that is a switch's, whose number is only a proposal."""
    match cable.use:
        case CableUse.PEER:
            return msg("Peer link")
        case CableUse.UPLINK:
            return msg("Uplink")
    return design.name_of(cable.link) if cable.link else cable.a.port


def _connections_text(connections: Sequence[_Connection], names: dict[str, Message | str]) -> Message | None:
    texts = []
    for far_id, alike in group_by(connections, lambda connection: connection[1]).items():
        texts.append(msg("{ports} to {device}", ports=tuple(port for port, _ in alike), device=names[far_id]))
    return with_semicolons(*texts) if texts else None
