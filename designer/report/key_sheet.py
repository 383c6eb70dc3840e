"""A one-page PDF reference card of keyboard shortcuts."""

from collections.abc import Iterator, Sequence
from math import ceil

from msgspec import Struct

from designer.base.texts import Message
from designer.drawing.graphics.geometry import Point, rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, bounds_of
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.report.sheets import SheetSize, on_paper

_COLUMNS, _WIDTH, _GAP = 3, 242.0, 22.0
_ROW, _TITLE = 11.6, 15.0
_HEAD = Style(8.5, Face.BOLD, Role.PRIMARY)
_ACTION = Style(8.0)
_KEYS = Style(8.0, Face.SEMIBOLD)
_BETWEEN = 8.0


class _Line(Struct, frozen=True):
    """One line of a column: a heading, an action with its shortcut, half of a wrapped entry, or a gap."""

    what: Message | str = ""
    keys: Message | str = ""
    is_head: bool = False


def key_sheet(
    title: Message | str,
    groups: Sequence[tuple[Message | str, Sequence[tuple[Message | str, Message | str]]]],
    *,
    paper: SheetSize,
    lettering: Lettering,
) -> bytes:
    """Render groups of actions and shortcuts as a reproducible one-page PDF."""
    marks: list[Mark] = [lettering.line("Geocluster Designer", Point(0, 0), Style(_TITLE, Face.BOLD))]
    for column, lines in enumerate(_columns(groups, lettering)):
        left = column * (_WIDTH + _GAP)
        for row, line in enumerate(lines):
            marks += _line_marks(line, Point(left, _TITLE + (row + 1) * _ROW), lettering)
    box = bounds_of(tuple(marks))
    sheet = Scene((SceneItem("keys", "", 0, tuple(marks), rectangle(box), box),))
    return on_paper(sheet, paper, lettering.translator, title=lettering.translator.render(title))


def _line_marks(line: _Line, at: Point, lettering: Lettering) -> Iterator[Mark]:
    if line.is_head:
        yield lettering.line(line.what, at, _HEAD, room=_WIDTH)
        return
    if line.what:
        yield lettering.line(line.what, at, _ACTION, room=_WIDTH)
    if line.keys:
        yield lettering.line(line.keys, Point(at.x + _WIDTH, at.y), _KEYS, anchor="end")


def _columns(
    groups: Sequence[tuple[Message | str, Sequence[tuple[Message | str, Message | str]]]], lettering: Lettering
) -> list[list[_Line]]:
    """Distribute the lines evenly; no column ends with a heading or begins with a gap."""
    lines: list[_Line] = []
    for title, members in groups:
        lines += [_Line(), _Line(title, is_head=True)]
        for what, keys in members:
            lines += _wrap_entry(what, keys, lettering)
    height = ceil(len(lines) / _COLUMNS)
    columns: list[list[_Line]] = [[]]
    for line in lines:
        if len(columns[-1]) >= height and len(columns) < _COLUMNS:
            heads = [columns[-1].pop()] if columns[-1][-1].is_head else []
            columns.append(heads)
        if columns[-1] or line != _Line():
            columns[-1].append(line)
    return columns


def _wrap_entry(what: Message | str, keys: Message | str, lettering: Lettering) -> Iterator[_Line]:
    """Yield one line, or two if the action and its shortcut do not fit side by side."""
    if lettering.width(what, _ACTION) + lettering.width(keys, _KEYS) + _BETWEEN <= _WIDTH:
        yield _Line(what, keys)
    else:
        yield _Line(what)
        yield _Line("", keys)
