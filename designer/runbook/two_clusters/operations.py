"""The procedures of Hyper-V Replica: health, test, planned and unplanned failover, and the way back."""

from collections.abc import Iterator
from copy import replace

from designer.base.texts import as_message, msg, sentences
from designer.base.units import duration_text, microseconds
from designer.infrastructure.two_clusters.clusters import Clusters, is_single_host, name_of
from designer.infrastructure.two_clusters.sizing import replica_load, vms_by_history
from designer.model.design import Design
from designer.resilience.failover.replica_logs import filling_text
from designer.runbook.guest_shutdown import REFUSAL_NOTE
from designer.runbook.procedures.branch import only_if
from designer.runbook.step_actions import repair_site
from designer.runbook.steps import ANY_NODE, UNPLANNED, RunbookCommand, RunbookProcedure, RunbookStep
from designer.runbook.two_clusters import commands, failover
from designer.runbook.two_clusters.commands import command, show
from designer.runbook.two_clusters.failover import PROTECT, RUNNING, STARTED
from designer.runbook.two_clusters.setup import EVERY_VM_REPLICATES, batch_note, copies_at_once, copy_wait

RESYNC = msg("Resume or resynchronize replication")


def replica_procedures(clusters: Clusters) -> Iterator[RunbookProcedure]:
    """Yield the procedures for a design that has replicas."""
    primary, standby = clusters.primary, clusters.standby
    both = console_of(clusters)
    yield run_from(primary, _health(clusters))
    yield run_from(standby, _test(clusters))
    yield run_from(both, _planned(clusters, primary, standby))
    yield run_from(standby, failover.unplanned(clusters, unplanned := _unplanned(clusters)))
    if not clusters.moves_subnet:
        yield run_from(both if is_single_host(standby) else standby, _partial(clusters, unplanned))
    yield run_from(both, _protect(clusters))
    yield run_from(both, _planned(clusters, standby, primary))
    yield run_from(primary, _link_failure(clusters))
    yield run_from(both, _resync(clusters))


def console_of(clusters: Clusters) -> Design:
    """Return a site whose nodes have the cmdlets for both: a single host has none for clusters."""
    return clusters.standby if is_single_host(clusters.primary) else clusters.primary


def run_from(cluster: Design, procedure: RunbookProcedure) -> RunbookProcedure:
    name = name_of(cluster)
    place = as_message(name) if is_single_host(cluster) else msg("a running server of {name}", name=name)
    steps = (replace(step, runs_on=place) if ANY_NODE in step.places else step for step in procedure.steps)
    return replace(procedure, steps=tuple(steps))


def _statistics(cluster: Design) -> RunbookCommand:
    return command(commands.find_hosts(cluster), "Measure-VMReplication -ComputerName $Hosts", source="S273")


def _health(clusters: Clusters) -> RunbookProcedure:
    states = msg(
        "Warning means missed cycles, an unfinished first copy or a failover that has not been reversed. "
        "Critical means that nothing is sent: continue with “{procedure}”.",
        procedure=RESYNC,
    )
    title = msg("Check the state and the last replication of every VM")
    checks = (show(clusters.primary), _statistics(clusters.primary))
    step = RunbookStep(title, checks=checks, seen=EVERY_VM_REPLICATES, notes=(states,))
    return replace(failover.HEALTH, steps=(step,))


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
        wait=copy_wait(clusters.primary, failover.first_copy_us(clusters)),
    )
    about = msg("After a server has crashed, or after replication has stopped for long.")
    return RunbookProcedure("Resync", RESYNC, (about,), (step,))


def _link_failure(clusters: Clusters) -> RunbookProcedure:
    load, primary = replica_load(clusters.design), clusters.primary
    limit = msg(
        "The logs grow beside the VMs' disks. After about {time}, the VMs need resynchronization.",
        time=duration_text(microseconds(load.log_limit_s)),
    )
    keep_running = RunbookStep(
        msg("Keep the VMs running at {site}", site=primary.sites[0].name),
        checks=(show(primary),),
        seen=RUNNING,
        points=(msg("Watch the free space of the VMs' volumes until the repair."),),
        notes=(failover.STAY, sentences(limit, filling_text(clusters.design))),
    )
    resuming = sentences(msg("Replication resumes automatically."), failover.catch_up_text(clusters))
    wait = RunbookStep(
        msg("Wait for replication after the repair"),
        checks=(show(primary),),
        seen=EVERY_VM_REPLICATES,
        notes=(resuming, msg("If a VM stays Critical, continue with “{procedure}”.", procedure=RESYNC)),
        actions=(repair_site(clusters.standby.sites[0]),),
    )
    steps = (keep_running, wait)
    return replace(failover.CUT, steps=steps)


def _test(clusters: Clusters) -> RunbookProcedure:
    standby = clusters.standby
    start = RunbookStep(
        failover.trial_title(clusters),
        (commands.start_test(standby, clusters),),
        seen=msg("Every test copy has booted, and its applications have been checked."),
        notes=(msg("The copies have no network. Connect them only to a switch that is isolated from production."),),
    )
    stop = RunbookStep(
        msg("Delete the test copies"), (commands.stop_test(standby),), (show(standby),), EVERY_VM_REPLICATES
    )
    steps = (start, stop)
    return replace(failover.TEST, steps=steps)


def _planned(clusters: Clusters, source: Design, target: Design) -> RunbookProcedure:
    names = failover.unfit_names(clusters, target)
    leave = msg(
        "No server of {name} can run {vms}. Name only the other VMs in $VMNames.", name=name_of(target), vms=names
    )
    checking = RunbookStep(
        msg("Check the health of replication"),
        checks=(show(source),),
        seen=EVERY_VM_REPLICATES,
        points=(leave,) if names else (),
    )
    moving = RunbookStep(
        msg("Fail over the VMs to {name}, one at a time", name=name_of(target)),
        (commands.planned_failover(clusters, source, target),),
        (show(target),),
        sentences(STARTED, EVERY_VM_REPLICATES, msg("No VM that refused to shut down is left behind.")),
        notes=(REFUSAL_NOTE,),
    )
    return failover.planned(clusters, target, checking, moving)


def _unplanned(clusters: Clusters) -> tuple[RunbookStep, ...]:
    design, standby = clusters.design, clusters.standby
    earlier = RunbookStep(
        msg("Fail over to an earlier recovery point"),
        (commands.earlier_point(),),
        seen=RUNNING,
        notes=(msg("For each such VM, replace <VM>, its <NODE>, and <POINT> with a name from the list."),),
    )
    question = msg("Is the latest recovery point of a VM unusable?")
    starting = RunbookStep(
        msg("Fail over and start the replicas"),
        (commands.unplanned_failover(standby, clusters=clusters),),
        (show(standby),),
        STARTED,
        notes=tuple(failover.left_off(clusters)),
        actions=(failover.failover_action(clusters),),
    )
    checked = msg("The applications have been checked.")
    notes = (
        msg("This deletes the recovery points, and the failover can no longer be cancelled."),
        msg("The VMs are unprotected until “{procedure}” is done.", procedure=PROTECT),
    )
    return (
        failover.decision_step(clusters),
        failover.data_loss_step(clusters, _statistics(standby)),
        starting,
        *failover.address_step(clusters, clusters.primary, standby),
        *only_if(msg("Check the data"), show(standby), question, (earlier,) if any(vms_by_history(design)) else ()),
        RunbookStep(
            msg("Complete the failover"), (commands.complete_failover(standby),), points=(checked,), notes=notes
        ),
    )


def _partial(clusters: Clusters, unplanned: tuple[RunbookStep, ...]) -> RunbookProcedure:
    """Follow the unplanned failover, but leave the primary running and spare its VMs."""
    primary, standby = clusters.primary, clusters.standby
    _, checking, starting, *rest = unplanned
    without_link = msg(
        "Without the link, name only those VMs in $VMNames and use the commands of “{procedure}”.", procedure=UNPLANNED
    )
    notes = [without_link]
    if clusters.recovered != clusters.replicated:
        notes.append(msg("In that case, empty $FromBackup."))
    fail_over = commands.unplanned_failover(standby, primary)
    starting = RunbookStep(
        msg("Fail over only the VMs that are off"), (fail_over,), starting.checks, STARTED, notes=tuple(notes)
    )
    spared = msg("VMs that are off on purpose are left out of $VMNames.")
    return failover.partial(clusters, (checking, starting, *rest), spared)


def _protect(clusters: Clusters) -> RunbookProcedure:
    primary, standby, copy_us = clusters.primary, clusters.standby, failover.first_copy_us(clusters)
    steps = (
        replace(failover.turn_off_step(clusters), commands=(commands.turn_off_old(clusters),), checks=(show(primary),)),
        failover.OVERWRITE,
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
            actions=(failover.REVERSE,),
        ),
    )
    return failover.protection(clusters, steps)
