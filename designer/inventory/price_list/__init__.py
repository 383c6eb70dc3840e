"""Reading the firm's price list, or a distributor's answer to a request for quotation (docs/price-list.md).

1. ``sheet`` finds the file's tables.
2. ``list_reading`` gives their columns a meaning (``headings``, ``price_headings``), and has ``row_reading`` read each
   row's kind (``product_kinds``), ``sizes`` and price (``row_prices``). Missing cells are proposed from
   ``descriptions``. The window shows this reading, and the architect corrects it.
3. ``reading`` turns it into a ``PriceFile`` (``price_file``). Commands start there.

Nothing is guessed unseen. A row that can mean two things is left out and named, and the other rows load.
"""
