"""Arbitration between two active-active arrays that have lost contact (docs/storage/active-active.md)."""

from collections.abc import Iterator, Mapping
from copy import replace
from enum import StrEnum

from msgspec import Struct

from designer.base.lazy import cached_property
from designer.infrastructure.topology.algebra import BOOLEANS, first_match
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import Links, arrays_connected
from designer.infrastructure.topology.witness_paths import is_remote
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.products import mediator_of, product_for, product_of, switching_of
from designer.model.storage.product import Arbitration, Switching
from designer.model.witness import WitnessKind


class Ground(StrEnum):
    """Why an array continues, or why none does.

    ``PREFERENCE``: the preferred array needs nobody's consent, or has the mediator's. ``RACE``: both can reach the
    mediator, and the preferred one is assumed to be first. ``MEDIATOR``: only the other array reaches it.
    ``UNCONFIRMED``: the preferred array has failed, and no mediator confirms that. ``DEADLOCK``: the preferred array
    has neither its peer nor the mediator, and no earlier agreement rules out that the other one has taken over.
    """

    PREFERENCE = "preference"
    RACE = "race"
    MEDIATOR = "mediator"
    UNCONFIRMED = "unconfirmed"
    DEADLOCK = "deadlock"


class Ruling(Struct, frozen=True):
    """The result of an arbitration. ``winner`` is None in a deadlock, and a failed array if that is unconfirmed."""

    winner: str | None
    ground: Ground

    @property
    def continues(self) -> bool:
        """Whether a working array serves the volume."""
        return self.ground not in {Ground.UNCONFIRMED, Ground.DEADLOCK}


def is_active_active(lun: LunPair) -> bool:
    """Whether the LUN is active-active. Such products replicate only synchronously."""
    return lun.r2 is not None and lun.mode is ReplicationMode.SYNC and switching_of(lun) is Switching.BOTH_ACTIVE


def arbitration_of(design: Design, lun: LunPair) -> Arbitration:
    """Return the arbitration rules of an active-active LUN."""
    arbitration = product_of(design, lun).arbitration
    assert arbitration is not None
    return arbitration


def lacks_preference(lun: LunPair) -> bool:
    """Whether neither array is preferred, which only some products allow."""
    if not lun.no_preference or not is_active_active(lun):
        return False
    arbitration = product_for(lun.technology).arbitration
    return arbitration is not None and arbitration.may_lack_preference


class Mediation[Truth]:
    """What active-active arrays decide, in the algebra of ``links``.

    ``missed`` and ``witness_side`` are what they remember from before, as in :class:`Down`.
    """

    def __init__(self, links: Links[Truth], witness_side: Mapping[str, Truth], *, missed: bool = False) -> None:
        self._links = links
        self._design, self._logic, self._up = links.design, links.logic, links.up
        self._witness_side = witness_side
        self._missed = missed

    def rulings(self, lun: LunPair, preferred: str) -> Iterator[tuple[Ruling, Truth]]:
        """Yield the rules for a synchronized LUN whose arrays lose contact. The first that holds decides.

        An array decides only by what it observes: its peer, the mediator, and what the two agreed while connected.
        """
        design, logic, other = self._design, self._logic, lun.other_store(preferred)
        arbitration = arbitration_of(design, lun)
        has_fallen_back = self._missed and arbitration.falls_back_to_preference
        can_ask = not has_fallen_back and not is_frozen(design)
        heard, other_heard = (self.reaches_mediator(array) if can_ask else logic.false for array in (preferred, other))
        yield Ruling(other, Ground.MEDIATOR), logic.both(other_heard, logic.negation(heard))
        yield Ruling(preferred, Ground.UNCONFIRMED), logic.negation(self._up("arrays", preferred))
        if arbitration.races:
            yield Ruling(preferred, Ground.RACE), logic.both(heard, other_heard)
        yield Ruling(preferred, Ground.PREFERENCE), heard
        agreed = has_fallen_back or not (arbitration.needs_mediator or is_mediated(design, Down(), lun))
        yield (Ruling(preferred, Ground.PREFERENCE) if agreed else Ruling(None, Ground.DEADLOCK)), logic.true

    def winners(self, lun: LunPair, preferred: str) -> dict[str | None, Truth]:
        """Return when each array wins the arbitration; None stands for a deadlock."""
        return first_match(self._logic, ((ruling.winner, holds) for ruling, holds in self.rulings(lun, preferred)))

    def reaches_mediator(self, array_id: str) -> Truth:
        """Whether a working array reaches a working mediator: by its witness path, or over the LAN."""
        design, logic, up = self._design, self._logic, self._up
        if mediator_of(design) is None:
            return logic.false
        here = design.array(array_id).site
        needs = [up("mediator"), up("arrays", array_id), up("sites", here)]
        if design.mediator is not None:  # the setting alone says nothing about paths
            needs += [self._has_host(design.mediator), self._leads_to(here, mediator_site(design, design.mediator))]
        return logic.every(needs)

    def _has_host(self, mediator: Mediator) -> Truth:
        """Whether the mediator's VM, if it is one, has kept its node and storage. It is assumed not to move."""
        if mediator.hosted_by is None:
            return self._logic.true
        vm = self._design.vm(mediator.hosted_by)
        disks = (self._up("arrays", self._design.lun(lun_id).writable_array) for lun_id in vm.luns)
        return self._logic.every((self._up("vms", vm.id), self._up("nodes", vm.node), *disks))

    def _leads_to(self, here: str, there: str | None) -> Truth:
        logic, links = self._logic, self._links
        path = links.has_witness_path(here) if is_remote(self._design, there) else logic.false
        if there is None:
            return path
        return logic.both(links.is_online(there), logic.either(path, links.sites_connected(here, there)))

    @cached_property
    def witness_arrays(self) -> dict[str, Truth]:
        """Whether each array presents the witness disk, though it may have failed.

        Both present a mirrored disk while they are connected. After that it is the side that they remember, or else the
        winner of the arbitration.
        """
        logic, witness, lun = self._logic, self._design.witness, witness_mirror(self._design)
        if witness is None or witness.array is None:
            return {}
        if lun is None:
            return {witness.array: logic.true}
        connected, winners = self._links.arrays_connected(lun), self.winners(lun, witness.array)
        undecided = logic.negation(logic.some(self._witness_side.values()))
        return {
            array: logic.some((
                connected,
                self._witness_side.get(array, logic.false),
                logic.both(undecided, winners.get(array, logic.false)),
            ))
            for array in (witness.array, lun.other_store(witness.array))
        }  # fmt: skip


def mediation_in(design: Design, down: Down) -> Mediation[bool]:
    """Return the arrays' decisions for one set of failures."""
    links = Links(design, BOOLEANS, down.is_up)
    return Mediation(links, dict.fromkeys(down.witness_side, True), missed=down.mediator_missed)


def arbitrate(design: Design, down: Down, lun: LunPair, preferred: str) -> Ruling:
    """Decide which array continues to serve a LUN that was synchronized until its arrays lost contact."""
    return next(ruling for ruling, holds in mediation_in(design, down).rulings(lun, preferred) if holds)


def reaches_mediator(design: Design, down: Down, array_id: str) -> bool:
    """:meth:`Mediation.reaches_mediator` for one set of failures."""
    return mediation_in(design, down).reaches_mediator(array_id)


def mediator_site(design: Design, mediator: Mediator) -> str | None:
    """Return the site of the mediator, or of the VM that hosts it; None for a cloud service."""
    return mediator.site if mediator.hosted_by is None else design.node(design.vm(mediator.hosted_by).node).site


def is_frozen(design: Design) -> bool:
    """Whether the mediator runs on the storage that it arbitrates, whose I/O stops just when it is asked."""
    host = None if design.mediator is None else design.mediator.hosted_by
    return host is not None and any(is_active_active(design.lun(lun_id)) for lun_id in design.vm(host).luns)


def is_mediated(design: Design, down: Down, lun: LunPair) -> bool:
    """Whether either array of the LUN reaches the mediator."""
    return any(reaches_mediator(design, down, copy.array) for copy in lun.copies)


def witness_mirror(design: Design) -> LunPair | None:
    """Return a LUN whose arrays also mirror the witness disk; None if the disk is not mirrored or cannot be."""
    witness = design.witness
    if witness is None or not witness.mirrored or witness.kind is not WitnessKind.DISK:
        return None
    return mirror_on(design, witness.array)


def mirror_on(design: Design, array_id: str | None) -> LunPair | None:
    """Return the first active-active LUN with a copy on the array, or None."""
    mirrors = (lun for lun in design.luns if is_active_active(lun))
    return next((lun for lun in mirrors if any(copy.array == array_id for copy in lun.copies)), None)


def witness_arrays(design: Design, down: Down) -> tuple[str, ...]:
    """Return the arrays that present the witness disk. They may have failed."""
    return tuple(array for array, presents in mediation_in(design, down).witness_arrays.items() if presents)


def remembered(design: Design, down: Down) -> Down:
    """Add what the arrays know once they have settled, which decides how they react to the next failure."""
    if design.mediator is None and not design.cluster.metro_witness and witness_mirror(design) is None:
        return down
    representatives = map(design.lun, design.classes.luns.members)
    agreeing = (
        lun for lun in representatives if is_active_active(lun) and arbitration_of(design, lun).falls_back_to_preference
    )
    joined = next((lun for lun in agreeing if arrays_connected(design, down, lun)), None)
    missed = down.mediator_missed
    if joined is not None:
        missed = is_mediated(design, Down(), joined) and not is_mediated(design, down, joined)
    sides = witness_arrays(design, down) if witness_mirror(design) is not None else ()
    return replace(down, mediator_missed=missed, witness_side=frozenset(sides if len(sides) == 1 else ()))
