"""Step explanations for moving a Cluster Shared Volume to another owner (Move-ClusterSharedVolume)."""

from designer.base.texts import Message, msg
from designer.base.units import US_PER_S, seconds_text
from designer.engine.kernel.event_context import Narration
from designer.engine.kernel.step_kind import StepKind

_SOURCE = "docs/storage/storage-replica.md; S56, S68"


def explain_request(volumes: tuple[str, ...], node: str, *, reverses: bool) -> Narration:
    why = msg("{node} reaches the writable copy, so only the owner changes.", node=node)
    if reverses:
        why = msg("{node} reaches only the other copy, so replication must be reversed.", node=node)
    return Narration(
        msg("{volumes}: a move to {node} is requested", volumes=volumes, node=node),
        why,
        msg("The volume would stay with its current owner."),
        _SOURCE,
        StepKind.VOLUME_MOVE_REQUESTED,
    )


def explain_io_pause(volumes: tuple[str, ...], pause_us: int) -> Narration:
    return Narration(
        msg(
            "{volumes}: I/O pauses for {time} (assumed) while replication is reversed",
            volumes=volumes,
            time=seconds_text(pause_us / US_PER_S, 1),
        ),
        msg("Only one copy can be mounted at a time. A running VM keeps its memory and waits for its disk."),
        msg("Writes made during the change would reach only one copy."),
        "docs/storage/storage-replica.md; assumed",
        StepKind.VOLUME_PAUSED,
    )


def explain_io_resumption(volumes: tuple[str, ...]) -> Narration:
    return Narration(
        msg("The I/O pause of {volumes} ends", volumes=volumes),
        msg("I/O is held only until the move of a volume has ended."),
        msg("The VMs would wait until their I/O times out."),
        _SOURCE,
        StepKind.VOLUME_RESUMED,
    )


def explain_new_owner(volume: str, node: str) -> Narration:
    return Narration(
        msg("{node} now owns {volume}", node=node, volume=volume),
        msg("The owner coordinates the volume's metadata and serves servers that use redirected access."),
        msg("The volume would stay with its current owner."),
        _SOURCE,
        StepKind.VOLUME_OWNER_CHANGED,
    )


def explain_not_moved(volumes: tuple[str, ...], reason: Message) -> Narration:
    return Narration(
        msg("{volumes}: not moved, because {reason}", volumes=volumes, reason=reason),
        msg("A planned move must not lose data or leave a VM without its disk."),
        msg("The volume would change its owner."),
        _SOURCE,
        StepKind.VOLUME_MOVE_REFUSED,
    )
