"""Make storage follow VMs that are placed at another site in the design, as Cluster Enabler does in a cluster.

Every edit that moves a VM to another node uses this. Otherwise the VM's writable storage could be out of its node's
reach, and the VM could not run.
"""

from collections.abc import Collection, Iterable

from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.storage.access import reachable_arrays
from designer.storage.lookup import kind_of
from designer.topology.down import Down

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
    astray = {lun.id for lun in design.luns if lun.id in wanted and _is_out_of_reach(lun, hosts[lun.id])}
    changed = {
        lun.id: _reversed_pair(lun)
        for together in _by_consistency_group(design, astray)
        if all(_may_follow(design, lun, hosts.get(lun.id, ())) for lun in together)
        for lun in together
    }
    return design.evolve(luns=tuple(changed.get(lun.id, lun) for lun in design.luns)) if changed else design


def _is_out_of_reach(lun: LunPair, hosts: Iterable[frozenset[str]]) -> bool:
    return any(lun.writable_array not in reached for reached in hosts)


def _may_follow(design: Design, lun: LunPair, hosts: Iterable[frozenset[str]]) -> bool:
    if lun.r2 is None or lun.state not in _HEALTHY or lun.csv or not kind_of(design, lun).has_one_source:
        return False
    other = lun.other_store(lun.writable_array)
    return all(other in reached for reached in hosts)


def _by_consistency_group(design: Design, lun_ids: Collection[str]) -> list[list[LunPair]]:
    """Group the LUNs with the other members of their consistency groups."""
    groups = {design.lun(lun_id).consistency_group for lun_id in lun_ids} - {None}
    alone = [[lun] for lun in design.luns if lun.id in lun_ids and lun.consistency_group is None]
    return alone + [
        [lun for lun in design.luns if lun.consistency_group == group] for group in sorted(filter(None, groups))
    ]


def _reversed_pair(lun: LunPair) -> LunPair:
    """Make the passive copy R1. Sizes and devices stay with their arrays."""
    if lun.r2 is None or lun.writable_array != lun.r1.array:
        return lun.evolve(writable=None)
    return lun.evolve(r1=lun.r2, r2=lun.r1, writable=None)
