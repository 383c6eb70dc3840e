"""The values in the document's key facts about storage."""

from collections.abc import Iterator

from designer.base.texts import Message, as_message, msg, msg_n, sentences, with_aside, with_full_stop
from designer.base.units import (
    US_PER_MS,
    US_PER_S,
    gib_text,
)
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.model.array import LunPair
from designer.model.defaults.names import at_site_text
from designer.model.design import Design
from designer.model.pool import StoragePool
from designer.model.products import mediator_of
from designer.model.reference.limits import Limit, Standing
from designer.model.storage.product import Arbitration
from designer.report.citations import citations
from designer.report.content import Text
from designer.resilience.evaluation.name_lists import named

Fact = tuple[Text, Text]


def io_pause(design: Design, arbitration: Arbitration) -> Limit[int]:
    """Return the I/O pause in microseconds: the design's own value, or else the product's."""
    entered_ms, known = design.cluster.timings.io_pause_ms, arbitration.io_pause_s
    if entered_ms is not None:
        return Limit(entered_ms * US_PER_MS, (), Standing.ENTERED)
    return Limit(known.value * US_PER_S, known.references, known.standing)


def arbitration_text(design: Design, arbitration: Arbitration) -> Message:
    if mediator_of(design) is None and arbitration.needs_mediator:
        return msg("If the link or either array fails, the volumes go offline at both sites.")
    if mediator_of(design) is None:
        return msg("The preferred array continues after a link failure. If it fails itself, its volumes go offline.")
    if arbitration.may_lack_preference and any(map(lacks_preference, design.luns)):
        link = msg("After a link failure, either array can win the race for a volume without a preferred side.")
    elif arbitration.races:
        link = msg(
            "After a link failure, the first array to reach the mediator continues; the preferred has a head start."
        )
    else:
        link = msg("After a link failure, the preferred array continues.")
    at_once = msg("If the link and the mediator fail at once, both arrays stop")
    if arbitration.waits_for_lost_mediator:
        both = msg(
            "While the mediator is down, a failure of the link or of either array stops all I/O, unless an "
            "administrator has disabled the mediator."
        )
    else:
        both = with_full_stop(at_once if arbitration.needs_mediator else _assumed(at_once))
    return sentences(
        link,
        msg("After an array failure, the mediator lets the other array continue."),
        both,
    )


def mediator_text(design: Design) -> Message:
    mediator = mediator_of(design)
    if mediator is None:
        return msg("no mediator")
    if mediator.hosted_by is not None:
        return msg("{name}, in the VM {vm}", name=mediator.name, vm=design.name_of(mediator.hosted_by))
    if mediator.site is not None:
        return msg("{name}, {where}", name=mediator.name, where=at_site_text(design.name_of(mediator.site)))
    if design.mediator is None:
        return msg("outside both sites")
    return msg("{name}, as a cloud service", name=mediator.name)


def sides_text(design: Design, luns: list[LunPair]) -> Message:
    racing = [lun.id for lun in luns if lacks_preference(lun)]
    luns = [lun for lun in luns if not lacks_preference(lun)]
    sides = []
    for array in dict.fromkeys(lun.writable_array for lun in luns):
        site = design.name_of(design.site_of(array))
        volumes = named(design, (lun.id for lun in luns if lun.writable_array == array))
        sides.append(msg("{array} at {site} ({volumes})", array=design.name_of(array), site=site, volumes=volumes))
    if racing:
        sides.append(msg("none ({volumes})", volumes=named(design, racing)))
    return as_message(tuple(sides))


def paths_text(design: Design) -> Message:
    remote = {link.node for link in design.san_links if design.array(link.array).site != design.node(link.node).site}
    if not remote:
        return msg("local: each server reaches only the array of its site, and needs CSV redirection if that fails")
    if len(remote) == len(design.nodes):
        return msg("uniform: each server reaches both arrays, and MPIO changes paths if one fails")
    ids = (node.id for node in design.nodes if node.id in remote)
    return msg("mixed: both arrays are reachable only from {nodes}", nodes=named(design, ids))


def capacity_facts(design: Design, pool: StoragePool) -> Iterator[Fact]:
    capacity = capacity_of(design, pool)
    drives = msg_n(
        "{n} drive", "{n} drives", sum(node.drives for node in design.nodes if pool.site in {None, node.site})
    )
    yield msg("Raw capacity"), with_aside(gib_text(capacity.raw_gib), drives)
    yield msg("Reserve for repairs"), gib_text(capacity.reserve_gib)
    yield msg("Usable capacity"), gib_text(capacity.usable_gib)
    yield msg("Allocated to volumes"), gib_text(capacity.volumes_gib)


def graded[Value](value: Text, limit: Limit[Value]) -> Message:
    """Add the vendor's documents for the figure, or say that it is the architect's or assumed."""
    if limit.standing is Standing.PUBLISHED:
        return sentences(as_message(value), *citations(limit.references))
    if limit.standing is Standing.ENTERED:
        return with_aside(value, msg("entered by the architect"))
    return _assumed(value)


def _assumed(value: Text) -> Message:
    return with_aside(value, msg("assumed"))
