"""Composes the diagram of the current variant, or of a tool's preview, with finding badges."""

from collections.abc import Collection
from copy import replace

from PySide6.QtCore import QObject, Signal

from designer.analysis.finding import Finding, Severity
from designer.app.canvas.picture_view import PictureView
from designer.app.canvas.rendering.canvas_scene import MANY
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg
from designer.drawing.diagram.compose import PictureOptions, compose, details_among
from designer.drawing.diagram.drag_preview import DragPreview
from designer.drawing.diagram.legibility import LARGEST_TEXT, SCREEN_TEXT, least_text_at
from designer.drawing.graphics.geometry import Point, Rect, around, corners_of
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.scene import Scene
from designer.drawing.overlays.badges import badges_of, findings_overlay
from designer.drawing.routes.waypoints import passes_through
from designer.drawing.views.annotations import annotated
from designer.drawing.views.forms import FormChange
from designer.drawing.views.view import cluster_scene
from designer.editing.commands.placement import MoveElements, MoveIntoSite, SetWaypoints
from designer.editing.layout.slots import SHEET, is_on_sheet
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.project import Project
from designer.model.surroundings import Arrow
from designer.model.view import View

_COMPACT_BELOW = 0.95
"""The network and storage views are compact if their full form would fit the canvas's width only below this scale."""
_SWITCH_ROOM = 24.0


class DrawnVariant(QObject):
    """Composes the scene of either the document or a preview, and shows it in the view."""

    composed = Signal()

    def __init__(self, view: PictureView, controller: DocumentController, context: AppContext) -> None:
        super().__init__(view)
        self._view = view
        self._controller = controller
        self._context = context
        self._previewed: Project | None = None
        self._composed: Design | None = None
        self._plain: tuple[Design, frozenset[str], Scene] | None = None
        self._shown_findings: tuple[Finding, ...] = ()
        self._moving: tuple[Command, DragPreview] | None = None
        """Fast path for drags in large diagrams: the command with a zero offset, and the scene that it shifts."""
        self._proposed: Command | None = None
        self._least_text = 0.0
        self._full_width = 0.0
        self.shown_view = View.OVERVIEW
        self.form = FormChange()
        """Leads from the stored places of the network or storage view's annotations to those on the screen."""
        controller.selection_changed.connect(self._follow_selection)
        view.settled.connect(self._compose_for_scale)
        view.scale_changed.connect(self._follow_zoom)
        view.canvas.far_scale = SCREEN_TEXT / LARGEST_TEXT

    @property
    def design(self) -> Design | None:
        """The variant being drawn: the previewed one, or else the document's."""
        design = self._controller.design
        if self._previewed is None or design is None:
            return design
        return next(
            (variant for variant in self._previewed.designs if variant.id == self._controller.design_id), design
        )

    @property
    def is_overview(self) -> bool:
        """Whether the user's own layout is shown; the other views lay themselves out."""
        return self.shown_view is View.OVERVIEW

    @property
    def locked(self) -> frozenset[str]:
        """Ids of the elements whose position is locked."""
        design = self._composed
        places = () if design is None else design.layout.places
        return frozenset(place.element for place in places if place.locked and self.is_movable(place.element))

    def is_movable(self, element_id: str) -> bool:
        """Whether the shown view is the one in which the user places the element."""
        design = self._composed
        return design is not None and (design.view_of(element_id) or View.OVERVIEW) is self.shown_view

    def bends(self, chosen: tuple[str, ...]) -> tuple[Point, ...]:
        """Return the waypoints of the selected link, including a preview; empty unless exactly one is selected."""
        design = self.design if self.is_overview else None
        route = design.layout.route_of(chosen[0]) if design is not None and len(chosen) == 1 else None
        return () if route is None else tuple(Point(point.x, point.y) for point in route.waypoints)

    def badged_findings(self, keys: Collection[str]) -> tuple[Finding, ...]:
        """Return the findings in the badges of these scene items, gravest first."""
        if self._composed is None:
            return ()
        badges = badges_of(self._composed, self._view.canvas.value, self._shown_findings)
        badged = [finding for badge in badges if badge.key in keys for finding in badge.findings]
        return tuple(finding for finding in self._shown_findings if finding in badged)

    def show_document(self, *, anew: bool = True) -> None:
        """End any preview and show the document; without ``anew``, recompose only if the design has changed."""
        self._previewed = None
        design = self._controller.design
        if anew or design is None or design is not self._composed:
            self.compose()

    def show_view(self, view: View) -> None:
        self.shown_view, self._plain = view, None
        self._least_text = self._wanted_text()
        self.show_document()

    def show_findings(self) -> None:
        """Redraw if the findings are up to date and differ from those shown."""
        if self._controller.judgement.is_stale:
            return
        if self._composed is not self.design or self._shown_findings != self._findings_of(self.design):
            self.compose()

    def preview(self, command: Command | None) -> Message | None:
        """Show the result of the command without applying it; return the reason if it would be refused."""
        refusal: Message | None = None
        previewed: Project | None = None
        if self._previewed is not None and command == self._proposed:
            return None  # the pointer is still over the same node or within the same grid cell
        self._proposed = command
        if isinstance(command, MoveElements | MoveIntoSite) and self._drag_large(command):
            return None
        moved, self._moving = self._moving, None
        if command is not None:
            try:
                previewed = self._controller.session.preview(command)
            except EditRefused as refused:
                refusal = refused.message
        if previewed is not None or self._previewed is not None:
            self._previewed = previewed
            self.compose()
        elif moved is not None:
            self._view.show_scene(moved[1].scene)
        if isinstance(command, SetWaypoints) and refusal is None and not self._follows_bends(command.link_id):
            self.show_document()
            return msg("An arrow cannot pass under a card or a label. Drag it further.")
        return refusal

    def _follows_bends(self, link_id: str) -> bool:
        """Whether the line is drawn through its waypoints. An arrow leaves them out if they lead under a card."""
        design, line = self.design, self._view.canvas.value.by_key.get(link_id)
        if design is None or line is None or not isinstance(design.find(link_id), Arrow):
            return True
        route = design.layout.route_of(link_id)
        waypoints = [Point(point.x, point.y) for point in route.waypoints] if route else []
        return passes_through(
            corners_of(line.outline), waypoints if self.is_overview else map(self.form.point, waypoints)
        )

    def compose(self) -> None:
        """Rebuild the scene."""
        self._composed = design = self.design
        self._moving = None  # findings may arrive during a drag and add or remove badges
        if design is None:
            self._view.show_scene(Scene())
            return
        lettering, scene = self._context.lettering, self._without_badges(design)
        self._shown_findings = findings = self._findings_of(design)
        if findings:
            badges = findings_overlay(
                design,
                scene,
                findings,
                ruler=lettering.ruler,
                translator=lettering.translator,
                least_text=self._least_text if self.is_overview else 0.0,
            )
            scene = scene.with_items(badges)
        self._view.extent = self._extent(design, scene)
        self._view.show_scene(scene)
        self._view.canvas.raise_elements(self._controller.selection)
        self.composed.emit()

    def _extent(self, design: Design, scene: Scene) -> Rect | None:
        """Return the area to fit, if it is larger than the scene."""
        if not self.is_overview:
            return scene.bounds.united(scene.bounds.moved(0, -_SWITCH_ROOM)) if scene.items else None
        # A drawing by hand is fitted with room for what is still to come, so that the view need not move for it.
        sheet = Rect(SHEET.x, SHEET.y, SHEET.width, SHEET.height)
        return around((sheet, scene.bounds) if scene.items else (sheet,)) if is_on_sheet(design) else None

    def _wanted_text(self) -> float:
        """Return the least text size. Outside the overview it changes the layout, so it does not follow the zoom."""
        if self.is_overview:
            return least_text_at(self._view.current_scale)
        return LARGEST_TEXT if self._view.viewport().width() < _COMPACT_BELOW * self._full_width else 0.0

    def _follow_zoom(self) -> None:
        if not (self._view.canvas.is_hasty and self._view.canvas.keeps_pixels):  # a large one waits for a rest
            self._compose_for_scale()

    def _compose_for_scale(self) -> None:
        least_text = self._wanted_text()
        if least_text != self._least_text:
            self._least_text, self._plain = least_text, None
            self.compose()

    def _findings_of(self, design: Design | None) -> tuple[Finding, ...]:
        judgement = self._controller.judgement
        is_judged = design is not None and judgement.design_id == design.id
        return judgement.findings if is_judged else ()

    def _without_badges(self, design: Design) -> Scene:
        """Return the scene without finding badges, cached per design and revealed details."""
        revealed = self._revealed(design)
        if self._plain is None or self._plain[0] is not design or self._plain[1] != revealed:
            scene = self._overview(design, revealed) if self.is_overview else self._other_view(design)
            self._plain = design, revealed, scene
        return self._plain[2]

    def _overview(self, design: Design, revealed: frozenset[str]) -> Scene:
        lettering = self._context.lettering
        options = PictureOptions(least_text=self._least_text, is_on_screen=True, revealed=revealed)
        return compose(design, lettering.ruler, lettering.translator, options=options)

    def _other_view(self, design: Design) -> Scene:
        """Compose the view in the form that fits. Annotations do not count, or a drag would change the form."""
        view, lettering = self.shown_view, Lettering(self._context.lettering.ruler, self._context.lettering.translator)
        full = cluster_scene(design, view, lettering)
        self._full_width = full.bounds.width
        self._least_text = self._wanted_text()
        cluster = cluster_scene(design, view, lettering, PictureOptions(least_text=self._least_text, is_on_screen=True))
        self.form = FormChange.between(full, cluster)
        return annotated(cluster, design, view, self.form, lettering=lettering)

    def _revealed(self, design: Design) -> frozenset[str]:
        """Return the details that the overview draws because they are selected or have an error or a warning."""
        if not self.is_overview:
            return frozenset()
        faults = (it for it in self._findings_of(design) if it.severity is not Severity.INFO and not it.waived)
        return details_among(design, (*self._controller.selection, *(key for it in faults for key in it.subjects)))

    def _follow_selection(self) -> None:
        design = self.design
        if design is not None and self._plain is not None and self._plain[1] != self._revealed(design):
            self.compose()

    def _drag_large(self, command: MoveElements | MoveIntoSite) -> bool:
        """Preview a drag in a large diagram by shifting the moved items; return False if it must be recomposed."""
        design, picture = self._controller.design, self._view.canvas.value
        if design is None or not self.is_overview or (self._moving is None and len(picture.items) <= MANY):
            return False
        unshifted = replace(command, dx=0, dy=0)
        if self._moving is None or self._moving[0] != unshifted:
            try:
                self._controller.session.preview(command)
            except EditRefused:
                return False
            if self._previewed is not None or self._moving is not None:
                self._previewed = None
                self.compose()
            self._moving = (unshifted, DragPreview.begin(self._view.canvas.value, design, command.element_ids))
        scene, changed = self._moving[1].at(command.dx, command.dy)
        self._view.show_changes(scene, changed)
        return True
