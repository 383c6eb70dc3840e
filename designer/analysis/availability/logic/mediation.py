"""The arbitration of active-active arrays as BDDs."""

from functools import cached_property

from designer.analysis.availability.logic.bdd import FALSE, TRUE
from designer.analysis.availability.logic.losses import ElementStates
from designer.analysis.availability.logic.site_links import SiteLinks
from designer.model.array import LunPair
from designer.model.products import mediator_of
from designer.resilience.cluster.array_race import favoured_array
from designer.storage.arbitration import (
    is_frozen,
    is_mediated,
    is_remote,
    lacks_preference,
    mediator_site,
    other_side,
    witness_arrays,
    witness_mirror,
)
from designer.topology.down import Down


class Mediation:
    """BDDs for which array continues when two active ones lose contact. Mirrors :mod:`designer.storage.arbitration`."""

    def __init__(self, lost: ElementStates, sites: SiteLinks) -> None:
        self._lost = lost
        self._sites = sites
        self._design = lost.design
        self._diagram = lost.diagram

    def winners(self, lun: LunPair, preferred: str) -> dict[str | None, int]:
        """Return the condition for each possible winner; None stands for a deadlock. They exclude each other."""
        if not lacks_preference(lun):
            return self._winners(lun, preferred)
        favoured = favoured_array(self._design, Down(), lun, preferred)
        other = other_side(lun, favoured)
        usual, failed = self._winners(lun, favoured), self._winners(lun, other)
        works = self._lost.up("arrays", other)
        return {
            winner: self._diagram.choose(works, usual.get(winner, FALSE), failed.get(winner, FALSE))
            for winner in usual | failed
        }

    def _winners(self, lun: LunPair, preferred: str) -> dict[str | None, int]:
        design, diagram, other = self._design, self._diagram, other_side(lun, preferred)
        first, second = (FALSE, FALSE) if is_frozen(design) else (self._reaches(preferred), self._reaches(other))
        overruled, deadlock = diagram.both(second, diagram.negation(first)), FALSE
        if is_mediated(design, Down(), lun):
            deadlock = diagram.both(self._lost.up("arrays", preferred), diagram.negation(diagram.either(first, second)))
        found = {preferred: diagram.negation(diagram.either(overruled, deadlock)), other: overruled, None: deadlock}
        return {winner: when for winner, when in found.items() if when != FALSE}

    @cached_property
    def witness_sides(self) -> dict[str, int]:
        """For each array that can present the witness disk, the condition that it does. Mirrors ``witness_arrays``."""
        design, diagram, lun = self._design, self._diagram, witness_mirror(self._design)
        if design.witness is None or design.witness.array is None:
            return {}
        if lun is None:
            return {design.witness.array: TRUE}
        links = frozenset(link.id for link in design.replication_links if {link.a, link.b} == lun.arrays)
        after_cut, winners = witness_arrays(design, Down(links=links)), self._winners(lun, design.witness.array)
        return {
            array: diagram.choose(
                self._lost.cut(lun.arrays) if links else FALSE,
                TRUE if array in after_cut else FALSE,
                diagram.either(self._lost.replicates(lun.arrays), winners.get(array, FALSE)),
            )
            for array in sorted(lun.arrays)
        }

    def _reaches(self, array_id: str) -> int:
        """Return the BDD for "the array reaches the mediator". Mirrors ``reaches_mediator``."""
        design, diagram, lost = self._design, self._diagram, self._lost
        if mediator_of(design) is None:
            return FALSE
        here, mediator = design.array(array_id).site, design.mediator
        needs = [lost.up("mediator", ""), lost.up("arrays", array_id), lost.up("sites", here)]
        if mediator is None:
            return diagram.every(needs)
        if mediator.hosted_by is not None:
            vm = design.vm(mediator.hosted_by)
            needs += [
                lost.up("nodes", vm.node),
                *(lost.up("arrays", design.lun(one).writable_array) for one in vm.luns),
            ]
        there = mediator_site(design, mediator)
        way = self._sites.witness_path(here) if is_remote(design, there) else FALSE
        if there is not None:
            way = diagram.both(lost.up("sites", there), diagram.either(way, self._sites.connected(here, there)))
        return diagram.every((*needs, way))
