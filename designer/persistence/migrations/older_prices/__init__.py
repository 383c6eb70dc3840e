"""Turn the prices of older projects into typed prices and named costs (docs/older-files.md#prices).

Today a price is typed for a kind of part, such as a server of 256 GiB, and holds in every variant. A file before
format 16 may have four other things:

1. A *stored price* is on an element, or is a variant's one sum for its licences or its other costs. It came before any
   other price, and was the part's whole price, so its empty cell was not estimated.
2. An *unsized price* was typed for an array of any capacity. It counted unless the array's capacity had its own.
3. A *carried price* was typed for another kind, and kept when the part changed. It counted, marked to be checked.
4. A product or a column *outside the bill* needed no price. It was not estimated, so the bill was complete without it.

Start with ``upgrade``. ``forms`` takes these out of the file, ``old_bill`` says what each part cost by them, and
``conversion`` says the same in today's forms. The other modules make up for parts that have changed since.
"""
