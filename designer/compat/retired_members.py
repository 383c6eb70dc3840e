"""Released methods and properties that the program no longer uses. The import hook gives them to their classes."""

from collections.abc import Iterable
from typing import cast

from designer.analysis.availability.logic.bdd import FALSE
from designer.analysis.availability.logic.connectivity import Connectivity
from designer.analysis.availability.logic.frequencies import Passes
from designer.analysis.availability.logic.losses import ArrayPair, ElementStates
from designer.analysis.availability.logic.structure import Structure
from designer.analysis.availability.logic.vm_outcomes import ReplicationCase
from designer.analysis.availability.logic.weighted_bdd import BddTransitions
from designer.analysis.availability.outages import Outages
from designer.compat.retired import Ground
from designer.drawing.diagram import link_cache
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.symbols.display_state import DisplayState
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.node import Node
from designer.model.witness import WitnessKind
from designer.resilience.cluster.condition import Case, Condition
from designer.resilience.cluster.votes import Votes
from designer.storage.arbitration import is_active_active
from designer.topology.links import Links


def gathers(self: Connectivity, company: int, need: int, votes: Votes) -> int:
    return self.has_votes(company, need, votes)


def witness_for(self: Connectivity, company: int) -> int:
    """Return the BDD for "this class's partition reaches the witness"."""
    members = self.reach.partition(company)
    ways = (self.diagram.both(members[node.id], self.access.reaches_witness(node)) for node in self.design.nodes)
    return self.diagram.some(ways)


def witness_disk(self: Connectivity, node: Node) -> int:
    """Return the BDD for "the node reaches a disk witness"."""
    witness = self.design.witness
    return self.access.reaches_witness(node) if witness and witness.kind is WitnessKind.DISK else FALSE


def reaches(self: ElementStates, node: Node, array: str) -> int:
    """Return the BDD for "the node is up and has a host path to the array"."""
    paths = Links(self.design, self.diagram, self.up).host_paths(node)
    return self.diagram.both(self.up("nodes", node.id), paths.get(array, FALSE))


def replicates(self: ElementStates, pair: ArrayPair) -> int:
    """Return the BDD for "both arrays and a link between them are up"."""
    links = (self.up("links", link.id) for link in self.design.replication_links if {link.a, link.b} == pair)
    return self.diagram.every((*(self.up("arrays", array) for array in sorted(pair)), self.diagram.some(links)))


def levels(self: ReplicationCase) -> dict[str, int]:
    """Return every VM's level function, valid where ``here`` holds."""
    shared = self.shared
    functions = {
        vm: root for root, vms in Structure(shared.judge, shared.wiring, shared.diagram, shared).levels for vm in vms
    }
    return {vm.id: functions[vm.id] for vm in shared.judge.vms}


limits_decide = property(lambda case: not case.shared.is_unconstrained)
takes_limits_lightly = property(lambda _: False, doc="Placement limits count in designs of every size.")


def _below(self: Outages) -> Passes:
    """One pass over the conditions of all crossings; only outages on BDDs have it."""
    return cast(BddTransitions, self.transitions).below


below = property(_below)


def stand_ins(self: Outages, vms: Iterable[str]) -> dict[int, int]:
    return self.representatives(vms)


def written_at(self: DisplayState, lun: LunPair) -> frozenset[str | None]:
    """Return the writable arrays: both of a synchronized active-active pair, else one or None."""
    pair = self.pair_of(lun)
    is_two_way = is_active_active(lun) and pair.state is PairState.SYNCHRONIZED
    return lun.arrays if is_two_way else frozenset((pair.writable,))


def ground_in(self: Condition, design: Design) -> Ground:
    """Return the same ground each time for one condition and design."""
    caches: Ground = self.as_case(design).answers.setdefault(Ground, Ground())
    return caches


def _missed_us(self: Case) -> dict[tuple[str, ...], int]:
    """Return the case's cache of heartbeat times, which stays empty unless a caller fills it."""
    cache: dict[tuple[str, ...], int] = self.answers.setdefault(_missed_us, {})
    return cache


missed_us = property(_missed_us)


def wire(self: LinkPainter) -> None:
    link_cache.wire(self)
