"""A file share witness on a node or VM of the design, which is there only while its host is (docs/model/quorum.md).

A VM cannot restart without quorum, so the votes after a failure are counted with the VM where it was before. That
place is the :class:`ShareHost`. For example, with the share in a VM on P1 of two nodes, the failure of P1 leaves P2 one
vote of three. If the VM has been migrated to P2 beforehand, the same failure leaves two.
"""

from collections.abc import Callable

from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import PairStatus
from designer.infrastructure.topology.down import Down, ShareHost
from designer.model.design import Design
from designer.model.workload import VirtualMachine


def designed_host(design: Design) -> ShareHost | None:
    """Return where the share runs before anything has happened; None if the design does not host it."""
    host = design.witness_host
    if host is None:
        return None
    if not isinstance(host, VirtualMachine):
        return ShareHost(host.id)
    pairs = {lun.id: kind_of(design, lun).pair_at_start(lun, replicating=True) for lun in map(design.lun, host.luns)}
    return _vm_host(design, host, host.node, pairs.__getitem__)


def changed_host(
    design: Design, vm: VirtualMachine, node_id: str | None, pair_of: Callable[[str], PairStatus]
) -> ShareHost | None:
    """Return ``Down.share_host`` while the share's VM runs on this node, or is off; None if all is as designed."""
    host = ShareHost(None) if node_id is None else _vm_host(design, vm, node_id, pair_of)
    return None if host == designed_host(design) else host


def _vm_host(design: Design, vm: VirtualMachine, node_id: str, pair_of: Callable[[str], PairStatus]) -> ShareHost:
    volumes = []
    for lun in map(design.lun, vm.luns):
        pair = pair_of(lun.id)
        stores = kind_of(design, lun).writable_stores(design, Down(), lun, pair, replicating=True)
        volumes.append((lun.id, () if pair.halted else stores))
    return ShareHost(node_id, tuple(volumes))
