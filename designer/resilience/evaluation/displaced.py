"""What preemption changes in the verdicts: the displaced VMs stop, and the VMs that take their memory wait for it.

Placement has already decided who displaces whom. This module adds the times. Suppose that a High VM needs its memory
20 s after the failure, and that the Low VM which gives way takes 30 s to save. The node then has room at 50 s, so the
High VM runs 30 s later than it would have. The Low VM can be restored elsewhere from 50 s on.
"""

from collections.abc import Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.units import US_PER_MS
from designer.resilience.cluster.admission import held_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.outcome import MANUAL, RANK, Outcome, VmVerdict
from designer.resilience.evaluation.recovery import RecoveryState, VmStart, Wave
from designer.resilience.evaluation.vm_verdicts import copy_ready_us
from designer.resilience.failover.durations import storage_wait_us
from designer.resilience.failover.preemption import Displacement, saved_state_us


def time_preemptions(recovery: RecoveryState, starts: Sequence[tuple[VmStart, int]]) -> None:
    """Follow the waves of starts in order. Each of the ``starts`` comes with the time at which it begins."""
    needs_room_us = {start.vm.id: _needs_room_us(start, begins_us) for start, begins_us in starts}
    times = _SaveTimes(recovery, needs_room_us)
    for wave in recovery.waves:
        times.follow(wave)

    # A saved VM that an administrator starts takes a place in the queue of the other manual starts.
    verdicts = recovery.verdicts
    restored_by_hand = [vm for vm in verdicts.values() if vm.displaced and vm.started and vm.outcome in MANUAL]
    queue_us = storage_wait_us(recovery.case.design.cluster.timings, len(restored_by_hand) + 1)
    for start, _ in starts:
        verdict = verdicts[start.vm.id]
        if start.option.effort >= FailoverKind.MANUAL_SWAP and not verdict.displaced:
            verdicts[start.vm.id] = replace(verdict, rto_us=(verdict.rto_us or 0) + queue_us)


def _needs_room_us(start: VmStart, begins_us: int) -> int:
    """Return when the cluster looks for the VM's memory. An administrator fails the storage over before that."""
    is_by_hand = start.option.effort >= FailoverKind.MANUAL_SWAP
    return begins_us + start.storage_us if is_by_hand else begins_us


class _Save(Struct, frozen=True):
    """When the cluster begins to save a displaced VM, and when the VM's memory is free."""

    begins_us: int
    ends_us: int


class _SaveTimes:
    """When each displaced VM is saved, and when each node has freed its memory. VMs are saved side by side."""

    def __init__(self, recovery: RecoveryState, needs_room_us: Mapping[str, int]) -> None:
        """Prepare to time the VMs that are displaced.

        ``needs_room_us`` gives the time at which each VM that the failure has stopped needs its memory.
        """
        self._recovery = recovery
        self._needs_room_us = needs_room_us
        self._start_count = len(needs_room_us) + sum(len(wave.preemptions.displaced) for wave in recovery.waves)
        self._save_by_vm: dict[str, _Save] = {}
        self._freed_us_by_node: dict[str, int] = {}

    def follow(self, wave: Wave) -> None:
        """Time the saves of a wave, and then the starts that wait for them."""
        manual_starts = {start.vm.id: start for start in wave.starts if start.option.effort >= FailoverKind.MANUAL_SWAP}
        for displacement in wave.preemptions.displaced.values():
            demanded_us = self._room_demanded_us(displacement.by.id, manual_starts)
            self._save(displacement, demanded_us)
        for start in wave.starts:
            if start.vm.id in self._save_by_vm:
                self._restore(start)
            else:
                self._delay(start)

    def _room_demanded_us(self, vm_id: str, manual_starts: Mapping[str, VmStart]) -> int:
        """Return when a VM that displaces others asks for their memory."""
        if vm_id not in self._save_by_vm:
            return self._needs_room_us[vm_id]
        # The VM has been displaced itself. The cluster makes room for it at once, unless it needs an administrator.
        if vm_id not in manual_starts:
            return self._save_by_vm[vm_id].begins_us
        start = manual_starts[vm_id]
        return _needs_room_us(start, self._restore_begins_us(start))

    def _save(self, displacement: Displacement, demanded_us: int) -> None:
        """Stop a VM. One that is itself recovering is saved once it runs."""
        vm_id = displacement.vm.id
        earlier = self._recovery.verdict_of(vm_id)
        begins_us = max(demanded_us, earlier.rto_us or 0)
        ends_us = begins_us + self._transfer_us(vm_id)
        self._save_by_vm[vm_id] = _Save(begins_us, ends_us)
        self._freed_us_by_node[displacement.node] = max(ends_us, self._freed_us_by_node.get(displacement.node, 0))

        outcome = Outcome.L if earlier.outcome is Outcome.N else earlier.outcome
        self._recovery.verdicts[vm_id] = VmVerdict(
            vm_id,
            outcome,
            None,
            earlier.data_loss,
            None,
            started=False,
            row=earlier.row,
            misfit=Misfit.MEMORY,
            displaced=True,
        )

    def _restore(self, start: VmStart) -> None:
        """Bring a saved VM online: its storage and configuration as in any start, then its memory instead of a boot."""
        vm_id = start.vm.id
        node_id = start.option.node
        timings = self._recovery.case.design.cluster.timings
        begins_us = self._restore_begins_us(start)
        room_wait_us = self._room_wait_us(node_id, _needs_room_us(start, begins_us))
        online_us = (timings.disk_online_ms + timings.config_online_ms) * US_PER_MS
        rto_us = begins_us + room_wait_us + start.storage_us + online_us + self._transfer_us(vm_id)
        restored = replace(start.verdict, vm=vm_id, node=node_id, rto_us=rto_us, displaced=True)
        saved = self._recovery.verdicts[vm_id]
        if RANK[saved.outcome] > RANK[restored.outcome]:  # its own recovery was the harder one
            restored = replace(restored, outcome=saved.outcome, row=saved.row, data_loss=saved.data_loss)
        self._recovery.verdicts[vm_id] = restored

    def _restore_begins_us(self, start: VmStart) -> int:
        """Return when the VM is saved and its storage is ready. An administrator may attend to all others first."""
        case = self._recovery.case
        begins_us = max(self._save_by_vm[start.vm.id].ends_us, copy_ready_us(case, start.option))
        if start.verdict.outcome not in MANUAL:
            return begins_us
        return max(begins_us, start.released_us) + storage_wait_us(case.design.cluster.timings, self._start_count)

    def _delay(self, start: VmStart) -> None:
        """Add the wait for its node's memory to the recovery time of a VM that the failure has stopped."""
        verdict = self._recovery.verdicts[start.vm.id]
        wait_us = self._room_wait_us(start.option.node, self._needs_room_us[start.vm.id])
        self._recovery.verdicts[start.vm.id] = replace(verdict, rto_us=(verdict.rto_us or 0) + wait_us)

    def _room_wait_us(self, node_id: str, needed_us: int) -> int:
        return max(self._freed_us_by_node.get(node_id, 0) - needed_us, 0)

    def _transfer_us(self, vm_id: str) -> int:
        case = self._recovery.case
        return saved_state_us(case.design, _held_mib(case.prior)[vm_id])


@memoize()
def _held_mib(case: Case) -> Mapping[str, int]:
    return held_mib(case.design)
