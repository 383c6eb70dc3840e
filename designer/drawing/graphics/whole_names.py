"""Write out the texts that a scene has cut, for paper and slides, where nobody can zoom or read a tooltip.

A cut ``Text`` remembers its whole wording and its room. It is set again in that room, smaller and in as many lines as
fit. A name always stays there. Only a longer text, such as a note, is replaced by a number if it would become the
smallest text of the picture, and a *key* below the picture has its wording. Nothing else moves.

Paper has a least size of text, so there ``with_legible_names`` moves even a name to a key if it has become too small.
"""

from collections.abc import Callable, Iterator, Sequence
from copy import replace
from itertools import groupby
from math import hypot

from designer.drawing.graphics.geometry import Point, Rect, Transform, around
from designer.drawing.graphics.marks import CAP_HEIGHT, Cut, Group, Mark, Text, text_bounds, texts_of
from designer.drawing.graphics.ruler import TextRuler, wrapped
from designer.drawing.graphics.scene import LABEL_Z, Scene, SceneItem, boxed

_LONGEST_NAME = 40
_SHRINK_STEP = 0.97
_KEY_LEADING, _KEY_GAP = 1.3, 1.5
"""In multiples of the key's text size."""

_Rewriter = Callable[[Text, Cut, float], Sequence[Text]]
"""Gives the lines that replace a cut text; the number is the scale at which it is drawn."""


def cut_texts(scene: Scene) -> set[str]:
    """Return the whole wording of each text that the scene has cut."""
    return {text.cut.whole for text, _ in texts_of(scene.marks) if text.cut and text.cut.whole}


def with_whole_names(scene: Scene, ruler: TextRuler, least_share: float = 1.0) -> Scene:
    """Return the scene with nothing cut. A key makes it taller, but never wider.

    No longer text is set smaller than ``least_share`` of the smallest text that the scene has.
    """
    if not cut_texts(scene):
        return scene
    least_size = least_share * smallest_text_size(scene)
    numbers: dict[str, str] = {}

    def fitted_or_numbered(text: Text, cut: Cut, scale: float) -> Sequence[Text]:
        lines = _fitted(text, cut, ruler)
        if len(cut.whole) <= _LONGEST_NAME or lines[0].size * scale >= least_size:
            return lines
        number = numbers.setdefault(cut.whole, f"({len(numbers) + 1})")
        return _fitted(text, replace(cut, whole=number), ruler)

    rewritten = _rewritten(scene, fitted_or_numbered)
    if not numbers:
        return rewritten
    entries = [f"{number}\u00a0{whole}" for whole, number in numbers.items()]
    return rewritten.with_items((key_item("names:key", entries, scene.bounds, least_size, ruler=ruler),))


def with_shrunk_names(scene: Scene, ruler: TextRuler) -> Scene:
    """Return the scene with nothing cut and no key, for a cover, or a film whose frames must all have one size."""
    return _rewritten(scene, lambda text, cut, _scale: _fitted(text, cut, ruler))


def with_legible_names(scene: Scene, ruler: TextRuler, least_size: float, key_size: float) -> Scene:
    """Replace each text that was shrunk below ``least_size`` by a number, which a key of ``key_size`` explains."""
    numbers: dict[str, str] = {}

    def numbered(marks: Sequence[Mark], scale: float) -> Iterator[Mark]:
        for whole, run in groupby(marks, key=lambda mark: mark.shrunk_from if isinstance(mark, Text) else ""):
            parts = list(run)
            lines = [part for part in parts if isinstance(part, Text)]
            if whole and lines[0].size * scale < least_size:
                number = numbers.setdefault(whole, f"*{len(numbers) + 1}")
                yield _in_place_of(lines, number, key_size / scale, ruler)
                continue
            for part in parts:
                if isinstance(part, Group):
                    yield replace(part, marks=tuple(numbered(part.marks, scale * _scale_of(part.transform))))
                else:
                    yield part

    items = tuple(replace(item, marks=tuple(numbered(item.marks, 1.0))) for item in scene.items)
    if not numbers:
        return scene
    entries = [f"{number}\u00a0{whole}" for whole, number in numbers.items()]
    return Scene((*items, key_item("small-names:key", entries, scene.bounds, key_size, ruler=ruler)))


def _in_place_of(lines: Sequence[Text], number: str, size: float, ruler: TextRuler) -> Text:
    """Write the number in the middle of the lines."""
    middle, face = around(map(text_bounds, lines)).centre, lines[0].face
    width = ruler.width(number, size, face)
    return Text(Point(middle.x - width / 2, middle.y + CAP_HEIGHT * size / 2), number, width, size, face, lines[0].role)


def smallest_text_size(scene: Scene) -> float:
    """Return the size of the smallest text that was not shrunk to fit."""
    sizes = ((bool(text.shrunk_from), text.size * _scale_of(transform)) for text, transform in texts_of(scene.marks))
    return min(sizes)[1]


def key_item(key: str, entries: Sequence[str], picture: Rect, size: float, *, ruler: TextRuler) -> SceneItem:
    """Write the entries below the picture, side by side where they fit."""
    lines = []
    x, y = picture.x, picture.bottom + _KEY_GAP * size
    for entry in entries:
        for number, row in enumerate(wrapped(ruler, entry, picture.width, size=size)):
            width = ruler.width(row, size)
            if number or x + width > picture.right:
                x = picture.x
                y += _KEY_LEADING * size
            lines.append(Text(Point(x, y), row, width, size))
            x += width + _KEY_GAP * size
    return boxed(key, "", lines, LABEL_Z)


def _rewritten(scene: Scene, rewrite: _Rewriter) -> Scene:
    items = []
    for item in scene.items:
        if _has_cut(item.marks):
            items.append(replace(item, marks=tuple(_rewritten_marks(item.marks, rewrite, 1.0))))
        else:
            items.append(item)
    return Scene(tuple(items))


def _has_cut(marks: Sequence[Mark]) -> bool:
    for mark in marks:
        if isinstance(mark, Text) and mark.cut:
            return True
        if isinstance(mark, Group) and _has_cut(mark.marks):
            return True
    return False


def _rewritten_marks(marks: Sequence[Mark], rewrite: _Rewriter, scale: float) -> Iterator[Mark]:
    for mark in marks:
        if isinstance(mark, Group):
            inner = _rewritten_marks(mark.marks, rewrite, scale * _scale_of(mark.transform))
            yield replace(mark, marks=tuple(inner))
        elif not isinstance(mark, Text) or mark.cut is None:
            yield mark
        elif mark.cut.whole:
            yield from rewrite(mark, mark.cut, scale)


def _scale_of(transform: Transform) -> float:
    return hypot(transform.a, transform.b)


def _fitted(text: Text, cut: Cut, ruler: TextRuler) -> list[Text]:
    """Set the whole wording in the cut text's room, as large as it fits."""
    size, height = text.size, 1.2 * text.size + cut.depth
    rows = wrapped(ruler, cut.whole, cut.room, size=size, face=text.face)
    while len(rows) * size > height:
        size *= _SHRINK_STEP
        rows = wrapped(ruler, cut.whole, cut.room, size=size, face=text.face)

    middle = text.origin.y - CAP_HEIGHT * text.size / 2 + cut.depth / 2
    first_baseline = middle + CAP_HEIGHT * size / 2 - (len(rows) - 1) * size / 2
    lines = []
    for number, row in enumerate(rows):
        width = ruler.width(row, size, text.face)
        origin = Point(text.origin.x + cut.alignment * (text.width - width), first_baseline + number * size)
        lines.append(Text(origin, row, width, size, text.face, text.role, shrunk_from=cut.whole))
    return lines
