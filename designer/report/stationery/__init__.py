"""The firm's cover, letterhead and closing pages, from its own PDF files. Open ``reading.py`` first.

``reading`` copies what a page looks like out of a PDF, as a ``FirmPage``. ``embedding`` draws such a page on a
ReportLab canvas, so a document is written once, and its bookmarks and links are not touched.

When a file is chosen, ``choosing`` checks it and draws its pages into a new PDF for the project to store. On the way,
``cropping`` removes what is beyond their edges, ``comparing`` says how they still differ from what a viewer shows, and
``measuring`` finds the room that they leave. When a document is typeset, ``printed`` fits the pages to its paper.
"""
