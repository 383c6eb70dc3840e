"""The keys that hints, tooltips, menus and the manual name do what they say."""

import re
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QKeySequence
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel

from designer.app.commands.actions import SPECS
from designer.model.design import Design
from designer.model.project import Project

pytestmark = pytest.mark.slow

_ROOT = Path(__file__).parents[3]
_KEYS = re.compile(r"\b(?:(?:Ctrl|Shift|Alt)\+)+(?:F\d+|[A-Z0-9])\b|(?<=[pP]ress )(?:F\d+|[A-Z])\b|(?<=\()F\d+(?=\))")


@pytest.fixture
def window(open_window):
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    window.canvas.view.setFocus()
    return window


def press(*keys):
    for name in keys:
        combination = QKeySequence(name)[0]
        QTest.keyClick(QApplication.focusWidget(), combination.key(), combination.keyboardModifiers())
        QApplication.processEvents()


def test_every_key_that_a_text_or_the_manual_names_is_a_shortcut():
    """That each shortcut reaches its action is tested in ``test_keys``."""
    shortcuts = {keys for spec in SPECS.values() for keys in (*spec.keys, spec.canvas_key)}
    named = set()
    for path in (_ROOT / "resources/locale/cs/geocluster.po", *_ROOT.glob("docs/**/*.md")):
        named.update(_KEYS.findall(path.read_text("utf-8")))

    assert {"Ctrl+K", "F8"} <= named
    assert named - shortcuts <= {"Alt+F10"}  # Word's own, for its Selection Pane


@pytest.mark.qt_log_ignore("does not support", "grabbing the keyboard")
def test_the_key_that_the_empty_canvas_names_offers_the_elements(window):
    hints = " ".join(label.text() for label in window.empty.findChildren(QLabel))

    press(re.search(r"press (\S+),", hints)[1])

    menu = QApplication.activePopupWidget()
    assert "Site" in [action.text().replace("&", "") for action in menu.actions()]
    menu.close()


def test_the_keypad_works_like_the_other_keys(window):
    window.actions_set.trigger("insert.site")
    QTest.keyClick(window.canvas.view, Qt.Key.Key_Enter, Qt.KeyboardModifier.KeypadModifier)
    window.canvas.view.zoom_to(3.0)

    QTest.keyClick(window.canvas.view, Qt.Key.Key_Home, Qt.KeyboardModifier.KeypadModifier)

    assert len(window.canvas.design.sites) == 1
    assert window.canvas.view.view_state is None
