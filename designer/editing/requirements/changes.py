"""What an edit changes in a variant's hardware, as short lines."""

from collections.abc import Callable, Iterable, Iterator

from designer.analysis.lookups import sized_gib
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, yes_or_no
from designer.base.units import duration_text, gib_text, memory_text, microseconds, milliseconds_text
from designer.infrastructure.storage.selection import protected_volumes
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.node import Node
from designer.model.products import products_of
from designer.planning.network.circuit_speeds import bandwidth_text
from designer.planning.storage_choice import storage_choice_of
from designer.resilience.evaluation.name_lists import named

_Text = Message | str
_Values = tuple[_Text, ...]


def main_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return what a notice says of another product: the product, and what else there is to buy."""
    old, new = equipment_of(before), equipment_of(after)
    told: list[_Text] = [msg("Storage product"), msg("Nodes"), msg("Arrays"), msg("Witness")]
    if before.arrays and after.arrays:
        told.append(field_label("san"))
    equipment = (_line(what, old[what], new[what]) for what in told if old[what] != new[what])
    return (*equipment, *_sizing_changes(before, after), *moves(before, after))


def hardware_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return lines such as "Memory per node: 512 GiB → 768 GiB": first the equipment, then sizes and placement."""
    old, new = equipment_of(before), equipment_of(after)
    equipment = (_line(what, old[what], new[what]) for what in new if old[what] != new[what])
    return (*equipment, *_renaming(before, after), *_sizing_changes(before, after), *moves(before, after))


def size_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """Return a line for each generated value that differs, and for the VMs that gain or lose the second site."""
    lines = _sizing_changes(before, after)
    if _interval(before) == _interval(after):
        return lines
    return (*lines, _line(field_label("interval_s"), _interval(before), _interval(after)))


def _sizing_changes(before: Design, after: Design) -> tuple[Message, ...]:
    """These are the generated values that :func:`equipment_of` lacks."""
    return (
        *_copy_changes(before, after),
        *_node_changes(msg("Memory per node"), _memory, before, after),
        *_node_changes(msg("Cores per node"), _cores, before, after),
        *_node_changes(msg("CPUs"), lambda node: node.cpu_family, before, after),
        *_node_changes(field_label("processor_compatibility"), _compatibility, before, after),
        *_node_changes(msg("Votes"), lambda node: str(node.votes), before, after),
        *_capacity_changes(before, after),
        *_link_changes(before, after),
        *_length_changes(before, after),
    )


def moves(before: Design, after: Design) -> tuple[Message, ...]:
    """Count the VMs that get another node or volume."""
    pairs = [(before.vm(vm.id), vm) for vm in after.vms if vm.id in before.by_id]
    lines = []
    if moved := sum(old.node != new.node for old, new in pairs):
        lines.append(msg_n("{n} VM moves to another node", "{n} VMs move to other nodes", moved))
    if moved := sum(old.luns != new.luns for old, new in pairs):
        lines.append(msg_n("{n} VM moves to another volume", "{n} VMs move to other volumes", moved))
    return tuple(lines)


def _line(what: _Text, before: _Values, after: _Values) -> Message:
    return msg("{what}: {before} → {after}", what=what, before=before or msg("none"), after=after or msg("none"))


def equipment_of(design: Design) -> dict[_Text, _Values]:
    choice = storage_choice_of(design)
    products = products_of(design) or (() if choice is None else (choice.product,))
    models = group_by(design.arrays, lambda array: array.model or name_of_choice(array.family))
    return {
        msg("Storage product"): tuple(product.title for product in products),
        msg("Nodes"): _counted(len(design.nodes)),
        msg("Sites"): tuple(site.name for site in design.sites),
        msg("Arrays"): tuple(_times(len(arrays), model) for model, arrays in models.items()),
        field_label("san"): (name_of_choice(design.san),) if design.arrays else (),
        msg("Nodes without a vote"): tuple(node.name for node in design.nodes if not node.votes),
        msg("Mediator"): tuple(design.name_of(each.site) if each.site else msg("Cloud") for each in design.mediators),
        msg("Witness"): () if design.witness is None else (name_of_choice(design.witness.kind),),
        msg("Data copies"): _distinct(str(pool.copies) for pool in design.pools),
        msg("Number of CSVs"): _counted(sum(lun.csv for lun in design.luns)),
        msg("Other LUNs"): _counted(sum(not lun.csv for lun in design.luns)),
        msg("Host paths to the other site"): _counted(sum(link.carried_by is not None for link in design.san_links)),
        msg("Replication link"): tuple(name_of_choice(link.protocol) for link in design.replication_links),
        field_label("interval_s"): _interval(design),
        msg("Cluster Enabler"): (name_of_choice(design.cluster.enabler.product),),
    }


def _interval(design: Design) -> _Values:
    if not replicated_vms(design):
        return ()
    return (duration_text(microseconds(clusters_of(design).settings.interval_s)),)


def _renaming(before: Design, after: Design) -> Iterator[Message]:
    old, new = clusters_of(before).settings, clusters_of(after).settings
    if old.product is new.product and old.title != new.title:
        yield _line(field_label("product_name"), (old.title,), (new.title,))


def _node_changes(title: _Text, size: Callable[[Node], _Text], before: Design, after: Design) -> Iterator[Message]:
    """Name the nodes, unless all change alike."""
    kept = (node for node in after.nodes if node.id in before.node_ids)
    groups = group_by(kept, lambda node: (size(before.node(node.id)), size(node)))
    for (old, new), nodes in groups.items():
        site = nodes[0].site
        names = after.name_of(site) if tuple(nodes) == after.nodes_in(site) else tuple(node.name for node in nodes)
        if old != new:
            some = msg("{title} ({subject})", title=title, subject=names)
            yield _line(title if len(groups) == 1 else some, (old,), (new,))


def _copy_changes(before: Design, after: Design) -> Iterator[Message]:
    pairs = ((before.vm(vm.id), vm) for vm in after.vms if vm.id in before.by_id)
    changed = (new for old, new in pairs if (old.kept_local, old.replicated) != (new.kept_local, new.replicated))
    had, has = _copied(before), _copied(after)
    for (gain, is_local), vms in group_by(changed, lambda vm: ((vm.id in has) - (vm.id in had), vm.kept_local)).items():
        if gain > 0:
            what = msg_n("{n} VM gets a second copy", "{n} VMs get a second copy", len(vms))
        elif gain < 0:
            what = msg_n("{n} VM loses its second copy", "{n} VMs lose their second copy", len(vms))
        elif is_local:
            what = msg_n("{n} VM is kept at one site", "{n} VMs are kept at one site", len(vms))
        else:
            what = msg_n("{n} VM is no longer kept at one site", "{n} VMs are no longer kept at one site", len(vms))
        yield msg("{title} ({subject})", title=what, subject=named(after, [vm.id for vm in vms]))


def _copied(design: Design) -> set[str]:
    mirrored = {lun.id for lun in protected_volumes(design)}
    return {vm.id for vm in (*replicated_vms(design), *(vm for vm in design.vms if mirrored.intersection(vm.luns)))}


def _memory(node: Node) -> Message:
    return memory_text(node.memory_mib)


def _compatibility(node: Node) -> Message:
    return yes_or_no(node.processor_compatibility)


def _cores(node: Node) -> Message:
    return _times(node.sockets, str(node.cores_per_socket))


def _drives(node: Node) -> Message:
    return _times(node.drives, drive_size_text(node.drive_gib)) if node.drives else msg("none")


def _capacity_changes(before: Design, after: Design) -> Iterator[Message]:
    old, new = (sum(lun.r1.size_gib for lun in design.luns) for design in (before, after))
    if old != new:
        yield _line(msg("Volumes"), (gib_text(old),), (gib_text(new),))
    for lun in (lun for lun in after.luns if old == new and lun.id in before.by_id):
        was, now = (_distinct(gib_text(copy.size_gib) for copy in each.copies) for each in (before.lun(lun.id), lun))
        if was != now:
            yield _line(lun.name, was, now)
    was, now = _array_capacities(before), _array_capacities(after)
    if was and now and was != now:
        yield _line(msg("Array capacity"), was, now)
    yield from _node_changes(msg("Drives per node"), _drives, before, after)


def _array_capacities(design: Design) -> _Values:
    return _distinct(gib_text(sized_gib(design, array)) for array in design.arrays)


def _link_changes(before: Design, after: Design) -> Iterator[Message]:
    old, new = _rates(before), _rates(after)
    for (was, now), ids in group_by(old | new, lambda key: (old.get(key, ()), new.get(key, ()))).items():
        if was != now:
            yield _line(", ".join(map((after if now else before).name_of, ids)), was, now)


def _length_changes(before: Design, after: Design) -> Iterator[Message]:
    old, new = _lengths(before), _lengths(after)
    changed = [key for key in new if old.get(key, new[key]) != new[key]]
    for (was, now), ids in group_by(changed, lambda key: (old[key], new[key])).items():
        yield _line(", ".join(map(after.name_of, ids)), was, now)


def _lengths(design: Design) -> dict[str, _Values]:
    lengths: dict[str, _Values] = {}
    for link in design.network_links + design.replication_links:
        distance = (msg("{value}\u00a0km", value=link.distance_km),) if link.distance_km else ()
        lengths[link.id] = (*distance, milliseconds_text(link.rtt_us))
    return lengths


def _rates(design: Design) -> dict[str, _Values]:
    carried = {link.id for link in design.replication_links if is_on_routes(design, link)}
    links = design.network_links + design.replication_links
    return {link.id: (msg("over the LAN") if link.id in carried else bandwidth_text(design, link),) for link in links}


def _distinct(values: Iterable[_Text]) -> _Values:
    return tuple(dict.fromkeys(values))


def _counted(count: int) -> _Values:
    return (str(count),) if count else ()


def _times(count: int, what: _Text) -> Message:
    return msg("{n} × {facts}", n=count, facts=what)
