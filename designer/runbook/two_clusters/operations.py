"""The procedures of Hyper-V Replica: health, test, planned and unplanned failover, and the way back."""

from collections.abc import Iterator
from dataclasses import replace
from math import inf

from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.site_link import site_switch
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import US_PER_H, US_PER_MS, duration_text, microseconds
from designer.model.design import Design
from designer.replica.clusters import Clusters, is_single_host
from designer.replica.sizing import replica_load, vms_by_history
from designer.resilience.cluster.host_fit import Misfit, misfit
from designer.resilience.cluster.misfit_texts import replicas_off_text
from designer.resilience.failover.replica_failover import network_change_us
from designer.resilience.failover.replica_logs import filling_text
from designer.runbook.procedures.branch import only_if
from designer.runbook.steps import (
    ANY_NODE,
    FORCE_QUORUM,
    NETWORK_DEVICES,
    PARTIAL,
    UNPLANNED,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
    name_of,
)
from designer.runbook.two_clusters import commands
from designer.runbook.two_clusters.commands import command, show
from designer.runbook.two_clusters.setup import EVERY_VM_REPLICATES, batch_note, copies_at_once, copy_wait

HEALTH, TEST, RESYNC = msg("Check replication health"), msg("Test failover"), msg("Resume or resynchronize replication")
PLANNED, PROTECT, FAILBACK = msg("Planned failover"), msg("Protect the VMs again"), msg("Failback")
_RUNNING = msg("Every replicated VM is running and accessible to its users.")
_STARTED = msg("The VMs that were failed over are running.")
_OUTAGE_H = 4
"""The outage of the link for which the time to catch up is given."""


def replica_procedures(clusters: Clusters) -> Iterator[RunbookProcedure]:
    """Yield the procedures for a design that has replicas."""
    primary, standby = clusters.primary, clusters.standby
    moving = msg("Before planned maintenance at {site}.", site=primary.sites[0].name)
    returning = msg("After a planned failover, or after “{procedure}”.", procedure=PROTECT)
    both = console_of(clusters)
    yield run_from(primary, _health(clusters))
    yield run_from(standby, _test(standby))
    yield run_from(both, _planned(clusters, RunbookProcedure("Move", PLANNED, (moving,)), primary, standby))
    yield run_from(standby, unplanned := _unplanned(clusters))
    if not clusters.moves_subnet:
        yield run_from(both if is_single_host(standby) else standby, _partial(clusters, unplanned))
    yield run_from(both, _protect(clusters))
    yield run_from(both, _planned(clusters, RunbookProcedure("Return", FAILBACK, (returning,)), standby, primary))
    yield run_from(primary, _link_failure(clusters))
    yield run_from(both, _resync(clusters))


def console_of(clusters: Clusters) -> Design:
    """Return a site whose nodes have the cmdlets for both: a single host has none for clusters."""
    return clusters.standby if is_single_host(clusters.primary) else clusters.primary


def run_from(cluster: Design, procedure: RunbookProcedure) -> RunbookProcedure:
    name = name_of(cluster)
    place = msg("{node}", node=name) if is_single_host(cluster) else msg("a running node of {name}", name=name)
    steps = (replace(step, runs_on=place) if ANY_NODE in step.places else step for step in procedure.steps)
    return replace(procedure, steps=tuple(steps))


def _health(clusters: Clusters) -> RunbookProcedure:
    statistics = command(
        commands.find_hosts(clusters.primary), "Measure-VMReplication -ComputerName $Hosts", source="S273"
    )
    step = RunbookStep(
        msg("Check the state and the last replication of every VM"),
        looks=(show(clusters.primary), statistics),
        seen=EVERY_VM_REPLICATES,
        notes=(
            msg(
                "Warning means missed cycles, an unfinished first copy or a failover that has not been reversed. "
                "Critical means that nothing is sent: continue with “{procedure}”.",
                procedure=RESYNC,
            ),
        ),
    )
    return RunbookProcedure("Health", HEALTH, (msg("Daily, and after every failure."),), (step,))


def _resync(clusters: Clusters) -> RunbookProcedure:
    step = RunbookStep(
        msg("Resume replication"),
        (commands.resume(clusters),),
        (show(clusters.primary),),
        EVERY_VM_REPLICATES,
        points=(msg("The link is up, both sites have free space, and any certificates are valid."),),
        notes=(
            msg(
                "Resynchronization reads both copies in full. Until it ends, the VM is unprotected and only an "
                "unplanned failover is possible. Afterwards, its older recovery points are gone."
            ),
        ),
        wait=copy_wait(clusters.primary, _first_copy_us(clusters)),
    )
    about = msg("After a node has crashed, or after replication has stopped for long.")
    return RunbookProcedure("Resync", RESYNC, (about,), (step,))


def _link_failure(clusters: Clusters) -> RunbookProcedure:
    load, primary = replica_load(clusters.design), clusters.primary
    limit = msg(
        "The logs grow beside the VMs' disks. After about {time}, the VMs need resynchronization.",
        time=duration_text(microseconds(load.log_limit_s)),
    )
    catch_up_us = microseconds(load.catch_up_s(_OUTAGE_H * 3600)) if load.keeps_up else None
    catching_up = catch_up_us and msg(
        "After an outage of {outage}, catching up takes about {time}.",
        outage=duration_text(_OUTAGE_H * US_PER_H),
        time=duration_text(catch_up_us),
    )
    steps = (
        RunbookStep(
            msg("Keep the VMs running at {site}", site=primary.sites[0].name),
            looks=(show(primary),),
            seen=_RUNNING,
            points=(msg("Watch the free space of the VMs' volumes until the repair."),),
            notes=(
                msg("Do not fail over: both copies would run, and the writes to one would be lost."),
                sentences(limit, filling_text(clusters.design)),
            ),
        ),
        RunbookStep(
            msg("Wait for replication after the repair"),
            looks=(show(primary),),
            seen=EVERY_VM_REPLICATES,
            notes=(
                sentences(msg("Replication resumes automatically."), catching_up or None),
                msg("If a VM stays Critical, continue with “{procedure}”.", procedure=RESYNC),
            ),
        ),
    )
    about = msg("When the VMs run, but cannot reach their replicas.")
    return RunbookProcedure("Cut", msg("The link or the standby site fails"), (about,), steps)


def _test(standby: Design) -> RunbookProcedure:
    steps = (
        RunbookStep(
            msg("Start a test copy of each replica"),
            (commands.start_test(standby),),
            seen=msg("Every test copy has booted, and its applications have been checked."),
            notes=(msg("The copies have no network. Connect them only to a switch that is isolated from production."),),
        ),
        RunbookStep(
            msg("Delete the test copies"), (commands.stop_test(standby),), (show(standby),), EVERY_VM_REPLICATES
        ),
    )
    return RunbookProcedure("Test", TEST, (msg("Regularly. Production and replication continue meanwhile."),), steps)


def _planned(clusters: Clusters, heading: RunbookProcedure, source: Design, target: Design) -> RunbookProcedure:
    switch = site_switch(clusters.design)
    time_us = microseconds(switch.total_s) if switch else 0
    steps = (
        RunbookStep(
            msg("Check the health of replication"),
            looks=(show(source),),
            seen=EVERY_VM_REPLICATES,
            points=(
                msg("The users have agreed to the downtime, and no test failover is running."),
                *_to_leave(clusters, target),
            ),
            is_condition=True,
        ),
        RunbookStep(
            msg("Fail over the VMs to {name}, one at a time", name=name_of(target)),
            (commands.planned_failover(clusters, source, target),),
            (show(target),),
            sentences(_STARTED, EVERY_VM_REPLICATES),
            time_us - network_change_us(clusters) if time_us else None,
            notes=(switch.reason,) if switch else (),
        ),
        *_address_step(clusters, source, target),
    )
    return replace(heading, steps=steps, time_us=time_us or None)


def _to_leave(clusters: Clusters, target: Design) -> Iterator[Message]:
    design = clusters.design
    if names := tuple(vm.name for vm in clusters.replicated if all(misfit(design, node, vm) for node in target.nodes)):
        yield msg(
            "No node of {name} can run {vms}. Name only the other VMs in $VMNames.", name=name_of(target), vms=names
        )


def _unplanned(clusters: Clusters) -> RunbookProcedure:
    design, standby, site = clusters.design, clusters.standby, clusters.primary.sites[0]
    effect = next(it for it in single_effects(design).of(FailureKind.SITE) if it.event == f"site:{site.id}")
    rpo_s = replica_load(design).rpo_s
    earlier = RunbookStep(
        msg("Fail over to an earlier recovery point"),
        (commands.earlier_point(),),
        seen=_RUNNING,
        notes=(msg("For each such VM, replace <VM>, its <NODE>, and <POINT> with a name from the list."),),
    )
    question = msg("Is the latest recovery point of a VM unusable?")
    steps = (
        RunbookStep(
            msg("Decide to fail over"),
            seen=msg("The incident lead has declared the disaster and recorded the time."),
            time_us=design.cluster.timings.manual_decision_ms * US_PER_MS,
            points=(
                msg("Staff at {site} confirm that the VMs are down and cannot be restarted soon.", site=site.name),
                msg("The VMs cannot restart there unnoticed: its nodes are off, or cut off from the clients."),
                msg("{name} is running and reaches a domain controller and a DNS server.", name=name_of(standby)),
            ),
            notes=(
                msg(
                    "Never fail over while only the link is down. Nothing stops the original VMs, so both copies "
                    "would run, and the writes to one would be lost."
                ),
            ),
            owner=StaffRole.LEAD,
            is_condition=True,
        ),
        RunbookStep(
            msg("Check how current the replicas are"),
            looks=(command(commands.find_hosts(standby), "Measure-VMReplication -ComputerName $Hosts", source="S273"),),
            seen=msg("The data owner accepts the loss of everything written since each VM's last replication."),
            notes=()
            if rpo_s == inf
            else (msg("If replication was healthy, that is at most {time}.", time=duration_text(microseconds(rpo_s))),),
            is_condition=True,
        ),
        RunbookStep(
            msg("Fail over and start the replicas"),
            (commands.unplanned_failover(standby),),
            (show(standby),),
            _STARTED,
            notes=tuple(_left_off(clusters, effect.misfits)),
        ),
        *_address_step(clusters, clusters.primary, standby),
        *only_if(msg("Check the data"), show(standby), question, (earlier,) if any(vms_by_history(design)) else ()),
        RunbookStep(
            msg("Complete the failover"),
            (commands.complete_failover(standby),),
            points=(msg("The applications have been checked."),),
            notes=(
                msg("This deletes the recovery points, and the failover can no longer be cancelled."),
                msg("The VMs are unprotected until “{procedure}” is done.", procedure=PROTECT),
            ),
        ),
    )
    about = msg("When the VMs cannot run at {site}, because the site, its nodes or its storage failed.", site=site.name)
    some = msg("If some VMs can still run there, use “{procedure}” instead.", procedure=PARTIAL)
    if clusters.moves_subnet:
        some = msg("The VMs share a subnet, so fail over all of them or none.")
    return RunbookProcedure("Loss", UNPLANNED, (about, some), steps, effect.outage_us or None)


def _partial(clusters: Clusters, unplanned: RunbookProcedure) -> RunbookProcedure:
    """Follow the unplanned failover, but leave the primary running and spare its VMs."""
    primary, standby = clusters.primary, clusters.standby
    decision, checking, starting, *rest = unplanned.steps
    in_a_cluster = (
        msg("If the cluster had stopped, “{procedure}” is done; one decision covers both.", procedure=FORCE_QUORUM),
        msg("The roles of those VMs are stopped in Failover Cluster Manager, so that no returning node starts them."),
    )
    points = (
        msg("The VMs that cannot run on {name} are turned off. Leave the others running.", name=name_of(primary)),
        *(() if is_single_host(primary) else in_a_cluster),
        msg("VMs that are off on purpose are left out of $VMNames."),
    )
    decision = replace(decision, points=points, notes=(), seen=None)
    starting = RunbookStep(
        msg("Fail over only the VMs that are off"),
        (commands.unplanned_failover(standby, primary),),
        starting.looks,
        _STARTED,
        notes=(
            msg(
                "Without the link, name only those VMs in $VMNames and use the commands of “{procedure}”.",
                procedure=UNPLANNED,
            ),
        ),
    )
    about = msg("When some VMs run at {site}, but the others cannot.", site=primary.sites[0].name)
    return RunbookProcedure("Partial", PARTIAL, (about,), (decision, checking, starting, *rest))


def _left_off(clusters: Clusters, misfits: tuple[Misfit, ...]) -> Iterator[Message]:
    if (text := replicas_off_text(misfits)) is not None:
        yield text
    if bare := len(clusters.primary.vms) - len(clusters.replicated):
        yield msg_n(
            "{n} VM has no replica; restore it from a backup.",
            "{n} VMs have no replica; restore them from a backup.",
            bare,
        )


def _address_step(clusters: Clusters, source: Design, target: Design) -> Iterator[RunbookStep]:
    old, new, time_us = source.sites[0].name, target.sites[0].name, network_change_us(clusters) or None
    if clusters.moves_subnet:
        yield RunbookStep(
            msg("Move the VMs' subnet to {site}", site=new),
            seen=msg("Clients reach the VMs by name."),
            time_us=time_us,
            points=(
                msg(
                    "At {site}, shut down the VMs' gateway and withdraw its route. If the site is down, make sure that "
                    "neither returns with it.",
                    site=old,
                ),
                msg("At {site}, enable the gateway, advertise the subnet and apply its firewall rules.", site=new),
            ),
            notes=(msg("Whatever stays in this subnet at {site} is cut off.", site=old),),
            references=("S440",),
            owner=StaffRole.NETWORK,
            runs_on=NETWORK_DEVICES,
        )
    elif clusters.settings.changes_addresses:
        yield RunbookStep(
            msg("Direct the clients to the new addresses"),
            seen=msg("Clients reach the VMs by name."),
            time_us=time_us,
            points=(msg("Update the DNS records that are not dynamic, the firewalls and the load balancers."),),
            owner=StaffRole.NETWORK,
        )


def _protect(clusters: Clusters) -> RunbookProcedure:
    primary, standby, copy_us = clusters.primary, clusters.standby, _first_copy_us(clusters)
    steps = (
        RunbookStep(
            msg("Turn off the old VMs on {name}", name=name_of(primary)),
            (commands.turn_off_old(clusters),),
            (show(primary),),
            msg("Every VM that has been failed over is Off here."),
            points=(msg("Keep the old VMs cut off from the clients until this step is done."),),
            notes=(msg("The returning nodes may start their old VMs automatically."),),
            is_condition=True,
        ),
        RunbookStep(
            msg("Decide to overwrite the old VMs"),
            seen=msg("The data owner has accepted the data loss in writing."),
            points=(msg("Export any old VM whose last, unreplicated writes are still needed."),),
            owner=StaffRole.LEAD,
            is_condition=True,
        ),
        RunbookStep(
            msg("Reverse the replication"),
            (
                commands.complete_failover(standby),
                commands.reverse_after_loss(clusters),
                commands.first_copy(standby, copies_at_once(clusters)),
            ),
            (show(standby),),
            EVERY_VM_REPLICATES,
            copy_us,
            notes=(
                msg("The time is that of a full copy."),
                *batch_note(clusters),
                msg(
                    "If the old VMs were destroyed, rebuild the site without them. Then remove each VM's replication "
                    "and enable it again towards {name}.",
                    name=name_of(primary),
                ),
            ),
            wait=copy_wait(standby, copy_us),
        ),
    )
    about = msg("When {site} returns after an unplanned failover.", site=primary.sites[0].name)
    return RunbookProcedure("Protect", PROTECT, (about,), steps, copy_us)


def _first_copy_us(clusters: Clusters) -> int | None:
    load = replica_load(clusters.design)
    return microseconds(load.first_copy_s) if load.keeps_up else None
