"""The live migration on one page: what it means for the VM, and a frame for each stage."""

from collections.abc import Mapping

from msgspec import Struct

from designer.base.replace import replace
from designer.base.texts import Message, msg, msg_in, msg_n, sentences
from designer.base.units import duration_text, memory_text
from designer.drawing.diagram.sketch import Label, MigrationMoment, migration_sketch
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import Timeline
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.report.content import Paragraph, Storyboard, StoryFrame
from designer.report.evidence import AnalysedDesign
from designer.report.sections.story.headlines import as_sentence, migration_headline
from designer.report.terms import PHASE

_ABREAST = 3
_RUNNING = Label(msg_in("VM in a sketch", "VM runs"), Role.ONLINE)
_PAUSED = Label(msg_in("VM in a sketch", "VM paused"), Role.FAILED)
_PLANNED = Label(msg_in("VM in a sketch", "planned VM"))
_WRITABLE = Label(msg_in("disk in a sketch", "writable"), Role.REPLICATION)
_REPLICA = Label(msg_in("disk in a sketch", "replica"))


class _Stage(Struct, frozen=True):
    """Consecutive phases that share a frame, and the VM at the source and the target meanwhile."""

    phases: tuple[Phase, ...]
    title: Message
    text: Message | None
    vm: tuple[Label | None, Label | None]


_STAGES = (
    _Stage(
        (Phase.PRE_CHECK, Phase.SETUP),
        PHASE[Phase.SETUP],
        msg("The target node is checked and reserves the memory."),
        (_RUNNING, _PLANNED),
    ),
    _Stage((Phase.MEMORY,), PHASE[Phase.MEMORY], None, (_RUNNING, _PLANNED)),
    _Stage(
        (Phase.STOP_AND_COPY, Phase.OFFLINE),
        PHASE[Phase.STOP_AND_COPY],
        msg("The last changed pages and the CPU state follow."),
        (_PAUSED, _PLANNED),
    ),
    _Stage(
        (Phase.ROLE_CHANGE,),
        PHASE[Phase.ROLE_CHANGE],
        msg("The replica becomes writable, and replication is reversed."),
        (None, _PAUSED),
    ),
    _Stage(
        (Phase.ONLINE, Phase.RESUME),
        PHASE[Phase.RESUME],
        msg("The VM comes online, and the switches learn where it is."),
        (None, _PAUSED),
    ),
    _Stage((Phase.CLEAN_UP,), PHASE[Phase.CLEAN_UP], msg("The source node frees the memory."), (None, _RUNNING)),
)


def storyboard_blocks(
    variant: AnalysedDesign, timeline: Timeline, times_us: Mapping[Phase, int], lettering: Lettering
) -> tuple[Paragraph, Storyboard]:
    """Describe the typical migration, which has completed. ``times_us`` holds the duration of each of its phases."""
    design = variant.design
    migration = timeline.actions[0].action
    vm = design.vm(migration.target)
    nodes = design.node(vm.node), design.node(migration.to or "")
    moment = _storage_at_start(design, vm, nodes)
    frames: list[StoryFrame] = []
    for stage in _STAGES:
        if times_us.keys().isdisjoint(stage.phases):
            continue
        if Phase.ROLE_CHANGE in stage.phases:
            moment = replace(moment, storage=(_REPLICA, _WRITABLE), mirrored_to=(0,))
        is_copying = not {Phase.MEMORY, Phase.STOP_AND_COPY}.isdisjoint(stage.phases)
        scene = migration_sketch(design, nodes, replace(moment, vm=stage.vm, is_copying=is_copying), lettering)
        time = duration_text(sum(times_us.get(phase, 0) for phase in stage.phases))
        frames.append(
            StoryFrame(len(frames) + 1, scene, stage.title, time, (stage.text or _memory_text(timeline),), "")
        )
    caption = msg("Live migration of {vm}, with estimated times", vm=vm.name)
    lead = sentences(
        as_sentence(migration_headline(variant)),
        msg(
            "For example, {vm} moves from {source} to {target} in {total}.",
            vm=vm.name,
            source=nodes[0].name,
            target=nodes[1].name,
            total=duration_text(timeline.total_us),
        ),
        _storage_text(moment, is_switched=Phase.ROLE_CHANGE in times_us),
        msg("The pause is too long for its open connections.") if vm.id in timeline.dropped_sessions else None,
    )
    return Paragraph(lead, name="conclusion"), Storyboard(caption, caption, tuple(frames), _ABREAST, name="storyboard")


def _memory_text(timeline: Timeline) -> Message:
    return msg_n(
        "{sent} is sent in {n} round.",
        "{sent} is sent in {n} rounds, because pages keep changing.",
        len(timeline.rounds),
        sent=memory_text(round(timeline.data_sent_mib)),
    )


def _storage_at_start(design: Design, vm: VirtualMachine, nodes: tuple[Node, Node]) -> MigrationMoment:
    """Show the VM's first volume."""
    if not vm.luns:
        return MigrationMoment((None, None), ())
    lun = design.lun(vm.luns[0])
    kind = kind_of(design, lun)
    if kind.spans_racks:
        return MigrationMoment((None, None), (Label(lun.name, Role.REPLICATION),))
    sites = {array.id: array.site for array in design.arrays} | {pool.id: pool.site for pool in design.pools}
    source = lun.writable or lun.r1.array
    copies = {
        sites.get(copy.array): _REPLICA if kind.has_one_source and copy.array != source else _WRITABLE
        for copy in lun.copies
    }
    storage = tuple(copies.get(node.site) for node in nodes)
    mirrored_to = tuple(side for side in (0, 1) if all(storage) and storage[1 - side] == _WRITABLE)
    return MigrationMoment((None, None), storage, mirrored_to)


def _storage_text(end: MigrationMoment, *, is_switched: bool) -> Message | None:
    if is_switched:
        return msg("Its disk is switched to the other site during the pause.")
    if not end.storage:
        return None
    if end.storage[-1] in {_REPLICA, None}:
        return msg("Its volume stays at the first site, so its disk traffic then crosses the link between the sites.")
    return msg("The target node can already write to its volume, so only memory moves.")
