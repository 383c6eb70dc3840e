"""Storage affinity: VMs that share a non-CSV LUN or a consistency group must fail over together (ST06, ST10).

The first VM that runs or starts on such storage decides its side, and the others are limited to the nodes there.
Cluster Shared Volumes and active-active pairs serve both sides, so on their own they create no affinity.
"""

from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct

from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.resilience.cluster.failover_kind import FailoverOption
from designer.resilience.cluster.shared_volumes import on_shared_volumes


class StorageAffinity(Struct, frozen=True):
    """The VMs (``users``) of each shared LUN or consistency group, and the reverse mapping (``of``); ids in order."""

    users: Mapping[str, tuple[str, ...]]
    of: Mapping[str, tuple[str, ...]]


def storage_affinity_of(design: Design) -> StorageAffinity:
    """Find the storage that ties VMs to the same side. Empty for a design that passes ST06 and ST10."""
    bond_of = {lun.id: lun.consistency_group or lun.id for lun in design.luns if lun.r2 or lun.consistency_group}
    sharing: dict[str, dict[str, None]] = {}
    for vm in design.vms:
        for lun_id in vm.luns:
            if lun_id in bond_of:
                sharing.setdefault(bond_of[lun_id], {})[vm.id] = None
    users = {
        bond: tuple(vm_ids)
        for bond, vm_ids in sharing.items()
        if len(vm_ids) > 1 and not _serves_both_sides(design, bond, vm_ids)
    }
    of: dict[str, tuple[str, ...]] = {}
    for bond, bound in users.items():
        of |= {vm_id: (*of.get(vm_id, ()), bond) for vm_id in bound}
    return StorageAffinity(users, of)


def _serves_both_sides(design: Design, bond: str, vm_ids: Iterable[str]) -> bool:
    luns = [lun for lun in design.luns if bond in {lun.id, lun.consistency_group}]
    if not any(kind_of(design, lun).has_one_source for lun in luns):
        return True
    return len(luns) == 1 and all(on_shared_volumes(design, vm) for vm in design.vms_by_id(vm_ids))


class Claim(Struct, frozen=True):
    """A VM's need for a LUN or consistency group to stay where it is or, with ``turned_to``, move to that site."""

    vm: str
    bond: str
    turned_to: str | None


class Claims:
    """The side of each shared LUN or consistency group during placement. The first claim wins."""

    def __init__(self, design: Design, bonds: StorageAffinity, running: Iterable[str] = ()) -> None:
        self._design = design
        self._of = bonds.of
        self._first: dict[str, Claim] = {}
        for vm_id in running if bonds.of else ():
            self.add(vm_id)

    def binds(self, vm_id: str) -> bool:
        """Whether other VMs constrain where this VM runs."""
        return vm_id in self._of

    def add(self, vm_id: str, option: FailoverOption | None = None) -> None:
        """Record a VM that takes this option or, without an option, keeps running."""
        for bond in self._of.get(vm_id, ()):
            if bond not in self._first:
                self._first[bond] = Claim(vm_id, bond, None if option is None else self._new_site(bond, option))

    def against(self, vm_id: str, option: FailoverOption) -> Claim | None:
        """Return another VM's claim that conflicts with the option, or None."""
        claims = (self._first[bond] for bond in self._of.get(vm_id, ()) if bond in self._first)
        return next((claim for claim in claims if claim.turned_to != self._new_site(claim.bond, option)), None)

    def open(self, vm_id: str, options: Iterable[FailoverOption]) -> tuple[FailoverOption, ...]:
        """Return :meth:`unclaimed` as a tuple."""
        return tuple(self.unclaimed(vm_id, options))

    def unclaimed(self, vm_id: str, options: Iterable[FailoverOption]) -> Iterator[FailoverOption]:
        """Yield the VM's options that conflict with no claim, in order."""
        if not self.binds(vm_id):
            return iter(options)
        return (option for option in options if self.against(vm_id, option) is None)

    def _new_site(self, bond: str, option: FailoverOption) -> str | None:
        turns = any(bond in {lun_id, self._design.lun(lun_id).consistency_group} for lun_id in option.changes)
        return self._design.node(option.node).site if turns else None
