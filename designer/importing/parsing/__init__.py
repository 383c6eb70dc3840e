"""Decoding an import file into tables, whichever tool or person wrote it.

``Contents`` (``contents``) holds the untrusted bytes, and offers them as an archive, a workbook, text or JSON.
``workbook``, ``text_lists`` and ``console_tables`` find the rows. A reader then asks the rows of an ``InventoryTable``
(``table``) for a cell by its heading, never by its position. "Memory MB" and "Memory (GB)" both give a size in MiB.
``headings`` lists the synonyms, and ``column_values`` checks them against the cells. ``property_lists`` makes a table
of ``Format-List`` output. Start with ``contents``, and then read ``table``.
"""
