"""The firm's cover, letterhead and closing pages, from its own PDF files. Open ``rendering.py`` first.

``rendering`` turns each page into a ``FirmPage``, which consists of pictures. ``embedding`` draws such a page on a
ReportLab canvas, so a document is written once, and its bookmarks and links are not touched.

When a file is chosen, ``choosing`` writes its rendered pages into a new PDF for the project to store, and ``measuring``
finds the room that they leave. When a document is typeset, ``stored`` reads the pages back, and ``printed`` fits them
to its paper. PDFium sees a firm's file only in the worker process of ``limits``.
"""
