"""Checks of how a plain list was read, by arithmetic and structure, and the questions that they raise."""
