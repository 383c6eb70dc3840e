"""What a file of prices holds: the firm's price list, or a quotation for one project's parts."""

from msgspec import Struct

from designer.base.texts import Message
from designer.model.prices import ListExchangeRate, Price, ProductList


class QuotedPart(Struct, frozen=True):
    """The price of one whole part, which its ``key`` identifies. Without a ``currency``, it is in the project's."""

    key: str
    price: Price
    currency: str = ""


class Quotation(Struct, frozen=True):
    """The rows of the file of this ``name`` that have a price. ``exchange_rates`` are entered by whoever loads it."""

    name: str
    parts: tuple[QuotedPart, ...]
    exchange_rates: tuple[ListExchangeRate, ...] = ()


class PriceFile(Struct, frozen=True):
    """Exactly one of ``product_list`` and ``quotation`` is set. ``problems`` say what was left out, and why.

    ``columns_read`` has a text for each sheet that was read, and ``held_back`` one for each row that is held back.
    Prices under the ``purchase_headings`` are those that the firm pays.
    """

    product_list: ProductList | None = None
    quotation: Quotation | None = None
    problems: tuple[Message, ...] = ()
    columns_read: tuple[Message, ...] = ()
    held_back: tuple[Message, ...] = ()
    purchase_headings: tuple[str, ...] = ()
