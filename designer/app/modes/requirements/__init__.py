"""The Requirements mode: the fields for the client's facts, and a card for each variant that says whether it fits.

Start with ``requirements_page``. :mod:`designer.editing.requirements` says what a fact is, and how the variants share
it.
"""
