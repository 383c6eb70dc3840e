"""The captions of a close-up, which narrates the stages of one migration from its checks to its clean-up.

A title says what happens in everyday words, and is also the step's name in the list. The line below it has the terms.
"""

from collections.abc import Iterator, Sequence
from enum import Enum, auto

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import duration_text, memory_text
from designer.engine.kernel.state import Phase, ResourceKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import Step
from designer.engine.status.facts import FactKind, MoveInProgress
from designer.film.captions.caption import Caption
from designer.film.captions.episodes import Episode, Episodes
from designer.film.captions.topics import Remark, Topic
from designer.film.closeup_stack import resources_of


class MigrationStage(Enum):
    CHECKS = auto()
    SETUP = auto()
    FIRST_ROUND = auto()
    LATER_ROUNDS = auto()
    PAUSE = auto()
    STATE = auto()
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


class StageOfMove(Struct, frozen=True):
    """What one caption narrates. Every ``resource`` that goes offline or comes online has a stage of its own."""

    stage: MigrationStage
    resource: str = ""


_OF_RESOURCES = frozenset({MigrationStage.OFFLINE, MigrationStage.ONLINE})
_STAGES = {
    StepKind.STATE_CHECKED: MigrationStage.CHECKS,
    StepKind.HOSTS_CHECKED: MigrationStage.CHECKS,
    StepKind.MEMORY_CHECKED: MigrationStage.CHECKS,
    StepKind.STORAGE_CHECKED: MigrationStage.CHECKS,
    StepKind.MIGRATION_SET_UP: MigrationStage.SETUP,
    StepKind.FIRST_ROUND: MigrationStage.FIRST_ROUND,
    StepKind.LATER_ROUND: MigrationStage.LATER_ROUNDS,
    StepKind.FINAL_COPY: MigrationStage.PAUSE,
    StepKind.STATE_SENT: MigrationStage.STATE,
    StepKind.VM_SAVED: MigrationStage.SAVE,
    StepKind.VM_SHUT_DOWN: MigrationStage.SHUT_DOWN,
    StepKind.RESOURCE_GOING_OFFLINE: MigrationStage.OFFLINE,
    StepKind.RESOURCE_OFFLINE: MigrationStage.OFFLINE,
    StepKind.OWNER_CHANGED: MigrationStage.OWNER,
    StepKind.RESOURCE_GOING_ONLINE: MigrationStage.ONLINE,
    StepKind.RESOURCE_ONLINE: MigrationStage.ONLINE,
    StepKind.VM_RESTORED: MigrationStage.RESTORE,
    StepKind.VM_BOOTING: MigrationStage.BOOT,
    StepKind.VM_RUNNING: MigrationStage.RESUME,
    StepKind.CLEANED_UP: MigrationStage.CLEAN_UP,
}


def stage_remarks(episodes: Episodes) -> Iterator[Remark]:
    """Yield a remark at the last step of each stage of a move.

    Of a rollback, only the resources are stages. The rest is narrated as any other outage.
    """
    for move in episodes.all:
        detail = move.fact.detail
        if not isinstance(detail, MoveInProgress):
            continue
        is_rollback = detail.source == detail.target
        last_steps: dict[StageOfMove, int] = {}
        for index in filter(move.holds_at, episodes.indices):
            stage = _stage_of(episodes, move, index)
            if stage in _OF_RESOURCES:
                last_steps[StageOfMove(stage, _changed_resource(episodes, move.subject, index))] = index
            elif stage is not None and not is_rollback:
                last_steps[StageOfMove(stage)] = index
        clean_up = StageOfMove(MigrationStage.CLEAN_UP)
        if move.end is not None and clean_up in last_steps and episodes.step(move.end).kind is StepKind.MOVE_COMPLETED:
            last_steps[clean_up] = move.end
        for variant, index in last_steps.items():
            yield Remark(Topic.MIGRATION_STAGE, index, move.subject, move, variant)


def _stage_of(episodes: Episodes, move: Episode, index: int) -> MigrationStage | None:
    step = episodes.step(index)
    if step.phase is Phase.ROLE_CHANGE and step.subject in episodes.design.vm(move.subject).luns:
        has_swapped = episodes.state(move.first).pair(step.subject).writable != step.state.pair(step.subject).writable
        return MigrationStage.SWAP if has_swapped else None
    if step.phase is Phase.ROLE_CHANGE and step.kind is StepKind.RESOURCE_GOING_ONLINE:
        return None  # it begins the swap
    if step.kind is StepKind.BANDWIDTH_CHANGED and step.subject == move.subject:
        # The stage goes on at another bandwidth, so it ends only with this step.
        earlier = (_stage_of(episodes, move, before) for before in range(index - 1, move.first, -1))
        return next(filter(None, earlier), None) if step.phase in {Phase.MEMORY, Phase.STOP_AND_COPY} else None
    return _STAGES.get(step.kind) if step.subject == move.subject else None


def _changed_resource(episodes: Episodes, vm_id: str, index: int) -> str:
    """Return the key of the resource that the step takes offline or brings online."""
    before, after = (episodes.state(shown).group_of(vm_id) for shown in (index - 1, index))
    assert before is not None
    assert after is not None
    return next(
        new.kind for old, new in zip(before.resources, after.resources, strict=True) if old.status != new.status
    )


def stage_caption(episodes: Episodes, remarks: Sequence[Remark]) -> Caption:
    (remark,) = remarks
    design, step, move, variant = episodes.design, episodes.step(remark.step), remark.episode, remark.variant
    assert move is not None
    detail = move.fact.detail
    assert isinstance(detail, MoveInProgress)
    assert isinstance(variant, StageOfMove)
    vm, source, target = map(design.name_of, (move.subject, detail.source, detail.target))
    if variant.stage in _OF_RESOURCES:
        node = source if variant.stage is MigrationStage.OFFLINE else target
        return _resource_caption(episodes, move.subject, variant, node)
    if variant.stage is MigrationStage.SWAP:
        return _swap_caption(episodes, move, step)
    if variant.stage is MigrationStage.RESUME:
        return _resume_caption(episodes, move.subject, step, target)
    if variant.stage is MigrationStage.LATER_ROUNDS:
        count = sum(episodes.step(index).kind is StepKind.LATER_ROUND for index in episodes.indices)
        rounds = msg_n(
            "The changed memory pages are sent in {n} more round.",
            "The changed memory pages are sent in {n} more rounds.",
            count,
        )
        return Caption(msg("Memory that {vm} changed meanwhile is copied again", vm=vm), rounds)
    captions = _captions_for_vm(vm, source, target, memory_text(step.state.vm(move.subject).assigned_mib))
    if not design.vm(move.subject).is_vm:
        captions |= _captions_for_role(vm, source, target)
    return Caption(*captions[variant.stage])


def _resume_caption(episodes: Episodes, vm_id: str, step: Step, target: str) -> Caption:
    vm = episodes.design.name_of(vm_id)
    outage = episodes.ended_at(FactKind.OUTAGE, vm_id, step.time_us)
    length = None
    if outage is not None and not episodes.is_unconverged(outage):
        length = msg("It was unavailable for {time}.", time=duration_text(episodes.outage_us(outage)))
    announcement = None
    if any(earlier.kind is StepKind.VM_RESUMED for earlier in map(episodes.step, episodes.indices)):
        announcement = msg("A gratuitous ARP tells the network where the VM now is.")
    reason = sentences(length, announcement) if length or announcement else None
    return Caption(msg("{vm} runs again, now on {node}", vm=vm, node=target), reason)


def _resource_caption(episodes: Episodes, vm_id: str, variant: StageOfMove, node: str) -> Caption:
    group = episodes.design.group_of(vm_id)
    assert group is not None
    vm = episodes.design.name_of(vm_id)
    name = next(row.name for row in resources_of(episodes.design, group) if row.key == variant.resource)
    titles: dict[str, Message]
    if variant.stage is MigrationStage.ONLINE:
        titles = {
            ResourceKind.ENABLER: msg("The storage is ready for {node}", node=node),
            ResourceKind.DISK: msg("{node} attaches the disk of {vm}", node=node, vm=vm),
            ResourceKind.CONFIGURATION: msg("{node} loads the settings of {vm}", node=node, vm=vm),
            ResourceKind.VM: msg("{node} brings {vm} online", node=node, vm=vm),
        }
        return Caption(
            titles.get(variant.resource) or msg("{node} starts {resource}", node=node, resource=name),
            msg("The resource {resource} comes online on {node}.", resource=name, node=node),
            rule=msg("The resources start in dependency order, the VM last."),
        )
    titles = {
        ResourceKind.VM: msg("{node} takes {vm} offline", node=node, vm=vm),
        ResourceKind.CONFIGURATION: msg("{node} unloads the settings of {vm}", node=node, vm=vm),
        ResourceKind.DISK: msg("{node} detaches the disk of {vm}", node=node, vm=vm),
        ResourceKind.ENABLER: msg("{node} gives up control of the storage", node=node),
    }
    rule = msg("The resources stop in dependency order, the VM first.")
    if variant.resource == ResourceKind.ENABLER:
        rule = msg("This resource controls which array is writable.")
    return Caption(
        titles.get(variant.resource) or msg("{node} stops {resource}", node=node, resource=name),
        msg("The resource {resource} goes offline on {node}.", resource=name, node=node),
        rule=rule,
    )


_Captions = dict[MigrationStage, tuple[Message, Message]]


def _captions_for_vm(vm: str, source: str, target: str, memory: Message) -> _Captions:
    return {
        MigrationStage.CHECKS: (
            msg("The cluster checks that {vm} can move", vm=vm),
            msg("{node} must be able to run the VM and reach its storage.", node=target),
        ),
        MigrationStage.SETUP: (
            msg("{node} makes room for {vm}", node=target, vm=vm),
            msg("Hyper-V creates an empty placeholder VM and reserves {memory} of memory for it.", memory=memory),
        ),
        MigrationStage.FIRST_ROUND: (
            msg("The memory is copied to {node} while {vm} keeps running", node=target, vm=vm),
            msg("The first round of copying (pre-copy) sends all {memory}.", memory=memory),
        ),
        MigrationStage.PAUSE: (
            msg("{vm} pauses, and the rest of its memory is copied", vm=vm),
            msg("In this pause, called the blackout, the last changed memory pages are sent to {node}.", node=target),
        ),
        MigrationStage.STATE: (
            msg("The settings of {vm} are copied too", vm=vm),
            msg("The configuration and the CPU and device state are sent to {node}.", node=target),
        ),
        MigrationStage.SAVE: (
            msg("{vm} stops and its memory is saved", vm=vm),
            msg("The VM is unavailable while {memory} are written to its disk.", memory=memory),
        ),
        MigrationStage.SHUT_DOWN: (
            msg("{vm} shuts down", vm=vm),
            msg("A VM that is not live migrated is unavailable while it moves."),
        ),
        MigrationStage.OWNER: (
            msg("{source} hands {vm} over to {target}", source=source, vm=vm, target=target),
            msg("{node} now owns the VM's cluster group.", node=target),
        ),
        MigrationStage.RESTORE: (
            msg("The memory of {vm} is restored on {node}", vm=vm, node=target),
            msg("The VM is unavailable while {memory} are read from its disk.", memory=memory),
        ),
        MigrationStage.BOOT: (
            msg("{vm} boots on {node}", vm=vm, node=target),
            msg("The guest operating system starts from its disk. What was in memory is gone."),
        ),
        MigrationStage.CLEAN_UP: (
            msg("{node} cleans up", node=source),
            msg("It frees the memory and removes the configuration of {vm}.", vm=vm),
        ),
    }


def _captions_for_role(role: str, source: str, target: str) -> _Captions:
    """Return the captions that differ for a role that is no VM."""
    return {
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


def _swap_caption(episodes: Episodes, move: Episode, step: Step) -> Caption:
    old, new = episodes.state(move.first).pair(step.subject), step.state.pair(step.subject)
    array = episodes.design.name_of(new.writable or "")
    title = msg("{array} takes over the disks of {vm}", array=array, vm=episodes.design.name_of(move.subject))
    if new.source == old.source:
        return Caption(title, msg("The storage fails over, and {array} becomes writable.", array=array))
    group = step.state.group_of(move.subject)
    if group is not None and group.resource(ResourceKind.ENABLER) is not None:
        swap = msg(
            "Cluster Enabler swaps the source (R1) and the copy (R2), so {array} becomes writable and replication "
            "reverses.",
            array=array,
        )
        return Caption(title, swap)
    return Caption(title, msg("{array} becomes writable, and replication reverses.", array=array))
