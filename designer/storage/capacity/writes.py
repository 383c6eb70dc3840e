"""The write rate of a volume, entered or assumed. Sizing, rules, simulations and documents all take it from here."""

from collections.abc import Iterable

from designer.base.record import record
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.workload import VirtualMachine

PEAK_WRITE_MIB_S = 2
"""The write peak of a VM whose load is not known."""


@record
class WriteRate:
    """Write throughput in MiB/s. Where only the average or only the peak is known, it stands for both."""

    average_mib_s: float
    peak_mib_s: float
    is_assumed: bool


def write_rate(lun: LunPair, vms: Iterable[VirtualMachine]) -> WriteRate:
    """Return the LUN's entered rate, or else the one assumed for ``vms``; each divides its writes among its LUNs."""
    entered = [rate for rate in (lun.write_mib_s, lun.peak_write_mib_s) if rate is not None]
    if entered:
        return WriteRate(entered[0], entered[-1], is_assumed=False)
    assumed = sum(PEAK_WRITE_MIB_S / len(vm.luns) for vm in vms)
    return WriteRate(assumed, assumed, is_assumed=True)


def write_rates_by_lun(design: Design) -> dict[str, WriteRate]:
    """Return the write rate of every LUN while all VMs run."""
    users: dict[str, list[VirtualMachine]] = {lun.id: [] for lun in design.luns}
    for vm in design.vms:
        for lun_id in vm.luns:
            users[lun_id].append(vm)
    return {lun.id: write_rate(lun, users[lun.id]) for lun in design.luns}
