"""Judge a column by its values, since a heading can mislead or be unknown.

“Device” heads the hosts in one list and the disks' sizes in another, and “DC” a site or a yes for a domain controller.
Values alone do not settle it either: ON and OFF may be the state of the VM or of its firewall.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from itertools import islice

from designer.importing.parsing.heading_words import words_of
from designer.importing.parsing.power_states import is_about_power, power_of
from designer.importing.parsing.table import InventoryColumn, InventoryTable, flag_of, is_blank, plain_head, text_of

_SAMPLE = 200
_SIZE = re.compile(r"\d[\d., ]*[KMGT]i?B", re.IGNORECASE)
_DISK = re.compile(
    r"([a-z]:|\\\\|/dev/).*|.*\.(a?vhdx?|vmdk|qcow2)|(scsi|sata|ide|virtio|(hard )?disk)[ .:]?\d[\d.:]*",
    re.IGNORECASE,
)
_SHORT_DEVICE = re.compile(r"(s|h|x?v)d[a-z]\d?|[\d.,:]+")
_VM_STATE = re.compile(r"powered ?(on|off)|(vm |powerstate/)(running|stopped|deallocated)", re.IGNORECASE)
_POWER_WORD = re.compile(r"power(ed|state|stats?)?|pwr|running|napajeni")
_STATE_WORD = re.compile(rf"{_POWER_WORD.pattern}|stat(es?|us|s)?|stav|zustand|on")
_NEUTRAL_WORD = re.compile(r"vm|virtual|machine|serveru?|instance|stroje|current|aktualni|run(time)?|is|of|off")


def holds_sizes(table: InventoryTable, place: int) -> bool:
    """Return whether the heading or most cells have a unit of size."""
    return table.unit_at(place) is not None or _mostly(_SIZE.fullmatch, _texts(table, place))


def may_hold_names(table: InventoryTable, place: int) -> bool:
    """Return whether the column may name VMs, hosts, clusters or sites, which may also be numbered."""
    texts = _texts(table, place)
    are_flags = bool(texts) and all(text.isalpha() and flag_of(text) is not None for text in texts)
    # “sdc” and “2” could be a site and a node, but not under this heading.
    are_devices = plain_head(table.labels[place])[0] == "device" and _mostly(_SHORT_DEVICE.fullmatch, texts)
    return not (holds_sizes(table, place) or are_flags or are_devices or _mostly(_DISK.fullmatch, texts))


def holds_power_states(table: InventoryTable, place: int) -> bool:
    return _mostly(is_about_power, _texts(table, place))


def state_columns(table: InventoryTable, free: Iterable[int], known: Sequence[int] = ()) -> list[int]:
    """Return the columns that give the VMs' power state, the surest first. ``known`` have a usual heading for it."""
    by_heading, by_values = list(known), []
    for place in free:
        if _is_headed_as_state(table, place):
            by_heading.append(place)
        elif _mostly(_VM_STATE.fullmatch, _texts(table, place)):
            by_values.append(place)
    # “Power: Off” counts before “Status: OK” and “State: Texas”.
    by_heading.sort(key=lambda place: not holds_power_states(table, place))
    return by_heading + by_values


def _is_headed_as_state(table: InventoryTable, place: int) -> bool:
    """Accept “Power Stats” or “Server status” above such values, but not “Backup status” or “Power saving”."""
    words = words_of(table.labels[place]).words
    significant = [word for word in words if not _NEUTRAL_WORD.fullmatch(word)]
    if not significant or not all(map(_STATE_WORD.fullmatch, significant)):
        return False
    yes_means_on = any(map(_POWER_WORD.fullmatch, words)) and "off" not in words
    return _mostly(power_of if yes_means_on else is_about_power, _texts(table, place))


def _texts(table: InventoryTable, place: int) -> list[str]:
    column = InventoryColumn(place)
    cells = (row.at(column) for row in table)
    filled = (cell for cell in cells if not is_blank(cell))
    return [text_of(cell)[:200] for cell in islice(filled, _SAMPLE)]


def _mostly(test: Callable[[str], object], texts: Sequence[str]) -> bool:
    return 2 * sum(bool(test(text)) for text in texts) > len(texts)
