"""Compare the designed VMs and roles with those collected. A VM's group is found by the VM's id."""

from collections.abc import Iterator

from designer.base.grouping import group_by
from designer.base.texts import msg
from designer.base.units import memory_text, percent_text
from designer.importing.as_built.checks import Check, CheckTopic, ElementChecker, Text
from designer.importing.as_built.host_checks import show_vlan
from designer.importing.collector_file import PRIORITIES, RESTART_ACTIONS, CollectedCluster, CollectedProperties
from designer.importing.names import short_name
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.tiers import start_priority
from designer.model.vm_devices import devices_in
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.network.hosts import vm_vlans

_UNSET = 0xFFFFFFFF
"""The cluster's value for a group setting that is left to its default."""
_MS_PER_HOUR = 3_600_000


def workload_checks(design: Design, collected: CollectedCluster) -> Iterator[Check]:
    """Yield the checks of every VM and role, then the VMs that the design lacks."""
    clustered_first = sorted(collected.vms or (), key=lambda vm: not vm.flag("IsClustered"))
    machines = group_by(clustered_first, lambda vm: vm.name.casefold())
    groups = {(group.text("VMId") or group.name).casefold(): group for group in collected.groups or ()}
    for vm in design.vms:
        of, group, machine = ElementChecker(CheckTopic.VMS, vm.name), design.group_of(vm.id), CollectedProperties()
        if vm.is_vm:
            if not machines.get(vm.name.casefold()):
                yield of.exists(built=None if collected.vms is None else False)
                continue
            machine = machines[vm.name.casefold()].pop(0)
            yield from _machine(design, vm, of, machine)
        keys = (machine.text("VMId") or "", group.name if group else "", vm.name)
        role = next((groups[key.casefold()] for key in keys if key.casefold() in groups), None)
        if role is None or group is None:
            is_clustered = None if collected.groups is None else role is not None
            yield of.flag(msg("Clustered role"), designed=group is not None, built=is_clustered)
        else:
            yield from _group(design, group, of, role)
    for namesakes in machines.values():
        yield from (
            ElementChecker(CheckTopic.VMS, extra.name).exists(designed=False, built=True) for extra in namesakes
        )


def _machine(design: Design, vm: VirtualMachine, of: ElementChecker, seen: CollectedProperties) -> Iterator[Check]:
    memory, node, host = vm.memory, design.node(vm.node), seen.text("ComputerName")
    yield of.judged(msg("Server"), node.name, host, is_equal=short_name(host or "") == short_name(node.name))
    yield of.value(field_label("vcpus"), vm.vcpus, seen.number("ProcessorCount"))
    names = {name for name, vlan in devices_in(vm.networks) if vlan is None}
    own = (*devices_in(vm.networks), *(network for network in design.vm_networks if network[0] in names))
    if vlans := [vlan for _, vlan in own if vlan is not None] if own else vm_vlans(design):
        vlan = seen.number("VlanId")
        yield of.value("VLAN", vlan if vlan and vlan in vlans else vlans[0], vlan, show_vlan)
    compatible = seen.flag("CompatibilityForMigrationEnabled")
    yield of.flag(field_label("processor_compatibility"), designed=node.processor_compatibility, built=compatible)
    yield of.value(field_label("startup_mib"), memory.startup_mib, seen.size_mib("MemoryStartup"), memory_text)
    yield of.flag(msg("Dynamic Memory"), designed=memory.is_dynamic, built=seen.flag("DynamicMemoryEnabled"))
    if memory.is_dynamic and seen.flag("DynamicMemoryEnabled"):
        least_mib = memory.minimum_mib or memory.startup_mib
        yield of.value(field_label("minimum_mib"), least_mib, seen.size_mib("MemoryMinimum"), memory_text)
        yield of.value(field_label("maximum_mib"), memory.largest_mib, seen.size_mib("MemoryMaximum"), memory_text)
        yield of.value(field_label("buffer_percent"), memory.buffer_percent, seen.number("Buffer"), percent_text)


def _group(design: Design, group: ResourceGroup, of: ElementChecker, seen: CollectedProperties) -> Iterator[Check]:
    vm, rank = design.vm(group.vm), seen.number("Priority")
    priority = start_priority(design, vm)
    yield of.value(field_label("priority"), priority, None if rank is None else PRIORITIES.get(rank), name_of_choice)
    yield of.names(field_label("anti_affinity"), group.anti_affinity, seen.names("AntiAffinityClassNames"))
    preferred = map(design.name_of, group.preferred_owners)
    yield of.names(field_label("preferred_owners"), preferred, seen.names("PreferredOwners"), ordered=True)
    possible = map(design.name_of, group.hosts_among(node.id for node in design.nodes))
    yield of.names(field_label("possible_owners"), possible, seen.names("PossibleOwners"))
    yield of.flag(field_label("auto_failback"), designed=group.auto_failback, built=seen.flag("AutoFailbackType"))
    if group.auto_failback:
        hours = group.failback_start_h, group.failback_end_h
        start, end = (None, None) if None in hours or hours[0] == hours[1] else hours
        yield _optional(of, "failback_start_h", start, seen.number("FailbackWindowStart"))
        yield _optional(of, "failback_end_h", end, seen.number("FailbackWindowEnd"))
    yield _optional(of, "failover_threshold", group.failover_threshold, seen.number("FailoverThreshold"))
    period = seen.number("FailoverPeriod")
    yield of.time(field_label("failover_period_h"), group.failover_period_h, period, unit_ms=_MS_PER_HOUR)
    if vm.is_vm:
        policy, code = group.vm_resource, seen.number("RestartAction")
        action = None if code is None else RESTART_ACTIONS.get(code)
        yield of.value(field_label("restart_action"), policy.restart_action, action, name_of_choice)
        yield of.value(field_label("restart_threshold"), policy.restart_threshold, seen.number("RestartThreshold"))
        yield of.time(field_label("restart_period_ms"), policy.restart_period_ms, seen.number("RestartPeriod"))


def _optional(of: ElementChecker, name: str, designed: int | None, actual: int | None) -> Check:
    def show(value: int) -> Text:
        return msg("default") if value == _UNSET else str(value)

    return of.value(field_label(name), _UNSET if designed is None else designed, actual and actual & _UNSET, show)
