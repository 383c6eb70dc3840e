"""Markdown becomes content blocks; HTML stays text and nothing is fetched."""

import pytest

from designer.report.content import Align, Code, PlainTable, Prose, Section, Span, plain_text
from designer.report.markdown import blocks_of


def test_styles_nest():
    (prose,) = blocks_of("a **b *c*** `d` [e](https://example.com)  \nf")

    assert [span for span in prose.spans if span.text != " "] == [
        Span("a "),
        Span("b ", bold=True),
        Span("c", bold=True, italic=True),
        Span("d", code=True),
        Span("e", link="https://example.com"),
        Span("\n"),
        Span("f"),
    ]


def test_headings_nest_whatever_level_they_start_at():
    first, second = blocks_of("## A\n#### B\ntext\n# C")

    assert first == Section("A", (Section("B", (Prose((Span("text"),)),)),))
    assert second == Section("C", ())


def test_lists_keep_depth_and_numbers_around_code():
    before, code, after = blocks_of("3. a\n   - b\n\n   more\n   ```\n   x\n   ```\n4. c")

    found = [(plain_text(one.spans), one.depth, one.number, one.continued) for one in before.entries + after.entries]
    assert found == [("a", 0, 3, False), ("b", 1, None, False), ("more", 0, None, True), ("c", 0, 4, False)]
    assert code == Code("x")


def test_short_table_rows_are_filled():
    assert blocks_of("a|b\n-|-:\n|1|") == (
        PlainTable(((Span("a"),), (Span("b"),)), (((Span("1"),), ()),), (Align.LEFT, Align.RIGHT)),
    )


@pytest.mark.parametrize(
    ("markdown", "shown"),
    [
        ('<img src="logo.png"> &lt;', '<img src="logo.png"> <'),
        ("[notes](notes.txt)", "notes"),
    ],
)
def test_html_and_local_links_are_plain_text(markdown, shown):
    (prose,) = blocks_of(markdown)

    assert plain_text(prose.spans) == shown
    assert not any(span.link for span in prose.spans)
