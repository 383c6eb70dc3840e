"""What a client will also have to pay for, although the bill does not list it.

The architect can price any of it as a box or as a further cost. Such a *named item* has only the name that was typed,
and a name does not tell what a price covers: "Backup power" is no backup. So an entry leaves the list only for an
item of exactly its name, such as "Installation services", or for a box with the backup icon. For all other named items,
the sentences about the list make an exception.
"""

from designer.assessment.assess import Assessment
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Message, msg_in
from designer.costs.bill import CostFigure, PricedPart, billed_costs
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


def left_out_of_bill(assessment: Assessment) -> tuple[Message, ...]:
    """Return short lower-case nouns, the most important first."""
    return left_out_of(assessment.design, billed_costs(assessment.design, assessment.prices))


def left_out_of(design: Design, cost: CostFigure | None) -> tuple[Message, ...]:
    needs = _further_needs(design)
    if priced_backup_boxes(design):
        needs.remove(BACKUP)
    typed_names = {str(item.part.title).strip().casefold() for item in named_items(cost)}
    unlisted = [need for need in needs if typed_names.isdisjoint(_names_of(need))]
    return tuple(unlisted or needs)  # the sentences need an entry, and their exception keeps them true


def priced_backup_boxes(design: Design) -> tuple[str, ...]:
    """Return the names of the boxes that have the backup icon and a price."""
    return tuple(box.name for box in design.shown_boxes if box.icon is BoxIcon.BACKUP and box.price.is_entered)


def named_items(cost: CostFigure | None) -> tuple[PricedPart, ...]:
    """Return the boxes and further costs of a bill."""
    return () if cost is None else (*cost.boxes, *cost.named)


def has_named_items(assessment: Assessment) -> bool:
    return bool(named_items(billed_costs(assessment.design, assessment.prices)))


def _names_of(need: Message) -> set[str]:
    """Return the entry's words in each language, since the architect may have typed in any."""
    return {translator(language).render(need).casefold() for language in LANGUAGES}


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
