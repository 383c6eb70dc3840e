"""Says what was read from a price list or a quotation, and loads it with a mark-up and exchange rates."""

from dataclasses import replace

from PySide6.QtWidgets import QPlainTextEdit, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows
from designer.app.modes.compare.prices.list_fields import ListFields, foreign_currencies
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import PADDING, compact_label, show_or_hide
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_n, sentences
from designer.drawing.graphics.ink import Role
from designer.editing.commands.prices import SetCurrency, SetExchangeRate, SetPriceList
from designer.editing.undo.command import Command, refusal
from designer.editing.undo.macro import MacroCommand
from designer.inventory.price_list.price_file import PriceFile
from designer.model.prices import ListExchangeRate, ProductList
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY, currency_code
from designer.revision.price_lists import loading_command, loading_summary
from designer.revision.quoted_prices import matched_quotation, project_currency

_WIDTH = 540
_PROBLEMS_HEIGHT = 130
_CLIENT_SEES = msg("The client will see these prices. If they are what you pay, add a mark-up.")


class PriceFileDialog(Dialog):
    """Changes nothing until it is accepted, and then makes one undo step."""

    def __init__(
        self, controller: DocumentController, context: AppContext, price_file: PriceFile, parent: QWidget
    ) -> None:
        self._title = msg("Load price list") if price_file.quotation is None else msg("Load quotation")
        super().__init__(parent, "priceFile", context.text(self._title))
        self._controller = controller
        self._context = context
        self._file = price_file
        project = controller.project
        # A project without prices takes the file's currency.
        self._currency = currency_code(project_currency(loading_command(project, price_file).apply(project)))

        self.contents = compact_label(context)
        self.contents.setText(context.text(_contents_text(project, price_file)))
        self.problems = QPlainTextEdit("\n".join(map(context.text, price_file.problems)), readOnly=True)
        self.problems.setAccessibleName(context.text(msg("What could not be read")))
        self.problems.setTabChangesFocus(True)
        self.problems.setFixedHeight(_PROBLEMS_HEIGHT)
        self.problems_title = compact_label(context, Role.PENDING)
        self.problems_title.setText(context.text(msg("This could not be read. The rest can be loaded.")))
        warning = compact_label(context)
        warning.setText(context.text(_CLIENT_SEES))
        self.fields = ListFields(context)
        self.error_label = compact_label(context, Role.FAILED)
        self.buttons = ButtonBox(self, context, msg("Load"), self._load)
        parts = (self.contents, self.problems_title, grows(self.problems), warning, self.fields, self.error_label)
        self.setLayout(column(*parts, self.buttons, margins=16, spacing=PADDING))
        for widget in (self.problems_title, self.problems):
            widget.setVisible(bool(price_file.problems))
        self.error_label.hide()
        self._show_terms(project)
        self.resize(_WIDTH, self.heightForWidth(_WIDTH))
        self.fields.markup.setFocus()

    def _show_terms(self, project: Project) -> None:
        """A foreign price is converted by way of the euro, which needs the rate of the project's currency too."""
        foreign = foreign_currencies(_currencies_of(self._file), self._currency)
        needed = [*foreign, self._currency] if foreign else []
        earlier = project.prices.product_list or ProductList()
        rates = list(earlier.exchange_rates)
        if project.prices.exchange_rate is not None:
            rates.append(ListExchangeRate(currency=self._currency, per_euro=project.prices.exchange_rate))
        self.fields.show_terms(earlier.markup_percent, [code for code in needed if code != RATES_CURRENCY], rates)
        if self._file.quotation is not None:  # it is never converted at an assumed rate
            for field in self.fields.rates.values():
                field.setPlaceholderText("")

    def _load(self) -> None:
        controller = self._controller
        try:
            rates = self.fields.entered_rates()
            currency_edits = self._currency_edits(rates)
            before = MacroCommand(currency_edits, self._title).apply(controller.project)
            price_file, loading = self._loading(before, rates)
            controller.attempt(MacroCommand((*currency_edits, loading), self._title))
        except DesignerError as refused:
            show_or_hide(self.error_label, self._context.text(refused.message))
            self.resize(self.width(), self.heightForWidth(self.width()))
            return
        after = controller.project
        summary = sentences(*loading_summary(before, after, price_file, self.fields.markup_percent()))
        # A standing notice has room of its own, so it does not cover the totals.
        notice = Notice(summary, NoticeSeverity.DONE, stands=True, holds=lambda: controller.project is after)
        controller.confirm_edit(notice)
        self.accept()

    def _currency_edits(self, rates: tuple[ListExchangeRate, ...]) -> tuple[Command, ...]:
        """Return what sets the exchange rate of the project's own currency, if that was asked for."""
        if self._currency not in self.fields.rates:
            return ()
        per_euro = next((rate.per_euro for rate in rates if rate.currency == self._currency), None)
        if currency_code(project_currency(self._controller.project)) == self._currency:
            return (SetExchangeRate(per_euro),)
        return SetCurrency(self._currency), SetExchangeRate(per_euro)

    def _loading(self, project: Project, rates: tuple[ListExchangeRate, ...]) -> tuple[PriceFile, Command]:
        """Return the file with the entered terms, and the command that loads it."""
        markup_percent = self.fields.markup_percent()
        foreign_rates = tuple(rate for rate in rates if rate.currency != self._currency)
        if self._file.quotation is None:
            assert self._file.product_list is not None
            product_list = self._file.product_list.evolve(markup_percent=markup_percent, exchange_rates=foreign_rates)
            return self._file, SetPriceList(product_list)
        if len(rates) < len(self.fields.rates):
            reason = msg("Enter the exchange rate. A quotation is not converted at an assumed one.")
            raise refusal("exchange-rate-missing", reason)
        price_file = replace(self._file, quotation=replace(self._file.quotation, exchange_rates=foreign_rates))
        return price_file, loading_command(project, price_file, markup_percent)


def _currencies_of(price_file: PriceFile) -> list[str]:
    if price_file.quotation is not None:
        return [part.currency for part in price_file.quotation.parts]
    assert price_file.product_list is not None
    return [product.currency for product in price_file.product_list.products if product.is_priced]


def _contents_text(project: Project, price_file: PriceFile) -> Message:
    if (quotation := price_file.quotation) is not None:
        unknown_count = len(matched_quotation(project, quotation).unknown_keys)
        found = msg_n(
            "{name} is a quotation with prices for {n} part of this project.",
            "{name} is a quotation with prices for {n} parts of this project.",
            len(quotation.parts) - unknown_count,
            name=quotation.name,
        )
        unknown = msg_n(
            "{n} more is for a part that no variant has.", "{n} more are for parts that no variant has.", unknown_count
        )
        return sentences(found, unknown if unknown_count else None, msg("They replace the typed prices."))
    assert price_file.product_list is not None
    found = msg_n(
        "{name} is a price list with {n} product.",
        "{name} is a price list with {n} products.",
        len(price_file.product_list.products),
        name=price_file.product_list.name,
    )
    earlier = project.prices.product_list
    replacing = msg("It replaces {name}.", name=earlier.name) if earlier else None
    return sentences(found, replacing, msg("Automatic sizes will be chosen from it. Typed prices stay."))
