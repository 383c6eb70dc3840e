"""Wrapping a text into the lines of a table cell."""

from PySide6.QtGui import QFontMetrics

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.widgets.wrapped_text import fits, wrap_text


def test_a_text_is_broken_at_whichever_width_before_a_word_is_cut(qapp) -> None:
    font, text = interface_font(9.5), "Worst loss of a site"

    for room in range(60, 160):
        lines = wrap_text(text, font, room=room, most=3)
        assert " ".join(lines) == text, room
        assert len(lines) > 1 or fits(text, QFontMetrics(font), room)
