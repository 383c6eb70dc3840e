"""Remove the text of a Word template that is covered, or has the colour of its background. Open ``pages.py`` first.

``formats`` reads the colours and sizes from the styles, ``flow`` sets paragraphs and tables one below the other, and
``drawings`` reads the shapes. ``designer.report.office.visibility`` then decides what is seen.
"""
