"""The full shutdown of a stretched cluster, and its cold start.

The order is that of Microsoft's offline update (S585): take the pool's volumes offline, stop the whole cluster at once,
and keep its service disabled until every node is back. Nodes that stopped in turn would fail their roles over, and
dynamic quorum would leave only the last of them able to start the cluster. Arrays follow their vendor's guide.
"""

from collections.abc import Iterator
from copy import replace

from designer.analysis.rule import eras_before
from designer.base.texts import Message, msg
from designer.model.design import Design, oldest_era
from designer.model.products import mediator_of
from designer.model.reference.limits import STARTS_WITHOUT_DIRECTORY
from designer.model.witness import WitnessKind
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.failover.options import has_enabler
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.guest_shutdown import REFUSAL_NOTE, shut_down_or_skip
from designer.runbook.loops import array_of
from designer.runbook.procedures.forcing import START_VOLUMES
from designer.runbook.procedures.maintenance import health_step, wait_for_copies
from designer.runbook.procedures.moving import health_check_step
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.quoting import quoted
from designer.runbook.steps import (
    EVERY_ARRAY,
    EVERY_NODE,
    FORCE_QUORUM,
    NETWORK_DEVICES,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
)
from designer.runbook.timing.waits import nodes_wait

SHUTDOWN = msg("Shut down the cluster")
WHEN_SHUTDOWN = msg("Before all servers must be powered off. Every VM stops.")
COLD_START = msg("Cold start")
WHEN_COLD_START = msg("After a full shutdown.")

_SOURCES = ("S585", "S60")
_GROUPS = RunbookCommand("Get-ClusterGroup")


def shutdown_procedure(design: Design, dialect: Dialect) -> RunbookProcedure:
    conditions = (
        msg("The users have agreed to the downtime, and the backups are current."),
        msg("This runbook and the passwords of the local administrators are at hand outside the cluster."),
        *_directory_condition(design),
    )
    steps = (
        replace(health_step(design), points=conditions),
        _stop_roles(design, dialect),
        *wait_for_copies(design, dialect),
        *_stop_cluster(design),
        *_power_off(design),
    )
    return RunbookProcedure("Shutdown", SHUTDOWN, (WHEN_SHUTDOWN,), steps)


def cold_start_procedure(design: Design, dialect: Dialect) -> RunbookProcedure:
    steps = (
        *_power_on(design),
        _start_cluster(design),
        *_start_volumes(design),
        _start_roles(design),
        *wait_for_copies(design, dialect),
        health_check_step(design),
    )
    return RunbookProcedure("ColdStart", COLD_START, (WHEN_COLD_START,), steps)


def _needs_directory(design: Design) -> bool:
    return oldest_era(design) in eras_before(STARTS_WITHOUT_DIRECTORY.value)


def _directory_condition(design: Design) -> Iterator[Message]:
    if _needs_directory(design):
        yield msg("A domain controller runs outside the cluster; this Windows version needs it to start the cluster.")


def name_servers(design: Design) -> list[VirtualMachine]:
    return [vm for vm in design.vms if _is_name_server(vm)]


def _is_name_server(vm: VirtualMachine) -> bool:
    return vm.is_domain_controller or vm.is_dns_server


def _stop_roles(design: Design, dialect: Dialect) -> RunbookStep:
    """Stop-VM shuts a guest down, whereas taking its group offline would by default only save it."""
    lines = []
    points = [msg("First stop the applications that must be stopped in a certain order.")]
    if roles := [group.name for group in design.groups if not design.vm(group.vm).is_vm]:
        lines.append(cmdlets.for_each(roles, "Stop-ClusterGroup -Name $_"))
    last = tuple(vm.name for vm in name_servers(design))
    notes = [msg("Domain controllers and DNS servers stop last: {vms}.", vms=last)] if last else []
    if dialect.knows_hyper_v_cmdlets:
        lines.append("$Guests = Get-ClusterNode | ForEach-Object { Get-VM -ComputerName $_.Name }")
        if last:
            lines.append(f"$Guests = $Guests | Sort-Object {{ {array_of(last)} -contains $_.Name }}")
        lines.append("foreach ($Guest in $Guests | Where-Object { $_.State -eq 'Running' }) {")
        lines.extend(f"    {line}" for line in shut_down_or_skip("$Guest"))
        lines.append("}")
        notes.append(REFUSAL_NOTE)
    else:
        points.append(
            msg("Shut down the clustered VMs in Failover Cluster Manager, and any others in Hyper-V Manager.")
        )
    return RunbookStep(
        msg("Shut down the VMs"),
        (RunbookCommand("\n".join(lines)),) if lines else (),
        (_GROUPS,),
        msg("No VM or other role is running."),
        points=tuple(points),
        notes=tuple(notes),
        is_condition=True,
    )


def _stop_cluster(design: Design) -> Iterator[RunbookStep]:
    for kind in storage_steps(design):
        yield from kind.before_cluster_stop()
    yield RunbookStep(
        msg("Stop the cluster"),
        (RunbookCommand("Stop-Cluster -Force", _SOURCES),),
        seen=msg("The Cluster service is stopped on every server."),
        notes=(msg("Do not drain or shut down the servers one by one instead: their storage would fail over."),),
        is_condition=True,
    )


def _power_off(design: Design) -> Iterator[RunbookStep]:
    yield RunbookStep(
        msg("Disable the Cluster service, then shut down the servers"),
        (_startup_type("Disabled"),),
        seen=msg("Every server is powered off."),
        notes=(msg("The cluster then cannot start before all servers and their storage are back."),),
        runs_on=EVERY_NODE,
        is_condition=True,
    )
    if design.arrays:
        points = [
            msg("Record which copy of each volume is writable or preferred."),
            msg("Follow the vendor's power-off procedure, including what it says about replication."),
        ]
        for kind in storage_steps(design):
            points.extend(kind.power_off_points)
        yield RunbookStep(
            msg("Power off the arrays, if required"), points=tuple(points), owner=StaffRole.STORAGE, runs_on=EVERY_ARRAY
        )
    arbiters = (msg("{name} is not needed from here on.", name=name) for name in _outside_arbiters(design))
    yield RunbookStep(
        msg("Power off the network, if required"),
        points=(msg("Save the configuration of every switch."), *arbiters),
        owner=StaffRole.NETWORK,
        runs_on=NETWORK_DEVICES,
    )


def _outside_arbiters(design: Design) -> Iterator[str]:
    """Name the witness and the mediator, unless they start and stop with the cluster's own equipment."""
    witness = design.witness
    if witness is not None and witness.kind is not WitnessKind.DISK and witness.hosted_by is None:
        yield witness.name
    mediator = mediator_of(design)
    if mediator is not None and mediator.hosted_by is None:
        yield mediator.name


def _power_on(design: Design) -> Iterator[RunbookStep]:
    yield RunbookStep(
        msg("Start the network and its services"),
        points=(
            msg("All switches and the links between them are up."),
            msg("The domain controllers, DNS and time servers outside the cluster are running."),
            *(msg("{name} is reachable.", name=name) for name in _outside_arbiters(design)),
        ),
        owner=StaffRole.NETWORK,
        is_condition=True,
        runs_on=NETWORK_DEVICES,
    )
    if design.arrays:
        yield RunbookStep(
            msg("Start the arrays"),
            seen=msg("The same copies are writable or preferred as before the shutdown."),
            points=(msg("Follow the vendor's power-on procedure, and resume any replication that it has suspended."),),
            notes=(msg("Wait for all arrays. Do not force or promote a copy because its partner is still starting."),),
            owner=StaffRole.STORAGE,
            is_condition=True,
            runs_on=EVERY_ARRAY,
        )
    points = []
    if local := tuple(vm.name for vm in name_servers(design) if design.group_of(vm.id) is None):
        points.append(msg("Start the domain controllers and DNS servers that are not clustered: {vms}.", vms=local))
    if any(has_enabler(design, group) for group in design.groups):
        points.append(msg("The Cluster Enabler service runs on every server."))
    yield RunbookStep(
        msg("Start all servers, then enable the Cluster service"),
        (_startup_type("Automatic" if design.cluster.auto_start else "Manual"),),
        seen=msg("Every server is running, has the right time, and reaches the others and its storage."),
        points=tuple(points),
        is_condition=True,
        runs_on=EVERY_NODE,
    )


def _startup_type(kind: str) -> RunbookCommand:
    return RunbookCommand(f"Set-Service -Name ClusSvc -StartupType {kind}", _SOURCES, by_hand=True)


def _start_cluster(design: Design) -> RunbookStep:
    """The name of a stopped cluster is offline, so Start-Cluster needs that of a node (S60)."""
    notes = [msg("Use “{procedure}” only if too many servers cannot be started.", procedure=FORCE_QUORUM)]
    if not _needs_directory(design) and not design.cluster.name_services_outside:
        notes.append(
            msg(
                "If no domain controller runs yet, instead start the Cluster service on each server as a local "
                "administrator."
            )
        )
    return RunbookStep(
        msg("Start the cluster"),
        (RunbookCommand(f"Start-Cluster -Name {quoted(design.nodes[0].name)}", _SOURCES),),
        (cmdlets.show_nodes(),),
        msg("Every server is Up."),
        points=tuple(_directory_condition(design)),
        notes=tuple(notes),
        wait=nodes_wait(design.nodes),
    )


def _start_volumes(design: Design) -> Iterator[RunbookStep]:
    for kind in storage_steps(design):
        yield from kind.after_cluster_start()
    if any(lun.csv for lun in design.luns):
        yield RunbookStep(
            msg("Bring the volumes online"),
            (START_VOLUMES,),
            (cmdlets.show_shared_volumes(),),
            msg("Every Cluster Shared Volume is Online."),
            is_condition=True,
        )


def _start_roles(design: Design) -> RunbookStep:
    ordered = sorted(in_start_order(design, design.vms), key=lambda vm: not _is_name_server(vm))
    groups = [group for vm in ordered if (group := design.group_of(vm.id)) is not None]
    first = tuple(vm.name for vm in name_servers(design))
    return RunbookStep(
        msg("Start the VMs"),
        (cmdlets.start_groups(groups),) if groups else (),
        (_GROUPS,),
        msg("Every role is Online at its usual site."),
        points=(msg("Start by hand any VM that is not clustered or not in the design."),),
        notes=(msg("Domain controllers and DNS servers start first: {vms}.", vms=first),) if first else (),
    )
