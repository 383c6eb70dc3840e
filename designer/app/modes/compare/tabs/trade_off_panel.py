"""A chart of downtime against cost, and which variants are Pareto-dominated."""

from PySide6.QtWidgets import QLayout, QSizePolicy, QVBoxLayout, QWidget

from designer.analysis.availability.texts import minutes_text
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.sweep.sweep_rows import downtime_axes
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, plain_label
from designer.base.texts import Decimal, Message, msg, sentences
from designer.comparison.trade_off import COST, TradeOff, TradeOffPoint
from designer.drawing.charts.scatter import Dot, scatter
from designer.drawing.graphics.scene import Scene


class TradeOffPanel(QWidget):
    """Clicking a variant shows its cost and annual downtime."""

    def __init__(self, context: AppContext, head: QLayout) -> None:
        super().__init__()
        self._context = context
        self._trade = TradeOff((), COST)
        self._chosen = ""
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 4, 0, 8)
        column.setSpacing(4)
        column.addLayout(head)
        self.chart = ChartView(context, fills=True)
        self.chart.chosen.connect(self.choose)
        column.addWidget(self.chart, 1)
        self.summary_label = plain_label(context, "", points=9.5, wrap=True)
        self.summary_label.setContentsMargins(PADDING, 0, PADDING, 0)
        self.summary_label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        column.addWidget(self.summary_label)

    def show_trade_off(self, trade: TradeOff) -> None:
        self._trade = trade
        if self._chosen not in {point.design for point in self._trade.points}:
            self._chosen = ""
        self._show()

    def choose(self, design_id: str) -> None:
        self._chosen = design_id
        self._show()

    def _show(self) -> None:
        trade, chosen = self._trade, self._chosen
        text = self._context.text

        def build_scene(width: float, height: float) -> Scene:
            dots = [_dot(point, is_chosen=point.design == chosen) for point in trade.points]
            return scatter(self._context.lettering, dots, downtime_axes(dots, trade.price), width, height)

        summary = text(self._dominance_text(trade))
        self.chart.show_chart(build_scene, summary)
        found = next((point for point in trade.points if point.design == chosen), None)
        self.summary_label.setText(summary if found is None else text(_figures(found)))

    def _dominance_text(self, trade: TradeOff) -> Message:
        """Describe which variants are dominated and by which, or say that none is."""
        if not trade.points:
            return msg("No variant has a downtime estimate yet.")
        beaten = [
            msg(
                "{better} dominates {label}: it costs no more and has no more downtime.",
                better=trade.label_of(point.beaten_by),
                label=point.label,
            )
            for point in trade.points
            if point.beaten_by is not None
        ]
        if beaten:
            return sentences(*beaten)
        return msg("No variant dominates another: less downtime costs more.")


def _dot(point: TradeOffPoint, *, is_chosen: bool) -> Dot:
    minutes = msg("{label}: {minutes} per year", label=point.label, minutes=minutes_text(point.minutes))
    is_front = point.beaten_by is None
    return Dot(point.design, point.price, point.minutes, point.label, minutes, is_front, is_chosen, is_own=True)


def _figures(point: TradeOffPoint) -> Message:
    return msg(
        "{label} costs {cost}; downtime per VM is {minutes} per year.",
        label=point.label,
        cost=Decimal(point.price, 0),
        minutes=minutes_text(point.minutes),
    )
