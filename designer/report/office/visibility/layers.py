"""Remove the text of a template that no reader can see.

People hide an earlier client's name by laying a box over it, or by giving it the colour of its background. It is then
still in the file. To find it, a page is described as a stack: *layers* of paint and *runs* of text, from back to front.
A word is unseen if the layers in front of it are opaque. A run is unseen if it has nearly the colour that the layers
behind it give. Lengths are in points.

Only Office knows exactly where a word stands, so places are estimates. Each item has a *drift*, which says how far
from its estimated place it may be. Two items that hang on the same paragraph drift together, so only the difference
of their drifts counts. White text stays if a dark band may be behind it, within that difference.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from math import hypot

from msgspec import Struct
from PIL import Image

from designer.base.lazy import cached_property
from designer.drawing.graphics.geometry import IDENTITY, Point, Rect, Transform, around
from designer.report.office.cleaning.trees import Element
from designer.report.office.visibility.outlines import UNIT_SQUARE, Polygon

Rgba = tuple[int, ...]
TRANSPARENT: Rgba = (0, 0, 0, 0)
UNPLACED = 10_000.0
"""The drift of an item that may be anywhere on its page."""

_SAME_COLOUR = 26
"""Colours look alike if no channel differs by more: a tenth of the range, as between white and #E5E5E5."""
_LARGE_TEXT, _SAME_COLOUR_IF_LARGE = 48.0, 8
"""Letters of this height, such as a watermark's, can be read in a much paler colour."""
_OPAQUE = 230
_COVERED_SHARE = 0.75
_LEGIBLE_SHARE = 0.25
_LIKELY_SHARE_OF_DRIFT = 0.2
_LEAST_DRIFT = 6.0
_SAMPLES = tuple(Point(across, down) for across in (0.1, 0.3, 0.5, 0.7, 0.9) for down in (0.4, 0.7))
"""The places at which a word is looked at, as shares of its box."""
_UNIT_BOX = Rect(0, 0, 1, 1)
_NO_BREAK_SPACE = "\u00a0"


@dataclass(eq=False)
class Layer:
    """Paint on a page: a shape, a picture or a shaded cell.

    ``to_page`` leads from the unit square, in which the ``outline`` lies and over which the fill is stretched.
    ``load_fill`` is called only if text is near. It returns None if the colours are unknown, as those of a chart.
    The layer is known to be ``clear_of`` the text of some flows, however far that drifts.
    """

    to_page: Transform
    load_fill: Callable[[], Image.Image | None]
    outline: tuple[Polygon, ...] = (UNIT_SQUARE,)
    drift: float = 0.0
    clear_of: frozenset[str] = frozenset()

    @cached_property
    def fill(self) -> Image.Image | None:
        return self.load_fill()

    @property
    def bounds(self) -> Rect:
        return self.to_page.apply_to_rect(_UNIT_BOX)

    def holds(self, point: Point) -> bool:
        return self._in_unit_square(point) is not None

    def colour_at(self, point: Point) -> Rgba | None:
        """Return the paint at a point of the page; None if it is unknown."""
        place = self._in_unit_square(point)
        if place is None:
            return TRANSPARENT
        if self.fill is None:
            return None
        width, height = self.fill.size
        pixel = self.fill.getpixel((min(int(place.x * width), width - 1), min(int(place.y * height), height - 1)))
        assert isinstance(pixel, tuple)
        return pixel

    def _in_unit_square(self, point: Point) -> Point | None:
        """Map a point of the page back to the unit square; None if it is outside the outline."""
        forward = self.to_page
        determinant = forward.a * forward.d - forward.b * forward.c
        if determinant == 0:
            return None
        x, y = point.x - forward.e, point.y - forward.f
        place = Point((forward.d * x - forward.c * y) / determinant, (forward.a * y - forward.b * x) / determinant)
        is_inside = 0 <= place.x <= 1 and 0 <= place.y <= 1 and _is_inside(place, self.outline)
        return place if is_inside else None


class PlacedWord(Struct, frozen=True):
    """The characters from ``start`` to ``end`` of a run. They are as wide as this many ``spaces``.

    A word that is alone in its paragraph has no room to keep, and counts 0 spaces.
    """

    start: int
    end: int
    box: Rect
    spaces: int = 0


@dataclass(eq=False)
class TextRun:
    """The text of one XML element, or of its ``attribute``, with the places of its words.

    Its ``colour`` is None if it is seen on any ground, as letters with an outline are. ``shading`` lies directly behind
    it. ``to_page`` leads from the boxes of its words to the page. ``flow`` names the running text that it belongs to.
    """

    element: Element
    colour: Rgba | None
    shading: Rgba | None = None
    attribute: str = ""
    words: list[PlacedWord] = field(default_factory=list)
    to_page: Transform = IDENTITY
    drift: float = 0.0
    flow: str = ""

    @property
    def bounds(self) -> Rect:
        return self.to_page.apply_to_rect(around(word.box for word in self.words))

    def points_of(self, word: PlacedWord) -> list[Point]:
        box = word.box
        return [self.to_page.apply(box.x + share.x * box.width, box.y + share.y * box.height) for share in _SAMPLES]


Item = Layer | TextRun


class Page(Struct, frozen=True):
    """The ``items`` from back to front, on paper of one colour."""

    paper: Rgba
    items: Sequence[Item]


def opaque(rgb: str) -> Rgba:
    return (*bytes.fromhex(rgb), 255)


def flat_layer(box: Rect, colour: Rgba | None) -> Layer:
    """Return a rectangle of one colour, or for None of unknown colours."""
    return Layer(filling(box), lambda: None if colour is None else Image.new("RGBA", (1, 1), colour))


def filling(box: Rect) -> Transform:
    """Return the transform from the unit square to the box."""
    return Transform(box.width, 0, 0, box.height, box.x, box.y)


def remove_unseen_text(pages: Iterable[Page]) -> list[Element]:
    """Remove the words that are seen on none of the pages that have them, and return the changed elements."""
    runs: dict[Element, TextRun] = {}
    seen_starts: dict[Element, set[int]] = {}
    near_paint = set()
    for page in pages:
        layers = [(depth, item, item.bounds) for depth, item in enumerate(page.items) if isinstance(item, Layer)]
        flows = {item.flow for item in page.items if isinstance(item, TextRun)}
        layers_by_flow = {flow: [entry for entry in layers if flow not in entry[1].clear_of] for flow in flows}
        for depth, run in enumerate(page.items):
            if not isinstance(run, TextRun) or not run.words:
                continue
            bounds = run.bounds
            behind: list[Layer] = []
            in_front: list[Layer] = []
            for layer_depth, layer, layer_bounds in layers_by_flow[run.flow]:
                if layer_depth > depth and layer_bounds.overlaps(bounds):
                    in_front.append(layer)
                elif layer_depth < depth and layer_bounds.overlaps(bounds, _LEAST_DRIFT + abs(layer.drift - run.drift)):
                    behind.append(layer)
            runs[run.element] = run
            if layers_by_flow[run.flow]:
                near_paint.add(run.element)
            seen = _seen_words(run, page.paper, behind, in_front)
            seen_starts.setdefault(run.element, set()).update(word.start for word in seen)

    changed = []
    for element, run in runs.items():
        unseen = [word for word in run.words if word.start not in seen_starts[element]]
        if unseen:
            _remove_words(run, unseen, keeps_room=element in near_paint)
            changed.append(element)
    return changed


def _remove_words(run: TextRun, unseen: Sequence[PlacedWord], *, keeps_room: bool) -> None:
    """``keeps_room`` leaves spaces, so that the rest of the line does not slide under a shape or off its band."""
    if run.attribute:
        run.element.set(run.attribute, "")
    elif not keeps_room or (len(unseen) == len(run.words) and not any(word.spaces for word in unseen)):
        run.element.text = ""
    else:
        text = run.element.text
        for word in reversed(unseen):
            text = text[: word.start] + _NO_BREAK_SPACE * word.spaces + text[word.end :]
        run.element.text = text


def _seen_words(run: TextRun, paper: Rgba, behind: Sequence[Layer], in_front: Sequence[Layer]) -> list[PlacedWord]:
    uncovered = [word for word in run.words if not _is_covered(run, word, in_front)]
    if any(_stands_out(run, word, paper, behind) for word in uncovered):
        return uncovered
    if run.shading is None and any(_may_set_off(layer, run) for layer in behind):
        return uncovered
    return []


def _is_covered(run: TextRun, word: PlacedWord, in_front: Sequence[Layer]) -> bool:
    """Whether the word is covered at its estimated place, and also a little above and below it."""
    if not in_front:
        return False
    points = run.points_of(word)
    for direction in (0, -1, 1):
        covered = 0
        for point in points:
            clearness = 1.0
            for colour in filter(None, _paint_at(point, run, in_front, direction)):
                clearness *= 1 - colour[3] / 255
            covered += 255 * (1 - clearness) >= _OPAQUE
        if covered < _COVERED_SHARE * len(points):
            return False
    return True


def _stands_out(run: TextRun, word: PlacedWord, paper: Rgba, behind: Sequence[Layer]) -> bool:
    """Whether the word differs from its ground at its estimated place, or a little above or below it."""
    if run.colour is None:
        return True
    if run.shading is not None or not behind:
        return _differs(run, run.shading or paper)
    points = run.points_of(word)
    for direction in (0, -1, 1):
        legible = 0
        for point in points:
            ground: Rgba | None = paper
            for colour in _paint_at(point, run, behind, direction):
                ground = _painted_over(ground, colour)
            legible += _differs(run, ground)
        if legible >= _LEGIBLE_SHARE * len(points):
            return True
    return False


def _may_set_off(layer: Layer, run: TextRun) -> bool:
    """Whether a layer beside the run's estimated place would make the run legible, were it behind it."""
    points = [point for word in run.words for point in run.points_of(word)]
    is_rule = min(layer.bounds.width, layer.bounds.height) < run.words[0].box.height / 2
    if run.colour is None or is_rule or all(map(layer.holds, points)):
        return False
    if layer.fill is None:
        return _differs(run, None)
    colours = layer.fill.resize((8, 8)).tobytes()
    pixels = (tuple(colours[start : start + 4]) for start in range(0, len(colours), 4))
    return any(_differs(run, _painted_over((*run.colour[:3], 255), pixel)) for pixel in pixels)


def _paint_at(point: Point, run: TextRun, layers: Sequence[Layer], direction: int) -> list[Rgba | None]:
    """Return each layer's paint at a point of the run, after moving the run up or down by its likely error."""
    colours = []
    for layer in layers:
        error = _LIKELY_SHARE_OF_DRIFT * abs(layer.drift - run.drift)
        colours.append(layer.colour_at(Point(point.x, point.y + direction * error)))
    return colours


def _painted_over(ground: Rgba | None, colour: Rgba | None) -> Rgba | None:
    """Return the opaque colour that results; None if it is unknown."""
    if colour is None or ground is None:
        return colour if colour and colour[3] >= _OPAQUE else None
    opacity = colour[3] / 255
    channels = zip(colour[:3], ground[:3], strict=True)
    return (*(round(upper * opacity + lower * (1 - opacity)) for upper, lower in channels), 255)


def _differs(run: TextRun, ground: Rgba | None) -> bool:
    """Whether the text can be told from this ground. On an unknown one, it can unless it is transparent."""
    colour = run.colour
    assert colour is not None
    difference = 255
    if ground is not None:
        difference = max(abs(upper - lower) for upper, lower in zip(colour[:3], ground[:3], strict=True))
    is_large = run.words[0].box.height * hypot(run.to_page.c, run.to_page.d) >= _LARGE_TEXT
    return difference * colour[3] / 255 > (_SAME_COLOUR_IF_LARGE if is_large else _SAME_COLOUR)


def _is_inside(point: Point, outline: Sequence[Polygon]) -> bool:
    """Apply the even-odd rule, so that a polygon inside another is a hole."""
    crossings = 0
    for polygon in outline:
        for start, end in zip(polygon, (*polygon[1:], polygon[0]), strict=True):
            if (start.y > point.y) != (end.y > point.y):
                crossings += point.x < start.x + (end.x - start.x) * (point.y - start.y) / (end.y - start.y)
    return crossings % 2 == 1
