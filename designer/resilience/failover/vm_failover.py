"""What one failure leaves to a stopped VM: its options in tiers. Worked out once for all VMs that are alike."""

from collections.abc import Hashable, Iterable, Iterator
from dataclasses import replace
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
    is_tried_in_vain,
    neighbour_of,
    preferred_owners,
)
from designer.resilience.failover.representatives import vm_classes, with_luns_of_class


class Failover:
    """The options of the representative ``vm``. They hold for the VMs like it, each in its own order of preference."""

    def __init__(self, case: Case, quorum: Quorum, vm: VirtualMachine, nodes: tuple[str, ...]) -> None:
        home, offered = case.before.node_of(vm.id), choices(case, vm, nodes)
        self.vm = vm
        self.choices = offered.without(home) if is_passed_on(case, vm) else offered
        self.stays_failed = quorum.lives(home) and not fails_over(case, vm)
        """Whether the restart action of its resources leaves the group on its running node."""
        self._only = confined_to(case, vm, quorum.living) if quorum.winners else None
        self._design = case.design
        at_owner = self.choices.by_node.get(case.before.owner_of(vm))
        self._in_place = at_owner if at_owner is not None and at_owner.effort is FailoverKind.LOCAL else None

    def options(self, vm: VirtualMachine) -> Iterator[FailoverOption]:
        """Yield the options in the order in which the cluster tries them for this VM.

        A group stays on its owner if that node can run it: preferred owners apply only to a failover.
        """
        ordered, in_place = self.choices.in_order(preferred_owners(self._design, vm)), self._in_place
        return ordered if in_place is None else chain((in_place,), (way for way in ordered if way is not in_place))

    def tiers(self, vm: VirtualMachine) -> tuple[Iterable[FailoverOption], ...]:
        """Return the VM's options :meth:`in_tiers`."""
        return self.in_tiers(self.options(vm))

    def in_tiers(self, ways: Iterable[FailoverOption]) -> tuple[Iterable[FailoverOption], ...]:
        """Divide ordered options: automatic ones first, then manual ones in case none of those has enough memory."""
        if self.stays_failed:
            return ((replace(as_manual(option), over_limit=False) for option in ways),)
        if (only := self._only) is None:
            return (ways,)
        automatic = [self.choices.by_node[only]] if only in self.choices.by_node else []
        return automatic, (as_manual(option) for option in ways if option.node != only)


class Failovers:
    """The failovers of the VMs to the surviving ``nodes``. A VM that ``claims`` bind keeps its own LUNs."""

    def __init__(self, case: Case, quorum: Quorum, nodes: tuple[str, ...], claims: Claims) -> None:
        self._case, self._quorum, self._nodes, self._claims = case, quorum, nodes, claims
        self._known: dict[Hashable, Failover] = {}

    def of(self, vms: Iterable[VirtualMachine]) -> dict[str, Failover]:
        """Return the failovers by VM id."""
        case, quorum, failovers = self._case, self._quorum, {}
        class_of = vm_classes(case).of
        for vm in vms:
            key: Hashable = class_of[vm.id]
            if (home := case.before.node_of(vm.id)) is not None and quorum.lives(home):
                key = key, self._first_try(vm, home)
            if key not in self._known:
                like = vm if self._claims.binds(vm.id) else with_luns_of_class(case, vm)
                self._known[key] = Failover(case, quorum, like, self._nodes)
            failovers[vm.id] = self._known[key]
        return failovers

    def _first_try(self, vm: VirtualMachine, home: str) -> Hashable:
        """Return what the preferred owners decide on a running node, whose group first tries a neighbour."""
        case, living = self._case, self._quorum.living
        return is_tried_in_vain(case, vm, neighbour_of(case, vm, home, living)), confined_to(case, vm, living)
