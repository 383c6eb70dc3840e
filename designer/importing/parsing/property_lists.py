"""Read what PowerShell's ``Format-List`` prints: a block for each object, with one property a line.

    Name           : app
    ProcessorCount : 4

Each block becomes a row, and the properties' names become the headings. A long value continues on indented lines.
"""

import re
from collections.abc import Sequence

from designer.importing.parsing import errors
from designer.importing.parsing.headings import GUEST
from designer.importing.parsing.table import find_table
from designer.importing.parsing.text_lists import Lines, has_decimal_commas

_WORD = r'[^\s:,;|"]+'
_PROPERTY = re.compile(rf"\s*(?P<name>{_WORD}(?: {_WORD})*)\s+:(?:\s|$)")
_SAMPLE_CHARACTERS = 8192


def is_property_list(text: str) -> bool:
    """Return whether most of the first lines are properties. Titles such as “Client : Acme” name no machine."""
    lines = [line for line in _unwrapped(text[:_SAMPLE_CHARACTERS]) if line.strip()]
    names = [found["name"] for found in map(_PROPERTY.match, lines) if found]
    has_several_objects = len(set(names)) < len(names)
    return 2 * len(names) > len(lines) and (has_several_objects or find_table([names], *GUEST["name"]) is not None)


def read_property_list(text: str, file_name: str) -> Lines:
    """Raises ``InventoryUnreadable`` unless all objects have the same properties, as those of one command do."""
    objects: list[dict[str, str]] = []
    other_lines: list[str] = []
    follows_gap = True
    for line in _unwrapped(text):
        found = _PROPERTY.match(line)
        if found:
            if follows_gap or found["name"] in objects[-1]:
                objects.append({})
            objects[-1][found["name"]] = _without_braces(line[found.end() :].strip())
        elif line.strip():
            other_lines.append(line.strip())
        follows_gap = not line.strip() or (follows_gap and not found)

    headings = list(objects[0])
    rows: list[Sequence[str]] = [headings]
    for number, properties in enumerate(objects, start=1):
        if properties.keys() != set(headings):
            raise errors.mixed_objects(file_name, number)
        rows.append([properties[heading] for heading in headings])
    # As rows of one cell, prompts and captions are listed among what was not read.
    rows += ([line] for line in other_lines)
    return Lines(rows, has_decimal_commas(rows, usual=False))


def _unwrapped(text: str) -> list[str]:
    """Return the lines, with each value on the line of its name. PowerShell may wrap in the middle of a word."""
    lines: list[list[str]] = []
    indent = ""
    for line in text.splitlines():
        if indent and line.startswith(indent):
            lines[-1].append(line.removeprefix(indent))
        else:
            found = _PROPERTY.match(line)
            indent = " " * found.end() if found else ""
            lines.append([line])
    return ["".join(parts) for parts in lines]


def _without_braces(value: str) -> str:
    """An array is printed as ``{80, 500}``."""
    return value[1:-1] if value.startswith("{") and value.endswith("}") else value
