"""The tabs under Details, and the cost by category. Most visits open none, so each is built when it is first shown."""

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.base.lazy import cached_property
from designer.comparison.overview import Overview
lazy from designer.app.modes.compare.tabs.breakdown_panel import BreakdownPanel
lazy from designer.app.modes.compare.tabs.difference_panel import DifferencePanel
lazy from designer.app.modes.compare.tabs.downtime_panel import DowntimePanel
lazy from designer.app.modes.compare.tabs.memory_panel import MemoryPanel
lazy from designer.app.modes.compare.tabs.results_panel import ResultsPanel


class DetailTab(QWidget):
    """A tab that builds its panel on first use.

    It keeps the latest results, and shows them only while it is visible.
    """

    built = Signal(QWidget)
    """Carries the new panel, which has no place in the tab order yet."""

    _overview: Overview

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._layout = column()
        self.setLayout(self._layout)
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._fill)

    def show_overview(self, overview: Overview) -> None:
        self._overview = overview
        self._refresh.ask()

    def refresh(self) -> None:
        """Show the same results again, if there are any yet."""
        if hasattr(self, "_overview"):
            self._refresh.ask()

    def _fill(self) -> None:
        raise NotImplementedError

    def _add_panel[Panel: QWidget](self, panel: Panel) -> Panel:
        self._layout.addWidget(panel)
        panel.show()  # now, or the tab would be painted empty once
        self.built.emit(panel)
        return panel


class ResultsTab(DetailTab):
    @cached_property
    def panel(self) -> ResultsPanel:
        return self._add_panel(ResultsPanel(self._context))

    def _fill(self) -> None:
        designs = [compared.design for compared in self._overview.comparison.columns]
        self.panel.show_results(designs, self._overview.other_results)


class MemoryTab(DetailTab):
    @cached_property
    def panel(self) -> MemoryPanel:
        return self._add_panel(MemoryPanel(self._context))

    def _fill(self) -> None:
        designs = [compared.design for compared in self._overview.comparison.columns]
        self.panel.show_memory(designs, self._overview.memory)


class DowntimeTab(DetailTab):
    @cached_property
    def panel(self) -> DowntimePanel:
        return self._add_panel(DowntimePanel(self._controller, self._context))

    def _fill(self) -> None:
        self.panel.show_years(self._overview.years)


class DifferenceTab(DetailTab):
    @cached_property
    def panel(self) -> DifferencePanel:
        return self._add_panel(DifferencePanel(self._controller, self._context))

    def _fill(self) -> None:
        self.panel.show_designs([compared.design for compared in self._overview.comparison.columns])


class BreakdownTab(DetailTab):
    @cached_property
    def panel(self) -> BreakdownPanel:
        return self._add_panel(BreakdownPanel(self._context))

    def _fill(self) -> None:
        self.panel.show_comparison(self._overview.comparison, self._controller.project.recommended)
