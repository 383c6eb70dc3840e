"""Settings that a design has changed from their defaults, although its storage product does not use them."""

from collections.abc import Iterator
from functools import reduce

from msgspec import Struct

from designer.base.frozen import Frozen
from designer.infrastructure.storage.arbitration import lacks_preference, witness_mirror
from designer.infrastructure.storage.lookup import kind_of, kinds_of
from designer.infrastructure.topology.carriers import as_carried
from designer.infrastructure.topology.fibre import usual_rtt_us
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.products import has_replaceable_rtt_limit, is_generic, products_of
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind

_OF_A_REPLICA = ("mode", "state", "domino", "link_limbo_ms", "autolink_recovery")


class IgnoredSetting(Struct, frozen=True):
    """A field of the element with the id ``element``, or of the cluster's settings if that is None."""

    element: str | None
    path: str
    default: str | int | None


def ignored_settings(design: Design) -> Iterator[IgnoredSetting]:
    """Yield the ignored settings; none while no volume is protected, because the product is then still open."""
    kinds = kinds_of(design)
    if not products_of(design):
        return
    for lun in design.luns:
        yield from _changed(lun, lun.id, *_unused_by(design, lun))
    if not any(kind.has_r1_and_r2 for kind in kinds):
        yield from _changed(design.cluster, None, "enabler.policy", "enabler.takeover_link_down")
        for group in design.groups:
            yield from _changed(group, group.id, "policy")
    if not any(kind.has_mediator for kind in kinds):
        yield from _changed(design.cluster, None, "timings.io_pause_ms", "metro_witness")
    if not any(map(is_generic, design.luns)):
        yield from _changed(design.cluster, None, "generic_arrays.product_name", "generic_arrays.without_mediator")
    if not has_replaceable_rtt_limit(design):
        yield from _changed(design.cluster, None, "generic_arrays.max_rtt_us")
    for link in design.replication_links:
        yield from _changed(link, link.id, *_overruled_by_cables(design, link))
    if design.witness is not None and witness_mirror(design) is None:
        yield from _changed(design.witness, design.witness.id, "mirrored")


def _unused_by(design: Design, lun: LunPair) -> Iterator[str]:
    kind = kind_of(design, lun)
    if kind.is_protected and not kind.has_replica:
        yield from _OF_A_REPLICA
    if not lacks_preference(lun):
        yield "no_preference"


def _overruled_by_cables(design: Design, link: ReplicationLink) -> Iterator[str]:
    """Yield the fields of a replication link that have no effect, because the cabling decides them.

    A latency is reported only if somebody chose it, and the routes give a better one.
    """
    follows_distance = not is_fixed(link, ValueKind.LATENCY) and link.rtt_us == usual_rtt_us(link.distance_km)
    if not follows_distance and link.rtt_us > as_carried(design, link).rtt_us:
        yield "rtt_us"
    if design.switches:
        yield "shares_host_fabric"


def _changed(owner: Frozen, element_id: str | None, *paths: str) -> Iterator[IgnoredSetting]:
    for path in paths:
        *sections, name = path.split(".")
        holder = reduce(getattr, sections, owner)
        if getattr(holder, name) != (default := type(holder).model_fields[name].default):
            yield IgnoredSetting(element_id, path, default)
