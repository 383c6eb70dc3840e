"""Which procedures a design has: one class for each architecture, chosen in ``choice``."""
