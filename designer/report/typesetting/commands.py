"""Flowables for command listings and checklists."""

from reportlab.lib.colors import Color
from reportlab.platypus import Flowable
from reportlab.platypus import Table as PdfTable

from designer.drawing.graphics.ink import PRINT, Face, Role
from designer.report.content import Checklist, Commands
from designer.report.typesetting.flowables import styled
from designer.report.typesetting.styles import BULLET, CODE_SIZE, colour
from designer.report.typesetting.text import Typesetter
from designer.report.typesetting.typography import without_missing
lazy from designer.runbook.writers.line_breaks import split_long_strings, wrap_command

_LEADING, _SIDE, _PADDING = 10.2, 8.0, 3.0
_BACKGROUND = Color(*(1 - (1 - part) * 0.45 for part in PRINT.rgb(Role.GRID)))
_BOX, _BOX_ROOM = 7.5, 15.0


def commands_flowable(block: Commands, setter: Typesetter, width: float, *, is_powershell: bool = True) -> Flowable:
    """Typeset commands on a tinted background, so that they still run when copied from the page.

    Other code than PowerShell is broken at the margin, as is a word that no line holds and that is no plain string.
    """
    room = width - 2 * _SIDE
    shown = without_missing(setter.ruler, block.text, Face.MONO)
    columns = int(room / setter.width("0", CODE_SIZE, Face.MONO))
    if is_powershell:
        shown = "\n".join(split_long_strings(wrap_command(shown, columns), columns))
    lines = _broken(shown, columns)
    heights = [_LEADING] * len(lines)
    heights[0] += _PADDING
    heights[-1] += _PADDING
    made = PdfTable(
        [[line] for line in lines],
        colWidths=[width],
        rowHeights=heights,
        hAlign="LEFT",
        spaceBefore=2,
        spaceAfter=3,
    )
    return styled(
        made,
        ("FONT", (0, 0), (-1, -1), Face.MONO.value, CODE_SIZE),
        ("TEXTCOLOR", (0, 0), (-1, -1), colour(Role.TEXT)),
        ("BACKGROUND", (0, 0), (-1, -1), _BACKGROUND),
        ("LINEBEFORE", (0, 0), (0, -1), 1.5, colour(Role.LINE), "butt"),
        ("LEFTPADDING", (0, 0), (-1, -1), _SIDE),
        ("RIGHTPADDING", (0, 0), (-1, -1), 0),
        ("TOPPADDING", (0, 0), (-1, -1), 0),
        ("BOTTOMPADDING", (0, 0), (-1, -1), 1.2),
        ("BOTTOMPADDING", (0, -1), (-1, -1), 1.2 + _PADDING),
    )


def _broken(text: str, columns: int) -> list[str]:
    return [line[at : at + columns] for line in text.split("\n") for at in range(0, len(line) or 1, columns)]


def checklist_flowable(block: Checklist, setter: Typesetter, width: float) -> Flowable:
    first = setter.paragraph(block.items[0], BULLET, label=block.label)
    points = [first, *(setter.paragraph(item, BULLET) for item in block.items[1:])]
    made = PdfTable(
        [[_Box(), point] for point in points],
        colWidths=[_BOX_ROOM, width - _BOX_ROOM],
        hAlign="LEFT",
        spaceAfter=2,
        splitInRow=1,
    )
    return styled(
        made,
        ("VALIGN", (0, 0), (-1, -1), "TOP"),
        ("LEFTPADDING", (0, 0), (-1, -1), 0),
        ("RIGHTPADDING", (0, 0), (-1, -1), 0),
        ("TOPPADDING", (0, 0), (-1, -1), 0),
        ("TOPPADDING", (0, 0), (0, -1), 3),
        ("BOTTOMPADDING", (0, 0), (-1, -1), 1.5),
    )


class _Box(Flowable):  # type: ignore[misc]  # reportlab has no types
    """An empty check box; the bundled fonts have no such glyph."""

    def wrap(self, _available_width: float, _available_height: float) -> tuple[float, float]:
        return _BOX, _BOX

    def draw(self) -> None:
        self.canv.setStrokeColor(colour(Role.DIM))
        self.canv.setLineWidth(0.7)
        self.canv.rect(0.35, 0.35, _BOX - 0.7, _BOX - 0.7, stroke=1, fill=0)
