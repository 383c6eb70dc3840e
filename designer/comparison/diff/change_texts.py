"""Describe changed properties: element, property, old value and new value."""

from enum import Enum

from designer.base.grouping import group_by
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, msg_n, with_aside, with_label
from designer.base.units import memory_text, with_unit
from designer.comparison.diff.difference import CLUSTER, Altered, Difference
from designer.editing.support.lookups import caption, end_caption
from designer.model.design import Design
from designer.model.labels.choice_labels import name_of_choice
from designer.model.labels.field_labels import field_label
from designer.model.prices import Price
from designer.model.surroundings import Arrow
from designer.resilience.evaluation.name_lists import abbreviated_list

_LABELLING_NUMBERS = {"vlan", "cpu_year", "open_ports", "port"}
_OF_IDS = {"preset", "confirmed"}
_OF_PLACEMENT = {"preferred_owners", "possible_owners", "node", "luns"}
_MOST_PLACEMENTS = 6
_MOST_NAMES = 40


def altered_texts(found: Difference, before: Design, after: Design) -> tuple[Message, ...]:
    """Return one text for the elements that changed alike, and last one for the cluster settings."""
    is_reshuffled = sum(change.field in _OF_PLACEMENT for change in found.altered) > _MOST_PLACEMENTS
    unvalued = _OF_IDS | _OF_PLACEMENT if is_reshuffled else _OF_IDS
    alike = group_by(found.altered, lambda change: _change_text(change, before, after, unvalued))
    by_elements = group_by(alike, lambda text: tuple(dict.fromkeys(change.element for change in alike[text])))
    return tuple(
        with_label(_names(keys, after), tuple(texts))
        for keys, texts in sorted(by_elements.items(), key=lambda entry: CLUSTER in entry[0])
    )


def element_text(design: Design, element_id: str) -> Message | str:
    """Name an element in a list of changes; an arrow by its ends, since its label says little alone."""
    arrow = design.find(element_id)
    if not isinstance(arrow, Arrow):
        return caption(design, element_id)
    ends = msg("arrow {a} → {b}", a=caption(design, arrow.a), b=end_caption(design, arrow.b))
    return with_aside(ends, arrow.name) if arrow.name else ends


def value_text(design: Design, field: str, value: object) -> Message | str:
    """The value of a field with its unit; ids as the names they have in the design, a dash for none."""
    if field == "tiers" and isinstance(value, tuple):
        field, value = "name", tuple(tier.name for tier in value)
    match value:
        case None | () | "":
            return "–"
        case bool():
            return msg_in("answer", "yes") if value else msg_in("answer", "no")
        case Enum():
            return name_of_choice(value)
        case int() | float():
            return _number_text(field, value)
        case str():
            return value if field in {"name", "tier"} else element_text(design, value)
        case tuple() if all(isinstance(item, str | Enum | int) for item in value):
            return as_message(tuple(value_text(design, field, item) for item in value))
        case tuple():
            return msg_n("{n} entry", "{n} entries", len(value))
    return msg_in("value", "set")


def _number_text(field: str, value: float) -> Message | str:
    if field in _LABELLING_NUMBERS:
        return str(value)
    if field == "memory_mib":
        return memory_text(int(value))
    if field in Price.model_fields:
        digits = 2 if value % 1 else 0
        return as_message(Decimal(value, digits))
    return as_message(with_unit(field, value))


def _names(elements: tuple[str, ...], design: Design) -> tuple[Message | str, ...]:
    names = tuple(msg("Cluster") if key == CLUSTER else element_text(design, key) for key in elements)
    return names if len(names) <= _MOST_NAMES else abbreviated_list(names)


def _change_text(change: Altered, before: Design, after: Design, unvalued: set[str]) -> Message:
    old, new = value_text(before, change.field, change.old), value_text(after, change.field, change.new)
    if change.field in unvalued or old == new:
        return msg("{property} changed", property=field_label(change.field))
    return msg("{property} {old} → {new}", property=field_label(change.field), old=old, new=new)
