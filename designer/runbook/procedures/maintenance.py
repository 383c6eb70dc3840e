"""The maintenance of one node: drain it, do the work and resume it (S151).

The node's vote is lent where quorum needs that. A stretched cluster also waits for replication, and
takes care of a site's only node.
"""

from collections.abc import Iterable, Iterator, Sequence
from copy import replace

from designer.base.texts import Message, msg, sentences
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node
from designer.model.scenario import Action, ActionKind
from designer.runbook import cmdlets
from designer.runbook.dialect import Dialect
from designer.runbook.loops import when
from designer.runbook.procedures.votes import lend_vote, only_nodes, quorum_warning, return_vote
from designer.runbook.procedures.witness import with_witness_check
from designer.runbook.products import storage
from designer.runbook.products.by_kind import storage_steps
from designer.runbook.products.maintenance_mode import enter_maintenance_mode, leave_maintenance_mode
from designer.runbook.quoting import quoted
from designer.runbook.step_actions import FAILBACK
from designer.runbook.steps import (
    NodeActions,
    RunbookCommand,
    RunbookProcedure,
    RunbookStep,
    ScriptParameter,
    StaffRole,
)
from designer.runbook.timing.waits import resync_wait

NODE = ScriptParameter("NodeName", msg("name of the server to maintain"))
MAINTAIN = msg("Maintain a server")
WHEN_MAINTAIN = msg("For updates and repairs, one server at a time.")
_NAME = f"${NODE.name}"
_GROUPS = RunbookCommand("Get-ClusterGroup")


def local_maintenance(design: Design, dialect: Dialect, repair: Sequence[RunbookStep]) -> RunbookProcedure:
    """Build the procedure for clusters that have one site each. ``repair`` waits for their pools."""
    clusters = [cluster for cluster in each_cluster(design) if len(cluster.nodes) > 1]
    if not clusters:
        return host_maintenance(design)
    nodes = [node for cluster in clusters for node in cluster.nodes]
    steps = (
        replace(health_step(design), notes=tuple(note for cluster in clusters for note in quorum_warning(cluster))),
        *repair,
        _drain(design, dialect, nodes),
        *(step for cluster in clusters for step in lend_vote(cluster, _NAME)),
        *_work_and_resume(design, dialect),
        *(step for cluster in clusters for step in return_vote(cluster, _NAME)),
        *repair,
    )
    return RunbookProcedure("Maintain", MAINTAIN, (WHEN_MAINTAIN,), steps)


def host_maintenance(design: Design) -> RunbookProcedure:
    """Build the procedure for a site's single host, whose VMs have nowhere to go."""
    step = RunbookStep(
        msg("Maintain the server"),
        seen=msg("Every VM is running."),
        points=(
            msg("The users have agreed to the downtime."),
            msg("Shut down the VMs before the host, and start them after it."),
        ),
        runs_on=msg("the host"),
        node_actions=_on_each(design.nodes, ActionKind.SHUTDOWN),
    )
    return RunbookProcedure("Maintain", MAINTAIN, (WHEN_MAINTAIN,), (step,))


def stretched_maintenance(design: Design, dialect: Dialect) -> RunbookProcedure:
    copies = tuple(wait_for_copies(design, dialect))
    steps = (
        replace(health_step(design), notes=tuple(quorum_warning(design))),
        *copies,
        *(step for kind in storage_steps(design) for step in kind.before_drain(design, only_nodes(design), _NAME)),
        replace(_drain(design, dialect, design.nodes), notes=tuple(_drain_notes(design)), is_condition=True),
        *lend_vote(design, _NAME),
        *_work_and_resume(design, dialect),
        *return_vote(design, _NAME),
        *copies,
        _return_roles(design),
    )
    return RunbookProcedure("Maintain", MAINTAIN, (WHEN_MAINTAIN,), steps)


def health_step(design: Design) -> RunbookStep:
    step = RunbookStep(
        msg("Check cluster health"), checks=(cmdlets.show_nodes(),), seen=msg("Every server is Up."), is_condition=True
    )
    return with_witness_check(design, step)


def drain_steps(design: Design, dialect: Dialect, node: Node) -> Iterator[RunbookStep]:
    """Yield the steps before a named node of a single cluster is shut down."""
    name = quoted(node.name)
    yield health_step(design)
    if node in only_nodes(design):
        for kind in storage_steps(design):
            yield from kind.before_drain(design, [node], name)
    yield replace(_drain(design, dialect, [node], name), title=msg("Drain {node}", node=node.name))
    yield from enter_maintenance_mode(design, [node], name)


def resume_steps(design: Design, dialect: Dialect, node: Node) -> Iterator[RunbookStep]:
    """Yield the steps after :func:`drain_steps` and the work, until the next node may be drained."""
    name = quoted(node.name)
    yield from leave_maintenance_mode(design, [node], name)
    yield replace(_resume(dialect, [node], name), title=msg("Resume {node}", node=node.name))
    yield from wait_for_copies(design, dialect)


def wait_for_copies(design: Design, dialect: Dialect, volumes: Sequence[LunPair] = ()) -> Iterator[RunbookStep]:
    """Yield the waits until the pools are repaired, and the replication of these volumes, or of all, has caught up."""
    for kind in storage_steps(design):
        yield from kind.repair(design)
    luns = [lun for lun in volumes or protected_volumes(design) if lun.r2 is not None]
    if not luns:
        return
    lun_ids = [lun.id for lun in luns]
    mirrors = storage.mirrors_of(design, lun_ids)
    states = storage.show(mirrors, dialect)
    yield RunbookStep(
        msg("Wait until replication has caught up"),
        checks=states.commands,
        seen=storage.in_sync(design, luns),
        points=states.points,
        notes=states.notes,
        owner=StaffRole.STORAGE,
        is_condition=True,
        runs_on=storage.consoles_of(mirrors),
        wait=resync_wait(design, lun_ids),
    )


def _on_each(nodes: Iterable[Node], kind: ActionKind) -> NodeActions:
    return tuple((node.id, (Action(kind=kind, target=node.id),)) for node in nodes)


def _drain(design: Design, dialect: Dialect, nodes: Iterable[Node], name: str = _NAME) -> RunbookStep:
    drain = " -Drain -Wait" if dialect.knows_hyper_v_cmdlets else ""
    checks = [_GROUPS]
    seen = msg("The server is Paused and runs no VM.")
    if any(lun.csv for lun in design.luns):
        checks.append(cmdlets.show_shared_volumes())
        seen = sentences(seen, msg("It owns no Cluster Shared Volume of a running VM; move any that is left."))
    return RunbookStep(
        msg("Drain the server"),
        (RunbookCommand(f"Suspend-ClusterNode -Name {name}{drain}"),),
        tuple(checks),
        seen,
        points=() if drain else (msg("First live migrate its VMs in Failover Cluster Manager."),),
        node_actions=_on_each(nodes, ActionKind.DRAIN),
    )


def _drain_notes(design: Design) -> Iterator[Message]:
    yield msg("Run this procedure on another server. First shut down any VM that no other server can run.")
    if roles := tuple(vm.name for vm in design.vms if not vm.is_vm):
        yield msg("These roles are offline while they move: {roles}.", roles=roles)
    alone = only_nodes(design)
    for node in alone:
        yield msg(
            "{node} is the only server at {site}: its VMs must leave, and nothing can fail over there until it is "
            "back.",
            node=node.name,
            site=design.name_of(node.site),
        )
    if alone:
        for kind in storage_steps(design):
            yield from kind.only_node_notes


def _work_and_resume(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    yield from enter_maintenance_mode(design, design.nodes, _NAME)
    starting = () if design.cluster.auto_start else (msg("After a restart, start the server's Cluster service."),)
    yield RunbookStep(
        msg("Maintain the server"),
        seen=msg("The work is done, and the server has rejoined the cluster."),
        points=starting,
        runs_on=msg("the drained server"),
        node_actions=_on_each(design.nodes, ActionKind.SHUTDOWN),
    )
    yield from leave_maintenance_mode(design, design.nodes, _NAME)
    yield _resume(dialect, design.nodes, _NAME)


def _resume(dialect: Dialect, nodes: Iterable[Node], name: str) -> RunbookStep:
    back = " -Failback Immediate" if dialect.knows_hyper_v_cmdlets else ""
    return RunbookStep(
        msg("Resume the server"),
        (RunbookCommand(f"Resume-ClusterNode -Name {name}{back}"),),
        (cmdlets.show_nodes(),),
        msg("Every server is Up."),
        points=() if back else (msg("Then live migrate its VMs back in Failover Cluster Manager."),),
        node_actions=_on_each(nodes, ActionKind.RESUME),
    )


def _return_roles(design: Design) -> RunbookStep:
    """Return the step that brings the roles back after maintenance.

    The CSVs of a site's only node have gone to the other site, and would draw their VMs after them.
    """
    shared = [lun for lun in design.luns if lun.csv and lun.r2 is not None]
    lines: list[str] = []
    for node in only_nodes(design):
        owners = {lun.name: node for lun in shared if kind_of(design, lun).owner_site(design, lun) == node.site}
        if owners:
            lines += when(f"{_NAME} -eq {quoted(node.name)}", *cmdlets.move_volumes(owners).text.split("\n"))
    return RunbookStep(
        msg("Check that the roles are back"),
        (RunbookCommand("\n".join(lines)),) if lines else (),
        (_GROUPS,),
        msg("Every role is Online at its usual site."),
        points=(msg("Move back any role that has not returned, and start the VMs that you shut down."),),
        actions=(FAILBACK,),
    )
