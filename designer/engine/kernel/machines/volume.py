"""State machine of a replicated pair: SRDF pair states and their transitions (docs/model/storage.md).

MirrorView states map to these: System Fractured is Partitioned, Admin Fractured is Suspended, and promoted without the
other side is Failed Over.
"""

from enum import StrEnum

from designer.engine.kernel.machines.table import StateMachine, each
from designer.model.array import PairState as State


class PairTrigger(StrEnum):
    """Triggers of pair transitions.

    ``SEPARATE``: the arrays lose their connection. ``HALT``: the same in domino mode, which blocks host access to both
    sides. ``SUSPEND``: one side continued alone, or an administrator stopped replication. ``LINE_BACK``: the link is
    restored but replication is not resumed. ``SPLIT``: an administrator makes both sides writable.

    ``FAIL_OVER``: R2 is made writable with the link up. ``SWAP``: the roles are swapped and replication is reversed.
    ``SYNCHRONIZED``: both copies are equal again. ``CAUGHT_UP``: an asynchronous copy is consistent again.

    ``TAKE_OVER``: R2 is made writable without the other array. ``TAKE_OVER_BESIDE``: the same while hosts can still
    write to R1 (split brain). ``TAKE_BACK`` and ``TAKE_BACK_BESIDE``: the same for R1, after R2 became writable but
    before it was written to.

    ``RESUME``: replication resumes. ``UPDATE``: changes on R2 are copied back to R1. ``RETURN``: failback, R1 becomes
    writable again with all of R2's data. ``PROMOTE_TARGET`` and ``PROMOTE_SOURCE``: an administrator promotes the copy
    at R2, or at R1, as it is.
    """

    SEPARATE = "separate"
    HALT = "halt"
    SUSPEND = "suspend"
    LINE_BACK = "line-back"
    SPLIT = "split"
    FAIL_OVER = "fail-over"
    SWAP = "swap"
    SYNCHRONIZED = "synchronized"
    CAUGHT_UP = "caught-up"
    TAKE_OVER = "take-over"
    TAKE_OVER_BESIDE = "take-over-beside"
    TAKE_BACK = "take-back"
    TAKE_BACK_BESIDE = "take-back-beside"
    RESUME = "resume"
    UPDATE = "update"
    RETURN = "return"
    PROMOTE_TARGET = "promote-target"
    PROMOTE_SOURCE = "promote-source"


UNILATERAL_TRIGGERS = frozenset(
    {PairTrigger.TAKE_OVER, PairTrigger.TAKE_OVER_BESIDE, PairTrigger.TAKE_BACK, PairTrigger.TAKE_BACK_BESIDE}
)
"""Transitions that one array makes without contact with the other."""

_T = PairTrigger
_REPLICATING = (State.SYNCHRONIZED, State.CONSISTENT)
_NOT_REPLICATING = (State.PARTITIONED, State.SUSPENDED)
_ON_R2 = (State.FAILED_OVER, State.R1_UPDATING, State.R1_UPDATED)

PAIR = StateMachine(
    name="pair",
    states=tuple(State),
    triggers=tuple(PairTrigger),
    moves={
        **each(_REPLICATING, _T.SEPARATE, State.PARTITIONED),
        **each((State.SYNCHRONIZED, State.SYNC_IN_PROGRESS), _T.HALT, State.PARTITIONED),
        (State.SYNC_IN_PROGRESS, _T.SEPARATE): State.SUSPENDED,
        **each((State.R1_UPDATING, State.R1_UPDATED), _T.SEPARATE, State.FAILED_OVER),
        **each((*_REPLICATING, State.PARTITIONED, State.SYNC_IN_PROGRESS), _T.SUSPEND, State.SUSPENDED),
        (State.PARTITIONED, _T.LINE_BACK): State.SUSPENDED,
        **each((*_REPLICATING, *_NOT_REPLICATING), _T.SPLIT, State.SPLIT),
        **each((*_REPLICATING, State.PARTITIONED), _T.FAIL_OVER, State.FAILED_OVER),
        (State.FAILED_OVER, _T.SWAP): State.SYNC_IN_PROGRESS,
        (State.R1_UPDATED, _T.SWAP): State.SYNC_IN_PROGRESS,
        (State.SYNC_IN_PROGRESS, _T.SYNCHRONIZED): State.SYNCHRONIZED,
        (State.SYNC_IN_PROGRESS, _T.CAUGHT_UP): State.CONSISTENT,
        (State.R1_UPDATING, _T.SYNCHRONIZED): State.R1_UPDATED,
        **each((*_REPLICATING, State.PARTITIONED), _T.TAKE_OVER, State.FAILED_OVER),
        **each((*_REPLICATING, State.PARTITIONED), _T.TAKE_OVER_BESIDE, State.SPLIT),
        (State.FAILED_OVER, _T.TAKE_BACK): State.SUSPENDED,
        (State.FAILED_OVER, _T.TAKE_BACK_BESIDE): State.SPLIT,
        **each(_NOT_REPLICATING, _T.RESUME, State.SYNC_IN_PROGRESS),
        **each((State.FAILED_OVER, State.R1_UPDATED), _T.UPDATE, State.R1_UPDATING),
        **each((State.FAILED_OVER, State.R1_UPDATED), _T.RETURN, State.SYNC_IN_PROGRESS),
        **each((State.SPLIT, *_NOT_REPLICATING), _T.PROMOTE_TARGET, State.FAILED_OVER),
        **each((State.SPLIT, *_NOT_REPLICATING, *_ON_R2), _T.PROMOTE_SOURCE, State.SUSPENDED),
    },
    ignored=frozenset(
        {
            *((state, _T.SEPARATE) for state in (*_NOT_REPLICATING, State.FAILED_OVER, State.SPLIT)),
            *((state, _T.SEPARATE) for state in (State.MIXED, State.INVALID)),
            *((state, _T.SUSPEND) for state in (State.SUSPENDED, State.SPLIT, *_ON_R2)),
            *((state, _T.SUSPEND) for state in (State.MIXED, State.INVALID)),
            (State.SYNCHRONIZED, _T.SYNCHRONIZED),
        }
    ),
)
