"""Where a table may break."""

import pytest

from designer.report.content import Column, GroupRow, Table
from designer.report.typesetting.kept_rows import rows_kept_with_next

ROWS = {"i": ("item",), "c": ("",), "G": GroupRow("Group"), "s": ("sums",), "T": GroupRow("Total", is_total=True)}


@pytest.mark.parametrize(
    "expected",
    ["iii", "ii|ii", "Gii|i|Gii", "GiGi|i|iGi", "ii|icc|ii", "ii|i|iisT", "GiiisT"],
)
def test_each_page_has_two_items_and_the_totals_stay_with_the_last_two(expected):
    """A bar marks where the table may break: i is an item, c its continuation, G a subheading, s and T the totals."""
    letters = expected.replace("|", "")
    table = Table("", (Column("A"),), tuple(ROWS[letter] for letter in letters))

    kept = rows_kept_with_next(table)

    marked = "".join(letter if stays else f"{letter}|" for letter, stays in zip(letters, kept, strict=True))
    assert marked == f"{expected}|"


def test_rows_that_span_the_columns_stay_below_their_subheading():
    own, shared = ("row", "a", "b"), ("row", "the same")
    table = Table("", (Column(""), Column("A"), Column("B")), (own, own, GroupRow("Alike"), *[shared] * 4))

    assert rows_kept_with_next(table) == [True, False, True, True, True, True, False]
