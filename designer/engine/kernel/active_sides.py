"""Track which sides of an active-active (metro) pair are writable during a run.

See docs/model/storage.md#decision-table rows D14 to D16.
"""

from collections.abc import Collection

from msgspec.structs import replace

from designer.engine.kernel.compile import Plan
from designer.engine.kernel.state import Access, PairCondition
from designer.infrastructure.storage.arbitration import arbitration_of
from designer.infrastructure.storage.pair import healthy_pair
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import arrays_connected
from designer.model.array import LunPair, PairState
from designer.resilience.cluster.array_race import favoured_array

_NOT_REPLICATING = frozenset({PairState.PARTITIONED, PairState.SUSPENDED})


def with_open_sides(
    plan: Plan, before: PairCondition, after: PairCondition, lost: Down | Collection[str]
) -> PairCondition:
    """Set host access after a transition: both sides while synchronized, otherwise only the winning side.

    The winning side is R1 from then on (S28), or until the copies are in sync where the preference is a setting (S80).
    Other pairs, and those halted by domino mode, are returned unchanged.
    """
    lun, kind = plan.luns[after.id], plan.kinds[after.id]
    if not kind.has_mediator or not after.arrays_writable:
        return after
    if after.state is PairState.SYNCHRONIZED:
        if arbitration_of(plan.design, lun).keeps_preference:
            after = served_by(lun, after, after.preferred or lun.writable_array)
        return replace(after, source_access=Access.READ_WRITE, target_access=Access.READ_WRITE)
    preferred = before.writable or before.source
    if after.state is PairState.FAILED_OVER:
        winner = after.writable or preferred  # an administrator has promoted the suspended side
    elif before.state is PairState.SYNCHRONIZED and after.state in _NOT_REPLICATING:
        down = lost if isinstance(lost, Down) else Down(arrays=frozenset(lost))
        connected = down is lost and arrays_connected(plan.design, down, lun)  # suspended by hand
        if not connected:
            preferred = favoured_array(plan.design, down, lun, preferred)
        sides = kind.writable_stores(plan.design, down, lun, healthy_pair(lun, preferred), replicating=connected)
        if not sides:
            return replace(after, source_access=Access.NOT_READY, target_access=Access.NOT_READY)
        winner = sides[0]
    else:
        return after
    if winner != before.source and not arbitration_of(plan.design, lun).resumes_after_failover:
        after = replace(after, by_hand=True)
    return served_by(lun, after, winner)


def served_by(lun: LunPair, pair: PairCondition, winner: str) -> PairCondition:
    """Return the pair with only this array open to hosts."""
    return replace(
        pair,
        state=PairState.SUSPENDED if pair.state is PairState.FAILED_OVER else pair.state,
        source=winner,
        target=lun.other_store(winner),
        source_access=Access.READ_WRITE,
        target_access=Access.NOT_READY,
        writable=winner,
    )
