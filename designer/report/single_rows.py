"""Print a table that would have only one row as a sentence.

The paragraph keeps the table's name, so a table that the architect has hidden stays hidden. Unless the chapter has a
sentence of its own, the caption leads in, and each value follows the title of its column:
"**Changes to the cluster.** Memory. Today: 256 GiB. Planned: 512 GiB."
"""

from designer.base.texts import Message, as_message, msg, sentences, with_aside, with_full_stop, with_label
from designer.report.content import Cell, FigureOrigin, GroupRow, Paragraph, Table, Text

_NO_VALUES = ("", "–")


def table_or_sentence(table: Table, sentence: Message | None = None) -> Table | Paragraph:
    """Return a table of several rows as it is. It must have no note, which would be a passage of its own."""
    assert not table.note
    rows = [row for row in table.rows if not isinstance(row, GroupRow)]
    if len(rows) != 1:
        return table
    if sentence is not None:
        return Paragraph(sentence, name=table.name)

    subject, *values = map(_text_of, rows[0])
    parts = [subject]
    for column, value in zip(table.columns[1:], values, strict=False):
        if value not in _NO_VALUES:
            parts.append(with_label(column.title, value))
    text = sentences(*map(ended, parts))
    return Paragraph(text, label=with_full_stop(table.caption), name=table.name)


def ended(text: Text) -> Message:
    """End a text with a full stop, unless it has one."""
    return as_message(text) if str(text).endswith((".", "!", "?")) else with_full_stop(text)


def _text_of(cell: Cell | Text) -> Text:
    if not isinstance(cell, Cell):
        return cell
    return with_aside(cell.text, msg("assumed")) if cell.origin is FigureOrigin.ASSUMED else cell.printed_text
