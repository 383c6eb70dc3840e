"""The table class of earlier PDF documents; they now use ``report.typesetting.grid``."""

from reportlab.platypus import Table


class WholeRows(Table):  # type: ignore[misc]  # reportlab has no types
    """A table that breaks between rows."""
