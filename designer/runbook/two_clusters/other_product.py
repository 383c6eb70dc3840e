"""The procedures of a replication product whose commands are not known: checklists of what to achieve in it."""

from collections.abc import Iterator
from copy import replace

from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_label
from designer.base.units import US_PER_H, US_PER_MS, US_PER_S, exact_duration_text
from designer.infrastructure.two_clusters.clusters import Clusters, is_single_host, name_of
from designer.infrastructure.two_clusters.sizing import FIRST_COPY_NOTE, schedules, vms_by_history
from designer.model.design import Design
from designer.resilience.cluster.admission import in_start_order
from designer.runbook.provisioning.virtual_tpm import certificate_step
from designer.runbook.step_actions import repair_site
from designer.runbook.steps import RunbookProcedure, RunbookStep, StaffRole
from designer.runbook.two_clusters import failover
from designer.runbook.two_clusters.failover import PROTECT, RUNNING, STARTED
from designer.runbook.two_clusters.sites import SET_UP, link_step

_CURRENT = msg("Every replica is current, and the product reports no error.")


def manual_set_up(clusters: Clusters) -> RunbookProcedure:
    copy_us, count = failover.first_copy_us(clusters), len(clusters.replicated)
    order = tuple(vm.name for vm in in_start_order(clusters.design, clusters.recovered))
    installing = (
        msg("Cable and pair the arrays as their documentation says. The design omits their replication ports.")
        if clusters.copies_volumes
        else msg("Install and license it for both sites, following its documentation. The design omits its servers."),
        msg("It can run a failover while {site} is down.", site=clusters.primary.sites[0].name),
    )
    plan = (
        msg("Start order: {vms}.", vms=order or "–"),
        *failover.spared_note(clusters),
        msg("The standby's virtual switch has the primary's name, and carries the VMs' VLANs.")
        if clusters.copies_volumes
        else msg("Every replica's adapter is on the virtual switch, in the right VLAN."),
        *((msg("Each guest has its address for either site."),) if clusters.settings.changes_addresses else ()),
    )
    steps = (
        link_step(clusters, msg("The ports that the product's documentation lists are open between the sites.")),
        *certificate_step(clusters.design, clusters.replicated),
        RunbookStep(msg("Install the replication product"), points=installing),
        RunbookStep(
            msg_n("Enable replication for {n} VM", "Enable replication for {n} VMs", count),
            points=tuple(_jobs(clusters)),
        ),
        RunbookStep(
            msg("Send the first copy"),
            seen=_CURRENT,
            time_us=copy_us,
            notes=(FIRST_COPY_NOTE,),
        ),
        RunbookStep(msg("Prepare the failover plan"), points=plan),
    )
    return _in_product(clusters, replace(SET_UP, steps=steps, time_us=copy_us))


def manual_procedures(clusters: Clusters) -> Iterator[RunbookProcedure]:
    health = RunbookStep(msg("Check the state and the last replication of every VM"), seen=_CURRENT)
    everything = _recovery(clusters, msg("Fail over and start the replicas"), *failover.left_off(clusters))
    some = _recovery(
        clusters,
        msg("Fail over only the VMs that are off"),
        msg("If the product replicates whole volumes, all VMs of a volume must fail over together."),
    )
    procedures = (
        replace(failover.HEALTH, steps=(health,)),
        _test(clusters),
        _planned(clusters, clusters.primary, clusters.standby),
        failover.unplanned(clusters, (failover.decision_step(clusters), *everything)),
        *(() if clusters.moves_subnet else (failover.partial(clusters, some),)),
        _protect(clusters),
        _planned(clusters, clusters.standby, clusters.primary),
        _link_failure(clusters),
    )
    return (_in_product(clusters, procedure) for procedure in procedures)


def _in_product(clusters: Clusters, procedure: RunbookProcedure) -> RunbookProcedure:
    """The cluster administrator works in the product, unless a step names another place."""
    place = as_message(clusters.settings.title)
    steps = (
        replace(it, runs_on=it.runs_on or place) if it.owner is StaffRole.CLUSTER else it for it in procedure.steps
    )
    return replace(procedure, steps=tuple(steps))


def _jobs(clusters: Clusters) -> Iterator[Message]:
    for schedule, vms in schedules(clusters.design).items():
        plan = sentences(
            msg("Changes are sent at least every {time}.", time=exact_duration_text(schedule.interval_s * US_PER_S)),
            msg("Recovery points are kept for {time}.", time=exact_duration_text(schedule.history_h * US_PER_H))
            if schedule.history_h
            else msg("Only the latest recovery point is kept."),
        )
        yield with_label(tuple(vm.name for vm in vms), plan)
    places = tuple(lun.name for lun in clusters.standby.luns if lun.id not in clusters.design.by_id)
    if clusters.copies_volumes:
        yield msg("Replicate {places} to the standby's array. Do not format or mount the copies.", places=places)
    else:
        yield msg("Store the replicas on {places}.", places=places or name_of(clusters.standby))


def _test(clusters: Clusters) -> RunbookProcedure:
    starting = RunbookStep(
        failover.trial_title(clusters),
        seen=msg("Every test copy has booted, and its applications have been checked."),
        points=(msg("The copies' network is isolated from production."),),
    )
    about = msg("Regularly. The product's documentation says whether replication continues meanwhile.")
    return replace(
        failover.TEST, about=(about,), steps=(starting, RunbookStep(msg("Delete the test copies"), seen=_CURRENT))
    )


def _planned(clusters: Clusters, source: Design, target: Design) -> RunbookProcedure:
    names = failover.unfit_names(clusters, target)
    leave = msg("No server of {name} can run {vms}. Fail over only the other VMs.", name=name_of(target), vms=names)
    checking = RunbookStep(msg("Bring the replicas up to date"), seen=_CURRENT, points=(leave,) if names else ())
    points = (
        msg(
            "Shut down the replicated VMs on {name}, then send their last changes.",
            name=name_of(source),
        ),
        *_starting(clusters, target),
        msg("Replicate from {source} to {target}.", source=name_of(target), target=name_of(source)),
    )
    moving = RunbookStep(msg("Fail over the VMs to {name} together", name=name_of(target)), seen=STARTED, points=points)
    return failover.planned(clusters, target, checking, moving)


def _starting(clusters: Clusters, target: Design) -> Iterator[Message]:
    if clusters.copies_volumes:
        yield msg("If a volume that is to move is still online, stop all its VMs, take it offline and demote it.")
        yield msg("Promote the copies, and mount them on {name} under their original paths.", name=name_of(target))
        yield msg("Register each VM from its volume, connect its network, and start the VMs in their start order.")
    else:
        yield msg("Run the product's failover, and start the VMs on {name} in their start order.", name=name_of(target))
    if not is_single_host(target):
        yield msg("Make each VM a clustered role, unless the product has done so.")


def _recovery(clusters: Clusters, title: Message, *notes: Message) -> tuple[RunbookStep, ...]:
    earlier = msg("If a VM's data is unusable, first fail it over to an earlier recovery point.")
    time_us = clusters.settings.failover_time_ms(len(clusters.recovered)) * US_PER_MS
    if (waves := clusters.settings.waves_text) is not None:
        notes = (*notes, waves)
    points = [msg("The applications have been checked.")]
    if any(vms_by_history(clusters.design)):
        points.append(earlier)
    unprotected = msg("The VMs are unprotected until “{procedure}” is done.", procedure=PROTECT)
    starting, actions = tuple(_starting(clusters, clusters.standby)), (failover.failover_action(clusters),)
    return (
        failover.data_loss_step(clusters),
        RunbookStep(title, seen=STARTED, time_us=time_us, points=starting, notes=notes, actions=actions),
        *failover.address_step(clusters, clusters.primary, clusters.standby),
        RunbookStep(msg("Complete the failover"), points=tuple(points), notes=(unprotected,)),
    )


def _protect(clusters: Clusters) -> RunbookProcedure:
    primary, standby = name_of(clusters.primary), name_of(clusters.standby)
    demoting = (msg("Take the old volumes offline, and demote them."),) if clusters.copies_volumes else ()
    reversing = RunbookStep(
        msg("Reverse the replication"),
        seen=_CURRENT,
        time_us=failover.first_copy_us(clusters),
        points=(*demoting, msg("Replicate from {source} to {target}.", source=standby, target=primary)),
        notes=(msg("The time is that of a full copy."),),
        actions=(failover.REVERSE,),
    )
    stopping = replace(failover.turn_off_step(clusters), runs_on=as_message(primary))
    return failover.protection(clusters, (stopping, failover.OVERWRITE, reversing))


def _link_failure(clusters: Clusters) -> RunbookProcedure:
    primary, catching_up = clusters.primary, failover.catch_up_text(clusters)
    staying = RunbookStep(
        msg("Keep the VMs running at {site}", site=primary.sites[0].name),
        seen=RUNNING,
        notes=(failover.STAY,),
        runs_on=as_message(name_of(primary)),
    )
    waiting = RunbookStep(
        msg("Wait for replication after the repair"),
        seen=_CURRENT,
        notes=(sentences(msg("If replication does not resume, restart it."), catching_up),),
        actions=(repair_site(clusters.standby.sites[0]),),
    )
    return replace(failover.CUT, steps=(staying, waiting))
