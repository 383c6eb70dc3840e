"""Build the stages of each procedure (migration, restart, resync) with the design's assumed durations.

The functions here only plan: they return stages and change no state. A stage acts when it begins, and its duration is
the time until the next one. A disk that takes 2 s to come online is therefore two stages: ``BRING_ONLINE``, which lasts
2 s, and ``REPORT_ONLINE``, which takes no time.

A group's resources come online in the order of ``Chain.upwards``, and go offline in the reverse order. With Cluster
Enabler and no additional resources, that order is Cluster Enabler, Physical Disk, Virtual Machine Configuration,
Virtual Machine.

See docs/model/migration.md, docs/model/timings.md.
"""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.volume import UNILATERAL_TRIGGERS, PairTrigger
from designer.engine.kernel.memory_copy import CopyPlan
from designer.engine.kernel.state import Act, GroupState, Phase, ProcedureKind, ResourceKind, Stage, StageTag
from designer.model.array import ReplicationMode
from designer.model.workload import RestartAction
from designer.resilience.failover.durations import stop_us
from designer.resilience.failover.preemption import saved_state_us
from designer.resilience.failover.resync import saving_us

SWAP_ROLES = (PairTrigger.FAIL_OVER, PairTrigger.SWAP, PairTrigger.SYNCHRONIZED)
RETURN_ROLES = (PairTrigger.RETURN, PairTrigger.SYNCHRONIZED)
Roles = tuple[tuple[str, tuple[PairTrigger, ...]], ...]
"""For each LUN whose R1/R2 roles change: the transitions of its pair, in order."""
SAVING_STAGES = 3
"""How many stages :func:`preemption` has. Those of a restart may follow."""


def checks(plan: Plan) -> tuple[Stage, ...]:
    """Build the checks before a migration, which share the pre-check time."""
    acts = (Act.CHECK_STATE, Act.CHECK_HOSTS, Act.CHECK_MEMORY, Act.CHECK_STORAGE)
    times = _split_evenly(plan.timings.pre_check_ms * US_PER_MS, len(acts))
    return tuple(Stage(Phase.PRE_CHECK, act, time) for act, time in zip(acts, times, strict=True))


def live(plan: Plan, group: GroupState, copy: CopyPlan, roles: Roles, *, target: str) -> tuple[Stage, ...]:
    """Build a live migration after its checks. The role-change phase is omitted if no roles are swapped."""
    return (
        Stage(Phase.SETUP, Act.CONNECT, plan.timings.setup_ms * US_PER_MS),
        *copy_stages(plan, copy, 1),
        *_handover(plan, group, roles, target, is_paused=True),
        Stage(Phase.RESUME, Act.RESUME, plan.timings.resume_ms * US_PER_MS),
        *_completion(plan, group, target),
    )


def copy_stages(plan: Plan, copy: CopyPlan, first: int) -> Iterator[Stage]:
    """Build the pre-copy rounds, numbered from ``first``, and then the last pages and the VM's state."""
    for number, copy_round in enumerate(copy.rounds, start=first):
        yield Stage(Phase.MEMORY, Act.SEND, copy_round.time_us, round=number, volume_kib=copy_round.volume_kib)
    yield Stage(Phase.STOP_AND_COPY, Act.PAUSE, copy.rest.time_us, volume_kib=copy.rest.volume_kib)
    yield Stage(Phase.STOP_AND_COPY, Act.SEND_STATE, plan.timings.final_state_ms * US_PER_MS)


def quick(plan: Plan, group: GroupState, memory_mib: int, roles: Roles, *, target: str) -> tuple[Stage, ...]:
    """Build a quick migration after its checks: save the VM, move its group, and restore the VM."""
    return (
        *_offline_before_vm(plan, group),
        Stage(Phase.OFFLINE, Act.SAVE, saving_us(plan.design, plan.vms[group.vm], memory_mib)),
        Stage(Phase.OFFLINE, Act.SAVED),
        *_handover(plan, group, roles, target, is_paused=False),
        Stage(Phase.ONLINE, Act.RESTORE, _restore_us(plan, memory_mib)),
        Stage(Phase.RESUME, Act.RESUME, plan.timings.resume_ms * US_PER_MS),
        *_completion(plan, group, target),
    )


def planned_move(plan: Plan, group: GroupState, roles: Roles, target: str) -> tuple[Stage, ...]:
    """Build a planned move after its checks: shut the guest down, move its group, and boot the guest."""
    return (
        *_offline_before_vm(plan, group),
        Stage(Phase.OFFLINE, Act.SHUT_DOWN, stop_us(plan.design, plan.vms[group.vm])),
        Stage(Phase.OFFLINE, Act.SWITCHED_OFF),
        *_handover(plan, group, roles, target, is_paused=False),
        Stage(Phase.ONLINE, Act.BOOT, plan.start_us(group.vm)),
        *_completion(plan, group, target),
    )


def _completion(plan: Plan, group: GroupState, target: str) -> tuple[Stage, ...]:
    """Build the end of every move: the VM runs, its remaining resources come online, and the source cleans up."""
    return (
        Stage(Phase.RESUME, Act.RUNNING),
        *_online_after_vm(plan, group, target),
        Stage(Phase.CLEAN_UP, Act.TIDY, plan.timings.clean_up_ms * US_PER_MS),
        Stage(Phase.CLEAN_UP, Act.FINISH),
    )


def _restore_us(plan: Plan, memory_mib: int) -> int:
    return saved_state_us(plan.design, memory_mib)


def roll_back(plan: Plan, group: GroupState, kind: ProcedureKind, *, source: str, memory_mib: int) -> tuple[Stage, ...]:
    """Build the rollback that brings the group back online on its source node."""
    disk_online_us = plan.timings.disk_on_ms * US_PER_MS
    end: tuple[Stage, ...]
    keys = tuple(key for key in _until_vm(plan, group) if kind is ProcedureKind.LIVE or key != ResourceKind.VM)
    chain = _online(plan, group, keys, disk_online_us, phase=Phase.ONLINE, node=source)
    if kind is ProcedureKind.LIVE:
        end = (Stage(Phase.RESUME, Act.RESUME, plan.timings.resume_ms * US_PER_MS),)
    else:
        transfer = _restore_us(plan, memory_mib)
        saved = kind is ProcedureKind.QUICK
        boot = plan.start_us(group.vm)
        end = (Stage(Phase.ONLINE, Act.RESTORE, transfer) if saved else Stage(Phase.ONLINE, Act.BOOT, boot),)
    rest = _online_after_vm(plan, group, source)
    return (*chain, *end, Stage(Phase.RESUME, Act.RUNNING), *rest, Stage(Phase.CLEAN_UP, Act.FINISH))


def restart(  # noqa: PLR0913 - everything a restart consists of
    plan: Plan,
    group: GroupState,
    roles: Roles,
    target: str,
    *,
    wait_us: int,
    boot_wait_us: int,
    saved_mib: int | None = None,
) -> tuple[Stage, ...]:
    """Build a start after a failure: storage role, disk, configuration, boot (docs/model/timings.md).

    ``saved_mib`` is set for a VM in the saved state, which is restored instead of booted.
    """
    start = Stage(Phase.RESTART, Act.BOOT, plan.start_us(group.vm))
    if saved_mib is not None:
        start = Stage(Phase.RESTART, Act.RESTORE, _restore_us(plan, saved_mib))
    stages: list[Stage] = [Stage(Phase.RESTART, Act.WAIT, wait_us)] if wait_us else []
    stages.append(Stage(Phase.ROLE_CHANGE if roles else Phase.RESTART, Act.OWNER, node=target))
    waiting = (Stage(Phase.RESTART, Act.WAIT, boot_wait_us),) if boot_wait_us else ()
    stages += _cold_start(plan, group, roles, target, (*waiting, start))
    return tuple(stages)


def in_place(plan: Plan, group: GroupState, roles: Roles, key: str, *, saved_mib: int | None) -> tuple[Stage, ...]:
    """Build a restart on the same node: RestartDelay, then the failed resource and its dependents."""
    start = Stage(Phase.RESTART, Act.RESTART_GUEST, plan.start_us(group.vm))
    if saved_mib is not None:
        start = Stage(Phase.RESTART, Act.RESTORE, _restore_us(plan, saved_mib))
    delay = plan.chain(group.vm).settings[key].restart_delay_ms * US_PER_MS
    return (
        Stage(Phase.RESTART, Act.WAIT, delay),
        *_cold_start(plan, group, roles, group.owner, (start,), is_mounted=True),
    )


def attempt_ms(plan: Plan, vm_id: str, key: str) -> int:
    """Return the duration of one restart attempt on the same node, including RestartDelay."""
    timings, chain = plan.timings, plan.chain(vm_id)
    built_in_ms = {
        ResourceKind.VM: plan.start_us(vm_id) // US_PER_MS,
        ResourceKind.CONFIGURATION: timings.config_online_ms,
        ResourceKind.DISK: timings.disk_online_ms,
    }
    further = chain.further.get(key)
    online = further.online_ms if further is not None else built_in_ms.get(ResourceKind(key), 0)
    return chain.settings[key].restart_delay_ms + online


def failure_detection(plan: Plan, vm_id: str, key: str) -> tuple[Stage, ...]:
    """Build the detection of a failed resource by the next LooksAlive or IsAlive poll."""
    settings = plan.chain(vm_id).settings[key]
    poll = min(settings.looks_alive_ms, settings.is_alive_ms) * US_PER_MS
    return (
        Stage(Phase.DETECT, Act.WAIT, poll, resource=key, trigger=StageTag.FAULT),
        Stage(Phase.RESTART, Act.FAIL_RESOURCE, resource=key, trigger=StageTag.FAULT),
    )


def leave_node(plan: Plan, group: GroupState, *, saved_mib: int | None) -> tuple[Stage, ...]:
    """Take a group offline for failover, dependents first.

    A running VM is saved (``saved_mib`` of memory); the running service of another role is stopped.
    """
    chain, online = plan.chain(group.vm), group.online
    stages: list[Stage] = []
    for key in chain.downwards:
        if key == ResourceKind.VM and saved_mib is not None and group.vm in plan.roles:
            stopping = stop_us(plan.design, plan.vms[group.vm])
            stages += [Stage(Phase.OFFLINE, Act.SHUT_DOWN, stopping), Stage(Phase.OFFLINE, Act.SWITCHED_OFF)]
        elif key == ResourceKind.VM and saved_mib is not None:
            saving = saving_us(plan.design, plan.vms[group.vm], saved_mib)
            stages += [Stage(Phase.OFFLINE, Act.SAVE, saving), Stage(Phase.OFFLINE, Act.SAVED)]
        elif key in online:
            further = chain.further.get(key)
            stages += _take_offline(key, 0 if further is None else further.offline_ms * US_PER_MS)
    return (*stages, Stage(Phase.OFFLINE, Act.TAKE_DOWN))


def preemption(plan: Plan, memory_mib: int, for_vm: str) -> tuple[Stage, ...]:
    """Save a VM to free its memory for the VM ``for_vm``, and take its group offline."""
    return (
        Stage(Phase.RESTART, Act.PREEMPT, saved_state_us(plan.design, memory_mib), for_vm=for_vm),
        Stage(Phase.RESTART, Act.SAVED),
        Stage(Phase.RESTART, Act.TAKE_DOWN),
    )


def _cold_start(  # noqa: PLR0917 - everything a start consists of
    plan: Plan,
    group: GroupState,
    roles: Roles,
    node: str,
    vm_stages: tuple[Stage, ...],
    *,
    is_mounted: bool = False,
) -> list[Stage]:
    """Bring the group's offline resources online on the node, providers first.

    With a Cluster Enabler, that is: the enabler, which changes the storage ``roles``, then the disk, the configuration
    and the VM, with its ``vm_stages``. A VM on a CSV has neither enabler nor disk. Its roles change first, and its
    configuration waits as long as for a disk, unless the volume ``is_mounted`` already.
    """
    chain = plan.chain(group.vm)
    already_online = group.online if node == group.owner else frozenset()
    role_change = _role_change_after_failure(plan, roles)
    waits_for_mount = not is_mounted and ResourceKind.DISK not in chain.keys
    mount_us = plan.timings.disk_online_ms * US_PER_MS if waits_for_mount else 0

    stages: list[Stage] = []
    if ResourceKind.ENABLER not in chain.keys:
        stages += role_change
    for key in chain.upwards:
        if key in already_online:
            continue
        if key == ResourceKind.ENABLER:
            phase = Phase.ROLE_CHANGE if roles else Phase.RESTART
            stages.append(_resource(phase, key, ResourceTrigger.BRING_ONLINE, node))
            stages += role_change
            stages.append(_resource(Phase.RESTART, key, ResourceTrigger.REPORT_ONLINE, node))
        elif key == ResourceKind.VM:
            stages += [*vm_stages, Stage(Phase.RESTART, Act.RUNNING)]
        else:
            if key == ResourceKind.CONFIGURATION and mount_us:
                stages.append(Stage(Phase.RESTART, Act.WAIT, mount_us))
            stages += _bring_online(Phase.RESTART, key, node, _online_ms(plan, group.vm, key) * US_PER_MS)
    return stages


def _role_change_after_failure(plan: Plan, roles: Roles) -> list[Stage]:
    """Build the change of the storage roles, which has a time of its own if an array must act without its partner."""
    is_unilateral = any(UNILATERAL_TRIGGERS.intersection(triggers) for _, triggers in roles)
    time_ms = plan.timings.takeover_link_down_ms if is_unilateral else plan.timings.takeover_link_up_ms
    return [*_copies_back(plan, roles), *_role_stages(roles, time_ms * US_PER_MS)]


def _online_ms(plan: Plan, vm_id: str, key: str) -> int:
    """Return how long the disk, the configuration or a further resource of the VM's group takes to come online."""
    further = plan.chain(vm_id).further.get(key)
    if further is not None:
        return further.online_ms
    return plan.timings.disk_online_ms if key == ResourceKind.DISK else plan.timings.config_online_ms


def disk_lost(
    plan: Plan, vm_id: str, source: str, lateral: str | None, *, restarts: int, is_vain: bool = True
) -> tuple[Stage, ...]:
    """Build the response to a disk I/O timeout: wait, restart on the same node, try another node on the same array.

    ``restarts`` is the number of restarts still allowed; their time includes the restart delay. A disk that does not
    fail its group over is not tried on another node. If the other node reaches the array, ``is_vain`` is false: that
    attempt is the failover itself, which is planned when it begins.
    """
    timings = plan.timings
    in_place = Stage(Phase.RESTART, Act.RETRY, timings.local_restart_ms * US_PER_MS, node=source)
    stays = plan.group(vm_id) is not None and not _fails_over(plan, vm_id, ResourceKind.DISK)
    lateral_try = Stage(Phase.RESTART, Act.RETRY, timings.lateral_try_ms * US_PER_MS, node=lateral)
    return (
        Stage(Phase.DETECT, Act.WAIT, timings.disk_io_timeout_ms * US_PER_MS, trigger=StageTag.STALL),
        Stage(Phase.RESTART, Act.FAIL_RESOURCE),
        *(in_place for _ in range(restarts)),
        *(() if stays or not is_vain else (lateral_try,)),
        Stage(Phase.RESTART, Act.FINISH),
    )


def enabler_lost(plan: Plan, vm_id: str, source: str, *, restarts: int) -> tuple[Stage, ...]:
    """Build the response to a stopped Cluster Enabler service: failed restarts, resource failure, re-evaluation."""
    enabler = ResourceKind.ENABLER
    return (
        *_service_restarts(plan, vm_id, source, restarts=restarts, trigger=StageTag.POLL),
        Stage(Phase.RESTART, Act.FAIL_RESOURCE, resource=enabler),
        Stage(Phase.RESTART, Act.FINISH, resource=enabler),
    )


def enabler_broken(plan: Plan, vm_id: str, source: str, *, restarts: int) -> tuple[Stage, ...]:
    """Build the failed restarts and the failure of a single faulty Cluster Enabler resource."""
    failed = Stage(Phase.RESTART, Act.FAIL_RESOURCE, resource=ResourceKind.ENABLER, trigger=StageTag.FAULT)
    return (*_service_restarts(plan, vm_id, source, restarts=restarts, trigger=StageTag.FAULT), failed)


def _service_restarts(plan: Plan, vm_id: str, source: str, *, restarts: int, trigger: StageTag) -> tuple[Stage, ...]:
    """Build detection by the next poll and the service restarts, during which the resource stays online."""
    enabler = ResourceKind.ENABLER
    settings = plan.chain(vm_id).settings[enabler]
    poll = min(settings.looks_alive_ms, settings.is_alive_ms) * US_PER_MS
    restart_us = plan.timings.local_restart_ms * US_PER_MS
    service_restart = Stage(Phase.RESTART, Act.MEND, restart_us, resource=enabler, node=source, trigger=trigger)
    return (
        Stage(Phase.DETECT, Act.WAIT, poll, resource=enabler, trigger=trigger),
        *(service_restart for _ in range(restarts)),
    )


def _fails_over(plan: Plan, vm_id: str, key: str) -> bool:
    """Whether a failure of this resource eventually fails its group over; true if the group has no such resource."""
    settings = plan.chain(vm_id).settings.get(key)
    return settings is None or settings.restart_action is RestartAction.FAIL_OVER


def retry(wait_us: int, key: str | None = None) -> tuple[Stage, ...]:
    """Build the wait after which a failed group is re-evaluated. ``key`` is the resource being waited for."""
    return Stage(Phase.RESTART, Act.WAIT, wait_us), Stage(Phase.RESTART, Act.FINISH, resource=key)


def membership(plan: Plan, detect_us: int) -> tuple[Stage, ...]:
    """Build the regroup after a connectivity change. Arbitration is inserted later if the vote count needs it."""
    noticed = (Stage(Phase.DETECT, Act.DETECT, detect_us),) if detect_us else ()
    return (
        *noticed,
        Stage(Phase.REGROUP, Act.REGROUP, plan.timings.regroup_ms * US_PER_MS),
        Stage(Phase.REGROUP, Act.SETTLE),
    )


def resync(pair: str, triggers: Sequence[PairTrigger], copy_us: int) -> tuple[Stage, ...]:
    """Build a resync. The first transition starts the copy, which takes ``copy_us``.

    If the first transition ends the copy instead, the copy is already running and the procedure waits for it.
    """
    first, *rest = (Stage(Phase.RESYNC, Act.PAIR, pair=pair, trigger=trigger.value) for trigger in triggers)
    if triggers[0] is PairTrigger.SYNCHRONIZED:
        return (Stage(Phase.RESYNC, Act.WAIT, copy_us, pair=pair), first, *rest)
    return (replace(first, duration_us=copy_us), *rest)


def _handover(plan: Plan, group: GroupState, roles: Roles, target: str, *, is_paused: bool) -> list[Stage]:
    """Build the handover of a group: offline on the source, a new owner, the R1/R2 swap, and online on the target.

    The resource of a paused VM goes offline and online with the others. That of a VM which is saved or shut down is
    left out, because the caller stops the VM before the handover and starts it afterwards.
    """
    offline_us, online_us = _disk_times(plan, group, lateral=not roles)
    swap_us = plan.timings.role_change_of_ms(len(roles)) * US_PER_MS
    swap = [*_replication_flushes(plan, roles), *_role_stages(roles, swap_us)]
    swap_phase = Phase.ROLE_CHANGE if roles else Phase.ONLINE
    online_order = _until_vm(plan, group)
    if not is_paused:
        online_order = tuple(key for key in online_order if key != ResourceKind.VM)

    stages = _offline(plan, group, offline_us, is_paused=is_paused)
    stages.append(Stage(swap_phase, Act.OWNER, node=target))
    if ResourceKind.ENABLER not in plan.chain(group.vm).keys:
        stages += swap
        stages += _online(plan, group, online_order, online_us, phase=Phase.ONLINE, node=target)
        return stages

    # Cluster Enabler makes the swap while its own resource is coming online.
    enabler_index = online_order.index(ResourceKind.ENABLER)
    before_enabler = online_order[:enabler_index]
    after_enabler = online_order[enabler_index + 1 :]
    stages += _online(plan, group, before_enabler, 0, phase=swap_phase, node=target)
    stages.append(_resource(swap_phase, ResourceKind.ENABLER, ResourceTrigger.BRING_ONLINE, target))
    stages += swap
    stages.append(_resource(Phase.ONLINE, ResourceKind.ENABLER, ResourceTrigger.REPORT_ONLINE, target))
    stages += _online(plan, group, after_enabler, online_us, phase=Phase.ONLINE, node=target)
    return stages


def _replication_flushes(plan: Plan, roles: Roles) -> list[Stage]:
    """Build the stages that flush unreplicated writes before the roles change. Each is timed when it begins.

    These are the backlog of an asynchronous pair (row D12), and writes made to R2 before failback to R1 (D10).
    """
    return [
        Stage(Phase.ROLE_CHANGE, Act.DRAIN, pair=lun)
        for lun, triggers in roles
        if triggers == RETURN_ROLES or (triggers == SWAP_ROLES and plan.luns[lun].mode is ReplicationMode.ASYNC)
    ]


def _copies_back(plan: Plan, roles: Roles) -> list[Stage]:
    """Build the stages of a restart that copy changes back to R1 before a failback.

    An asynchronous copy is used as it is, without a flush of its backlog.
    """
    returning = tuple((lun, triggers) for lun, triggers in roles if triggers == RETURN_ROLES)
    return _replication_flushes(plan, returning)


def _disk_times(plan: Plan, group: GroupState, *, lateral: bool) -> tuple[int, int]:
    """Return how long the group takes to go offline and to come online, in microseconds.

    Both are zero without a disk resource. A ``lateral`` move, which stays on the same array, has a single time that is
    split in half.
    """
    timings = plan.timings
    if group.resource(ResourceKind.DISK) is None:
        return 0, 0
    if lateral:
        off = timings.lateral_disk_ms * US_PER_MS // 2
        return off, timings.lateral_disk_ms * US_PER_MS - off
    return timings.disk_off_ms * US_PER_MS, timings.disk_on_ms * US_PER_MS


def _until_vm(plan: Plan, group: GroupState) -> tuple[str, ...]:
    """Return the resources in online order, up to and including the VM."""
    upwards = plan.chain(group.vm).upwards
    return upwards[: upwards.index(ResourceKind.VM) + 1]


def _offline_before_vm(plan: Plan, group: GroupState) -> list[Stage]:
    """Take the resources that the VM does not depend on offline, before it is saved or shut down."""
    chain, until = plan.chain(group.vm), _until_vm(plan, group)
    keys = [key for key in chain.downwards if key not in until and key in group.online]
    return [stage for key in keys for stage in _take_offline(key, chain.further[key].offline_ms * US_PER_MS)]


def _online_after_vm(plan: Plan, group: GroupState, node: str) -> list[Stage]:
    """Bring the resources that the VM does not depend on online, once it is running."""
    chain, until = plan.chain(group.vm), _until_vm(plan, group)
    keys = [key for key in chain.upwards if key not in until]
    return [
        stage
        for key in keys
        for stage in _bring_online(Phase.CLEAN_UP, key, node, chain.further[key].online_ms * US_PER_MS)
    ]


def _offline(plan: Plan, group: GroupState, total_us: int, *, is_paused: bool) -> list[Stage]:
    """Take a group offline, dependents first. Unless the VM is only paused, skip it and its dependents."""
    chain, until, online = plan.chain(group.vm), _until_vm(plan, group), group.online
    keys = [key for key in chain.downwards if key in online]
    if not is_paused:
        keys = [key for key in keys if key in until and key != ResourceKind.VM]
    built_in = [key for key in keys if key not in chain.further]
    shares = dict(zip(built_in, _split_evenly(total_us, len(built_in)), strict=True))
    return [
        stage
        for key in keys
        for stage in _take_offline(key, shares[key] if key in shares else chain.further[key].offline_ms * US_PER_MS)
    ]


def _take_offline(key: str, time_us: int) -> tuple[Stage, Stage]:
    return (
        _resource(Phase.OFFLINE, key, ResourceTrigger.TAKE_OFFLINE, None, duration_us=time_us),
        _resource(Phase.OFFLINE, key, ResourceTrigger.REPORT_OFFLINE, None),
    )


def _bring_online(phase: Phase, key: str, node: str, time_us: int) -> tuple[Stage, Stage]:
    return (
        _resource(phase, key, ResourceTrigger.BRING_ONLINE, node, duration_us=time_us),
        _resource(phase, key, ResourceTrigger.REPORT_ONLINE, node),
    )


def _online(
    plan: Plan, group: GroupState, keys: Sequence[str], total_us: int, *, phase: Phase, node: str
) -> list[Stage]:
    """Bring resources online, providers first; the enabler takes no share of the time."""
    further = plan.chain(group.vm).further
    timed = [key for key in keys if key not in further and key != ResourceKind.ENABLER]
    shares = dict(zip(timed, _split_evenly(total_us, len(timed)), strict=True))
    return [
        stage
        for key in keys
        for stage in _bring_online(
            phase, key, node, further[key].online_ms * US_PER_MS if key in further else shares.get(key, 0)
        )
    ]


def _split_evenly(total_us: int, count: int) -> list[int]:
    """Split a duration evenly; the last share takes the remainder."""
    if not count:
        return []
    share_us, remainder_us = divmod(total_us, count)
    shares_us = [share_us] * count
    shares_us[-1] += remainder_us
    return shares_us


def _role_stages(roles: Roles, total_us: int) -> list[Stage]:
    """Build the transitions of all pairs in waves: the first transition of every pair, then the second, and so on.

    The waves are evenly spaced, and the last comes after ``total_us``. In a swap of 5 s, all pairs fail over at 0 s,
    are swapped at 2.5 s and are synchronized at 5 s.
    """
    wave_count = max((len(triggers) for _, triggers in roles), default=0)
    if wave_count == 0:
        return []
    if wave_count == 1:
        return [Stage(Phase.ROLE_CHANGE, Act.WAIT, total_us), *_wave(roles, 0)]
    stages = _wave(roles, 0)
    for number, gap_us in enumerate(_split_evenly(total_us, wave_count - 1), start=1):
        # The stages of a wave begin together, so only its last one lasts until the next wave.
        stages[-1] = replace(stages[-1], duration_us=gap_us)
        stages += _wave(roles, number)
    return stages


def _wave(roles: Roles, number: int) -> list[Stage]:
    """Build the transition with this number, from 0, of each pair that has so many."""
    return [
        Stage(Phase.ROLE_CHANGE, Act.PAIR, pair=pair, trigger=triggers[number].value)
        for pair, triggers in roles
        if number < len(triggers)
    ]


def _resource(phase: Phase, key: str, trigger: ResourceTrigger, node: str | None, *, duration_us: int = 0) -> Stage:
    return Stage(phase, Act.RESOURCE, duration_us, resource=key, trigger=trigger.value, node=node)
