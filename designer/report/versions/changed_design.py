"""What the architect decided differently than in an earlier version, without what follows from it."""

from collections import Counter
from collections.abc import Iterable, Iterator

from designer.analysis.lookups import ordered_gib
from designer.base.texts import Message, msg, msg_n, with_commas
from designer.base.units import gib_text, memory_text, rate_text
from designer.comparison.diff.change_texts import element_text
from designer.comparison.diff.difference import Altered, difference
from designer.editing.commands.server_model import MODEL_FIELDS
from designer.editing.requirements.changes import equipment_of
from designer.editing.requirements.vms import VM_FACTS
from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.labels.field_labels import field_label
from designer.model.link import ReplicationLink
from designer.model.services import partnered_ids
from designer.model.set_values import automatic_paths
from designer.model.tiers import is_from_backup
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.extent import inter_site_links, oldest_era
from designer.planning.network.circuit_speeds import circuit_mbit
from designer.planning.owned_equipment import owned_equipment, with_owned_equipment
from designer.planning.repository_boxes import repository_boxes
from designer.planning.structure.era_change import built_on
from designer.report.versions.change_rows import change_row
from designer.resilience.evaluation.name_lists import abbreviated_list

_PRODUCT, _ARRAYS, _UNCOPIED = msg("Storage product"), msg("Arrays"), msg("VMs without a second copy")
_CAPACITY, _DRIVES, _LINKS = msg("Volumes"), msg("Drives per node"), msg("Links between the sites")
_CPUS = msg("CPUs")
_ARRAY_CAPACITY = msg("Array capacity")
_REPOSITORIES = msg("Backup capacity needed")
_OPTIONS = (_ARRAYS, msg("Mediator"), msg("Data copies"), msg("Replication link"), field_label("interval_s"))
_TOLD_OR_FOLLOWING = {
    *VM_FACTS, "requirements", "targets", "automatic_failover_wanted", "change_percent", "host_peak_mib_s", "place",
    "name_services_outside", "vlan", "subnet", "secondary_subnet", "gateway_address", "distance_km", "rtt_us",
    "sockets", "cores_per_socket", "memory_mib", "preset", "votes", "rate_mbit", "size_gib", "usable_gib", "drives",
    "drive_gib", "family", "model", "protocol", "interval_s", "copies", "nics", "ports", "hbas", "node", "luns",
    "preferred_owners", "possible_owners", "kept_local", "replicated", "costs", "price",
    "cpu_family", "cpu_vendor", "made_for", "owned", "fabrics_owned", "planned_gib", "automatic_ports",
    "orders_by_need", "shares_routes", "host_isl_mbit", "had_local_paths", "has_chosen_fibre_channel",
}  # fmt: skip
"""Fields that another line tells, or that the program adjusts after a decision."""


def design_changes(before: Design, after: Design, swapped: Design | None = None) -> tuple[Message, ...]:
    """``swapped`` is the earlier design with the present primary site, if that has changed."""
    old, new = _choices(before), _choices(after)

    def told(*titles: Message | str) -> list[Message]:
        return [change_row(title, old[title], new[title]) for title in titles if old[title] != new[title]]

    product = told(_PRODUCT)
    storage = product + told(_ARRAYS) if product else told(*_OPTIONS)
    if before.arrays and after.arrays:
        storage += told(field_label("san"), _ARRAY_CAPACITY)
    if old[_REPOSITORIES] and new[_REPOSITORIES]:
        storage += told(_REPOSITORIES)
    others: Iterable[Message] = ()
    if before.id == after.id:
        others = _other_settings(_with_facts_of(after, swapped or before), after, has_new_storage=bool(product))
    return (
        *_node_count(before, after),
        *_server(before, after),
        *told(_CPUS),
        *storage,
        *told(_CAPACITY, _DRIVES, _UNCOPIED, _LINKS, msg("Witness"), msg("Nodes without a vote")),
        *others,
    )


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


def _choices(design: Design) -> dict[Message | str, tuple[Message | str, ...]]:
    carried = [link for link in design.replication_links if is_on_routes(design, link)]
    rates = Counter[int]()
    for link in sorted((link for link in inter_site_links(design) if link not in carried), key=circuit_mbit):
        rates[circuit_mbit(link)] += link.paths if isinstance(link, ReplicationLink) else 1
    drives = sorted({(node.drives, node.drive_gib) for node in design.nodes if node.drives})
    partnered = partnered_ids(design)
    needing_copy = (vm for vm in design.vms if not is_from_backup(design, vm) and vm.id not in partnered)
    uncopied = sum(vm.kept_local or not vm.replicated for vm in needing_copy)
    return equipment_of(design) | {
        _CPUS: tuple(sorted({node.cpu_family for node in design.nodes} - {""})),
        _ARRAY_CAPACITY: tuple(dict.fromkeys(gib_text(ordered_gib(design, array)) for array in design.arrays)),
        _REPOSITORIES: tuple(dict.fromkeys(box.detail for box in repository_boxes(design))),
        _UNCOPIED: (str(uncopied),),
        _LINKS: tuple(msg("{n} × {rate}", n=count, rate=rate_text(rate)) for rate, count in rates.items()),
        _CAPACITY: (msg("{value}\u00a0GiB", value=sum(lun.r1.size_gib for lun in design.luns)),),
        _DRIVES: tuple(msg("{n} × {facts}", n=n, facts=drive_size_text(size)) for n, size in drives),
    }


def _node_count(before: Design, after: Design) -> Iterator[Message]:
    old, new = (
        "+".join(str(len(nodes)) for site in design.sites if (nodes := design.nodes_in(site.id))) or "0"
        for design in (before, after)
    )
    if old != new:
        yield change_row(msg("Servers"), old, new)


def _server(before: Design, after: Design) -> Iterator[Message]:
    old, new = (
        Counter(sorted((node.sockets, node.cores_per_socket, node.memory_mib) for node in design.nodes))
        for design in (before, after)
    )
    if len(old) == len(new) == 1:
        parts = zip(_sizes(*min(old)), _sizes(*min(new)), strict=True)
        if changed := {was: now for was, now in parts if was != now}:
            yield change_row(msg("Size of a server"), tuple(changed), tuple(changed.values()))
    elif old != new:
        yield change_row(msg("Size of a server"), _models(old), _models(new))


def _models(counts: Counter[tuple[int, int, int]]) -> tuple[Message | str, ...]:
    models = [
        msg("{count} with {sizes}", count=count, sizes=with_commas(*_sizes(*size))) for size, count in counts.items()
    ]
    return abbreviated_list(models)


def _sizes(sockets: int, cores: int, memory_mib: int) -> tuple[Message, Message]:
    return msg("{n} × {facts}", n=sockets, facts=msg_n("{n} core", "{n} cores", cores)), memory_text(memory_mib)


def _other_settings(before: Design, after: Design, *, has_new_storage: bool) -> Iterator[Message]:
    """Another storage product sets most things anew, apart from the nodes and the heartbeat."""
    told = _TOLD_OR_FOLLOWING.union(MODEL_FIELDS if any(_server(before, after)) else ())
    repository_ids = {box.id for box in repository_boxes(after)}
    names = [
        field_label(change.field)
        for change in difference(before, after).altered
        if told.isdisjoint(change.path)
        and change.element not in repository_ids
        and not (has_new_storage and change.element not in after.node_ids and change.path[0] != "heartbeat")
    ]
    if before.network_layout != after.network_layout:
        names.append(field_label("network_layout"))
    boxes = {box.name for box in before.client_boxes} ^ {box.name for box in after.client_boxes}
    return _details([*names, *sorted(boxes)])
