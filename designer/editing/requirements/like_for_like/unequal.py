"""Find the equipment in which variants of one product are unequal. Every output that reports it asks here.

Variants with the same product and node counts exist to differ. If two of them differ in their arrays, neither is
compared with the others in its arrays. Nor does a variant count while it is being drawn.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import partial

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, as_message, msg, sentences, with_aside
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.requirements.differences import values_text
from designer.editing.requirements.like_for_like.choices import CHOICES, Chosen, EquipmentChoice, Slot
from designer.editing.requirements.like_for_like.commands import EquipmentCopy, MakeEqual
from designer.editing.requirements.like_for_like.server_sizes import (
    SERVER_SIZES,
    nodes_with_set,
    set_size_text,
    set_sizes,
    unusual_nodes,
)
from designer.editing.requirements.out_of_date import can_be_sized
from designer.model.design import Design
from designer.model.set_values import ValueKey, value_of
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.planning.extent import node_counts
from designer.planning.platforms import platform_of

MAKE_AUTOMATIC = msg("Make automatic")
_ChosenByDesign = Mapping[str, Chosen]


class UnequalEquipment(Struct, frozen=True):
    """One difference between the variants ``design_ids``. The ``remedy`` ends it, and is offered as ``offer``."""

    design_ids: tuple[str, ...]
    text: Message
    offer: Message
    remedy: MakeEqual | MakeAutomatic


def unequal_equipment(designs: Sequence[Design]) -> tuple[UnequalEquipment, ...]:
    found: list[UnequalEquipment | None] = []
    for family in families(designs):
        found += [_unequal_choice(choice, family) for choice in CHOICES]
        found += [unequal_servers(design, family) for design in family]
    return tuple(filter(None, found))


def unequal_note(designs: Sequence[Design]) -> Message | None:
    """Word the differences for a text without a heading; None if there are none."""
    found = unequal_equipment(designs)
    if not found:
        return None
    return sentences(msg("The variants' equipment differs."), *(unequal.text for unequal in found))


def families(designs: Sequence[Design]) -> Iterator[Sequence[Design]]:
    """Yield the complete variants of each product that comes in more than one node count. All are new clusters."""
    complete = [design for design in designs if can_be_sized(design) and not design.is_in_service]
    for family in group_by(complete, lambda design: platform_of(design).storage).values():
        if len(set(map(node_counts, family))) > 1:
            yield family


def comparable(family: Sequence[Design], value_in: Callable[[Design], object]) -> list[Design]:
    """Leave out the variants that differ in this value from another with their node counts."""
    meant_to_differ: set[str] = set()
    for twins in group_by(family, node_counts).values():
        if any(value_in(twin) != value_in(twins[0]) for twin in twins[1:]):
            meant_to_differ.update(twin.id for twin in twins)
    return [design for design in family if design.id not in meant_to_differ]


def chosen_values(choice: EquipmentChoice, design: Design) -> dict[Slot, object]:
    return {slot: chosen.value for slot, chosen in choice.read(design).items()}


def unequal_servers(design: Design, family: Sequence[Design]) -> UnequalEquipment | None:
    """Return the sizes that are set in this variant's servers but automatic in another's; None if there are none."""
    concerned_ids = {design.id}
    texts = []
    values: list[ValueKey] = []
    for kind in SERVER_SIZES:
        rivals = _rivals_with_automatic(design, kind, family)
        nodes = unusual_nodes(design, kind) if rivals else []
        if nodes:
            concerned_ids.update(rival.id for rival in rivals)
            texts.append(set_size_text(design, kind, nodes))
            values += [(node.id, kind) for node in nodes_with_set(design, kind)]
    if not texts:
        return None
    design_ids = tuple(variant.id for variant in family if variant.id in concerned_ids)
    remedy = MakeAutomatic(design.id, tuple(values))
    return UnequalEquipment(design_ids, sentences(*texts), MAKE_AUTOMATIC, remedy)


def _rivals_with_automatic(design: Design, kind: ValueKind, family: Sequence[Design]) -> list[Design]:
    """Return the variants in which this size is automatic, and is not the one that is set here."""
    sizes = set(set_sizes(design, kind))
    compared = comparable(family, partial(set_sizes, kind=kind))
    if not sizes or all(variant is not design for variant in compared):
        return []
    rivals = []
    for rival in compared:
        rival_sizes = {value_of(node, kind) for node in rival.nodes}
        if not nodes_with_set(rival, kind) and rival_sizes != sizes:
            rivals.append(rival)
    return rivals


def _unequal_choice(choice: EquipmentChoice, family: Sequence[Design]) -> UnequalEquipment | None:
    designs = comparable(family, partial(chosen_values, choice))
    by_slot: dict[Slot, dict[str, Chosen]] = {}
    for design in designs:
        for slot, chosen in choice.read(design).items():
            by_slot.setdefault(slot, {})[design.id] = chosen
    differing = {slot: by_design for slot, by_design in by_slot.items() if _differs(by_design)}
    if not differing:
        return None

    copies = []
    for slot, by_design in differing.items():
        source_id, model = max(by_design.items(), key=lambda entry: entry[1].precedence)
        target_ids = [design_id for design_id, chosen in by_design.items() if chosen.value != model.value]
        copies += [EquipmentCopy(choice, slot, source_id, target_id) for target_id in target_ids]

    concerned = [design for design in designs if any(design.id in by_design for by_design in differing.values())]
    design_ids = tuple(design.id for design in concerned)
    text = _choice_text(choice, concerned, differing, is_whole=len(differing) == len(by_slot))
    source_ids = {copy.source_id for copy in copies}
    offer = msg("Make equal to {labels}", labels=tuple(design.label for design in designs if design.id in source_ids))
    return UnequalEquipment(design_ids, text, offer, MakeEqual(tuple(copies)))


def _differs(by_design: _ChosenByDesign) -> bool:
    """Whether the variants differ in a way worth reporting.

    Automatic sizes that differ do not count, and neither does a set size that equals the others' automatic one.
    """
    values = {chosen.value for chosen in by_design.values()}
    texts = {str(chosen.text) for chosen in by_design.values()}
    return len(values) > 1 and len(texts) > 1


def _choice_text(
    choice: EquipmentChoice, designs: Sequence[Design], differing: Mapping[Slot, _ChosenByDesign], *, is_whole: bool
) -> Message:
    """Word a difference: ``Array capacity (Brno): 50 TiB in “2+1”; 5 TiB in “2+2”``.

    It names a site if only that one differs.
    """
    values = {}
    for design in designs:
        texts = [by_design[design.id].text for by_design in differing.values() if design.id in by_design]
        values[design.id] = as_message(tuple(dict.fromkeys(texts)))

    title = choice.title
    sort, *other_sorts = {slot.sort for slot in differing}
    site = designs[0].site_with_role(sort) if isinstance(sort, SiteRole) else None
    if site is not None and not other_sorts and not is_whole:
        title = with_aside(title, site.name)
    return values_text(title, values, {design.id: design.label for design in designs})
