"""Active-active pairs, which are writable on both sides.

There is no role swap: hosts use whichever side they reach, and Cluster Enabler is not involved. When the arrays lose
contact, at most one side continues, which prevents split brain (:mod:`designer.topology.mediation`). The preferred side
is the design's writable side.

See docs/model/storage.md#decision-table rows D14 to D16, and docs/storage/active-active.md.
"""

from collections.abc import Collection

from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.resilience.cluster.votes import count_votes, initial_votes
from designer.topology.down import Down
from designer.topology.mediation import Ruling, arbitrate, lacks_preference, other_side
from designer.topology.mediation import is_active_active as is_active_active  # noqa: PLC0414 - also public here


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
        return preferred, other_side(lun, preferred)
    down = lost if isinstance(lost, Down) else Down(arrays=frozenset(lost))
    winner = ruling_on(design, down, lun, preferred).winner
    return () if winner is None else (winner,)


def ruling_on(design: Design, down: Down, lun: LunPair, preferred: str) -> Ruling:
    """Decide which array continues to serve the LUN; without a preference, as in the worse ending of the race."""
    return arbitrate(design, down, lun, favoured_array(design, down, lun, preferred))


def favoured_array(design: Design, down: Down, lun: LunPair, preferred: str) -> str:
    """Return the array that wins a tie: the preferred one or, without a preference, the one that does more harm.

    That is a failed array, or else the one away from the site that keeps quorum when the sites lose contact.
    """
    if not lacks_preference(lun):
        return preferred
    site = site_with_quorum_after_split(design, {design.array(array).site for array in lun.arrays})
    near = next((copy.array for copy in lun.copies if design.array(copy.array).site == site), lun.writable_array)
    return near if near in down.arrays else other_side(lun, near)


def site_with_quorum_after_split(design: Design, sites: set[str]) -> str | None:
    """Return the site that keeps quorum when all links between these sites fail; None if none does."""
    links = {link.id for link in design.network_links if {link.a, link.b} <= sites}
    down = Down(links=frozenset(links | {link.id for link in design.replication_links}))
    living = {design.node(node_id).site for node_id in count_votes(design, initial_votes(design), down).living} & sites
    return living.pop() if len(living) == 1 else None
