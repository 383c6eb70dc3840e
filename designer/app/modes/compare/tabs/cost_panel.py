"""The Cost tab: a bar for each variant, and below them the table in which prices are typed, or the amounts by category.

It is for the architect, so it gives estimated amounts too, marked ≈. The bars and the prices read the project, not the
comparison: they have every variant in the project's order, also those that are left out, and work while the ranking is
being computed. The amounts by category are those of the compared variants.
"""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, container, grows, put_in_tab_order, row, scroll_area, stack
from designer.app.modes.chart_view import ChartView
from designer.app.modes.compare.prices.held_back_dialog import HeldBackDialog
from designer.app.modes.compare.prices.price_table import PriceTable
from designer.app.modes.compare.prices.terms_popup import TermsPopup
from designer.app.modes.compare.prices.totals_row import TotalsRow
from designer.app.modes.compare.tabs.detail_tabs import BreakdownTab
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import PADDING, UNIT, EmptyState, link_button, push_button, separator, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n
from designer.costs.pricing import cost_terms
from designer.costs.total import needs_exchange_rate
from designer.drawing.charts.cost_bars import amount_bars
from designer.drawing.graphics.ink import Role
from designer.editing.undo.command import Command
from designer.model.prices import ProductList
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.part_kinds import named_cost_place

_MOST_BARS_HEIGHT = 190
_HINT = msg("Type or paste prices, such as 18,000 or 900/month. 0 means free; ≈ marks an estimate.")
_RATE_REQUEST = msg("Enter the exchange rate. Until then the variants are ranked by estimates, without your prices.")


class CostPanel(QWidget):
    """The owner places ``buttons`` beside the tabs. Each edit is an undo step of the project."""

    price_list_asked = Signal()
    quotation_asked = Signal()

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.terms = TermsPopup(controller, context, self)
        tip = msg("Currency, cost period, rates for estimates, and the loaded price list")
        self.terms_button = push_button(context, msg("Currency"), self._open_terms, tip=tip)
        tip = msg("Loads your firm's price list, or a distributor's quotation, from Excel or CSV")
        self.load = push_button(context, msg("Load price list…"), self.price_list_asked, tip=tip)
        tip = msg("Saves the parts of all variants for a distributor, without prices or the client's names")
        self.save = push_button(context, msg("Save quotation request…"), self.quotation_asked, tip=tip)
        for button in (self.load, self.save, self.terms_button):
            button.setFocusPolicy(Qt.FocusPolicy.TabFocus)  # a click leaves the focus in the table
        self.by_category = push_button(context, msg("By category"), tip=msg("Shows where the money goes"))
        self.by_category.setCheckable(True)
        self.by_category.setProperty("kind", "chip")
        self.buttons = container(row(self.by_category, self.load, self.save, self.terms_button, spacing=6))

        self.bars = ChartView(context)
        self._bars_area = scroll_area(self.bars)
        self._bars_area.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self._bars_area.setAccessibleName(context.text(msg("Where the money goes")))
        self.table = PriceTable(context)
        text = msg("Draw servers and storage in Design. Their prices are then typed here.")
        self.empty = EmptyState(context, "coin", msg("Nothing to price yet"), text)
        self._table_or_empty = stack(self.table, self.empty)
        self.totals = TotalsRow(context, self.table)
        parts = (grows(self._table_or_empty), separator(context), self._build_line(), self.totals)
        self._prices = container(column(*parts, spacing=0))
        self.breakdown = BreakdownTab(controller, context)
        self._views = stack(self._prices, self.breakdown)
        self.setLayout(column(self._bars_area, grows(self._views), spacing=0))

        self._lazy = LazyRefresh(self)
        self._connect()
        context.settings.keep_checked("cost by category", self.by_category)
        self._lazy.ask()

    def go_to(self, part_kind: str) -> None:
        """Put the focus on the price of this kind of part, or on the first that needs attention."""
        self.table.commit_pending()
        self.by_category.setChecked(False)
        self.table.go_to(part_kind)
        self.table.setFocus()
        if not part_kind and needs_exchange_rate(self._controller.project):
            self._open_terms()

    def mark_left_out(self) -> None:
        """Show which variants Compare now leaves out."""
        self._lazy.ask()

    def _build_line(self) -> QWidget:
        """The line below the table has one height, so that no message moves the rows."""
        context = self._context
        self.add_cost = link_button(context, msg("+ Other cost"), self._ask_owner)
        self.owners = QMenu(self)
        self.delete_cost = link_button(context, msg("Delete cost"), self.table.delete_cost)
        self.ask_rate = link_button(context, msg("Exchange rate…"), self._open_terms)
        self.held_back = link_button(context, msg("Held-back rows"), self._show_held_back)
        self.message = ElidedLabel()
        self.message.setFont(interface_font(9.0))
        links = (self.add_cost, self.delete_cost, self.ask_rate, self.held_back)
        return container(row(*links, grows(self.message), margins=(7, 2 * UNIT), spacing=PADDING))

    def _connect(self) -> None:
        controller, table = self._controller, self.table
        self._lazy.due.connect(self._refresh)
        controller.document_changed.connect(self._lazy.ask)
        controller.document_opened.connect(table.reset)  # drops an open editor
        controller.document_opened.connect(self._lazy.ask)
        controller.open_field.wanted.connect(table.commit_pending)
        self.by_category.toggled.connect(self._show_view)
        self.breakdown.built.connect(partial(put_in_tab_order, after=self.table))
        table.edited.connect(self._run)
        table.previewed.connect(self.totals.show_project)
        table.refused.connect(self._show_error)
        table.understood.connect(self._show_message)
        table.currentCellChanged.connect(self._offer_links)
        table.itemChanged.connect(self._offer_links)

    def _show_view(self, is_by_category: bool) -> None:
        self.table.commit_pending()
        self._views.setCurrentWidget(self.breakdown if is_by_category else self._prices)

    def _refresh(self) -> None:
        project, context = self._controller.project, self._context
        if not project.designs:
            return
        currency, years = cost_terms(project.designs[0], project.prices)
        terms = msg_n("{currency} · {n} year", "{currency} · {n} years", years, currency=currency or RATES_CURRENCY)
        self.terms_button.setText(context.text(terms).replace("&", "&&"))
        self.table.show_project(project)
        self.totals.show_project(project)
        self.table.header.make_room_for(self.totals.widest_total())
        left_out_ids = context.settings.left_out_ids
        self.bars.show_chart(
            lambda width, _height: amount_bars(context.lettering, project, width, left_out_ids),
            self._bars_area.accessibleName(),
        )
        self._bars_area.setFixedHeight(min(self.bars.sizeHint().height(), _MOST_BARS_HEIGHT))
        has_parts = bool(self.table.rows)
        self._table_or_empty.setCurrentWidget(self.table if has_parts else self.empty)
        for widget in (self._bars_area, self.totals):
            widget.setVisible(has_parts)
        self.ask_rate.setVisible(needs_exchange_rate(project))
        product_list = project.prices.product_list or ProductList()
        count = len(product_list.held_back)
        text = msg_n("{n} held-back row…", "{n} held-back rows…", count)
        show_or_hide(self.held_back, context.text(text) if count else "")
        self._offer_links()
        self._show_message("")

    def _show_held_back(self) -> None:
        self.table.commit_pending()
        HeldBackDialog(self._controller, self._context, self).open_once()

    def _offer_links(self) -> None:
        current = self.table.current_row
        self.delete_cost.setVisible(current is not None and named_cost_place(current.kind) is not None)

    def _show_message(self, text: str, role: Role = Role.TEXT) -> None:
        """Without a text, show the standing hint."""
        if text:
            announce(self, text)
        elif self.ask_rate.isHidden():
            text = self._context.text(_HINT) if self.table.rows else ""
            role = Role.FAINT
        else:
            text = self._context.text(_RATE_REQUEST)
            role = Role.PENDING
        self.message.setText(text)
        self.message.setStyleSheet(f"color: #{self._context.ink[role]};")

    def _show_error(self, reason: Message) -> None:
        self.table.typing.refuse()
        self._show_message(self._context.text(reason), Role.FAILED)

    def _open_terms(self) -> None:
        self.table.commit_pending()
        self.terms.open_below(self.terms_button)

    def _ask_owner(self) -> None:
        """Ask whether the new cost is that of all variants, or of one."""
        designs = self._controller.project.designs
        if len(designs) == 1:
            self.table.add_cost("")
            return
        self.owners.clear()
        self.owners.addAction(self._context.text(msg("All variants")), partial(self.table.add_cost, ""))
        for design in designs:
            self.owners.addAction(design.label.replace("&", "&&"), partial(self.table.add_cost, design.id))
        self.owners.popup(self.add_cost.mapToGlobal(self.add_cost.rect().bottomLeft()))

    def _run(self, command: Command) -> None:
        self._show_message("")
        try:
            self._controller.attempt(command)
        except DesignerError as refusal:
            self._show_error(refusal.message)
        self._controller.break_merging()
