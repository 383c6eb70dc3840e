"""A table that rich wraps to the width of a terminal."""

import io
from collections.abc import Sequence

from rich.box import Box
from rich.cells import cell_len
from rich.console import Console
from rich.table import Table
from rich.text import Text

_GAP_WIDTH = 2
_RULE_UNDER_HEADINGS = Box("    \n    \n -  \n    \n    \n    \n    \n    \n", ascii=True)
_JOINING_SPACE = "\ufdd0"
"""WORKAROUND(rich breaks lines at a no-break space, so this noncharacter stands in for it, as of rich 15)."""


def wrapped_table(rows: Sequence[Sequence[str]], right: Sequence[int], width: int) -> list[str]:
    """Lay out the rows, headings first. No word is broken or cut off: if need be, the table is wider than asked."""
    # Rich looks for markup and emoji codes in a string, but not in a Text.
    headings, *body = ([Text(cell.replace("\u00a0", _JOINING_SPACE)) for cell in row] for row in rows)
    table = Table(box=_RULE_UNDER_HEADINGS, show_edge=False, padding=(0, 1, 0, 0), pad_edge=False)
    least_width = 0
    for at, column in enumerate(zip(headings, *body, strict=True)):
        words = [word for cell in column for word in cell.plain.split()]
        longest_word = max(map(cell_len, words), default=1)
        least_width += longest_word + _GAP_WIDTH
        is_single_words = all(cell.cell_len <= longest_word for cell in column)
        table.add_column(
            headings[at],
            justify="right" if at in right else "left",
            min_width=longest_word,
            no_wrap=is_single_words,
            overflow="fold",
        )
    for row in body:
        table.add_row(*row)

    output = io.StringIO()
    console = Console(file=output, width=max(width, least_width), force_terminal=False, legacy_windows=False)
    console.print(table, crop=False)
    text = output.getvalue().replace(_JOINING_SPACE, "\u00a0").removesuffix("\n")
    return [line.rstrip() for line in text.split("\n")]
