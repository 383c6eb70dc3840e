"""Diagram view: zoom, scrolling, grid and adornments. Input handling is in ``canvas_view``."""

from collections.abc import Sequence

from PySide6.QtCore import QMargins, QPoint, QPointF, QRect, QRectF, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QPainter, QResizeEvent
from PySide6.QtWidgets import QFrame, QGraphicsScene, QGraphicsView, QWidget

from designer.app.canvas.overlays.adornments import Adornments, paint_adornments
from designer.app.canvas.rendering.canvas_item import FAR_SCALE, LINE_HIT_WIDTH
from designer.app.canvas.rendering.canvas_scene import CanvasScene
from designer.app.canvas.rendering.grid_dots import paint_dots
from designer.app.canvas.rendering.overview import SimplifiedScene, paint_site_names
from designer.app.canvas.rendering.pixel_cache import ViewCache
from designer.app.canvas.rendering.qt_marks import filling, rect_f
from designer.app.services.saved_view import HeldView, SavedView
from designer.drawing.diagram.level_of_detail import is_tiny
from designer.drawing.graphics.geometry import Point, Rect, around
from designer.drawing.graphics.ink import Palette, Role
from designer.drawing.graphics.scene import Scene, SceneItem

LEAST_SCALE, MOST_SCALE = 0.1, 6.0
"""Zoom limits; a diagram that does not fit at the minimum can be zoomed out until it does."""
ZOOM_STEP = 1.25
FIT_MARGIN = 32.0
FIT_UP_TO = 1.4
"""A small diagram is enlarged to fill the view, up to this scale."""
_SCROLL_MARGIN = 10_000.0
"""Minimum scrollable margin around the elements, large enough that users never reach the edge."""
_MIN_FIT_SCALE = 0.005
_PANEL_MARGINS = QMargins(8, 48, 8, 32)
"""Pixels kept free when the view scrolls for a panel: the buttons are above the diagram, the outlines below."""
_REVEAL_MARGIN = 40
"""Pixels kept free beside what is scrolled into view."""
_USUAL_ROOM = QSize(1200, 700)
"""In a larger view, the largest scale of a fitted picture grows in proportion."""
_FIT_PASSES = 3
"""A diagram that is composed for its new scale changes size a little, and is fitted again."""
_DOTS_FROM_SCALE = 0.45
_OVERVIEW_BELOW, _OVERVIEW_FROM = 0.25, 600
"""Below this scale, a diagram with more than this many items is painted as a simplified overview."""
_FEW_AREAS = 24
_ADORNMENT_MARGINS = QMargins(24, 24, 24, 24)
"""Pixel margin around an item that holds its outline, handles and padlock."""
_SETTLE_MS = 90
"""Debounce time after the last zoom or scroll step before a full-quality repaint."""


def _create_viewport() -> QWidget:
    """Create the viewport widget, equal to the one Qt would create.

    For a widget created by Qt, PySide loads every widget class to find its type, which delays the first paint.
    """
    background = QWidget()
    background.setAttribute(Qt.WidgetAttribute.WA_OpaquePaintEvent)
    return background


def _scroll_distance(start: int, end: int, room: int) -> int:
    """Return the least distance that brings a span of pixels into the room, or fills the room with a longer one."""
    if start >= 0 and end <= room:
        return 0
    margin = min(_REVEAL_MARGIN, max(0, room - (end - start)) // 2)
    least, most = sorted((start - margin, end + margin - room))
    return min(max(0, least), most)


class PictureView(QGraphicsView):
    """Shows a scene at a zoom level and position.

    Qt scrolls and maps coordinates; the QGraphicsScene is empty and only defines the scrollable area.
    """

    scale_changed = Signal(float)
    resized = Signal()
    settled = Signal()
    """The view has been fitted, or a zoom has come to rest."""

    def __init__(self, palette: Palette, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._scroll_area = QGraphicsScene(
            -2 * _SCROLL_MARGIN, -2 * _SCROLL_MARGIN, 4 * _SCROLL_MARGIN, 4 * _SCROLL_MARGIN, self
        )
        self.setScene(self._scroll_area)
        self.setViewport(_create_viewport())
        self.viewport().setAutoFillBackground(False)
        self._canvas = CanvasScene(palette)
        self._canvas.invalidated.connect(self._invalidate)
        self._adornments = Adornments()
        self._shows_grid = True
        self._is_fitted = True
        self._held: HeldView | None = None
        self._edited_in: QSize | None = None
        """The size of the window at the last edit, unless the diagram has been fitted since."""
        self._earlier_views: dict[QSize, tuple[float, QPoint]] = {}
        """The scale and scroll position of the fitted view at each size that it has had, for when that size returns."""
        self.fits_up_to = FIT_UP_TO
        """The largest scale at which a fitted picture is shown."""
        self.fit_margin = FIT_MARGIN
        self.extent: Rect | None = None
        """The area to fit instead of the scene's bounds, so that the view stays still while scenes change."""
        self._overview: tuple[Scene, SimplifiedScene] | None = None
        self._pixel_cache = ViewCache()
        self._settle = QTimer(self, singleShot=True, interval=_SETTLE_MS)
        self._settle.timeout.connect(self._repaint_fully)
        for bar in (self.horizontalScrollBar(), self.verticalScrollBar()):
            bar.valueChanged.connect(self._follow_move)
        self.setFrameShape(QFrame.Shape.NoFrame)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setViewportUpdateMode(QGraphicsView.ViewportUpdateMode.FullViewportUpdate)
        self.setTransformationAnchor(QGraphicsView.ViewportAnchor.NoAnchor)
        self.setResizeAnchor(QGraphicsView.ViewportAnchor.NoAnchor)
        self.setAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignTop)
        self.setMinimumSize(160, 120)

    # Scene

    @property
    def canvas(self) -> CanvasScene:
        return self._canvas

    def show_scene(self, scene: Scene) -> None:
        """Show another scene, keeping zoom and position so that an edit never shifts the diagram under the pointer."""
        self._canvas.show_scene(scene)
        self._scroll_area.setSceneRect(self._scroll_area.sceneRect().united(rect_f(scene.bounds.grown(_SCROLL_MARGIN))))

    def show_changes(self, scene: Scene, changed: tuple[SceneItem, ...]) -> None:
        """Show a scene that differs from the current one only in the ``changed`` items."""
        self._canvas.show_changes(scene, changed)
        self.viewport().update()

    def set_adornments(self, shown: Adornments) -> None:
        if shown != self._adornments:
            self._adornments = shown
            self.viewport().update()

    @property
    def adornments(self) -> Adornments:
        return self._adornments

    def show_grid(self, *, shown: bool) -> None:
        self._shows_grid = shown
        self._pixel_cache.forget()
        self.viewport().update()

    # Zoom and position

    @property
    def current_scale(self) -> float:
        """Pixels per point."""
        return self.transform().m11()

    def zoom_by(self, factor: float, at: QPoint | None = None) -> None:
        """Zoom by ``factor`` around a viewport position (default: the centre)."""
        self.zoom_to(self.current_scale * factor, at)

    def zoom_to(self, scale: float, at: QPoint | None = None) -> None:
        """Zoom to this scale, keeping the point under ``at`` fixed."""
        anchor = self.viewport().rect().center() if at is None else at
        before = self.mapToScene(anchor)
        wanted = min(MOST_SCALE, max(min(LEAST_SCALE, self._scale_of(self._canvas.value.bounds)), scale))
        self._is_fitted, self._held = False, None
        self._set_scale(wanted)
        self._shift(self.mapFromScene(before) - anchor)

    def fit(self) -> None:
        """Fit the whole diagram, up to the scale ``fits_up_to``, and keep it fitted when the view is resized."""
        self._earlier_views.clear()
        self._fit()

    def _fit(self) -> None:
        self._edited_in = None
        room = self.viewport().size()
        growth = max(1.0, min(room.width() / _USUAL_ROOM.width(), room.height() / _USUAL_ROOM.height()))
        for _ in range(_FIT_PASSES):
            whole = self.extent or self._canvas.value.bounds
            self.fit_rect(whole, most=self.fits_up_to * growth)
            self._is_fitted = True
            self.settled.emit()
            if whole == (self.extent or self._canvas.value.bounds):
                break

    def stay_after_edit(self) -> None:
        """Fit the diagram again only if the window is resized, and not if the edit makes a bar beside it grow."""
        self._edited_in = self.window().size() if self.isVisible() else None

    def keep_zoom(self) -> None:
        """Keep the zoom while a panel that is about to open takes room, until the window is resized."""
        if self._held is None and self.isVisible():
            self._held = HeldView(
                self.window().size(), self.viewport().size(), self.current_scale, self._scroll_position()
            )

    def _make_room(self, held: HeldView) -> None:
        """Return to the held view, and scroll what the panels hide of it into sight, above all the selection."""
        self._set_scale(held.scale)
        self._shift(held.position - self._scroll_position())
        if self.viewport().size() == held.room:
            self._held = None
            return
        scene = self._canvas.value
        selected = [item.bounds for key in self._adornments.selected for item in scene.items_of(key)]
        for wanted in (scene.bounds, around(selected)) if selected else (scene.bounds,):
            # Only what was in sight counts, so a view that is zoomed into a large diagram stays where it is.
            former_room = QRect(held.position - self._scroll_position(), held.room)
            part = self.mapFromScene(rect_f(wanted)).boundingRect().intersected(former_room)
            if not part.isEmpty():
                self._scroll_towards(part.marginsAdded(_PANEL_MARGINS).intersected(former_room))

    def _scroll_towards(self, part: QRect) -> None:
        """Show what lies beyond the right and lower edge of a viewport area, as far as its top left stays in sight."""
        room = self.viewport().rect()
        across = min(part.left(), max(0, part.right() - room.right()))
        down = min(part.top(), max(0, part.bottom() - room.bottom()))
        self._shift(QPoint(across, down))

    def _follow_room(self) -> None:
        """Return a fitted view to what it showed at this size, if the diagram is still whole there; else fit it anew.

        Edits leave the view still, so a new fit would often give another zoom than the one that the user had.
        """
        if not self._is_fitted:
            return
        earlier = self._earlier_views.get(self.viewport().size())
        if earlier is not None:
            scale, position = earlier
            self._set_scale(scale)
            self._shift(position - self._scroll_position())
            self.settled.emit()
        if earlier is None or not self.seen().contains(self._canvas.value.bounds):
            self._fit()

    @property
    def view_state(self) -> tuple[float, Point] | None:
        """The scale and centre of the view; None while the whole diagram is fitted."""
        return None if self._is_fitted else (self.current_scale, self.middle())

    def restore_view_state(self, lookout: tuple[float, Point] | None) -> None:
        """Restore a saved :attr:`view_state`; None fits the whole diagram."""
        if lookout is None:
            self.fit()
            return
        scale, middle = lookout
        self._is_fitted, self._held = False, None
        self._set_scale(scale)
        self.centerOn(QPointF(*middle))

    def saved_view(self) -> SavedView:
        return SavedView(
            self.current_scale,
            self._scroll_position(),
            self.viewport().size(),
            is_fitted=self._is_fitted,
            showed_all=self.seen().contains(self._canvas.value.bounds),
            edited_in=self._edited_in,
            held=self._held,
        )

    def return_to(self, saved: SavedView) -> None:
        """Show the diagram exactly as it was left. Edits leave the view still, so a new fit would shift it.

        A fitted view is fitted again only if its room has changed meanwhile, or the diagram has grown out of it.
        """
        has_same_room = saved.room == self.viewport().size()
        if saved.is_fitted and not has_same_room and saved.edited_in != self.window().size():
            self.fit()
            return
        self._earlier_views.clear()
        self._is_fitted, self._edited_in = saved.is_fitted, saved.edited_in
        self._held = saved.held if has_same_room else None
        self._set_scale(saved.scale)
        self._shift(saved.position - self._scroll_position())
        self.settled.emit()
        if saved.is_fitted and saved.showed_all and not self.seen().contains(self._canvas.value.bounds):
            self.fit()

    def fit_rect(self, rect: Rect, most: float = 2.0) -> None:
        """Fit this rectangle in the view, up to the scale ``most``."""
        area = self.viewport().rect()
        if rect.width <= 0 or rect.height <= 0 or area.isEmpty():
            self._set_scale(1.0)
            self.centerOn(QPointF(*rect.centre))
            return
        self._is_fitted, self._held = False, None
        self._set_scale(min(most, MOST_SCALE, self._scale_of(rect)))
        self.centerOn(QPointF(*rect.centre))

    def _scale_of(self, rect: Rect) -> float:
        """Return the scale at which the rectangle just fits; 1 if it is empty."""
        area = self.viewport().size()
        if rect.width <= 0 or rect.height <= 0:
            return 1.0
        wide = (area.width() - 2 * self.fit_margin) / rect.width
        high = (area.height() - 2 * self.fit_margin) / rect.height
        return max(_MIN_FIT_SCALE, min(wide, high))

    def reveal(self, rect: Rect) -> None:
        """Scroll just enough to show the rectangle, zooming out if it does not fit.

        The user has not chosen this position, so a fitted view is fitted again when its room changes.
        """
        seen = self._visible_rect()
        was_fitted, held = self._is_fitted, self._held
        if rect.width > seen.width() or rect.height > seen.height():
            self.fit_rect(rect, most=self.current_scale)
        else:
            self.scroll_to(rect)
        self._is_fitted, self._held = was_fitted, held

    def scroll_to(self, rect: Rect) -> None:
        """Scroll just enough to show the rectangle, or as much of it as fits. The zoom stays."""
        room = self.viewport().rect()
        wanted = self.mapFromScene(rect_f(rect)).boundingRect()
        across = _scroll_distance(wanted.left(), wanted.right(), room.width())
        down = _scroll_distance(wanted.top(), wanted.bottom(), room.height())
        if not self.seen().contains(rect):
            self._shift(QPoint(across, down))

    def pan_by(self, dx: int, dy: int) -> None:
        """Pan the diagram by this many pixels."""
        self._is_fitted, self._held = False, None
        self._shift(QPoint(-dx, -dy))

    def point_at(self, position: QPoint) -> Point:
        """Map a viewport position to scene coordinates."""
        point = self.mapToScene(position)
        return Point(point.x(), point.y())

    def seen(self) -> Rect:
        """Return the visible area in scene coordinates."""
        area = self._visible_rect()
        return Rect(area.x(), area.y(), area.width(), area.height())

    def middle(self) -> Point:
        """Return the centre of the view in scene coordinates."""
        return self.point_at(self.viewport().rect().center())

    # Qt events

    def resizeEvent(self, event: QResizeEvent) -> None:
        if self._is_fitted and self._held is None:
            self._earlier_views[event.oldSize()] = self.current_scale, self._scroll_position()
        super().resizeEvent(event)
        if self._held is not None and self._held.window == self.window().size():
            self._make_room(self._held)
        else:
            self._held = None
            if self._edited_in != self.window().size():
                self._follow_room()
        self.resized.emit()

    def drawBackground(self, painter: QPainter, rect: QRectF | QRect) -> None:
        """Paint the cached pixmap plus the dragged items, or the overview if a large diagram is zoomed far out."""
        is_hasty = self._canvas.is_hasty
        if self._is_far:
            self._paint_canvas(painter, QRectF(rect))
            self._overview_now().paint(painter, self._visible_rect(), self.current_scale, is_hasty=is_hasty)
        else:
            self._pixel_cache.draw(painter, self.viewport().size(), self._paint_static, is_hasty=is_hasty)
            self._canvas.paint_dragged(painter, QRectF(rect))

    def _paint_static(self, painter: QPainter, area: QRectF) -> None:
        self._paint_canvas(painter, area)
        self._canvas.paint_static(painter, area)

    def _paint_canvas(self, painter: QPainter, area: QRectF) -> None:
        painter.setBackground(filling(self._canvas.ink, Role.CANVAS))
        painter.eraseRect(area)
        if self._shows_grid and self.current_scale >= _DOTS_FROM_SCALE:
            paint_dots(painter, area, self.current_scale, self._canvas.ink)

    def drawForeground(self, painter: QPainter, rect: QRectF | QRect) -> None:
        """Paint selection, guides and handles; when zoomed far out, also the site names."""
        scene, ink, seen = self._canvas.value, self._canvas.ink, self.seen()
        if not self._is_far and is_tiny(self.current_scale):
            paint_site_names(painter, scene.items, ink, seen=rect_f(seen), scale=self.current_scale)
        paint_adornments(painter, scene, ink, self._adornments, scale=self.current_scale, seen=seen)

    def _visible_rect(self) -> QRectF:
        return self.mapToScene(self.viewport().rect()).boundingRect()

    def _set_scale(self, scale: float) -> None:
        if abs(scale - self.current_scale) < 1e-9:
            return
        if self._canvas.keeps_pixels:
            self._canvas.is_hasty = True
            self._settle.start()
        self.resetTransform()
        self.scale(scale, scale)
        self._canvas.reach = max(0.0, LINE_HIT_WIDTH / 2 * (1 / scale - 1))
        self.scale_changed.emit(scale)

    def _follow_move(self) -> None:
        """Repaint everything after scrolling; for a large diagram, only once scrolling stops.

        Qt restarts thin dash patterns at the clip edge, so a dashed line painted in narrow strips looks solid.
        """
        if self._canvas.keeps_pixels:
            self._settle.start()
        else:
            self._pixel_cache.forget()

    def _repaint_fully(self) -> None:
        self._canvas.is_hasty = False
        self.settled.emit()
        self._pixel_cache.forget()
        self.viewport().update()

    def _invalidate(self, areas: Sequence[QRectF]) -> None:
        self._pixel_cache.invalidate(areas)
        if len(areas) > _FEW_AREAS or self.current_scale < FAR_SCALE or self._adornments.carried is not None:
            self.viewport().update()  # site names and dragged VMs are painted outside their items' bounds
            return
        to_view = self.viewportTransform()
        for area in areas:
            self.viewport().update(to_view.mapRect(area).toAlignedRect().marginsAdded(_ADORNMENT_MARGINS))

    @property
    def _is_far(self) -> bool:
        return self.current_scale < _OVERVIEW_BELOW and len(self._canvas.value.items) > _OVERVIEW_FROM

    def _overview_now(self) -> SimplifiedScene:
        scene = self._canvas.value
        if self._overview is None or self._overview[0] is not scene:
            self._overview = (scene, SimplifiedScene(scene, self._canvas.ink))
        return self._overview[1]

    def _scroll_position(self) -> QPoint:
        return QPoint(self.horizontalScrollBar().value(), self.verticalScrollBar().value())

    def _shift(self, by: QPoint) -> None:
        across, down = self.horizontalScrollBar(), self.verticalScrollBar()
        across.setValue(across.value() + by.x())
        down.setValue(down.value() + by.y())
        self.viewport().update()
