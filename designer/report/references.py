"""Let the text refer to each figure, and number only what is referred to.

The paragraph that leads up to a figure gets the figure's number at its end: "The cluster has 2 servers at each site
(Figure 3)." If a table stands between them, that paragraph is about something else, so the section's first paragraph
gets the number. A figure in a section without text, the summary's picture and the tables keep their captions and have
no numbers.

The architect may also cite a number, as in "see Table 4". Such a number can only be a count from the beginning of the
document, so all tables with a caption are then numbered, and likewise all figures.
"""

import re
from collections.abc import Iterator, Sequence
from copy import replace
from itertools import count

from msgspec import structs

from designer.base.texts import (
    Message,
    Translator,
    as_message,
    msg,
    with_aside,
    with_commas,
    with_full_stop,
    without_full_stop,
)
from designer.report.abbreviations import explains_abbreviation
from designer.report.chapter import Chapter
from designer.report.content import (
    Block,
    Facts,
    Figure,
    Illustration,
    Landscape,
    Look,
    Paragraph,
    Prose,
    Section,
    Span,
    Storyboard,
    Table,
    plain_text,
    texts_in,
)

_FIGURE_CITATION = re.compile(r"\b(?:figures?|fig\.|obrá(?:zek|zk\w+)|obr\.)\s(\d+)", re.IGNORECASE)
_TABLE_CITATION = re.compile(r"\b(?:tables?|tab\.|tabul(?:k\w+|ce))\s(\d+)", re.IGNORECASE)
"""A citation in either language of the documents, and in any Czech case."""


def figure_label(number: int | str) -> Message:
    return msg("Figure {number}", number=number)


def table_label(number: int | str) -> Message:
    return msg("Table {number}", number=number)


def with_references(blocks: tuple[Block, ...], translator: Translator) -> tuple[Block, ...]:
    """Return the blocks with their numbers and with the references to them."""
    return _Referrer(blocks, translator).referring(blocks, is_summary=False)


class _Referrer:
    """Counts the figures and tables of one document."""

    def __init__(self, blocks: tuple[Block, ...], translator: Translator) -> None:
        self._translator = translator
        typed = "\n".join(translator.render(text) for text in _typed_texts(blocks))
        self._cited_figures = {int(number) for number in _FIGURE_CITATION.findall(typed)}
        self._are_tables_cited = bool(_TABLE_CITATION.search(typed))
        self._figure_numbers, self._table_numbers = count(1), count(1)

    def referring(self, blocks: tuple[Block, ...], *, is_summary: bool) -> tuple[Block, ...]:
        """Number the blocks of one section, and add the references to its paragraphs."""
        result = list(blocks)
        labels: dict[int, list[Message]] = {}
        for place, block in enumerate(blocks):
            if isinstance(block, Section):
                inner = self.referring(block.blocks, is_summary=is_summary or block.chapter == Chapter.SUMMARY)
                result[place] = replace(block, blocks=inner)
            elif isinstance(block, Table) and block.caption and self._are_tables_cited:
                result[place] = replace(block, number=next(self._table_numbers))
            elif isinstance(block, Landscape):
                result[place] = Landscape(self.referring(block.blocks, is_summary=is_summary))
            elif _is_figure(block):
                paragraph_place = None if is_summary else _referring_place(blocks, place)
                if paragraph_place is None and not self._cited_figures:
                    continue
                number = next(self._figure_numbers)
                result[place] = structs.replace(block, number=number)
                if paragraph_place is not None and number not in self._cited_figures:
                    labels.setdefault(paragraph_place, []).append(figure_label(number))

        for place, its_labels in labels.items():
            paragraph = blocks[place]
            assert isinstance(paragraph, Paragraph | Prose)
            result[place] = self._with_reference(paragraph, with_commas(*its_labels))
        return tuple(result)

    def _with_reference(self, paragraph: Paragraph | Prose, reference: Message) -> Paragraph | Prose:
        """Put the reference in brackets before the last full stop. The architect's own words stay whole before it."""
        render = self._translator.render
        if isinstance(paragraph, Paragraph):
            text = paragraph.text if isinstance(paragraph.text, Message) else as_message(paragraph.text)
            if render(text).endswith("."):
                return replace(paragraph, text=with_full_stop(with_aside(without_full_stop(text), reference)))
            return replace(paragraph, text=with_aside(text, reference))

        return replace(paragraph, spans=(*paragraph.spans, Span(f" ({render(reference)})")))


def _typed_texts(blocks: tuple[Block, ...]) -> Iterator[str]:
    """Yield the texts that are not from the catalogue. Commands and code cite nothing, but do no harm."""
    return (text for text in texts_in(blocks) if isinstance(text, str))


def _is_figure(block: Block) -> bool:
    """An image without a caption has no place for a number."""
    return isinstance(block, Figure | Storyboard | Illustration) and bool(block.caption)


def _referring_place(blocks: Sequence[Block], figure_place: int) -> int | None:
    """Return the place of the paragraph that refers to the figure; None if the section has no such paragraph."""
    before = figure_place - 1
    while before >= 0 and not _can_refer(blocks[before]) and not isinstance(blocks[before], Table | Facts | Section):
        before -= 1
    places = (max(before, 0), *range(len(blocks)))
    referring = [place for place in places if _can_refer(blocks[place])]
    if not referring:  # a paragraph with a label will do if it is next to the figure, such as a picture's result
        neighbours = (place for place in (figure_place + 1, figure_place - 1) if 0 <= place < len(blocks))
        referring = [place for place in neighbours if _is_running_text(blocks[place])]
    return next(iter(referring), None)


def _can_refer(block: Block) -> bool:
    """A paragraph with a label, like one that explains a term, has a topic of its own."""
    has_own_topic = isinstance(block, Paragraph) and (bool(block.label) or explains_abbreviation(block))
    return _is_running_text(block) and not has_own_topic


def _is_running_text(block: Block) -> bool:
    if isinstance(block, Prose):
        return block.look is Look.BODY and not block.quoted and bool(plain_text(block.spans))
    return isinstance(block, Paragraph) and block.look is Look.BODY and bool(block.text)
