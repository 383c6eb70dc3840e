"""What a client will also have to pay for, although the bill does not list it.

The architect can price any of it as a box or as a further cost. Such an *own item* has only the name that was typed,
and a name does not show what a price covers: "Backup power" is no backup. So a bill with own items does not claim to
leave anything out. It names what is extra wherever no item covers it.
"""

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_in
from designer.costs.backup import BACKUP, BACKUP_SOFTWARE, typed_names_of
from designer.costs.bill import CostFigure, billed_costs
from designer.costs.materials import assumed_switches
from designer.costs.pricing import PartCost
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.node import Edition
from designer.model.project_data.part_kinds import named_cost_place
from designer.model.surroundings import BoxIcon, ExternalBox

_COPY_HOUSING = msg_in("left out of the bill", "housing for the off-site copy")
_MIGRATION = msg_in("left out of the bill", "the migration of the VMs")
_SERVICES = msg_in("left out of the bill", "installation services")
_MONITORING = msg_in("left out of the bill", "monitoring")
_GUEST_LICENCES = msg_in("left out of the bill", "Windows licences for the VMs")
_SQL_LICENCES = msg_in("left out of the bill", "SQL Server licences")
_MANAGEMENT_LICENCES = msg_in("left out of the bill", "management licences (such as System Center)")
_BOTH_LICENCES = msg_in("left out of the bill", "SQL Server and management licences")
_CORE_SWITCHES = msg_in("left out of the bill", "core switches")
_SWITCHES = msg_in("left out of the bill", "Ethernet switches")
_CABLING = msg_in("left out of the bill", "cabling")
_RACKS = msg_in("left out of the bill", "server cabinets")
_CALS = msg_in("left out of the bill", "CALs")
_MOST_MAIN_NEEDS = 3


def left_out_text(design: Design, cost: CostFigure | None) -> Message:
    """Say what the client needs besides the cluster's parts."""
    needs = further_needs(design)
    if has_own_items(cost):
        return msg("Unless the bill of materials lists them, you pay extra for {items}.", items=needs)
    return msg("The bill of materials does not include {items}.", items=needs)


def further_needs(design: Design) -> tuple[Message, ...]:
    """Return short lower-case nouns, the most important first."""
    plan = backup_plan(design)
    needs = []
    if plan is None:
        needs.append(BACKUP)
    elif not plan.policy.owned:
        needs.append(BACKUP_SOFTWARE)
        if plan.has_outside_copy:
            needs.append(_COPY_HOUSING)
    if design.is_in_service:
        return *needs, _SERVICES
    if design.vms:
        needs.append(_MIGRATION)
    needs.append(_SERVICES)
    if any(node.edition is Edition.HYPERV for node in design.nodes):
        needs.append(_GUEST_LICENCES)
    # An inventory does not say which VMs run SQL Server, so its licences are always named.
    needs += (_SQL_LICENCES, _MANAGEMENT_LICENCES)
    network = [_CORE_SWITCHES if design.switches or assumed_switches(design) else _SWITCHES]
    if not design.switches:
        network.append(_CABLING)
    return *needs, _MONITORING, *network, _RACKS, _CALS


def main_needs(design: Design) -> tuple[Message, ...]:
    """Return those of the further needs that a short note beside the price names."""
    others = [need for need in further_needs(design) if need not in (_SQL_LICENCES, _MANAGEMENT_LICENCES)]
    return tuple(others) if design.is_in_service else (*others[:_MOST_MAIN_NEEDS], _BOTH_LICENCES)


def has_own_items(cost: CostFigure | None) -> bool:
    """Whether the bill has a box or a further cost, either of which may be for one of the further needs."""
    if cost is None:
        return False
    has_unpriced_item = bool(cost.excluded) or any(map(named_cost_place, cost.unpriced))
    return bool(cost.boxes or cost.named) or has_unpriced_item


def bill_has_own_items(assessment: Assessment) -> bool:
    return has_own_items(billed_costs(assessment.design, assessment.prices))


def backup_item_names(design: Design, cost: CostFigure | None) -> tuple[str, ...]:
    """Return the bill's boxes with the backup icon, and its own items that are named just "Backup"."""
    names = [box.name for box in _backup_boxes(design)]
    own_items = (*cost.boxes, *cost.named) if cost else ()
    names += [str(item.part.title) for item in own_items if _typed_name(item) in typed_names_of(BACKUP)]
    return tuple(dict.fromkeys(names))


def _backup_boxes(design: Design) -> list[ExternalBox]:
    if backup_plan(design):
        return []
    return [box for box in design.shown_boxes if box.icon is BoxIcon.BACKUP and box.price.is_entered]


def _typed_name(item: PartCost) -> str:
    return str(item.part.title).strip().casefold()
