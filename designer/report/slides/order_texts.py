"""What the last slide says is bought, and what its price leaves out."""

from collections import Counter
from collections.abc import Iterator

from designer.assessment.assess import Assessment
from designer.assessment.hardware import ServerLot
from designer.base.grouping import group_by
from designer.base.texts import Message, as_message, capitalised, msg, msg_n, with_label
from designer.base.units import gib_text, memory_text, rate_text
from designer.comparison.proposal.start import product_of
from designer.costs.bill import excluded_text
from designer.costs.materials import assumed_switches
from designer.costs.parts import fabric_parts, listed_parts, parts_of
from designer.infrastructure.backup.plan import backup_plan
from designer.model.design import Design
from designer.model.unknowns import Unknown, is_capacity_unknown, unknowns_of
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import witness_place
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.nodes import size_of
from designer.report.left_out import bill_has_own_items, main_needs
from designer.report.sections.hld.circuits import backup_line_text, circuit_orders, circuits_text
from designer.report.sections.story.storage_text import storage_text


def equipment_items(chosen: Assessment) -> Iterator[Message]:
    """List the large items in a few words each; the document has the bill."""
    design = chosen.design
    if design.changes_today:
        yield from (msg("{n} × {facts}", n=part.count, facts=part.title) for part in parts_of(design))
        return
    for items in (_servers(chosen), _storage(design), _switches_and_witness(design)):
        if items:
            yield capitalised(as_message(items))
    if circuits := _circuits(design):
        medium = msg("Own fibre") if is_own_fibre(design) else msg("Circuits")
        yield with_label(medium, circuits)
    plan = backup_plan(design)
    if plan and plan.has_outside_copy and not plan.policy.owned:
        yield msg("A line of {rate} for the backup copy", rate=rate_text(plan.link_mbit))
    yield from _owned_note(design)


def equipment_texts(chosen: Assessment) -> Iterator[Message]:
    """Describe the equipment in sentences, for the speaker."""
    design = chosen.design
    yield msg("The design has {items}.", items=(*_servers(chosen), *_storage(design), *_switches_and_witness(design)))
    if product := product_of(design):
        yield storage_text(design, product)
    if circuits := _circuits(design):
        if is_own_fibre(design):
            yield msg("On your own fibre it needs {circuits}.", circuits=circuits)
        else:
            yield msg("From the carrier it needs {circuits}.", circuits=circuits)
    if line := backup_line_text(design):
        yield line
    yield from _owned_note(design)


def left_out_texts(chosen: Assessment) -> tuple[Message, ...]:
    if bill_has_own_items(chosen):
        left_out = msg("The price covers only the bill of materials.")
    else:
        items = main_needs(chosen.design)
        left_out = msg("The price leaves out {items}, among other things.", items=items)
    excluded = excluded_text(chosen.cost)
    return (excluded, left_out) if excluded else (left_out,)


def _servers(chosen: Assessment) -> tuple[Message, ...]:
    """List the new servers by size, largest lot first, and then those that the client owns."""
    if chosen.hardware.unknown_size:
        return (chosen.hardware.size_text,)
    lots = Counter((node.owned, size_of(node).cores, node.memory_mib) for node in chosen.design.nodes)
    items = []
    for (is_owned, cores, memory_mib), count in sorted(lots.most_common(), key=lambda lot: lot[0][0]):
        items.append(_servers_text(ServerLot(count, cores, memory_mib), is_owned=is_owned))
    return tuple(items)


def _storage(design: Design) -> tuple[Message, ...]:
    items = []
    sized = [array for array in design.arrays if not is_capacity_unknown(design, array)]
    if count := len(design.arrays) - len(sized):
        items.append(msg_n("{n} existing array (capacity unknown)", "{n} existing arrays (capacity unknown)", count))
    capacities = Counter((array.owned, ordered_gib(design, array)) for array in sized)
    for (is_owned, gib), count in capacities.items():
        size = gib_text(gib)
        if is_owned:
            items.append(msg_n("{n} existing array ({size})", "{n} existing arrays ({size} each)", count, size=size))
        else:
            items.append(msg_n("{n} array ({size})", "{n} arrays ({size} each)", count, size=size))
    if drives := sum(node.drives for node in design.nodes if node.id in design.pool_by_node):
        items.append(msg_n("{n} drive in the servers", "{n} drives in the servers", drives))
    if plan := backup_plan(design):
        items.append(msg_n("{n} backup repository", "{n} backup repositories", len(plan.repositories)))
    return tuple(items)


def _switches_and_witness(design: Design) -> tuple[Message, ...]:
    items = []
    if count := sum(not switch.owned for switch in design.switches or assumed_switches(design)):
        items.append(msg_n("{n} Ethernet switch", "{n} Ethernet switches", count))
    if count := sum(part.count for part in fabric_parts(design) if not part.owned):
        items.append(msg_n("{n} Fibre Channel switch", "{n} Fibre Channel switches", count))
    if witness_place(design) is WitnessPlace.THIRD and Unknown.WITNESS_LOCATION not in unknowns_of(design):
        items.append(msg("a witness at a third site"))
    return tuple(items)


def _circuits(design: Design) -> tuple[Message, ...]:
    to_order = [order for order in circuit_orders(design) if not order.owned]
    alike = group_by(to_order, lambda order: (order.kind, order.rate_mbit))
    return tuple(circuits_text(orders) for orders in alike.values())


def _owned_note(design: Design) -> Iterator[Message]:
    if any(part.owned for part in listed_parts(design)):
        yield msg("Equipment that you already own is not in the price.")


def _servers_text(lot: ServerLot, *, is_owned: bool) -> Message:
    size = {"cores": msg_n("{n} core", "{n} cores", lot.cores), "memory": memory_text(lot.memory_mib)}
    if is_owned:
        return msg_n(
            "{n} existing server ({cores}, {memory})",
            "{n} existing servers ({cores} and {memory} each)",
            lot.count,
            **size,
        )
    return msg_n("{n} server ({cores}, {memory})", "{n} servers ({cores} and {memory} each)", lot.count, **size)
