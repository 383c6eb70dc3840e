"""Selection outlines, guides, rubber band and handles. They are not part of the scene and are never printed."""

from itertools import chain

from msgspec import Struct
from PySide6.QtCore import QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPainterPath, QPen

from designer.app.canvas.rendering.qt_marks import colour, paint_marks, painter_path, rect_f
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Palette, Role
from designer.drawing.graphics.scene import BADGE_Z, FRAME_Z, SITE_Z, SYMBOL_Z, Scene, SceneItem

HANDLE = 14.0
"""Diameter of a connection handle in screen pixels, at any zoom."""
HANDLE_DISTANCE = 13.0
CORNER = 10.0
"""Side of a resize handle, in pixels."""
END = 11.0
"""Diameter of the handle at the end of a selected link, in pixels."""
_NEAR = 24.0
_MAX_CLIPPED = 24
"""With more selected elements than this, outlines are not clipped around badges and labels."""
_OUTWARD = ((1, 0), (-1, 0), (0, 1), (0, -1))
"""Where the handles point, in the order of :func:`handle_points`."""


class Guide(Struct, frozen=True):
    """An alignment guide between a dragged element and a stationary one."""

    start: Point
    end: Point


class Wire(Struct, frozen=True):
    """The link being dragged. ``is_allowed`` is None while it is over no target."""

    start: Point
    end: Point
    is_allowed: bool | None = None


class Adornments(Struct, frozen=True):
    selected: tuple[str, ...] = ()
    focused: str | None = None
    flashed: tuple[str, ...] = ()
    locked: frozenset[str] = frozenset()
    bends: tuple[Point, ...] = ()
    """Waypoints of the selected link, which can be dragged or removed by a double click."""
    handles_of: str | None = None
    corner_of: str | None = None
    ends_of: str | None = None
    """The selected link, whose ends can be dragged to other elements."""
    target: str | None = None
    is_target_allowed: bool = True
    refused: frozenset[str] = frozenset()
    guides: tuple[Guide, ...] = ()
    wire: Wire | None = None
    band: Rect | None = None
    is_band_touching: bool = False
    carried: Point | None = None
    """Offset of the dragged VMs while they are over no target node."""


def handle_points(item: SceneItem, scale: float) -> tuple[Point, ...]:
    """Return the positions of a symbol's connection handles: right, left, bottom, top."""
    box, reach = item.outline.bounds(), HANDLE_DISTANCE / scale
    centre = box.centre
    return (
        Point(box.right + reach, centre.y),
        Point(box.x - reach, centre.y),
        Point(centre.x, box.bottom + reach),
        Point(centre.x, box.y - reach),
    )


def end_points(item: SceneItem) -> tuple[Point, Point]:
    parts = item.outline.flattened()
    return parts[0][0], parts[-1][-1]


def paint_adornments(
    painter: QPainter, scene: Scene, palette: Palette, shown: Adornments, *, scale: float, seen: Rect
) -> None:
    """Paint the adornments in scene coordinates; ``scale`` is pixels per point, ``seen`` the visible area."""
    painter.save()
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setBrush(Qt.BrushStyle.NoBrush)
    for area in dimmed(scene, shown.refused) if shown.refused else ():
        painter.fillPath(area, _faded(palette, Role.CANVAS, 170))
    for element_id in shown.flashed:
        _outline(painter, scene, element_id, _pen(palette, Role.PRIMARY, 5.0, alpha=110))
    spares = len(shown.selected) <= _MAX_CLIPPED
    pen = _pen(palette, Role.PRIMARY, 2.0)
    for item in chain.from_iterable(map(scene.symbols_of, shown.selected)):
        if item.bounds.overlaps(seen):
            _outline_item(painter, scene, item, pen, spares=spares)
    if shown.focused is not None and shown.focused not in shown.selected:
        _outline(painter, scene, shown.focused, _pen(palette, Role.PRIMARY, 1.5, Qt.PenStyle.DashLine))
    if shown.target is not None:
        role = Role.PRIMARY if shown.is_target_allowed else Role.FAILED
        _outline(painter, scene, shown.target, _pen(palette, role, 3.0), fill=_faded(palette, role, 28))
    _paint_markers(painter, scene, palette, shown, scale=scale)
    for guide in shown.guides:
        _set_pen(painter, _pen(palette, Role.FAILED, 1.0))
        painter.drawLine(QPointF(*guide.start), QPointF(*guide.end))
    if shown.handles_of is not None:
        _paint_handles(painter, scene.symbol_of(shown.handles_of), palette, scale)
    if shown.corner_of is not None and shown.corner_of not in shown.locked:
        _paint_corners(painter, scene, scene.symbol_of(shown.corner_of), palette, scale=scale)
    _paint_gestures(painter, palette, shown, scale)
    _paint_dragged_vms(painter, scene, palette, shown)
    painter.restore()


def _paint_markers(painter: QPainter, scene: Scene, palette: Palette, shown: Adornments, *, scale: float) -> None:
    for element_id in shown.locked:
        _paint_padlock(painter, scene.symbol_of(element_id), palette, scale)
    if shown.ends_of is not None:
        _paint_ends(painter, scene.symbol_of(shown.ends_of), palette, scale)
    for bend in shown.bends:
        _paint_waypoint(painter, bend, palette, scale)


def _paint_gestures(painter: QPainter, palette: Palette, shown: Adornments, scale: float) -> None:
    if shown.wire is not None:
        _paint_wire(painter, shown.wire, palette, scale)
    if shown.band is not None:
        style = Qt.PenStyle.DashLine if shown.is_band_touching else Qt.PenStyle.SolidLine
        _set_pen(painter, _pen(palette, Role.PRIMARY, 1.0, style))
        painter.setBrush(_faded(palette, Role.PRIMARY, 24))
        painter.drawRect(rect_f(shown.band))


def _paint_dragged_vms(painter: QPainter, scene: Scene, palette: Palette, shown: Adornments) -> None:
    if shown.carried is None:
        return
    painter.translate(*shown.carried)
    painter.setOpacity(0.85)
    for item in map(scene.symbol_of, shown.selected):
        if item is not None and item.part_of:
            paint_marks(painter, item.marks, palette)


def _outline(painter: QPainter, scene: Scene, element_id: str, pen: QPen, *, fill: QColor | None = None) -> None:
    for item in scene.symbols_of(element_id):
        _outline_item(painter, scene, item, pen, fill=fill)


def _outline_item(
    painter: QPainter, scene: Scene, item: SceneItem, pen: QPen, *, fill: QColor | None = None, spares: bool = True
) -> None:
    if item.is_line:
        pen = QPen(pen)
        pen.setWidthF(pen.widthF() + 2.0)
        soft = pen.color()
        soft.setAlpha(min(soft.alpha(), 120))
        pen.setColor(soft)
    painter.save()
    if spares:
        _clip_out_labels(painter, scene, item)
    _set_pen(painter, pen)
    painter.setBrush(fill if fill is not None and not item.is_line else Qt.BrushStyle.NoBrush)
    painter.drawPath(painter_path(item.outline))
    painter.restore()


def _clip_out_labels(painter: QPainter, scene: Scene, item: SceneItem) -> None:
    """Clip out badges and link labels, which lie over the outline and must stay legible."""
    near = item.bounds.grown(_NEAR)
    area = QPainterPath()
    area.addRect(rect_f(near))
    inside = QRectF() if item.is_line else rect_f(item.bounds.grown(-_NEAR))
    for other in scene.upper:
        is_in_front = item.is_line or other.z == BADGE_Z or other.element_id == item.element_id
        is_near = is_in_front and near.overlaps(other.bounds, 0)
        if is_near and not inside.contains(rect_f(other.bounds)):
            hole = QPainterPath()
            hole.addRoundedRect(rect_f(other.bounds), other.bounds.height / 2, other.bounds.height / 2)
            area = area.subtracted(hole)
    painter.setClipPath(area, Qt.ClipOperation.IntersectClip)


def dimmed(scene: Scene, refused: frozenset[str]) -> tuple[QPainterPath, ...]:
    """Return the areas of refused targets, leaving out valid targets inside a refused site."""
    clear = QPainterPath()
    clear.setFillRule(Qt.FillRule.WindingFill)
    for item in scene.items:
        if item.z == SYMBOL_Z and not item.part_of and item.element_id not in refused:
            clear.addPath(painter_path(item.outline))
    symbols = [item for item in map(scene.symbol_of, refused) if item and not item.is_line and item.z != FRAME_Z]
    areas = ((painter_path(item.outline), item.z == SITE_Z) for item in symbols)
    return tuple(area.subtracted(clear) if is_site else area for area, is_site in areas)


def _paint_handles(painter: QPainter, item: SceneItem | None, palette: Palette, scale: float) -> None:
    if item is None or item.is_line:
        return
    radius = HANDLE / 2 / scale
    _set_pen(painter, _pen(palette, Role.PRIMARY, 1.5))
    painter.setBrush(colour(palette, Role.PANEL))
    arm = radius * 0.42
    for point, (across, down) in zip(handle_points(item, scale), _OUTWARD, strict=True):
        painter.drawEllipse(QPointF(*point), radius, radius)
        # An arrowhead pointing away from the symbol.
        tip = QPointF(point.x + across * arm, point.y + down * arm)
        for side in (-1, 1):
            back = QPointF(point.x - across * arm + side * down * arm, point.y - down * arm + side * across * arm)
            painter.drawLine(back, tip)
    painter.setBrush(Qt.BrushStyle.NoBrush)


def _paint_ends(painter: QPainter, item: SceneItem | None, palette: Palette, scale: float) -> None:
    if item is None or not item.is_line:
        return
    _set_pen(painter, _pen(palette, Role.PRIMARY, 1.5))
    painter.setBrush(colour(palette, Role.PANEL))
    for point in end_points(item):
        painter.drawEllipse(QPointF(*point), END / 2 / scale, END / 2 / scale)
    painter.setBrush(Qt.BrushStyle.NoBrush)


def _paint_waypoint(painter: QPainter, at: Point, palette: Palette, scale: float) -> None:
    half = HANDLE / 2 / scale
    _set_pen(painter, _pen(palette, Role.PRIMARY, 1.5))
    painter.setBrush(colour(palette, Role.PANEL))
    painter.drawRect(QRectF(at.x - half, at.y - half, 2 * half, 2 * half))
    painter.setBrush(Qt.BrushStyle.NoBrush)


def _paint_padlock(painter: QPainter, item: SceneItem | None, palette: Palette, scale: float) -> None:
    """Paint a padlock at the bottom left corner of a locked element."""
    if item is None or item.is_line:
        return
    box, unit = item.outline.bounds(), 1 / max(scale, 0.5)
    painter.save()
    painter.translate(box.x, box.bottom)
    painter.scale(unit, unit)
    painter.setPen(QPen(colour(palette, Role.LINE), 1))
    painter.setBrush(colour(palette, Role.PANEL))
    painter.drawEllipse(QPointF(0, 0), 9, 9)
    painter.setPen(QPen(colour(palette, Role.DIM), 1.4))
    painter.setBrush(Qt.BrushStyle.NoBrush)
    painter.drawArc(QRectF(-2.6, -5.6, 5.2, 6.4), 0, 180 * 16)
    painter.setBrush(colour(palette, Role.DIM))
    painter.drawRoundedRect(QRectF(-4, -2, 8, 6.2), 1.2, 1.2)
    painter.restore()


def _paint_corners(painter: QPainter, scene: Scene, item: SceneItem | None, palette: Palette, *, scale: float) -> None:
    if item is None:
        return
    box, half = item.outline.bounds(), CORNER / 2 / scale
    painter.save()
    _clip_out_labels(painter, scene, item)
    _set_pen(painter, _pen(palette, Role.PRIMARY, 1.5))
    painter.setBrush(colour(palette, Role.PANEL))
    for x in (box.x, box.right):
        for y in (box.y, box.bottom):
            painter.drawRect(QRectF(x - half, y - half, 2 * half, 2 * half))
    painter.restore()


def _paint_wire(painter: QPainter, wire: Wire, palette: Palette, scale: float) -> None:
    role = Role.FAILED if wire.is_allowed is False else Role.PRIMARY
    style = Qt.PenStyle.SolidLine if wire.is_allowed else Qt.PenStyle.DashLine
    _set_pen(painter, _pen(palette, role, 2.0, style))
    painter.drawLine(QPointF(*wire.start), QPointF(*wire.end))
    painter.setBrush(colour(palette, role))
    painter.drawEllipse(QPointF(*wire.end), 3 / scale, 3 / scale)
    painter.setBrush(Qt.BrushStyle.NoBrush)


def _pen(
    palette: Palette, role: Role, width: float, style: Qt.PenStyle = Qt.PenStyle.SolidLine, *, alpha: int = 255
) -> QPen:
    pen = QPen(_faded(palette, role, alpha), width, style)
    pen.setCosmetic(True)
    return pen


def _set_pen(painter: QPainter, pen: QPen) -> None:
    """Set the pen, scaled for high-DPI screens: Qt measures cosmetic pens in device pixels."""
    dense = QPen(pen)
    dense.setWidthF(pen.widthF() * painter.device().devicePixelRatioF())
    painter.setPen(dense)


def _faded(palette: Palette, role: Role, alpha: int) -> QColor:
    shade = colour(palette, role)
    shade.setAlpha(alpha)
    return shade


def band_rect(start: Point, end: Point) -> Rect:
    """Return the rectangle spanned by two opposite corners in any order."""
    left, top = min(start.x, end.x), min(start.y, end.y)
    return Rect(left, top, abs(end.x - start.x), abs(end.y - start.y))
