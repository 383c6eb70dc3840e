"""A variant's card: its sites with the VMs on each node, what joins them, the running VMs, and what happens."""

from collections.abc import Iterator, Sequence

from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, as_message, capitalised, msg, msg_n, sentences
from designer.base.units import duration_text
from designer.drawing.diagram.miniature import Miniature, ServerPlace
from designer.drawing.graphics.geometry import Point, Rect, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, area, dot, line
from designer.drawing.graphics.ruler import elided
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.pictograms import switch_front
from designer.drawing.symbols.pill import pill
from designer.film.joint.census import Census
from designer.film.joint.connections import connections, cross
from designer.film.joint.variant_course import VariantCourse
from designer.film.status_rows import StatusRow, running_row
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.site import Site

TONE_ROLES = {Judgement.GOOD: Role.ONLINE, Judgement.DOUBTFUL: Role.PENDING, Judgement.BAD: Role.FAILED, None: Role.DIM}
_INSET, _SITES_Y, _SITE_HEIGHT, _COUNT_Y = 16.0, 44.0, 120.0, 216.0
_COUNT_EMS = 2.2
_STATUS_PITCH, _WIDEST_VM = 17.0, 72.0
_SMALL, _NOTE = Style(12, role=Role.DIM), Style(14, role=Role.DIM)
_SAID = Style(15, Face.MEDIUM)


def card_content(
    course: VariantCourse,
    now: Census | None,
    doing: Message | None,
    lettering: Lettering,
    *,
    width: float,
    links_height: float,
) -> Iterator[Mark]:
    """Draw from the origin. Without ``doing`` it shows the ending, and without ``now`` nothing else.

    ``links_height`` is the room for the links, which is the same on all cards so that their figures line up.
    """
    room, right, total = width - 2 * _INSET, width - _INSET, len(course.design.vms)
    yield (name := lettering.line(course.design.label, Point(_INSET, 30), Style(17, Face.SEMIBOLD), room=room))
    if now is None:
        yield from lettering.block(course.ending, Point(_INSET, 64), _NOTE, room=room, leading=20, lines=12)
        return
    if course.cause and (rest := room - name.width - _INSET) > 6 * _SMALL.size:
        yield lettering.line(course.cause, Point(right, 30), _SMALL, anchor="end", room=rest)
    yield from _sites(course.design, now, lettering, room)
    yield from connections(course.design, now, lettering, Rect(_INSET, _SITES_Y, room, _SITE_HEIGHT))
    count_y = _COUNT_Y + links_height
    role = _count_role(now, course.counts[0].running) if doing else TONE_ROLES[course.tone]
    if course.lines:
        rows = (running_row(now.running, total, _count_role(now, course.counts[0].running)), *now.status)
        yield from _status(rows, lettering, Rect(_INSET, count_y - 26, room, 0))
        yield from _scenario_words(course, now, doing, lettering, box=Rect(_INSET, count_y + 54, room, 0))
        return
    running = as_message(now.running)
    yield (count := lettering.line(running, Point(_INSET, count_y), Style(46, Face.SEMIBOLD, role)))
    x, has_time = _INSET + count.width + 10, bool(course.recovery_us and not doing)
    of_all = msg_n("of {n} VM running", "of {n} VMs running", total)
    yield lettering.line(of_all, Point(x, count_y - 22 * has_time), _NOTE, room=right - x)
    if has_time:
        after = msg("after {time}", time=duration_text(course.recovery_us))
        yield lettering.line(after, Point(x, count_y), Style(20, Face.SEMIBOLD, role), room=right - x)
    at, note = Point(_INSET, count_y + 30), course.data_note if doing else course.note
    said = lettering.block(doing or course.ending, at, _SAID, room=room, leading=19, lines=2 if note or doing else 4)
    yield from said
    if note and now.time_us >= 0:
        at = Point(_INSET, said[-1].origin.y + 22)
        yield from lettering.block(capitalised(note), at, _NOTE, room=room, leading=18, lines=5 - len(said))


def _status(rows: Sequence[StatusRow], lettering: Lettering, box: Rect) -> Iterator[Mark]:
    """List the rows of Status, each with its name at the left and its value at the right."""
    for place, row in enumerate(rows):
        y = box.y + 4 + place * _STATUS_PITCH
        yield (name := lettering.line(row.name, Point(box.x, y), Style(13, role=Role.DIM), room=box.width / 2))
        style = Style(13, Face.SEMIBOLD, row.role)
        yield lettering.line(row.value, Point(box.right, y), style, anchor="end", room=box.width - name.width - 8)


def journey_marks(course: VariantCourse, time_us: int, lettering: Lettering, *, width: float) -> Iterator[Mark]:
    """Name the VM that moves, and draw it as a dot: it goes along as it is copied, until it runs on its new node."""
    journey = course.journey
    if journey is None:
        return
    miniature = _miniature(course.design, course.counts[0], lettering, width - 2 * _INSET)
    places = (place for site in miniature.frames for place in miniature.server_places(site))
    fronts = {node.id: place.front for place in places for node in place.nodes}
    start, end = fronts[journey.source].centre, fronts[journey.target].centre
    share = min(max(time_us / journey.arrival_us, 0.0), 1.0)
    at = Point(start.x + share * (end.x - start.x), start.y + share * (end.y - start.y))
    is_paused = journey.pause_us <= time_us < journey.arrival_us
    ground = Role.PENDING if is_paused else Role.PRIMARY
    if 0 < share < 1:
        yield line(polyline((start, end)), ground, 1.5, (4.0, 3.0))
    yield dot(at, 6.5, Role.PANEL)
    yield dot(at, 5.0, ground)
    name = elided(lettering.ruler, course.design.name_of(journey.vm), _WIDEST_VM, size=10.5, face=Face.SEMIBOLD)
    between_sites = Point(width / 2, _SITES_Y + _SITE_HEIGHT / 2)
    yield from pill(lettering, name, between_sites, role=Role.ON_SOLID, ground=ground, anchor="middle").marks


def _count_role(now: Census, usual_count: int) -> Role:
    if now.running >= usual_count:
        return Role.ONLINE
    if now.is_as_planned(usual_count):
        return Role.DIM
    return Role.PENDING if now.running or now.is_starting else Role.FAILED


def _scenario_words(
    course: VariantCourse, now: Census, doing: Message | None, lettering: Lettering, *, box: Rect
) -> Iterator[Mark]:
    """Name the action that plays. At the end, give the headline and every note in full."""
    detail = course.note
    if doing:
        shut_down = msg_n("{n} VM is off on request", "{n} VMs are off on request", now.shut_down_count)
        detail = shut_down if now.shut_down_count else None
    elif course.settled_us and course.tone is not Judgement.BAD:
        detail = sentences(detail, msg("The scenario took {time}.", time=duration_text(course.settled_us)))
    remarks = (course.skipped,) if doing else (*course.remarks, course.skipped)
    most_lines = 2 if doing else None
    at = Point(box.x, box.y)
    said = lettering.block(doing or course.ending, at, _SAID, room=box.width, leading=19, lines=most_lines)
    yield from said
    if detail:
        at = Point(box.x, said[-1].origin.y + 22)
        said = lettering.block(detail, at, _NOTE, room=box.width, leading=18, lines=most_lines)
        yield from said
    for remark in filter(None, remarks):
        at = Point(box.x, said[-1].origin.y + 20)
        said = lettering.block(remark, at, _SMALL, room=box.width, leading=15, lines=most_lines)
        yield from said


def _miniature(design: Design, now: Census, lettering: Lettering, width: float) -> Miniature:
    box = Rect(_INSET, _SITES_Y, width, _SITE_HEIGHT)
    return Miniature(design, lettering, box, _SMALL.size, label_ems=_COUNT_EMS, down=now.down, off=now.off)


def _sites(design: Design, now: Census, lettering: Lettering, width: float) -> Iterator[Mark]:
    miniature = _miniature(design, now, lettering, width)
    yield from miniature.sites()
    yield from miniature.servers()
    yield from miniature.storage(now.copies)
    running = {node.id: count for node, count in zip(design.nodes, now.by_node, strict=True)}
    for site, frame in miniature.frames.items():
        for place in miniature.server_places(site):
            yield from _server_state(place, sum(running[node.id] for node in place.nodes), now, lettering)
        if site in miniature.stores and _is_degraded(design, site, now.down):
            _, store = miniature.stores[site]
            yield from cross(Point(store.x, store.centre.y), 6)
        yield from _switches(design, site, now, frame)


def _server_state(place: ServerPlace, running: int, now: Census, lettering: Lettering) -> Iterator[Mark]:
    """Count the VMs of a server that runs. One that is paused has the pause sign once they have left."""
    node_ids = {node.id for node in place.nodes}
    if node_ids <= now.down.nodes | now.off.nodes:
        return
    if node_ids <= now.paused and not running:
        yield from _pause_sign(place.label)
    else:
        yield from _vm_count(running, place.label, lettering)


def _pause_sign(room: Rect) -> Iterator[Mark]:
    height = 0.75 * room.height
    for left in (-0.4 * height, 0.1 * height):
        bar = Rect(room.centre.x + left, room.centre.y - height / 2, 0.3 * height, height)
        yield area(rounded_rectangle(bar, 0.5), Role.PENDING)


def _vm_count(running: int, room: Rect, lettering: Lettering) -> Iterator[Mark]:
    """Show the VMs that run on a server: solid green, or a plain zero."""
    if running:
        yield area(rounded_rectangle(room, 3), Role.ONLINE)
    size = min(_SMALL.size, room.height, 1.5 * room.width / len(str(running)))
    style = Style(size, Face.SEMIBOLD, Role.ON_SOLID) if running else Style(size, role=Role.DIM)
    yield lettering.line(str(running), Point(room.centre.x, baseline(room.centre.y, size)), style, anchor="middle")


def _is_degraded(design: Design, site: Site, down: Down) -> bool:
    """Whether a site that still stands has lost a drive, a fabric or a path to its storage."""
    if site.id in down.sites:
        return False
    nodes = {node.id for node in design.nodes_in(site.id)}
    lacks_path = any(link.id in down.links and link.node in nodes for link in design.san_links)
    return lacks_path or bool(nodes & down.drives) or site.id in down.paths | down.fabrics


def _switches(design: Design, site: Site, now: Census, frame: Rect) -> Iterator[Mark]:
    """Draw the switches on the site's lower edge."""
    switches = design.switches_in(site.id)
    pitch = min(36, (frame.width - 28) / max(len(switches), 1))
    for place, switch in enumerate(switches):
        middle_x = frame.centre.x + (place - (len(switches) - 1) / 2) * pitch
        box = Rect(middle_x - pitch * 0.44, frame.bottom - 3.5, pitch * 0.88, 9)
        has_failed = switch.id in now.down.switches
        health = Health.OFF if site.id in now.off.sites else Health.UP
        yield from switch_front(box, Health.DOWN if has_failed or site.id in now.down.sites else health)
        if has_failed:
            yield from cross(box.centre, 6)
