"""The rows that a network takes in the network view, on a node's card and in the table alike."""

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n
from designer.model.design import Design
from designer.model.labels.network_names import guest_vlan_text
from designer.model.link import Network
from designer.model.vlans import Vlan, listed_vlans

_MOST_ROWS = 6
"""More networks of the VMs share one row, so that the figure still fits a page."""


class VlanRow(Struct, frozen=True):
    """``number`` is the text under the heading VLAN, and ``label`` the same where there is no heading."""

    name: Message | str
    number: Message | str
    label: Message | str
    is_from_vms: bool


def vlan_rows(design: Design, network: Network) -> list[VlanRow]:
    rows = [_row(vlan) for vlan in listed_vlans(design, network)]
    brought_count = sum(row.is_from_vms for row in rows)
    if brought_count <= _MOST_ROWS:
        return rows
    count = msg_n("{n} network", "{n} networks", brought_count)
    own = [row for row in rows if not row.is_from_vms]
    return [*own, VlanRow(msg("Networks of the VMs"), count, count, is_from_vms=True)]


def _row(vlan: Vlan) -> VlanRow:
    text = guest_vlan_text(vlan.number)
    number = "–" if vlan.number == 0 else text
    label = f"VLAN {vlan.number}" if vlan.number else text
    return VlanRow(vlan.name, number, label, vlan.is_from_vms)
