"""Display state of a diagram, as designed or simulated. Plain values, so that symbols do not import the engine."""

from collections.abc import Mapping
from copy import replace
from dataclasses import dataclass, field
from enum import StrEnum
from functools import lru_cache
from types import MappingProxyType

from msgspec import Struct

from designer.base.texts import Message, msg_in
from designer.drawing.graphics.ink import Role
from designer.model.array import LunPair, PairState
from designer.resilience.network.link_quality import Quality

_REPLICATING = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT, PairState.SYNC_IN_PROGRESS})


class VmStatus(StrEnum):
    """VM state as shown on a chip."""

    RUNNING = "running"
    PENDING = "pending"
    PAUSED = "paused"
    OFFLINE = "offline"
    FAILED = "failed"
    UNREACHABLE = "unreachable"
    ENCRYPTED = "encrypted"
    RESTORING = "restoring"


OF_DAMAGED_VMS = frozenset({VmStatus.ENCRYPTED, VmStatus.RESTORING})
"""Only a run with ransomware or a restore has these states."""


class Health(StrEnum):
    UP = "up"
    PENDING = "pending"
    ISOLATED = "isolated"
    DEGRADED = "degraded"
    """A link that works, with added latency or packet loss."""
    DOWN = "down"
    OFF = "off"
    """Switched off as planned. It is drawn grey and unlit, where what has failed is red and crossed out."""

    @property
    def is_down(self) -> bool:
        """Whether the element has failed or is switched off."""
        return self in {Health.DOWN, Health.OFF}

    def role_or(self, working: Role) -> Role:
        """Return the colour of an element that is down, and ``working`` for any other."""
        return {Health.DOWN: Role.FAILED, Health.OFF: Role.OFFLINE}.get(self, working)

    def tint_or(self, working: Role) -> Role:
        return {Health.DOWN: Role.FAILED_TINT, Health.OFF: Role.TRACK}.get(self, working)


def down_word(health: Health) -> Message:
    """Say why an element is down."""
    if health is Health.OFF:
        return msg_in("state of an element", "switched off")
    return msg_in("state of an element", "failed")


STATUS_ROLE: Mapping[VmStatus, Role] = MappingProxyType(
    {
        VmStatus.RUNNING: Role.ONLINE,
        VmStatus.PENDING: Role.PENDING,
        VmStatus.PAUSED: Role.PENDING,
        VmStatus.OFFLINE: Role.OFFLINE,
        VmStatus.FAILED: Role.FAILED,
        VmStatus.UNREACHABLE: Role.PENDING,
        VmStatus.ENCRYPTED: Role.FAILED,
        VmStatus.RESTORING: Role.PENDING,
    }
)
STATUS_LETTER: Mapping[VmStatus, str] = MappingProxyType(
    {
        VmStatus.RUNNING: "R",
        VmStatus.PENDING: "P",
        VmStatus.PAUSED: "II",
        VmStatus.OFFLINE: "O",
        VmStatus.FAILED: "F",
        VmStatus.UNREACHABLE: "U",
        VmStatus.ENCRYPTED: "E",
        VmStatus.RESTORING: "B",
    }
)
"""The letter of each state, not translated; the legend explains it."""


def status_name(status: VmStatus) -> Message:
    """Return the state's name for the legend and tooltips."""
    match status:
        case VmStatus.RUNNING:
            return msg_in("state of a VM", "running")
        case VmStatus.PENDING:
            return msg_in("state of a VM", "pending")
        case VmStatus.PAUSED:
            return msg_in("state of a VM", "paused")
        case VmStatus.OFFLINE:
            return msg_in("state of a VM", "offline")
        case VmStatus.FAILED:
            return msg_in("state of a VM", "failed")
        case VmStatus.UNREACHABLE:
            return msg_in("state of a VM", "unreachable")
        case VmStatus.ENCRYPTED:
            return msg_in("state of a VM", "encrypted")
        case VmStatus.RESTORING:
            return msg_in("state of a VM", "being restored")


class VmDisplayState(Struct, frozen=True):
    """The node on which a VM is shown, and its state."""

    node: str
    status: VmStatus = VmStatus.RUNNING


class MemoryTransfer(Struct, frozen=True):
    """A VM's memory transfer between two nodes, with its label and progress (``share``, 0 to 1).

    With ``is_io`` it is redirected disk I/O instead, and ``vm`` is only a key.
    """

    vm: str
    source: str
    target: str
    label: Message
    share: float = 0.0
    is_io: bool = False


class PairLook(Struct, frozen=True):
    """A LUN pair's state, its current R1 array, and its writable array (None for neither)."""

    state: PairState
    source: str
    writable: str | None

    @property
    def is_replicating(self) -> bool:
        """Whether writes reach the other array."""
        return self.state in _REPLICATING


class ReplicaArrow(Struct, frozen=True):
    """The arrow of Hyper-V Replica. It is cut while its link is DOWN, and dashed while it or a site sends nothing.

    ``note`` replaces the interval on the arrow: a backlog, say, or the data lost. ``vms`` counts the VMs that
    replicate in its direction, None meaning all. It ``is_sending`` while one of them has changes that get through.
    """

    is_flowing: bool = True
    is_reversed: bool = False
    note: Message | None = None
    vms: int | None = None
    is_sending: bool = False


_look = lru_cache(maxsize=256)(PairLook)
"""Interned, since hundreds of pairs share a state."""


@dataclass(frozen=True)
class DisplayState:
    """Overrides of the design's state; anything not listed is drawn as designed.

    ``vms`` gives VM location and state, ``memory_mib`` their assigned memory, ``health`` the state of sites, nodes,
    arrays, links and the witness, ``pairs`` the LUN pair states, ``progress`` the resync progress per replication link,
    and ``votes`` the current votes. ``targets`` gives each migrating VM's target node, ``flows`` the transfers in
    progress. ``failed_drives`` counts each node's failed pool drives; a pool's ``progress`` is that of its repair.
    ``paused`` are the LUNs whose I/O stands, and ``planned_off`` the VMs that are off as planned.
    ``paused_nodes`` accept no VMs. ``quarantined`` gives the time that is left to each such node, if it is known.
    ``test_copies`` are the copies of a test failover that boot or run, by the id of their VM.
    ``store_notes`` say of an array or a pool that its data is encrypted or restored.

    With Hyper-V Replica, a VM has one entry in ``vms``. While that is at a primary node, its replica is drawn as off at
    its home in ``clusters_of(design).with_replicas``. To start the replica, put the VM on a standby node, PENDING and
    then RUNNING; its copy at the primary is then drawn as off. ``replica`` is the arrow. The witness's id stands for
    the primary's witness, and ``standby_key(witness.id)`` for the standby's, in ``health`` and in ``votes``.
    ``replica_back`` is a second arrow while only some VMs are reversed; ``captions`` are the sites' changed roles.
    """

    vms: Mapping[str, VmDisplayState] = field(default_factory=dict)
    memory_mib: Mapping[str, int] = field(default_factory=dict)
    health: Mapping[str, Health] = field(default_factory=dict)
    pairs: Mapping[str, PairLook] = field(default_factory=dict)
    progress: Mapping[str, float] = field(default_factory=dict)
    votes: Mapping[str, int] = field(default_factory=dict)
    targets: Mapping[str, str] = field(default_factory=dict)
    flows: tuple[MemoryTransfer, ...] = ()
    store_notes: Mapping[str, Message] = field(default_factory=dict)
    failed_drives: Mapping[str, int] = field(default_factory=dict)
    paused: frozenset[str] = frozenset()
    replica: ReplicaArrow = field(default_factory=ReplicaArrow)
    replica_back: ReplicaArrow | None = None
    captions: Mapping[str, Message] = field(default_factory=dict)
    planned_off: frozenset[str] = frozenset()
    paused_nodes: frozenset[str] = frozenset()
    qualities: Mapping[str, Quality] = field(default_factory=dict)
    """The added latency and the packet loss of each link whose health is DEGRADED."""
    quarantined: Mapping[str, Message | None] = field(default_factory=dict)
    test_copies: Mapping[str, VmDisplayState] = field(default_factory=dict)
    witness_moved_to: str | None = None
    """The id of the other site at which the VM that hosts the file share witness now runs."""

    def health_of(self, element_id: str) -> Health:
        """Return the element's health; UP by default."""
        return self.health.get(element_id, Health.UP)

    def without_vms(self) -> DisplayState:
        """Return the condition of the equipment alone."""
        return replace(self, vms={}, memory_mib={}, targets={}, flows=(), planned_off=frozenset())

    def nodes_changed_since(self, earlier: DisplayState) -> set[str]:
        """Return the nodes that show other VMs than before, or the same ones in another state."""
        vm_ids = set(self.planned_off ^ earlier.planned_off)
        vm_ids.update(vm_id for vm_id, _ in self.vms.items() ^ earlier.vms.items())
        vm_ids.update(vm_id for vm_id, _ in self.memory_mib.items() ^ earlier.memory_mib.items())
        vm_ids.update(vm_id for vm_id, _ in self.targets.items() ^ earlier.targets.items())
        node_ids = set()
        for shown in (self, earlier):
            node_ids |= {shown.vms[vm_id].node for vm_id in vm_ids if vm_id in shown.vms}
            node_ids |= {shown.targets[vm_id] for vm_id in vm_ids if vm_id in shown.targets}
        return node_ids

    def pair_of(self, lun: LunPair) -> PairLook:
        """Return the pair's current state, else its designed state."""
        return self.pairs.get(lun.id) or _look(lun.state, lun.r1.array, lun.writable_array)


AS_DESIGNED = DisplayState()


def standby_key(witness_id: str) -> str:
    """Return the key of the standby cluster's witness, which is no element of the design."""
    return f"{witness_id}@standby"
