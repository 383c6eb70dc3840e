"""The node card: the server's front, then name and size, the memory bar, and room for the VMs.

As the text grows, the facts go first. Then the card goes too, and leaves a larger front with the name below it. A long
name wraps: the front and the memory bar give way to it, and the VMs keep their room.
"""

from collections.abc import Iterable
from copy import replace

from msgspec import Struct

from designer.base.texts import Decimal, Message, msg, msg_in, msg_n, with_dot
from designer.base.units import MIB_PER_GIB
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Anchor, Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card
from designer.drawing.symbols.display_state import Health, down_word
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum, label_end, server_front
from designer.drawing.symbols.pill import Pill, pill
from designer.drawing.symbols.vm_tally import isolated_copy_texts
from designer.planning.auto_layout import NODE_HEIGHT, NODE_WIDTH

RADIUS = 9.0
PADDING = 12.0
CHIPS_TOP = 78.0
_ROOM = NODE_WIDTH - 2 * PADDING
_FRONT = Rect(PADDING, 10, _ROOM, 28)
_BARE_FRONT_HEIGHT = 54.0
_GAP = 8.0
_DENSE_PADDING, _DENSE_GAP, _THIN_BAR_HEIGHT = 6.0, 2.25, 3.0
_RAISED_FRONT = _FRONT.moved(0, -6)
_FLATTEST_FRONT = 24.0
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_FIGURES = Style(10.5, role=Role.DIM)
_VOTE = Style(11, Face.MEDIUM, Role.THIRD)
_FULL = Style(10.5, Face.SEMIBOLD, Role.FAILED)
_STATES = {
    Health.PENDING: (msg_in("state of an element", "stopped"), Role.PENDING, Role.PANEL),
    Health.ISOLATED: (msg_in("state of an element", "isolated"), Role.PENDING, Role.PANEL),
}
_PAUSED = msg_in("state of a node", "paused")
_QUARANTINED = msg_in("state of a node", "quarantined")
_NO_VMS = msg_in("on a node", "no VMs")
_WHOLE_GIB_FROM = 10 * MIB_PER_GIB


class NodeLook(Struct, frozen=True):
    """What a node card shows; memory in MiB. ``votes`` are the current votes, out of ``configured``.

    ``drives`` are the node's drives in the storage pool, of which ``failed_drives`` have failed.
    """

    name: str
    longest_name: str
    """The widest name among the design's nodes. All leave room for it, so that equal nodes look alike."""
    facts: Message
    used_mib: int
    available_mib: int
    votes: int
    configured: int
    health: Health = Health.UP
    drives: int = 0
    failed_drives: int = 0
    brief_facts: tuple[Message, ...] = ()
    """Shorter forms of ``facts``, longest first."""
    is_empty: bool = False
    """The node has neither VMs nor replicas."""
    is_paused: bool = False
    is_quarantined: bool = False
    quarantine_left: Message | None = None
    test_count: int = 0
    """The test copies that the front counts, because the node's own VMs fill the room below."""
    is_grouped: bool = False
    """The node is drawn as a front without a card."""
    is_dense: bool = False
    """The memory bar is thin, to leave the ``dense_vm_area`` free."""


def node_card(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a node without its VMs, corner at the origin."""
    if lettering.is_bare:
        front = Rect(_GAP, 0, NODE_WIDTH - 2 * _GAP, _bare_front_height(lettering))
        return (*_named_front(look, front, vm_area(lettering).y, lettering), *_no_vms(look, front, lettering))
    has_failed = look.health is Health.DOWN
    outline = Stroke(Role.FAILED, 1.6 * lettering.weight) if has_failed else Stroke(Role.LINE, lettering.weight)
    front = _RAISED_FRONT if has_long_name(look.longest_name, lettering) else _FRONT
    return (
        card(Rect(0, 0, NODE_WIDTH, NODE_HEIGHT), RADIUS, Role.PANEL, outline),
        *_name_and_facts(look, lettering),
        *_memory(look, lettering),
        *_server(look, front, lettering),
        *_no_vms(look, front, lettering),
    )


def node_front(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a node in the grid of a large site: its front and its name, in the middle of its place."""
    is_long = not _fits_below_front(look.longest_name, lettering)
    top = 0 if is_long else (NODE_HEIGHT - _BARE_FRONT_HEIGHT - 1.2 * lettering.least) / 2
    return _named_front(look, Rect(PADDING, top, _ROOM, _BARE_FRONT_HEIGHT), NODE_HEIGHT, lettering)


def longest_name(names: Iterable[str], lettering: Lettering) -> str:
    return max(names, key=lambda name: lettering.width(name, _NAME))


def has_long_name(name: str, lettering: Lettering) -> bool:
    """Whether the name needs more than one line of its card, or below its bare front."""
    if lettering.is_bare:
        return not _fits_below_front(name, lettering)
    return lettering.width(name, _card_name_style(lettering)) > _ROOM


def vm_area(lettering: Lettering) -> Rect:
    """Return the part of the card that shows its VMs."""
    if lettering.is_bare:
        top = _bare_front_height(lettering) + 1.12 * lettering.least
        return Rect(0, top, NODE_WIDTH, NODE_HEIGHT - top)
    top = _bar(lettering).bottom + 6 if lettering.is_brief else CHIPS_TOP
    return Rect(PADDING, top, _ROOM, NODE_HEIGHT - 5 - top)


def dense_vm_area(lettering: Lettering) -> Rect:
    """Return the larger part that a dense card gives to its VMs."""
    top = _thin_bar(lettering).bottom + _DENSE_GAP if lettering.is_brief else CHIPS_TOP
    return Rect(_DENSE_PADDING, top, NODE_WIDTH - 2 * _DENSE_PADDING, NODE_HEIGHT - _DENSE_GAP - top)


def memory_bar(box: Rect, used_mib: int, available_mib: int, health: Health = Health.UP) -> tuple[Mark, ...]:
    """Draw how much of the memory is used."""
    share = min(1.0, used_mib / available_mib) if available_mib else float(used_mib > 0)
    role = Role.FAILED if used_mib > available_mib else Role.ONLINE
    if health.is_down:
        role = Role.OFFLINE
    filled = Rect(box.x, box.y, max(box.height / 2, box.width * share), box.height)
    bar = (area(rounded_rectangle(filled, box.height / 2), role),) if share > 0 else ()
    return (area(rounded_rectangle(box, box.height / 2), Role.TRACK), *bar)


def votes_text(votes: int, configured: int) -> Message:
    """``1 vote``, ``0 votes``; ``no vote now`` for the one that dynamic quorum has withdrawn."""
    if configured and not votes:
        return msg("no vote now")
    return msg_n("{n} vote", "{n} votes", votes)


def memory_figures(used_mib: int, available_mib: int) -> Message:
    """``59 of 93 GiB``; tenths below 10 GiB."""
    return msg("{used} of {total}\u00a0GiB", used=_gib(used_mib), total=_gib(available_mib))


def _gib(mib: int) -> Decimal:
    return Decimal(mib / MIB_PER_GIB, 0 if mib >= _WHOLE_GIB_FROM else 1, keep_zeros=False)


def _bare_front_height(lettering: Lettering) -> float:
    """Return the height that the name and the count of VMs leave to the front."""
    return min(_BARE_FRONT_HEIGHT, NODE_HEIGHT - 2.05 * lettering.least)


def _bar(lettering: Lettering) -> Rect:
    size = lettering.size(_NAME)
    return Rect(PADDING, _FRONT.bottom + 10 + size, _ROOM, 4 + size / 6)


def _thin_bar(lettering: Lettering) -> Rect:
    return Rect(PADDING, _FRONT.bottom + 5 + 1.1 * lettering.size(_NAME), _ROOM, _THIN_BAR_HEIGHT)


def _lowered_bar(lettering: Lettering) -> Rect:
    """Return the memory bar below a long name, right above the VMs."""
    above_vms = _DENSE_GAP if lettering.is_brief else _DENSE_PADDING
    return Rect(PADDING, vm_area(lettering).y - above_vms - _THIN_BAR_HEIGHT, _ROOM, _THIN_BAR_HEIGHT)


def _front_name_style(health: Health, lettering: Lettering) -> Style:
    return Style(lettering.least, Face.SEMIBOLD, health.role_or(Role.TEXT))


def _fits_below_front(name: str, lettering: Lettering) -> bool:
    return lettering.width(name, _front_name_style(Health.UP, lettering)) <= NODE_WIDTH


def _named_front(look: NodeLook, front: Rect, bottom: float, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the front and the name below it. A long name may reach down to ``bottom``, and flattens the front."""
    size = lettering.least
    style = _front_name_style(look.health, lettering)
    if _fits_below_front(look.name, lettering):
        at = Point(front.centre.x, front.bottom + min(size, 0.6 * size + 12))
        return (lettering.line(look.name, at, style, anchor="middle"), *_server(look, front, lettering))
    needed = len(lettering.rows(look.name, style, NODE_WIDTH)) * STACK_LEADING * size
    front = replace(front, height=min(front.height, max(bottom - needed - front.y, _FLATTEST_FRONT)))
    room = Rect(0, front.bottom, NODE_WIDTH, min(bottom - front.bottom, needed) + 0.01)
    return (*lettering.whole(look.name, room, style, anchor="middle"), *_server(look, front, lettering))


def _server(look: NodeLook, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the front, with a label if it has room, and beside it a drum for the node's drives in the pool."""
    front, own = _front_and_drum(look, box)
    drives = tuple[Mark, ...]()
    if own is not None:
        health = Health.PENDING if look.failed_drives and look.health is Health.UP else look.health
        drives = drum(own, health=health)
    label = _label(look, front, lettering)
    blank = 0.0 if label is None else label.rect.width + _GAP / 2
    lamp = Health.PENDING if look.is_paused and look.health is Health.UP else look.health
    pictogram = Group((*server_front(front, lamp, blank=blank), *drives))
    return (pictogram,) if label is None else (pictogram, *label.marks)


def _front_and_drum(look: NodeLook, box: Rect) -> tuple[Rect, Rect | None]:
    if not look.drives:
        return box, None
    height = min(box.height, 1.5 * _FRONT.height)
    own = Rect(box.right - DRUM_ASPECT * height, box.centre.y - height / 2, DRUM_ASPECT * height, height)
    return Rect(box.x, box.y, box.width - own.width - _GAP, box.height), own


def _label(look: NodeLook, front: Rect, lettering: Lettering) -> Pill | None:
    """Name the node's state, or else its vote or hardware, unless the words would hide the front."""
    if look.health is Health.DOWN:
        text, role, ground = down_word(look.health), Role.FAILED, Role.FAILED_TINT
    elif look.health is Health.OFF:
        text, role, ground = down_word(look.health), Role.DIM, Role.TRACK
    elif look.is_quarantined:
        text, role, ground = _QUARANTINED, Role.PENDING, Role.PANEL
    elif look.health in _STATES:
        text, role, ground = _STATES[look.health]
    elif look.is_paused:
        text, role, ground = _PAUSED, Role.PENDING, Role.PANEL
    elif look.test_count:
        return _test_label(look.test_count, front, lettering)
    else:
        return _usual_label(look, front, lettering)
    if look.health is Health.DOWN:  # the cross is in the middle
        start, end = front.centre.x + 0.3 * front.height, front.right - 3
    else:
        start, end = front.x + 1.8 * front.height, label_end(front)
    return _if_it_fits(pill(lettering, text, Point(end, front.centre.y), role=role, ground=ground), front, start)


def _test_label(count: int, front: Rect, lettering: Lettering) -> Pill | None:
    at = Point(label_end(front), front.centre.y)
    for text in isolated_copy_texts(count):
        label = pill(lettering, text, at, role=Role.PRIMARY, ground=Role.PANEL)
        if _if_it_fits(label, front, front.x + _GAP):
            return label
    return None


def _usual_label(look: NodeLook, front: Rect, lettering: Lettering) -> Pill | None:
    """Label a healthy node with what has no room beside its name: an unusual vote, and the hardware."""
    vote = None if _is_vote_beside_name(look, lettering) else _unusual_vote(look)
    is_displaced = not (lettering.is_bare or look.is_grouped) and _facts(look, lettering, 0) is None
    at = Point(label_end(front), front.centre.y)
    for facts in look.brief_facts if is_displaced else ():
        text = with_dot(vote, facts) if vote else facts
        label = pill(lettering, text, at, role=Role.THIRD if vote else Role.DIM, ground=Role.PANEL)
        if _if_it_fits(label, front, front.x + _GAP):
            return label
    return _vote_label(vote, front, lettering) if vote else None


def _vote_label(vote: Message, front: Rect, lettering: Lettering) -> Pill | None:
    label = pill(lettering, vote, Point(label_end(front), front.centre.y), role=Role.THIRD, ground=Role.PANEL)
    return _if_it_fits(label, front, front.x + 0.7 * front.height)


def _if_it_fits(label: Pill, front: Rect, start: float) -> Pill | None:
    return label if label.rect.x >= start and label.rect.height <= front.height - 4 else None


def _unusual_vote(look: NodeLook) -> Message | None:
    """Return ``no vote`` or ``no vote now``; None for the usual one vote, and for a node that is down."""
    if look.votes == look.configured == 1 or look.health.is_down:
        return None
    return votes_text(look.votes, look.configured) if look.configured else msg_in("on a node", "no vote")


def _is_vote_beside_name(look: NodeLook, lettering: Lettering) -> bool:
    """Whether an unusual vote stands in the name's line. It is a label on the front where it would displace facts."""
    vote = _unusual_vote(look)
    if vote is None or lettering.is_bare or look.is_grouped or look.failed_drives:
        return False
    name_width = lettering.width(look.name, _card_name_style(lettering))
    width = name_width + _GAP + lettering.width(vote, _VOTE)
    if width > _ROOM:
        return False
    if _facts(look, lettering, width) == _facts(look, lettering, name_width):
        return True
    has_state_label = look.health is not Health.UP or look.is_paused or look.test_count > 0
    return has_state_label or _vote_label(vote, _front_and_drum(look, _FRONT)[0], lettering) is None


def _card_name_style(lettering: Lettering) -> Style:
    return Style(1.06 * lettering.size(_NAME), Face.SEMIBOLD)


def _name_and_facts(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """Write the name with an unusual vote, and at the other end of its line the longest facts that fit."""
    if has_long_name(look.name, lettering):
        return _wrapped_name(look, lettering)
    y = _FRONT.bottom + 5 + 0.8 * lettering.size(_NAME)
    texts = [lettering.line(look.name, Point(PADDING, y), _card_name_style(lettering))]
    if (vote := _unusual_vote(look)) and _is_vote_beside_name(look, lettering):
        texts.append(lettering.line(vote, Point(PADDING + texts[0].width + _GAP, y), _VOTE))
    if facts := _facts(look, lettering, texts[-1].origin.x + texts[-1].width - PADDING):
        texts.append(lettering.line(facts, Point(PADDING + _ROOM, y), _facts_style(look), anchor="end"))
    return tuple(texts)


def _wrapped_name(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """Write a long name between the front and the memory bar, and the facts after its last line if they fit."""
    top = _RAISED_FRONT.bottom + 2
    bottom = _lowered_bar(lettering).y - (1 if lettering.is_brief else 4)
    rows = lettering.whole(look.name, Rect(PADDING, top, _ROOM, bottom - top), _card_name_style(lettering))
    facts = _facts(look, lettering, rows[-1].width)
    if facts is None or (rows[1:] and rows[-1].size < 0.9 * lettering.size(_FACTS)):
        return rows
    return *rows, lettering.line(facts, Point(PADDING + _ROOM, rows[-1].origin.y), _facts_style(look), anchor="end")


def _facts(look: NodeLook, lettering: Lettering, taken: float) -> Message | None:
    """Return the longest facts that fit the name's line, of which this width is taken."""
    forms = (look.facts, *look.brief_facts)
    if look.failed_drives:
        forms = (msg_n("{n} drive failed", "{n} drives failed", look.failed_drives),)
    else:
        taken = max(taken, lettering.width(look.longest_name, _card_name_style(lettering)))
    room = _ROOM - taken - 0.6 * lettering.size(_NAME)
    return next((form for form in forms if lettering.width(form, _facts_style(look)) <= room), None)


def _facts_style(look: NodeLook) -> Style:
    return _FULL if look.failed_drives else _FACTS


def _memory(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the memory bar; in full detail its figures follow it."""
    if has_long_name(look.name, lettering):
        bar = _lowered_bar(lettering)
    elif lettering.is_brief:
        bar = _thin_bar(lettering) if look.is_dense else _bar(lettering)
    else:
        bar = _bar(lettering).moved(0, 3)
    if lettering.is_brief:
        return memory_bar(bar, look.used_mib, look.available_mib, look.health)
    style = _FULL if look.used_mib > look.available_mib else _FIGURES
    at = Point(bar.right, baseline(bar.centre.y, lettering.size(style)))
    text = memory_figures(look.used_mib, look.available_mib)
    figures = lettering.line(text, at, style, anchor="end", room=0.7 * _ROOM)
    bar = Rect(bar.x, bar.y, min(_ROOM - figures.width - _GAP, 0.55 * _ROOM), bar.height)
    return (*memory_bar(bar, look.used_mib, look.available_mib, look.health), figures)


def _no_vms(look: NodeLook, server: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Say that the node is empty, or why it is if the front of the ``server`` has no room to say so."""
    if not look.is_empty or look.health is Health.DOWN:
        return ()
    text, style = _NO_VMS, _FACTS
    is_unlabelled = _label(look, _front_and_drum(look, server)[0], lettering) is None
    if is_unlabelled and look.health is Health.OFF:
        text = down_word(look.health)
    elif is_unlabelled and look.is_quarantined:
        text, style = _QUARANTINED, Style(_FACTS.size, Face.MEDIUM, Role.PENDING)
    elif look.quarantine_left is not None:
        text, style = msg("{time} left", time=look.quarantine_left), Style(_FACTS.size, Face.MEDIUM, Role.PENDING)
    elif is_unlabelled and look.is_paused:
        text, style = _PAUSED, Style(_FACTS.size, Face.MEDIUM, Role.PENDING)
    room = vm_area(lettering)
    anchor: Anchor = "middle" if lettering.is_bare else "end"
    at = Point(room.centre.x if lettering.is_bare else room.right, baseline(room.centre.y, lettering.size(_FACTS)))
    return (lettering.line(text, at, style, anchor=anchor, room=room.width),)
