"""The table of networks below the network view. A row selects its network, unless that is only proposed."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import accumulate

from designer.base.texts import Message, msg
from designer.drawing.by_architecture import architecture_look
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
    carried_roles,
    planned_networks,
)

_ROW, _GAP = 21.0, 14.0
_HEAD = Style(11, Face.SEMIBOLD, Role.FAINT)
_PROPOSED = "*"
_NONE = "–"
_HEADINGS: dict[str, Message | str] = {
    "name": msg("Network"),
    "vlan": "VLAN",
    "subnet": msg("Subnet"),
    "mtu": "MTU",
    "stretched": msg("Between the sites"),
    "roles": msg("Carries"),
}
"""The columns, by the field of a network that each shows."""

_Cells = Sequence[Message | str]


def table_items(frame: Frame, top: float, width: float) -> Iterator[SceneItem]:
    """Yield the head, a row for each network, and the footnote if a subnet is proposed."""
    design, lettering, plan = frame.design, frame.lettering, address_plan(frame.design)
    if not design.networks:
        return
    networks = planned_networks(design)
    by_field = [_cells(design, network, plan) for network in networks]
    fields, rows = list(by_field[0]), [list(cells.values()) for cells in by_field]
    head = [_HEADINGS[path] for path in fields]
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
        yield replace(item, spots=tuple(_spots(rect, widths, fields)))
    if any(planned.is_proposed for planned in plan.subnets.values()):
        note = msg("{sign} Proposed, for the client to confirm.", sign=_PROPOSED)
        yield placed("networks:note", _row(lettering, (note,), (width,), DIM), rect.moved(0, _ROW), 0, element_id="")


def _spots(row: Rect, widths: Sequence[float], fields: Sequence[str]) -> Iterator[Spot]:
    for path, width, left in zip(fields, widths, accumulate(widths, initial=PADDING - _GAP / 4), strict=False):
        yield Spot(Rect(left, row.y, width, row.height), path)


def _cells(design: Design, network: Network, plan: AddressPlan) -> dict[str, Message | str]:
    planned = dict.fromkeys(subnet for (owner, _), subnet in plan.subnets.items() if owner == network.id)
    subnets = ", ".join(f"{subnet.subnet}{_PROPOSED * subnet.is_proposed}" for subnet in planned)
    carried = msg("{items}", items=tuple(map(name_of_choice, carried_roles(design, network))) or _NONE)
    if network.id in TRANSITS:
        carried = msg("Routed traffic")
    if network.rdma is not Rdma.NONE:
        carried = msg("{name} · {facts}", name=carried, facts=name_of_choice(network.rdma))
    cells = (network.name, str(network.vlan or _NONE), subnets or network.subnet or _NONE, str(network.mtu))
    reach = architecture_look(design).reach_text(network)
    return {path: cell for path, cell in zip(_HEADINGS, (*cells, reach, carried), strict=True) if cell is not None}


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
