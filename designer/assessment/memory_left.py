"""Memory pressure on the surviving nodes after a failure: whether every VM's demand is met."""

from enum import IntEnum
from itertools import chain

from msgspec import Struct

from designer.analysis.figures.memory import NodeMemory, highest_pressure, node_memories
from designer.analysis.figures.survivors import backup_vms_of
from designer.analysis.node_pools import Pool, tightest_pool
from designer.base.texts import Message, msg, msg_n
from designer.model.design import Design
from designer.model.reference import limits
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.evaluation.summary import Verdict


class Fit(IntEnum):
    """How the VMs fit into the surviving nodes' memory, best first.

    ``SQUEEZED``: all run, some below their demand. ``STARVED``: some have too little memory to be usable.
    """

    ENOUGH = 0
    SQUEEZED = 1
    STARVED = 2
    OFF = 3


class MemoryLeft(Struct, frozen=True):
    """The nodes that host VMs after a failure, highest memory pressure first, and the VMs that find no memory.

    ``pool`` is the total memory of the surviving nodes and the need of all VMs, including those that stay off.
    """

    nodes: tuple[NodeMemory, ...]
    off: tuple[str, ...]
    pool: Pool | None = None

    @property
    def pressure_percent(self) -> int:
        """The highest memory pressure of any VM; 0 where none runs."""
        return self.nodes[0].highest_pressure_percent if self.nodes else 0

    @property
    def highest_load(self) -> float:
        return max((node.load for node in self.nodes), default=0.0)

    @property
    def gravity(self) -> tuple[float, ...]:
        """Sort key for failures by memory impact; higher is worse."""
        free = 0.0 if self.pool is None else self.pool.free_percent
        return len(self.off), not self.nodes, max(self.pressure_percent, limits.FULL_PRESSURE_PERCENT.value), -free

    @property
    def fit(self) -> Fit:
        """The fit of the worst-affected VM."""
        if self.off:
            return Fit.OFF
        highest = self.pressure_percent
        if highest > limits.UNUSABLE_PRESSURE_PERCENT.value:
            return Fit.STARVED
        return Fit.SQUEEZED if highest > limits.FULL_PRESSURE_PERCENT.value else Fit.ENOUGH


def memory_left(design: Design, verdict: Verdict) -> MemoryLeft:
    """Compute memory use after the event, once all VMs that can start have started, automatically or manually.

    As for the headroom, a lost site's VMs that are restored from backup are not counted.
    """
    nodes = sorted(
        _hosting_nodes(design, verdict), key=lambda node: (-node.highest_pressure_percent, -node.load, node.node)
    )
    survivors = (node_id for node_id in design.node_ids if node_id not in verdict.after.down.nodes)
    off = verdict.after.unfit.union(verdict.not_started)
    vms = design.vms_by_id(chain((share.vm for node in nodes for share in node.shares), off))
    short = (vm_id for vm_id, why in zip(verdict.not_started, verdict.misfits, strict=True) if why is Misfit.MEMORY)
    return MemoryLeft(tuple(nodes), tuple(short), tightest_pool(design, survivors, vms))


def _hosting_nodes(design: Design, verdict: Verdict) -> list[NodeMemory]:
    """Compute the memory use of each node that hosts VMs after the event."""
    hosted: dict[str, list[str]] = {}
    spared = {vm_id for site_id in verdict.after.down.sites for vm_id in backup_vms_of(design, site_id)}
    for vm in verdict.vms:
        if vm.started and vm.node is not None and vm.vm not in spared:
            hosted.setdefault(vm.node, []).append(vm.vm)
    memory_of = node_memories(design)
    return [memory_of(node_id, tuple(vm_ids)) for node_id, vm_ids in hosted.items()]


def fullest(left: MemoryLeft) -> NodeMemory:
    """The node whose VMs need the largest share of its memory; some VM must run."""
    return min(left.nodes, key=lambda node: (-node.load, node.node))


def squeezed(design: Design, left: MemoryLeft) -> tuple[Message, ...]:
    """Describe each node whose VMs fit only because Dynamic Memory keeps some below their target."""
    notes = []
    for node in left.nodes:
        less = tuple(design.name_of(vm_id) for vm_id in node.squeezed if design.vm(vm_id).memory.is_dynamic)
        if less:
            note = msg_n(
                "{node} relies on Dynamic Memory: {vms} runs below its target allocation.",
                "{node} relies on Dynamic Memory: {vms} run below their target allocation.",
                len(less),
                node=design.name_of(node.node),
                vms=less,
            )
            notes.append(note)
    return tuple(notes)


def shortage(design: Design, left: MemoryLeft) -> Message | None:
    """Describe the node with the highest memory pressure; None if every VM's demand is met."""
    if left.pressure_percent <= limits.FULL_PRESSURE_PERCENT.value:
        return None
    node = left.nodes[0]
    hardest = highest_pressure(node.shares)
    return msg(
        "The VMs on {node} need {use}; memory pressure on {vm} is {percent}\u00a0%.",
        node=design.name_of(node.node),
        use=node.use,
        vm=design.name_of(hardest.vm),
        percent=hardest.pressure_percent,
    )
