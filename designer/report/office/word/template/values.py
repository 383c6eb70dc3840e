"""Check the values of a template that the writer calculates with, so that a bad one is refused before it starts."""

import re

from docx.enum.style import WD_STYLE_TYPE
from docx.oxml.ns import qn

from designer.base.errors import ReportFailed
from designer.base.texts import msg, truncated
from designer.report.office.word.markup import Element, select

_LENGTH = re.compile(r"\s*(?P<number>[-+]?\d{1,9}(?:\.\d*)?)(?P<unit>mm|cm|in|pt|pc|pi|)\s*")
_TWIPS_PER_UNIT = {"": 1, "pt": 20, "pc": 240, "pi": 240, "in": 1440, "cm": 1440 / 2.54, "mm": 144 / 2.54}
_LONGEST_TWIPS = 22 * 1440
"""Word's largest page is 22 inches long."""
_LENGTHS = ".//w:pgSz/@w:w | .//w:pgSz/@w:h | .//w:pgMar/@w:*"
_LIST_IDS = (("w:abstractNum", "w:abstractNumId"), ("w:num", "w:numId"))
_TYPE = qn("w:type")
_STYLE_TYPES = frozenset(kind.xml_value for kind in WD_STYLE_TYPE)
_SWITCHES = frozenset({"0", "1", "false", "true", "off", "on"})
_LONGEST_QUOTED = 20


def check_values(body: Element, styles: Element, lists: Element) -> None:
    """Raise ``ReportFailed`` for a damaged value. Page lengths become whole twips: other programs write fractions."""
    for value in select(body, _LENGTHS):
        value.getparent().set(value.attrname, str(_twips(value)))
    for value in select(body, ".//w:titlePg/@w:val"):
        if value not in _SWITCHES:
            raise _damaged(value.getparent(), value.attrname)
    for style in select(styles, "./w:style"):
        style.set(_TYPE, style.get(_TYPE, "paragraph"))  # the schema's default, which python-docx lacks
        if style.get(_TYPE) not in _STYLE_TYPES:
            raise _damaged(style, _TYPE)
    for tag, attribute in _LIST_IDS:
        for definition in lists.findall(qn(tag)):
            if not re.fullmatch(r"-?\d{1,9}", definition.get(qn(attribute), "")):
                raise _damaged(definition, qn(attribute))


def _twips(value: Element) -> int:
    length = _LENGTH.fullmatch(value)
    twips = round(float(length["number"]) * _TWIPS_PER_UNIT[length["unit"]]) if length else None
    if twips is None or abs(twips) > _LONGEST_TWIPS:
        raise _damaged(value.getparent(), value.attrname)
    return twips


def _damaged(element: Element, attribute: str) -> ReportFailed:
    message = msg(
        "The Word template is damaged: “{value}” is not a valid value for {setting}. "
        "Save it in Word as .docx or .dotx, and use that file.",
        value=truncated(element.get(attribute, ""), _LONGEST_QUOTED),
        setting=" ".join(name.rpartition("}")[2] for name in (element.tag, attribute)),
    )
    return ReportFailed("template-unreadable", message)
