"""The decisions, network changes and times of a failover between two clusters, whichever product replicates."""

from collections.abc import Iterator
from copy import replace
from math import inf

from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.outcome_words import left_out_note
from designer.assessment.site_link import site_switch
from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import US_PER_H, US_PER_MS, duration_text, microseconds
from designer.infrastructure.two_clusters.clusters import Clusters, is_single_host, name_of
from designer.infrastructure.two_clusters.sizing import replica_load
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.model.services import partnered_ids
from designer.model.tiers import backup_names
from designer.resilience.cluster.host_fit import misfit
from designer.resilience.cluster.misfit_texts import replicas_off_text
from designer.resilience.failover.replica_failover import network_change_us
from designer.runbook.restores import restore_step
from designer.runbook.services import hand_over_step, return_step, takeover_step
from designer.runbook.step_actions import repair_site
from designer.runbook.steps import (
    FORCE_QUORUM,
    NETWORK_DEVICES,
    PARTIAL,
    UNPLANNED,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
)
from designer.runbook.tiers import order_note, originals_note, restart_step, staying_note

HEALTH = RunbookProcedure("Health", msg("Check replication health"), (msg("Daily, and after every failure."),))
TEST = RunbookProcedure(
    "Test", msg("Test failover"), (msg("Regularly. Production and replication continue meanwhile."),)
)
CUT = RunbookProcedure(
    "Cut", msg("The link or the standby site fails"), (msg("When the VMs run, but cannot reach their replicas."),)
)
PROTECT = msg("Protect the VMs again")
STAY = msg("Do not fail over: both copies would run, and the writes to one would be lost.")
OVERWRITE = RunbookStep(
    msg("Decide to overwrite the old VMs"),
    seen=msg("The data owner has accepted the data loss in writing."),
    points=(msg("Export any old VM whose last, unreplicated writes are still needed."),),
    owner=StaffRole.LEAD,
    is_condition=True,
)
RUNNING = msg("Every replicated VM is running and accessible to its users.")
STARTED = msg("The VMs that were failed over are running.")
REVERSE = Action(kind=ActionKind.REVERSE)
_PLANNED_FAILOVER = Action(kind=ActionKind.PLANNED_FAILOVER)
_OUTAGE_H = 4
"""The outage of the link for which the time to catch up is given."""


def planned(clusters: Clusters, target: Design, checking: RunbookStep, moving: RunbookStep) -> RunbookProcedure:
    """Make the planned failover or the failback from the product's two steps."""
    source = clusters.primary if target is clusters.standby else clusters.standby
    switch = site_switch(clusters.design)
    time_us = (microseconds(switch.total_s) if switch else 0) or None
    agreed = msg("The users have agreed to the downtime, and no test failover is running.")
    design, staying = clusters.design, staying_note(clusters.design, source.vms if source is clusters.primary else ())
    notes = *order_note(design, clusters.recovered), *((switch.reason,) if switch else ()), *moving.notes
    home_id = clusters.primary.sites[0].id
    steps = (
        replace(checking, points=(agreed, *checking.points, *staying), is_condition=True),
        *(hand_over_step(design, home_id) if source is clusters.primary else ()),
        replace(
            moving, time_us=time_us and time_us - network_change_us(clusters), notes=notes, actions=(_PLANNED_FAILOVER,)
        ),
        *address_step(clusters, source, target),
        *restart_step(design, target.vms if target is clusters.primary else ()),
        *(return_step(design, home_id) if target is clusters.primary else ()),
    )
    if source is clusters.primary:
        about = msg("Before planned maintenance at {site}.", site=source.sites[0].name)
        return RunbookProcedure("Move", msg("Planned failover"), (about,), steps, time_us)
    about = msg("After a planned failover, or after “{procedure}”.", procedure=PROTECT)
    return RunbookProcedure("Return", msg("Failback"), (about,), steps, time_us)


def unplanned(clusters: Clusters, steps: tuple[RunbookStep, ...]) -> RunbookProcedure:
    site = clusters.primary.sites[0]
    about = msg(
        "When the VMs cannot run at {site}, because the site, its servers or its storage failed.", site=site.name
    )
    some = msg("If some VMs can still run there, use “{procedure}” instead.", procedure=PARTIAL)
    if clusters.moves_subnet:
        some = sentences(msg("The VMs share a subnet, so fail over all of them or none."), *spared_note(clusters))
    # The services come first after the decision, since the other VMs need logons and their databases.
    decision, *others = steps
    services = takeover_step(clusters.design, site.id)
    steps = decision, *services, *others, *restore_step(clusters.design, site.id, clusters.primary.vms)
    return RunbookProcedure("Loss", UNPLANNED, (about, some), steps, _site_loss(clusters).outage_us or None)


def partial(clusters: Clusters, steps: tuple[RunbookStep, ...], *conditions: Message) -> RunbookProcedure:
    primary = clusters.primary
    in_a_cluster = (
        msg("If the cluster had stopped, “{procedure}” is done; one decision covers both.", procedure=FORCE_QUORUM),
        msg("The roles of those VMs are stopped in Failover Cluster Manager, so that no returning server starts them."),
    )
    points = (
        msg("The VMs that cannot run on {name} are turned off. Leave the others running.", name=name_of(primary)),
        *(() if is_single_host(primary) else in_a_cluster),
        *conditions,
    )
    decision = replace(decision_step(clusters), points=points, notes=(), seen=None)
    about = msg("When some VMs run at {site}, but the others cannot.", site=primary.sites[0].name)
    return RunbookProcedure("Partial", PARTIAL, (about,), (decision, *steps))


def protection(clusters: Clusters, steps: tuple[RunbookStep, ...]) -> RunbookProcedure:
    about = msg("When {site} returns after an unplanned failover.", site=clusters.primary.sites[0].name)
    return RunbookProcedure("Protect", PROTECT, (about,), steps, first_copy_us(clusters))


def failover_action(clusters: Clusters) -> Action:
    """Start the replicas once the design's time for the decision has passed since the failure."""
    return Action(kind=ActionKind.FAILOVER, after_ms=clusters.design.cluster.timings.manual_decision_ms or None)


def decision_step(clusters: Clusters) -> RunbookStep:
    design, standby, site = clusters.design, clusters.standby, clusters.primary.sites[0]
    return RunbookStep(
        msg("Decide to fail over"),
        seen=msg("The incident lead has declared the disaster and recorded the time."),
        time_us=design.cluster.timings.manual_decision_ms * US_PER_MS,
        points=(
            msg("Staff at {site} confirm that the VMs are down and cannot be restarted soon.", site=site.name),
            msg("The VMs cannot restart there unnoticed: its servers are off, or cut off from the clients."),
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
    )


def data_loss_step(clusters: Clusters, *checks: RunbookCommand) -> RunbookStep:
    rpo_s = replica_load(clusters.design).rpo_s
    return RunbookStep(
        msg("Check how current the replicas are"),
        checks=checks,
        seen=msg("The data owner accepts the loss of everything written since each VM's last replication."),
        notes=()
        if rpo_s == inf
        else (msg("If replication was healthy, that is at most {time}.", time=duration_text(microseconds(rpo_s))),),
        is_condition=True,
    )


def turn_off_step(clusters: Clusters) -> RunbookStep:
    return RunbookStep(
        msg("Turn off the old VMs on {name}", name=name_of(clusters.primary)),
        seen=msg("Every VM that has been failed over is Off here."),
        points=(msg("Keep the old VMs cut off from the clients until this step is done."),),
        notes=(
            msg("The returning servers may start their old VMs automatically."),
            *originals_note(clusters.design, clusters.primary.vms),
        ),
        is_condition=True,
        actions=(repair_site(clusters.primary.sites[0]),),
    )


def address_step(clusters: Clusters, source: Design, target: Design) -> Iterator[RunbookStep]:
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


def trial_title(clusters: Clusters) -> Message:
    if backup_names(clusters.design, clusters.replicated):
        return msg("Start a test copy of each VM that fails over")
    return msg("Start a test copy of each replica")


def spared_note(clusters: Clusters) -> Iterator[Message]:
    if names := backup_names(clusters.design, clusters.primary.vms):
        yield with_full_stop(left_out_note(len(names), len(names)))


def left_off(clusters: Clusters) -> Iterator[Message]:
    design, vms = clusters.design, clusters.primary.vms
    yield from (*order_note(design, clusters.recovered), *spared_note(clusters))
    if (text := replicas_off_text(_site_loss(clusters).misfits)) is not None:
        yield text
    provided_for = partnered_ids(design).union(vm.id for vm in clusters.recovered)
    others = [vm for vm in vms if vm.id not in provided_for]
    if bare := len(others) - len(backup_names(design, others)):
        yield msg_n(
            "{n} VM has no replica; restore it from a backup.",
            "{n} VMs have no replica; restore them from a backup.",
            bare,
        )


def unfit_names(clusters: Clusters, target: Design) -> tuple[str, ...]:
    """Return the replicated VMs that no node of the target can run."""
    return tuple(
        vm.name for vm in clusters.recovered if all(misfit(clusters.design, node, vm) for node in target.nodes)
    )


def catch_up_text(clusters: Clusters) -> Message | None:
    load = replica_load(clusters.design)
    catch_up_us = microseconds(load.catch_up_s(_OUTAGE_H * 3600)) if load.keeps_up else None
    catching_up = catch_up_us and msg(
        "After an outage of {outage}, catching up takes about {time}.",
        outage=duration_text(_OUTAGE_H * US_PER_H),
        time=duration_text(catch_up_us),
    )
    return catching_up or None


def first_copy_us(clusters: Clusters) -> int | None:
    load = replica_load(clusters.design)
    return microseconds(load.first_copy_s) if load.keeps_up else None


def _site_loss(clusters: Clusters) -> Effect:
    event = f"site:{clusters.primary.sites[0].id}"
    return next(it for it in single_effects(clusters.design).of(FailureKind.SITE) if it.event == event)
