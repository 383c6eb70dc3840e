"""The marks beside a table's values. Each tone has its own sign, so that they differ in greyscale too."""

from reportlab.lib.colors import white
from reportlab.pdfgen.canvas import Canvas

from designer.drawing.graphics.ink import Role
from designer.report.content import Tone
from designer.report.typesetting.styles import colour

MARK_ROOM = 11.0
_RADIUS, _CENTRE_BELOW_TOP = 3.9, 6.0
_ROUND = 1
_SIGNS = {
    Tone.GOOD: (Role.ONLINE, ((-1.8, 0.0, -0.5, -1.4), (-0.5, -1.4, 1.9, 1.4))),
    Tone.CAUTION: (Role.PENDING, ((0.0, 2.0, 0.0, -0.3), (0.0, -2.0, 0.0, -2.05))),
    Tone.BAD: (Role.FAILED, ((-1.5, -1.5, 1.5, 1.5), (-1.5, 1.5, 1.5, -1.5))),
}
"""The colour of each tone's disc, and the strokes of its sign around the centre."""
MARKED_TONES = frozenset(_SIGNS)


def draw_status_mark(canvas: Canvas, tone: Tone, left: float, top: float) -> None:
    """Draw the mark beside the first line of a text that begins at ``top``."""
    role, strokes = _SIGNS[tone]
    canvas.saveState()
    canvas.translate(left + _RADIUS, top - _CENTRE_BELOW_TOP)
    canvas.setFillColor(colour(role))
    canvas.circle(0, 0, _RADIUS, stroke=0, fill=1)
    canvas.setStrokeColor(white)
    canvas.setLineWidth(1.0)
    canvas.setLineCap(_ROUND)
    canvas.lines(strokes)
    canvas.restoreState()
