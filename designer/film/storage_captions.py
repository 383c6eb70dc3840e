"""Captions for what only some storage does: arbitration, volume moves, redirected I/O and the repair of a pool."""

from collections.abc import Callable

from designer.base.texts import Message, msg, msg_n
from designer.base.units import duration_text
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.film.topics import Caption, Passage, Topic
from designer.model.design import Design
from designer.storage.lookup import kind_of


def _mediator_missed(_design: Design, _passage: Passage) -> Caption:
    return msg("The arrays go on without the mediator"), msg(
        "If they lose contact now, only the preferred one can continue."
    )


def _io_pause(design: Design, passage: Passage) -> Caption:
    sides = (array for lun in passage.after.io_pauses for array in passage.after.pair(lun).arrays_writable)
    return msg("I/O pauses while the arrays decide which one continues"), msg(
        "{arrays} will serve the volumes. The VMs wait up to {time} for their disks.",
        arrays=tuple(map(design.name_of, dict.fromkeys(sides))),
        time=duration_text(max(step.duration_us for step in passage.steps)),
    )


def _io_resumes(_design: Design, passage: Passage) -> Caption:
    return msg("The I/O pause ends"), passage.steps[0].why


def _volume_pause(_design: Design, passage: Passage) -> Caption:
    return msg("I/O pauses while replication is reversed"), msg(
        "The VMs keep their memory and wait {time} (assumed) for their disks.",
        time=duration_text(max(step.duration_us for step in passage.steps)),
    )


def _volume_switch(design: Design, passage: Passage) -> Caption:
    switch = next((step for step in passage.steps if step.kind is StepKind.VOLUME_OWNER_CHANGED), passage.steps[0])
    return switch.text, new_source_text(design, passage) or switch.why


def new_source_text(design: Design, passage: Passage) -> Message | None:
    """Name the storage that becomes the source of volumes which the nodes replicate; None if none does."""
    pairs = zip(passage.before.pairs, passage.after.pairs, strict=True)
    for old, new in pairs:
        if new.writable not in {None, old.writable} and kind_of(design, design.lun(new.id)).replicates_by_nodes:
            return msg(
                "The copy on {array} is mounted and becomes the source.", array=design.name_of(new.writable or "")
            )
    return None


def separation_caption(design: Design, passage: Passage) -> Caption | None:
    """Tell which of two active arrays continues when replication stops; None for other storage."""
    if any(step.kind is not StepKind.ARRAYS_SEPARATED for step in passage.steps):
        return None
    failed = down_of(passage.after).arrays
    pairs = (passage.after.pair(step.subject) for step in passage.steps)
    sides = (array for pair in pairs for array in pair.arrays_writable if array not in failed)
    serving = tuple(map(design.name_of, dict.fromkeys(sides)))
    if not serving:
        return msg("Replication stops"), msg("No array may continue automatically, so the volumes are offline.")
    return msg("Replication stops"), msg("The arbitration leaves the volumes with {arrays}.", arrays=serving)


def _redirected(design: Design, passage: Passage) -> Caption:
    """Count all VMs whose I/O is redirected by now, as the picture does, and not only those of this passage."""
    subjects = {step.subject for step in passage.steps}
    told = (vm for vm in passage.after.vms if vm.id in subjects or vm.condition is VmCondition.RUNNING)
    redirected = [vm for vm in told if vm.through]
    carriers = dict.fromkeys(vm.through for vm in redirected if vm.through)
    count = len(redirected) or len(subjects)
    return msg_n("The I/O of {n} VM is redirected", "The I/O of {n} VMs is redirected", count), msg(
        "Reads and writes cross the network and reach the volume through {nodes}.",
        nodes=tuple(map(design.name_of, carriers)),
    )


def redirection_text(design: Design, end: ClusterState) -> Message | None:
    """Name the nodes that carry the disk I/O of the VMs that have moved; None if those reach their volumes directly."""
    moved_ids = {moved.vm for moved in end.moved}
    carriers = dict.fromkeys(vm.through for vm in end.vms if vm.id in moved_ids and vm.through)
    if not carriers:
        return None
    return msg("Disk I/O is redirected through {nodes}.", nodes=tuple(map(design.name_of, carriers)))


def _pool(_design: Design, passage: Passage) -> Caption:
    return passage.steps[0].text, passage.steps[0].why


STORAGE_TELLERS: dict[Topic, Callable[[Design, Passage], Caption]] = {
    Topic.MEDIATOR_MISSED: _mediator_missed,
    Topic.IO_PAUSE: _io_pause,
    Topic.IO_RESUMES: _io_resumes,
    Topic.VOLUME_PAUSE: _volume_pause,
    Topic.VOLUME_SWITCH: _volume_switch,
    Topic.REDIRECTED: _redirected,
    Topic.POOL: _pool,
}
