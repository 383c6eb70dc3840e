"""Typing renames the selected element."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.canvas.typed_text import KeyReader
from designer.model.note import Note
from designer.model.view import View
from tests.support.builders import project_of, two_plus_one

_KEY, _HELD = Qt.Key, Qt.KeyboardModifier


@pytest.fixture
def window(open_window):
    window = open_window(project_of(two_plus_one().evolve(notes=(Note(id="note", text="Keep"),))))
    window.canvas.view.setFocus()
    return window


def type_on(window, selection, text, last_key):
    window.canvas.host.select(selection)
    for character in text:
        QTest.keyClicks(QApplication.focusWidget(), character)
    QTest.keyClick(QApplication.focusWidget(), last_key)


@pytest.mark.slow
def test_typing_renames_in_every_view_and_without_a_symbol(window):
    ids = window.canvas.design.by_id.keys()
    for view in View:
        window.canvas.show_view(view)
        for element_id in ("p1", window.canvas.design.networks[0].id):
            name = f"hv-{element_id[:2]}-{view.value}"
            type_on(window, (element_id,), name, _KEY.Key_Return)
            assert window.canvas.design.name_of(element_id) == name
    assert window.canvas.design.by_id.keys() == ids


@pytest.mark.slow
def test_nothing_changes_after_escape_or_without_one_name(window):
    before = window.canvas.design
    for selection in (("p1",), ("note",), (), ("p1", "p2"), (before.san_links[0].id,)):
        type_on(window, selection, "ns", _KEY.Key_Escape)
        assert (window.canvas.design, QApplication.focusWidget()) == (before, window.canvas.view)


@pytest.mark.slow
def test_a_stored_letter_shortcut_wins_over_typing(window):
    window._context.preferences.own_keys = {"tool.link": "L"}
    window.canvas.host.select(("p1",))

    QTest.keyClick(window.canvas.view, _KEY.Key_L)

    assert (window.canvas.tool_name, QApplication.focusWidget()) == ("link", window.canvas.view)


@pytest.mark.parametrize(
    ("presses", "expected"),
    [
        ([(_KEY.Key_Ccedilla, _HELD.NoModifier, "ç")], "ç"),
        ([(_KEY.Key_At, _HELD.ControlModifier | _HELD.AltModifier, "@")], "@"),
        ([(_KEY.Key_At, _HELD.GroupSwitchModifier, "@")], "@"),
        ([(_KEY.Key_Dead_Caron, _HELD.NoModifier, "ˇ"), (_KEY.Key_C, _HELD.ShiftModifier, "C")], "Č"),
        ([(_KEY.Key_Dead_Caron, _HELD.NoModifier, ""), (_KEY.Key_C, _HELD.ShiftModifier, "Č")], "Č"),
        ([(_KEY.Key_F, _HELD.AltModifier, "f"), (_KEY.Key_7, _HELD.ControlModifier, "7")], ""),
        ([(_KEY.Key_Space, _HELD.NoModifier, " "), (_KEY.Key_Backspace, _HELD.NoModifier, "\b")], ""),
    ],
)
def test_the_text_of_key_presses(qapp, presses, expected):
    typed = KeyReader()
    assert "".join(typed.read(QKeyEvent(QEvent.Type.KeyPress, *press)) for press in presses) == expected
