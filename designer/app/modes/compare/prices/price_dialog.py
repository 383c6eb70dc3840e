"""The Prices dialog: the price table with the currency, its exchange rate and the cost period."""

from functools import partial

from PySide6.QtCore import QSignalBlocker, Qt
from PySide6.QtGui import QKeySequence, QShortcut
from PySide6.QtWidgets import QCheckBox, QLineEdit, QMenu, QSizePolicy, QSpinBox, QWidget

from designer.app.document.dialog_history import DialogHistory
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, container, gap, row
from designer.app.modes.compare.prices.price_entry import exchange_rate_text, parse_exchange_rate
from designer.app.modes.compare.prices.price_table import PriceTable
from designer.app.modes.compare.prices.rate_dialog import RateDialog
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import hint_label, label_for, pad_spin_box, plain_label, secondary_button, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in
from designer.costs.pricing import cost_terms
from designer.costs.rates import assumed_exchange_rate
from designer.costs.total import needs_exchange_rate
from designer.drawing.graphics.ink import Role
from designer.editing.commands.prices import (
    ConfirmPrices,
    MarkExamplePrices,
    SetCostPeriod,
    SetCurrency,
    SetExchangeRate,
)
from designer.editing.undo.command import Command
from designer.model.prices import MOST_CURRENCY_LENGTH, MOST_YEARS
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY, is_rates_currency


def enter_prices(controller: DocumentController, context: AppContext, window: QWidget, part_kind: str = "") -> None:
    """Open the window's single, modeless Prices dialog, at the price of this kind of part."""
    dialog = window.findChild(PriceDialog) or PriceDialog(controller, context, window)
    dialog.bring_up()
    dialog.refresh()
    dialog.table.go_to(part_kind)
    dialog.table.setFocus()


class PriceDialog(Dialog):
    """Applies each edit at once, as an undo step of the project."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent, "prices", context.text(msg("Prices")), size=(1280, 690))
        self._controller = controller
        self._context = context
        self._history = DialogHistory(controller, self)
        self.table = PriceTable(context)
        self.currency = QLineEdit()
        self.currency.setMaxLength(MOST_CURRENCY_LENGTH)
        self.currency.setPlaceholderText(RATES_CURRENCY)
        self.currency.setFixedWidth(90)
        self.exchange_rate = QLineEdit()
        self.exchange_rate.setFixedWidth(140)
        self._exchange_label = label_for(self.exchange_rate, plain_label(context, msg("Exchange rate, for 1\u00a0EUR")))
        request = msg("Enter the exchange rate. Until then the variants are ranked by estimates, without your prices.")
        self.rate_request = plain_label(context, request, role=Role.PENDING, wrap=True)
        self.years = QSpinBox()
        self.years.setRange(1, MOST_YEARS)
        pad_spin_box(self.years)
        self.example = QCheckBox(context.text(msg("Example prices")))
        self.error_label = plain_label(context, "", role=Role.FAILED, wrap=True)
        self.undo_button = secondary_button(context, msg("Undo"), self._history.undo, icon="arrow-back-up")
        self.confirm = secondary_button(context, msg("Confirm price"), lambda: self._confirm(only_current=True))
        self.confirm_all = secondary_button(context, msg("Confirm all"), lambda: self._confirm(only_current=False))
        self.rates = secondary_button(context, msg("Rates for estimates…"), self._show_rates)
        self.reading = plain_label(context, "", wrap=True)
        self.add_cost = secondary_button(context, msg("Add other cost"), icon="plus")
        self.add_cost.setMenu(QMenu(self.add_cost))
        self.delete_cost = secondary_button(context, msg("Delete cost"), self.table.delete_cost, icon="trash")
        acting = [self.undo_button, self.add_cost, self.delete_cost, self.confirm, self.confirm_all]
        close = secondary_button(context, msg_in("action", "Close"), self.reject)
        hint = msg(
            "A price applies to that kind of part in every variant; the variants' columns show the quantities. "
            "An empty cell is estimated, and marked ≈. Typing replaces that cell only, so enter the yearly cost too; "
            "0 means free. A price can be monthly: 900/month. You can paste a column from a spreadsheet."
        )
        note = hint_label(context, hint)
        for label in (self.rate_request, self.error_label, self.reading, note):
            label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        body = (self._terms(), self.rate_request, self.table, self.error_label, self.reading, note)
        self.lay_out(*body, acting=acting, ending=[close])
        self._connect()

    def refresh(self) -> None:
        if not self.isVisible():
            return
        project = self._controller.project
        self.error_label.hide()
        self.reading.hide()
        self.table.show_project(project)
        self.add_cost.setEnabled(bool(project.designs))
        self.example.setChecked(project.prices.is_example)
        if project.designs:
            currency, years = cost_terms(project.designs[0], project.prices)
            if self.currency.text().strip() != currency:
                self.currency.setText(currency)
            with QSignalBlocker(self.years):
                self.years.setValue(years)
        self._show_exchange_rate(project)
        self.undo_button.setEnabled(self._history.can_undo)
        self._offer_buttons()

    def _show_exchange_rate(self, project: Project) -> None:
        """Offer the field in another currency, and ask for it while a bill needs estimates."""
        for widget in (self._exchange_label, self.exchange_rate):
            widget.setVisible(not is_rates_currency(self.currency.text()))
        per_euro = project.prices.exchange_rate
        self.exchange_rate.setText(exchange_rate_text(per_euro, self._context.translator))
        assumed = exchange_rate_text(assumed_exchange_rate(self.currency.text()), self._context.translator)
        placeholder = msg("{rate} (assumed)", rate=assumed) if assumed else ""
        self.exchange_rate.setPlaceholderText(self._context.text(placeholder))
        self.rate_request.setVisible(needs_exchange_rate(project))

    def _offer_buttons(self) -> None:
        self.delete_cost.setEnabled(bool(self.table.cost_place(self.table.currentRow())))
        self.confirm.setEnabled(bool(self.table.kinds_to_check(only_current=True)))
        for button in (self.confirm, self.confirm_all):
            button.setVisible(bool(self.table.kinds_to_check()))

    def _list_variants(self) -> None:
        menu, labels = self.add_cost.menu(), {design.id: design.label for design in self._controller.project.designs}
        menu.clear()
        for owner, title in ({"": self._context.text(msg("All variants"))} | labels).items():
            menu.addAction(title.replace("&", "&&"), partial(self.table.add_cost, owner))

    def _confirm(self, *, only_current: bool) -> None:
        self.table.setFocus()
        self._run_alone(ConfirmPrices(self.table.kinds_to_check(only_current=only_current)))

    def _enter_exchange_rate(self) -> None:
        if not self.exchange_rate.isModified():
            return
        self.exchange_rate.setModified(False)
        try:
            self._run_alone(SetExchangeRate(parse_exchange_rate(self.exchange_rate.text())))
        except DesignerError as refusal:
            show_or_hide(self.error_label, self._context.text(refusal.message))

    def _show_rates(self) -> None:
        dialog = self.findChild(RateDialog) or RateDialog(self._controller, self._context, self._history, self)
        self.finished.connect(dialog.close, Qt.ConnectionType.SingleShotConnection)
        dialog.bring_up()
        dialog.table.setFocus()

    def _terms(self) -> QWidget:
        currency = label_for(self.currency, plain_label(self._context, msg("Currency")))
        years = label_for(self.years, plain_label(self._context, msg("Cost period (years)")))
        money = (currency, self.currency, self._exchange_label, self.exchange_rate)
        terms = (*money, gap(16), years, self.years, gap(16), self.example)
        return container(row(*terms, STRETCH, self.rates))

    def _connect(self) -> None:
        controller = self._controller
        self.table.edited.connect(self._run_alone)
        self.table.currentCellChanged.connect(self._offer_buttons)
        self.table.understood.connect(partial(show_or_hide, self.reading))
        self.add_cost.menu().aboutToShow.connect(self._list_variants)
        self.table.refused.connect(self._show_error)
        self.currency.textEdited.connect(lambda text: self._run(SetCurrency(text.strip())))
        self.exchange_rate.editingFinished.connect(self._enter_exchange_rate)
        self.years.valueChanged.connect(lambda years: self._run(SetCostPeriod(years)))
        self.example.clicked.connect(lambda checked: self._run_alone(MarkExamplePrices(checked)))
        QShortcut(QKeySequence.StandardKey.Undo, self).activated.connect(self._history.undo)
        QShortcut(QKeySequence.StandardKey.Redo, self).activated.connect(self._history.redo)
        controller.document_changed.connect(self.refresh)
        controller.document_opened.connect(self.close)

    def _run_alone(self, command: Command) -> None:
        self._run(command)
        self._controller.break_merging()

    def _run(self, command: Command) -> None:
        self.error_label.hide()
        try:
            self._history.attempt(command)
        except DesignerError as refusal:
            self._show_error(refusal.message)

    def _show_error(self, reason: Message) -> None:
        self.table.typing.refuse()
        self.reading.hide()
        self.error_label.setText(self._context.text(reason))
        self.error_label.show()
