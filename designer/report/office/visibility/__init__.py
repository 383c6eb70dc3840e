"""Find out what a reader sees of a firm's Word or PowerPoint file. Open ``layers.py`` first.

This package holds what both formats share. ``lines`` estimates where words stand, and ``shapes`` turns DrawingML
into layers, with their ``outlines`` and ``fills``. The pages are put together by ``word.unseen`` and
``powerpoint.unseen_text``.
"""
