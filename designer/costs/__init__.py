"""What a design consists of, and what it costs (docs/prices.md).

``materials`` and ``licences`` count what must be bought, and ``parts`` lists it by kind. A kind spells out a
specification, such as ``switch/48/``, and is the key of the project's price list. ``specifications`` reads a kind
back into its figures.

Two sums are made of those parts. The ``bill`` adds the prices that were typed, and is what a client sees. The ``total``
adds an estimate for every other part, so every design has one; variants are ranked and proposed by it alone.
``difference`` says how far two totals are apart, and whether that is firm. ``quotations`` keeps a price with the
specification that it was typed for when a design is edited, and ``lost_prices`` finds the parts that an edit has thus
left without a price. ``price_rows`` lists prices and estimates for the table in which they are typed.
"""
