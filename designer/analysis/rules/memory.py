"""Rules for memory and CPU capacity; admission is in :mod:`designer.resilience.cluster.admission`.

See docs/rules.md, docs/model/memory.md and docs/model/versions.md.
"""

from collections.abc import Iterator

from designer.analysis.design_cache import is_same_to_rules
from designer.analysis.figures.memory import highest_pressure, memory_figures
from designer.analysis.figures.survivors import (
    Placement,
    after_drains,
    after_losses,
    backup_vms_of,
    distinct_loads,
    left_out_for,
    settled,
    stranded_vms,
)
from designer.analysis.finding import Severity, SharedCause
from designer.analysis.headroom import missed_headroom
from designer.analysis.headroom_texts import verdict_text
from designer.analysis.lookups import ids, owners
from designer.analysis.rule import Observation, Rule, eras_before
from designer.analysis.rules.vm_limits import limit_exceeded, too_large_for_hosts
from designer.base.memoize import memoize
from designer.base.texts import Decimal, Message, Param, msg, msg_in, msg_n, sentences
from designer.base.units import memory_text, percent_text
from designer.model.design import Design, oldest_era
from designer.model.era import Era, facts
from designer.model.node import Node
from designer.model.reference import limits
from designer.model.reference.limits import Standing
from designer.model.site import Site
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import in_start_order, target_mib
from designer.resilience.cluster.host_fit import Misfit, misfit
from designer.resilience.evaluation.name_lists import named


def does_not_start(design: Design) -> Iterator[Observation]:
    """ME01: formula A: startup memory and overhead of all VMs must fit the nodes that survive a planned failure.

    Planned failures are each single node and each site. The startup memory is the hard floor of a cold start; from
    2012 on running VMs may be squeezed to their minimum (A').
    """
    for placement in (settled(design), *after_losses(design)):
        if off := left_out_for(design, placement, Misfit.MEMORY):
            needed, available = _to_start(placement), sum(node.available_mib for node in placement.survivors)
            yield Observation(
                (*ids(placement.survivors), *ids(off)),
                _shortage_text(design, placement, off),
                msg(
                    "VMs that are restored from backup start earlier and take the memory. Lower their "
                    "priority, or use automatic values for the variant."
                )
                if needed <= available and _is_crowded_out(design, placement, off)
                else msg(
                    "Add memory to {nodes}, lower the VMs' startup memory, or plan to leave some VMs off.",
                    nodes=named(design, ids(placement.survivors)),
                ),
            )


def _shortage_text(design: Design, placement: Placement, off: tuple[VirtualMachine, ...]) -> Message:
    """Say which VMs are left without memory and why, and which of them had been running on the surviving nodes."""
    needed, available = _to_start(placement), sum(node.available_mib for node in placement.survivors)
    parts: dict[str, Param] = {
        "event": _event(design, placement.lost),
        "vms": named(design, ids(off)),
        "nodes": named(design, ids(placement.survivors)),
    }
    if needed > available and (stranded := stranded_vms(design, placement)):
        text = msg(
            "{event} {nodes} cannot start {vms}. Together, the VMs need {needed} of memory to start, but only "
            "{available} is available. That does not count {stranded}, whose disks are cut off by the failure. If "
            "those disks were available, {needed_by_all} would be needed.",
            needed=memory_text(needed),
            available=memory_text(available),
            stranded=named(design, ids(stranded)),
            needed_by_all=memory_text(needed + sum(vm.memory.startup_mib + vm.memory.overhead_mib for vm in stranded)),
            **parts,
        )
    elif needed > available:
        text = msg(
            "{event} {nodes} cannot start {vms}. Together, all VMs need {needed} of memory to start, but only "
            "{available} is available.",
            needed=memory_text(needed),
            available=memory_text(available),
            **parts,
        )
    elif all(misfit(design, node, vm) is Misfit.MEMORY for vm in off for node in placement.survivors):
        text = msg("{event} {nodes} cannot start {vms}: no single server has enough memory.", **parts)
    else:
        text = msg(
            "{event} {nodes} cannot start {vms}: there is enough memory in total, but not on any one server that is "
            "allowed to take over.",
            **parts,
        )
    if displaced := [vm.id for vm in off if vm.id in placement.displaced]:
        saved = msg("The cluster saves {vms} to make room for VMs of higher priority.", vms=named(design, displaced))
        return sentences(text, saved)
    return text


def _is_crowded_out(design: Design, placement: Placement, off: tuple[VirtualMachine, ...]) -> bool:
    rivals = (vm for vm in design.vms_by_id(placement.from_backup) if not vm.kept_local)
    return in_start_order(design, (*rivals, off[-1]))[0] is not off[-1]


def under_pressure(design: Design) -> Iterator[Observation]:
    """ME02: formula B: when the targets (demand and buffer) do not fit, pressure rises and guests page."""
    for state in memory_figures(design):
        short = (node for node in state.nodes if node.wanted_mib > node.available_mib)
        worst = max(short, key=lambda node: (node.highest_pressure_percent, node.node), default=None)
        if worst is None:
            continue
        hardest = highest_pressure(worst.shares)
        node = design.name_of(worst.node)
        yield Observation(
            (worst.node, *worst.squeezed),
            msg(
                "{event} the VMs on {node} ask for {wanted} of memory, but only {available} is available. {vm} then "
                "needs {pressure} of the memory that it gets (its memory pressure). A VM pages to disk only above "
                "{full}.",
                event=_event(design, state.lost),
                node=node,
                wanted=memory_text(worst.wanted_mib),
                available=memory_text(worst.available_mib),
                pressure=percent_text(hardest.pressure_percent),
                vm=design.name_of(hardest.vm),
                full=percent_text(limits.FULL_PRESSURE_PERCENT.value),
            ),
            msg("Accept this as a temporary state, or add memory to {node}.", node=node),
        )


def maximum_out_of_reach(design: Design) -> Iterator[Observation]:
    """ME03: formula C: not every VM can grow to its maximum at the same time."""
    growing = {vm.id for vm in design.vms if vm.memory.is_dynamic}
    short: dict[str, int] = {}
    for state in memory_figures(design):
        for usage in state.nodes:
            missing = usage.largest_mib - usage.available_mib
            if missing > short.get(usage.node, 0) and any(share.vm in growing for share in usage.shares):
                short[usage.node] = missing
    if short:
        yield Observation(
            tuple(short),
            msg(
                "If all VMs on {nodes} grew to their maximum memory at once, up to {missing} would be missing. This "
                "includes VMs that move there after a failure.",
                nodes=named(design, short),
                missing=memory_text(max(short.values())),
            ),
            msg("No action is needed unless the VMs need their maximum memory at the same time."),
        )


def static_on_a_small_survivor(design: Design) -> Iterator[Observation]:
    """ME04: static memory cannot be reclaimed, so on a smaller surviving node it blocks other VMs from starting."""
    for placement in after_losses(design):
        if not left_out_for(design, placement, Misfit.MEMORY):
            continue
        stuck = [vm for vm in _all_vms(placement) if not vm.memory.is_dynamic]
        smallest = min(node.available_mib for node in placement.survivors)
        if stuck and smallest < max(node.available_mib for node in design.nodes):
            yield Observation(
                (*ids(placement.survivors), *ids(stuck)),
                msg(
                    "{event} only {available} of memory is available on {nodes}. Static memory takes {taken} (for "
                    "{vms}), and Hyper-V cannot reduce static memory to make room.",
                    event=_event(design, placement.lost),
                    nodes=named(design, ids(placement.survivors)),
                    available=memory_text(sum(node.available_mib for node in placement.survivors)),
                    vms=named(design, ids(stuck)),
                    taken=memory_text(sum(vm.memory.startup_mib for vm in stuck)),
                ),
                msg("Give these VMs Dynamic Memory with a lower startup memory."),
            )


def dynamic_memory_too_early(design: Design) -> Iterator[Observation]:
    """ME05: Dynamic Memory came with Service Pack 1 of 2008 R2."""
    old = [node for node in design.nodes if not facts(node.os).dynamic_memory]
    wrong = [
        vm for vm in design.vms if vm.memory.is_dynamic and vm.is_vm and any(node in _hosts(design, vm) for node in old)
    ]
    if wrong:
        yield Observation(
            (*ids(wrong), *ids(old)),
            msg(
                "Dynamic Memory is enabled for {vms}, but {os} on {nodes} does not support it. These VMs cannot start "
                "there.",
                vms=named(design, ids(wrong)),
                os=facts(old[0].os).label,
                nodes=named(design, ids(old)),
            ),
            msg("Install Service Pack 1, or give these VMs static memory."),
        )


def invalid_memory(design: Design) -> Iterator[Observation]:
    """ME06: settings that Hyper-V refuses: startup above maximum, minimum above startup, values out of range."""
    oldest = oldest_era(design)
    early = oldest is not None and not facts(oldest).minimum_memory
    low, high = limits.BUFFER_PERCENT_2008R2.value if early else limits.BUFFER_PERCENT.value
    for vm in design.vms:
        memory = vm.memory
        if not (memory.is_dynamic and vm.is_vm):
            continue
        faults: list[Message] = []
        if memory.maximum_mib is not None and memory.startup_mib > memory.maximum_mib:
            startup, maximum = memory_text(memory.startup_mib), memory_text(memory.maximum_mib)
            faults.append(msg("startup {startup} is above the maximum {maximum}", startup=startup, maximum=maximum))
        if memory.minimum_mib is not None and memory.minimum_mib > memory.startup_mib:
            minimum, startup = memory_text(memory.minimum_mib), memory_text(memory.startup_mib)
            faults.append(msg("minimum {minimum} is above startup {startup}", minimum=minimum, startup=startup))
        if not low <= memory.buffer_percent <= high:
            buffer, lowest, highest = percent_text(memory.buffer_percent), percent_text(low), percent_text(high)
            faults.append(msg("buffer {buffer} is outside {low} to {high}", buffer=buffer, low=lowest, high=highest))
        least, most = limits.MEMORY_WEIGHT.value
        if not least <= memory.weight <= most:
            faults.append(msg("weight {weight} is outside {low} to {high}", weight=memory.weight, low=least, high=most))
        if faults:
            yield Observation(
                (vm.id,),
                msg("{vm}: {faults}. Hyper-V rejects these settings.", vm=vm.name, faults=tuple(faults)),
                msg("Correct the memory settings of {vm}.", vm=vm.name),
                cause=SharedCause(
                    msg("Hyper-V rejects these memory settings: {faults}.", faults=tuple(faults)),
                    msg("Correct the memory settings of these VMs."),
                ),
            )


def move_refused(design: Design) -> Iterator[Observation]:
    """ME07: live migration needs a VM's assigned memory, so it can fail where a restart would fit."""
    if not any(vm.memory.is_dynamic for vm in design.vms):
        return  # Static VMs need the same memory to migrate as to start.
    for drained, failed in zip(after_drains(design), after_losses(design), strict=True):
        refused = left_out_for(design, drained, Misfit.MEMORY)
        if refused and not left_out_for(design, failed, Misfit.MEMORY) and drained.lost is not None:
            yield Observation(
                (*ids(drained.survivors), *ids(refused)),
                msg(
                    "When {drained} is drained, {nodes} cannot accept {vms}: live migration needs all the memory "
                    "assigned to a VM. After a failure, the VM would restart there with less.",
                    drained=design.name_of(drained.lost),
                    vms=named(design, ids(refused)),
                    nodes=named(design, ids(drained.survivors)),
                ),
                msg(
                    "Shut some VMs down before the planned move, or add memory to {nodes}.",
                    nodes=named(design, ids(drained.survivors)),
                ),
            )


def larger_than_numa_node(design: Design) -> Iterator[Observation]:
    """ME08: a VM above 90 % of a NUMA node (host memory per socket) spans two and runs slower."""
    hosts_of = {vm.id: _hosts(design, vm) for vm in design.reduced.vms}
    numa_mib = {node.id: node.memory_mib // node.sockets for node in design.nodes}
    smallest = {first: min(numa_mib[node.id] for node in hosts) for first, hosts in hosts_of.items()}
    vm_ids, small_ids, spans_now = [], set[str](), False
    for vm in design.vms:
        first, needed_mib = design.classes.vms.of[vm.id], target_mib(vm.memory) / limits.NUMA_SHARE.value
        if vm.is_vm and needed_mib > smallest[first]:
            vm_ids.append(vm.id)
            small_ids.update(node.id for node in hosts_of[first] if needed_mib > numa_mib[node.id])
            spans_now = spans_now or needed_mib > numa_mib[vm.node]
    if not vm_ids:
        return
    parts: dict[str, Param] = {
        "vms": named(design, vm_ids),
        "nodes": named(design, (node.id for node in design.nodes if node.id in small_ids)),
        "numa": memory_text(min(numa_mib[node_id] for node_id in small_ids)),
    }
    too_small = msg("On {nodes}, a NUMA node has only {numa} of memory, which is too little for {vms}.", **parts)
    slower = msg_n("This VM runs slower there.", "These VMs run slower there.", len(vm_ids))
    yield Observation(
        tuple(vm_ids),
        sentences(
            too_small,
            slower,
            None if spans_now else msg("This matters only after a migration or a failover to such a server."),
        ),
        msg("Give the VMs less memory, or use servers with more memory per CPU."),
    )


def host_limits_exceeded(design: Design) -> Iterator[Observation]:
    """ME09: limits of the Windows version for processors and memory of hosts and VMs."""
    carried = _most_vcpus(design)
    for node in design.nodes:
        yield from _host_excess(node, carried[node.id])
    yield from too_large_for_hosts(design)


def cpu_overcommit(design: Design) -> Iterator[Observation]:
    """ME10: more than eight vCPUs per logical processor degrades performance."""
    carried, usual = _most_vcpus(design), limits.VCPUS_PER_LOGICAL_PROCESSOR.value
    ratios = {node.id: carried[node.id] / node.logical_processors for node in design.nodes}
    worst = {node_id: ratio for node_id, ratio in ratios.items() if ratio > usual}
    if worst:
        yield Observation(
            tuple(worst),
            msg(
                "The vCPU ratio on {nodes} reaches {ratio}:1; above {usual}:1 performance degrades.",
                ratio=Decimal(max(worst.values())),
                nodes=named(design, worst),
                usual=usual,
            ),
            msg("Add CPUs, or give the VMs fewer vCPUs."),
        )


def too_little_headroom(design: Design) -> Iterator[Observation]:
    """ME11: less memory stays free after the worst loss than the target asks; VMs that stay off are left to ME01."""
    room = missed_headroom(design)
    if room is not None and not room.not_started:
        yield Observation(
            room.pool.nodes,
            verdict_text(design, room),
            msg(
                "Add memory to {nodes}, add a server, or change the headroom target. The default target is our "
                "assumption, not a vendor's requirement.",
                nodes=named(design, room.pool.nodes),
            ),
        )


@memoize(same=is_same_to_rules)
def _most_vcpus(design: Design) -> dict[str, int]:
    """Return each node's highest vCPU count, before or after a planned failure."""
    carried = dict.fromkeys(design.node_ids, 0)
    for node, load in distinct_loads(design):
        carried[node.id] = max(carried[node.id], sum([vm.vcpus for vm in load if vm.is_vm]))
    return carried


def _event(design: Design, lost: str | None) -> Message:
    """Return the opening clause of a finding: normal operation, or a node or site failure."""
    if lost is None:
        return msg("In normal operation,")
    if backup_vms_of(design, lost):
        return msg("When {lost} fails, not counting the VMs that are restored from backup,", lost=design.name_of(lost))
    if isinstance(design.find(lost), Site):
        return msg_in("site", "When {lost} fails,", lost=design.name_of(lost))
    return msg_in("node", "When {lost} fails,", lost=design.name_of(lost))


def _all_vms(placement: Placement) -> list[VirtualMachine]:
    return [vm for _, load in placement.loads for vm in load] + list(placement.left_out)


def _to_start(placement: Placement) -> int:
    return sum(vm.memory.startup_mib + vm.memory.overhead_mib for vm in _all_vms(placement))


def _hosts(design: Design, vm: VirtualMachine) -> tuple[Node, ...]:
    """Return the VM's possible hosts; never empty."""
    group = design.group_of(vm.id)
    possible = owners(design, group) if group is not None else ()
    return possible or (design.node(vm.node),)


def _host_excess(node: Node, carried: int) -> Iterator[Observation]:
    most = facts(node.os)
    if node.logical_processors > most.max_logical_processors:
        yield limit_exceeded(
            node,
            node.logical_processors,
            most.max_logical_processors,
            msg_in("after a number", "logical processors"),
            era=node.os,
        )
    if node.memory_mib > most.max_host_memory_mib:
        yield limit_exceeded(
            node,
            memory_text(node.memory_mib),
            memory_text(most.max_host_memory_mib),
            msg_in("after a number", "of memory"),
            era=node.os,
        )
    allowed = limits.VCPUS_PER_HOST.value if facts(node.os).minimum_memory else limits.VCPUS_PER_HOST_2008R2.value
    if carried > allowed:
        yield limit_exceeded(
            node, carried, allowed, msg_in("after a number", "running virtual processors"), era=node.os
        )


_E, _W, _I = Severity.ERROR, Severity.WARNING, Severity.INFO
_ASSUMED = Standing.JUDGEMENT
RULES: tuple[Rule, ...] = (
    Rule("ME01", _E, msg("VMs that do not start after a failure"), does_not_start, ("S51", "S52")),
    Rule("ME02", _W, msg("Memory pressure"), under_pressure, ("S10", "S51"), _ASSUMED),
    Rule("ME03", _I, msg("Maximum memory overcommitted"), maximum_out_of_reach, ("S51", "S52")),
    Rule("ME04", _W, msg("Static memory on a smaller surviving server"), static_on_a_small_survivor, ("S51",)),
    Rule(
        "ME05",
        _E,
        msg("Dynamic Memory before Service Pack 1"),
        dynamic_memory_too_early,
        ("S51",),
        eras=eras_before(Era.W2008R2SP1),
    ),
    Rule("ME06", _E, msg("Invalid memory settings"), invalid_memory, ("S53",)),
    Rule("ME07", _W, msg("Insufficient memory to drain"), move_refused, (), _ASSUMED),
    Rule("ME08", _W, msg("VM larger than a NUMA node"), larger_than_numa_node, ("S54",), _ASSUMED),
    Rule("ME09", _E, msg("Windows version limit exceeded"), host_limits_exceeded, ("S55",)),
    Rule("ME10", _I, msg("CPU overcommit"), cpu_overcommit, (), _ASSUMED),
    Rule("ME11", _W, msg("Insufficient memory headroom"), too_little_headroom, (), _ASSUMED),
)
