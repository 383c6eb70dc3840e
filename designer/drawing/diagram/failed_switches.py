"""Failed switches in the overview, which draws no others: a label on the lower edge of their site."""

from collections.abc import Iterator, Mapping

from designer.base.texts import msg_in, msg_n, with_dot
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import LABEL_Z, SceneItem
from designer.drawing.symbols.link import cross
from designer.drawing.symbols.pill import label, label_height
from designer.model.design import Design

_CROSS_GAP = 12.0
_MOST_INSIDE = 12.0
"""How far the label may reach into the site without touching a card."""


def failed_switch_items(
    design: Design, down: set[str], sites: Mapping[str, Rect], lettering: Lettering
) -> Iterator[SceneItem]:
    """Yield one label for each site with failed switches; it selects the first of them."""
    for site_id, site in sites.items():
        failed = [switch for switch in design.switches if switch.site == site_id and switch.id in down]
        if not failed:
            continue
        name = msg_n("{n} switch", "{n} switches", len(failed)) if failed[1:] else failed[0].name
        text = with_dot(name, msg_in("state of a switch", "down"))
        y = site.bottom + max(label_height(lettering) / 2 - _MOST_INSIDE, 0.0)
        pill = label(lettering, text, Point(site.centre.x, y), role=Role.FAILED)
        marks = (*pill.marks, *cross(Point(pill.rect.x - _CROSS_GAP, y)))
        outline, hint = rounded_rectangle(pill.rect, 0), ", ".join(switch.name for switch in failed)
        yield SceneItem(failed[0].id, failed[0].id, LABEL_Z, marks, outline, bounds_of(marks), hint=hint)
