"""Text metrics for one export: the bundled fonts, then installed ones, with a record of what neither can print."""

import unicodedata
from math import fsum

from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import SUBSTITUTE, BundledRuler
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design
from designer.report.fonts.installed import font_for, needs_shaping

_BUNDLED = BundledRuler()
_MOST_NAMED = 12


class FallbackRuler:
    """A ``TextRuler`` for exports. Ask it for its ``warnings`` afterwards."""

    def __init__(self) -> None:
        self._lost: dict[str, None] = {}

    def width(self, text: str, size: float, face: Face = Face.REGULAR) -> float:
        """The advance of the text in points."""
        if text.isascii() or not (lacking := _BUNDLED.missing(text, face)):
            return _BUNDLED.width(text, size, face)
        fonts = {character: font for character in lacking if (font := font_for(character)) is not None}
        rest = "".join(character for character in text if character not in fonts)
        others = (fonts[character].stringWidth(character, size) for character in text if character in fonts)
        return _BUNDLED.width(rest, size, face) + fsum(others)

    def missing(self, text: str, face: Face = Face.REGULAR) -> tuple[str, ...]:
        """The characters of the text that no font can print, each once, in order of appearance."""
        lost = tuple(character for character in _BUNDLED.missing(text, face) if font_for(character) is None)
        self._lost.update(dict.fromkeys(lost))
        return lost

    def warnings(self) -> tuple[Message, ...]:
        """Name the characters that were replaced, and say why."""
        shaped = [character for character in self._lost if needs_shaping(character)]
        controls = [character for character in self._lost if unicodedata.category(character) == "Cc"]
        absent = [character for character in self._lost if character not in shaped and character not in controls]
        warnings = []
        if controls:
            warnings.append(
                msg(
                    "A name or text has control characters, which cannot be printed: {characters}. Remove them.",
                    characters=_named(controls),
                )
            )
        if absent:
            warnings.append(
                msg(
                    "No usable installed font has these characters, so they appear as “?”: {characters}. "
                    "Install a TrueType font that has them, and restart the program.",
                    characters=_named(absent),
                )
            )
        if shaped:
            warnings.append(
                msg(
                    "These characters need right-to-left layout or shaping, which the program cannot do in PDF files "
                    "and diagrams, so they appear there as “?”: {characters}. Text in Word and Excel files keeps them.",
                    characters=_named(shaped),
                )
            )
        return tuple(warnings)


def screen_warnings(scene: Scene, design: Design) -> tuple[Message, ...]:
    """Name the design's characters that a scene taken from the screen, laid out in the bundled fonts, has replaced."""
    if not any(SUBSTITUTE in text.text for text, _ in texts_of(scene.marks)):
        return ()
    lacking = list(_BUNDLED.missing(design.model_dump_json()))
    message = msg(
        "The built-in font lacks these characters, so they appear as “?”: {characters}.", characters=_named(lacking)
    )
    return (message,) if lacking else ()


def _named(characters: list[str]) -> tuple[str | Message, ...]:
    names = [
        f"U+{ord(sign):04X}" if unicodedata.category(sign)[0] in "CZ" else f"{sign} (U+{ord(sign):04X})"
        for sign in characters[:_MOST_NAMED]
    ]
    more = len(characters) - len(names)
    return (*names, msg("{count} more", count=more)) if more else tuple(names)
