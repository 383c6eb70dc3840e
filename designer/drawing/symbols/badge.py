"""The badge of a finding: a disc with the sign that Compare uses, so that it does not rely on colour."""

from designer.drawing.graphics.geometry import Point, circle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path

BADGE_RADIUS = 9.0
LEAST_TEXT = 10.5
"""A badge grows with the diagram's least text size from this size on."""
SEVERITIES = ("error", "warning", "info")
"""Most severe first."""
_SIGNS = {"error": ("×", 17.0, Role.FAILED), "warning": ("!", 13.0, Role.PENDING), "info": ("i", 12.0, Role.PRIMARY)}
"""The sign, its font size and the disc's colour. The font's cross is small, and needs the larger size."""


def badge(severity: str, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw a badge centred on the origin, outlined in the panel colour for contrast."""
    sign, size, role = _SIGNS[severity]
    disc = Path(circle(Point(0, 0), BADGE_RADIUS), role, Stroke(Role.PANEL, 1.5))
    # The cross is centred on the small letters, and the other signs on the capitals.
    at = Point(0, 0.3 * size if severity == "error" else baseline(0, size))
    return disc, lettering.line(sign, at, Style(size, Face.BOLD, Role.ON_SOLID), anchor="middle")
