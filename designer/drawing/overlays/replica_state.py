"""The display state of Hyper-V Replica in a simulation."""

from collections.abc import Iterable

from designer.base.texts import msg, msg_n
from designer.base.units import duration_text
from designer.drawing.symbols.display_state import ReplicaArrow
from designer.engine.kernel.state import REPLICA, ReplicaState, ReplicaStatus
from designer.engine.kernel.timeline import Interval
from designer.engine.narration.replica import backlog_text


def replica_arrow(replica: ReplicaState | None, intervals: Iterable[Interval] = ()) -> ReplicaArrow:
    """Return the arrow, with the backlog as far as it has grown or shrunk."""
    if replica is None:
        return ReplicaArrow()
    status, (first_mb, last_mb) = replica.status, replica.backlog_mb
    if status is ReplicaStatus.FAILED_OVER:
        lost_us = replica.most_lost_us
        lost = msg("data lost") if lost_us is None else msg("up to {time} lost", time=duration_text(lost_us))
        return ReplicaArrow(is_flowing=False, note=lost)
    if replica.behind:
        share = next((interval.fraction for interval in intervals if interval.subject == REPLICA), 0.0)
        note = msg("{size} behind", size=backlog_text((first_mb + share * (last_mb - first_mb)) / 1000))
        return ReplicaArrow(status is not ReplicaStatus.BEHIND, status is ReplicaStatus.REVERSED, note)
    if status is ReplicaStatus.RESYNC_DUE:
        return ReplicaArrow(note=msg_n("{n} unprotected", "{n} unprotected", len(replica.resync_due)))
    return ReplicaArrow(status is not ReplicaStatus.STOPPED, status is ReplicaStatus.REVERSED)
