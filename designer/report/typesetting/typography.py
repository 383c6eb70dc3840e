"""Prepare text for print: no-break spaces, apostrophes, missing glyphs and escaping.

A Czech line never ends with a one-letter preposition or conjunction, and a number stays with its unit.
"""

import re
from xml.sax.saxutils import escape

from designer.base.texts import Language
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler

NBSP = "\u00a0"
_ONE_LETTER = re.compile(r"(?<![^\s(„“‚\u00a0–])([AIKOSUVZaikosuvz]) +(?=\S)")
_NUMBER_AND_WORD = re.compile(r"(?<=\d) (?=(?:%|°|s|ms|min|h|km|[GMT]i?B|[GM]bit/s|VMs?|vCPUs?)(?![^\W_]))")
_NAME_AND_SIGN = re.compile(r"(?<=[^\W\d]) (?=[A-Z](?:$|[,.;)])|\d+\))")
"""The space in a name such as "Array P" at the end of a phrase, and in a reference such as "(Figure 3)"."""
_DASH = re.compile(r" (?=[–—] )")
_QUOTED_OR_APOSTROPHE = re.compile(r"(?P<quoted>(?<!\w)'[^']*'(?!\w))|(?<=\w)'(?=(?:s|t|d|m|ll|re|ve)\b)|(?<=s)'(?!\w)")


def as_printed(text: str, language: Language) -> str:
    """Give running text its no-break spaces and typographic apostrophes.

    Only English endings are changed, as in "the client's VMs' disks". A name such as O'Brien stays as it was typed,
    and so does a quoted argument such as -Name 'VMs'.
    """
    if "'" in text:
        text = _QUOTED_OR_APOSTROPHE.sub(lambda found: found["quoted"] or "\u2019", text)
    return with_no_break_spaces(text, language)


def with_no_break_spaces(text: str, language: Language) -> str:
    """Insert no-break spaces where the language forbids a line break."""
    text = _DASH.sub(NBSP, _NUMBER_AND_WORD.sub(NBSP, text))
    text = _NAME_AND_SIGN.sub(NBSP, text)
    return _ONE_LETTER.sub(rf"\1{NBSP}", text) if language == "cs" else text


def without_missing(ruler: TextRuler, text: str, face: Face) -> str:
    """Replace characters that the face lacks with question marks, keeping line breaks.

    A missing glyph would otherwise be printed silently as an empty box.
    """
    missing = set(ruler.missing(text.replace("\n", ""), face))
    return "".join("?" if character in missing else character for character in text) if missing else text


def markup(text: str) -> str:
    """Escape the text as ReportLab paragraph markup, keeping line breaks."""
    clean = "".join(character for character in text if character >= " " or character == "\n")
    return escape(clean).replace("\n", "<br/>")
