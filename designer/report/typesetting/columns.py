"""The widths of a table's columns, from their content. The PDF and Word share them."""

from collections.abc import Sequence
from copy import replace
from math import fsum

from msgspec import Struct

from designer.report.content import Column, Table
from designer.report.typesetting.styles import CELL_PADDING

_WIDE_WORD = 120.0
_LONG_NAME, _MOST_FOR_LONG_NAMES = 190.0, 0.9
"""A longer word, such as the name of a setting, is kept whole too if the words then take no more than that share."""
_MOST_OF_ROOM = 0.6
_SHORT_TEXT, _MOST_FOR_SHORT_TEXTS = 76.0, 0.8


def pictured_widths(table: Table, widths: list[float]) -> list[float]:
    """Make the columns under pictures equally wide, and the others as narrow as they may be."""
    count = len(table.pictures)
    if not count:
        return widths
    first = [column.least for column in table.columns[:-count]]
    return [*first, *[(fsum(widths) - fsum(first)) / count] * count]


def picture_scale(table: Table, widths: Sequence[float]) -> float:
    """Return the scale, at most 1, at which the widest of the table's pictures fits its column."""
    return min(1.0, (widths[-1] - 2 * CELL_PADDING) / max(scene.bounds.width for scene in table.pictures))


def column_widths(
    columns: Sequence[Column], cells: Sequence[Sequence[tuple[float, float]]], room: float
) -> list[float]:
    """Compute column widths that fill ``room``.

    ``cells`` holds, for each column, the widths of every cell's widest word and of its text on one line. Every column
    gets its widest word, and its short texts if there is room. The remainder goes to
    the columns whose texts would still wrap, and then by the shares.
    """
    needs = _column_needs(columns, cells, _LONG_NAME)
    if fsum(need.least_width for need in needs) > _MOST_FOR_LONG_NAMES * room:
        needs = _column_needs(columns, cells, _WIDE_WORD)

    least_widths = [need.least_width for need in needs]
    if fsum(least_widths) >= room:  # even words must break
        return _scaled(least_widths, room)

    unwrapped_widths = [need.unwrapped_width for need in needs]
    if fsum(unwrapped_widths) <= room:  # no text wraps
        return _widened(unwrapped_widths, [need.share for need in needs], room)

    with_short_texts = [_with_short_texts(need, extents) for need, extents in zip(needs, cells, strict=True)]
    if fsum(need.least_width for need in with_short_texts) <= _MOST_FOR_SHORT_TEXTS * room:
        needs = with_short_texts
    return _wrapping_widths(needs, room)


def least_width(columns: Sequence[Column], cells: Sequence[Sequence[tuple[float, float]]]) -> float:
    """Return the width below which the table must break words."""
    return fsum(need.least_width for need in _column_needs(columns, cells, _WIDE_WORD))


class _ColumnNeed(Struct, frozen=True):
    """The widths that a column asks for.

    It breaks no word at its ``least_width``, and no line at ``unwrapped_width``.
    """

    least_width: float
    unwrapped_width: float
    share: float

    def claim(self, room: float) -> float:
        """Return the column's weight in dividing the spare room: the width that it still lacks, times its share.

        That width is capped, so that one very long text does not claim the whole table.
        """
        wanted_width = min(self.unwrapped_width, room * _MOST_OF_ROOM)
        return max((wanted_width - self.least_width) * self.share, 0.0)


def _column_needs(
    columns: Sequence[Column], cells: Sequence[Sequence[tuple[float, float]]], most_for_word: float
) -> list[_ColumnNeed]:
    return [_column_need(column, extents, most_for_word) for column, extents in zip(columns, cells, strict=True)]


def _column_need(column: Column, extents: Sequence[tuple[float, float]], most_for_word: float) -> _ColumnNeed:
    widest_word = max((word for word, _ in extents), default=0.0)
    widest_line = max((line for _, line in extents), default=0.0)
    narrowest = max(column.least, min(widest_word, most_for_word))
    return _ColumnNeed(narrowest, max(narrowest, widest_line), column.share)


def _with_short_texts(need: _ColumnNeed, extents: Sequence[tuple[float, float]]) -> _ColumnNeed:
    """Widen the column so that no short value below its header wraps, such as "at least 10 %"."""
    short_lines = [line for _, line in extents[1:] if line <= _SHORT_TEXT]
    return replace(need, least_width=max([need.least_width, *short_lines]))


def _wrapping_widths(needs: list[_ColumnNeed], room: float) -> list[float]:
    """Divide the room of a table in which all words fit, but not all lines."""
    offers = _widened([need.least_width for need in needs], [need.claim(room) for need in needs], room)

    # A column that is offered more than it can use leaves the surplus to those that still wrap.
    widths = []
    surplus_shares = []
    for need, offer in zip(needs, offers, strict=True):
        still_wraps = offer < need.unwrapped_width
        widths.append(offer if still_wraps else need.unwrapped_width)
        surplus_shares.append(need.share if still_wraps else 0.0)
    return _widened(widths, surplus_shares, room)


def _widened(widths: list[float], weights: list[float], room: float) -> list[float]:
    """Add the unused room to the widths, in proportion to the weights."""
    total_weight = fsum(weights)
    if total_weight == 0:
        return _scaled(widths, room)
    unused_room = room - fsum(widths)
    return [width + unused_room * weight / total_weight for width, weight in zip(widths, weights, strict=True)]


def _scaled(widths: list[float], room: float) -> list[float]:
    return [width * room / fsum(widths) for width in widths]
