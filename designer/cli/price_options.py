"""The options ``--price-list``, ``--price-column``, ``--markup`` and ``--exchange-rate``, which depend on each other.

The exchange rate is that of the project's currency, and a project without one takes it. In a project that has another
currency, it may instead be the rate of a currency in the price list or in the answer.
"""

from argparse import Namespace
from copy import replace
from pathlib import Path

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, sentences
from designer.cli.console import Console
from designer.cli.exchange_rate import ExchangeRate, add_exchange_rate_option, with_exchange_rate
from designer.cli.projects import refuse_onto_input
from designer.cli.usage import Options, UsageError, one_of, shortened
from designer.editing.commands.prices import SetPriceList, currencies_in_use
from designer.editing.revision.price_lists import chosen_lines, held_back_lines, loading_command, loading_summary
from designer.editing.revision.revise import revise
from designer.importing.parsing.contents import Contents
from designer.importing.price_list.price_file import PriceFile
from designer.importing.price_list.reading import purchase_prices_text, read_price_file
from designer.importing.price_list.sheet import MOST_BYTES, too_large
from designer.model.list_corrections import ListColumn
from designer.model.prices import MOST_MARKUP_PERCENT, ListExchangeRate, ProductList
from designer.model.project import Project
from designer.model.project_data.currency import currency_code, is_same_currency
from designer.persistence.files import read_bytes, shortened_name

_MOST_PRINTED_PROBLEMS = 20


def add_price_options(options: Options) -> None:
    about = msg("the firm's price list, or the answer to a request for quotation (CSV or Excel)")
    options.option("--price-list", metavar="LIST", about=about)
    about = msg("what a column of the price list holds, as in “Sell price=Price” or “Cost=none”; repeatable")
    options.repeatable("--price-column", metavar="HEADING=COLUMN", read=_price_column, about=about)
    options.number("--markup", 0, MOST_MARKUP_PERCENT, metavar="PERCENT", about=msg("mark-up on the price list"))
    add_exchange_rate_option(options)


class PriceOptions(Struct, frozen=True):
    """What the command line says about prices. ``price_file`` is empty without ``--price-list``."""

    price_file: PriceFile
    markup_percent: float | None
    exchange_rate: ExchangeRate | None

    def with_list(self, project: Project) -> Project:
        """Set the exchange rate, the list and its mark-up. The variants do not know the list's sizes yet."""
        foreign_rate = self._foreign_rate(project)
        if foreign_rate is None:
            project = with_exchange_rate(project, self.exchange_rate)
        if self.price_file.product_list is not None:
            project = loading_command(project, self.price_file).apply(project)

        product_list = project.prices.product_list
        is_list_marked_up = self.markup_percent is not None and self.price_file.quotation is None
        if product_list is None:
            if is_list_marked_up:
                raise UsageError("usage", msg("--markup needs a price list; load one with --price-list."))
            return project
        if is_list_marked_up:
            product_list = product_list.evolve(markup_percent=self.markup_percent)
        if foreign_rate is not None and foreign_rate.currency in _currencies_of(product_list):
            others = [rate for rate in product_list.exchange_rates if rate.currency != foreign_rate.currency]
            product_list = product_list.evolve(exchange_rates=(*others, foreign_rate))
        return project.evolve(prices=project.prices.evolve(product_list=product_list))

    def loaded_into(self, project: Project, *, follows: bool) -> Project:
        """Apply all three options. If it ``follows``, the project is sized from its list, which may be a template's."""
        priced = self.with_list(project)
        product_list = priced.prices.product_list
        if product_list is not None and (follows or priced != project):
            # Only an edit brings the list's sizes to the variants.
            without_list = priced.evolve(prices=priced.prices.evolve(product_list=None))
            priced = revise(without_list, SetPriceList(product_list), follows=follows).project
        if self.price_file.quotation is None:
            return priced
        command = loading_command(priced, self._file_for(priced), self.markup_percent)
        return revise(priced, command, follows=False).project

    def summary(self, before: Project, after: Project) -> list[Message]:
        lines = list(self.price_file.columns_read)
        if self.price_file.quotation is not None:
            lines += loading_summary(self.with_list(before), after, self._file_for(before), self.markup_percent)
        elif self.price_file.product_list is not None:
            lines += loading_summary(before, after, self.price_file)
            lines += chosen_lines(after)
        return lines

    def loaded_into_new(self, project: Project) -> tuple[Project, list[Message]]:
        """Also return the summary. Nobody has seen this project without its list, so it has no earlier totals."""
        priced = self.loaded_into(project, follows=True)
        before = project.evolve(designs=priced.designs) if self.price_file.quotation else Project()
        return priced, self.summary(before, priced)

    def document(self, summary: list[Message], console: Console) -> dict[str, object]:
        """Return the JSON key ``price_list`` with its value, if a file was given."""
        product_list, quotation = self.price_file.product_list, self.price_file.quotation
        if quotation is not None:
            facts = {"kind": "quotation", "rows": len(quotation.parts)}
        elif product_list is not None:
            facts = {"kind": "list", "rows": len(product_list.products)}
        else:
            return {}
        problems = list(map(console.text, (*self.price_file.problems, *self.price_file.held_back)))
        return {"price_list": facts | {"problems": problems, "text": list(map(console.text, summary))}}

    def _file_for(self, project: Project) -> PriceFile:
        """The rate of an answer's currency is used once, and is not stored."""
        foreign_rate = self._foreign_rate(project)
        if self.price_file.quotation is None or foreign_rate is None:
            return self.price_file
        return replace(self.price_file, quotation=replace(self.price_file.quotation, exchange_rates=(foreign_rate,)))

    def _foreign_rate(self, project: Project) -> ListExchangeRate | None:
        """Return the given rate if it is for a currency of the list or the answer, and not for the project's."""
        rate = self.exchange_rate
        in_use = currencies_in_use(project)
        if rate is None or not in_use or any(is_same_currency(own, rate.currency) for own in in_use):
            return None
        product_list = self.price_file.product_list or project.prices.product_list
        code = currency_code(rate.currency)
        quotation = self.price_file.quotation
        quoted = {part.currency for part in quotation.parts} if quotation else set()
        if code not in _currencies_of(product_list) | quoted:
            return None
        return ListExchangeRate(currency=code, per_euro=rate.per_euro)


def read_price_options(
    arguments: Namespace, output: str, console: Console, earlier: ProductList | None, *, is_new: bool = False
) -> PriceOptions:
    """Read the file, and name on standard error what it leaves out or holds back. Raises ``DesignerError``.

    ``earlier`` is the list of the project or the template, whose corrections hold for its next edition.
    A project that ``is_new`` loads the template's list, unless the file replaces it.
    """
    if arguments.price_list is None:
        if arguments.price_column:
            raise UsageError("usage", msg("--price-column needs a price list; load one with --price-list."))
        price_file = PriceFile()
    else:
        price_file = _read_file(arguments, output, console, earlier)

    held_back = price_file.held_back
    if is_new and earlier is not None and price_file.product_list is None:
        held_back = tuple(held_back_lines(earlier))
    for line in held_back:
        console.note(line)
    if held_back:
        console.note(
            msg("To use a held-back row, correct it in the file, or confirm it in the window, on the Cost tab.")
        )
    return PriceOptions(price_file, arguments.markup, arguments.exchange_rate)


def _read_file(arguments: Namespace, output: str, console: Console, earlier: ProductList | None) -> PriceFile:
    refuse_onto_input(output, arguments.price_list)
    path = Path(arguments.price_list)
    data = read_bytes(path, shortened_name(arguments.price_list), MOST_BYTES, too_large)
    # The project stores the name, so it must not have the architect's folders.
    contents = Contents(path.name, data, language=console.translator.language)
    if note := contents.guess_note():
        console.note(note)
    price_file = read_price_file(contents, arguments.price_column, earlier)
    has_markup = arguments.markup is not None or (earlier is not None and earlier.chosen_markup_percent is not None)
    if price_file.purchase_headings and not has_markup:
        remedy = msg("Add --markup PERCENT; with 0 they are printed as they are.")
        raise UsageError("markup-missing", sentences(purchase_prices_text(price_file.purchase_headings), remedy))
    for problem in price_file.problems[:_MOST_PRINTED_PROBLEMS]:
        console.note(problem)
    more = len(price_file.problems) - _MOST_PRINTED_PROBLEMS
    if more > 0:
        console.note(msg_n("{n} more row is left out.", "{n} more rows are left out.", more))
    return price_file


def _price_column(text: str) -> tuple[str, ListColumn]:
    heading, _, name = text.rpartition("=")
    if not heading.strip():
        raise UsageError("usage", msg("--price-column takes HEADING=COLUMN, not “{text}”.", text=shortened(text)))
    spaced = name.replace("-", " ").replace("_", " ")
    return heading.strip(), ListColumn(one_of("--price-column COLUMN", *ListColumn)(spaced))


def _currencies_of(product_list: ProductList | None) -> set[str]:
    return {currency_code(row.currency) for row in product_list.priced_rows if row.currency} if product_list else set()
