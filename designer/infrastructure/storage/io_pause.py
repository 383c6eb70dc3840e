"""The I/O pause while active-active arrays arbitrate, and the texts that explain an arbitration."""

from collections.abc import Iterable

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MS, US_PER_S, seconds_text
from designer.infrastructure.storage.arbitration import Ground, Ruling, arbitration_of, lacks_preference
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import LunPair
from designer.model.defaults.names import mediator_text
from designer.model.design import Design
from designer.model.products import mediator_of, product_of
from designer.model.reference.limits import Standing


def exceeds_disk_timeout(design: Design, pause_us: int) -> bool:
    return pause_us > design.cluster.timings.disk_io_timeout_ms * US_PER_MS


def io_pause_text(design: Design, pause_us: int) -> Message | None:
    """State the pause and where its figure comes from; None without a pause."""
    lun = next((lun for lun in design.luns if kind_of(design, lun).io_pause_us(design, lun) == pause_us), None)
    if lun is None or not pause_us:
        return None
    is_published = arbitration_of(design, lun).io_pause_s.standing is Standing.PUBLISHED
    origin = msg("the vendor's approximate figure") if is_published else msg("an assumed figure")
    return msg(
        "I/O pauses for {time} while the arrays arbitrate ({origin}).",
        time=seconds_text(pause_us / US_PER_S, 1 if pause_us % US_PER_S else 0),
        origin=origin if design.cluster.timings.io_pause_ms is None else msg("the value set for this design"),
    )


def ruling_text(design: Design, lun: LunPair, preferred: str, ruling: Ruling) -> Message:
    """Explain which array continues and why."""
    mediator = mediator_of(design)
    arbiter = mediator_text(arbitration_of(design, lun).mediator if design.mediator is None else design.mediator.name)
    winner = ruling.winner or preferred
    first, second = design.name_of(winner), design.name_of(lun.other_store(winner))
    match ruling.ground:
        case Ground.PREFERENCE | Ground.RACE if lacks_preference(lun):
            return msg(
                "No array is preferred, so either can win the race. The worse ending is shown: {array} continues "
                "alone.",
                array=first,
            )
        case Ground.PREFERENCE:
            return msg("{array} continues alone as the preferred array.", array=first)
        case Ground.RACE:
            return msg(
                "The arrays race to {mediator}; {array} is preferred and assumed to win, but {other} can.",
                mediator=arbiter,
                array=first,
                other=second,
            )
        case Ground.MEDIATOR:
            return msg("{array} continues alone: only it still reaches {mediator}.", array=first, mediator=arbiter)
        case Ground.UNCONFIRMED if mediator is None:
            return msg("{array} suspends I/O: no mediator confirms that {other} has failed.", array=second, other=first)
        case Ground.UNCONFIRMED:
            return msg(
                "{array} suspends I/O: it cannot get {mediator} to confirm that {other} has failed.",
                array=second,
                mediator=arbiter,
                other=first,
            )
        case Ground.DEADLOCK:
            return _deadlock_text(design, lun, arbiter)


def _deadlock_text(design: Design, lun: LunPair, arbiter: Message | str) -> Message:
    arbitration, product = arbitration_of(design, lun), product_of(design, lun).name
    if arbitration.needs_mediator:
        return msg(
            "No array continues: as entered for this design, {product} stops I/O when an array has neither its "
            "peer nor a mediator.",
            product=product,
        )
    if arbitration.waits_for_lost_mediator:
        return msg(
            "No array continues: {product} stops I/O when an array reaches neither its peer nor {mediator}. An "
            "administrator can prevent that by disabling a witness that has failed.",
            product=product,
            mediator=arbiter,
        )
    text = msg(
        "No array continues: {product} stops I/O when an array loses its peer and {mediator} at once.",
        product=product,
        mediator=arbiter,
    )
    return msg("{what} The vendor should confirm this.", what=text)


def crossing_text(design: Design, places: Iterable[tuple[str, str]], serving: dict[str, str]) -> Message | None:
    """Count the VMs whose I/O crosses the link because only one array serves; None if there are none.

    ``places`` are the running VMs with their nodes, and ``serving`` the preferred array of each synchronized LUN.
    """
    sites = {
        lun.id: design.array(serving[lun.id]).site
        for lun in design.luns
        if lun.id in serving and kind_of(design, lun).has_mediator and not arbitration_of(design, lun).serves_both
    }
    count = sites and sum(
        any(lun_id in sites and sites[lun_id] != design.node(node_id).site for lun_id in design.vm(vm_id).luns)
        for vm_id, node_id in places
    )
    if not count:
        return None
    return msg_n(
        "Only one array serves a volume, so the I/O of {n} VM at the other site crosses the inter-site link.",
        "Only one array serves a volume, so the I/O of {n} VMs at the other site crosses the inter-site link.",
        count,
    )
