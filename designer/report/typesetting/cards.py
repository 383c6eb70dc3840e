"""A row of key figures, each on a tinted card."""

from reportlab.platypus import Flowable

from designer.drawing.graphics.ink import Face, Role
from designer.report.cards import CARD_GAP, CARD_PADDING, FIGURE_SIZE, LONG_FIGURE_SIZE, CardRow, has_long_figure
from designer.report.content import Look
from designer.report.typesetting.styles import LOOKS, style
from designer.report.typesetting.text import Typesetter

_FIGURE = style("card-figure", FIGURE_SIZE, 24, face=Face.SEMIBOLD)
_LONG_FIGURE = style("card-long-figure", LONG_FIGURE_SIZE, 17.5, face=Face.SEMIBOLD)
_ABOVE_FIGURE, _BELOW_FIGURE, _BELOW_MEANING = 8.0, 3.0, 8.0
_CORNER = 4.0


class CardsFlowable(Flowable):  # type: ignore[misc]  # reportlab has no types
    """Draws a row of equally wide and high cards in the PDF.

    ``places`` has the name of each card's passage, its left edge and its width.
    """

    def __init__(self, row: CardRow, setter: Typesetter, width: float) -> None:
        super().__init__()
        self.spaceBefore = self.spaceAfter = 8
        self._width = width
        self._tint = setter.fill(Role.PRIMARY_TINT)
        card_width = row.card_width(width)
        self.places = [(card.name, index * (card_width + CARD_GAP), card_width) for index, card in enumerate(row.cards)]

        room = card_width - 2 * CARD_PADDING
        figures = [setter.plain(card.figure, Face.SEMIBOLD) for card in row.cards]
        figure_style = _LONG_FIGURE if has_long_figure(figures, room, setter.ruler) else _FIGURE
        self._figures = [setter.paragraph(card.figure, figure_style) for card in row.cards]
        self._meanings = [setter.paragraph(card.meaning, LOOKS[Look.CARD]) for card in row.cards]
        self._figure_heights = [figure.wrapOn(None, room, 0)[1] for figure in self._figures]
        self._meaning_heights = [meaning.wrapOn(None, room, 0)[1] for meaning in self._meanings]
        text_height = max(map(sum, zip(self._figure_heights, self._meaning_heights, strict=True)))
        self._height = _ABOVE_FIGURE + text_height + _BELOW_FIGURE + _BELOW_MEANING

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return self._width, self._height

    def draw(self) -> None:
        canvas = self.canv
        for index, (_, left, width) in enumerate(self.places):
            canvas.setFillColor(self._tint)
            canvas.roundRect(left, 0, width, self._height, _CORNER, stroke=0, fill=1)
            figure_foot = self._height - _ABOVE_FIGURE - self._figure_heights[index]
            meaning_foot = figure_foot - _BELOW_FIGURE - self._meaning_heights[index]
            self._figures[index].drawOn(canvas, left + CARD_PADDING, figure_foot)
            self._meanings[index].drawOn(canvas, left + CARD_PADDING, meaning_foot)
