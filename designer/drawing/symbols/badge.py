"""Severity badges: octagon E, triangle W, circle i, so that they do not rely on colour."""

from math import cos, pi, sin

from designer.drawing.graphics.geometry import Point, circle, polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, Path

BADGE_RADIUS = 9.0
LETTER_SIZE = 10.5
SEVERITIES = ("error", "warning", "info")
"""Most severe first."""


def badge(severity: str, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw a badge centred on the origin, outlined in the panel colour for contrast."""
    ring = Stroke(Role.PANEL, 1.5)
    middle = Point(0, 0)
    if severity == "error":
        angles = [(2 * number + 1) * pi / 8 for number in range(8)]
        corners = [Point(cos(angle) * BADGE_RADIUS, sin(angle) * BADGE_RADIUS) for angle in angles]
        return (Path(polyline(corners, closed=True), Role.FAILED, ring), _letter("E", middle, lettering))
    if severity == "warning":
        triangle = polyline((Point(0, -12), Point(12, 9), Point(-12, 9)), closed=True)
        return (Path(triangle, Role.PENDING, ring), _letter("W", Point(0, 3.2), lettering))
    return (Path(circle(middle, BADGE_RADIUS - 0.5), Role.PRIMARY, ring), _letter("i", middle, lettering))


def _letter(letter: str, middle: Point, lettering: Lettering) -> Mark:
    style = Style(LETTER_SIZE, Face.BOLD, Role.ON_SOLID)
    return lettering.line(letter, Point(middle.x, baseline(middle.y, LETTER_SIZE)), style, anchor="middle")
