"""Active-active pairs, which are writable on both sides.

There is no role swap: hosts use whichever side they reach, and Cluster Enabler is not involved. When the arrays lose
contact, at most one side continues, which prevents split brain (:mod:`designer.storage.arbitration`). The preferred
side is the design's writable side.

See docs/model/storage.md#decision-table rows D14 to D16, and docs/storage/active-active.md.
"""

from collections.abc import Collection

from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.storage.arbitration import arbitrate
from designer.storage.arbitration import is_active_active as is_active_active  # noqa: PLC0414 - also public here
from designer.topology.down import Down


def open_sides(  # noqa: PLR0917 - the result depends on all of them
    design: Design, lun: LunPair, state: PairState, preferred: str, lost: Down | Collection[str], *, replicating: bool
) -> tuple[str, ...]:
    """Return the arrays on which the LUN is writable, the preferred one first. ``lost`` is what is down, or its arrays.

    Both are writable while synchronized, and after that the winner of the arbitration, if there is one. The array
    returned may have failed: then no side continues automatically.
    """
    if state is not PairState.SYNCHRONIZED or not is_active_active(lun):
        return (preferred,)
    if replicating:
        return preferred, lun.other_store(preferred)
    down = lost if isinstance(lost, Down) else Down(arrays=frozenset(lost))
    winner = arbitrate(design, down, lun, preferred).winner
    return () if winner is None else (winner,)
