"""Entering a pane finds its first control, and leaves the rest of the window intact."""

from PySide6.QtCore import QEvent
from PySide6.QtWidgets import QApplication, QLabel, QLineEdit, QMenu, QWidget
from shiboken6 import isValid

from designer.app.layouts import column, container
from designer.app.panels.pane_focus import enter
from tests.support.widgets import exposed


def shown(qtbot, *panes):
    return exposed(qtbot, container(column(*panes)))


def test_the_topmost_control_is_entered_whenever_it_was_made(qtbot):
    lower, upper = QLineEdit(), QLineEdit()
    pane = container(column(QLabel("Name"), upper, lower))
    window = shown(qtbot, QLineEdit(), pane)

    enter(pane)

    assert window.focusWidget() is upper


def test_deleting_a_widget_after_a_search_for_the_focus_invalidates_no_action(qtbot):
    pane = container(column(QLabel("Nothing to focus")))
    window = shown(qtbot, pane)
    action = QMenu(window).addAction("Errors")
    last = QWidget(window)

    enter(pane)
    last.deleteLater()
    QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)

    assert isValid(action)
