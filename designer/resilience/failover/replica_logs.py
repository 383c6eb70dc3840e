"""When the logs of Hyper-V Replica, which lie beside the VMs' disks, fill their volumes while nothing is sent."""

from collections.abc import Iterable

from designer.base.grouping import group_by
from designer.base.texts import Message, msg
from designer.base.units import MIB_PER_GIB, duration_text, microseconds
from designer.infrastructure.storage.capacity.usage import volume_usage
from designer.infrastructure.two_clusters.sizing import replica_load, replicated_vms
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.model.write_load import write_load


def seconds_until_full(design: Design, vms: Iterable[VirtualMachine] | None = None) -> dict[str, float]:
    """Return the time by LUN id, for volumes that fill before the logs of ``vms``, or of all, reach their limit."""
    load, usage, times = write_load(design), volume_usage(design), {}
    streams = (stream for vm in (replicated_vms(design) if vms is None else vms) for stream in load.by_vm[vm.id])
    limit_percent = replica_load(design).log_limit_percent
    by_lun = group_by(streams, lambda stream: stream.lun)
    for lun_id, use in usage.items():
        logs = by_lun.get(lun_id, ())
        logged_gib = sum(load.disks_gib[log.vm] / len(load.by_vm[log.vm]) for log in logs)
        free_gib, mib_s = use.size_gib - use.used_gib, load.total(logs).average_mib_s
        if mib_s and 0 <= free_gib < logged_gib * limit_percent / 100:
            times[lun_id] = round(free_gib * MIB_PER_GIB / mib_s, 3)
    return times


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
