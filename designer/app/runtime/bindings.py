"""Loads PySide6 without its import hook."""

import builtins

import PySide6.QtCore  # noqa: F401 - importing it installs the hook


def remove_import_hook() -> None:
    """Give ``import`` back its standard implementation.

    WORKAROUND(PySide6 replaces it to look for ``from __feature__ import``, which nothing here uses, and reads the
    source of every module imported afterwards: 7 % of the start-up time; until it offers a switch).
    """
    builtins.__import__ = getattr(builtins, "__orig_import__", builtins.__import__)
