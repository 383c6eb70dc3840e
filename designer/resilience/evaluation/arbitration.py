"""The effect of an arbitration between active-active arrays on the VMs that keep running."""

from copy import replace

from designer.base.memoize import memoize
from designer.base.texts import Message, sentences
from designer.base.units import US_PER_MS
from designer.infrastructure.storage.arbitration import Ruling, arbitration_of
from designer.infrastructure.storage.io_pause import crossing_text, exceeds_disk_timeout, io_pause_text, ruling_text
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import arbitrated_volumes
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.access import running_node
from designer.resilience.cluster.array_race import ruling_on
from designer.resilience.cluster.condition import Case, Condition
from designer.resilience.cluster.outcome import Outcome, VmVerdict, notable
from designer.resilience.failover.durations import crashed_for_us
from designer.resilience.failover.pausing import pause_us
from designer.resilience.failover.representatives import host_classes, pair_classes


def _rulings(case: Case) -> dict[str, Ruling]:
    """Return the ruling for each LUN whose arrays lose contact in this case, unless both have failed."""
    if not _active_luns(case.prior):
        return {}
    design, classes = case.design, pair_classes(case)
    by_class = {}
    for lun in map(design.lun, classes.members):
        pair = case.before.pair(lun.id)
        is_active = kind_of(design, lun).has_mediator and pair.state is PairState.SYNCHRONIZED
        if is_active and not (case.replicates(lun) or lun.domino or lun.arrays <= case.down.arrays):
            by_class[lun.id] = ruling_on(design, case.down, lun, pair.writable)
    return {lun_id: by_class[first] for lun_id, first in classes.of.items() if first in by_class} if by_class else {}


@memoize()
def _active_luns(case: Case) -> tuple[LunPair, ...]:
    return arbitrated_volumes(case.design)


def _served_by_one_array(case: Case) -> frozenset[str]:
    return frozenset(lun.id for lun in _active_luns(case) if not arbitration_of(case.design, lun).serves_both)


def with_io_pauses(case: Case, vms: tuple[VmVerdict, ...]) -> tuple[VmVerdict, ...]:
    """Add the I/O pause to the VMs that use the array that continues. A pause beyond the disk timeout is downtime."""
    design = case.design
    continuing = (design.lun(lun_id) for lun_id, ruling in _rulings(case).items() if ruling.continues)
    pauses = {lun.id: kind_of(design, lun).io_pause_us(design, lun) for lun in continuing}
    if not pauses:
        return vms
    classes = host_classes(case)
    waits = {
        vm.id: max((pauses.get(lun_id, 0) for lun_id in vm.luns), default=0)
        for vm in design.vms_by_id(classes.members)
        if running_node(case, vm)
    }
    times = map(waits.get, classes.of.values())
    return tuple([_paused(case, vm, time_us) if time_us else vm for vm, time_us in zip(vms, times, strict=True)])


def _paused(case: Case, verdict: VmVerdict, time_us: int) -> VmVerdict:
    if verdict.vm in case.down.vms and verdict.outcome is not Outcome.N:  # a crashed guest has no I/O to pause
        return verdict
    verdict = replace(verdict, io_pause_us=time_us)
    if verdict.outcome is not Outcome.N or not exceeds_disk_timeout(case.design, time_us):
        return verdict
    vm = case.design.vm(verdict.vm)
    if outlasts(case.design, vm, time_us):
        return replace(verdict, outcome=Outcome.L, rto_us=time_us, paused=True)
    restart_us = None if case.design.group_of(vm.id) is None else crashed_for_us(case, vm)
    if restart_us is None:
        return replace(verdict, outcome=Outcome.O, node=None, rto_us=None, started=False)
    return replace(verdict, outcome=Outcome.L, rto_us=time_us + restart_us, row="D15")


def outlasts(design: Design, vm: VirtualMachine, time_us: int) -> bool:
    """Whether the VM continues without a reboot after its I/O has stopped for this long."""
    return time_us <= design.cluster.timings.disk_io_timeout_ms * US_PER_MS + pause_us(design, vm)


def arbitration_text(case: Case, vms: tuple[VmVerdict, ...], after: Condition) -> Message | None:
    """Explain what active-active arrays do in this case; None if there is nothing to say."""
    design = case.design
    if not _active_luns(case.prior):
        return None
    alike = {
        (case.before.pair(lun_id).writable, ruling, design.lun(lun_id).no_preference): lun_id
        for lun_id, ruling in _rulings(case).items()
    }
    one_sided = map(after.pair, _served_by_one_array(case.prior))
    serving = {pair.lun: pair.writable for pair in one_sided if pair.state is PairState.SYNCHRONIZED}
    texts = (
        *(ruling_text(design, design.lun(lun_id), side, ruling) for (side, ruling, _), lun_id in alike.items()),
        io_pause_text(design, max((vm.io_pause_us for vm in notable(vms)), default=0)),
        crossing_text(design, ((vm_id, node) for vm_id, node in after.vms if node is not None), serving),
    )
    return sentences(*texts) if any(texts) else None
