"""The captions of a close-up, which narrates the stages of one migration from its checks to its clean-up."""

from collections.abc import Iterator, Sequence
from enum import Enum, auto

from designer.base.texts import Message, msg
from designer.base.units import duration_text, memory_text
from designer.engine.kernel.state import Phase, ResourceKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.status.facts import FactKind, MoveInProgress
from designer.film.captions.caption import Caption
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.topics import Remark, Topic


class MigrationStage(Enum):
    CHECKS = auto()
    SETUP = auto()
    FIRST_ROUND = auto()
    LATER_ROUNDS = auto()
    PAUSE = auto()
    SAVE = auto()
    SHUT_DOWN = auto()
    OFFLINE = auto()
    OWNER = auto()
    SWAP = auto()
    ONLINE = auto()
    RESTORE = auto()
    BOOT = auto()
    RESUME = auto()
    CLEAN_UP = auto()


_STAGES = {
    StepKind.STATE_CHECKED: MigrationStage.CHECKS,
    StepKind.HOSTS_CHECKED: MigrationStage.CHECKS,
    StepKind.MEMORY_CHECKED: MigrationStage.CHECKS,
    StepKind.STORAGE_CHECKED: MigrationStage.CHECKS,
    StepKind.MIGRATION_SET_UP: MigrationStage.SETUP,
    StepKind.FIRST_ROUND: MigrationStage.FIRST_ROUND,
    StepKind.LATER_ROUND: MigrationStage.LATER_ROUNDS,
    StepKind.FINAL_COPY: MigrationStage.PAUSE,
    StepKind.VM_SAVED: MigrationStage.SAVE,
    StepKind.VM_SHUT_DOWN: MigrationStage.SHUT_DOWN,
    StepKind.RESOURCE_GOING_OFFLINE: MigrationStage.OFFLINE,
    StepKind.RESOURCE_OFFLINE: MigrationStage.OFFLINE,
    StepKind.OWNER_CHANGED: MigrationStage.OWNER,
    StepKind.RESOURCE_GOING_ONLINE: MigrationStage.ONLINE,
    StepKind.RESOURCE_ONLINE: MigrationStage.ONLINE,
    StepKind.VM_RESUMED: MigrationStage.ONLINE,  # the VM is still paused
    StepKind.VM_RESTORED: MigrationStage.RESTORE,
    StepKind.VM_BOOTING: MigrationStage.BOOT,
    StepKind.VM_RUNNING: MigrationStage.RESUME,
    StepKind.CLEANED_UP: MigrationStage.CLEAN_UP,
}


def stage_remarks(episodes: Episodes) -> Iterator[Remark]:
    """Yield a remark at the last step of each stage of a move. A rollback is narrated as any other outage."""
    for move in episodes.all:
        detail = move.fact.detail
        if not isinstance(detail, MoveInProgress) or detail.source == detail.target:
            continue
        last_steps: dict[MigrationStage, int] = {}
        for index in episodes.indices:
            if move.holds_at(index) and (stage := _stage_of(episodes, move, index)) is not None:
                last_steps[stage] = index
        if (
            move.end is not None
            and MigrationStage.CLEAN_UP in last_steps
            and episodes.step(move.end).kind is StepKind.MOVE_COMPLETED
        ):
            last_steps[MigrationStage.CLEAN_UP] = move.end
        for stage, index in last_steps.items():
            yield Remark(Topic.MIGRATION_STAGE, index, move.subject, move, stage)


def _stage_of(episodes: Episodes, move: Episode, index: int) -> MigrationStage | None:
    step = episodes.step(index)
    if step.phase is Phase.ROLE_CHANGE and step.subject in episodes.design.vm(move.subject).luns:
        has_swapped = episodes.state(move.first).pair(step.subject).writable != step.state.pair(step.subject).writable
        return MigrationStage.SWAP if has_swapped else None
    stage = _STAGES.get(step.kind) if step.subject == move.subject else None
    if step.phase is Phase.ROLE_CHANGE and step.kind is StepKind.RESOURCE_GOING_ONLINE:
        return None  # it begins the swap
    if stage is MigrationStage.ONLINE and _has_started(episodes, move, index):
        return None  # the VM's own resource, which belongs to its start
    return stage


def _has_started(episodes: Episodes, move: Episode, index: int) -> bool:
    own = (episodes.step(earlier) for earlier in range(max(move.first, 0), index))
    return any(
        step.kind in {StepKind.VM_RESTORED, StepKind.VM_BOOTING} and step.subject == move.subject for step in own
    )


def stage_caption(episodes: Episodes, remarks: Sequence[Remark]) -> Caption:
    (remark,) = remarks
    design, step, move, stage = episodes.design, episodes.step(remark.step), remark.episode, remark.variant
    assert move is not None
    detail = move.fact.detail
    assert isinstance(detail, MoveInProgress)
    assert isinstance(stage, MigrationStage)
    vm, source, target = map(design.name_of, (move.subject, detail.source, detail.target))
    group = step.state.group_of(move.subject)
    has_enabler = group is not None and group.resource(ResourceKind.ENABLER) is not None
    if stage is MigrationStage.SWAP:
        return _swap_caption(episodes, move, step, has_enabler=has_enabler)
    if stage is MigrationStage.RESUME:
        outage = episodes.ended_at(FactKind.OUTAGE, move.subject, step.time_us)
        title = msg("{vm} runs again, now on {node}", vm=vm, node=target)
        if outage is None:
            return Caption(title)
        return Caption(title, msg("It was unavailable for {time}.", time=duration_text(episodes.outage_us(outage))))
    memory = memory_text(step.state.vm(move.subject).assigned_mib)
    captions = _captions_for_vm(vm, source, target, memory)
    if has_enabler:
        captions |= _WITH_ENABLER
    if not design.vm(move.subject).is_vm:
        captions |= _captions_for_role(vm, source, target, has_enabler=has_enabler)
    return Caption(*captions[stage])


_Captions = dict[MigrationStage, tuple[Message, Message]]
_OFFLINE, _ONLINE = msg("Resources go offline, top down"), msg("Resources come online, bottom up")
_WITH_ENABLER: _Captions = {
    MigrationStage.OFFLINE: (
        _OFFLINE,
        msg("The disk goes offline before the Cluster Enabler resource that it depends on."),
    ),
    MigrationStage.ONLINE: (_ONLINE, msg("The reverse order: Cluster Enabler, disk, configuration, VM.")),
}


def _captions_for_vm(vm: str, source: str, target: str, memory: Message) -> _Captions:
    return {
        MigrationStage.CHECKS: (
            msg("The cluster checks that {vm} can move", vm=vm),
            msg("{node} must be able to run the VM and reach its storage.", node=target),
        ),
        MigrationStage.SETUP: (
            msg("{node} prepares to receive {vm}", node=target, vm=vm),
            msg("It creates a planned VM and reserves {memory} of memory.", memory=memory),
        ),
        MigrationStage.FIRST_ROUND: (
            msg("Memory is copied while {vm} keeps running", vm=vm),
            msg("Round 1 sends all {memory}; meanwhile the VM changes some pages.", memory=memory),
        ),
        MigrationStage.LATER_ROUNDS: (
            msg("Changed pages are sent again"),
            msg("Each round resends the pages that changed during the round before."),
        ),
        MigrationStage.PAUSE: (
            msg("{vm} is paused: the blackout begins", vm=vm),
            msg("The last pages and the CPU state are sent to {node}.", node=target),
        ),
        MigrationStage.SAVE: (
            msg("{vm} stops and its memory is saved", vm=vm),
            msg("The VM is unavailable while {memory} are written to its disk.", memory=memory),
        ),
        MigrationStage.SHUT_DOWN: (
            msg("{vm} shuts down", vm=vm),
            msg("A VM that is not live migrated is unavailable while it moves."),
        ),
        MigrationStage.OFFLINE: (_OFFLINE, msg("Each resource goes offline before those that it depends on.")),
        MigrationStage.OWNER: (
            msg("The resources move to {node}", node=target),
            msg("{source} hands the cluster group of {vm} over to {target}.", source=source, vm=vm, target=target),
        ),
        MigrationStage.ONLINE: (_ONLINE, msg("Each resource follows those that it depends on.")),
        MigrationStage.RESTORE: (
            msg("The memory of {vm} is restored on {node}", vm=vm, node=target),
            msg("The VM is unavailable while {memory} are read from its disk.", memory=memory),
        ),
        MigrationStage.BOOT: (
            msg("{vm} boots on {node}", vm=vm, node=target),
            msg("The guest operating system starts from its disk; what was in memory is gone."),
        ),
        MigrationStage.CLEAN_UP: (
            msg("{node} cleans up", node=source),
            msg("It frees the memory and removes the configuration of {vm}.", vm=vm),
        ),
    }


def _captions_for_role(role: str, source: str, target: str, *, has_enabler: bool) -> _Captions:
    """Return the captions that differ for a role that is no VM."""
    captions = {
        MigrationStage.CHECKS: (
            msg("The cluster checks that {vm} can move", vm=role),
            msg("{node} must be able to run the service and reach its storage.", node=target),
        ),
        MigrationStage.SHUT_DOWN: (
            msg("The service of {vm} stops", vm=role),
            msg("A role that is not live migrated is unavailable while it moves."),
        ),
        MigrationStage.BOOT: (
            msg("The service of {vm} starts on {node}", vm=role, node=target),
            msg("The start is from the data on disk; what was in memory is gone."),
        ),
        MigrationStage.CLEAN_UP: (msg("{node} cleans up", node=source), msg("It frees the memory of {vm}.", vm=role)),
    }
    if has_enabler:
        order = msg("The reverse order: Cluster Enabler, disk, IP address, network name, service.")
        captions[MigrationStage.ONLINE] = (_ONLINE, order)
    return captions


def _swap_caption(episodes: Episodes, move: Episode, step: Step, *, has_enabler: bool) -> Caption:
    old, new = episodes.state(move.first).pair(step.subject), step.state.pair(step.subject)
    array = episodes.design.name_of(new.writable or "")
    if new.source == old.source:
        return Caption(msg("The storage fails over to the other site"), msg("{array} becomes writable.", array=array))
    title = (
        msg("Cluster Enabler swaps the storage roles")
        if has_enabler
        else msg("The direction of replication is reversed")
    )
    return Caption(title, msg("{array} becomes writable, and replication reverses.", array=array))
