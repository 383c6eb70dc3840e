"""The switches that the storage view draws, with the cables on them: those of Fibre Channel, or those of iSCSI."""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.texts import Message, as_message, msg, msg_n
from designer.drawing.views.frame import Frame
from designer.infrastructure.topology.iscsi import iscsi_networks
from designer.planning.network.cables import BETWEEN_SITES, Cable, CableUse
from designer.planning.network.fabrics import FABRICS, PortKind, fabric_switches, san_ports
from designer.planning.network.gateways import gateway_id
from designer.planning.network.routing import array_replication_networks


class SanSwitch(Struct, frozen=True):
    """A site's switch of one of the ``FABRICS``. ``element_id`` is empty for a Fibre Channel switch.

    ``hosts`` are the cables of nodes and of the arrays' host ports, ``replication`` those of the arrays' replication
    ports, and ``crossing`` the inter-switch links, or the routes that carry iSCSI.
    """

    element_id: str
    name: str
    site: str
    fabric: str
    facts: Message
    hosts: tuple[Cable, ...]
    replication: tuple[Cable, ...]
    crossing: tuple[Cable, ...]


def san_switches(frame: Frame) -> tuple[SanSwitch, ...]:
    return tuple(_of_iscsi(frame) if frame.design.uses_iscsi else _of_fibre_channel(frame))


def fabric_key(site_id: str, fabric: str) -> str:
    """Return the key of a Fibre Channel switch's scene item."""
    return f"{site_id}:fabric-{fabric}"


def _of_fibre_channel(frame: Frame) -> Iterator[SanSwitch]:
    ports = san_ports(frame.design)
    replicating = {(port.element, port.name) for port in ports if port.kind is PortKind.REPLICATION}
    for switch in (switch for switch in fabric_switches(frame.design) if switch.fabric in FABRICS):
        cables = _cables_on(frame, switch.id) + _cables_on(frame, gateway_id(switch.site, switch.fabric))
        local = [cable for cable in cables if cable.use is CableUse.FABRIC]
        yield SanSwitch(
            element_id="",
            name=switch.name,
            site=switch.site,
            fabric=switch.fabric,
            facts=msg_n("{used} of {n} port", "{used} of {n} ports", switch.ports, used=switch.used),
            hosts=tuple(cable for cable in local if (cable.a.element, cable.a.port) not in replicating),
            replication=tuple(cable for cable in local if (cable.a.element, cable.a.port) in replicating),
            crossing=tuple(cable for cable in cables if cable.use is CableUse.ISL),
        )


def _of_iscsi(frame: Frame) -> Iterator[SanSwitch]:
    design = frame.design
    iscsi = {network.id: network.name for network in iscsi_networks(design)}
    mirrors = {network.id for network in array_replication_networks(design)}
    pooled = {node.site for node in design.pool_nodes}
    for site in (site for site in design.sites if site.id not in pooled):
        for fabric, switch in zip(FABRICS, design.switches_in(site.id), strict=False):
            cables = _cables_on(frame, switch.id)
            own = [cable for cable in cables if not iscsi.keys().isdisjoint(cable.networks)]
            hosts = tuple(cable for cable in own if cable.use in {CableUse.HOST, CableUse.ARRAY})
            names = tuple(name for key, name in iscsi.items() if any(key in cable.networks for cable in hosts))
            yield SanSwitch(
                element_id=switch.id,
                name=switch.name,
                site=site.id,
                fabric=fabric,
                facts=as_message(names) if names else msg("no host paths"),
                hosts=hosts,
                replication=tuple(
                    cable for cable in cables if cable.use is CableUse.ARRAY and mirrors & {*cable.networks}
                ),
                crossing=tuple(cable for cable in own if cable.use in BETWEEN_SITES),
            )


def _cables_on(frame: Frame, switch_id: str) -> list[Cable]:
    return [cable for cable in frame.cables if switch_id in {cable.a.element, cable.b.element}]
