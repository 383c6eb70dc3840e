"""Level of detail: when zoomed out, draw a symbol's outline and pictogram, and its name at a readable size.

The pictogram of a card or a site is the first group among its marks.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from math import log2

from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.marks import ASCENT, Group, Mark, Path, Text, bounds_of, texts_of
from designer.drawing.graphics.ruler import TextRuler, elided
from designer.drawing.graphics.scene import FRAME_Z, LABEL_Z, SITE_Z, SceneItem

READABLE = 10.5
"""Smallest comfortable text size, in pixels."""
LEAST = 7.5
"""Size in pixels to which a name shrinks before it is shortened; names often differ only at the end."""
_HEAD = 46.0
"""Height in points available for a name."""
_LINE = 0.8
"""Text size as a fraction of the line height."""
_INSET = 8.0
_TINY_INSET = 4.0
_CLEARANCE = 2.0
"""Pixels kept free around a site name."""
_WORD_BREAK = re.compile(r"[\s_-]+")


def stepped(scale: float) -> float:
    """Quantise the scale to four steps per doubling."""
    return float(2 ** (round(log2(scale) * 4) / 4))


def is_tiny(scale: float) -> bool:
    """Whether a card's header is too small for text at this scale.

    The name then fills what the pictogram leaves of the card, and the view draws site names outside their frames.
    """
    return stepped(scale) * _HEAD * _LINE < LEAST


def far_marks(item: SceneItem, marks: tuple[Mark, ...], scale: float, ruler: TextRuler) -> tuple[Mark, ...]:
    """Return an item's simplified marks, in its own coordinates, for ``scale`` pixels per point.

    Link labels and the legend are omitted, and the contents of a card make room for its name.
    """
    is_small = is_tiny(scale)
    if item.z == LABEL_Z:
        return ()
    if (item.title or item.part_of) and len(marks) == 1 and isinstance(placed := marks[0], Group):
        inner = far_marks(item, placed.marks, scale, ruler)
        return (Group(inner, placed.transform, placed.opacity),) if inner else ()
    pictogram = next((mark for mark in marks if isinstance(mark, Group)), None)
    kept = tuple(_without_text(() if pictogram is None else (pictogram,)))
    if item.part_of:
        return () if is_small else kept
    if not item.title or item.z == FRAME_Z or (is_small and item.z == SITE_Z):
        return tuple(_without_text(marks))
    box = bounds_of(marks)
    room = _name_room(box, pictogram, is_small=is_small)
    if item.z == SITE_Z:
        return (*_without_text(marks), *_name(item, room, _role_of(marks), scale, ruler=ruler))
    outlines = [mark for mark in marks if isinstance(mark, Path) and bounds_of((mark,)).height > 0.8 * box.height]
    return (*outlines, *kept, *_name(item, room, Role.TEXT, scale, ruler=ruler))


def _name_room(box: Rect, pictogram: Group | None, *, is_small: bool) -> Rect:
    """Return the room for the name: below a wide pictogram, and beside any other."""
    left, top = box.x, box.y
    if pictogram is not None and pictogram.marks:
        sign = bounds_of((pictogram,))
        if sign.right > box.centre.x:
            top = sign.bottom - _TINY_INSET  # a line of text has air above its capitals
        else:
            left = sign.right
    height = box.bottom - top
    if not is_small and height > 1.75 * _HEAD:  # a tall card has its name close to the pictogram
        height = _HEAD
    inset = _TINY_INSET if is_small else _INSET
    return Rect(left + inset, top, max(box.right - left - 2 * inset, 0.0), height)


def _name(item: SceneItem, room: Rect, role: Role, scale: float, *, ruler: TextRuler) -> tuple[Text, ...]:
    """Write the name at a readable size; if it is too long, smaller, and then with fewer words."""
    size = min(READABLE / scale, room.height * _LINE)
    face = Face.BOLD if item.z == SITE_Z else Face.SEMIBOLD
    fitting_size = size * room.width / max(ruler.width(item.title, size, face), 1.0)
    size = max(min(size, fitting_size), min(size, LEAST / scale))
    forms = _leading_words(item.title) if item.z == SITE_Z else _short_forms(item.title)
    text = next((form for form in forms if ruler.width(form, size, face) <= room.width + 1e-6), "")
    if not text and not is_tiny(scale):
        text = elided(ruler, item.title, room.width, size=size, face=face, is_name=True)
    if not text or size <= 0:
        return ()
    width = ruler.width(text, size, face)
    left = room.centre.x - width / 2 if is_tiny(scale) else room.x
    return (Text(Point(left, room.centre.y + size * 0.36), text, width, size, face, role),)


def site_names(
    sites: Sequence[SceneItem], cards: Sequence[Rect], ruler: TextRuler, *, seen: Rect, scale: float
) -> tuple[Text, ...]:
    """Place the names of the visible sites at a legible size, clear of each other, the frames and the ``cards``.

    Sites side by side are named alike: above their frames, else below, else in smaller type or with fewer words. A name
    that fits nowhere is left out.
    """
    taken = [site.outline.bounds() for site in sites]
    rows: dict[int, list[SceneItem]] = {}
    for site, frame in zip(sites, taken, strict=True):
        if site.title and frame.overlaps(seen):
            rows.setdefault(round(frame.y), []).append(site)
    taken += cards
    names: list[Text] = []
    for _, row in sorted(rows.items()):
        best: list[Text] = []
        for attempt in _row_attempts(row, ruler, seen.grown(-_CLEARANCE / scale), scale):
            clear: list[Text] = []
            for name in attempt:
                box = bounds_of((name,))
                others = (*taken, *(bounds_of((other,)).grown(_CLEARANCE / scale) for other in (*names, *clear)))
                if seen.contains(box) and not any(box.overlaps(other, _CLEARANCE / scale / 2) for other in others):
                    clear.append(name)
            best = max(best, clear, key=len)
            if len(best) == len(row):
                break
        names += best
    return tuple(names)


def _row_attempts(row: Sequence[SceneItem], ruler: TextRuler, seen: Rect, scale: float) -> Iterator[list[Text]]:
    """Yield ways to name sites that are side by side, the preferred first."""
    forms = [_leading_words(site.title) for site in row]
    gap = 1.5 * _CLEARANCE / scale
    for dropped in range(max(map(len, forms))):
        for size in (READABLE / scale, (READABLE + LEAST) / 2 / scale, LEAST / scale):
            for is_above in (True, False):
                names = []
                for site, own in zip(row, forms, strict=True):
                    text, frame = own[min(dropped, len(own) - 1)], site.outline.bounds()
                    width = ruler.width(text, size, Face.BOLD)
                    left = max(seen.x, min(frame.x, frame.centre.x - width / 2, seen.right - width))
                    top = frame.y - gap - size if is_above else frame.bottom + gap
                    names.append(
                        Text(Point(left, top + ASCENT * size), text, width, size, Face.BOLD, _role_of(site.marks))
                    )
                yield names


def _leading_words(name: str) -> list[str]:
    """Return the name, then ever fewer of its first words."""
    words = name.split()
    return [name, *(" ".join(words[:count]) for count in range(len(words) - 1, 0, -1))]


def _short_forms(name: str) -> list[str]:
    """Return the name and its first or last whole words, longest first; none starts in the middle of a phrase."""
    rests = (name[match.end() :] for match in _WORD_BREAK.finditer(name))
    endings = (rest for rest in rests if " " not in rest or not rest[0].islower())
    return sorted(filter(None, (*_leading_words(name), *endings)), key=len, reverse=True)


def _without_text(marks: Iterable[Mark]) -> Iterator[Mark]:
    for mark in marks:
        if isinstance(mark, Group):
            yield Group(tuple(_without_text(mark.marks)), mark.transform, mark.opacity)
        elif isinstance(mark, Path):
            yield mark


def _role_of(marks: Iterable[Mark]) -> Role:
    """Return the colour role of the first text."""
    return next((text.role for text, _ in texts_of(marks)), Role.TEXT)
