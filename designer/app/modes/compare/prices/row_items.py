"""What one row of the price table says: the part and the origin of its price, its two amounts, and its quantities."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QTableWidgetItem

from designer.app.formatting.typed_price import amount_text
from designer.app.modes.compare.prices.price_cells import SECOND_LINE, SECOND_LINE_COLOUR, cell_item
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg
from designer.costs.bill import money_text
from designer.costs.price_origins import origin_text
from designer.costs.price_rows import PriceRow
from designer.drawing.graphics.ink import Role
from designer.model.prices import PriceColumn, PriceList
from designer.model.project_data.part_kinds import named_cost_place

QUANTITY_HINT = msg("Type the quantity, such as the number of days.")
_ODD_PRICE = msg("Is this price right? It is far from our estimate.")
_UNUSED = msg("No variant has this part now. Its price corrects the estimates until you delete it.")


def name_item(context: AppContext, row: PriceRow, name: Message, prices: PriceList) -> QTableWidgetItem:
    """A warning takes the place of the origin, so that the row keeps its height. The tooltip has both."""
    origin = origin_text(row, prices)
    warning = _ODD_PRICE if row.is_odd else row.not_counted
    is_unused = not any(row.counts) and row.price.is_entered and not row.not_counted
    remark = _UNUSED if is_unused else None
    hint_lines = filter(None, (row.listing.named(row.title), origin, warning, remark))
    item = cell_item(context, name, Role.TEXT, "\n".join(map(context.text, hint_lines)))
    item.setData(SECOND_LINE, context.text(warning or remark or origin))
    item.setData(SECOND_LINE_COLOUR, context.colour(Role.PENDING if warning else Role.DIM))
    if named_cost_place(row.kind):
        item.setFlags(item.flags() | Qt.ItemFlag.ItemIsEditable)
    return item


def price_item(
    context: AppContext, row: PriceRow, column: PriceColumn, estimates_currency: str | None
) -> QTableWidgetItem:
    """``estimates_currency`` is None if it is the project's."""
    item = cell_item(context, *_price_look(context, row, column, estimates_currency))
    item.setFlags(item.flags() | Qt.ItemFlag.ItemIsEditable)
    return item


def quantity_item(context: AppContext, row: PriceRow, count: int) -> QTableWidgetItem:
    """Only a named cost's quantity is typed; the others follow from the design."""
    item = cell_item(context, amount_text(count or None, context.translator), Role.TEXT)
    if count and named_cost_place(row.kind):
        item.setFlags(item.flags() | Qt.ItemFlag.ItemIsEditable)
        item.setToolTip(context.text(QUANTITY_HINT))
    return item


def _price_look(
    context: AppContext, row: PriceRow, column: PriceColumn, estimates_currency: str | None
) -> tuple[Message | str, Role, Message | str]:
    """Return the text, its colour and its tooltip."""
    typed_amounts = {price.cell(column) for price in row.prices}
    if len(typed_amounts) > 1:
        entered = sorted(amount for amount in typed_amounts if amount is not None)
        ends = [amount_text(amount, context.translator) for amount in (entered[0], entered[-1])]
        text = msg("{price} (varies)", price="–".join(dict.fromkeys(ends)))
        hint = msg("The parts of this kind have different prices, or some have none. A new price applies to all.")
        return text, Role.PENDING, f"{context.text(text)}\n{context.text(hint)}"
    if (listed := row.listed_price.cell(column)) is not None:
        hint = msg("From the price list. Type a price to replace it; delete the price to restore it.")
        return amount_text(listed, context.translator), Role.TEXT, hint
    if row.estimate is not None and row.estimate.cell(column):
        amount = money_text(round(row.estimate.cell(column)), estimates_currency)
        hint = msg("An estimate. Type a price to replace it; delete the price to restore it.")
        return msg("≈\u00a0{amount}", amount=amount), Role.DIM, hint
    return amount_text(typed_amounts.pop(), context.translator), Role.TEXT, ""
