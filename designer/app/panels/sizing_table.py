"""The sizing of the shown variant's links, CPUs, licences and costs, each value with its derivation."""

from PySide6.QtCore import Qt

from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.assessment.sizing_table import SizingRow, line_sizes, purchase_sizes
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList

_SHARES = (30, 19)
"""The widths of the name and value columns in per cent; the derivation takes the rest."""


class SizingTable(FactTable):
    """As tall as its rows, so that it scrolls together with the table above."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, "sizing", msg("Links, CPUs, licences and costs"))
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.show_headings(msg("Links and licences"), msg("Value"), msg("Basis"))
        self.fit()

    def show_design(self, design: Design | None, prices: PriceList = NO_PRICES) -> None:
        sizes = () if design is None else (*line_sizes(design), *purchase_sizes(design, prices))
        self.facts.change([self._row(sized) for sized in sizes])
        self.fit()

    def _row(self, sized: SizingRow) -> FactRow:
        title, reason = self._context.text(sized.title), self._context.text(sized.reason)
        value = FactCell("–", Role.FAINT)
        if sized.value is not None:
            role = Role.FAILED if sized.is_short else Role.TEXT
            value = FactCell(self._context.text(sized.value), role, bold=True, wraps=True)
        return FactRow(
            (FactCell(title, hint=title, wraps=True), value, FactCell(reason, Role.DIM, hint=reason, wraps=True)),
            next(iter(sized.subjects), ""),
        )

    def fit(self) -> None:
        room = self.viewport().width()
        name, figure = (room * share // 100 for share in _SHARES)
        self.set_widths((name, figure, 0), stretch=2)
        self.fit_heights({0: name, 1: figure, 2: room - name - figure})
        self.fix_height_to_rows()
