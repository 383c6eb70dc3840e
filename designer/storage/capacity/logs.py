"""The log volumes of host-based replication: unreplicated LUNs that no VM uses and that are large enough."""

from collections.abc import Sequence

from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.reference import limits
from designer.model.workload import VirtualMachine
from designer.storage.selection import replica_volumes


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
