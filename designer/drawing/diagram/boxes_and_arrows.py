"""The scene items of a box, a frame and an arrow, once their places are known. All views draw them alike."""

from collections.abc import Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point, Rect, rectangle, rounded_polyline
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, bounds_of, text_bounds
from designer.drawing.graphics.ruler import elided
from designer.drawing.graphics.scene import FRAME_Z, LABEL_Z, LINE_Z, SceneItem, Spot, placed
from designer.drawing.symbols.box import RADIUS, box_card, frame_outline
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import CORNER, directed
from designer.drawing.symbols.pill import label, label_height, label_style, label_width
from designer.model.defaults.names import box_name
from designer.model.layout import Waypoint
from designer.model.surroundings import Arrow, ArrowHeads, ExternalBox

_FADED = 0.35
_LONGEST_LABEL = 160.0
_AROUND_NAME = 4.0
_USUAL_FREE_END = Waypoint(x=-64, y=24)
"""Where an arrow ends whose target was cleared in the inspector."""


def box_item(
    box: ExternalBox, rect: Rect, lettering: Lettering, *, site: Health = Health.UP, has_nodes: bool = False
) -> SceneItem:
    """Build a box or a frame. ``site`` is the health of the site at which it stands.

    A frame that ``has_nodes`` is solid, to tell it from the cluster's dashed outline.
    """
    if box.is_frame:
        outline, title = frame_outline(box, rect.width, rect.height, lettering, is_solid=has_nodes)
        name_area = text_bounds(title).moved(rect.x, rect.y).grown(_AROUND_NAME)
        item = placed(box.id, (outline, title), rect, RADIUS, z=FRAME_Z, hint=box.name, title=box.name)
        return replace(item, bounds=rect.grown(lettering.weight), spots=(Spot(name_area, "name"),))
    name = lettering.shown(box_name(box)) if box.is_repository else box.name
    hint = msg("{name} – {facts}", name=name, facts=box.detail) if box.detail else name
    return placed(box.id, box_card(box, lettering, site=site), rect, RADIUS, hint=hint, title=name)


class DrawnArrow(Struct, frozen=True):
    """An arrow with the keys of the symbols that it joins, its path, and the place of its label if it has one."""

    arrow: Arrow
    ends: tuple[str, ...]
    points: tuple[Point, ...]
    pill: Rect | None

    def items(self, lettering: Lettering, *, is_faded: bool = False) -> Iterator[SceneItem]:
        arrow, ends, hint = self.arrow, self.ends, self.arrow.name or None
        weight = lettering.weight**0.75
        stroke = Stroke(Role.DIM, 1.4 * weight, (5 * weight, 4 * weight) if arrow.is_dashed else ())
        marks = directed(
            self.points, stroke, forward=arrow.heads is not ArrowHeads.NONE, backward=arrow.heads is ArrowHeads.BOTH
        )
        if is_faded:
            marks = (Group(marks, opacity=_FADED),)
        outline = rounded_polyline(self.points, CORNER)
        yield SceneItem(
            arrow.id, arrow.id, LINE_Z, marks, outline, bounds_of(marks), is_line=True, hint=hint, ends=ends
        )
        if self.pill:
            text, dash = _label_text(arrow, lettering), (4.0, 4.0) if is_faded else ()
            marks = label(lettering, text, self.pill.centre, role=Role.DIM, dash=dash, whole=arrow.name).marks
            key, outline = f"{arrow.id}:label", rectangle(self.pill)
            yield SceneItem(key, arrow.id, LABEL_Z, marks, outline, bounds_of(marks), hint=hint, ends=ends)


def end_rects(arrow: Arrow, symbols: Sequence[Rect | None], origin: Rect | None = None) -> tuple[Rect, Rect] | None:
    """Return what the arrow leads from and to, given the symbols of its ends; None if one is not shown.

    A free end is a rectangle without a size. It is measured from ``origin``, by default the first symbol.
    """
    start, end = symbols[0], symbols[-1]
    if start is None or end is None:
        return None
    if arrow.b is None:
        origin, offset = origin or start, arrow.free_end or _USUAL_FREE_END
        return start, Rect(origin.x + offset.x, origin.y + offset.y, 0, 0)
    return start, end


def _label_text(arrow: Arrow, lettering: Lettering) -> str:
    style, room = label_style(Role.DIM), _LONGEST_LABEL * lettering.weight**0.5
    return elided(lettering.ruler, lettering.shown(arrow.name), room, size=lettering.size(style), face=style.face)


def label_size(arrow: Arrow, lettering: Lettering) -> tuple[float, float] | None:
    text = _label_text(arrow, lettering)
    return (label_width(lettering, text), label_height(lettering)) if text else None
