"""What joins the two sites on a variant's card: a named line for each link, then the witness and the mediator.

The lines hang below the sites like the rungs of a ladder. A line that has failed is red and dashed, and has a cross
before its name; one that only lost the site at its end is grey, as is an arbiter that is switched off.
"""

from collections.abc import Iterator
from copy import replace

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Curve, Point, Rect, polyline
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, card, dot, line
from designer.drawing.symbols.pictograms import scales, target
from designer.drawing.symbols.witness import Sign
from designer.film.joint.census import Census
from designer.infrastructure.storage.access import is_witness_down
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.products import mediator_of
from designer.model.site import SiteRole

_FIRST_ROW, _ROW_PITCH, _LABEL_HEIGHT, _PADDING = 17.0, 20.0, 17.0, 7.0
_RAIL_INSET, _CROSS_RADIUS = 12.0, 6.0
_BROKEN = (4.0, 3.0)


class _Row(Struct, frozen=True):
    """``ends`` holds the sites that the line reaches, and ``cut_ends`` those whose own path has failed."""

    name: Message | str
    role: Role
    has_failed: bool
    ends: frozenset[str]
    cut_ends: frozenset[str] = frozenset()
    sign: Sign | None = None
    """The symbol of an arbiter; None for a link."""


def connections_height(design: Design) -> float:
    return len(_rows(design, Down(), Down())) * _ROW_PITCH


def connections(design: Design, now: Census, lettering: Lettering, sites: Rect) -> Iterator[Mark]:
    """Draw below ``sites``, the box around both sites."""
    rails = {}
    for role, x in ((SiteRole.PRIMARY, sites.x + _RAIL_INSET), (SiteRole.SECONDARY, sites.right - _RAIL_INSET)):
        if site := design.site_with_role(role):
            rails[site.id] = x
    labels: list[Mark] = []
    for number, row in enumerate(_rows(design, now.down, now.off)):
        middle = Point(sites.centre.x, sites.bottom + _FIRST_ROW + number * _ROW_PITCH)
        for site_id, x in rails.items():
            if site_id in row.ends:
                yield line(polyline((Point(x, sites.bottom), Point(x, middle.y))), Role.LINE, 1.5)
                yield _half_line(row, site_id, now.down.sites | now.off.sites, polyline((Point(x, middle.y), middle)))
            if site_id in row.cut_ends:
                labels += cross(Point(x, middle.y), _CROSS_RADIUS)
        labels += _label(row, lettering, middle, room=sites.width - 6 * _RAIL_INSET)
    yield from labels


def cross(at: Point, radius: float) -> Iterator[Mark]:
    """The sign of whatever has failed."""
    yield dot(at, radius, Role.FAILED)
    arm = radius * 0.38
    for rise in (arm, -arm):
        stroke = polyline((Point(at.x - arm, at.y - rise), Point(at.x + arm, at.y + rise)))
        yield line(stroke, Role.ON_SOLID, radius / 5)


def _rows(design: Design, down: Down, off: Down) -> list[_Row]:
    all_sites = frozenset(site.id for site in design.sites)
    rows = []
    links: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *design.replication_links)
    for link in links:
        role = Role.REPLICATION if isinstance(link, ReplicationLink) else Role.DIM
        rows.append(_Row(link.name, role, link.id in down.links, all_sites))
    if witness := design.witness:
        home = design.site_of(witness.array) if witness.array and not witness.mirrored else design.share_site
        if down.share_host is not None and down.share_host.node is not None:
            home = design.node(down.share_host.node).site
        row = _arbiter_row(design, down, msg("Witness"), home, sign=scales, has_failed=is_witness_down(design, down))
        rows.append(replace(row, role=Role.OFFLINE) if is_witness_down(design, off) else row)
    if mediator := mediator_of(design):
        row = _arbiter_row(design, down, msg("Mediator"), mediator.site, sign=target, has_failed=down.mediator)
        rows.append(replace(row, role=Role.OFFLINE) if off.mediator else row)
    return rows


def _arbiter_row(design: Design, down: Down, name: Message, home: str | None, *, sign: Sign, has_failed: bool) -> _Row:
    """An arbiter at one of the two sites hangs on that site alone."""
    data_sites = frozenset(site.id for site in design.sites if site.role is not SiteRole.THIRD)
    if home in data_sites:
        return _Row(name, Role.THIRD, has_failed, data_sites & {home}, sign=sign)
    cut_ends = frozenset(path.site for path in design.witness_paths if path.id in down.links)
    return _Row(name, Role.THIRD, has_failed, data_sites, cut_ends, sign=sign)


def _half_line(row: _Row, site_id: str, dark_sites: frozenset[str], course: Curve) -> Mark:
    if row.has_failed or site_id in row.cut_ends:
        return line(course, Role.FAILED, 2, _BROKEN)
    if site_id in dark_sites:
        return line(course, Role.LINE, 2, _BROKEN)
    return line(course, row.role, 2)


def _label(row: _Row, lettering: Lettering, middle: Point, *, room: float) -> Iterator[Mark]:
    """A link's name interrupts its line; an arbiter is a box on it."""
    style = Style(12, Face.SEMIBOLD, Role.FAILED) if row.has_failed else Style(12, role=Role.TEXT)
    sign_width = 2 * _CROSS_RADIUS + 4 if row.has_failed or row.sign else 0
    origin = Point(middle.x + sign_width / 2, baseline(middle.y, style.size))
    name = lettering.line(row.name, origin, style, anchor="middle", room=room - sign_width)
    width = name.width + sign_width + 2 * _PADDING
    box = Rect(middle.x - width / 2, middle.y - _LABEL_HEIGHT / 2, width, _LABEL_HEIGHT)
    if not row.sign:
        yield card(box, 4, Role.PANEL, Stroke(Role.PANEL))
    elif row.has_failed:
        yield card(box, 4, Role.FAILED_TINT, Stroke(Role.FAILED))
    else:
        yield card(box, 4, Role.TRACK if row.role is Role.OFFLINE else Role.THIRD_TINT, Stroke(row.role))
    sign = Point(box.x + _PADDING + _CROSS_RADIUS, middle.y)
    if row.has_failed:
        yield from cross(sign, _CROSS_RADIUS)
    elif row.sign:
        yield from row.sign(Rect(sign.x, sign.y, 0, 0).grown(_CROSS_RADIUS + 1), row.role)
    yield name
