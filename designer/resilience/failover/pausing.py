"""Storage resiliency: from 2016 on a VM whose CSV stops responding is paused, and continues when the volume is back.

The pause begins when its I/O times out. If the cluster fails the volume over in time and without data loss, the VM
continues on its node with redirected access. On a copy that lacks writes, or has to be completed first, it is assumed
to restart, as it does after the timeout of the pause.
"""

from collections.abc import Iterable

from designer.base.units import US_PER_MS, US_PER_S
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.isolation import supports_resiliency
from designer.resilience.cluster.shared_volumes import on_shared_volumes


def pause_us(design: Design, vm: VirtualMachine) -> int:
    """Microseconds for which the VM may stay paused without its storage; 0 where it fails instead."""
    if not vm.is_vm or not on_shared_volumes(design, vm) or not supports_resiliency(design):
        return 0
    return design.cluster.resiliency.storage_timeout_s * US_PER_S


def first_automatic(options: Iterable[FailoverOption]) -> FailoverOption | None:
    """The first option that needs no administrator."""
    return next((option for option in options if option.effort < FailoverKind.MANUAL_SWAP), None)


def volume_failover_us(design: Design, option: FailoverOption) -> int:
    """Microseconds until the volume is online at the other array."""
    timings = design.cluster.timings
    roles = timings.takeover_link_up_ms if option.effort is FailoverKind.SWAP else timings.takeover_link_down_ms
    return (roles + timings.disk_online_ms) * US_PER_MS


def continues_after(case: Case, option: FailoverOption, left_us: int, *, at_us: int = 0) -> bool:
    """Whether a VM that may stay paused for ``left_us`` continues after this storage failover, without a boot.

    The failover begins ``at_us`` after the loss; a resync may be over by then, but an asynchronous copy still lags.
    """
    if option.effort not in {FailoverKind.SWAP, FailoverKind.TAKE_OVER} or option.data_loss is not DataLoss.NONE:
        return False
    for lun_id in option.changes:
        state, copied_us = case.before.pair(lun_id).state, case.copied.get(lun_id)
        is_late = copied_us is None or copied_us > at_us or case.design.lun(lun_id).mode is ReplicationMode.ASYNC
        if state in R2_WRITABLE or (state in COPYING and is_late):
            return False
    return volume_failover_us(case.design, option) <= left_us
