"""The Cost tab's amounts by category, and with complete prices the cost against the downtime.

It is for the architect, so it gives estimated amounts too, marked ≈.
"""

from collections.abc import Iterator, Sequence
from functools import partial

from PySide6.QtWidgets import QScrollArea

from designer.analysis.availability.texts import minutes_text
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.parts.compare_parts import FullHeightTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import (
    PADDING,
    Scrolled,
    plain_area,
    plain_label,
    section_head,
)
from designer.assessment.assess import Assessment
from designer.base.texts import Message, capitalised, msg, msg_n, sentences, with_full_stop
from designer.comparison.compare import Comparison
from designer.comparison.summary.key_rows import cost_reference
from designer.comparison.trade_off import TradeOff, TradeOffPoint, trade_of
from designer.costs.bill import EACH_YEAR, PURCHASE
from designer.costs.categories import CATEGORY_NAMES, amount_text, column_text, cost_by_category
from designer.costs.difference import cost_difference
from designer.costs.total import TotalCost
from designer.drawing.charts.axis import linear_axis, log_axis
from designer.drawing.charts.scatter import Dot, PlotAxes, scatter
from designer.drawing.graphics.ink import Role
from designer.model.prices import PriceColumn

_TITLE_WIDTH = 160
_WIDE_SPAN = 20.0
_CHART_HEIGHT = 240


class BreakdownPanel(QScrollArea):
    """The chart of the downtime needs a price for every part."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.setAccessibleName(context.text(msg("By category")))
        self.table = FullHeightTable(
            context, "costTable", msg("Hardware and cost of every variant"), least=_TITLE_WIDTH
        )
        self.basis = plain_label(context, "", points=9.0, role=Role.DIM, wrap=True)
        self.basis.setContentsMargins(PADDING, 4, PADDING, 0)
        head = row(section_head(context, msg("Cost against downtime")), margins=(PADDING, PADDING, 0, 0))
        self.chart = ChartView(context, fills=True)
        self.chart.setFixedHeight(_CHART_HEIGHT)
        self.dominance = plain_label(context, "", points=9.5, wrap=True)
        self.dominance.setContentsMargins(PADDING, 0, PADDING, PADDING)
        self._charted = plain_area(column(head, grows(self.chart), self.dominance, spacing=0))
        self.setWidgetResizable(True)
        self.setFrameShape(QScrollArea.Shape.NoFrame)
        self.setWidget(Scrolled(column(self.table, self.basis, self._charted, STRETCH, spacing=0)))

    def show_comparison(self, comparison: Comparison, chosen_id: str | None = None) -> None:
        assessments = [column.assessment for column in comparison.columns]
        labels = [FactCell(variant.design.label, right=True, hint=variant.design.label) for variant in assessments]
        rows = self._rows(assessments, cost_reference(comparison, chosen_id))
        self.table.show_rows([FactCell(self._context.text(msg("Item"))), *labels], list(rows))
        self.basis.setText(self._context.text(_basis_text(assessments)))
        is_charted = len(assessments) > 1 and not any(variant.total.is_estimated for variant in assessments)
        self._charted.setVisible(is_charted)
        if is_charted:
            trade = trade_of(comparison)
            dots, lettering = list(map(_dot, trade.points)), self._context.lettering
            self.dominance.setText(self._context.text(_dominance_text(trade)))
            self.chart.show_chart(partial(scatter, lettering, dots, _downtime_axes(dots)), self.dominance.text())

    def _rows(self, assessments: Sequence[Assessment], reference: Assessment) -> Iterator[FactRow]:
        totals = [variant.total for variant in assessments]
        yield from self._category_rows(assessments)
        amounts = [amount_text(total.amount, total, is_estimated=total.is_estimated) for total in totals]
        yield self._row(msg_n("Cost over {n} year", "Cost over {n} years", reference.total.years), amounts, bold=True)
        if len(totals) > 1:
            yield self._row(msg("Difference"), [_difference_text(total, reference.total) for total in totals])
        yield self._row(PURCHASE, [column_text(total, PriceColumn.ONCE) for total in totals])
        yield self._row(EACH_YEAR, [column_text(total, PriceColumn.YEARLY) for total in totals])
        yield self._row(msg("Hardware"), [variant.hardware.size_text for variant in assessments])
        yield self._row(msg("Windows Server"), [variant.hardware.quantity_text for variant in assessments])

    def _category_rows(self, assessments: Sequence[Assessment]) -> Iterator[FactRow]:
        breakdowns = [cost_by_category(variant.total, variant.prices) for variant in assessments]
        for category, name in CATEGORY_NAMES.items():
            amounts = []
            for variant, breakdown in zip(assessments, breakdowns, strict=True):
                cost = breakdown[category]
                text = amount_text(cost.amount, variant.total, is_estimated=cost.is_estimated)
                amounts.append(text if cost.amount else None)
            if any(amounts):
                yield self._row(name, amounts)

    def _row(self, title: Message, values: Sequence[Message | None], *, bold: bool = False) -> FactRow:
        texts = (self._context.text(value or "–") for value in values)
        cells = (FactCell(text, right=True, bold=bold, hint=text, wraps=True) for text in texts)
        return FactRow((FactCell(self._context.text(capitalised(title)), bold=bold), *cells))


def _basis_text(assessments: Sequence[Assessment]) -> Message:
    """Say what the amounts cover and rest on."""
    totals = [variant.total for variant in assessments]
    costs = [cost for variant in assessments for cost in cost_by_category(variant.total, variant.prices).values()]
    notes = [
        msg_n(
            "Purchase and running costs over {n} year.", "Purchase and running costs over {n} years.", totals[0].years
        )
    ]
    if any(total.lacks_exchange_rate for total in totals):
        notes.append(msg("These are estimates alone, in euros. Your prices count once you enter an exchange rate."))
    elif any(cost.is_estimated for cost in costs):
        notes.append(msg("Amounts marked ≈ include our estimates, and are no quotation."))
    if any(total.is_example and total.typed_amount for total in totals):
        notes.append(with_full_stop(msg("Example prices")))
    return sentences(*notes)


def _difference_text(total: TotalCost, reference: TotalCost) -> Message:
    return msg("the base") if total is reference else cost_difference(total, reference).percent_text


def _dominance_text(trade: TradeOff) -> Message:
    if not trade.points:
        return msg("No variant has a downtime estimate yet.")
    beaten = []
    for point in trade.points:
        if point.beaten_by is not None:
            better = trade.label_of(point.beaten_by)
            beaten.append(
                msg("{better} costs no more than {label} and has no more downtime.", better=better, label=point.label)
            )
    return sentences(*beaten) if beaten else msg("No variant dominates another: less downtime costs more.")


def _dot(point: TradeOffPoint) -> Dot:
    minutes = msg("{label}: {minutes} per year", label=point.label, minutes=minutes_text(point.minutes))
    return Dot(point.design, point.price, point.minutes, point.label, minutes, point.beaten_by is None, is_own=True)


def _downtime_axes(dots: Sequence[Dot]) -> PlotAxes:
    """Return the axes for annual downtime against cost; downtime is logarithmic if its range is wide."""
    lengths = [dot.y for dot in dots if dot.y > 0]
    is_wide = bool(lengths) and max(lengths) > _WIDE_SPAN * min(lengths)
    return PlotAxes(
        linear_axis([dot.x for dot in dots], from_zero=False, most=8),
        log_axis(lengths) if is_wide else linear_axis(lengths),
        msg("cost"),
        msg("downtime min/year, log scale") if is_wide else msg("downtime min/year"),
    )
