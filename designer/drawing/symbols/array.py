"""Storage arrays: a card with a drum, the name, the model, the role in words and the strip of LUNs."""

from functools import lru_cache

from msgspec import Struct

from designer.base.texts import Message, msg, msg_n, with_dot
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card
from designer.drawing.symbols.display_state import Health, down_word
from designer.drawing.symbols.legend import access_name
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum
from designer.model.array import Array, model_name
from designer.model.defaults.typed_names import is_typed
from designer.planning.auto_layout import ARRAY_HEIGHT, ARRAY_WIDTH

RADIUS = 9.0
_DRUM = Rect(10, 10, 52 * DRUM_ASPECT, 52)
_STRIP = Rect(66, 56, ARRAY_WIDTH - 76, 8)
_MOST_SEGMENTS = 48
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_FACTS_UP_TO, _STRIP_UP_TO, _ROLE_UP_TO = 14.0, 18.0, 28.0
"""The text sizes up to which the card shows its model, its LUNs and its role."""


class ArrayLook(Struct, frozen=True):
    """What an array card shows. ``role`` is its side in the product's words, with LUN counts if mixed."""

    name: str
    facts: Message
    role: Message | str
    health: Health = Health.UP
    brief_facts: Message | str = ""
    """The model alone, or else the count of LUNs."""
    is_writable: bool = True
    is_mixed: bool = False
    """Some of its LUNs are writable, and some are copies."""
    width: float = ARRAY_WIDTH
    is_role_hidden: bool = False
    """The name of one of the design's arrays takes the line of the role. One role alone would suggest a difference."""


@lru_cache(maxsize=512)
def array_card(look: ArrayLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of an array without its LUNs, corner at the origin."""
    has_failed = look.health is Health.DOWN
    outline = Stroke(Role.FAILED, 1.6 * lettering.weight) if has_failed else Stroke(Role.LINE, lettering.weight)
    marks: list[Mark] = [
        card(Rect(0, 0, look.width, ARRAY_HEIGHT), RADIUS, Role.PANEL, outline),
        Group(drum(_DRUM, is_writable=look.is_writable, health=look.health)),
    ]
    top, bottom = 5, (_STRIP.y - 2 if has_strip(lettering) else ARRAY_HEIGHT - 6)
    room = look.width - ARRAY_WIDTH + _STRIP.width

    name = _shown_name(look.name, room, lettering)

    # Each further line of the name takes that of the model, and then that of the role.
    rows = _rows(look, lettering)
    line_count = 1 + len(rows)
    needs_role = look.health is not Health.UP or look.is_mixed  # otherwise the drum tells it
    further = len(lettering.rows(name, _NAME, room)) - 1
    shows_role = needs_role or not look.is_role_hidden
    rows = rows[further:-1] + (rows[-1:] if shows_role else [])

    pitch = (bottom - top) / line_count
    marks += lettering.whole(name, Rect(_STRIP.x, top, room, bottom - top - len(rows) * pitch), _NAME)
    for number, (texts, style) in enumerate(rows):
        at = Point(_STRIP.x, baseline(bottom - (len(rows) - number - 0.5) * pitch, lettering.size(style)))
        marks.append(lettering.line(lettering.fitting(texts, style, room), at, style, room=room))
    return tuple(marks)


def hides_role(name: str, width: float, lettering: Lettering) -> bool:
    """Whether the name takes every line of a card that is this wide."""
    room = width - ARRAY_WIDTH + _STRIP.width
    return len(lettering.rows(_shown_name(name, room, lettering), _NAME, room)) > 1 + (lettering.least <= _FACTS_UP_TO)


def _shown_name(name: str, room: float, lettering: Lettering) -> Message | str:
    """Return the name, or beside the drum only the letter of "Array P" if there is no room for more."""
    _, _, letter = name.partition(" ")
    has_letter = lettering.is_bare and letter in {"P", "S"} and not is_typed(name)
    return lettering.fitting((name, letter) if has_letter else (name,), _NAME, room)


def has_strip(lettering: Lettering) -> bool:
    """Whether the text leaves room for the strip of LUNs; if not, they are only counted."""
    return lettering.least <= _STRIP_UP_TO


def _rows(look: ArrayLook, lettering: Lettering) -> list[tuple[tuple[Message | str, ...], Style]]:
    """Return the lines below the name, each with its forms from the longest to the shortest."""
    rows: list[tuple[tuple[Message | str, ...], Style]] = []
    if lettering.least <= _FACTS_UP_TO:
        rows.append(((look.facts, look.brief_facts or look.facts), _FACTS))
    if lettering.least <= _ROLE_UP_TO:
        role = Role.REPLICATION if look.health is Health.UP else look.health.role_or(Role.PENDING)
        rows.append((_role_texts(look), Style(11, Face.MEDIUM, role)))
    return rows


def _role_texts(look: ArrayLook) -> tuple[Message | str, ...]:
    """``R1 · read/write`` and its shorter form, or what is wrong with the array."""
    if look.health.is_down:
        return (down_word(look.health),)
    if look.role and look.health is not Health.UP:
        return (look.role,)
    access = access_name(is_writable=look.is_writable)
    if look.role and look.is_mixed:
        return look.role, access
    return (with_dot(look.role, access), access) if look.role else (access,)


def lun_slots(count: int) -> tuple[Rect, ...]:
    """Return the LUN slots on the strip, left to right; beyond 48, LUNs are only counted."""
    shown = min(count, _MOST_SEGMENTS)
    if not shown:
        return ()
    gap = 2.0 if shown <= _MOST_SEGMENTS // 2 else 1.0
    width = min(52.0, (_STRIP.width - gap * (shown - 1)) / shown)
    return tuple(Rect(_STRIP.x + index * (width + gap), _STRIP.y, width, _STRIP.height) for index in range(shown))


def lun_segment(width: float, *, writable: bool, replicating: bool, health: Health) -> tuple[Mark, ...]:
    """Draw a LUN on the strip: solid if writable, outlined if a copy, dashed if also not replicating."""
    box = Rect(0, 0, width, _STRIP.height)
    radius = min(2.0, width / 3)
    role = Role.OFFLINE if health.is_down else Role.REPLICATION
    if not replicating and not writable:
        return (card(box.grown(-0.5), radius, Role.PANEL, Stroke(role, 1.0, (2.0, 1.5))),)
    if writable:
        return (area(rounded_rectangle(box, radius), role),)
    return (card(box.grown(-0.5), radius, Role.PANEL, Stroke(role, 1.0)),)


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
