"""Describe changed properties: element, property, old value and new value."""

from enum import Enum

from designer.base.texts import Decimal, Message, msg, msg_in, msg_n
from designer.base.units import with_unit
from designer.comparison.diff.difference import CLUSTER, Altered, Difference
from designer.editing.support.lookups import caption
from designer.help.choice_labels import name_of_choice
from designer.help.field_labels import field_label
from designer.model.design import Design
from designer.model.prices import Price
from designer.model.surroundings import Arrow


def altered_texts(found: Difference, before: Design, after: Design) -> tuple[Message, ...]:
    """Return one text per changed element, then one for the cluster settings."""
    by_element: dict[str, list[Message]] = {}
    for change in found.altered:
        by_element.setdefault(change.element, []).append(_change_text(change, before, after))
    return tuple(
        msg("{name}: {changes}", name=_name(element, after), changes=tuple(steps))
        for element, steps in sorted(by_element.items(), key=lambda entry: entry[0] == CLUSTER)
    )


def element_text(design: Design, element_id: str) -> Message | str:
    """Name an element in a list of changes; an arrow by its ends, since its label says little alone."""
    arrow = design.find(element_id)
    if not isinstance(arrow, Arrow):
        return caption(design, element_id)
    ends = msg("arrow {a} → {b}", a=caption(design, arrow.a), b=caption(design, arrow.b))
    return msg("{value} ({origin})", value=ends, origin=arrow.name) if arrow.name else ends


def value_text(design: Design, field: str, value: object) -> Message | str:
    """The value of a field with its unit; ids as the names they have in the design, a dash for none."""
    match value:
        case None | () | "":
            return "–"
        case bool():
            return msg_in("answer", "yes") if value else msg_in("answer", "no")
        case Enum():
            return name_of_choice(value)
        case int() | float():
            number = Decimal(value, 2 if value % 1 else 0) if field in Price.model_fields else with_unit(field, value)
            return msg("{value}", value=number)
        case str():
            return design.name_of(value)
        case tuple() if all(isinstance(item, str | Enum | int) for item in value):
            return msg("{values}", values=tuple(value_text(design, field, item) for item in value))
        case tuple():
            return msg_n("{n} entry", "{n} entries", len(value))
    return msg_in("value", "set")


def _name(element: str, design: Design) -> Message | str:
    return msg("Cluster") if element == CLUSTER else element_text(design, element)


def _change_text(change: Altered, before: Design, after: Design) -> Message:
    return msg(
        "{property} {old} → {new}",
        property=field_label(change.field),
        old=value_text(before, change.field, change.old),
        new=value_text(after, change.field, change.new),
    )
