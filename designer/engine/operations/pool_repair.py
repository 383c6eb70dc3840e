"""Storage Spaces Direct pools during a run: failed drives, copies that miss writes, and their repair.

Each pool repairs one node at a time, at its full repair rate (docs/storage/s2d-campus.md).
"""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.base.units import US_PER_S
from designer.engine.kernel.compile import rate_kib_s
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.state import Act, ClusterState, NodeState, Phase, Procedure, ProcedureKind, Stage, StageTag
from designer.engine.narration.by_architecture import narrator_for
from designer.engine.narration.pool import (
    explain_interrupted_repair,
    explain_left_behind,
    explain_maintenance_mode,
    explain_no_room,
    explain_offline,
    explain_online,
    explain_repair_end,
    explain_repair_start,
)
from designer.infrastructure.storage.access import nodes_with_pool
from designer.infrastructure.storage.pool_quorum import serves_pool
from designer.infrastructure.storage.pool_repair import (
    can_rebuild,
    drive_kib,
    left_behind,
    missed_kib,
    repair_kib_s,
    served_nodes,
)
from designer.infrastructure.storage.pool_texts import offline_text
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.model.design import Design
from designer.model.era import facts
from designer.model.pool import StoragePool
from designer.resilience.network.fair_share import BITS_PER_KIB

HEALTHY = "Healthy"


def pool_health(design: Design, state: ClusterState, pool_id: str) -> str:
    """Return the operational status of the pool's volumes: Healthy, In Service, Degraded or Offline."""
    if pool_id in state.pools_offline:
        return "Offline"
    if state.procedure_of(pool_id) is not None:
        return "In Service"
    behind = (design.pool_by_node[node.id].id for node in state.nodes if node.missed_us or node.unrebuilt)
    return "Degraded" if pool_id in behind else HEALTHY


def change_drives(context: EventContext, down: Down, *, lost: bool) -> None:
    """Fail or replace one drive of each named node. A new drive is empty, so replacing one rebuilds nothing."""
    for node in context.state.nodes:
        if node.id in down.drives and node.lost_drive is not lost:
            context.put_node(replace(node, lost_drive=lost, unrebuilt=node.unrebuilt or lost))


def record_without_room(context: EventContext, down: Down) -> None:
    """Record which of the drives that have just failed cannot be rebuilt for lack of space."""
    for node_id in sorted(down.drives):
        if not can_rebuild(context.plan.design, context.down, context.plan.nodes[node_id]):
            pool = context.plan.design.pool_by_node[node_id]
            before = pool_health(context.plan.design, context.state, pool.id)
            _record(context, pool, explain_no_room(pool, context.plan.name(node_id)), Phase.DETECT, before=before)


def enter_maintenance_mode(context: EventContext, node_id: str) -> None:
    """Stop writing to the drives of a node that is being drained, unless the pool cannot do without them (S151)."""
    design, node = context.plan.design, context.plan.nodes[node_id]
    pool = design.pool_by_node.get(node_id)
    if pool is None or not node.drives or not facts(node.os).drain_sets_maintenance_mode:
        return
    connected = next((nodes for nodes in partitions(design, context.down) if node_id in nodes), ())
    if not serves_pool(design, pool, context.down, set(connected) - {node_id}):
        return
    before = pool_health(design, context.state, pool.id)
    context.put_node(replace(context.state.node(node_id), in_maintenance=True, missed_us=(context.now_us,)))
    _record(context, pool, explain_maintenance_mode(pool.name, node.name), Phase.PRE_CHECK, before=before)


def leave_maintenance_mode(context: EventContext, node_id: str) -> None:
    """Let the drives of a resumed node take writes again, and so be repaired."""
    node = context.state.node(node_id)
    if node.in_maintenance:
        context.put_node(replace(node, in_maintenance=False))


def evaluate_pool(context: EventContext) -> None:
    """Follow the cluster's membership: take the volumes offline or online, mark absent copies, and repair."""
    for pool in context.with_same_cause(context.plan.design.pools):
        _interrupt_repair(context, pool)
        if context.state.quorum.settled:
            _switch_volumes(context, pool)
            _mark_absent(context, pool)
            _start_repair(context, pool)


def begin_repair(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record the start of a repair."""
    node, of_drive = context.plan.name(procedure.target), stage.trigger == StageTag.DRIVE
    pool = context.plan.design.pool_by_node[procedure.target]
    narration = explain_repair_start(
        pool, node, of_drive=of_drive, volume_kib=stage.volume_kib, time_us=stage.duration_us
    )
    context.record_stage(narration, stage, subject=procedure.subject, before="Degraded", after="In Service")


def end_repair(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Mark the repaired copies as current."""
    node, pool = context.state.node(procedure.target), context.plan.design.pool_by_node[procedure.target]
    if _job_of(context, node) is None:  # a failure at this very instant
        _record(context, pool, explain_interrupted_repair(context.plan.name(node.id)), stage.phase, before="In Service")
        return
    context.put_node(replace(node, unrebuilt=False) if stage.trigger == StageTag.DRIVE else replace(node, missed_us=()))
    _record(context, pool, explain_repair_end(context.plan.name(node.id)), stage.phase, before="In Service")


def _switch_volumes(context: EventContext, pool: StoragePool) -> None:
    design, quorum, down = context.plan.design, context.state.quorum, context.down
    offline = not serves_pool(design, pool, down, quorum.active_members)
    if offline is (pool.id in context.state.pools_offline):
        return
    before, name = pool_health(context.plan.design, context.state, pool.id), pool.name
    context.set(pools_offline=tuple(sorted({pool.id}.symmetric_difference(context.state.pools_offline))))
    why = (
        offline_text(design, pool, down, quorum.active_members)
        if quorum.active_members
        else msg("The cluster has no quorum.")
    )
    source = narrator_for(design).pool_source
    narration = explain_offline(name, why, source) if offline else explain_online(name, source)
    _record(context, pool, narration, Phase.REGROUP, before=before)


def _mark_absent(context: EventContext, pool: StoragePool) -> None:
    plan, down = context.plan, context.down
    absent = left_behind(plan.design, down, context.state.quorum.active_members) - down.stale
    nodes = [node for node in _nodes_of(context, pool) if node.id in absent]
    if not nodes:
        return
    before = pool_health(plan.design, context.state, pool.id)
    for node in nodes:
        context.put_node(replace(node, missed_us=(context.now_us,)))
    names = tuple(plan.name(node.id) for node in nodes)
    narration = explain_left_behind(pool.name, names, narrator_for(plan.design).pool_source)
    _record(context, pool, narration, Phase.REGROUP, before=before)


def _interrupt_repair(context: EventContext, pool: StoragePool) -> None:
    """End a repair that has lost its source or target, or whose rate has changed."""
    running = context.procedure_of(pool.id)
    if running is None:
        return
    node = context.state.node(running.target)
    if _job_of(context, node) is None or _rate_kib_s(context, node) * BITS_PER_KIB != running.rate_bps:
        context.drop(running)
        _record(
            context, pool, explain_interrupted_repair(context.plan.name(node.id)), Phase.RESYNC, before="In Service"
        )


def _start_repair(context: EventContext, pool: StoragePool) -> None:
    if context.procedure_of(pool.id) is not None:
        return
    for node in _nodes_of(context, pool):
        job = _job_of(context, node)
        if job is not None:
            (trigger, kib), rate = job, _rate_kib_s(context, node)
            stages = (
                Stage(Phase.RESYNC, Act.REPAIR_POOL, -(-kib * US_PER_S // rate), trigger=trigger, volume_kib=kib),
                Stage(Phase.RESYNC, Act.POOL_REPAIRED, trigger=trigger),
            )
            context.start(
                Procedure(0, ProcedureKind.POOL_REPAIR, pool.id, "", node.id, stages, rate_bps=rate * BITS_PER_KIB)
            )
            return


def _nodes_of(context: EventContext, pool: StoragePool) -> list[NodeState]:
    return [node for node in context.state.nodes if context.plan.design.pool_by_node.get(node.id) is pool]


def _job_of(context: EventContext, node: NodeState) -> tuple[str, int] | None:
    """Return what can be repaired on the node now and its size in KiB, or None."""
    plan, down = context.plan, context.down
    design, designed = plan.design, plan.nodes[node.id]
    members = context.state.quorum.active_members
    if node.in_maintenance or not (node.missed_us or node.unrebuilt) or node.id not in members:
        return None
    if node.id not in nodes_with_pool(design, down) or node.id not in served_nodes(design, down, members):
        return None
    if node.missed_us:
        volumes = design.luns_on(design.pool_by_node[node.id].id)
        rate = sum(rate_kib_s(plan, lun, plan.vms_of_lun[lun.id]) for lun in volumes)
        return StageTag.WRITES, missed_kib(design, designed, rate, absent_us=context.now_us - node.missed_us[0])
    return (StageTag.DRIVE, drive_kib(design, designed)) if can_rebuild(design, down, designed) else None


def _rate_kib_s(context: EventContext, node: NodeState) -> int:
    return repair_kib_s(
        context.plan.design, context.down, context.plan.nodes[node.id], context.state.quorum.active_members
    )


def _record(context: EventContext, pool: StoragePool, narration: Narration, phase: Phase, *, before: str) -> None:
    after = pool_health(context.plan.design, context.state, pool.id)
    context.record(narration, phase=phase, subject=pool.id, before=before, after=after)
