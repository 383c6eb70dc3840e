"""Equivalence classes of a design's VMs and nodes, so that one representative is evaluated instead of hundreds."""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from designer.model.layout import Layout

if TYPE_CHECKING:
    from designer.model.design import Design


@dataclass(frozen=True)
class Grouping:
    """Ids grouped into classes. ``of`` maps every id, in design order, to its representative: the class's first id."""

    of: Mapping[str, str]

    @classmethod
    def by_key(cls, keys: Iterable[tuple[str, Hashable]]) -> "Grouping":
        """Group the ids whose keys are equal."""
        first: dict[Hashable, str] = {}
        return cls({member: first.setdefault(key, member) for member, key in keys})

    @cached_property
    def members(self) -> Mapping[str, tuple[str, ...]]:
        """The ids in each class, by representative."""
        found: dict[str, list[str]] = {}
        for member, first in self.of.items():
            found.setdefault(first, []).append(member)
        return {first: tuple(members) for first, members in found.items()}

    @cached_property
    def counts(self) -> Mapping[str, int]:
        """The size of each class, by representative."""
        return Counter(self.of.values())


@dataclass(frozen=True, eq=False)
class Classes:
    """The classes of one design. Use :attr:`designer.model.design.Design.classes`, which computes them once."""

    _design: "Design"

    @cached_property
    def vms(self) -> Grouping:
        """VMs on one node that are equal for quorum, storage and policy. Names, size and load may differ.

        They, their groups and their LUNs have the same ``make``. Shared LUNs and consistency groups are identical.
        """
        design, hosts = self._design, self._arbiter_hosts
        luns, groups = _lun_keys(design), {group.vm: group.make for group in design.groups}
        return Grouping.by_key(
            (vm.id, vm.id if vm.id in hosts else (vm.make, groups.get(vm.id), *map(luns.get, vm.luns)))
            for vm in design.vms
        )

    @cached_property
    def nodes(self) -> Grouping:
        """Nodes at one site with equal settings and SAN paths, which may own the same groups and host no arbiter.

        The VMs that they run and their rank as preferred owners may differ.
        """
        design, hosts = self._design, self._arbiter_hosts
        apart = hosts.union(vm.node for vm in design.vms if vm.id in hosts)
        owners = {group.hosts for group in design.distinct_groups}
        keys = {
            node.id: (
                node.without_addresses().evolve(id="node", name="node"),
                tuple(link.evolve(id="link", node="node") for link in design.san_links_of(node.id)),
                tuple(possible is None or node.id in possible for possible in owners),
            )
            for node in design.nodes
        }
        return Grouping.by_key((node_id, node_id if node_id in apart else key) for node_id, key in keys.items())

    @cached_property
    def reduced(self) -> "Design":
        """The design with only the representative VMs, and without the others' groups and exclusive LUNs."""
        design, kept = self._design, self.vms.counts
        if len(kept) == len(design.vms):
            return design
        vms = design.vms_by_id(kept)
        spare = {lun_id for vm in design.vms for lun_id in vm.luns}.difference(*(vm.luns for vm in vms))
        return design.evolve(
            vms=vms,
            groups=tuple([group for group in design.groups if group.vm in kept]),
            luns=tuple([lun for lun in design.luns if lun.id not in spare]),
            notes=(),
            layout=Layout(),
        )

    @property
    def _arbiter_hosts(self) -> set[str]:
        """The ids of the VMs and nodes that host the witness or a mediator."""
        arbiters = (self._design.witness, *self._design.mediators)
        return {arbiter.hosted_by for arbiter in arbiters if arbiter is not None and arbiter.hosted_by is not None}


def _lun_keys(design: "Design") -> dict[str, Hashable]:
    users = Counter([lun_id for vm in design.vms for lun_id in vm.luns])
    sets = _consistency_keys(design, users) if design.consistency_groups else {}
    return {lun.id: lun.id if users[lun.id] > 1 else (lun.make, sets.get(lun.id)) for lun in design.luns}


def _consistency_keys(design: "Design", users: Mapping[str, int]) -> dict[str, Hashable]:
    """Key each LUN by its consistency group's id or, for a group exclusive to one VM, by its members' positions."""
    members: dict[str, list[str]] = {}
    for lun in design.luns:
        if lun.consistency_group is not None:
            members.setdefault(lun.consistency_group, []).append(lun.id)
    beside = {lun_id: vm.luns for vm in design.vms for lun_id in vm.luns}
    keys: dict[str, Hashable] = {}
    for group_id, lun_ids in members.items():
        own = beside.get(lun_ids[0], ())
        is_own = all(lun_id in own and users[lun_id] == 1 for lun_id in lun_ids)
        keys |= dict.fromkeys(lun_ids, frozenset(map(own.index, lun_ids)) if is_own else group_id)
    return keys
