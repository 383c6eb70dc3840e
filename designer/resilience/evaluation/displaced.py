"""What preemption changes in the verdicts: the displaced VMs stop, and the VMs that take their memory wait for it."""

from collections.abc import Mapping, Sequence

from designer.base.memoize import memoize
from designer.base.record import evolve
from designer.base.units import US_PER_MS
from designer.resilience.cluster.admission import held_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.cluster.host_fit import Misfit
from designer.resilience.cluster.outcome import MANUAL, RANK, Outcome, VmVerdict
from designer.resilience.evaluation.recovery import RecoveryState, VmStart, Wave
from designer.resilience.evaluation.vm_verdicts import copy_ready_us
from designer.resilience.failover.durations import start_queue_us
from designer.resilience.failover.preemption import saved_state_us


def time_preemptions(recovery: RecoveryState, starts: Sequence[tuple[VmStart, int]]) -> None:
    """Follow the waves of starts in order. Each of the ``starts`` comes with the time at which it begins."""
    times = _SaveTimes(recovery, {start.vm.id: _needs_room_us(start, begins_us) for start, begins_us in starts})
    for wave in recovery.waves:
        times.follow(wave)

    # A saved VM that an administrator starts takes a turn in the queue of the other manual starts.
    verdicts = recovery.verdicts
    turns = sum(vm.displaced and vm.started and vm.outcome in MANUAL for vm in verdicts.values())
    queue_us = start_queue_us(recovery.case.design, on_node=1, groups=turns + 1)
    for start, _ in starts:
        verdict = verdicts[start.vm.id]
        if start.option.effort >= FailoverKind.MANUAL_SWAP and not verdict.displaced:
            verdicts[start.vm.id] = evolve(verdict, rto_us=(verdict.rto_us or 0) + queue_us)


def _needs_room_us(start: VmStart, begins_us: int) -> int:
    """Return when the cluster looks for the VM's memory. An administrator fails the storage over before that."""
    is_by_hand = start.option.effort >= FailoverKind.MANUAL_SWAP
    return begins_us + start.storage_us if is_by_hand else begins_us


class _SaveTimes:
    """When each displaced VM is saved, and when each node has freed its memory. VMs are saved side by side."""

    def __init__(self, recovery: RecoveryState, needed_us: Mapping[str, int]) -> None:
        """``needed_us`` tells when each starting VM needs its memory."""
        self._recovery = recovery
        self._needed_us = dict(needed_us)
        self._start_count = len(needed_us) + sum(len(wave.preemptions.displaced) for wave in recovery.waves)
        self._saved_us: dict[str, int] = {}
        self._freed_us: dict[str, int] = {}

    def follow(self, wave: Wave) -> None:
        manual = {start.vm.id: start for start in wave.starts if start.option.effort >= FailoverKind.MANUAL_SWAP}
        for displacement in wave.preemptions.displaced.values():
            by_id = displacement.by.id
            needed_us = self._needed_us[by_id]
            if by_id in manual and by_id in self._saved_us:  # a displaced VM that waits for an administrator
                needed_us = _needs_room_us(manual[by_id], self._restore_begins_us(manual[by_id]))
            self._save(displacement.vm.id, displacement.node, needed_us)
        for start in wave.starts:
            if start.vm.id in self._saved_us:
                self._restore(start)
            else:
                self._delay(start)

    def _save(self, vm_id: str, node_id: str, needed_us: int) -> None:
        """Stop a VM. One that is itself recovering is saved once it runs."""
        earlier = self._recovery.verdict_of(vm_id)
        begins_us = max(needed_us, earlier.rto_us or 0)
        self._needed_us[vm_id] = begins_us  # it may displace others in turn
        self._saved_us[vm_id] = begins_us + self._transfer_us(vm_id)
        self._freed_us[node_id] = max(self._saved_us[vm_id], self._freed_us.get(node_id, 0))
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
        case, vm_id, node_id = self._recovery.case, start.vm.id, start.option.node
        timings = case.design.cluster.timings
        begins_us = self._restore_begins_us(start)
        room_wait_us = max(self._freed_us.get(node_id, 0) - _needs_room_us(start, begins_us), 0)
        online_us = (timings.disk_online_ms + timings.config_online_ms) * US_PER_MS
        rto_us = begins_us + room_wait_us + start.storage_us + online_us + self._transfer_us(vm_id)
        restored = evolve(start.verdict, vm=vm_id, node=node_id, rto_us=rto_us, displaced=True)
        saved = self._recovery.verdicts[vm_id]
        if RANK[saved.outcome] > RANK[restored.outcome]:  # its own recovery was the harder one
            restored = evolve(restored, outcome=saved.outcome, row=saved.row, data_loss=saved.data_loss)
        self._recovery.verdicts[vm_id] = restored

    def _restore_begins_us(self, start: VmStart) -> int:
        """Return when the VM is saved and its storage is ready. An administrator may attend to all others first."""
        case = self._recovery.case
        begins_us = max(self._saved_us[start.vm.id], copy_ready_us(case, start.option))
        if start.verdict.outcome not in MANUAL:
            return begins_us
        return max(begins_us, start.released_us) + start_queue_us(case.design, on_node=1, groups=self._start_count)

    def _delay(self, start: VmStart) -> None:
        verdict = self._recovery.verdicts[start.vm.id]
        wait_us = max(self._freed_us.get(start.option.node, 0) - self._needed_us[start.vm.id], 0)
        self._recovery.verdicts[start.vm.id] = evolve(verdict, rto_us=(verdict.rto_us or 0) + wait_us)

    def _transfer_us(self, vm_id: str) -> int:
        case = self._recovery.case
        return saved_state_us(case.design, _held_mib(case.prior)[vm_id])


@memoize()
def _held_mib(case: Case) -> Mapping[str, int]:
    return held_mib(case.design)
