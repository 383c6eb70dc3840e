"""The pages of the modes Requirements, Compare, Simulate and Document, in one sub-package each.

The page of Design mode is :mod:`designer.app.canvas`. :mod:`designer.app.window.pages` builds the others on first use.
"""
