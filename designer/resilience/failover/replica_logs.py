"""When the logs of Hyper-V Replica, which lie beside the VMs' disks, fill their volumes while nothing is sent."""

from collections import Counter
from collections.abc import Iterable
from math import ceil

from designer.base.texts import Message, msg
from designer.base.units import duration_text, microseconds
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.replica.sizing import DAY_S, disks_gib, replica_load, replicated_vms
from designer.storage.capacity.usage import volume_usage


def seconds_until_full(design: Design, vms: Iterable[VirtualMachine] | None = None) -> dict[str, float]:
    """Return the time by LUN id, for volumes that fill before the logs of ``vms``, or of all, reach their limit."""
    load, disks, logged = replica_load(design), disks_gib(design), Counter[str]()
    for vm in replicated_vms(design) if vms is None else vms:
        logged.update({lun_id: ceil(disks[vm.id] / len(vm.luns)) for lun_id in vm.luns})
    free = {key: use.size_gib - use.used_gib for key, use in volume_usage(design).items() if logged[key]}
    times = {key: gib * 100 / (logged[key] * load.change_percent) * DAY_S for key, gib in free.items()}
    return {key: time_s for key, time_s in times.items() if 0 <= time_s < load.log_limit_s}


def filling_text(design: Design, vms: Iterable[VirtualMachine] | None = None) -> Message | None:
    """Follow a statement of the logs' limit with the volume that is full first; None if all have room."""
    if not (times := seconds_until_full(design, vms)):
        return None
    first = min(times, key=times.__getitem__)
    return msg(
        "But the logs fill {lun} after only about {time}, and its VMs then pause.",
        lun=design.name_of(first),
        time=duration_text(microseconds(times[first])),
    )
