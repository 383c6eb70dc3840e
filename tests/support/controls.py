"""Finds the controls that a user can reach, and what is wrong with them."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractScrollArea,
    QAbstractSpinBox,
    QApplication,
    QComboBox,
    QDialog,
    QLabel,
    QTabWidget,
    QWidget,
)


def reachable_widgets(root: QWidget) -> list[QWidget]:
    """Return the visible and enabled widgets in ``root``, without those of its dialogs and menus."""
    window = root.window()
    shown = (widget for widget in root.findChildren(QWidget) if widget.isVisible() and widget.isEnabled())
    return [widget for widget in shown if widget.window() is window]


def is_inner_part(widget: QWidget) -> bool:
    """Whether Qt made the widget as a part of another control, which speaks for it."""
    parent = widget.parentWidget()
    is_viewport = isinstance(parent, QAbstractScrollArea) and parent.viewport() is widget
    return is_viewport or isinstance(parent, QComboBox | QAbstractSpinBox)


def nameless_controls(root: QWidget) -> list[str]:
    """Describe the controls that Tab reaches, but for which a screen reader has no name."""
    labelled = [label.buddy() for label in root.window().findChildren(QLabel) if label.text()]
    nameless = []
    for widget in reachable_widgets(root):
        takes_focus = widget.focusPolicy() & Qt.FocusPolicy.TabFocus and widget.focusProxy() is None
        if not takes_focus or is_inner_part(widget) or isinstance(widget, QTabWidget):
            continue
        has_text = isinstance(widget, QAbstractButton | QLabel) and widget.text()
        if not (widget.accessibleName() or has_text or widget in labelled):
            nameless.append(describe(widget))
    return nameless


def describe(widget: QWidget) -> str:
    """Name the widget and the nearest of our own classes around it."""
    owner = widget.parentWidget()
    while owner is not None and not type(owner).__module__.startswith("designer."):
        owner = owner.parentWidget()
    text = widget.text() if isinstance(widget, QAbstractButton) else ""
    return f"{type(widget).__name__} {widget.accessibleName() or text!r} in {type(owner).__name__}"


def closed_dialogs() -> list[str]:
    """Name the dialogs that are closed but still in memory. Export is kept on purpose, with what was typed in it."""
    dialogs = (widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog))
    return sorted(
        type(dialog).__name__ for dialog in dialogs if dialog.isHidden() and dialog.objectName() != "exportDialog"
    )
