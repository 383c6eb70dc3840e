"""Key figures as cards: a figure in large type, above a few words that say what it is.

A card is a paragraph with the look ``CARD``, whose bold beginning is the figure. It is therefore reworded and hidden
like any paragraph. The PDF and Word set the cards that follow each other as one row.
"""

from collections.abc import Iterator, Sequence
from itertools import groupby

from msgspec import Struct

from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler
from designer.report.content import Block, Look, Paragraph, Prose, Text, plain_text

CARD_GAP, CARD_PADDING = 8.0, 10.0
FIGURE_SIZE, LONG_FIGURE_SIZE = 18.0, 14.0
_LONGEST_FIGURE, _LONGEST_MEANING = 40, 200


class Card(Struct, frozen=True):
    """One key figure, such as "3 min", with the words that explain it and the ``name`` of its passage."""

    figure: Text
    meaning: Text
    name: str


class CardRow(Struct, frozen=True):
    cards: tuple[Card, ...]

    def card_width(self, row_width: float) -> float:
        return (row_width - CARD_GAP * (len(self.cards) - 1)) / len(self.cards)


def is_card(block: Block) -> bool:
    return isinstance(block, Paragraph | Prose) and block.look is Look.CARD


def can_be_card(own: Prose) -> bool:
    """Whether the architect's paragraph has a card's form, as "**3 min** until the lines run again" has."""
    if not own.spans or own.quoted or any(span.link for span in own.spans):
        return False
    figure, *meaning = own.spans
    is_short = len(figure.text) <= _LONGEST_FIGURE and len(plain_text(tuple(meaning))) <= _LONGEST_MEANING
    return figure.bold and is_short


def with_card_rows(blocks: Sequence[Block]) -> Iterator[Block | CardRow]:
    """Yield the blocks, with each run of neighbouring cards joined into one ``CardRow``."""
    for are_cards, neighbours in groupby(blocks, is_card):
        if are_cards:
            yield CardRow(tuple(map(_card, neighbours)))
        else:
            yield from neighbours


def has_long_figure(figures: Sequence[str], room: float, ruler: TextRuler) -> bool:
    """Whether one of a row's figures, such as a range of amounts, is too wide for a line of the usual size."""
    return any(ruler.width(figure, FIGURE_SIZE, Face.SEMIBOLD) > room for figure in figures)


def _card(block: Block) -> Card:
    if isinstance(block, Prose):
        return Card(block.spans[0].text, plain_text(block.spans[1:]).strip(), block.name)
    assert isinstance(block, Paragraph)
    return Card(block.label, block.text, block.name)
