"""The Cost tab: what each variant needs and costs, and its cost against its downtime."""

from collections.abc import Iterator, Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QScrollArea

from designer.analysis.availability.texts import minutes_text
from designer.app.layouts import column, grows, row
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.parts.compare_parts import FullHeightTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import (
    PADDING,
    EmptyState,
    Scrolled,
    plain_area,
    plain_label,
    push_button,
    section_head,
    show_or_hide,
)
from designer.assessment.assess import Assessment
from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.compare import Comparison
from designer.comparison.trade_off import COST, SERVERS, TradeOff, TradeOffPoint, trade_of
from designer.costs.bill import EACH_YEAR, PURCHASE, CostFigure, money_text, omitted_parts
from designer.drawing.charts.axis import linear_axis, log_axis
from designer.drawing.charts.scatter import Dot, PlotAxes, scatter

_TITLE_WIDTH = 160
_WIDE_SPAN = 20.0
_NO_PRICES = (
    msg("No prices yet"),
    msg("Enter one price for each kind of part; it applies to all variants."),
)
_SOME_PRICES = msg("Some prices are missing"), msg("The chart needs a price for every part.")


class CostPanel(QScrollArea):
    """The chart appears once the costs are complete; until then its place asks for prices."""

    prices_asked = Signal()

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.table = FullHeightTable(
            context, "costTable", msg("Hardware and cost of every variant"), least=_TITLE_WIDTH
        )
        self.empty = EmptyState(context, "coin", *_NO_PRICES)
        self.enter = push_button(context, msg("Enter prices…"), accent=True)
        self.empty.buttons.addWidget(self.enter)
        change = push_button(context, msg("Enter prices…"))
        for button in (self.enter, change):
            button.clicked.connect(self.prices_asked)
        head = row(grows(section_head(context, msg("Cost against downtime"))), change, margins=(PADDING, 0, 0, 0))
        self.chart = ChartView(context, fills=True)
        self.dominance = plain_label(context, "", points=9.5, wrap=True)
        self.dominance.setContentsMargins(PADDING, 0, PADDING, PADDING)
        self._charted = plain_area(column(head, grows(self.chart), self.dominance, spacing=0))
        self.omitted = plain_label(context, "", points=9.5, wrap=True)
        self.omitted.setContentsMargins(PADDING, 0, PADDING, 0)
        self.setWidgetResizable(True)
        self.setFrameShape(QScrollArea.Shape.NoFrame)
        self.setWidget(Scrolled(column(self.table, self.omitted, grows(self.empty), grows(self._charted))))

    def show_comparison(self, comparison: Comparison) -> None:
        assessments = [column.assessment for column in comparison.columns]
        labels = [FactCell(variant.design.label, right=True, hint=variant.design.label) for variant in assessments]
        self.table.show_rows([FactCell(self._context.text(msg("Item"))), *labels], list(self._rows(assessments)))
        show_or_hide(self.omitted, " ".join(map(self._context.text, _omissions(assessments))))
        is_priced = all(variant.cost is not None and variant.cost.is_complete for variant in assessments)
        self.empty.set_text(
            self._context, *(_SOME_PRICES if any(variant.cost for variant in assessments) else _NO_PRICES)
        )
        self.empty.setVisible(not is_priced)
        self._charted.setVisible(is_priced)
        if is_priced:
            self._show_chart(trade_of(comparison))

    def _show_chart(self, trade: TradeOff) -> None:
        dots, lettering = list(map(_dot, trade.points)), self._context.lettering
        self.dominance.setText(self._context.text(_dominance_text(trade)))
        self.chart.show_chart(
            partial(scatter, lettering, dots, _downtime_axes(dots, trade.price)), self.dominance.text()
        )

    def _rows(self, assessments: Sequence[Assessment]) -> Iterator[FactRow]:
        yield self._row(msg("Hardware"), [variant.hardware.size_text for variant in assessments])
        yield self._row(msg("Windows Server"), [variant.hardware.quantity_text for variant in assessments])
        figures = [variant.cost for variant in assessments]
        priced = [figure for figure in figures if figure is not None]
        for what in dict.fromkeys(line.what for figure in priced for line in figure.lines):
            yield self._row(what, [_amount(figure, what) for figure in figures])
        if priced:
            title = msg_n("Cost over {n} year", "Cost over {n} years", priced[0].years)
            yield self._row(title, [None if figure is None else figure.text for figure in figures], bold=True)
            yield self._row(
                PURCHASE, [money_text(figure.purchase, figure.currency) if figure else None for figure in figures]
            )
            yield self._row(
                EACH_YEAR, [money_text(figure.yearly, figure.currency) if figure else None for figure in figures]
            )

    def _row(self, title: Message, values: Sequence[Message | None], *, bold: bool = False) -> FactRow:
        name, *texts = (self._context.text(text or "–") for text in (title, *values))
        cells = (FactCell(text, right=True, bold=bold, hint=text, wraps=True) for text in texts)
        return FactRow((FactCell(name[:1].upper() + name[1:], bold=bold), *cells))


def _omissions(variants: Sequence[Assessment]) -> Iterator[Message]:
    priced = (variant for variant in variants if variant.cost)
    for parts, alike in group_by(priced, lambda variant: omitted_parts(variant.design, variant.prices)).items():
        if parts:
            labels = tuple(variant.design.label for variant in alike)
            yield msg("Not priced, and not in the total of {labels}: {parts}.", labels=labels, parts=parts)


def _dominance_text(trade: TradeOff) -> Message:
    if not trade.points:
        return msg("No variant has a downtime estimate yet.")
    beaten = [
        msg(
            "{better} costs no more than {label} and has no more downtime.",
            better=trade.label_of(point.beaten_by),
            label=point.label,
        )
        for point in trade.points
        if point.beaten_by is not None
    ]
    return sentences(*beaten) if beaten else msg("No variant dominates another: less downtime costs more.")


def _dot(point: TradeOffPoint) -> Dot:
    minutes = msg("{label}: {minutes} per year", label=point.label, minutes=minutes_text(point.minutes))
    return Dot(point.design, point.price, point.minutes, point.label, minutes, point.beaten_by is None, is_own=True)


def _amount(figure: CostFigure | None, what: Message) -> Message | None:
    if figure is None:
        return None
    return next((money_text(line.amount, figure.currency) for line in figure.lines if line.what == what), None)


def _downtime_axes(dots: Sequence[Dot], price: str) -> PlotAxes:
    """Return the axes for annual downtime against cost; downtime is logarithmic if its range is wide."""
    lengths = [dot.y for dot in dots if dot.y > 0]
    is_wide = bool(lengths) and max(lengths) > _WIDE_SPAN * min(lengths)
    return PlotAxes(
        linear_axis([dot.x for dot in dots], from_zero=False, whole=price == SERVERS, most=8),
        log_axis(lengths) if is_wide else linear_axis(lengths),
        msg("cost") if price == COST else msg("nodes"),
        msg("downtime min/year, log scale") if is_wide else msg("downtime min/year"),
    )
