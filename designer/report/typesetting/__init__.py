"""Typesetting the content tree as PDF pages with ReportLab. Open ``pdf.py`` first.

ReportLab lays out a queue of *flowables*: things with a height, such as a paragraph or a table. It takes the first one
and puts it on the page. If that does not fit, it asks the flowable to split, or begins a new page.

``blocks`` makes the flowables from the content tree, once, and ``page_breaks`` says which of them stay together. The
queue is then laid out several times (``passes``). A trial pass draws nothing. It finds the page numbers for the table
of contents, and lets ``page_balance`` change the height of the pages before one that looks unfinished. The last
pass draws. Within every pass, ``floats`` lets text overtake a figure that does not fit the rest of its page.
The last pass also notes the ``regions`` of the passages, for the preview.

Suppose that the first trial leaves two lines alone on page 9. The second tries pages that are 12 points taller, and the
two lines fit on page 8. No other page needs a change, so the third pass draws, with the page numbers of the second.
"""
