"""The documents and slides that the client gets. Open ``document.py`` first: its ``report`` runs all four steps.

1. The *subject* (``subject``) is the variant that the document describes: the architect's choice, or else the one that
   ranks first.
2. The *evidence* (``evidence``) is all that a chapter may read: the project, each variant's assessment and their
   comparison. Findings, failures and diagrams are computed when a chapter first asks for them.
3. ``assemble`` has the modules in ``sections`` write the chapters of a *profile*: the high-level design (HLD), the
   low-level design (LLD) or the as-built document. The result is the *content tree* (``content``): sections,
   paragraphs, tables and figures, whose texts are not yet translated and which know no pages.
4. A *writer* translates the tree and lays it out: ``typesetting`` as PDF, and ``office.word`` as Word.

So to change what the Backup chapter says, edit ``backup_chapter`` in ``sections/hld/backup.py``, and both formats
follow. A table with a row for each item is easiest to build with ``column_table``. To change how every table looks,
edit the two writers.

The slides (``slides``) and the workbook (``office.worksheets``) use the same evidence, but need no tree of chapters.
``handover`` exports all files at once, and ``versions`` records what was issued.
"""
