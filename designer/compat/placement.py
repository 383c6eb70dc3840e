"""Released steps of placing VMs without a verdict. The program reads the places from the evaluator."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping
from dataclasses import replace
from itertools import chain

from designer.base.record import record
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import Loads, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.storage_affinity import Claims, StorageAffinity
from designer.resilience.cluster.votes import Quorum
from designer.resilience.evaluation.staying import continue_paused, keep_running
from designer.resilience.failover.durations import is_passed_on
from designer.resilience.failover.options import Choices, choices, preferred_owners
from designer.resilience.failover.placement import StartQueue, choose_option, comes_online
from designer.resilience.failover.preemption import Preemptions, displaceable_vms
from designer.resilience.failover.resync_wait import copied_us
from designer.resilience.failover.vm_failover import Failover, Failovers


def open_options(case: Case, vm: VirtualMachine, nodes: tuple[str, ...]) -> tuple[FailoverOption, ...]:
    """Return the VM's options on these nodes, in order, except a node that its group must leave."""
    offered = choices(case, vm, nodes).without(case.before.node_of(vm.id) if is_passed_on(case, vm) else None)
    return tuple(offered.in_order(preferred_owners(case.design, vm)))


def in_turns(
    case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[FailoverOption, ...]
) -> Iterator[Iterable[FailoverOption]]:
    """Yield the options in shortlists."""
    failover = Failover(case, quorum, vm, ())
    failover.choices = Choices({option.node: option for option in found})
    yield from failover.in_shortlists(found)


@record
class Prospect:
    """A VM's situation after a failure, ignoring memory: the node on which it ``stays``, or its shortlists.

    ``in_vain`` are the failover kinds after which it would not run. ``is_missed`` means that it was running and could
    run again.
    """

    stays: str | None
    turns: tuple[tuple[FailoverOption, ...], ...] = ()
    in_vain: frozenset[FailoverKind] = frozenset()
    is_missed: bool = False


def prospect_of(
    case: Case, quorum: Quorum, vm: VirtualMachine, shortlists: Iterable[Iterable[FailoverOption]]
) -> Prospect:
    turns = tuple(map(tuple, shortlists))
    efforts = {option.effort for turn in turns for option in turn}
    in_vain = frozenset(kind for kind in efforts if not comes_online(case, quorum, vm, kind))
    return Prospect(None, turns, in_vain, is_missed=any(turns) and vm.id not in case.before.idle)


def place_in_start_order(
    design: Design,
    waiting: Iterable[VirtualMachine],
    turns_of: Callable[[VirtualMachine], Iterable[Iterable[FailoverOption]]],
    *,
    loads: Loads,
    claims: Claims,
    has_quorum: bool,
) -> Iterator[tuple[VirtualMachine, FailoverOption | None]]:
    """Yield each VM with its option or None. The caller must update ``loads`` and ``claims`` before the next."""
    queue = StartQueue(design, waiting, has_quorum=has_quorum)
    return _starts(design, queue, turns_of, loads=loads, claims=claims, may_preempt=lambda _vm, _option: False)


def _starts(
    design: Design,
    queue: StartQueue,
    turns_of: Callable[[VirtualMachine], Iterable[Iterable[FailoverOption]]],
    *,
    loads: Loads,
    claims: Claims,
    may_preempt: Callable[[VirtualMachine, FailoverOption], bool],
) -> Iterator[tuple[VirtualMachine, FailoverOption | None]]:
    """A VM that is displaced leaves ``loads``, and is yielded in its turn like one that waits."""
    for wave in queue.waves():
        preemptions = Preemptions(design, loads)
        for vm in queue.take(wave, preemptions):
            shortlists = [tuple(claims.unclaimed(vm.id, shortlist)) for shortlist in turns_of(vm)]
            option = choose_option(design, vm, shortlists, loads, mib=needed_mib(vm))
            preempting = (candidate for candidate in chain(*shortlists) if may_preempt(vm, candidate))
            preemption = preemptions.choose(vm, preempting, option)
            if preemption is not None:
                option = preemption.option
            due_wave = queue.wave_for(option, wave)
            if due_wave > wave:
                queue.postpone(vm, due_wave)
                continue
            if preemption is not None:
                preemptions.carry_out(vm, preemption)
            yield vm, option


def placed(
    design: Design,
    specimens: Mapping[str, str],
    prospects: Mapping[str, Prospect],
    *,
    bonds: StorageAffinity,
    has_quorum: bool,
) -> tuple[Mapping[str, list[str]], tuple[str, ...]]:
    """Place the VMs. Return the running ones by node, and those that fit on no node, in start order.

    ``specimens`` maps the id of each VM, in design order, to the id of the representative VM whose prospect it shares.
    """
    by_vm = {vm_id: prospects[first] for vm_id, first in specimens.items()}
    staying, waiting, off = defaultdict[str, list[str]](list), [], []
    for vm_id, ahead in by_vm.items():
        if ahead.stays is None:
            waiting.append(vm_id)
        else:
            staying[ahead.stays].append(vm_id)
    loads, claims = Loads(design, staying.items()), Claims(design, bonds, chain(*staying.values()))
    starts = _starts(
        design,
        StartQueue(design, design.vms_by_id(waiting), has_quorum=has_quorum),
        lambda vm: by_vm[vm.id].turns,
        loads=loads,
        claims=claims,
        may_preempt=lambda vm, option: option.effort not in by_vm[vm.id].in_vain,
    )
    for vm, option in starts:
        ahead = by_vm[vm.id]
        if option is None and ahead.is_missed and claims.open(vm.id, chain(*ahead.turns)):
            off.append(vm.id)
        elif option is not None and option.effort not in ahead.in_vain:
            loads.add(vm, option.node)
            claims.add(vm.id, option)
    return loads.vms, tuple(off)


def prospect(case: Case, quorum: Quorum, vm: VirtualMachine, found: tuple[FailoverOption, ...]) -> Prospect:
    """Return the situation of a VM with these options, ignoring memory."""
    return prospect_of(case, quorum, vm, in_turns(case, quorum, vm, found))


def prospects(case: Case, quorum: Quorum, nodes: tuple[str, ...]) -> dict[str, Prospect]:
    """Return each VM's options after a node or site failure, ignoring memory. A race goes to the default winner.

    ``nodes`` are the surviving nodes. :func:`placed` turns the result into the
    same placement as :func:`evaluate`, without times and explanations.
    """
    has_csv = any(lun.csv for lun in case.design.luns)
    recovery = keep_running(replace(case, copied=copied_us(case, quorum)) if has_csv else case, quorum)
    if has_csv:
        continue_paused(recovery)
    stopped = recovery.undecided()
    waiting = {vm.id for vm in stopped}
    by_vm = {vm_id: Prospect(recovery.verdict_of(vm_id).node) for vm_id in case.before.vm_ids if vm_id not in waiting}
    ways = Failovers(case, quorum, nodes, recovery.claims)
    # A VM that stays needs its options too, if another can displace it.
    for vm in case.design.vms_by_id(displaceable_vms(case.design).intersection(by_vm)):
        if node_id := by_vm[vm.id].stays:
            if_displaced = prospect_of(case, quorum, vm, ways.of((vm,))[vm.id].shortlists(vm))
            by_vm[vm.id] = replace(if_displaced, stays=node_id)
    failovers = ways.of(stopped)
    return by_vm | {vm.id: prospect_of(case, quorum, vm, failovers[vm.id].shortlists(vm)) for vm in stopped}
