"""The design rules, one module for each family.

A module has a function for each check, and lists them in its ``RULES`` with an id, a severity, a title and the sources.
:mod:`designer.analysis.run` joins those lists. ``names`` is a short module to read first.
"""
