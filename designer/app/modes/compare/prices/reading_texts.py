"""The sentences on the page for loading prices: which column is the price, and what will be loaded."""

from designer.base.texts import Message, msg, msg_n, sentences
from designer.editing.revision.price_lists import held_back_text, other_rows_text
from designer.editing.revision.quoted_prices import matched_quotation
from designer.importing.price_list.list_reading import ListReading
from designer.importing.price_list.price_file import PriceFile, Quotation
from designer.importing.price_list.reading import (
    purchase_prices_text,
    quoted_heading,
    unclear_text,
    unread_currency_texts,
)
from designer.model.prices import ProductList
from designer.model.project import Project


def price_advice(reading: ListReading) -> Message:
    if reading.unclear_headings:
        return sentences(unclear_text(reading), msg("Choose it under its heading."))
    if not reading.price_headings:
        return msg("No column is read as a price. Choose one under its heading, or all products will be estimated.")
    if reading.purchase_headings:
        remedy = msg("Enter a mark-up; with 0 they are printed as they are.")
        return sentences(purchase_prices_text(reading.purchase_headings), remedy)
    return msg(
        "The prices under {headings} will be shown to the client. If these are your purchase prices, enter a mark-up.",
        headings=tuple(map(quoted_heading, reading.price_headings)),
    )


def contents_text(project: Project, reading: ListReading, price_file: PriceFile | None) -> Message:
    """Say what will be loaded from the file, and what is left out. ``price_file`` is None while nothing can be."""
    parts = []
    if price_file is not None and price_file.quotation is not None:
        parts.append(_quotation_text(project, price_file.quotation))
    elif price_file is not None and price_file.product_list is not None:
        parts.append(_list_text(project, price_file.product_list))
    ticked = [row for row in reading.rows if not row.correction.is_unticked]
    if left_out_count := sum(row.product is None and row.cause is not None for row in ticked):
        parts.append(msg_n("{n} marked row is left out.", "{n} marked rows are left out.", left_out_count))
    parts += unread_currency_texts(reading)
    if ticked and not any(row.row.description for row in ticked) and not reading.is_answer:
        parts.append(msg("No column is read as the name or the description."))
    if unread_count := len(reading.sheets) - len(reading.read_sheets):
        parts.append(msg_n("{n} sheet is not ticked.", "{n} sheets are not ticked.", unread_count))
    if any(row.proposed_columns for row in ticked):
        parts.append(msg("Values in italics are proposed from the description: click one to correct it."))
    return sentences(*parts, reading.tables.encoding_note)


def _quotation_text(project: Project, quotation: Quotation) -> Message:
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


def _list_text(project: Project, product_list: ProductList) -> Message:
    found = msg_n(
        "Automatic sizing will use {n} product from this list.",
        "Automatic sizing will choose from {n} products in this list.",
        len(product_list.products),
    )
    earlier = project.prices.product_list
    replacing = msg("The list replaces {name}; typed prices stay.", name=earlier.name) if earlier else None
    return sentences(found, other_rows_text(product_list), held_back_text(product_list), replacing)
