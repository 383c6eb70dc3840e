"""Nothing is clipped in the smallest window, in either language."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QAbstractButton, QLabel, QScrollArea, QTabBar, QToolButton, QWidget

from designer.app.document.document_controller import Mode
from designer.app.modes.compare.parts.key_table import KeyTable
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.window.main_window import LEAST_SIZE
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


@pytest.fixture(params=["en", "cs"])
def preferences(preferences, request):
    preferences.language = request.param
    return preferences


def is_clipped(widget):
    match widget:
        case ElidedLabel():
            return widget.shown_text not in {widget.text(), *widget.shorter}
        case QLabel() if widget.wordWrap():
            return bool(widget.text()) and widget.heightForWidth(widget.width()) > widget.height()
        case QLabel() | QAbstractButton() if not isinstance(widget, QToolButton):  # that one shows only its icon
            return widget.fontMetrics().size(Qt.TextFlag.TextShowMnemonic, widget.text()).width() > widget.width()
        case QScrollArea() if widget.widget():
            return widget.widget().width() > widget.viewport().width()
        case QTabBar():
            return widget.sizeHint().width() > widget.width()
    return isinstance(widget, KeyTable) and has_cut_row(widget)


def assert_nothing_is_clipped(window):
    shown = [widget for widget in window.findChildren(QWidget) if widget.isVisible()]
    assert [(widget, widget.property("text")) for widget in shown if is_clipped(widget)] == [], window._controller.mode


def has_cut_row(table):
    return any(table.is_cut(at, table.rowHeight(at)) for at, row in enumerate(table.facts.rows) if row.key)


@pytest.mark.every_case
@pytest.mark.parametrize("sample", ["quorum", "stretch-or-replicate"])
def test_no_mode_clips_a_text(open_window, workspace, qtbot, sample):
    window = open_window(sample_project(sample))
    window.resize(LEAST_SIZE)

    for mode in Mode:
        workspace.controller.set_mode(mode)
        qtbot.wait(300)  # a page is filled after it is shown
        qtbot.waitUntil(lambda: assert_nothing_is_clipped(window))


@pytest.mark.every_case
def test_simulate_clips_no_text_with_the_events_open(open_window, workspace, qtbot):
    window = open_window(sample_project("article"))
    window.resize(LEAST_SIZE)
    workspace.controller.set_mode(Mode.SIMULATE)
    page = window.pages.simulate
    page.playback.step_forward()
    qtbot.mouseClick(page.column.lines.events_link, Qt.MouseButton.LeftButton)

    while not page.playback.is_at_end:
        page.playback.go_to_beat(page.playback.cue.beat + 1)
        qtbot.wait(1)
        qtbot.waitUntil(lambda: assert_nothing_is_clipped(window))
    assert (page.view.panel.isVisible(), window.size()) == (True, LEAST_SIZE)
