"""Procedures within one cluster that has a single site: maintenance, a failed node, lost quorum and lost storage."""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.effects import FailureKind, single_effects
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.forcing import START_VOLUMES, forcing_steps
from designer.runbook.procedures.maintenance import local_maintenance
from designer.runbook.procedures.restoring import plans_restores, restore_procedure
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.steps import (
    FORCE_QUORUM,
    FORCE_STORAGE,
    RESTORE,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    StaffRole,
)

_GROUPS = RunbookCommand("Get-ClusterGroup")
_ALL_ONLINE = msg("Every VM is Online and accessible to its users.")


class StandbyCautions(Struct, frozen=True):
    """What a second cluster adds to these procedures. Only the ``computers`` may start the VMs."""

    after_restart: tuple[Message, ...] = ()
    about_quorum: tuple[Message, ...] = ()
    before_forcing: tuple[Message, ...] = ()
    before_starting: tuple[Message, ...] = ()
    computers: tuple[str, ...] = ()


def local_procedures(design: Design, dialect: Dialect, cautions: StandbyCautions) -> Iterator[RunbookProcedure]:
    """Yield what applies to each of the design's clusters; the first one runs the VMs."""
    clusters = each_cluster(design)
    if any(len(cluster.nodes) > 1 for cluster in clusters):
        yield maintenance_within_site(design, dialect)
        yield _node_failure(design, clusters[0], cautions, _repair(clusters))
        yield _quorum(design, dialect, cautions)
    elif design.vms:
        yield maintenance_within_site(design, dialect)
    if clusters[0].vms:
        yield _storage(design, clusters[0], cautions)
    yield from restore_procedure(design)


def maintenance_within_site(design: Design, dialect: Dialect) -> RunbookProcedure:
    return local_maintenance(design, dialect, _repair(each_cluster(design)))


def _repair(clusters: Sequence[Design]) -> tuple[RunbookStep, ...]:
    """Return the step that waits for the storage's repair, if there is one.

    One procedure serves both clusters, so it allows the longer of their waits.
    """
    waits = [(it, step) for it in clusters for kind in storage_steps(it) for step in kind.repair(it)]
    if not waits:
        return ()
    cluster, step = max(waits, key=lambda pair: pair[1].wait.limit_us if pair[1].wait else 0)
    only = msg("This concerns only {name}.", name=cluster.cluster.name)
    return (replace(step, notes=(only, *step.notes)) if len(waits) < len(clusters) else step,)


def _node_failure(
    design: Design, production: Design, cautions: StandbyCautions, repair: Sequence[RunbookStep]
) -> RunbookProcedure:
    events = {f"node:{node.id}" for node in production.nodes}
    effects = (it for it in single_effects(design).of(FailureKind.NODE) if it.event in events)
    worst = max(effects, key=lambda effect: effect.outage_s, default=None) if len(events) > 1 else None
    automatic = msg("The cluster restarts them automatically, as far as its memory allows.")
    verify = RunbookStep(
        msg("Verify that the VMs are running"),
        checks=(cmdlets.show_nodes(), _GROUPS),
        seen=msg("The failed server's VMs run on the other servers."),
        notes=(automatic, *cautions.after_restart),
    )
    restart = RunbookStep(
        msg("Repair the server and start it"), checks=(cmdlets.show_nodes(),), seen=msg("Every server is Up.")
    )
    steps = (verify, restart, *repair)
    time_us = worst.outage_us if worst else None
    return RunbookProcedure("Node", msg("A server fails"), (msg("When a server is Down."),), steps, time_us or None)


def _quorum(design: Design, dialect: Dialect, cautions: StandbyCautions) -> RunbookProcedure:
    steps = (
        RunbookStep(
            msg("Decide to force quorum"),
            seen=msg("The incident lead has chosen a server and recorded the time."),
            points=(
                msg(
                    "No server of this cluster is Up, and the missing servers or witness cannot be restored soon "
                    "enough."
                ),
                msg("Servers that cannot reach the chosen one are powered off, or their Cluster service is disabled."),
                *cautions.before_forcing,
            ),
            time_us=design.cluster.timings.manual_decision_ms * US_PER_MS,
            owner=StaffRole.LEAD,
            is_condition=True,
        ),
        *forcing_steps(dialect, msg("the chosen server"), msg("Every server that can reach the chosen one is Up.")),
    )
    about = msg("When a cluster has stopped for lack of votes, but some of its servers and its storage work.")
    notes = (note for it in each_cluster(design) for kind in storage_steps(it) for note in kind.quorum_notes)
    return RunbookProcedure("Quorum", FORCE_QUORUM, (about, *dict.fromkeys(notes), *cautions.about_quorum), steps)


def _storage(design: Design, cluster: Design, cautions: StandbyCautions) -> RunbookProcedure:
    """Return the procedure that recovers storage and failed roles within a site.

    A role that was stopped on purpose is Offline, not Failed, and is left to the administrator.
    """
    failed = RunbookCommand("Get-ClusterGroup | Where-Object { $_.State -eq 'Failed' } | Start-ClusterGroup")
    volumes = (START_VOLUMES,) if any(lun.csv for lun in cluster.luns) else ()
    if_lost = msg("If data is lost, restore the VMs from a backup.")
    if plans_restores(design):
        if_lost = msg("If data is lost, continue with “{procedure}”.", procedure=RESTORE)
    restart_points = [point for kind in storage_steps(cluster) for point in kind.restart_points]
    repair = RunbookStep(
        msg("Restore the power, the storage and its paths"),
        seen=msg("Every running server sees all its disks."),
        points=(*restart_points, if_lost, *cautions.before_starting),
        owner=StaffRole.STORAGE,
        is_condition=True,
    )
    start_title = msg("Start the VMs that are still off")
    if cluster.groups:
        by_hand = msg("Start any role that is still Offline in Failover Cluster Manager.")
        start = RunbookStep(start_title, (*volumes, failed), (_GROUPS,), _ALL_ONLINE, points=(by_hand,))
    else:
        start = RunbookStep(start_title, seen=msg("Every VM is running."))
    steps = (repair, start)
    waiting = msg("After an outage, or when VMs wait for their storage or for an administrator.")
    about = waiting if cluster.groups else msg("After a failure of the host or its storage.")
    return RunbookProcedure("Storage", FORCE_STORAGE, (about,), steps, computers=cautions.computers)
