"""The failover options that one failure leaves to a stopped VM, worked out once for all VMs that are alike.

The options come in shortlists, and a later shortlist counts only if no node of an earlier one takes the VM. Most VMs
have a single shortlist. A group that has reached its failover threshold has two: the one node on which the cluster may
still start it, and then the other nodes, on which an administrator has to.
"""

from collections.abc import Hashable, Iterable, Iterator
from copy import replace
from itertools import chain

from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.storage_affinity import Claims
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.durations import fails_over, is_passed_on
from designer.resilience.failover.options import (
    as_manual,
    choices,
    confined_to,
    failed_over_in_vain,
    is_tried_in_vain,
    neighbour_of,
    preferred_owners,
    without_paused,
)
from designer.resilience.failover.representatives import storage_classes, vm_classes, with_luns_of_class


class Failover:
    """The options of the representative ``vm``. They hold for the VMs like it, each in its own order of preference."""

    def __init__(self, case: Case, quorum: Quorum, vm: VirtualMachine, nodes: tuple[str, ...]) -> None:
        home, offered = case.before.node_of(vm.id), without_paused(case.design, choices(case, vm, nodes))
        self.vm = vm
        self.choices = offered.without(home) if is_passed_on(case, vm) else offered
        self.stays_failed = quorum.is_active_member(home) and not fails_over(case, vm)
        """Whether the restart action of its resources leaves the group on its running node."""
        self.moves_in_vain = failed_over_in_vain(case, vm, quorum.active_members) is not None
        """Whether the group first fails over to a neighbour, where its disk fails too."""
        self._only = confined_to(case, vm, quorum.active_members) if quorum.winners else None
        self._design = case.design
        at_owner = self.choices.by_node.get(case.before.owner_of(vm))
        self._in_place = at_owner if at_owner is not None and at_owner.effort is FailoverKind.LOCAL else None

    def options(self, vm: VirtualMachine) -> Iterator[FailoverOption]:
        """Yield the options in the order in which the cluster tries them for this VM.

        A group stays on its owner if that node can run it: preferred owners apply only to a failover.
        """
        ordered, in_place = self.choices.in_order(preferred_owners(self._design, vm)), self._in_place
        return ordered if in_place is None else chain((in_place,), (way for way in ordered if way is not in_place))

    def shortlists(self, vm: VirtualMachine) -> tuple[Iterable[FailoverOption], ...]:
        """Return the VM's options in shortlists, each of which can be read only once."""
        return self.in_shortlists(self.options(vm))

    def in_shortlists(self, options: Iterable[FailoverOption]) -> tuple[Iterable[FailoverOption], ...]:
        """Divide ordered options: automatic ones first, then manual ones in case none of those has enough memory."""
        if self.stays_failed:
            return ((replace(as_manual(option), over_limit=False) for option in options),)
        only_node = self._only
        if only_node is None:
            return (options,)
        automatic = [self.choices.by_node[only_node]] if only_node in self.choices.by_node else []
        manual = (as_manual(option) for option in options if option.node != only_node)
        return automatic, manual


class Failovers:
    """The failovers of the VMs to the surviving ``nodes``. A VM that ``claims`` bind keeps its own LUNs."""

    def __init__(self, case: Case, quorum: Quorum, nodes: tuple[str, ...], claims: Claims) -> None:
        self._case, self._quorum, self._nodes, self._claims = case, quorum, nodes, claims
        self._class_of = vm_classes(case).of
        self._storage_of = storage_classes(case).of
        self._by_class: dict[Hashable, Failover] = {}
        self._by_vm: dict[str, Failover] = {}
        self._neighbours: dict[str, str | None] = {}
        """The node on which the group of each VM on a running node is tried first."""
        self._in_vain: dict[tuple[str, str | None], bool] = {}
        """Whether that try fails, by storage class and neighbour."""

    def of(self, vms: Iterable[VirtualMachine]) -> dict[str, Failover]:
        """Return the failovers by VM id."""
        return {vm.id: self._by_vm.get(vm.id) or self._find(vm) for vm in vms}

    def visited_in_vain(self, vm: VirtualMachine) -> str | None:
        """Return the neighbour to which the VM's group fails over before its disk fails there too, or None."""
        failover = self._by_vm.get(vm.id) or self._find(vm)
        return self._neighbours[vm.id] if failover.moves_in_vain else None

    def _find(self, vm: VirtualMachine) -> Failover:
        case, quorum = self._case, self._quorum
        key: Hashable = self._class_of[vm.id]
        if (home := case.before.node_of(vm.id)) is not None and quorum.is_active_member(home):
            key = key, self._first_try(vm, home)
        if key not in self._by_class:
            like = vm if self._claims.binds(vm.id) else with_luns_of_class(case, vm)
            self._by_class[key] = Failover(case, quorum, like, self._nodes)
        failover = self._by_vm[vm.id] = self._by_class[key]
        return failover

    def _first_try(self, vm: VirtualMachine, home: str) -> Hashable:
        """Return what the preferred owners decide on a running node, whose group first tries a neighbour."""
        case, active_members = self._case, self._quorum.active_members
        neighbour = self._neighbours[vm.id] = neighbour_of(case, vm, home, active_members)
        attempt = self._storage_of[vm.id], neighbour
        if attempt not in self._in_vain:
            self._in_vain[attempt] = is_tried_in_vain(case, vm, neighbour)
        return self._in_vain[attempt], confined_to(case, vm, active_members)
