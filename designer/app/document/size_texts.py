"""Say in a line or two how the hardware has changed, and which quotations no longer apply.

What is bought counts, and the replication interval. VMs that move, and volumes that grow within the ordered capacity,
are not mentioned.
"""

from collections.abc import Container, Iterator, Mapping, Sequence

from designer.analysis.lookups import sized_gib
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import MIB_PER_GIB, duration_text, gib_text, memory_text, microseconds
from designer.costs.bill import part_name
from designer.costs.lost_prices import LostPrice, lost_prices
from designer.costs.short_names import capacity_text
from designer.infrastructure.topology.carriers import is_on_routes
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.array import Array
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.project import Project
from designer.model.set_values import SIZES, Generated, generated_elements, is_owned, value_of
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.network.circuit_speeds import bandwidth_text
from designer.resilience.evaluation.name_lists import named

SizeChanges = Mapping[str, tuple[Message, ...]]
"""The phrases of each variant whose hardware has changed, by its id."""


def size_phrases(before: Design, after: Design, known_ids: Container[str]) -> tuple[Message, ...]:
    """Return phrases such as "512 → 768 GiB per node" for the elements with these ids, which ``before`` must have."""
    phrases = [*_server_phrases(before, after, known_ids), *_array_phrases(before, after, known_ids)]
    old_rates = _circuit_rates(before)
    for link_id, rate in _circuit_rates(after).items():
        if link_id in known_ids and old_rates.get(link_id, rate) != rate:
            phrases.append(msg("{before} → {after} per link", before=old_rates[link_id], after=rate))
    phrases += _interval_phrases(before, after)
    return tuple(dict.fromkeys(phrases))


def sizes_text(before: Project, after: Project, changes: SizeChanges, shown: str) -> Message:
    """Give the figures of one variant, if possible the ``shown`` one, and only name the others."""
    first_id = shown if shown in changes else next(iter(changes))
    figures = msg("{variant}: {changes}.", variant=after.design(first_id).label, changes=changes[first_id])
    labels = tuple(after.design(design_id).label for design_id in changes if design_id != first_id)
    others = msg("Sizes also changed in {labels}.", labels=labels) if labels else None
    lost = [price for design_id in changes for price in lost_prices(before, after, design_id)]
    return sentences(figures, others, lost_prices_text(lost))


def overridden_sizes_text(before: Project, after: Project) -> Message | None:
    """Name the set sizes that no longer apply, because owned equipment has taken the place of their elements."""
    old_by_id = {design.id: design for design in before.designs}
    phrases = []
    labels = []
    for design in after.designs:
        old = old_by_id.get(design.id, design)
        overridden = [] if old is design else list(_overridden_phrases(old, design))
        if overridden:
            phrases += overridden
            labels.append(design.label)
    if not phrases:
        return None
    sizes = tuple(dict.fromkeys(phrases))
    return msg("In {variants}, owned equipment replaces what you set: {sizes}.", variants=tuple(labels), sizes=sizes)


def _overridden_phrases(before: Design, after: Design) -> Iterator[Message]:
    """Use the earlier names, under which the sizes were set. A swap of the sites changes them."""
    owned_by_id = {element.id: element for element in generated_elements(after) if is_owned(element)}
    for old in generated_elements(before):
        if old.id in owned_by_id and not is_owned(old):
            sizes = tuple(_overridden_sizes(before, old, owned_by_id[old.id]))
            if sizes:
                yield msg("{title} ({subject})", title=sizes, subject=before.name_of(old.id))


def _overridden_sizes(before: Design, old: Generated, owned: Generated) -> Iterator[Message]:
    if isinstance(old, Array) and isinstance(owned, Array):
        is_set = old.usable_gib is not None or ValueKind.VOLUME_SIZE in old.set_values
        if is_set and sized_gib(before, old) != owned.usable_gib:
            yield capacity_text(sized_gib(before, old))
        return
    kinds = [kind for kind in old.set_values if kind in SIZES and value_of(old, kind) != value_of(owned, kind)]
    if isinstance(old, NetworkLink | ReplicationLink) and kinds:
        yield bandwidth_text(before, old)
    elif isinstance(old, Node):
        texts = {
            ValueKind.MEMORY: memory_text(old.memory_mib),
            ValueKind.CPU: msg_n("{n} core", "{n} cores", _cores(old)),
            ValueKind.DRIVES: _drives(old),
        }
        yield from (texts[kind] for kind in kinds)


def _server_phrases(before: Design, after: Design, known_ids: Container[str]) -> Iterator[Message]:
    """Name the servers, unless all change alike."""
    nodes = [node for node in after.nodes if node.id in known_ids]
    by_change = group_by(nodes, lambda node: tuple(_node_changes(before.node(node.id), node)))
    for changes, alike in by_change.items():
        if not changes:
            continue
        if len(by_change) == 1:
            yield msg("{changes} per node", changes=changes)
        else:
            yield msg("{title} ({subject})", title=changes, subject=named(after, [node.id for node in alike]))


def _array_phrases(before: Design, after: Design, known_ids: Container[str]) -> Iterator[Message]:
    """Name the arrays, unless all change alike."""
    arrays = [array for array in after.arrays if array.id in known_ids]
    by_change = group_by(arrays, lambda array: (sized_gib(before, before.array(array.id)), sized_gib(after, array)))
    for (old_gib, new_gib), alike in by_change.items():
        if old_gib == new_gib:
            continue
        change = _capacity_change(old_gib, new_gib)
        if len(by_change) == 1:
            yield change
        else:
            yield msg("{title} ({subject})", title=change, subject=tuple(array.name for array in alike))


def _capacity_change(old_gib: int, new_gib: int) -> Message:
    """Give the capacities in TiB, as the bill does, unless rounding would hide the change."""
    size_text = gib_text if str(capacity_text(old_gib)) == str(capacity_text(new_gib)) else capacity_text
    return msg("array capacity {before} → {after}", before=size_text(old_gib), after=size_text(new_gib))


def _interval_phrases(before: Design, after: Design) -> Iterator[Message]:
    old_s = clusters_of(before).settings.interval_s
    new_s = clusters_of(after).settings.interval_s
    if old_s != new_s:
        old = duration_text(microseconds(old_s))
        yield msg("replication interval {before} → {after}", before=old, after=duration_text(microseconds(new_s)))


def _node_changes(old: Node, new: Node) -> Iterator[Message]:
    if old.memory_mib != new.memory_mib:
        yield msg("{before} → {after}", before=old.memory_mib // MIB_PER_GIB, after=memory_text(new.memory_mib))
    if _cores(old) != _cores(new):
        yield msg("{before} → {after} cores", before=_cores(old), after=_cores(new))
    elif old.sockets != new.sockets:
        yield msg("{before} → {after} CPUs", before=old.sockets, after=new.sockets)
    if (old.drives, old.drive_gib) != (new.drives, new.drive_gib):
        yield msg("{before} → {after} of drives", before=_drives(old), after=_drives(new))


def _cores(node: Node) -> int:
    return node.sockets * node.cores_per_socket


def _drives(node: Node) -> Message:
    return msg("{n} × {facts}", n=node.drives, facts=drive_size_text(node.drive_gib))


def _circuit_rates(design: Design) -> dict[str, Message]:
    """Replication that runs over the LAN has no circuit of its own."""
    carried = {link.id for link in design.replication_links if is_on_routes(design, link)}
    return {link.id: bandwidth_text(design, link) for link in inter_site_links(design) if link.id not in carried}


def lost_prices_text(lost: Sequence[LostPrice]) -> Message | None:
    if not lost:
        return None
    groups = tuple(dict.fromkeys(part_name(price.part) for price in lost))
    labels = tuple(dict.fromkeys(price.variant_label for price in lost))
    return msg("In {variants}, the quotation no longer applies to the changed {parts}.", variants=labels, parts=groups)
