"""The diagrams of the compared variants side by side, with synchronised zoom and pan."""

from collections.abc import Mapping, Sequence

from PySide6.QtCore import QEvent, QObject, QPointF, QTimer, Signal
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import extend, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import PADDING, Panel, clear
from designer.app.widgets.preview import scene_of
from designer.base.texts import msg
from designer.drawing.diagram.level_of_detail import is_tiny
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.scene import Scene
from designer.drawing.overlays.differences import Missing, Sign, marked_differences
from designer.model.design import Design

_MARGIN = 4.0
"""Small enough that three diagrams on a small screen still show their names."""
_NAME_ROOM = 16.0
"""Pixels above and below a tiny diagram for the site names, which are then drawn outside the frames."""
_LOW = 100
_USER_INPUT = frozenset(
    {
        QEvent.Type.Wheel,
        QEvent.Type.MouseButtonPress,
        QEvent.Type.KeyPress,
        QEvent.Type.NativeGesture,
        QEvent.Type.Gesture,
    }
)
"""Events by which the user pans or zooms. A resize also scrolls a view, but must not be propagated."""


class VariantPictures(QWidget):
    """A row of diagrams that share one scale and one offset from their centres."""

    picture_chosen = Signal(str)
    """The id of the design whose diagram was double-clicked."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._pictures: list[_VariantPicture] = []
        self._is_syncing = False
        self._fitted = True
        self._active_view: CanvasView | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)
        self._row = row(spacing=PADDING - 2)
        self.setLayout(self._row)
        self._fit_later = QTimer(self, singleShot=True, interval=0)
        self._fit_later.timeout.connect(self.fit)

    @property
    def views(self) -> tuple[CanvasView, ...]:
        """The views, in design order."""
        return tuple(picture.view for picture in self._pictures)

    def show_designs(self, designs: Sequence[Design]) -> None:
        """Show these designs, reusing the views if the ids are unchanged."""
        wanted = [design.id for design in designs]
        if wanted != [picture.design_id for picture in self._pictures]:
            self._rebuild(wanted)
        for design, picture in zip(designs, self._pictures, strict=True):
            picture.show_design(design)
        if self._fitted:
            self._fit_later.start()

    def show_signs(
        self, signs: Mapping[str, Mapping[str, Sign]], chosen: str, missing: Mapping[str, Sequence[Missing]]
    ) -> None:
        """Draw the difference markers; variants that are not listed get none."""
        for picture in self._pictures:
            picture.show_signs(signs.get(picture.design_id, {}), chosen, missing.get(picture.design_id, ()))
        if self._fitted:
            self._fit_later.start()

    def fit(self) -> None:
        """Zoom to the largest common scale at which every diagram fits."""
        self._fitted = True
        scales = [_fitting_scale(view) for view in self.views]
        if scales:
            self._set_view(min(scales), QPointF(0, 0))

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Refit on resize, track which view the user is moving, and report double clicks."""
        if event.type() in {QEvent.Type.Resize, QEvent.Type.Show}:
            self._active_view = None
            if self._fitted:
                self._fit_later.start()
        elif event.type() in _USER_INPUT:
            self._active_view = next((view for view in self.views if watched in {view, view.viewport()}), None)
        elif event.type() is QEvent.Type.MouseButtonDblClick:
            for picture in self._pictures:
                if watched is picture.view.viewport():
                    self.picture_chosen.emit(picture.design_id)
                    return True
        return super().eventFilter(watched, event)

    def _rebuild(self, design_ids: Sequence[str]) -> None:
        clear(self._row)
        self._pictures = []
        self._active_view = None
        for design_id in design_ids:
            picture = _VariantPicture(self._context, design_id)
            picture.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)  # equal widths
            self._row.addWidget(picture, 1)
            self._pictures.append(picture)
            view = picture.view
            view.viewport().installEventFilter(self)
            view.installEventFilter(self)
            view.scale_changed.connect(self._sync_views)
            view.horizontalScrollBar().valueChanged.connect(self._sync_views)
            view.verticalScrollBar().valueChanged.connect(self._sync_views)

    def _sync_views(self) -> None:
        """Apply the zoom and pan of the view being moved to the others."""
        moved = self._active_view
        if self._is_syncing or moved is None:
            return
        middle = moved.mapToScene(moved.viewport().rect().center())
        bounds = moved.canvas.value.bounds
        self._fitted = False
        self._set_view(moved.current_scale, middle - QPointF(*bounds.centre), but=moved)

    def _set_view(self, scale: float, offset: QPointF, but: CanvasView | None = None) -> None:
        self._is_syncing = True
        for view in self.views:
            if view is not but:
                view.zoom_to(scale)
                view.centerOn(QPointF(*view.canvas.value.bounds.centre) + offset)
        self._is_syncing = False


class _VariantPicture(Panel):
    """One variant's diagram, under its name."""

    def __init__(self, context: AppContext, design_id: str) -> None:
        super().__init__(padding=1, spacing=0)
        self._context = context
        self.design_id = design_id
        self._design: Design | None = None
        self._scene: Scene | None = None
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._draw)
        self._signs: tuple[Mapping[str, Sign], str, tuple[Missing, ...]] = {}, "", ()
        self._name = ElidedLabel()
        self._name.setFont(interface_font(10.5, Face.SEMIBOLD))
        self._name.setContentsMargins(PADDING, 6, PADDING, 5)
        self.view = CanvasView(context.ink)
        self.view.show_grid(shown=False)
        self.view.setMinimumHeight(_LOW)
        hint = msg("Ctrl+wheel zooms all diagrams; double-click to open the variant")
        self.view.setToolTip(context.text(hint))
        extend(self.column, self._name, grows(self.view))

    def show_design(self, design: Design) -> None:
        self._name.setText(design.label)
        self._design, self._scene = design, None
        self._refresh.ask()
        self.view.setAccessibleName(self._context.text(msg("Diagram of variant {label}", label=design.label)))

    def show_signs(self, elements: Mapping[str, Sign], chosen: str, missing: Sequence[Missing]) -> None:
        if (signs := (dict(elements), chosen, tuple(missing))) != self._signs:
            self._signs = signs
            self._refresh.ask()

    def _draw(self) -> None:
        assert self._design is not None
        if self._scene is None:
            self._scene = scene_of(self._context, self._design)
        signs, chosen, missing = self._signs
        self.view.show_scene(marked_differences(self._context.lettering, self._scene, signs, chosen, missing=missing))


def _fitting_scale(view: CanvasView) -> float:
    bounds: Rect = view.canvas.value.bounds
    area = view.viewport().rect()
    if bounds.width <= 0 or bounds.height <= 0:
        return 1.0
    wide, high = (area.width() - 2 * _MARGIN) / bounds.width, (area.height() - 2 * _MARGIN) / bounds.height
    if is_tiny(max(0.05, min(wide, high))):
        high = (area.height() - 2 * _NAME_ROOM) / bounds.height
    return max(0.05, min(wide, high, 1.0))
