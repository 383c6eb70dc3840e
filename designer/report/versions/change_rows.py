"""A change with a value before and after. It is a line in the Export dialog, and a table's row in the document."""

from collections.abc import Iterable
from copy import replace
from enum import StrEnum

from designer.base.texts import Message, Param, as_message, capitalised

_ROW = "{what}: {before} → {after}."


class ChangeGroup(StrEnum):
    """What the client asked for, what the design does about it, and what follows. Issued versions store the values."""

    REQUIREMENTS = "requirements"
    DESIGN = "design"
    RESULTS = "results"


def change_row(what: Param, before: Param, after: Param) -> Message:
    """An empty text or list is shown as a dash."""
    cells = {"what": capitalised(_cell(what)), "before": _cell(before), "after": _cell(after)}
    return Message(_ROW, tuple(cells.items()))


def cells_of(line: Message | str) -> tuple[Message, ...]:
    """Return the three cells of a :func:`change_row`; none for a sentence."""
    if isinstance(line, str) or line.text != _ROW:
        return ()
    return tuple(cell for _, cell in line.params if isinstance(cell, Message))


def in_group(group: ChangeGroup, lines: Iterable[Message]) -> list[Message]:
    """Mark the rows among these lines. The mark is a parameter that is not printed, so it passes the Export dialog."""
    return [replace(line, params=(*line.params, ("group", group.value))) if cells_of(line) else line for line in lines]


def group_of(line: Message | str) -> str:
    """Return the value of a row's :class:`ChangeGroup`; empty for a sentence."""
    return str(dict(line.params).get("group", "")) if isinstance(line, Message) and cells_of(line) else ""


def _cell(value: Param) -> Message:
    return as_message("–" if value in ("", ()) else value)
