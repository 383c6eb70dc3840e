"""Read from the run of a live migration what its chart shows: the pause, and what happens within it."""

from collections.abc import Sequence

from designer.base.texts import Message, msg
from designer.drawing.charts.migration_chart import ChartHost, MigrationChart, Period, ResourceRow, StorageRow
from designer.drawing.symbols.site import ROLE_OF
from designer.engine.kernel.state import Phase, ResourceKind, ResourceStatus
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step, Timeline
from designer.model.design import Design
from designer.model.node import Node
from designer.resilience.failover.options import has_enabler

_SHORT_NAMES: dict[str, str] = {ResourceKind.CONFIGURATION: "VM Configuration"}


def migration_times(design: Design, timeline: Timeline) -> MigrationChart | None:
    """Return None unless a Cluster Enabler switches the VM's storage during the pause.

    The run must have this completed migration as its only action.
    """
    move = timeline.actions[0].action
    vm = design.vm(move.target)
    group = design.group_of(vm.id)
    if group is None or not has_enabler(design, group) or not timeline.blackout_us:
        return None
    source, target = design.node(vm.node), design.node(move.to or "")
    pause = next(outage for outage in timeline.ended_outages if outage.vm == vm.id)
    pause_us = pause.end_us - pause.start_us
    steps = [step for step in timeline.steps if pause.start_us <= step.time_us <= pause.end_us]
    storage = _switched_storage(design, steps)
    if storage is None:
        return None
    return MigrationChart(
        source=_host(design, source),
        target=_host(design, target),
        total_us=timeline.total_us,
        pause_start_us=pause.start_us,
        pause_us=pause_us,
        resources=_resources(timeline, vm.id, steps),
        storage=storage,
    )


def _host(design: Design, node: Node) -> ChartHost:
    return ChartHost(node.name, ROLE_OF[design.site(node.site).role])


def _resources(timeline: Timeline, vm_id: str, steps: Sequence[Step]) -> tuple[ResourceRow, ...]:
    """List the group's resources in the order in which they go offline during these steps of the pause."""
    start_us, end_us = steps[0].time_us, steps[-1].time_us
    offline_at: dict[str, int] = {}
    online_at: dict[str, int] = {}
    for step in steps:
        group = step.state.group_of(vm_id)
        assert group is not None
        for resource in group.resources:
            if resource.status is ResourceStatus.OFFLINE:
                offline_at.setdefault(resource.kind, step.time_us)
            elif resource.status is ResourceStatus.ONLINE and resource.kind in offline_at:
                online_at.setdefault(resource.kind, step.time_us)

    rows = []
    for key, offline_us in offline_at.items():
        name = _SHORT_NAMES.get(key) or timeline.resource_name(vm_id, key)
        online_us = online_at.get(key, end_us)  # one that the VM does not need follows after the pause
        rows.append(ResourceRow(str(key), name, offline_us - start_us, online_us - start_us))
    return tuple(rows)


def _switched_storage(design: Design, steps: Sequence[Step]) -> StorageRow | None:
    """Return the change of the storage's roles during these steps of the pause, if there is one."""
    lun_ids = {lun.id for lun in design.luns}
    changes = [step for step in steps if step.phase is Phase.ROLE_CHANGE and step.subject in lun_ids]
    if not changes:
        return None
    last = changes[-1]
    writable = design.name_of(next(pair.writable for pair in last.state.pairs if pair.id == last.subject) or "")
    labels: tuple[Message, ...] = (msg("{storage} takes over", storage=writable), msg("the copies swap roles"))
    if any(step.kind is StepKind.REPLICATION_REVERSED for step in changes):
        labels = (msg("{storage} takes over; the mirror reverses", storage=writable), *labels)
    start_us = steps[0].time_us
    period = Period(changes[0].time_us - start_us, last.end_us - start_us, labels)
    return StorageRow(msg("Arrays"), period)
