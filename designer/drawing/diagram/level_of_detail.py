"""Level of detail: when zoomed out, draw a symbol's shape without text, and its name at a readable size."""

import re
from collections.abc import Iterable, Iterator, Sequence
from math import log2

from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.marks import ASCENT, Group, Mark, Path, Text, bounds_of
from designer.drawing.graphics.ruler import TextRuler, elided
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, SceneItem

READABLE = 10.5
"""Smallest comfortable text size, in pixels."""
LEAST = 7.5
"""Size in pixels to which a name shrinks before it is shortened; names often differ only at the end."""
_HEAD = 46.0
"""Height in points available for the name at the top of a card."""
_MOST_SHARE = 0.72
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

    The name then fills the whole card, and the view draws site names outside their frames.
    """
    return stepped(scale) * _HEAD * _LINE < LEAST


def far_marks(item: SceneItem, marks: tuple[Mark, ...], scale: float, ruler: TextRuler) -> tuple[Mark, ...]:
    """Return an item's simplified marks, in its own coordinates, for ``scale`` pixels per point.

    Link labels and the legend are omitted, and the contents of a card make room for its name.
    """
    is_small = is_tiny(scale)
    if item.z == LABEL_Z or (is_small and item.part_of):
        return ()
    if not item.title or (is_small and item.z == SITE_Z):
        return tuple(_without_text(marks))
    box = bounds_of(marks)
    room = _HEAD if box.height > 2 * _HEAD else box.height * _MOST_SHARE
    if is_small:
        room = box.height
    size = min(READABLE / scale, room * _LINE)
    face = Face.BOLD if item.z == SITE_Z else Face.SEMIBOLD
    inset = _TINY_INSET if is_small else _INSET
    width = box.width - 2 * inset
    size = max(min(size, size * width / max(ruler.width(item.title, size, face), 1.0)), min(size, LEAST / scale))
    forms = _leading_words(item.title) if item.z == SITE_Z else _short_forms(item.title)
    text = next((form for form in forms if ruler.width(form, size, face) <= width + 1e-6), "")
    if not text and not is_small:
        text = elided(ruler, item.title, width, size=size, face=face, is_name=True)
    left = box.centre.x - ruler.width(text, size, face) / 2 if is_small else box.x + inset
    baseline = Point(left, box.y + room / 2 + size * 0.36)
    shape = _without_text(marks) if item.z == SITE_Z else _below(_without_text(marks), box, room)
    if not text:
        return tuple(shape)
    role = _role_of(marks) if item.z == SITE_Z else Role.TEXT
    return (*shape, Text(baseline, text, ruler.width(text, size, face), size, face, role))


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


def _below(marks: Iterable[Mark], box: Rect, room: float) -> Iterator[Mark]:
    """Yield the card's outline and the marks below the name."""
    for mark in marks:
        own = bounds_of((mark,))
        if own.y >= box.y + room or own.height > box.height * 0.8:
            yield mark


def _role_of(marks: Iterable[Mark]) -> Role:
    """Return the colour role of the first text."""
    for mark in marks:
        if isinstance(mark, Text):
            return mark.role
        if isinstance(mark, Group):
            return _role_of(mark.marks)
    return Role.TEXT
