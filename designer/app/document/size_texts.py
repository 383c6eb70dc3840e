"""Say in a line or two how the hardware has changed, and which quotations no longer apply.

What is bought counts, and the replication interval. VMs that move, and volumes that grow within the ordered capacity,
are not mentioned.
"""

from collections.abc import Iterator, Mapping, Sequence, Set

from designer.analysis.lookups import sized_gib
from designer.base.texts import Message, msg, msg_n, sentences, with_aside, with_semicolons
from designer.base.units import capacity_text
from designer.costs.bill import part_name
from designer.costs.lost_prices import LostPrice, lost_prices
from designer.editing.hardware.comparison import compare_hardware
from designer.editing.hardware.measures import BANDWIDTH, CORES, DRIVES, INTERVAL, MEMORY, SIZED_CAPACITY, circuit_links
from designer.editing.hardware.size_texts import size_text, times_text
from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import Node
from designer.model.project import Project
from designer.model.set_values import SIZES, Generated, generated_elements, is_owned, value_of
from designer.model.value_kind import ValueKind

SizeChanges = Mapping[str, tuple[Message, ...]]
"""The phrases of each variant whose hardware has changed, by its id."""
_MEASURES = (MEMORY, CORES, DRIVES, SIZED_CAPACITY, BANDWIDTH, INTERVAL)


def size_phrases(before: Design, after: Design, known_ids: Set[str]) -> tuple[Message, ...]:
    """Return phrases such as "Memory per node 512 GiB → 768 GiB", but none that is only of elements with other ids."""
    bought_ids = {element.id for element in (*after.nodes, *after.arrays, *circuit_links(after))}
    mentioned_ids = known_ids & bought_ids
    phrases = []
    for change in compare_hardware(before, after, _MEASURES):
        if change.subjects and mentioned_ids.isdisjoint(change.subjects):
            continue
        old, new = change.before or msg("none"), change.after or msg("none")
        phrases.append(msg("{property} {old} → {new}", property=change.title, old=old, new=new))
    return tuple(phrases)


def sizes_text(before: Project, after: Project, changes: SizeChanges, shown: str) -> Message:
    """Give the figures of one variant, if possible the ``shown`` one, and only name the others."""
    first_id = shown if shown in changes else next(iter(changes))
    phrases = with_semicolons(*changes[first_id])
    figures = msg("New sizes in {label}: {sizes}.", label=after.design(first_id).label, sizes=phrases)
    labels = tuple(after.design(design_id).label for design_id in changes if design_id != first_id)
    others = msg("Hardware was also resized in {labels}.", labels=labels) if labels else None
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
                yield with_aside(sizes, before.name_of(old.id))


def _overridden_sizes(before: Design, old: Generated, owned: Generated) -> Iterator[Message]:
    if isinstance(old, Array) and isinstance(owned, Array):
        is_set = old.usable_gib is not None or ValueKind.VOLUME_SIZE in old.set_values
        if is_set and sized_gib(before, old) != owned.usable_gib:
            yield capacity_text(sized_gib(before, old))
        return
    kinds = [kind for kind in old.set_values if kind in SIZES and value_of(old, kind) != value_of(owned, kind)]
    for kind in kinds:
        if isinstance(old, Node) and kind is ValueKind.CPU:
            yield times_text(old.sockets, msg_n("{n} core", "{n} cores", old.cores_per_socket))
        else:
            yield size_text(before, old, kind)


def lost_prices_text(lost: Sequence[LostPrice]) -> Message | None:
    if not lost:
        return None
    groups = tuple(dict.fromkeys(part_name(price.part) for price in lost))
    labels = tuple(dict.fromkeys(price.variant_label for price in lost))
    return msg("In {variants}, the quotation no longer applies to the changed {parts}.", variants=labels, parts=groups)
