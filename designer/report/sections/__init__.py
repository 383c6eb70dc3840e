"""The chapters of the document. Most are a function that takes a design or the evidence, and returns a ``Section``.

A chapter that has nothing to say returns None and is left out. ``report/assemble.py`` says which function writes which
chapter; ``capacity.py`` is a plain one to read first.

``hld`` and ``lld`` hold chapters that were written for one profile, and ``inventory`` the tables that describe a
design. ``by_architecture`` has the sentences that differ between one site, a stretched cluster and two clusters.
``story`` has the conclusions that the document shares with the slides.
"""
