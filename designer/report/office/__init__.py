"""The document as a Word file, its tables as an Excel workbook, and the slides as a PowerPoint file.

``word`` writes the content tree, with diagrams as SVG, and ``word.template`` puts the firm's own pages around the text.
``powerpoint`` writes the deck, with diagrams as shapes, and does not decide what a slide says. A firm's master only
gives the deck another ``SlideFrame``, which ``powerpoint.slide_master`` reads from its layouts.
"""
