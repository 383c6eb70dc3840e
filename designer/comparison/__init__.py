"""Comparing variants: criteria, recommendation and sweeps. Start with ``compare``.

The conclusions about one variant come from its ``Assessment``. This package adds what needs several: ``ranking`` puts
them in order, ``recommend`` says why the first is first, and ``summary`` and ``criteria`` give the rows in which they
stand side by side. If 2+2 and 3+3 nodes both meet every target, for example, the cheaper 2+2 is recommended, and the
comparison says what the two further nodes would buy. ``questions`` asks what could change the first place, and
``diff`` lists what differs between two variants.

Three parts look for variants that the project does not have. ``improvements`` tries small changes on those that it has,
``proposal`` finds the least costly of each architecture, and ``sweep`` explores the configurations of one design.
"""
