"""The card of a box, which stands for something around the cluster and is quieter than it."""

from designer.base.texts import msg_in
from designer.drawing.graphics.geometry import Point, Rect, Transform
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.graphics.ruler import ELLIPSIS
from designer.drawing.symbols import icons
from designer.drawing.symbols.pictograms import small_server
from designer.model.defaults.names import box_name
from designer.model.surroundings import BoxIcon, ExternalBox
from designer.planning.auto_layout import BOX_HEIGHT, BOX_WIDTH

RADIUS = 8.0
_INSET, _ICON = 10.0, 28.0
_THREE_LINES_UP_TO, _TWO_LINES_UP_TO = 18.0, 34.0
_DETAIL = Style(11, role=Role.FAINT)
_SHORT_NAMES = {
    "Backup copy": msg_in("short for backup copy", "Copy"),
    "Off-site copy": msg_in("short for backup copy", "Off site"),
}
BOX_ICONS = {
    BoxIcon.SERVER: small_server,
    BoxIcon.BACKUP: icons.archive_icon,
    BoxIcon.FIREWALL: icons.wall_icon,
    BoxIcon.ROUTER: icons.router_icon,
    BoxIcon.USERS: icons.person_icon,
    BoxIcon.CLOUD: icons.cloud_icon,
}


def box_card(box: ExternalBox, lettering: Lettering, *, is_dark: bool = False) -> tuple[Mark, ...]:
    """The marks of a box, corner at the origin. A long name wraps; enlarged, it may displace icon and detail."""
    name, weight = Style(12.5, Face.MEDIUM, Role.DIM), lettering.weight
    dashed = Stroke(Role.DIM, weight, (4 * weight, 3 * weight))
    outline = dashed if is_dark else Stroke(Role.LINE, weight)
    marks: list[Mark] = [
        card(Rect(0, 0, BOX_WIDTH, BOX_HEIGHT), RADIUS, Role.FAILED_TINT if is_dark else Role.CANVAS, outline)
    ]
    left, right = 2 * _INSET + _ICON, BOX_WIDTH - _INSET / 2
    lines = 2 if lettering.least <= _TWO_LINES_UP_TO else 1

    title = box_name(box)
    if box.is_repository and lettering.width(title, name) > right - left:
        title = _SHORT_NAMES.get(box.name, title)

    def broken(start: float, most: int) -> list[str]:
        return [it.text for it in lettering.block(title, Point(0, 0), name, room=right - start, leading=0, lines=most)]

    forms = [(start, most) for most in (1 if box.detail else lines, lines) for start in (left, _INSET)]
    beside_icon, without_icon = forms[::2], forms[1::2]
    if box.icon not in BOX_ICONS:
        forms = without_icon
    elif lettering.least <= name.size:  # only enlarged text may displace the icon
        forms = beside_icon
    if box.is_repository:
        forms = beside_icon[:1]  # it always keeps its symbol and its size
    left, most = next((form for form in forms if ELLIPSIS not in "".join(broken(*form))), forms[-1])
    if lines > most and lettering.least > name.size and lettering.width(box.detail, _DETAIL) > right - left:
        left = _INSET
    if left > _INSET:
        scale, top = _ICON / icons.SIZE, (BOX_HEIGHT - _ICON) / 2
        marks.append(Group(BOX_ICONS[box.icon](Role.DIM), Transform(a=scale, d=scale, e=_INSET, f=top)))
    name_rows = len(broken(left, most))
    has_detail = bool(box.detail) and name_rows < lines + (lettering.least <= _THREE_LINES_UP_TO)
    pitch = 7 + 0.75 * lettering.size(name)
    middle = BOX_HEIGHT / 2 - (name_rows + has_detail - 1) / 2 * pitch
    at = Point(left, baseline(middle, lettering.size(name)))
    marks += lettering.block(title, at, name, room=right - left, leading=pitch, lines=most)
    if has_detail:
        at = Point(left, baseline(middle + name_rows * pitch, lettering.size(_DETAIL)))
        marks += lettering.block(box.detail, at, _DETAIL, room=right - left, leading=0, lines=1)
    return tuple(marks)
