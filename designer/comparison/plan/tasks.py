"""Collect the differences between Today and a variant into tasks.

A task holds the edits that are made together. A new server comes with its paths to the arrays, a new mirror with its
log volumes, and a new witness with the quorum model. All that needs a server to be drained is one task for that server.
"""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass, field
from itertools import pairwise

from msgspec import Struct

from designer.analysis.rules.health import is_nearly_full
from designer.base.frozen import Frozen
from designer.comparison.diff.difference import CLUSTER, DESIGN_FIELDS, Difference, difference
from designer.comparison.plan.edits import PlanEdit
from designer.comparison.plan.work import WORK_BY_FIELD, Work
from designer.infrastructure.storage.capacity.logs import logs_by_volume
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts, voting_clusters
from designer.model.array import Array, ConsistencyGroup, LunPair, ReplicationMode
from designer.model.design import ANNOTATIONS, COLLECTION_TYPES, Design, Element, oldest_era
from designer.model.era import Era, facts, rolling_upgrades
from designer.model.health import is_copy_behind
from designer.model.link import Network, NetworkLink, ReplicationLink, SanLink, WitnessPath
from designer.model.mediator import Mediator
from designer.model.node import Node, NodeCondition
from designer.model.pool import StoragePool
from designer.model.site import Site
from designer.model.switch import Switch
from designer.model.witness import Witness
from designer.model.workload import ResourceGroup, VirtualMachine

_ANNOTATION_TYPES = tuple(COLLECTION_TYPES[name] for name in ANNOTATIONS)
_ON_DRAINED_SERVER = frozenset(
    {Work.SERVER, Work.REPLACE_SERVER, Work.MOVE_SERVER, Work.REMOVE_ADAPTERS, Work.RETIRE_SERVER}
)
_ADDITIONS: dict[type, Work] = {
    Site: Work.NEW_SITE,
    Switch: Work.NEW_NETWORK_PART,
    Network: Work.NEW_NETWORK_PART,
    NetworkLink: Work.NEW_LINK,
    Array: Work.NEW_STORAGE,
    StoragePool: Work.NEW_STORAGE,
    ReplicationLink: Work.NEW_STORAGE,
    SanLink: Work.NEW_STORAGE,
    ConsistencyGroup: Work.NEW_STORAGE,
}

_OWNER_FIELDS = ("preferred_owners", "possible_owners")

_TaskKey = tuple[Work, Hashable]
"""Edits with the same key belong to one task."""


class WorkStage(Struct, frozen=True):
    """Edits that are made at once, while the node with the id ``drained`` is out of service."""

    edits: tuple[PlanEdit, ...]
    drained: str | None = None


@dataclass(eq=False)
class PlanTask:
    """One piece of work. Its ``rank`` is the kind whose urgency it has, which is usually its own."""

    work: Work
    stages: tuple[WorkStage, ...]
    rank: Work
    needs_delivery: bool = False
    waits_for: list[PlanTask] = field(default_factory=list)

    @property
    def edits(self) -> tuple[PlanEdit, ...]:
        return tuple(edit for stage in self.stages for edit in stage.edits)

    @property
    def ids(self) -> tuple[str, ...]:
        """The elements that it adds, changes or removes."""
        return tuple(dict.fromkeys(edit.element for edit in self.edits))


def tasks_between(today: Design, design: Design) -> tuple[list[PlanTask], tuple[PlanEdit, ...]]:
    """Return the tasks that turn Today into the design, and the remaining edits, which only state facts."""
    sorter = _Sorter(today, design, difference(today, design))
    edits_by_key: dict[_TaskKey, list[PlanEdit]] = {}
    for key, edit in sorter.keyed_edits():
        edits_by_key.setdefault(key, []).append(edit)

    stated = edits_by_key.pop((Work.FACT, None), [])
    tasks = list(_windows_tasks(today, design))
    for (work, part), edits in edits_by_key.items():
        drained = str(part) if work in _ON_DRAINED_SERVER else None
        tasks.append(PlanTask(work, (WorkStage(tuple(edits), drained),), sorter.rank_of(work, edits)))
    return tasks, tuple(stated)


class _Sorter:
    """Finds the task of each difference."""

    def __init__(self, today: Design, design: Design, found: Difference) -> None:
        self._today, self._design, self._found = today, design, found
        self._changed: dict[str, set[str]] = {}
        for change in found.altered:
            self._changed.setdefault(change.element, set()).add(change.path[0])
        self._key_by_log = self._keys_of_new_logs()

    def keyed_edits(self) -> Iterator[tuple[_TaskKey, PlanEdit]]:
        for element in map(self._design.by_id.__getitem__, self._found.added):
            if isinstance(element, ResourceGroup) and self._is_unclustered_today(element.vm):
                yield from self._new_role_edits(element)
            elif not isinstance(element, _ANNOTATION_TYPES):
                yield self._addition_key(element), PlanEdit(element.id, (), element)
        for element in map(self._today.by_id.__getitem__, self._found.removed):
            if not isinstance(element, _ANNOTATION_TYPES):
                yield self._removal_key(element), PlanEdit(element.id, (), None)

        for volume in self._design.luns:
            yield from self._early_resize_edits(volume)

        seen = set()
        for change in self._found.altered:
            if isinstance(self._design.find(change.element), _ANNOTATION_TYPES):
                continue
            work, edit = self._edit_of(change.element, change.path)
            if (edit.element, edit.path) not in seen and work is not Work.WINDOWS:
                seen.add((edit.element, edit.path))
                yield from self._change_edits(work, edit)

    def rank_of(self, work: Work, edits: list[PlanEdit]) -> Work:
        """A change that also ends a present fault is a repair, and one that takes something away comes late."""
        today, design = self._today, self._design
        if work is Work.WITNESS and today.witness is not None:
            if today.witness.is_failed:
                return Work.REPAIR_WITNESS
            if design.witness is None:
                return Work.REDUCTION
        if work is Work.RESIZE and any(is_nearly_full(today.lun(edit.element)) for edit in edits):
            return Work.FULL_VOLUME
        if work is Work.MEDIATOR and today.mediators and not design.mediators:
            return Work.REDUCTION
        return max(work, Work.REDUCTION) if any(map(self._is_reduction, edits)) else work

    def _is_reduction(self, edit: PlanEdit) -> bool:
        if edit.path == ("nics",):
            return _has_fewer_nics(self._design.node(edit.element), self._today.node(edit.element))
        if edit.path not in {("memory_mib",), ("usable_gib",), ("drives",), ("rate_mbit",)}:
            return False
        old = getattr(self._today.by_id[edit.element], edit.path[0])
        return isinstance(edit.value, int) and edit.value < (old or 0)

    def _edit_of(self, element_id: str, path: tuple[str, ...]) -> tuple[Work, PlanEdit]:
        """Return the edit of the innermost listed field on this path, with its kind of work."""
        owner: Frozen = self._design
        if element_id != CLUSTER:
            owner = self._design.by_id[element_id]
        elif path[0] not in DESIGN_FIELDS:
            owner = self._design.cluster
        depth = 0
        while depth + 1 < len(path) and type(getattr(owner, path[depth])) in WORK_BY_FIELD:
            owner, depth = getattr(owner, path[depth]), depth + 1
        edit = PlanEdit(element_id, path[: depth + 1], getattr(owner, path[depth]))
        return WORK_BY_FIELD[type(owner)].get(path[depth], Work.SETTING), edit

    def _change_edits(self, work: Work, edit: PlanEdit) -> Iterator[tuple[_TaskKey, PlanEdit]]:
        element = self._design.find(edit.element)
        if isinstance(element, ResourceGroup) and work is Work.OWNERS:
            yield from self._owner_edits(element, edit)
        else:
            yield self._change_key(element, work, edit), edit

    def _early_resize_edits(self, new: LunPair) -> Iterator[tuple[_TaskKey, PlanEdit]]:
        """A volume gets its new size where it is today, before a mirror of it is made or stopped."""
        old = self._today.find(new.id)
        if not isinstance(old, LunPair) or self._volume_key(new, "r1")[0] not in {Work.MIRROR, Work.STOP_MIRROR}:
            return
        old_gib, new_gib = (
            next(copy.size_gib for copy in lun.copies if copy.array == old.writable_array) for lun in (old, new)
        )
        if old_gib != new_gib:
            for name, copy in zip(("r1", "r2"), old.copies, strict=False):
                yield (Work.RESIZE, old.arrays), PlanEdit(new.id, (name,), copy.evolve(size_gib=new_gib))

    def _is_unclustered_today(self, vm_id: str) -> bool:
        return self._today.find(vm_id) is not None and self._today.group_of(vm_id) is None

    def _new_role_edits(self, group: ResourceGroup) -> Iterator[tuple[_TaskKey, PlanEdit]]:
        """A new role starts with the servers that are there. It may have to wait until its VM has moved."""
        vm = self._design.vm(group.vm)
        present = {name: self._present(getattr(group, name), vm.node) for name in _OWNER_FIELDS}
        move = self._move_key(vm) if self._has_work(vm, Work.MOVE_VMS) else None
        yield (Work.NEW_ROLE, move), PlanEdit(group.id, (), group.evolve(**present))
        for name, owners in present.items():
            if owners != getattr(group, name):
                yield (Work.OWNERS, True), PlanEdit(group.id, (name,), getattr(group, name))

    def _present(self, owners: tuple[str, ...], own_node: str | None = None) -> tuple[str, ...]:
        """Return the owners that need no delivery. The VM's own server is there as soon as the VM runs on it."""
        return tuple(node_id for node_id in owners if node_id in self._today.node_ids or node_id == own_node)

    def _owner_edits(self, group: ResourceGroup, edit: PlanEdit) -> Iterator[tuple[_TaskKey, PlanEdit]]:
        """Today's servers become owners early, and a VM that moves takes its owners along. Only new servers wait."""
        name, vm = edit.path[0], self._design.vm(group.vm)
        owners, current = getattr(group, name), getattr(self._today.by_id[group.id], name)
        is_moving = "node" in self._changed.get(vm.id, ())
        present = self._present(owners)
        gained = tuple(node_id for node_id in present if node_id not in current)
        if name == "possible_owners":  # an empty list allows every server
            is_widened = bool(current) and bool(gained or not owners)
        else:
            is_widened = bool(gained) and not is_moving
        if is_widened:
            current = present if not owners or set(current) <= set(present) else (*current, *gained)
            yield (Work.MORE_OWNERS, None), PlanEdit(group.id, edit.path, current)
        if is_moving and current != self._present(owners, vm.node):
            current = self._present(owners, vm.node)
            yield self._move_key(vm), PlanEdit(group.id, edit.path, current)
        if current != owners:
            has_new_servers = present != owners
            yield (Work.OWNERS, has_new_servers), edit

    def _change_key(self, element: Element | None, work: Work, edit: PlanEdit) -> _TaskKey:
        is_replaced = edit.path == ("owned",) and not edit.value
        match element:
            case Node():
                return self._node_key(element, Work.SERVER if is_replaced else work, edit.path[0])
            case LunPair() if work in {Work.REPLICATION, Work.RESUME_REPLICATION}:
                return self._volume_key(element, edit.path[0])
            case VirtualMachine():
                return self._vm_key(element, work)
            case SanLink():
                return self._path_key(element)
            case Witness() if work is Work.REPAIR_WITNESS:
                work = self._witness_repair(element)
            case ReplicationLink() if edit.path == ("rate_mbit",) and is_on_routes(self._design, element):
                work = Work.FACT  # it has the bandwidth of the links that carry it
            case Array() | StoragePool() if is_replaced or work is Work.STORAGE:
                return Work.STORAGE, element.id
            case Switch() | Network() | NetworkLink() | ReplicationLink() if is_replaced or work is Work.NETWORK:
                return Work.NETWORK, type(element)
        return work, None

    def _witness_repair(self, witness: Witness) -> Work:
        """A failed witness that is replaced needs no repair."""
        if witness.is_failed:
            return Work.FACT
        return Work.WITNESS if self._has_work(witness, Work.WITNESS) else Work.REPAIR_WITNESS

    def _vm_key(self, vm: VirtualMachine, work: Work) -> _TaskKey:
        if work is Work.MOVE_VMS:
            return self._move_key(vm)
        return Work.STOP_MIRROR if work is Work.MIRROR and not vm.replicated else work, None

    def _path_key(self, link: SanLink) -> _TaskKey:
        key = self._server_key(link.node)
        if self._today.san is not self._design.san and (key is None or key[0] is Work.SERVER):
            return Work.SAN_PROTOCOL, None
        return key or (Work.STORAGE, None)

    def _node_key(self, node: Node, work: Work, name: str) -> _TaskKey:
        if work is Work.GIVE_VOTES:
            return work if node.votes else Work.TAKE_VOTES, None
        if work is Work.REPAIR_SERVER and node.condition is not NodeCondition.UP:
            return Work.FACT, None
        if work in _ON_DRAINED_SERVER and (key := self._server_key(node.id)):
            # The adapters of the old protocol stay until every server uses the new one.
            old = self._today.node(node.id)
            is_removal = (
                node.hbas < old.hbas if name == "hbas" else name in {"nics", "ports"} and _has_fewer_nics(node, old)
            )
            if is_removal and key[0] is Work.SERVER and self._today.san is not self._design.san:
                return Work.REMOVE_ADAPTERS, node.id
            return key
        return work, None

    def _server_key(self, node_id: str) -> _TaskKey | None:
        """Return the task that installs, opens or retires the server; None if there is none."""
        old, new = self._today.find(node_id), self._design.find(node_id)
        if not isinstance(old, Node):
            return Work.NEW_SERVER, node_id
        if not isinstance(new, Node):
            return Work.RETIRE_SERVER, node_id
        if old.owned and not new.owned:
            return Work.REPLACE_SERVER, node_id
        if old.site != new.site:
            return Work.MOVE_SERVER, node_id
        return (Work.SERVER, node_id) if self._has_work(new, Work.SERVER) else None

    def _has_work(self, element: Element, work: Work) -> bool:
        return any(WORK_BY_FIELD[type(element)].get(name) is work for name in self._changed.get(element.id, ()))

    def _volume_key(self, new: LunPair, name: str) -> _TaskKey:
        """Return the task that changes this field of a volume. Volumes on the same arrays share their tasks."""
        old = self._today.find(new.id)
        if not isinstance(old, LunPair):
            return Work.NEW_VOLUME, new.arrays
        if old.writable_array not in new.arrays:
            return Work.MOVE_VOLUME, new.arrays
        if new.arrays - old.arrays or (new.r2 is not None and old.technology is not new.technology):
            return Work.MIRROR, new.arrays
        if old.arrays - new.arrays:
            return Work.STOP_MIRROR, None
        return self._pair_key(old, new, name)

    def _pair_key(self, old: LunPair, new: LunPair, name: str) -> _TaskKey:
        """Return the task for a field of a volume that stays on its arrays."""
        if name in {"state", "writable"} and is_copy_behind(old) and not is_copy_behind(new):
            return Work.RESUME_REPLICATION, None
        if name in {"r1", "r2"} and old.r1.array == new.r1.array:
            is_resized = [copy.size_gib for copy in old.copies] != [copy.size_gib for copy in new.copies]
            return (Work.RESIZE, new.arrays) if is_resized else (Work.SETTING, None)
        if new.r2 is None or (name == "state" and old.mode is new.mode):
            return Work.FACT, None
        if name in {"mode", "state"}:
            return Work.SYNCHRONOUS if new.mode is ReplicationMode.SYNC else Work.ASYNCHRONOUS, None
        return Work.REPLICATION, None

    def _move_key(self, vm: VirtualMachine) -> _TaskKey:
        """The VMs that go to one server are one task. Those whose disks move too are another, since they may wait."""
        changes_site = self._today.site_by_node[self._today.vm(vm.id).node] != self._design.site_by_node[vm.node]
        work = Work.SPREAD_VMS if changes_site else Work.MOVE_VMS
        return work, (vm.node, "luns" in self._changed[vm.id])

    def _addition_key(self, element: Element) -> _TaskKey:
        match element:
            case Node():
                return Work.NEW_SERVER, element.id
            case SanLink() if (key := self._server_key(element.node)) and key[0] is not Work.SERVER:
                return key
            case LunPair():
                return self._key_by_log.get(element.id) or (Work.NEW_VOLUME, element.arrays)
            case VirtualMachine():
                return Work.NEW_VMS, None
            case ResourceGroup():
                return Work.ROLES if self._today.find(element.vm) else Work.NEW_VMS, None
        return self._arbiter_key(element) or (_ADDITIONS[type(element)], None)

    def _removal_key(self, element: Element) -> _TaskKey:
        match element:
            case Node():
                return Work.RETIRE_SERVER, element.id
            case SanLink() if (key := self._server_key(element.node)) and key[0] is not Work.SERVER:
                return key
            case VirtualMachine():
                return Work.REMOVE_VMS, None
            case ResourceGroup():
                if self._design.find(element.vm) is None:
                    return Work.REMOVE_VMS, None
                return Work.ROLES if self._design.group_of(element.vm) else Work.REMOVE_ROLE, None
        return self._arbiter_key(element) or (Work.RETIRE, None)

    def _keys_of_new_logs(self) -> dict[str, _TaskKey]:
        """Give each new mirror a new log volume on each of its arrays, since the existing logs are in use."""
        design = self._design
        logs = logs_by_volume(design)
        new_ids = {log for own in logs.values() for log in own}.intersection(self._found.added)
        unused = [lun for lun in design.luns if lun.id in new_ids]
        keys = {}
        for volume in map(design.lun, logs):
            key = self._volume_key(volume, "r2")
            if key[0] not in {Work.NEW_VOLUME, Work.MIRROR, Work.MOVE_VOLUME}:
                continue
            for copy in volume.copies:
                candidates = [log for log in unused if log.r1.array == copy.array]
                if log := min(candidates, key=lambda log: log.id not in logs[volume.id], default=None):
                    keys[log.id] = key
                    unused.remove(log)
        return keys

    def _arbiter_key(self, element: Element) -> _TaskKey | None:
        """The paths to the witness also serve the mediator, and go with whichever of the two changes."""
        if isinstance(element, WitnessPath):
            today, design = self._today, self._design
            only_mediator = today.witness == design.witness and today.mediators != design.mediators
            return Work.MEDIATOR if only_mediator else Work.WITNESS, None
        if isinstance(element, Witness | Mediator):
            return Work.WITNESS if isinstance(element, Witness) else Work.MEDIATOR, None
        return None


def _has_fewer_nics(new: Node, old: Node) -> bool:
    return len(new.nics) < len(old.nics)


def _windows_tasks(today: Design, design: Design) -> Iterator[PlanTask]:
    """Yield the tasks for another Windows version. A server that is to be retired is still a member, and takes part."""
    clusters = () if has_only_single_hosts(today) else voting_clusters(today)
    level_by_id = {node.id: oldest_era(cluster) for cluster in clusters for node in cluster.nodes}
    nodes_by_way: dict[tuple[Era, Era, bool], list[Node]] = {}
    for node in today.nodes:
        kept, level = design.find(node.id), level_by_id.get(node.id)
        new = kept.os if isinstance(kept, Node) else level and oldest_era(design)
        if new and new is not node.os:
            nodes_by_way.setdefault((level or node.os, new, level is not None), []).append(node)

    for (old, new, is_cluster), nodes in nodes_by_way.items():
        rounds = list(_upgrade_rounds(nodes, old, new, is_cluster=is_cluster))
        for earlier, later in pairwise(rounds):
            later.waits_for.append(earlier)
        yield from rounds


def _upgrade_rounds(nodes: list[Node], old: Era, new: Era, *, is_cluster: bool) -> Iterator[PlanTask]:
    """Yield one task for each version on the way, and one wherever the VMs need a newer configuration version."""
    is_service_pack = {old, new} == {Era.W2008R2, Era.W2008R2SP1}
    rounds = rolling_upgrades(old, new) if is_cluster and not is_service_pack else (new,)
    if not rounds:
        edits = tuple(PlanEdit(node.id, ("os",), new) for node in nodes)
        yield PlanTask(Work.REINSTALL, (WorkStage(edits),), Work.WINDOWS)

    eras, vm_version = list(Era), facts(old).vm_versions[-1]
    for before, after in pairwise((old, *rounds)):
        if is_cluster and vm_version not in facts(after).vm_versions:
            yield PlanTask(Work.VM_VERSION, (WorkStage(()),), Work.WINDOWS)
            vm_version = facts(before).vm_versions[-1]
        behind = [node for node in nodes if after is new or eras.index(node.os) < eras.index(after)]
        if behind:
            stages = tuple(WorkStage((PlanEdit(node.id, ("os",), after),), node.id) for node in behind)
            yield PlanTask(Work.WINDOWS, stages, Work.WINDOWS)
