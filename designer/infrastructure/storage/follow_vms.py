"""Make storage follow VMs that are placed at another site in the design, as Cluster Enabler does in a cluster.

Every edit that moves a VM to another node uses this. Otherwise the VM's writable storage could be out of its node's
reach, and the VM could not run.
"""

from collections.abc import Collection, Iterable

from designer.infrastructure.storage.access import reachable_arrays
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import handled_together
from designer.infrastructure.topology.down import Down
from designer.model.array import LunPair, PairState
from designer.model.design import Design

_HEALTHY = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})


def with_storage_following(design: Design, vm_ids: Collection[str]) -> Design:
    """Return the design with R1 of these VMs' LUNs on an array that their nodes reach.

    A pair is unchanged if it is not healthy, is active-active, is needed on the old side by another VM, or is in a
    consistency group with a pair that must stay.
    """
    wanted = {lun_id for vm in design.vms if vm.id in vm_ids for lun_id in vm.luns}
    if not wanted:
        return design
    reached = {node.id: frozenset(reachable_arrays(design, Down(), node)) for node in design.nodes}
    hosts: dict[str, list[frozenset[str]]] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            hosts.setdefault(lun_id, []).append(reached[vm.node])
    changed: dict[str, LunPair] = {}
    for lun in map(design.lun, wanted):
        if lun.id not in changed and any(lun.writable_array not in arrays for arrays in hosts[lun.id]):
            together = [design.lun(lun_id) for lun_id in handled_together(design, lun.id)]
            if all(_may_follow(design, member, hosts.get(member.id, ())) for member in together):
                changed |= {member.id: reversed_pair(member) for member in together}
    return design.evolve(luns=tuple(changed.get(lun.id, lun) for lun in design.luns)) if changed else design


def _may_follow(design: Design, lun: LunPair, hosts: Iterable[frozenset[str]]) -> bool:
    if lun.r2 is None or lun.state not in _HEALTHY or lun.csv or not kind_of(design, lun).has_one_source:
        return False
    other = lun.other_store(lun.writable_array)
    return all(other in reached for reached in hosts)


def reversed_pair(lun: LunPair) -> LunPair:
    """Make the passive copy R1. Sizes and devices stay with their arrays."""
    if lun.r2 is None or lun.writable_array != lun.r1.array:
        return lun.evolve(writable=None)
    return lun.evolve(r1=lun.r2, r2=lun.r1, writable=None)
