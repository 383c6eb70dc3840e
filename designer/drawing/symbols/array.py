"""Storage arrays: a card with name, model, the strip of LUNs and the role pill."""

from functools import lru_cache

from designer.base.record import record
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect, Transform, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.icons import array_icon
from designer.drawing.symbols.pill import pill
from designer.model.array import Array, model_name
from designer.planning.auto_layout import ARRAY_HEIGHT, ARRAY_WIDTH

RADIUS = 9.0
_PADDING = 12.0
_TEXT_LEFT = 38.0
_STRIP = Rect(_PADDING, 51, ARRAY_WIDTH - 2 * _PADDING, 9)
_MOST_SEGMENTS = 48
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_STRIP_UP_TO, _FACTS_UP_TO = 18.0, 28.0
"""The text sizes up to which the card shows its LUNs, and a second line."""


@record
class ArrayLook:
    """What an array card shows. ``role`` is its side in the product's words, with LUN counts if mixed."""

    name: str
    facts: Message
    role: Message | str
    health: Health = Health.UP
    volumes: Message | str = ""
    """The shortest form of ``facts``."""


@lru_cache(maxsize=512)
def array_card(look: ArrayLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of an array without its LUNs, corner at the origin."""
    box = Rect(0, 0, ARRAY_WIDTH, ARRAY_HEIGHT)
    down = look.health is Health.DOWN
    marks: list[Mark] = [
        card(
            box,
            RADIUS,
            Role.PANEL,
            Stroke(Role.FAILED, 1.6 * lettering.weight) if down else Stroke(Role.LINE, lettering.weight),
        )
    ]
    words = msg_in("state of an element", "failed") if down else look.role
    role, tint = (Role.FAILED, Role.FAILED_TINT) if down else (Role.REPLICATION, Role.REPLICATION_TINT)
    if look.health is Health.PENDING:
        role, tint = Role.PENDING, Role.BACKGROUND
    right = ARRAY_WIDTH - _PADDING
    shown = pill(lettering, words, Point(right + 2, 19), role=role, ground=tint) if words else None
    if lettering.is_brief:
        left = _PADDING + lettering.width(look.name, _NAME) + 4
        if shown is not None and has_strip(lettering) and left <= shown.rect.x:
            return (*marks, *shown.marks, *_brief_lines(look, "", role, lettering))
        return (*marks, *_brief_lines(look, words, role, lettering))
    marks.append(Group(array_icon(Role.FAILED if down else Role.TEXT), Transform(e=11, f=9)))
    if shown is not None:
        marks.extend(shown.marks)
        right = shown.rect.x - 6
    marks.append(lettering.line(look.name, Point(_TEXT_LEFT, 22.5), _NAME, room=right - _TEXT_LEFT))
    facts_room = ARRAY_WIDTH - _TEXT_LEFT - _PADDING
    marks.append(lettering.line(look.facts, Point(_TEXT_LEFT, 38.5), _FACTS, room=facts_room))
    return tuple(marks)


def has_strip(lettering: Lettering) -> bool:
    """Whether the text leaves room for the strip of LUNs; if not, they are only counted."""
    return lettering.least <= _STRIP_UP_TO


def _brief_lines(look: ArrayLook, state: Message | str, role: Role, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the name and, below it, as much of the role or state and of the facts as fits."""
    size, room = lettering.least, _STRIP.width
    if size > _FACTS_UP_TO:
        at = Point(ARRAY_WIDTH / 2, baseline(ARRAY_HEIGHT / 2, size))
        return (lettering.line(look.name, at, _NAME, anchor="middle", room=room),)
    first, second = (baseline(19, size), 31 + 0.75 * size) if has_strip(lettering) else (31, 61)
    texts = (msg("{name} · {facts}", name=state, facts=look.volumes), state) if state else (look.facts, look.volumes)
    style = Style(size, role=role) if state else _FACTS
    return (
        lettering.line(look.name, Point(_PADDING, first), _NAME, room=room),
        lettering.line(lettering.fitting(texts, style, room), Point(_PADDING, second), style, room=room),
    )


def lun_slots(count: int) -> tuple[Rect, ...]:
    """Return the LUN slots on the strip, left to right; beyond 48, LUNs are only counted."""
    shown = min(count, _MOST_SEGMENTS)
    if not shown:
        return ()
    gap = 2.0 if shown <= _MOST_SEGMENTS // 2 else 1.0
    width = min(52.0, (_STRIP.width - gap * (shown - 1)) / shown)
    return tuple(Rect(_STRIP.x + index * (width + gap), _STRIP.y, width, _STRIP.height) for index in range(shown))


def lun_segment(width: float, *, writable: bool, replicating: bool, health: Health) -> tuple[Mark, ...]:
    """Draw a LUN on the strip: solid if writable, pale if read-only, dashed if also not replicating."""
    box = Rect(0, 0, width, _STRIP.height)
    radius = min(2.0, width / 3)
    role = Role.OFFLINE if not writable or health is Health.DOWN else Role.REPLICATION
    if not replicating and not writable:
        return (card(box.grown(-0.5), radius, Role.PANEL, Stroke(role, 1.0, (2.0, 1.5))),)
    if writable:
        return (area(rounded_rectangle(box, radius), role),)
    return (card(box.grown(-0.5), radius, Role.TRACK, Stroke(role, 1.0)),)


def array_facts(array: Array, luns: int, logs: int = 0) -> Message:
    """``CLARiiON CX4-240 · 6 LUNs``."""
    return with_model(array, volumes_text(luns, logs))


def with_model(array: Array, count: Message) -> Message:
    model = model_name(array)
    return msg("{model} · {luns}", model=model, luns=count) if model else count


def volumes_text(luns: int, logs: int = 0) -> Message:
    """``6 LUNs``, or ``2 LUNs + 2 logs`` with log volumes."""
    count = msg_n("{n} LUN", "{n} LUNs", luns)
    return msg_n("{luns} + {n} log", "{luns} + {n} logs", logs, luns=count) if logs else count
