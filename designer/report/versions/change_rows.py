"""A change with a value before and after. It is a line in the Export dialog, and a table's row in the document."""

from designer.base.texts import Message, Param, capitalised, msg

_ROW = "{what}: {before} → {after}."


def change_row(what: Param, before: Param, after: Param) -> Message:
    """An empty text or list is shown as a dash."""
    cells = {"what": capitalised(_cell(what)), "before": _cell(before), "after": _cell(after)}
    return Message(_ROW, tuple(cells.items()))


def cells_of(line: Message | str) -> tuple[Message, ...]:
    """Return the three cells of a :func:`change_row`; none for a sentence."""
    if isinstance(line, str) or line.text != _ROW:
        return ()
    return tuple(cell for _, cell in line.params if isinstance(cell, Message))


def _cell(value: Param) -> Message:
    return msg("{value}", value="–" if value in ("", ()) else value)
