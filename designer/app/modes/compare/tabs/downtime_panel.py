"""The Availability tab: annual downtime by cause, and single points of failure."""

from collections.abc import Sequence

from PySide6.QtWidgets import QScrollArea

from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import CLASSES, minutes_text, nines_text
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, grows, row
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.parts.compare_parts import FullHeightTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import PADDING, Scrolled, clear, plain_label, push_button, section_head
from designer.base.texts import Message, msg
from designer.comparison.annual_downtime import AnnualDowntime
from designer.drawing.charts.downtime_bars import yearly_bars
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.scene import Scene
lazy from designer.app.modes.compare.tabs.reliability_dialog import show_reliability

_NAME_WIDTH = 130


class DowntimePanel(QScrollArea):
    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._years: tuple[AnnualDowntime, ...] = ()
        self.setWidgetResizable(True)
        self.setAccessibleName(context.text(msg("Availability")))
        title = section_head(context, msg("Annual downtime per VM"))
        self.edit_reliability = push_button(context, msg("MTBF / MTTR…"), self._open_reliability)
        head = row(grows(title), self.edit_reliability, margins=(PADDING, 4, PADDING, 0))
        self.chart = ChartView(context)
        self.figures = FullHeightTable(
            context, "yearTable", msg("Annual downtime by cause, for every variant"), least=_NAME_WIDTH
        )
        self._texts = column(margins=(PADDING, 6, PADDING, 0), spacing=4)
        parts = (head, self.chart, self.figures, self._texts)
        self.setWidget(Scrolled(column(*parts, STRETCH, margins=(0, 4, 0, PADDING), spacing=4)))

    def show_years(self, years: Sequence[AnnualDowntime]) -> None:
        self._years = tuple(years)
        self._show_figures()
        self._show_texts()
        self._draw()

    def _open_reliability(self) -> None:
        show_reliability(self._controller, self._context, self.window())

    def _draw(self) -> None:
        known = [(year.design, year.label, year.minutes) for year in self._years if year.minutes is not None]
        self.chart.setVisible(bool(known))
        description = ". ".join(
            self._context.text(msg("{label}: {minutes} per year", label=label, minutes=minutes_text(minutes.total)))
            for _, label, minutes in known
        )

        def build_scene(width: float, _height: float) -> Scene:
            return yearly_bars(self._context.lettering, known, width)

        self.chart.show_chart(build_scene, description)

    def _show_figures(self) -> None:
        text = self._context.text
        headings = [FactCell(text(msg("Cause"))), *(FactCell(year.label, hint=year.label) for year in self._years)]
        rows = [
            self._row(name, title, [getattr(year.minutes, name, None) for year in self._years])
            for name, title in CLASSES.items()
        ]
        totals = [year.minutes.total if year.minutes is not None else None for year in self._years]
        rows.append(self._row("total", msg("total"), totals, bold=True))
        shares = [FactCell(text(msg("availability")), wraps=True)]
        shares += [_availability_cell(self._context, year.minutes, text(year.reason)) for year in self._years]
        rows.append(FactRow(tuple(shares), "available"))
        self.figures.show_rows(headings, rows)

    def _row(self, key: str, title: Message, values: Sequence[float | None], *, bold: bool = False) -> FactRow:
        text = self._context.text
        cells = [FactCell(text(title), bold=bold, wraps=True)]
        for value, year in zip(values, self._years, strict=True):
            shown = "–" if value is None else text(minutes_text(value))
            cells.append(FactCell(shown, right=True, bold=bold, hint=text(year.reason)))
        return FactRow(tuple(cells), key)

    def _show_texts(self) -> None:
        clear(self._texts)
        self._texts.addWidget(section_head(self._context, msg("Single points of failure")))
        for year in self._years:
            self._texts.addWidget(plain_label(self._context, year.label, points=9.75, face=Face.SEMIBOLD))
            if year.minutes is None:
                self._add_text(year.reason)
            elif year.no_single_points is not None:
                self._add_text(year.no_single_points)
            for sentence in year.single_points:
                self._add_text(sentence)
        assumed = dict.fromkeys(text for year in self._years for text in year.assumed)
        if assumed:
            self._texts.addWidget(section_head(self._context, msg("Assumptions")))
        for text in assumed:
            self._add_text(text)

    def _add_text(self, text: Message) -> None:
        self._texts.addWidget(plain_label(self._context, text, points=9.5, role=Role.DIM, wrap=True))


def _availability_cell(context: AppContext, minutes: Minutes | None, hint: str) -> FactCell:
    shown = "–" if minutes is None else context.text(nines_text(minutes.unavailability))
    return FactCell(shown, right=True, hint=hint)
