"""Where a VM that has lost its place is started: the nodes that are tried, in which turn, and the one that is taken."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace

from designer.base.record import record
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.admission import Loads, in_start_order, needed_mib
from designer.resilience.condition import Case
from designer.resilience.durations import fails_over, is_passed_on
from designer.resilience.effort import Effort, Option
from designer.resilience.options import best_apart, by_person, may_pass, options
from designer.resilience.patience import never_online
from designer.resilience.votes import Quorum


def going_on(case: Case, quorum: Quorum, counts: Mapping[str, int]) -> tuple[str, ...]:
    """The nodes with quorum; without it, the partition where a person would force it: most VMs with least effort.

    A VM in ``counts`` stands for so many, any other for itself.
    """

    def cost(nodes: tuple[str, ...]) -> tuple[int, int]:
        best = [(options(case, vm, nodes), counts.get(vm.id, 1)) for vm in case.design.vms]
        return sum(n for found, n in best if not found), sum(n * found[0].effort for found, n in best if found)

    if quorum.living:
        return quorum.living
    partitions = [standing.nodes for standing in quorum.standings]
    return partitions[0] if len(partitions) == 1 else min(partitions, key=cost, default=())


def open_options(case: Case, vm: VirtualMachine, nodes: tuple[str, ...], served: frozenset[str]) -> tuple[Option, ...]:
    """The VM's options at these nodes, in order, that turn none of the LUNs that are ``served`` to other VMs."""
    found = options(case, vm, nodes)
    if served:
        found = tuple(one for one in found if not served.intersection(one.changes) - {*vm.luns})
    if is_passed_on(case, vm):
        found = tuple(one for one in found if one.node != case.before.node_of(vm.id))
    return found


def in_turns(case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[Option, ...]) -> Iterator[Iterable[Option]]:
    """First the options that the group may take by itself; for where none of them has room, the others by a person."""
    if quorum.lives(case.before.node_of(vm.id)) and not fails_over(case, vm):
        yield (replace(by_person(one), over_limit=False) for one in found)
    elif not quorum.winners:
        yield found
    else:
        yield (one for one in found if may_pass(case, vm, one.node, quorum.living))
        yield (by_person(one) for one in found if not may_pass(case, vm, one.node, quorum.living))


def taken(
    design: Design, vm: VirtualMachine, turns: Iterable[Iterable[Option]], loads: Loads, *, mib: int
) -> Option | None:
    """The best option of the first turn in which a node has so much room for the VM; None where none has."""
    if vm.id in design.kept_apart:
        return _taken_apart(design, vm, turns, loads, mib=mib)
    for turn in turns:
        for option in turn:
            if loads.has_room(option.node, mib):
                return option
    return None


def _taken_apart(
    design: Design, vm: VirtualMachine, turns: Iterable[Iterable[Option]], loads: Loads, *, mib: int
) -> Option | None:
    fitting = ([one for one in turn if loads.has_room(one.node, mib)] for turn in turns)
    return best_apart(design, vm, next(filter(None, fitting), ()), loads.vms)


def comes_online(case: Case, quorum: Quorum, vm: VirtualMachine, effort: Effort) -> bool:
    """Whether such a start ends with the VM running: no resource is terminated, and nobody starts what never ran."""
    if vm.id in case.before.idle:
        return bool(quorum.winners) and effort < Effort.MANUAL_SWAP
    return not quorum.winners or never_online(case.design, vm, effort) is None


@record
class Prospect:
    """What a loss leaves to a VM whatever memory there is: the node on which it ``stays``, or its options in turns.

    ``in_vain`` are the efforts after which it would not run. ``is_missed`` says that it ran and could run again.
    """

    stays: str | None
    turns: tuple[tuple[Option, ...], ...] = ()
    in_vain: frozenset[Effort] = frozenset()
    is_missed: bool = False


def prospect(case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[Option, ...]) -> Prospect:
    """The prospect of a VM that has to be started and has these options."""
    turns = tuple(map(tuple, in_turns(case, quorum, vm, found)))
    efforts = {one.effort for turn in turns for one in turn}
    in_vain = frozenset(effort for effort in efforts if not comes_online(case, quorum, vm, effort))
    return Prospect(None, turns, in_vain, is_missed=bool(found) and vm.id not in case.before.idle)


def placed(
    design: Design, specimens: Mapping[str, str], prospects: Mapping[str, Prospect]
) -> tuple[Mapping[str, list[str]], tuple[str, ...]]:
    """The ids of the VMs that run, by node, and of those that memory keeps off; both in the order of their start.

    ``specimens`` names for each VM of the design, in its order, the one whose prospect it has; all by id.
    """
    staying, waiting, off = defaultdict[str, list[str]](list), {}, []
    for vm_id, specimen in specimens.items():
        ahead = prospects[specimen]
        if ahead.stays is None:
            waiting[vm_id] = ahead
        else:
            staying[ahead.stays].append(vm_id)
    loads = Loads(design, staying.items())
    for vm in in_start_order(design, design.vms_by_id(waiting)):
        ahead = waiting[vm.id]
        option = taken(design, vm, ahead.turns, loads, mib=needed_mib(vm))
        if option is None and ahead.is_missed:
            off.append(vm.id)
        elif option is not None and option.effort not in ahead.in_vain:
            loads.add(vm, option.node)
    return loads.vms, tuple(off)
