"""The text that key presses type on the canvas, which is no text field."""

import unicodedata

from PySide6.QtCore import Qt
from PySide6.QtGui import QKeyEvent

_ACCENTS: dict[int, str] = {
    Qt.Key.Key_Dead_Grave: "\N{COMBINING GRAVE ACCENT}",
    Qt.Key.Key_Dead_Acute: "\N{COMBINING ACUTE ACCENT}",
    Qt.Key.Key_Dead_Circumflex: "\N{COMBINING CIRCUMFLEX ACCENT}",
    Qt.Key.Key_Dead_Tilde: "\N{COMBINING TILDE}",
    Qt.Key.Key_Dead_Abovedot: "\N{COMBINING DOT ABOVE}",
    Qt.Key.Key_Dead_Diaeresis: "\N{COMBINING DIAERESIS}",
    Qt.Key.Key_Dead_Abovering: "\N{COMBINING RING ABOVE}",
    Qt.Key.Key_Dead_Doubleacute: "\N{COMBINING DOUBLE ACUTE ACCENT}",
    Qt.Key.Key_Dead_Caron: "\N{COMBINING CARON}",
    Qt.Key.Key_Dead_Cedilla: "\N{COMBINING CEDILLA}",
}
_MODIFIER_KEYS = frozenset({Qt.Key.Key_Shift, Qt.Key.Key_AltGr, Qt.Key.Key_CapsLock})


class KeyReader:
    """Reads key presses in order. On Linux, Qt joins a dead key and its letter only in text fields."""

    def __init__(self) -> None:
        self._accent = ""

    def read(self, event: QKeyEvent) -> str:
        """Return the text that the key press types; empty for a shortcut, a space or a key without text."""
        if event.key() in _MODIFIER_KEYS:
            return ""
        accent, self._accent = self._accent, _ACCENTS.get(event.key(), "")
        text = event.text()
        if self._accent or _is_shortcut(event.modifiers()) or text.isspace() or not text.isprintable():
            return ""
        accented = unicodedata.normalize("NFC", text + accent)
        return accented if len(accented) == len(text) else text


def _is_shortcut(held: Qt.KeyboardModifier) -> bool:
    """Whether Ctrl, Alt or the Windows key is held. Ctrl with Alt does not count: Windows reports AltGr so."""
    has_control = bool(held & Qt.KeyboardModifier.ControlModifier)
    has_alt = bool(held & Qt.KeyboardModifier.AltModifier)
    return has_control != has_alt or bool(held & Qt.KeyboardModifier.MetaModifier)
