"""Reading the firm's price list, or a distributor's answer to a request for quotation (docs/price-list.md).

1. ``sheet`` finds the file's tables.
2. ``list_reading`` gives their columns a meaning (``headings``, ``price_headings``, ``currency_column``), and has
   ``row_reading`` read each row's kind (``product_kinds``), ``sizes`` and price (``row_prices``).
   Missing cells are proposed from ``descriptions``, and ``doubts`` holds back a row that is implausible
   (``size_ranges``) or contradicts itself. The window shows this reading, and the architect corrects it.
3. ``reading`` turns it into a ``PriceFile`` (``price_file``). Commands start there.

Nothing is guessed unseen. A row that can mean two things is held back or left out, and named, and the other rows load.
"""
