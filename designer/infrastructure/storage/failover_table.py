"""The storage failover decision table: whether a group may come online on a side, and what its pair needs first.

Implements rows D1–D17 of docs/model/storage.md#decision-table, which is derived from two documented products (S34,
S35). Rows D14–D16 apply whenever the situation describes an active-active pair (SRDF/Metro, S28).
"""

from enum import StrEnum
from functools import cache

from msgspec import Struct

from designer.base.texts import Message, msg, sentences
from designer.model.array import PairState
from designer.model.policy import FailoverPolicy


class RoleAction(StrEnum):
    """What the Cluster Enabler does with the pair when the group comes online at a node."""

    NONE = "none"
    SWAP = "swap"
    TAKE_OVER = "take-over"
    FAILBACK = "failback"
    WAIT = "wait"
    MANUAL = "manual"
    REFUSE = "refuse"


class DataLoss(StrEnum):
    """The data that an outcome can lose. ``INTERVAL`` is what Hyper-V Replica has not sent yet."""

    NONE = "none"
    SECONDS = "seconds"
    INTERVAL = "interval"
    SINCE_SUSPEND = "since-suspend"
    POSSIBLE = "possible"


LOSS_RANK = {loss: rank for rank, loss in enumerate(DataLoss)}
"""Orders data losses, the least first."""


class CopyAge(StrEnum):
    """How current the passive copy is.

    ``EQUAL``: no write is missing. ``RECENT``: consistent, at most two asynchronous cycles behind. ``OLD``: consistent,
    as of when replication stopped. ``PARTIAL``: in the middle of a resync, and unusable. ``NONE``: the design
    gives replication no path, so no copy has ever been made.
    """

    EQUAL = "equal"
    RECENT = "recent"
    OLD = "old"
    PARTIAL = "partial"
    NONE = "none"


class MetroSide(StrEnum):
    """One side of an active-active pair (S28).

    ``BOTH``: the sides are in sync. ``WINNER``: replication is down, and bias or the witness lets this side continue.
    ``LOSER``: replication is down, and this side has suspended its devices.
    """

    BOTH = "both"
    WINNER = "winner"
    LOSER = "loser"


class FailoverRequest(StrEnum):
    """A planned move by an administrator, or an unplanned failover by the cluster."""

    PLANNED = "planned"
    UNPLANNED = "unplanned"


class Situation(Struct, frozen=True):
    """A pair as seen from the side where the group is to come online, just before the event.

    ``writable_here``: this side is already writable. ``target_is_r1``: this side holds R1. ``replicating``: the link
    and the remote array are up. ``copy``: the age of the passive copy at this instant. ``metro``: the side of an
    active-active pair, None for other pairs. ``swap_fails``: the R1/R2 swap fails, so the newly writable side is not
    replicated.
    """

    writable_here: bool
    target_is_r1: bool
    state: PairState
    replicating: bool
    copy: CopyAge
    metro: MetroSide | None = None
    swap_fails: bool = False


class RoleDecision(Struct, frozen=True):
    """The matching row and its action. For ``MANUAL``, ``would_be`` is the action that an administrator starts."""

    row: str
    action: RoleAction
    data_loss: DataLoss
    why: Message
    would_be: RoleAction | None = None


NO_COPY_ROW = "D17"
NO_COPY = msg("The design has no path for replication, so the other site has no copy of the data.")

_WORKING_STATES = frozenset({PairState.SYNCHRONIZED, PairState.SYNC_IN_PROGRESS, PairState.CONSISTENT})
_RETURNABLE = frozenset({PairState.FAILED_OVER, PairState.R1_UPDATED})
_MAY_BE_IN_SYNC = frozenset(
    {PairState.SYNCHRONIZED, PairState.CONSISTENT, PairState.PARTITIONED, PairState.FAILED_OVER}
)
"""States in which the copies can still be equal when the link fails; Failed Over only until hosts write to R2."""

UNTRUSTED_STATES = frozenset({PairState.MIXED, PairState.INVALID})


@cache  # few distinct inputs, looked up for every LUN after every failure
def decide(
    situation: Situation, request: FailoverRequest, policy: FailoverPolicy, *, alone_by_itself: bool = True
) -> RoleDecision:
    """Look up the decision table's row for this situation, and apply the failover policy.

    ``alone_by_itself`` is whether a copy may be made writable automatically while the other array is unreachable. If
    not, D6 is manual, which is the default in one of the two products (S35).
    """
    if situation.state in UNTRUSTED_STATES:
        return _refuse("D13", msg("The pair is {state}; neither copy is reliable.", state=situation.state.value))
    if situation.metro is not None:
        return _active_on_both_sides(situation.metro)
    if situation.writable_here:
        return _on_writable_side(situation)
    if situation.copy is CopyAge.NONE:
        return _refuse(NO_COPY_ROW, NO_COPY)
    if situation.replicating:
        return _with_link(situation, request, policy)
    return _without_link(situation, request, policy if alone_by_itself else FailoverPolicy.RESTRICT)


def _active_on_both_sides(side: MetroSide) -> RoleDecision:
    """Decide for an active-active pair: a side is either writable or suspended, and roles never change."""
    if side is MetroSide.BOTH:
        return _stay("D14", msg("Both sides are writable and in sync; no storage failover is needed."))
    if side is MetroSide.WINNER:
        return _stay(
            "D15",
            msg("This side continues, by bias or witness; the other side is suspended, so the data is unprotected."),
        )
    return _refuse("D16", msg("This side has suspended I/O because the other side continues: hosts have no access."))


def _on_writable_side(situation: Situation) -> RoleDecision:
    if situation.state in _RETURNABLE:
        return _stay("D9", msg("This side already has the writable copy; no storage failover is needed."))
    if situation.replicating and situation.state in _WORKING_STATES:
        return _stay("D1", msg("No storage failover is needed; replication continues."))
    return _stay(
        "D2", msg("No storage failover is needed, but the pair is not replicating, so the data is unprotected.")
    )


def _with_link(  # noqa: PLR0911 - one return per row
    situation: Situation, request: FailoverRequest, policy: FailoverPolicy
) -> RoleDecision:
    match situation.state:
        case PairState.SYNCHRONIZED | PairState.PARTITIONED if situation.copy is CopyAge.EQUAL:
            row, why = _swap(situation)
            return _by_policy(row, RoleAction.SWAP, DataLoss.NONE, why, request, policy)
        case PairState.SYNC_IN_PROGRESS:
            if request is FailoverRequest.PLANNED:
                return _refuse("D5", msg("The copy is still being synchronized and cannot be used."))
            if policy is FailoverPolicy.RESTRICT:
                return _manual("D5", RoleAction.SWAP, DataLoss.NONE, msg("The copy is still being synchronized."))
            return RoleDecision(
                "D5",
                RoleAction.WAIT,
                DataLoss.NONE,
                msg("The copy is still being synchronized; the failover is retried until that is complete."),
            )
        case PairState.FAILED_OVER | PairState.R1_UPDATED if situation.target_is_r1:
            why = msg(
                "The storage failed over to the other side earlier; its changes are copied back and the original "
                "roles are restored."
            )
            return _by_policy("D10", RoleAction.FAILBACK, DataLoss.NONE, why, request, policy)
        case PairState.R1_UPDATING if situation.target_is_r1:
            if policy is FailoverPolicy.RESTRICT and request is FailoverRequest.UNPLANNED:
                return _manual(
                    "D11", RoleAction.FAILBACK, DataLoss.NONE, msg("The former source is still being updated.")
                )
            return RoleDecision(
                "D11", RoleAction.WAIT, DataLoss.NONE, msg("The former source is still being updated; the group waits.")
            )
        case PairState.CONSISTENT if request is FailoverRequest.PLANNED:
            why = msg(
                "There are no writes during a planned move: data in transit is drained first, then the roles are "
                "swapped."
            )
            return RoleDecision("D12", RoleAction.SWAP, DataLoss.NONE, why)
        case PairState.CONSISTENT:
            why = msg("Asynchronous replication is drained first; data in transit can be lost.")
            return _by_policy("D12", RoleAction.SWAP, DataLoss.SECONDS, why, request, policy)
        case _:
            return _never_automatic(situation, request)


def _swap(situation: Situation) -> tuple[str, Message]:
    if situation.swap_fails:
        return "D4", msg("Both copies are in sync, but the roles cannot be swapped: this side continues unprotected.")
    return "D3", msg("Both copies are in sync and the arrays are connected: the roles are swapped.")


def _without_link(situation: Situation, request: FailoverRequest, policy: FailoverPolicy) -> RoleDecision:
    if situation.copy is CopyAge.EQUAL and situation.state in _MAY_BE_IN_SYNC:
        if request is FailoverRequest.PLANNED:
            return _refuse("D6", msg("The other array cannot be reached: a planned move is cancelled."))
        why = msg(
            "The other array cannot be reached, but the pair was Synchronized until that instant: "
            "this copy is made writable."
        )
        return _by_policy("D6", RoleAction.TAKE_OVER, DataLoss.NONE, why, request, policy)
    if situation.copy is CopyAge.RECENT and situation.state in _MAY_BE_IN_SYNC:
        if request is FailoverRequest.PLANNED:
            return _refuse("D12", msg("The other array cannot be reached: a planned move is cancelled."))
        why = msg(
            "The pair is asynchronous and the other array cannot be reached: this copy is consistent but up to two "
            "cycles behind, so an administrator must accept the data loss."
        )
        return _manual("D12", RoleAction.TAKE_OVER, DataLoss.SECONDS, why)
    return _never_automatic(situation, request)


def _never_automatic(situation: Situation, request: FailoverRequest) -> RoleDecision:
    # Once the side in use is out of reach, the other side of a split pair is a stale copy like any other.
    if situation.state is PairState.SPLIT and situation.replicating:
        return _refuse("D8", msg("The pair is Split: the copies have diverged, and no automatic choice is safe."))
    if situation.copy is CopyAge.PARTIAL:
        return _refuse("D5", msg("The copy was still being synchronized and cannot be used."))
    if request is FailoverRequest.PLANNED:
        return _refuse("D7", msg("The pair stopped replicating earlier: this copy is stale."))
    why = msg(
        "The pair stopped replicating earlier: this copy is stale and is never used automatically (rolling disaster)."
    )
    return _manual("D7", RoleAction.TAKE_OVER, DataLoss.SINCE_SUSPEND, why)


def _by_policy(  # noqa: PLR0917 - one row of the table
    row: str, action: RoleAction, loss: DataLoss, why: Message, request: FailoverRequest, policy: FailoverPolicy
) -> RoleDecision:
    if request is FailoverRequest.UNPLANNED and policy is FailoverPolicy.RESTRICT:
        return _manual(row, action, loss, sentences(why, msg("The cluster leaves that to an administrator.")))
    return RoleDecision(row, action, loss, why)


def _stay(row: str, why: Message) -> RoleDecision:
    return RoleDecision(row, RoleAction.NONE, DataLoss.NONE, why)


def _manual(row: str, action: RoleAction, loss: DataLoss, why: Message) -> RoleDecision:
    return RoleDecision(row, RoleAction.MANUAL, loss, why, would_be=action)


def _refuse(row: str, why: Message) -> RoleDecision:
    return RoleDecision(row, RoleAction.REFUSE, DataLoss.NONE, why)
