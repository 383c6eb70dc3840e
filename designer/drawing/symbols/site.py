"""The site frame: a tinted container with name, location and counts in its header."""

from functools import lru_cache

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, card
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.node import votes_text
from designer.model.site import SiteRole

RADIUS = 10.0
HEAD_BASELINE = 27.0
_PADDING = 16.0
_COUNTS_GAP = 14.0
_LARGEST_NAME = 26.0
_LOWEST_BASELINE = 37.0
"""Just above the LAN."""
_COUNTS = Style(11.5, role=Role.DIM)
_FAILED_STYLE = Style(11.5, Face.SEMIBOLD, Role.FAILED)
ROLE_OF = {SiteRole.PRIMARY: Role.PRIMARY, SiteRole.SECONDARY: Role.SECONDARY, SiteRole.THIRD: Role.THIRD}


@record
class SiteLook:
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


@lru_cache(maxsize=512)
def site_container(look: SiteLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a container, corner at the origin."""
    down = look.health is Health.DOWN
    role = Role.FAILED if down else ROLE_OF[look.role]
    stroke = Stroke(role, (1.6 if down else 1.0) * lettering.weight)
    return (
        card(Rect(0, 0, look.width, look.height), RADIUS, Role.FAILED_TINT if down else TINT_OF[role], stroke),
        *_header(look, Style(min(max(14, 1.2 * lettering.least), _LARGEST_NAME), Face.SEMIBOLD, role), lettering),
    )


def title_text(name: str, place: str) -> Message | str:
    """``Primary site · Praha``."""
    return msg("{name} · {place}", name=name, place=place) if place else name


def _header(look: SiteLook, style: Style, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw name, location and counts in one row; if they do not fit, drop the counts, then the location.

    The word for a failed site outlasts the location.
    """
    room, whole = look.width - 2 * _PADDING, title_text(look.name, look.place)
    at = Point(_PADDING, min(max(HEAD_BASELINE, 10 + 0.75 * lettering.size(style)), _LOWEST_BASELINE))
    down = look.health is Health.DOWN
    counts = look.caption or counts_text(look.nodes, look.votes, look.configured)
    counts = msg_in("state of an element", "failed") if down else counts
    if counts is not None:
        counts_style = _FAILED_STYLE if down else _COUNTS
        left = room - lettering.width(counts, counts_style) - _COUNTS_GAP
        figures = lettering.line(counts, Point(look.width - _PADDING, at.y), counts_style, anchor="end")
        title = whole if lettering.width(whole, style) <= (left if down else room) else look.name
        if lettering.width(title, style) <= left:
            return lettering.line(title, at, style), figures
    titles = (whole, look.name, look.name.partition(" ")[0])
    return (
        lettering.line(
            lettering.fitting(titles if lettering.is_brief else titles[:1], style, room), at, style, room=room
        ),
    )


def counts_text(nodes: int, votes: int, configured: int) -> Message | None:
    """``2 nodes · 2 votes``; only the votes for a site without nodes; None if it has neither."""
    if not nodes:
        return votes_text(votes, configured) if configured else None
    return msg("{nodes} · {votes}", nodes=msg_n("{n} node", "{n} nodes", nodes), votes=votes_text(votes, votes))
