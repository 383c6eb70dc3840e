"""The sign of a VM's state, where a letter would be too small. Each state has its own shape."""

from designer.drawing.graphics.geometry import Point, Rect, joined, polyline, rectangle, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Mark, area, line
from designer.drawing.symbols.display_state import STATUS_ROLE, VmStatus

_Shape = tuple[tuple[tuple[float, float], ...], ...]
"""Polygons in a unit square."""
_PADLOCK: _Shape = (
    ((0.05, 0.45), (0.95, 0.45), (0.95, 1), (0.05, 1)),
    (
        (0.2, 0.45),
        (0.2, 0.15),
        (0.35, 0),
        (0.65, 0),
        (0.8, 0.15),
        (0.8, 0.45),
        (0.64, 0.45),
        (0.64, 0.17),
        (0.36, 0.17),
        (0.36, 0.45),
    ),
)
_DOWN_ARROW: _Shape = (((0.33, 0), (0.67, 0), (0.67, 0.45), (1, 0.45), (0.5, 1), (0, 0.45), (0.33, 0.45)),)


def vm_mark(status: VmStatus, size: float) -> Mark:
    """Draw a state in a square at the origin, such as a triangle, a pause sign, a cross or a padlock."""
    box, role = Rect(0, 0, size, size), STATUS_ROLE[status]
    match status:
        case VmStatus.RUNNING:
            return area(rounded_rectangle(box, size / 5), role)
        case VmStatus.PENDING:
            return area(polyline((Point(size / 2, 0), Point(size, size), Point(0, size)), closed=True), role)
        case VmStatus.PAUSED:
            return area(joined(rectangle(Rect(size * left, 0, size * 0.3, size)) for left in (0.1, 0.6)), role)
        case VmStatus.UNREACHABLE:
            half = size / 2
            return area(
                polyline((Point(half, 0), Point(size, half), Point(half, size), Point(0, half)), closed=True), role
            )
        case VmStatus.OFFLINE:
            return line(rounded_rectangle(box.grown(-size / 14), size / 5), role, size / 7)
        case VmStatus.FAILED:
            near, far = size * 0.12, size * 0.88
            arms = ((Point(near, near), Point(far, far)), (Point(near, far), Point(far, near)))
            return line(joined(polyline(arm) for arm in arms), role, size / 5)
        case VmStatus.ENCRYPTED:
            return _filled(_PADLOCK, size, role)
        case VmStatus.RESTORING:
            return _filled(_DOWN_ARROW, size, role)


def _filled(shape: _Shape, size: float, role: Role) -> Mark:
    polygons = (polyline([Point(x * size, y * size) for x, y in corners], closed=True) for corners in shape)
    return area(joined(polygons), role)
