"""What the architect decided differently than in an earlier version, without what follows from it."""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.comparison.diff.change_texts import element_text
from designer.comparison.diff.difference import Altered, difference
from designer.editing.commands.server_model import MODEL_FIELDS
from designer.editing.hardware import measures
from designer.editing.hardware.comparison import compare_hardware
from designer.editing.requirements.vms import VM_FACTS
from designer.model.design import Design
from designer.model.labels.field_labels import field_label
from designer.model.set_values import automatic_paths
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.extent import oldest_era
from designer.planning.owned_equipment import owned_equipment, with_owned_equipment
from designer.planning.repository_boxes import repository_boxes
from designer.planning.structure.era_change import built_on
from designer.report.versions.change_rows import change_row
from designer.resilience.evaluation.name_lists import abbreviated_list

_SERVERS = (measures.NODES, measures.MEMORY, measures.CORES, measures.CPUS)
_PRODUCT_OPTIONS = (measures.MEDIATOR, measures.DATA_COPIES, measures.REPLICATION_LINKS, measures.INTERVAL)
_REMAINING = (
    measures.VOLUMES,
    measures.DRIVES,
    measures.UNCOPIED_VMS,
    measures.CIRCUITS,
    measures.WITNESS,
    measures.NODES_WITHOUT_VOTE,
)
_TOLD_OR_FOLLOWING = {
    *VM_FACTS, "requirements", "targets", "automatic_failover_wanted", "change_percent", "host_peak_mib_s", "place",
    "name_services_outside", "vlan", "subnet", "secondary_subnet", "gateway_address", "distance_km", "rtt_us",
    "sockets", "cores_per_socket", "memory_mib", "preset", "votes", "rate_mbit", "size_gib", "usable_gib", "drives",
    "drive_gib", "family", "model", "protocol", "interval_s", "copies", "nics", "ports", "hbas", "node", "luns",
    "preferred_owners", "possible_owners", "kept_local", "is_held", "replicated", "costs", "price",
    "cpu_family", "cpu_vendor", "made_for", "owned", "fabrics_owned", "planned_gib", "automatic_ports",
    "orders_by_need", "shares_routes", "host_isl_mbit", "had_local_paths", "has_chosen_fibre_channel", "typed_label",
    "san",
}  # fmt: skip
"""Fields that another line tells, or that the program adjusts after a decision."""
_OF_ANY_STORAGE = frozenset({"heartbeat", "network_layout"})


def design_changes(before: Design, after: Design, swapped: Design | None = None) -> tuple[Message, ...]:
    """Return a row for each change of the hardware, and a sentence on the other settings.

    ``swapped`` is the earlier design with the present primary site, if that has changed.
    """
    has_new_storage = bool(compare_hardware(before, after, [measures.PRODUCT]))
    chosen = [*_SERVERS, measures.PRODUCT, measures.ARRAYS]
    if not has_new_storage:
        chosen += _PRODUCT_OPTIONS
    if before.arrays and after.arrays:
        chosen += (measures.SAN, measures.ORDERED_CAPACITY)
    if repository_boxes(before) and repository_boxes(after):
        chosen.append(measures.REPOSITORIES)
    chosen += _REMAINING

    changes = compare_hardware(before, after, chosen)
    lines = [change_row(change.title, change.before, change.after) for change in changes]
    if before.id == after.id:
        lines += _other_settings(_with_facts_of(after, swapped or before), after, has_new_storage=has_new_storage)
    return tuple(lines)


def _with_facts_of(after: Design, before: Design) -> Design:
    """Give the earlier design the present version and owned equipment, so that what follows from them is no detail."""
    if before.nodes and after.nodes and oldest_era(before) is not oldest_era(after):
        before = built_on(before, oldest_era(after))
    return with_owned_equipment(before, owned_equipment(after))


def minor_changes(before: Design, after: Design) -> Iterator[Message]:
    """Name whatever differs, for when no decision explains it."""
    found = difference(before, after)
    names = [
        *(element_text(after, key) for key in found.added),
        *(element_text(before, key) for key in found.removed),
        *(field_label(change.field) for change in found.altered if not _is_automatic_placement(after, change)),
    ]
    return _details(names)


def _is_automatic_placement(design: Design, change: Altered) -> bool:
    element = design.find(change.element)
    return isinstance(element, VirtualMachine | ResourceGroup) and change.field in automatic_paths(element)


def _details(names: list[Message | str]) -> Iterator[Message]:
    if names:
        yield msg("Details of the design changed: {what}.", what=abbreviated_list([*dict.fromkeys(names)]))


def _other_settings(before: Design, after: Design, *, has_new_storage: bool) -> Iterator[Message]:
    """Another storage product sets most things anew, apart from the nodes and the heartbeat."""
    has_other_servers = bool(compare_hardware(before, after, (measures.MEMORY, measures.CORES)))
    told = _TOLD_OR_FOLLOWING.union(MODEL_FIELDS if has_other_servers else ())
    repository_ids = {box.id for box in repository_boxes(after)}
    names = [
        field_label(change.field)
        for change in difference(before, after).altered
        if told.isdisjoint(change.path)
        and change.element not in repository_ids
        and not (has_new_storage and change.element not in after.node_ids and change.path[0] not in _OF_ANY_STORAGE)
    ]
    boxes = {box.name for box in before.client_boxes} ^ {box.name for box in after.client_boxes}
    return _details([*names, *sorted(boxes)])
