"""Join paragraphs that are the rows of one table, once the architect's wording is in place.

Each row, such as a risk, is a passage of its own, so that it can be reworded or hidden. A generated row has a value in
each column. A reworded row is one text across all columns.
"""

from collections.abc import Iterator, Sequence

from designer.report.content import Block, GroupRow, Paragraph, Prose, Row, Table, plain_text
from designer.report.wording.names import name_of


def with_row_tables(worded: Sequence[Block], generated: Sequence[Block]) -> Iterator[Block]:
    """Yield the ``worded`` blocks of one section, with a table in place of the rows.

    Whatever else the architect has written for a row, such as a list, follows the table.
    """
    rows = {block.name: block.row for block in generated if isinstance(block, Paragraph) and block.row}
    row_blocks = [block for block in worded if name_of(block) in rows]
    if not any(isinstance(block, Paragraph) and block.row and block.row.cells for block in row_blocks):
        yield from worded  # no row has values, so the columns would be empty
        return
    texts = [block for block in row_blocks if isinstance(block, Paragraph | Prose)]
    for block in worded:
        if block is row_blocks[0]:
            columns = next(iter(rows.values())).columns
            yield Table("", columns, tuple(map(_row, texts)), row_names=tuple(map(name_of, texts)), has_marks=True)
            yield from (other for other in row_blocks if not isinstance(other, Paragraph | Prose))
        elif name_of(block) not in rows:
            yield block


def _row(block: Paragraph | Prose) -> Row:
    if isinstance(block, Prose):
        return GroupRow(plain_text(block.spans), own_text=block)
    return block.row.cells if block.row and block.row.cells else GroupRow(block.text, own_text=block)
