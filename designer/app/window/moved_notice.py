"""Moves a notice to the window that replaces its own.

A notice's buttons often call a part of the window, as "Save as…" calls its ``ProjectSaver``. That part is deleted with
the window, so the same method of the new window's part takes its place.
"""

from collections.abc import Callable
from copy import replace
from functools import partial
from typing import Any

from PySide6.QtCore import QObject

from designer.app.services.notices import Notice

_CALLBACKS = ("action", "other", "third", "undo", "holds")


def moved_notice(notice: Notice, old: QObject, new: QObject) -> Notice:
    """Return the notice with its callbacks bound to the parts of the ``new`` window instead of the ``old`` one."""
    callbacks: dict[str, Any] = {}
    for name in _CALLBACKS:
        if (callback := getattr(notice, name)) is not None:
            callbacks[name] = _moved_callback(callback, old, new)
    return replace(notice, **callbacks)


def _moved_callback(callback: Callable[..., object], old: QObject, new: QObject) -> Callable[..., object]:
    if isinstance(callback, partial):
        return partial(_moved_callback(callback.func, old, new), *callback.args, **callback.keywords)
    part = getattr(callback, "__self__", None)
    if isinstance(part, QObject) and part in old.findChildren(type(part)):
        method: Callable[..., object] = getattr(new.findChild(type(part)), callback.__name__)
        return method
    return callback
