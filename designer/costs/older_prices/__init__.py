"""Make the prices of older projects look like typed prices (docs/older-files.md).

Today a price is typed for a kind of part, such as a server of 256 GiB. An older project must keep its totals, and may
hold four other things:

1. A *stored price* is on an element, or is a design's one sum for its licences or its other costs. It comes before any
   other price, and is the part's whole price, as that of a box is. ``designer.model.stored_prices`` has the fields.
2. An *unsized price* is typed for an array of any capacity. It counts unless the array's capacity has its own.
3. A *carried price* was typed for another kind, and kept when the part changed. It counts, marked to be checked, but
   estimates follow it as a price of the kind that it came from.
4. A product or a column *outside the bill* needed no price then. It is not estimated, so the bill stays complete.

``reading`` answers what pricing asks, whichever of these a project has. Opening a file converts none of them, because
an issued version must stay as it was. ``converting`` turns the first two into typed prices when an edit requires it.
"""
