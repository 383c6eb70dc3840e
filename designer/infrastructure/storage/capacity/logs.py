"""The log volumes of host-based replication: unreplicated LUNs that no VM uses and that are large enough."""

from collections.abc import Sequence

from designer.infrastructure.storage.selection import replica_volumes
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference import limits
from designer.model.workload import VirtualMachine


def possible_logs(luns: Sequence[LunPair], vms: Sequence[VirtualMachine]) -> list[LunPair]:
    """Return the LUNs that can serve as log volumes."""
    used = {lun_id for vm in vms for lun_id in vm.luns}
    spare = (lun for lun in luns if lun.r2 is None and not lun.csv and lun.id not in used)
    return [lun for lun in spare if lun.r1.size_gib >= limits.REPLICA_LOG_GIB.value]


def log_volumes(design: Design) -> frozenset[str]:
    """Return the ids of the design's log volumes; none unless its nodes replicate."""
    if not replica_volumes(design):
        return frozenset()
    return frozenset(lun.id for lun in possible_logs(design.luns, design.vms))


def logs_by_volume(design: Design) -> dict[str, tuple[str, ...]]:
    """Return each replicated volume's logs. Each replication group takes the next log beside each of its copies."""
    logs = log_volumes(design)
    free = [lun for lun in design.luns if lun.id in logs]
    groups: dict[str, tuple[str, ...]] = {}
    for lun in replica_volumes(design):
        if (group := lun.consistency_group or lun.id) not in groups:
            beside = (next((log for log in free if log.r1.array == copy.array), None) for copy in lun.copies)
            groups[group] = tuple(log.id for log in beside if log)
            free = [log for log in free if log.id not in groups[group]]
    return {lun.id: groups[lun.consistency_group or lun.id] for lun in replica_volumes(design)}


def uses_enhanced_log(design: Design) -> bool:
    """Whether Storage Replica is built with its faster log, which needs Windows Server 2025 on every node (S586)."""
    return design.eras == {Era.W2025} and bool(replica_volumes(design))


def raw_logs(design: Design) -> frozenset[str]:
    """Return the ids of the volumes that stay unformatted, because the Enhanced Log uses no file system."""
    if not uses_enhanced_log(design):
        return frozenset()
    return frozenset(log_id for log_ids in logs_by_volume(design).values() for log_id in log_ids)
