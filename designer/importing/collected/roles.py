"""Give a design's VMs their collected cluster groups and replicas. A VM that is not clustered has no group."""

from designer.importing.collected.matching import MatchedCluster
from designer.importing.collector_file import RESTART_ACTIONS, CollectedProperties
from designer.model.design import Design
from designer.model.readings import with_readings
from designer.model.set_values import as_set
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine


def with_collected_roles(design: Design, matched: MatchedCluster) -> Design:
    """Return the design with each VM where it runs, and with the owners and failover settings of its group."""
    collected = matched.collected
    groups = []
    for group in design.groups:
        vm = matched.vms.get(group.vm, CollectedProperties())
        # The design gives the VMs of a single host groups too, once that host has a standby.
        if vm.flag("IsClustered") is False and collected.nodes:
            continue
        seen = collected.group_of(vm)
        groups.append(group if seen is None else _group(design, group, seen, matched))
    vms = (_vm(design, vm, matched) if vm.id in matched.vms else vm for vm in design.vms)
    return design.evolve(vms=tuple(vms), groups=tuple(groups))


def _vm(design: Design, vm: VirtualMachine, matched: MatchedCluster) -> VirtualMachine:
    seen = matched.vms[vm.id]
    vm = vm.evolve(node=matched.node_ids.get(seen.computer, vm.node))
    if vm.memory.is_dynamic:
        vm = vm.evolve(memory=with_readings(vm.memory, buffer_percent=seen.number("Buffer")))
    if design.replica is None:
        return vm
    vm = as_set(vm.evolve(replicated=matched.collected.replicates_to_standby(seen)), ValueKind.SECOND_COPY)
    interval_s, history_h = seen.number("ReplicaFrequencySec"), seen.number("ReplicaRecoveryHistory")
    return with_readings(
        vm,
        replica_interval_s=None if interval_s == design.replica.interval_s else interval_s,
        replica_history_h=None if history_h == design.replica.history_h else history_h,
    )


def _group(design: Design, group: ResourceGroup, seen: CollectedProperties, matched: MatchedCluster) -> ResourceGroup:
    def owners(name: str) -> tuple[str, ...] | None:
        names = seen.names(name)
        node_ids = (matched.node_id(host_name) for host_name in names or ())
        return None if names is None else tuple(dict.fromkeys(filter(None, node_ids)))

    action = seen.number("RestartAction")
    # Windows writes 0xFFFFFFFF for a setting that is left to its default. That is out of range, and so is skipped.
    group = with_readings(
        group,
        name=matched.name(seen.name, group.name),
        preferred_owners=owners("PreferredOwners"),
        possible_owners=owners("PossibleOwners") or None,
        auto_failback=seen.flag("AutoFailbackType"),
        failback_start_h=seen.number("FailbackWindowStart"),
        failback_end_h=seen.number("FailbackWindowEnd"),
        failover_threshold=seen.number("FailoverThreshold"),
        failover_period_h=seen.number("FailoverPeriod"),
        vm_resource=with_readings(
            group.vm_resource,
            restart_action=None if action is None else RESTART_ACTIONS.get(action),
            restart_threshold=seen.number("RestartThreshold"),
            restart_period_ms=seen.number("RestartPeriod"),
        ),
    )
    # Where every node may own the VM, a server that is added later may too.
    if design.node_ids.issubset(group.possible_owners):
        return as_set(group, ValueKind.PREFERRED_OWNERS)
    return as_set(group, ValueKind.PREFERRED_OWNERS, ValueKind.POSSIBLE_OWNERS)
