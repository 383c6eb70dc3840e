"""Released steps of the placement of one VM, which :class:`Failover` now takes for all VMs like it."""

from collections.abc import Iterable, Iterator

from designer.model.workload import VirtualMachine
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverOption
from designer.resilience.cluster.votes import Quorum
from designer.resilience.failover.durations import is_passed_on
from designer.resilience.failover.options import Choices, choices, preferred_owners
from designer.resilience.failover.placement import Prospect, prospect_of
from designer.resilience.failover.vm_failover import Failover


def open_options(case: Case, vm: VirtualMachine, nodes: tuple[str, ...]) -> tuple[FailoverOption, ...]:
    """Return the VM's options on these nodes, in order, except a node that its group must leave."""
    offered = choices(case, vm, nodes).without(case.before.node_of(vm.id) if is_passed_on(case, vm) else None)
    return tuple(offered.in_order(preferred_owners(case.design, vm)))


def in_turns(
    case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[FailoverOption, ...]
) -> Iterator[Iterable[FailoverOption]]:
    """Yield the options in tiers."""
    failover = Failover(case, quorum, vm, ())
    failover.choices = Choices({option.node: option for option in found})
    yield from failover.in_tiers(found)


def prospect(case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[FailoverOption, ...]) -> Prospect:
    """Return the situation of a VM with these options, ignoring memory."""
    return prospect_of(case, quorum, vm, in_turns(case, quorum, vm, found))
