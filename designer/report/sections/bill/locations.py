"""Where the units of a part go, for the bill of the low-level design and the workbook."""

from collections import Counter
from collections.abc import Iterable

from designer.base.texts import Message, as_message, msg
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.materials import circuits_of, host_circuits, mediator_host
from designer.costs.parts import FCIP_GATEWAY, MEDIATOR, OWN_DISKS, WITNESS_LINK, host_circuit_kind
from designer.costs.specifications import product_word
from designer.infrastructure.two_clusters.clusters import each_cluster, used_witness_paths
from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import Site
from designer.model.surroundings import ExternalBox
from designer.model.switch import Switch
from designer.planning.network.cables import device_names
from designer.planning.network.fabrics import switch_id
from designer.planning.network.gateways import fcip_gateways
from designer.report.content import Text


def location_of(design: Design, part: BomItem, each: int = 1) -> Text:
    """Say where a part's units go, such as "2 × Praha, 1 × Kolín". Each unit counts as ``each`` pieces.

    For a link, name its two ends. A part without a place, such as a licence, gives an empty text.
    """
    if part.group is PartGroup.LINKS:
        return _link_ends(design, part)
    if part.kind == MEDIATOR:
        return mediator_host(design) or ""
    if product_word(part.kind) == OWN_DISKS:
        return design.name_of(part.subjects[0])
    site_ids = _site_ids(design, part)
    return counted_places(design, Counter(site_ids * each)) if site_ids else ""


def counted_places(design: Design, sites: Counter[str]) -> Message:
    """Word counts by site id as "2 × Praha, 1 × Kolín". An empty id stands for a place outside the sites."""
    places = []
    for site_id, count in sites.items():
        place = _place_of(design, site_id) if site_id else msg("Outside the sites")
        places.append(msg("{n}\u00a0×\u00a0{site}", n=count, site=place))
    return as_message(tuple(places))


def _site_ids(design: Design, part: BomItem) -> list[str]:
    if part.sites:
        return list(part.sites)
    if part.kind == FCIP_GATEWAY:
        return [gateway.site for gateway in fcip_gateways(design) if gateway.owned == part.owned]
    if part.kind == WITNESS_LINK:
        return [path.site for path in used_witness_paths(design)]
    if product_word(part.kind) == "witness":
        witnesses = [cluster.witness for cluster in each_cluster(design)]
        return [witness.site for witness in witnesses if witness and witness.site]
    devices: tuple[Node | Array | Switch | ExternalBox, ...] = (
        *design.nodes,
        *design.arrays,
        *design.switches,
        *design.client_boxes,
    )
    return [device.site for device in devices if device.id in part.subjects and device.site]


def _link_ends(design: Design, part: BomItem) -> Message:
    """Name the switches at the ends of the circuits, or else the sites."""
    names = device_names(design)
    ends: list[Iterable[Text]] = []
    for link in design.replication_links + design.network_links:
        if link.id in part.subjects:
            cabled = [(names[cable.a.element], names[cable.b.element]) for cable in circuits_of(design, link)]
            ends += cabled or [(_place_of(design, link.a), _place_of(design, link.b))]
    for (rate_mbit, distance_km), circuits in host_circuits(design).items():
        if part.kind == host_circuit_kind(design, rate_mbit, distance_km):
            ends += [[names[switch_id(site, circuit.fabric)] for site in circuit.sites] for circuit in circuits]
    spans = dict.fromkeys(msg("{first} – {second}", first=first, second=second) for first, second in ends)
    return as_message(tuple(spans))


def _place_of(design: Design, end: str) -> str:
    """Return the location, or else the name, of a site, or of the site of an array or a pool."""
    element = design.find(end)
    site = design.site(end if isinstance(element, Site) else design.site_of(end))
    return site.place or site.name
