"""Where a table may not break between two pages, in the PDF and in Word.

Each page has at least two of the table's items. Subheadings and totals are no items: a subheading stays with the item
below it, and the totals stay together with the last two.
"""

from collections.abc import Sequence

from designer.report.content import Cell, GroupRow, Row, Table

LEAST_ITEMS = 2


def rows_kept_with_next(table: Table) -> list[bool]:
    """Return for each row whether the next row, or else the table's note, must be on its page."""
    rows = table.rows
    is_item = [isinstance(row, tuple) or row.own_text is not None for row in rows]
    if len(rows) > 1 and isinstance(rows[-1], GroupRow) and rows[-1].is_total:
        is_item[-2] = False  # the sums of the columns
    kept = kept_for_items(is_item)
    for place, row in enumerate(rows[:-1]):
        if (isinstance(row, GroupRow) and row.own_text is None) or _is_continuation(rows[place + 1], table):
            kept[place] = True
    if rows and table.note:
        kept[-1] = True
    return kept


def kept_for_items(is_item: Sequence[bool]) -> list[bool]:
    """Keep each row with the next if a break below it would leave too few items on either side."""
    item_count = sum(is_item)
    items_above = 0
    kept = []
    for row_is_item in is_item:
        items_above += row_is_item
        kept.append(min(items_above, item_count - items_above) < LEAST_ITEMS)
    if kept:
        kept[-1] = False
    return kept


def _is_continuation(row: Row, table: Table) -> bool:
    """Whether the row must not begin a page.

    One whose first cell is empty continues the row above. One that spans columns needs its subheading, or it would seem
    to be about the first of them.
    """
    if isinstance(row, GroupRow):
        return False
    if len(row) < len(table.columns):
        return True
    return not (row[0].text if isinstance(row[0], Cell) else row[0])
