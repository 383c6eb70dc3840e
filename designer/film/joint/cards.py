"""A variant's card: its sites with the VMs on each node, the number of running VMs, and what happens."""

from collections.abc import Iterator
from math import ceil

from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, capitalised, msg, msg_in, msg_n
from designer.base.units import duration_text
from designer.drawing.diagram.thumbnail import store_at
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area, card, dot, line
from designer.drawing.symbols.site import ROLE_OF
from designer.film.joint.courses import Census, VariantCourse
from designer.model.design import Design
from designer.model.site import Site, SiteRole

TONE_ROLES = {Judgement.GOOD: Role.ONLINE, Judgement.DOUBTFUL: Role.PENDING, Judgement.BAD: Role.FAILED, None: Role.DIM}
_INSET, _SITE_GAP, _SITES_Y, _SITE_HEIGHT, _COUNT_Y = 16.0, 20.0, 44.0, 120.0, 220.0
_SMALL, _NOTE = Style(12, role=Role.DIM), Style(14, role=Role.DIM)


def card_content(
    course: VariantCourse, now: Census | None, doing: Message | None, lettering: Lettering, *, width: float
) -> Iterator[Mark]:
    """Draw from the origin. Without ``doing`` it shows the ending, and without ``now`` nothing else."""
    room, right, total = width - 2 * _INSET, width - _INSET, len(course.design.vms)
    yield (name := lettering.line(course.design.label, Point(_INSET, 30), Style(17, Face.SEMIBOLD), room=room))
    if now is None:
        yield from lettering.block(course.ending, Point(_INSET, 64), _NOTE, room=room, leading=20, lines=12)
        return
    if course.cause and (rest := room - name.width - _INSET) > 6 * _SMALL.size:
        yield lettering.line(course.cause, Point(right, 30), _SMALL, anchor="end", room=rest)
    yield from _sites(course.design, now, lettering, room)
    role = TONE_ROLES[course.tone]
    if doing:
        role = Role.ONLINE if now.running >= course.counts[0].running else Role.PENDING if now.running else Role.FAILED
    running = msg("{value}", value=now.running)
    yield (count := lettering.line(running, Point(_INSET, _COUNT_Y), Style(46, Face.SEMIBOLD, role)))
    x, has_time = _INSET + count.width + 10, bool(course.recovery_us and not doing)
    of_all = msg_n("of {n} VM running", "of {n} VMs running", total)
    yield lettering.line(of_all, Point(x, _COUNT_Y - 22 * has_time), _NOTE, room=right - x)
    if has_time:
        after = msg("after {time}", time=duration_text(course.recovery_us))
        yield lettering.line(after, Point(x, _COUNT_Y), Style(20, Face.SEMIBOLD, role), room=right - x)
    at, note = Point(_INSET, _COUNT_Y + 30), course.data_note if doing else course.note
    said = lettering.block(
        doing or course.ending, at, Style(15, Face.MEDIUM), room=room, leading=19, lines=2 if note or doing else 4
    )
    yield from said
    if note and now.time_us >= 0:
        at = Point(_INSET, said[-1].origin.y + 22)
        yield from lettering.block(capitalised(note), at, _NOTE, room=room, leading=18, lines=5 - len(said))


def _sites(design: Design, now: Census, lettering: Lettering, width: float) -> Iterator[Mark]:
    wide = (width - _SITE_GAP) / 2
    for place, site in enumerate(filter(None, map(design.site_with_role, (SiteRole.PRIMARY, SiteRole.SECONDARY)))):
        frame = Rect(_INSET + place * (wide + _SITE_GAP), _SITES_Y, wide, _SITE_HEIGHT)
        yield from _site(design, site, now, lettering, frame=frame)
        if store := store_at(design, site.id):
            box, is_lost = Rect(frame.x + wide / 4, frame.bottom - 22, wide / 2, 12), site.id in now.down.sites
            has_failed = store in now.down.arrays
            yield area(rounded_rectangle(box, 3), Role.LINE if is_lost or has_failed else Role.REPLICATION)
            if has_failed and not is_lost:
                yield from _cross(box.centre, 8)
    if not now.down.sites and now.down.links & {it.id for it in design.network_links + design.replication_links}:
        yield from _cross(Point(_INSET + width / 2, _SITES_Y + _SITE_HEIGHT / 2), 8)


def _site(design: Design, site: Site, now: Census, lettering: Lettering, *, frame: Rect) -> Iterator[Mark]:
    is_lost, room, y = site.id in now.down.sites, frame.width - 20, frame.y + 21
    role = Role.FAILED if is_lost else ROLE_OF[site.role]
    yield card(frame, 8, TINT_OF[role], Stroke(role))
    size = 13.0 if lettering.width(site.name, Style(13, Face.SEMIBOLD)) <= room else 11.0
    yield (name := lettering.line(site.name, Point(frame.x + 10, y), Style(size, Face.SEMIBOLD, role), room=room))
    lost = lettering.line(msg_in("site", "lost"), Point(frame.right - 10, y), _SMALL, anchor="end")
    if is_lost and name.width + lost.width + 6 < room:
        yield lost
    nodes = [(node, running) for node, running in zip(design.nodes, now.by_node, strict=True) if node.site == site.id]
    pitch, rows = max(
        (min(46, (frame.width - 8) / ceil(len(nodes) / rows or 1), 60 / rows), rows) for rows in range(1, 6)
    )
    columns, side = ceil(len(nodes) / rows), pitch * 0.88
    for place, (node, running) in enumerate(nodes):
        row, column = divmod(place, columns)
        x, y = frame.centre.x + (column - (columns - 1) / 2) * pitch, frame.y + 62 + (row - (rows - 1) / 2) * pitch
        box, is_down = Rect(x - side / 2, y - side / 2, side, side), node.id in now.down.nodes
        edge = Role.FAILED if is_down else Role.ONLINE if running else role
        yield card(box, side / 8, Role.ONLINE if running else Role.PANEL, Stroke(edge))
        if is_down:
            yield from _cross(box.centre, min(10, side / 3))
        else:
            size = min(16, side * 0.6, 1.25 * side / len(str(running)))
            style = Style(size, Face.SEMIBOLD, Role.ON_SOLID) if running else Style(size, role=Role.DIM)
            yield lettering.line(str(running), Point(x, baseline(y, style.size)), style, anchor="middle")


def _cross(at: Point, radius: float) -> Iterator[Mark]:
    yield dot(at, radius, Role.FAILED)
    arm = radius * 0.38
    for rise in (arm, -arm):
        yield line(
            polyline((Point(at.x - arm, at.y - rise), Point(at.x + arm, at.y + rise))), Role.ON_SOLID, radius / 5
        )
