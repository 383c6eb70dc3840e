"""Find what an edit of one variant did to its equipment, and how the variants can stay like for like."""

from collections.abc import Sequence
from functools import partial

from msgspec import Struct

from designer.base.texts import Message
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.hardware.size_texts import SIZE_TITLES
from designer.editing.requirements.like_for_like.choices import CHOICES, EquipmentChoice, Slot
from designer.editing.requirements.like_for_like.commands import EquipmentCopy, MakeEqual
from designer.editing.requirements.like_for_like.server_sizes import SERVER_SIZES, set_sizes
from designer.editing.requirements.like_for_like.settings import WITNESS_TYPE, edited_setting
from designer.editing.requirements.like_for_like.unequal import chosen_values, comparable, families, unequal_servers
from designer.model.design import Design
from designer.model.value_kind import ValueKind
from designer.planning.extent import node_counts


class EditedEquipment(Struct, frozen=True):
    """The ``titles`` of what changed, if it is equipment that is compared, and the commands that are worth offering."""

    titles: tuple[Message, ...]
    apply_to_all: MakeEqual | None
    make_automatic: MakeAutomatic | None


def edited_equipment(before: Design, after: Design, designs: Sequence[Design]) -> EditedEquipment:
    """Return what an edit changed in one variant's equipment, and the commands that would keep the variants equal.

    ``designs`` are all variants after the edit, ``after`` among them.
    """
    family = next((family for family in families(designs) if any(design is after for design in family)), ())
    titles = []
    copies = []
    for choice in filter(None, (*CHOICES, WITNESS_TYPE, edited_setting(before, after))):
        old, new = chosen_values(choice, before), chosen_values(choice, after)
        slots = [slot for slot, value in new.items() if slot in old and old[slot] != value]
        if slots:
            titles.append(choice.title)
            copies += _copies(choice, slots, after, family)

    sizes = _changed_server_sizes(before, after)
    titles += [SIZE_TITLES[kind] for kind in sizes]
    servers = unequal_servers(after, family) if sizes else None
    release = None if servers is None else servers.remedy
    return EditedEquipment(
        tuple(titles),
        apply_to_all=MakeEqual(tuple(copies)) if copies else None,
        make_automatic=release if isinstance(release, MakeAutomatic) else None,
    )


def _copies(
    choice: EquipmentChoice, slots: Sequence[Slot], source: Design, family: Sequence[Design]
) -> list[EquipmentCopy]:
    """Return what it takes to bring these slots to the variants with other node counts."""
    others = [design for design in family if node_counts(design) != node_counts(source)]
    wanted = chosen_values(choice, source)
    copies = []
    for design in comparable(others, partial(chosen_values, choice)):
        present = chosen_values(choice, design)
        unequal = [slot for slot in slots if slot in present and present[slot] != wanted[slot]]
        copies += [EquipmentCopy(choice, slot, source.id, design.id) for slot in unequal]
    return copies


def _changed_server_sizes(before: Design, after: Design) -> list[ValueKind]:
    """Return the kinds of size whose set values the edit changed; none if it added or deleted a node."""
    if before.node_ids != after.node_ids:
        return []
    return [kind for kind in SERVER_SIZES if set_sizes(before, kind) != set_sizes(after, kind)]
