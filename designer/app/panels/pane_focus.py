"""Keyboard focus cycling between the window's panes."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QScrollArea, QWidget

_ROW_HEIGHT = 16
"""Controls of one row differ in height, so their tops are a few pixels apart."""


def cycle_focus(panes: Sequence[QWidget], step: int) -> None:
    """Move the focus by ``step`` among the visible panes that accept it."""
    focus = QApplication.focusWidget()
    seen = [(pane, _focus_target(pane)) for pane in panes if pane.isVisible()]
    targets = [(pane, widget) for pane, widget in seen if widget is not None]
    if not targets:
        return
    current = next(
        (place for place, (pane, _) in enumerate(targets) if focus is not None and _contains(pane, focus)), -1
    )
    targets[(current + step) % len(targets)][1].setFocus(Qt.FocusReason.ShortcutFocusReason)


def enter(pane: QWidget) -> None:
    """Focus the pane if anything in it accepts focus."""
    widget = _focus_target(pane)
    if widget is not None:
        widget.setFocus(Qt.FocusReason.ShortcutFocusReason)


def _focus_target(pane: QWidget) -> QWidget | None:
    """Return the pane's last focused widget, or its top left focusable one; the pane may be a mere container."""
    last = pane.focusWidget()
    if _accepts_focus(last):
        return last
    if _accepts_focus(pane):
        return pane
    # WORKAROUND(PySide6 makes the result of nextInFocusChain a child of the widget that was asked, until after 6.11):
    # the chain includes the window, so deleting that widget would invalidate the window's actions and viewports.
    controls = [widget for widget in pane.findChildren(QWidget) if _accepts_focus(widget)]
    return min(controls, key=partial(_reading_position, pane), default=None)


def _reading_position(pane: QWidget, widget: QWidget) -> tuple[int, int]:
    corner = widget.mapTo(pane, QPoint())
    return corner.y() // _ROW_HEIGHT, corner.x()


def _accepts_focus(widget: QWidget | None) -> bool:
    """Return whether the widget visibly accepts focus; a plain scroll area shows no focus ring."""
    if widget is None or type(widget) is QScrollArea or not widget.isVisible() or not widget.isEnabled():
        return False
    return bool(widget.focusPolicy() & Qt.FocusPolicy.TabFocus)


def _contains(pane: QWidget, focus: QWidget) -> bool:
    return focus is pane or pane.isAncestorOf(focus)
