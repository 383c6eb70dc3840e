"""The table of networks below the network view. A row selects its network, unless that is only proposed."""

from collections.abc import Iterator, Sequence
from copy import replace
from itertools import accumulate

from designer.base.texts import Message, as_message, msg, with_dot
from designer.drawing.by_architecture import architecture_look
from designer.drawing.graphics.geometry import Point, Rect, polyline
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, line
from designer.drawing.graphics.scene import SceneItem, Spot, placed
from designer.drawing.views.frame import DIM, PADDING, PLAIN, Frame
from designer.drawing.views.vlan_rows import VlanRow, vlan_rows
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.network_names import CLIENTS_SUBNET
from designer.model.link import Network, NetworkRole, Rdma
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
    listed = [
        (network, place, vlan)
        for network in planned_networks(design)
        for place, vlan in enumerate(vlan_rows(design, network))
    ]
    by_field = [_cells(design, network, vlan, plan) for network, _, vlan in listed]
    fields, rows = list(by_field[0]), [list(cells.values()) for cells in by_field]
    head = [_HEADINGS[path] for path in fields]
    needed = [
        max(lettering.width(title, _HEAD), *(lettering.width(cell, PLAIN) for cell in cells)) + _GAP
        for title, *cells in zip(head, *rows, strict=True)
    ]
    widths = _fitted(needed, width - PADDING)
    rect = Rect(0, top, width, _ROW)
    yield placed("networks:head", _row(lettering, head, widths, _HEAD), rect, 0, element_id="")
    for (network, place, vlan), cells in zip(listed, rows, strict=True):
        rect = rect.moved(0, _ROW)
        marks = (line(polyline((Point(0, 0), Point(width, 0))), Role.LINE), *_row(lettering, cells, widths, PLAIN))
        element_id = network.id if network.id in design.by_id else ""
        key = f"{network.id}:{place}" if place else network.id
        item = placed(key, marks, rect, 0, element_id=element_id, hint=as_message(tuple(cells)))
        # The name and VLAN that the VMs bring along are no fields of the network.
        yield item if vlan.is_from_vms else replace(item, spots=tuple(_spots(rect, widths, fields)))
    if any(planned.is_proposed for planned in plan.subnets.values()):
        note = msg("{sign} Proposed, for the client to confirm.", sign=_PROPOSED)
        yield placed("networks:note", _row(lettering, (note,), (width,), DIM), rect.moved(0, _ROW), 0, element_id="")


def _spots(row: Rect, widths: Sequence[float], fields: Sequence[str]) -> Iterator[Spot]:
    for path, width, left in zip(fields, widths, accumulate(widths, initial=PADDING - _GAP / 4), strict=False):
        yield Spot(Rect(left, row.y, width, row.height), path)


def _cells(design: Design, network: Network, vlan: VlanRow, plan: AddressPlan) -> dict[str, Message | str]:
    planned = dict.fromkeys(subnet for (owner, _), subnet in plan.subnets.items() if owner == network.id)
    subnets = ", ".join(f"{subnet.subnet}{_PROPOSED * subnet.is_proposed}" for subnet in planned)
    carried = as_message(tuple(map(name_of_choice, carried_roles(design, network))) or _NONE)
    if network.id in TRANSITS:
        carried = msg("Routed traffic")
    if network.rdma is not Rdma.NONE:
        carried = with_dot(carried, name_of_choice(network.rdma))
    subnet: Message | str = subnets or network.subnet or _NONE
    if vlan.is_from_vms:
        subnet = CLIENTS_SUBNET
        carried = as_message((name_of_choice(NetworkRole.VM),))
    cells = (vlan.name, vlan.number, subnet, str(network.mtu))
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
