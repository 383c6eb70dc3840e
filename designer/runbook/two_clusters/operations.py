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
from designer.resilience.failover.replica_failover import planned_failovers
from designer.resilience.failover.replica_logs import filling_text
from designer.runbook.procedures.branch import only_if
from designer.runbook.steps import ANY_NODE, RunbookProcedure, RunbookStep, StaffRole, name_of
from designer.runbook.two_clusters import commands
from designer.runbook.two_clusters.commands import command, show
from designer.runbook.two_clusters.setup import EVERY_VM_REPLICATES, copy_wait

HEALTH, TEST, RESYNC = msg("Check replication health"), msg("Test failover"), msg("Resume or resynchronize replication")
PLANNED, UNPLANNED, PROTECT = msg("Planned failover"), msg("Unplanned failover"), msg("Protect the VMs again")
FAILBACK = msg("Failback")
_RUNNING = msg("Every replicated VM is running and accessible to its users.")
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
    yield run_from(standby, _unplanned(clusters))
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
    """Each VM boots while the next one is moved."""
    switch, time_us, moved_us = site_switch(clusters.design), 0, 0
    for stages in planned_failovers(clusters).values():
        time_us = max(time_us, moved_us + stages.downtime_us)
        moved_us += stages.shutdown_us + stages.last_changes_us + stages.reversal_us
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
            sentences(_RUNNING, EVERY_VM_REPLICATES),
            time_us or None,
            notes=(switch.reason,) if switch else (),
        ),
        *_address_step(clusters),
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
            msg("The replicas are running, and their applications have been checked."),
            notes=(
                msg("If only some VMs are down, name only those in $VMNames."),
                *_left_off(clusters, effect.misfits),
            ),
        ),
        *_address_step(clusters),
        *only_if(msg("Check the data"), show(standby), question, (earlier,) if any(vms_by_history(design)) else ()),
        RunbookStep(
            msg("Complete the failover"),
            (commands.complete_failover(standby),),
            notes=(
                msg("This deletes the recovery points, and the failover can no longer be cancelled."),
                msg("The VMs are unprotected until “{procedure}” is done.", procedure=PROTECT),
            ),
        ),
    )
    about = msg("When the VMs cannot run at {site}, because the site, its nodes or its storage failed.", site=site.name)
    return RunbookProcedure("Loss", UNPLANNED, (about,), steps, effect.outage_us or None)


def _left_off(clusters: Clusters, misfits: tuple[Misfit, ...]) -> Iterator[Message]:
    if (text := replicas_off_text(misfits)) is not None:
        yield text
    if bare := len(clusters.primary.vms) - len(clusters.replicated):
        yield msg_n(
            "{n} VM has no replica; restore it from a backup.",
            "{n} VMs have no replica; restore them from a backup.",
            bare,
        )


def _address_step(clusters: Clusters) -> Iterator[RunbookStep]:
    if clusters.settings.changes_addresses:
        yield RunbookStep(
            msg("Direct the clients to the new addresses"),
            seen=msg("Clients reach the VMs by name."),
            time_us=clusters.settings.readdress_ms * US_PER_MS or None,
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
            points=(msg("Keep the VMs' networks at this site cut off from the clients until this step is done."),),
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
            (commands.complete_failover(standby), commands.reverse_after_loss(clusters), commands.first_copy(standby)),
            (show(standby),),
            EVERY_VM_REPLICATES,
            copy_us,
            notes=(
                msg("The time is that of a full copy."),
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
