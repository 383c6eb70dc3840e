"""The volumes of the storage view: which of them share a row, and what their tiles and arrows say."""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass

from designer.base.lazy import cached_property
from designer.base.name_ranges import as_ranges
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n, with_dot
from designer.base.units import GIB_PER_TIB
from designer.drawing.diagram.vm_chips import vms_text
from designer.drawing.symbols.display_state import PairLook
from designer.drawing.symbols.volume_look import VolumeLook, look_of
from designer.drawing.views.frame import Frame, NodeSet
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.volumes import planned_owners
from designer.model.array import LunPair, ReplicationMode
from designer.model.classes import Grouping
from designer.model.products import words_of
from designer.model.workload import VirtualMachine
from designer.model.write_load import write_load

_MOST_ROWS = 6


@dataclass(frozen=True)
class VolumeSet:
    """One volume, or several with the same settings, stores and direction, and the roles that use them."""

    frame: Frame
    luns: tuple[LunPair, ...]
    vms: tuple[VirtualMachine, ...]
    is_log: bool

    @property
    def first(self) -> LunPair:
        return self.luns[0]

    @property
    def titles(self) -> tuple[str, ...]:
        """The names, longest form first."""
        names = [lun.name for lun in self.luns]
        whole = ", ".join(as_ranges(names, most_named=2))
        return (whole, f"{names[0]} +{len(names) - 1}") if names[1:] else (whole,)

    @cached_property
    def look(self) -> VolumeLook:
        return look_of(self.frame.design, self.first)

    @property
    def pair(self) -> PairLook:
        return self.frame.condition.pair_of(self.first)

    @property
    def lacks_second_copy(self) -> bool:
        """Whether the volume is at one site only, although its cluster is at two."""
        return self.frame.design.is_stretched and not self.look.is_protected

    def is_written_at(self, store_id: str) -> bool:
        return self.first.r2 is None or store_id in self.look.written_at(self.pair)

    def role_at(self, store_id: str) -> Message | str:
        """Return the role of the store's copy in the product's words."""
        design = self.frame.design
        if self.is_log:
            return msg_in("role of a volume", "Log")
        if self.look.has_equal_copies:
            return msg_in("role of a volume", "Active")
        if self.first.r2 is None:
            return msg_in("role of a volume", "Not replicated") if self.lacks_second_copy else ""
        words = words_of(design, self.first)
        return words.source if self.look.leading_store(self.pair) == store_id else words.target

    def facts_at(self, store_id: str, site_id: str) -> Iterator[Message]:
        """Yield the size of the copy and, where the volume is in use, its VMs and owner."""
        sizes = [copy.size_gib for lun in self.luns for copy in lun.copies if copy.array == store_id]
        yield msg("size unknown") if any(lun.is_size_unknown for lun in self.luns) else _sizes_text(sizes)
        design = self.frame.design
        home = kind_of(design, self.first).owner_site(design, self.first) if self.first.csv else None
        is_shared = not kind_of(design, self.first).has_one_source
        if not self.vms or not (is_shared or self.is_written_at(store_id)):
            return
        vms = [vm for vm in self.vms if not is_shared or design.node(vm.node).site == site_id]
        if vms:
            yield vms_text(vms)
        if home == site_id and design.is_stretched:
            planned = planned_owners(design)
            node_ids = {planned[lun.id].id for lun in self.luns if lun.id in planned}
            yield self._owners_text(node_ids) if node_ids else msg("owner at this site")
        elif vms and not self.first.csv:
            yield self._owners_text({vm.node for vm in vms})

    def arrow_texts(self) -> tuple[Message | str, ...]:
        """Return the labels of the arrow, longest first: the state unless it replicates, else mode and known rate."""
        if self.first.r2 is not None and not self.pair.is_replicating:
            return (words_of(self.frame.design, self.first).state(self.pair.state),)
        is_sync = self.first.mode is ReplicationMode.SYNC
        mode = msg_in("replication mode", "sync") if is_sync else msg_in("replication mode", "async")
        writes = write_load(self.frame.design).of_luns(self.luns)
        if writes.is_assumed or not writes.origins:
            return (mode,)
        rate = msg("{value}\u00a0MiB/s", value=Decimal(writes.average_mib_s, 1, keep_zeros=False))
        return with_dot(mode, rate), mode

    def _owners_text(self, node_ids: set[str]) -> Message:
        owners = NodeSet(tuple(node for node in self.frame.design.nodes if node.id in node_ids))
        return msg("owners {nodes}", nodes=owners.name) if owners.count else msg("owner {node}", node=owners.name)


def volume_sets(frame: Frame) -> tuple[VolumeSet, ...]:
    """Return a set for each volume if they are few; else for those of equal size, or at last for those of any size."""
    design, logs = frame.design, log_volumes(frame.design)
    users: dict[str, list[VirtualMachine]] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            users.setdefault(lun_id, []).append(vm)

    def signature(lun: LunPair) -> Hashable:
        home = kind_of(design, lun).owner_site(design, lun) if lun.csv else None
        return lun.class_key, lun.id in logs, frame.condition.pair_of(lun), home

    for details in (_identity, _sizes, _nothing):
        sets = Grouping.by_key(
            (lun.id, (signature(lun), None if lun.id in logs else details(lun))) for lun in design.luns
        )
        if len(sets.members.keys() - logs) <= _MOST_ROWS:
            break
    volumes = []
    for first, ids in sets.members.items():
        vms = {vm.id: vm for lun_id in ids for vm in users.get(lun_id, ())}
        volumes.append(VolumeSet(frame, tuple(map(design.lun, ids)), tuple(vms.values()), first in logs))
    return tuple(volumes)


def size_text(gib: int) -> Message:
    """Format a capacity: exact GiB below 10 TiB, then TiB with one decimal."""
    if gib < 10 * GIB_PER_TIB:
        return msg("{value}\u00a0GiB", value=gib)
    return msg("{value}\u00a0TiB", value=Decimal(gib / GIB_PER_TIB, 1, keep_zeros=False))


def _sizes_text(sizes: list[int]) -> Message:
    if len(sizes) == 1:
        return size_text(sizes[0])
    if len(set(sizes)) == 1:
        return msg("{n}\u00a0× {facts}", n=len(sizes), facts=size_text(sizes[0]))
    return with_dot(msg_n("{n} volume", "{n} volumes", len(sizes)), size_text(sum(sizes)))


def _identity(lun: LunPair) -> Hashable:
    return lun.id


def _sizes(lun: LunPair) -> Hashable:
    return tuple(copy.size_gib for copy in lun.copies)


def _nothing(_: LunPair) -> Hashable:
    return None
