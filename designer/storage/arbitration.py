"""Arbitration between two active-active arrays that have lost contact (docs/storage/active-active.md)."""

from dataclasses import replace
from enum import StrEnum

from designer.base.record import record
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.products import mediator_of, product_for, product_of, switching_of
from designer.model.site import SiteRole
from designer.model.storage.product import Arbitration, Switching
from designer.model.witness import WitnessKind
from designer.topology.down import Down
from designer.topology.links import arrays_connected, connected_sites, has_witness_path


class Ground(StrEnum):
    """Why an array continues, or why none does.

    ``PREFERENCE``: the preferred array needs nobody's consent, or has the mediator's. ``RACE``: both can reach the
    mediator, and the preferred one is assumed to be first. ``MEDIATOR``: only the other array reaches it.
    ``UNCONFIRMED``: the preferred array has failed, and no mediator confirms that. ``DEADLOCK``: the preferred array
    has lost its peer and the mediator at once, so it cannot rule out that the other one has taken over.
    """

    PREFERENCE = "preference"
    RACE = "race"
    MEDIATOR = "mediator"
    UNCONFIRMED = "unconfirmed"
    DEADLOCK = "deadlock"


@record
class Ruling:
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
    """Whether neither array is preferred, which only products whose arrays race allow."""
    if not lun.no_preference or not is_active_active(lun):
        return False
    arbitration = product_for(lun.technology).arbitration
    return arbitration is not None and arbitration.races


def other_side(lun: LunPair, array_id: str) -> str:
    return next((copy.array for copy in lun.copies if copy.array != array_id), array_id)


def arbitrate(design: Design, down: Down, lun: LunPair, preferred: str) -> Ruling:
    """Decide which array continues to serve a LUN that was synchronized until its arrays lost contact.

    An array decides only by what it observes: its peer, the mediator, and what the two agreed while connected.
    """
    rules, other = arbitration_of(design, lun), other_side(lun, preferred)
    asking = () if down.mediator_missed or is_frozen(design) else (preferred, other)
    heard = [array_id for array_id in asking if reaches_mediator(design, down, array_id)]
    if heard == [other]:
        return Ruling(other, Ground.MEDIATOR)
    if preferred in down.arrays:
        return Ruling(preferred, Ground.UNCONFIRMED)
    if heard:
        return Ruling(preferred, Ground.RACE if rules.races and other in heard else Ground.PREFERENCE)
    agreed = down.mediator_missed or not is_mediated(design, Down(), lun)
    return Ruling(preferred, Ground.PREFERENCE) if agreed else Ruling(None, Ground.DEADLOCK)


def reaches_mediator(design: Design, down: Down, array_id: str) -> bool:
    """Whether a working array reaches a working mediator: at its site, by its witness path, or over the LAN."""
    mediator, here = mediator_of(design), design.array(array_id).site
    if mediator is None or down.mediator or array_id in down.arrays or here in down.sites:
        return False
    if design.mediator is None:
        return True  # the setting alone says nothing about paths
    there = mediator_site(design, mediator)
    if there in down.sites or _has_lost_host(design, down, mediator):
        return False
    if there == here or (is_remote(design, there) and has_witness_path(design, down, here)):
        return True
    return there is not None and connected_sites(design, down, here, there)


def mediator_site(design: Design, mediator: Mediator) -> str | None:
    """Return the site of the mediator, or of the VM that hosts it; None for a cloud service."""
    return mediator.site if mediator.hosted_by is None else design.node(design.vm(mediator.hosted_by).node).site


def is_remote(design: Design, site_id: str | None) -> bool:
    """Whether the place is the cloud or a third site, which is where witness paths lead."""
    return site_id is None or design.site(site_id).role is SiteRole.THIRD


def _has_lost_host(design: Design, down: Down, mediator: Mediator) -> bool:
    """Whether the mediator's VM has crashed, or lost its node or storage. It is assumed not to move."""
    if mediator.hosted_by is None:
        return False
    vm = design.vm(mediator.hosted_by)
    no_disk = any(design.lun(lun_id).writable_array in down.arrays for lun_id in vm.luns)
    return vm.id in down.vms or vm.node in down.nodes or no_disk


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
    preferred = None if design.witness is None else design.witness.array
    if preferred is None:
        return ()
    lun = witness_mirror(design)
    if lun is None:
        return (preferred,)
    if arrays_connected(design, down, lun):
        return preferred, other_side(lun, preferred)
    if down.witness_side:
        return tuple(sorted(down.witness_side))
    winner = arbitrate(design, down, lun, preferred).winner
    return () if winner is None else (winner,)


def remembered(design: Design, down: Down) -> Down:
    """Add what the arrays know once they have settled, which decides how they react to the next failure."""
    if design.mediator is None and not design.cluster.metro_witness and witness_mirror(design) is None:
        return down
    joined = next((lun for lun in design.luns if is_active_active(lun) and arrays_connected(design, down, lun)), None)
    missed = down.mediator_missed
    if joined is not None:
        missed = is_mediated(design, Down(), joined) and not is_mediated(design, down, joined)
    sides = witness_arrays(design, down) if witness_mirror(design) is not None else ()
    return replace(down, mediator_missed=missed, witness_side=frozenset(sides if len(sides) == 1 else ()))
