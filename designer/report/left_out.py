"""What a client will also have to pay for, although the bill does not list it.

The architect can price any of it as a box or as a further cost. Such an item has only the name that was typed, so its
name decides: a cost called "Migration of the VMs" takes the migration off the list.
"""

import re

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg_in
from designer.costs.bill import CostFigure, billed_costs
from designer.model.design import Design
from designer.model.link import LinkProtocol
from designer.model.node import Edition
from designer.model.surroundings import BoxIcon
from designer.model.workload import WorkloadKind
from designer.planning.network.circuit_speeds import needs_fcip
from designer.planning.network.fabrics import inter_switch_links

BACKUP = msg_in("left out of the bill", "backup")
FCIP_GATEWAYS = msg_in("left out of the bill", "FCIP gateways")
_MIGRATION = msg_in("left out of the bill", "the migration of the VMs")
_SERVICES = msg_in("left out of the bill", "installation services")
_MONITORING = msg_in("left out of the bill", "monitoring")
_GUEST_LICENCES = msg_in("left out of the bill", "Windows licences for the VMs")
_SQL_LICENCES = msg_in("left out of the bill", "SQL Server licences")
_CORE_SWITCHES = msg_in("left out of the bill", "core switches")
_SWITCHES = msg_in("left out of the bill", "Ethernet switches")
_CABLING = msg_in("left out of the bill", "cabling")
_RACKS = msg_in("left out of the bill", "server cabinets")
_CALS = msg_in("left out of the bill", "CALs")

_NAMES = {
    BACKUP: r"back-?up|záloh",
    FCIP_GATEWAYS: r"\bFCIP\b",
    _MIGRATION: r"migra",
    _SERVICES: r"\bservices\b|služby|instal|implement",
    _MONITORING: r"monitoring|dohled",
    _GUEST_LICENCES: r"\bWindows\b.*licen|licen.*\bWindows\b",
    _SQL_LICENCES: r"\bSQL\b.*licen|licen.*\bSQL\b",
    _CORE_SWITCHES: r"core switch|páteřní",
    _SWITCHES: r"switch",
    _CABLING: r"cabl|kabel",
    _RACKS: r"\brack|cabinet|rozvaděč",
    _CALS: r"\bCALs?\b",
}
"""What an item of each kind is called, in English or Czech."""


def left_out_of_bill(assessment: Assessment) -> tuple[Message, ...]:
    """Return short lower-case nouns, the most important first."""
    return left_out_of(assessment.design, billed_costs(assessment.design, assessment.prices))


def left_out_of(design: Design, cost: CostFigure | None) -> tuple[Message, ...]:
    """The same for a bill with these costs."""
    return tuple(need for need in _further_needs(design) if not priced_as(need, design, cost))


def priced_as(need: Message, design: Design, cost: CostFigure | None) -> tuple[str, ...]:
    """Name the boxes and further costs that have a price and are of this kind."""
    names = []
    for box in design.shown_boxes:
        has_icon = need == BACKUP and box.icon is BoxIcon.BACKUP
        if box.price.is_entered and (has_icon or _is_called(need, box.name)):
            names.append(box.name)
    costs = [str(item.part.title) for item in cost.named] if cost else []
    return *names, *(name for name in costs if _is_called(need, name))


def _is_called(need: Message, name: str) -> bool:
    return re.search(_NAMES[need], name, re.IGNORECASE) is not None


def _further_needs(design: Design) -> list[Message]:
    needs = [BACKUP]
    has_fcip_link = any(link.protocol is LinkProtocol.FCIP and not link.owned for link in design.replication_links)
    if has_fcip_link or any(needs_fcip(design, circuit.rate_mbit) for circuit in inter_switch_links(design)):
        needs.append(FCIP_GATEWAYS)
    if design.vms:
        needs.append(_MIGRATION)
    needs.append(_SERVICES)
    if any(node.edition is Edition.HYPERV for node in design.nodes):
        needs.append(_GUEST_LICENCES)
    if any(vm.kind is WorkloadKind.SQL_SERVER for vm in design.vms):
        needs.append(_SQL_LICENCES)
    network = [_CORE_SWITCHES] if design.switches else [_SWITCHES, _CABLING]
    return [*needs, _MONITORING, *network, _RACKS, _CALS]
