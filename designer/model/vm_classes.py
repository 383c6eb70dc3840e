"""Equivalence classes of VMs, so that one representative is evaluated instead of hundreds.

Two VMs are equivalent if they run on the same node and they, their groups and their LUNs have the same ``make`` key,
which ignores names, size and load. Shared LUNs and consistency groups must be identical. Swapping equivalent VMs
changes nothing for quorum, storage or policy.
"""

from collections import Counter
from collections.abc import Hashable, Mapping

from designer.base.record import record
from designer.model.design import Design
from designer.model.layout import Layout


@record
class VmClasses:
    """A ``design`` reduced to the first VM of each class.

    ``of`` maps every VM id, in order, to its representative; ``counts`` holds the class size per representative.
    """

    design: Design
    of: Mapping[str, str]
    counts: Mapping[str, int]


def representative_vms(design: Design) -> VmClasses:
    """Reduce the design to representative VMs, dropping the other VMs' groups and exclusive LUNs."""
    luns, groups = _lun_makes(design), {group.vm: group.make for group in design.groups}
    for arbiter in (design.witness, *design.mediators):
        if arbiter is not None and arbiter.hosted_by is not None:
            groups[arbiter.hosted_by] = arbiter.id  # the VM that hosts it is in a class of its own
    first: dict[Hashable, str] = {}
    of = {vm.id: first.setdefault((vm.make, groups.get(vm.id), *map(luns.get, vm.luns)), vm.id) for vm in design.vms}
    counts = Counter(of.values())
    return VmClasses(design if len(counts) == len(of) else _with_only(design, frozenset(counts)), of, counts)


def _lun_makes(design: Design) -> dict[str, Hashable]:
    users = Counter([lun_id for vm in design.vms for lun_id in vm.luns])
    sets = _consistency_makes(design, users) if design.consistency_groups else {}
    return {lun.id: lun.id if users[lun.id] > 1 else (lun.make, sets.get(lun.id)) for lun in design.luns}


def _consistency_makes(design: Design, users: Mapping[str, int]) -> dict[str, Hashable]:
    """Key each LUN by its consistency group's id or, for a group exclusive to one VM, by its members' positions."""
    members: dict[str, list[str]] = {}
    for lun in design.luns:
        if lun.consistency_group is not None:
            members.setdefault(lun.consistency_group, []).append(lun.id)
    beside = {lun_id: vm.luns for vm in design.vms for lun_id in vm.luns}
    makes: dict[str, Hashable] = {}
    for group_id, lun_ids in members.items():
        own = beside.get(lun_ids[0], ())
        is_own = all(lun_id in own and users[lun_id] == 1 for lun_id in lun_ids)
        makes |= dict.fromkeys(lun_ids, frozenset(map(own.index, lun_ids)) if is_own else group_id)
    return makes


def _with_only(design: Design, vm_ids: frozenset[str]) -> Design:
    vms = tuple([vm for vm in design.vms if vm.id in vm_ids])
    spare = {lun_id for vm in design.vms for lun_id in vm.luns}.difference(*(vm.luns for vm in vms))
    return design.evolve(
        vms=vms,
        groups=tuple([group for group in design.groups if group.vm in vm_ids]),
        luns=tuple([lun for lun in design.luns if lun.id not in spare]),
        notes=(),
        layout=Layout(),
    )
