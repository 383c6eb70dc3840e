"""The card of a box, which stands for something around the cluster."""

from functools import lru_cache

from designer.drawing.graphics.geometry import Point, Rect, Transform
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.symbols import icons
from designer.model.surroundings import BoxIcon, ExternalBox
from designer.planning.auto_layout import BOX_HEIGHT, BOX_WIDTH

RADIUS = 8.0
_INSET, _ICON = 10.0, 28.0
_DETAIL_UP_TO = 27.0
_DETAIL = Style(12, role=Role.DIM)
_ICONS = {
    BoxIcon.SERVER: icons.server_icon,
    BoxIcon.BACKUP: icons.archive_icon,
    BoxIcon.FIREWALL: icons.wall_icon,
    BoxIcon.ROUTER: icons.router_icon,
    BoxIcon.USERS: icons.person_icon,
    BoxIcon.CLOUD: icons.cloud_icon,
}


@lru_cache(maxsize=256)
def box_card(box: ExternalBox, lettering: Lettering, *, is_dark: bool = False) -> tuple[Mark, ...]:
    """The marks of a box, corner at the origin. An enlarged name takes the icon's room if it then fits."""
    name, weight = Style(15, Face.SEMIBOLD, Role.DIM if is_dark else Role.TEXT), lettering.weight
    outline = Stroke(Role.DIM, weight**0.5, (4 * weight, 3 * weight) if is_dark else ())
    marks: list[Mark] = [
        card(Rect(0, 0, BOX_WIDTH, BOX_HEIGHT), RADIUS, Role.TRACK if is_dark else Role.PANEL, outline)
    ]
    left, right = 2 * _INSET + _ICON, BOX_WIDTH - _INSET / 2
    is_tight = lettering.least > name.size and right - left < lettering.width(box.name, name) <= right - _INSET
    if box.icon in _ICONS and not is_tight:
        scale = _ICON / icons.SIZE
        marks.append(
            Group(_ICONS[box.icon](Role.DIM), Transform(a=scale, d=scale, e=_INSET, f=(BOX_HEIGHT - _ICON) / 2))
        )
    else:
        left = _INSET
    rows = ((box.name, name), (box.detail, _DETAIL))[: 2 if box.detail and lettering.least <= _DETAIL_UP_TO else 1]
    for number, (text, style) in enumerate(rows):
        middle = BOX_HEIGHT / 2 + (number - (len(rows) - 1) / 2) * (9 + 0.75 * lettering.size(name))
        marks.append(
            lettering.line(text, Point(left, baseline(middle, lettering.size(style))), style, room=right - left)
        )
    return tuple(marks)
