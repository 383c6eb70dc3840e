"""Saving the VMs that give way to those of higher priority. :mod:`designer.resilience.failover.preemption` picks them.

While the waiting VMs are placed, a displaced VM only gets a reserved procedure, which takes it out of its node's load.
When all are placed, its real procedure starts: the VM is saved and, if it has found another node, restored there.
"""

from collections.abc import Mapping

from msgspec.structs import replace

from designer.base.lazy import cached_property
from designer.engine.cluster.restart_policy import roles_of
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import vms_on
from designer.engine.kernel.stages import preemption, restart
from designer.engine.kernel.state import Procedure, ProcedureKind, VmCondition
from designer.model.era import facts
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.failover_kind import FailoverOption
from designer.resilience.failover.preemption import Displacement, Preemption, Preemptions, displaceable_vms


class RoomMaker:
    """The preemptions of one round of placements."""

    def __init__(self, context: EventContext) -> None:
        self._context = context
        self.preemptions = Preemptions(context.plan.design, _Hosts(context))

    def may_help(self, vm: VirtualMachine) -> bool:
        """Whether the VM may find room although no node had any when the round began."""
        return self.preemptions.may_displace(vm) or bool(self.preemptions.crowded)

    def is_crowded(self, node_id: str) -> bool:
        """Whether a VM that is placed on the node now has to wait until others are saved."""
        return node_id in self.preemptions.crowded or node_id in self._earlier_saves_us

    def displace(self, vm: VirtualMachine, chosen: Preemption) -> bool:
        """Make room for the VM. Return False if one of the others cannot be saved yet, as it is starting or moving."""
        context = self._context
        for other in chosen.displaced:
            if context.vm(other.id).condition is not VmCondition.RUNNING or context.procedure_of(other.id) is not None:
                return False
        self.preemptions.carry_out(vm, chosen)
        return True

    def reserve_for_displaced(self, vm: VirtualMachine, node_id: str) -> None:
        """Count a displaced VM for the node on which it is to be restored."""
        reserved = self._context.procedure_of(vm.id)
        assert reserved is not None
        self._context.put_procedure(replace(reserved, target=node_id))

    def save_displaced(self, restored: Mapping[str, FailoverOption]) -> dict[str, int]:
        """Start the procedures of the displaced VMs, and return the time until each node has freed its memory.

        ``restored`` gives the options of those that have found another node.
        """
        freed_us = dict(self._earlier_saves_us)
        savings = [self._saving(displacement) for displacement in self.preemptions.displaced.values()]
        for saving in savings:
            freed_us[saving.source] = max(saving.stages[0].duration_us, freed_us.get(saving.source, 0))
        for saving in savings:
            self._context.drop_procedure_of(saving.subject)
            self._context.drop_procedure_of(self._context.require_group(saving.subject).id)
            option = restored.get(saving.subject)
            self._context.start(saving if option is None else self._with_restore(saving, option, freed_us))
        return freed_us

    def _saving(self, displacement: Displacement) -> Procedure:
        vm_id, node_id = displacement.vm.id, displacement.node
        stages = preemption(self._context.plan, self._context.vm(vm_id).assigned_mib, displacement.by.id)
        return Procedure(0, ProcedureKind.RESTART, vm_id, node_id, node_id, stages)

    def _with_restore(self, saving: Procedure, option: FailoverOption, freed_us: Mapping[str, int]) -> Procedure:
        context, vm_id = self._context, saving.subject
        stages = restart(
            context.plan,
            context.require_group(vm_id),
            roles_of(context, option),
            option.node,
            wait_us=max(freed_us.get(option.node, 0) - saving.stages[0].duration_us, 0),
            boot_wait_us=0,
            saved_mib=context.vm(vm_id).assigned_mib,
        )
        return Procedure(0, ProcedureKind.RESTART, vm_id, saving.source, option.node, (*saving.stages, *stages))

    @cached_property
    def _earlier_saves_us(self) -> dict[str, int]:
        """The time that is left, by node, of the saves that earlier rounds began."""
        context, left_us = self._context, dict[str, int]()
        if not displaceable_vms(context.plan.design):
            return left_us
        for procedure in context.plan.procedures.of_kind(context.state, ProcedureKind.RESTART):
            if procedure.is_preemption and procedure.index < 1 and procedure.subject not in self.preemptions.displaced:
                ends_us = procedure.since_us + procedure.stages[0].duration_us
                left_us[procedure.source] = max(ends_us - context.now_us, left_us.get(procedure.source, 0))
        return left_us


class _Hosts:
    """The nodes' load in the engine's state, which includes the VMs that are about to arrive."""

    def __init__(self, context: EventContext) -> None:
        self._context = context

    def vms_on(self, node_id: str) -> tuple[VirtualMachine, ...]:
        return vms_on(self._context.plan, self._context.state, node_id)

    def free_on(self, node_id: str) -> tuple[int, int]:
        plan = self._context.plan
        load, node = plan.residents.load(self._context.state), plan.nodes[node_id]
        return node.available_mib - load.held_mib[node_id], facts(node.os).max_vms_per_host - len(load.places[node_id])

    def release(self, vm: VirtualMachine, node_id: str) -> None:
        stages = preemption(self._context.plan, 0, "")
        self._context.reserve(Procedure(0, ProcedureKind.RESTART, vm.id, node_id, node_id, stages))

    def add(self, vm: VirtualMachine, node_id: str) -> None:  # noqa: ARG002 - it never left the node
        self._context.drop_procedure_of(vm.id)
