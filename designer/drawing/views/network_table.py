"""The table of networks below the network view. A row selects its network, unless that is only proposed."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate
from typing import TypeVar

from designer.base.texts import Message, msg, msg_in
from designer.drawing.graphics.geometry import Point, Rect, polyline
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, line
from designer.drawing.graphics.scene import SceneItem, Spot, placed
from designer.drawing.views.frame import DIM, PADDING, PLAIN, Frame
from designer.help.choice_labels import name_of_choice
from designer.model.design import Design
from designer.model.link import Network, Rdma
from designer.planning.network.addresses import AddressPlan, address_plan
from designer.planning.network.routing import (
    TRANSITS,
    Router,
    carried_roles,
    moves_at_failover,
    planned_networks,
    router_of,
)

_ROW, _GAP = 21.0, 14.0
_HEAD = Style(11, Face.SEMIBOLD, Role.FAINT)
_PROPOSED = "*"
_NONE = "–"
_FIELDS = ("name", "vlan", "subnet", "mtu", "stretched", "roles")
"""The field of a network that each column shows."""

_Cell = TypeVar("_Cell", bound=Message | str)
_Cells = Sequence[Message | str]


def table_items(frame: Frame, top: float, width: float) -> Iterator[SceneItem]:
    """Yield the head, a row for each network, and the footnote if a subnet is proposed."""
    design, lettering, plan = frame.design, frame.lettering, address_plan(frame.design)
    if not design.networks:
        return
    head = _shown(design, (msg("Network"), "VLAN", msg("Subnet"), "MTU", msg("Between the sites"), msg("Carries")))
    networks = planned_networks(design)
    rows = [_shown(design, _cells(design, network, plan)) for network in networks]
    needed = [
        max(lettering.width(title, _HEAD), *(lettering.width(cell, PLAIN) for cell in cells)) + _GAP
        for title, *cells in zip(head, *rows, strict=True)
    ]
    widths = _fitted(needed, width - PADDING)
    rect = Rect(0, top, width, _ROW)
    yield placed("networks:head", _row(lettering, head, widths, _HEAD), rect, 0, element_id="")
    for network, cells in zip(networks, rows, strict=True):
        rect = rect.moved(0, _ROW)
        marks = (line(polyline((Point(0, 0), Point(width, 0))), Role.LINE), *_row(lettering, cells, widths, PLAIN))
        element_id = network.id if network.id in design.by_id else ""
        item = placed(network.id, marks, rect, 0, element_id=element_id, hint=msg("{items}", items=tuple(cells)))
        yield replace(item, spots=tuple(_spots(rect, widths, _shown(design, _FIELDS))))
    if any(planned.is_proposed for planned in plan.subnets.values()):
        note = msg("{sign} Proposed, because no subnet is entered.", sign=_PROPOSED)
        yield placed("networks:note", _row(lettering, (note,), (width,), DIM), rect.moved(0, _ROW), 0, element_id="")


def _shown(design: Design, columns: Sequence[_Cell]) -> list[_Cell]:
    """Leave out the column about the other site where there is none."""
    return [
        cell for cell, path in zip(columns, _FIELDS, strict=True) if path != "stretched" or not design.is_single_site
    ]


def _spots(row: Rect, widths: Sequence[float], fields: Sequence[str]) -> Iterator[Spot]:
    for path, width, left in zip(fields, widths, accumulate(widths, initial=PADDING - _GAP / 4), strict=False):
        yield Spot(Rect(left, row.y, width, row.height), path)


def _cells(design: Design, network: Network, plan: AddressPlan) -> _Cells:
    planned = dict.fromkeys(subnet for (owner, _), subnet in plan.subnets.items() if owner == network.id)
    subnets = ", ".join(f"{subnet.subnet}{_PROPOSED * subnet.is_proposed}" for subnet in planned)
    carried = msg("{items}", items=tuple(map(name_of_choice, carried_roles(design, network))) or _NONE)
    if network.id in TRANSITS:
        carried = msg("Routed traffic")
    if network.rdma is not Rdma.NONE:
        carried = msg("{name} · {facts}", name=carried, facts=name_of_choice(network.rdma))
    is_routed = network.is_routed and not (design.replica and router_of(design, network) is Router.NONE)
    apart = msg_in("a network", "routed") if is_routed else msg_in("a network", "not connected")
    if network.is_routed and router_of(design, network) is Router.SWITCHES:
        apart = msg("routed by switches")
    if moves_at_failover(design, network):
        apart = msg_in("a network", "moved at failover")
    reach = msg_in("a network", "stretched") if network.stretched else apart
    return (
        network.name,
        str(network.vlan or _NONE),
        subnets or network.subnet or _NONE,
        str(network.mtu),
        "WAN" if design.replica and network.id in TRANSITS else reach,
        carried,
    )


def _fitted(needed: Sequence[float], room: float) -> list[float]:
    """Share spare room equally; take missing room from the widest columns."""
    if sum(needed) <= room:
        return [width + (room - sum(needed)) / len(needed) for width in needed]
    narrow_first = sorted(needed)
    limit = max((room - sum(narrow_first[:at])) / (len(needed) - at) for at in range(len(needed)))
    return [min(width, limit) for width in needed]


def _row(lettering: Lettering, cells: _Cells, widths: Sequence[float], style: Style) -> tuple[Mark, ...]:
    y = baseline(_ROW / 2, style.size)
    return tuple(
        lettering.line(cell, Point(left, y), style, room=width - _GAP / 2)
        for cell, width, left in zip(cells, widths, accumulate(widths, initial=PADDING), strict=False)
    )
