"""The site frame: a tinted container with a building, name, location and counts in its header."""

from functools import lru_cache

from msgspec import Struct

from designer.base.default_sites import has_default_name
from designer.base.texts import Message, msg_n, with_dot
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, card
from designer.drawing.symbols.display_state import Health, down_word
from designer.drawing.symbols.node import votes_text
from designer.drawing.symbols.pictograms import building
from designer.model.site import SiteRole

RADIUS = 10.0
HEAD_BASELINE = 27.0
_PADDING = 16.0
_COUNTS_GAP = 14.0
_LARGEST_NAME = 26.0
_LOWEST_BASELINE = 37.0
"""Just above the LAN."""
_TITLE_TOP = 3.0
_COUNTS = Style(11.5, role=Role.DIM)
_FAILED_STYLE = Style(11.5, Face.SEMIBOLD, Role.FAILED)
ROLE_OF = {SiteRole.PRIMARY: Role.PRIMARY, SiteRole.SECONDARY: Role.SECONDARY, SiteRole.THIRD: Role.THIRD}


class SiteLook(Struct, frozen=True):
    """What a site's container shows."""

    name: str
    place: str
    role: SiteRole
    width: float
    height: float
    nodes: int
    votes: int
    configured: int
    health: Health = Health.UP
    caption: Message | None = None
    """Shown in place of the counts."""
    hardware: tuple[Message, ...] = ()
    """``8 × 32 cores · 512 GiB`` and its shorter forms, for nodes that are drawn without their facts."""


@lru_cache(maxsize=512)
def site_container(look: SiteLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a container, corner at the origin."""
    role = look.health.role_or(ROLE_OF[look.role])
    tint = look.health.tint_or(TINT_OF[ROLE_OF[look.role]])
    stroke = Stroke(role, (1.6 if look.health is Health.DOWN else 1.0) * lettering.weight)
    return (
        card(Rect(0, 0, look.width, look.height), RADIUS, tint, stroke),
        *_header(look, Style(min(max(14, 1.2 * lettering.least), _LARGEST_NAME), Face.SEMIBOLD, role), lettering),
    )


def title_text(name: str, place: str) -> Message | str:
    """``Primary site · Praha``."""
    return with_dot(name, place) if place else name


def name_forms(name: str, lettering: Lettering) -> tuple[str, ...]:
    """Return the site's name, and for a default one also its first word, such as ``Secondary``."""
    return (name, lettering.shown(name).split()[0]) if has_default_name([name]) else (name,)


def _header(look: SiteLook, style: Style, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the building, and after it the title and the figures."""
    size = lettering.size(style)
    y = min(max(HEAD_BASELINE, 10 + 0.75 * size), _LOWEST_BASELINE)
    side = min(1.4 * size, y - 3)
    sign = Rect(_PADDING - 2, y - 0.84 * side, side, side)
    return (*building(sign, style.role), *_title_and_figures(look, Point(sign.right + 0.3 * side, y), style, lettering))


def _title_and_figures(look: SiteLook, at: Point, style: Style, lettering: Lettering) -> tuple[Mark, ...]:
    """Write name, location and figures in one row; if they do not fit, drop the figures, then the location.

    The word for a failed site outlasts the location, and so does the hardware of a large site.
    """
    room, whole = look.width - _PADDING - at.x, title_text(look.name, look.place)
    is_down = look.health.is_down
    titles = (whole, *name_forms(look.name, lettering))
    if look.place and has_default_name([look.name]):  # "Kolín" says more than "Secondary site"
        titles = (whole, look.place, *titles[1:])
    title = lettering.fitting(titles, style, room)
    beside = titles if is_down or look.hardware else (title,)
    figures_style = _FAILED_STYLE if look.health is Health.DOWN else _COUNTS
    for shown in beside:
        for figures in _figures(look):
            if lettering.width(shown, style) + _COUNTS_GAP + lettering.width(figures, figures_style) <= room:
                end = Point(look.width - _PADDING, at.y)
                return lettering.line(shown, at, style), lettering.line(figures, end, figures_style, anchor="end")
    if is_down:
        end = Point(look.width - _PADDING, at.y)
        state = lettering.line(_figures(look)[0], end, figures_style, anchor="end")
        if state.width < room / 3:
            return *_title(titles[-1], at, style, lettering, room=room - _COUNTS_GAP - state.width), state
    return _title(title, at, style, lettering, room=room)


def _title(title: Message | str, at: Point, style: Style, lettering: Lettering, *, room: float) -> tuple[Mark, ...]:
    """Write the title on its baseline, or a long one in all the height that the header has above the LAN."""
    if lettering.width(title, style) <= room:
        return (lettering.line(title, at, style),)
    return lettering.whole(title, Rect(at.x, _TITLE_TOP, room, _LOWEST_BASELINE - _TITLE_TOP), style)


def _figures(look: SiteLook) -> tuple[Message, ...]:
    """Return what may stand at the end of the header, the preferred first."""
    if look.health.is_down:
        return (down_word(look.health),)
    if look.caption is not None:
        both = (with_dot(look.caption, facts) for facts in look.hardware)
        return (*both, look.caption)
    counts = counts_text(look.nodes, look.votes, look.configured)
    if look.hardware or counts is None:
        return look.hardware
    return (counts, votes_text(look.votes, look.votes)) if look.nodes else (counts,)


def counts_text(nodes: int, votes: int, configured: int) -> Message | None:
    """``2 nodes · 2 votes``; only the votes for a site without nodes; None if it has neither."""
    if not nodes:
        return votes_text(votes, configured) if configured else None
    return with_dot(msg_n("{n} server", "{n} servers", nodes), votes_text(votes, votes))
