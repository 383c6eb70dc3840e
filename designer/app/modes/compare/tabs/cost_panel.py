"""The Cost tab: what each variant needs and costs, and its cost against its downtime.

Clients see it, so it gives amounts only where they were typed.
"""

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
)
from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_n, sentences
from designer.comparison.compare import Comparison
from designer.comparison.summary import answers
from designer.comparison.summary.key_rows import cost_reference
from designer.comparison.trade_off import TradeOff, TradeOffPoint, trade_of
from designer.costs.bill import EACH_YEAR, GROUP_NAMES, PURCHASE, marked_as_example, money_text
from designer.costs.parts import PartGroup
from designer.costs.total import TotalCost
from designer.drawing.charts.axis import linear_axis, log_axis
from designer.drawing.charts.scatter import Dot, PlotAxes, scatter

_TITLE_WIDTH = 160
_WIDE_SPAN = 20.0
_NO_PRICES = (
    msg("No prices yet"),
    msg("Until you enter them, the variants are compared by estimates."),
)
_SOME_PRICES = msg("Some prices are missing"), msg("The chart needs a price for every part.")


class CostPanel(QScrollArea):
    """The chart appears once no cost is estimated; until then its place asks for prices."""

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
        self.setWidgetResizable(True)
        self.setFrameShape(QScrollArea.Shape.NoFrame)
        self.setWidget(Scrolled(column(self.table, grows(self.empty), grows(self._charted))))

    def show_comparison(self, comparison: Comparison) -> None:
        assessments = [column.assessment for column in comparison.columns]
        labels = [FactCell(variant.design.label, right=True, hint=variant.design.label) for variant in assessments]
        rows = self._rows(assessments, cost_reference(comparison) or assessments[0])
        self.table.show_rows([FactCell(self._context.text(msg("Item"))), *labels], list(rows))
        is_priced = not any(variant.total.is_estimated for variant in assessments)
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
        self.chart.show_chart(partial(scatter, lettering, dots, _downtime_axes(dots)), self.dominance.text())

    def _rows(self, assessments: Sequence[Assessment], reference: Assessment) -> Iterator[FactRow]:
        yield self._row(msg("Hardware"), [variant.hardware.size_text for variant in assessments])
        yield self._row(msg("Windows Server"), [variant.hardware.quantity_text for variant in assessments])
        totals = [variant.total for variant in assessments]
        if any(total.typed_amount for total in totals):
            for group, name in GROUP_NAMES.items():
                amounts = [_group_text(total, group) for total in totals]
                if any(amounts):
                    yield self._row(name, amounts)
        if len(assessments) > 1 or assessments[0].cost is not None:
            yield self._total_row(assessments, reference)
        bills = [None if variant.total.is_estimated else variant.cost for variant in assessments]
        if any(bills):
            purchases = [money_text(bill.purchase, bill.currency) if bill else None for bill in bills]
            yearly_costs = [money_text(bill.yearly, bill.currency) if bill else None for bill in bills]
            yield self._row(PURCHASE, purchases)
            yield self._row(EACH_YEAR, yearly_costs)

    def _total_row(self, assessments: Sequence[Assessment], reference: Assessment) -> FactRow:
        """Repeat the cells of the overview."""
        text = self._context.text
        title = msg_n("Cost over {n} year", "Cost over {n} years", reference.total.years)
        has_estimates = any(variant.total.is_estimated for variant in assessments)
        cells = [FactCell(text(title), bold=True)]
        for variant in assessments:
            answer = answers.cost(variant, reference, assessments)
            shown = answer.text
            if has_estimates and answer.note is not None:
                shown = msg("{label} ({note})", label=shown, note=answer.note)
            elif variant.total.is_example:
                shown = marked_as_example(shown)
            cells.append(FactCell(text(shown), right=True, bold=True, hint=text(answer.reason), wraps=True))
        return FactRow(tuple(cells))

    def _row(self, title: Message, values: Sequence[Message | None]) -> FactRow:
        name, *texts = (self._context.text(text or "–") for text in (title, *values))
        cells = (FactCell(text, right=True, hint=text, wraps=True) for text in texts)
        return FactRow((FactCell(name[:1].upper() + name[1:]), *cells))


def _group_text(total: TotalCost, group: PartGroup) -> Message | None:
    """Give the typed amount of a group, and say if any of its parts is estimated; None if it has no parts."""
    costs = [cost for cost in total.parts if cost.part.group is group]
    typed = [cost.amount for cost in costs if cost.estimate is None]
    if not typed:
        return msg("estimated") if costs else None
    amount = money_text(sum(typed), total.currency)
    return amount if len(typed) == len(costs) else msg("{amount} priced, the rest estimated", amount=amount)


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
