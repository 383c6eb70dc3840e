"""The captioned frames of a film as images, for GIF and MP4."""

from collections.abc import Iterable, Iterator
from itertools import islice
from math import ceil, floor

from PIL import Image

from designer.drawing.graphics.geometry import Rect, around
from designer.drawing.graphics.ink import Palette
from designer.drawing.graphics.scene import Scene
from designer.film.beat import Cue
from designer.film.playable import Playable
from designer.report.picture import images

Patch = tuple[Image.Image, tuple[int, int]]
"""An RGB image, and the position of its top left corner in the frame."""

_MARGIN = 12.0
_BLEED = 6.0
"""Points by which antialiasing, accents and mitres may reach beyond the bounds of an item."""
_WIDEST_GLYPH = 32.0
_BATCH = 8
"""Frames that are drawn together, which saves embedding the fonts for each."""
_MAX_SCALE = 2.0


class Raster:
    """Draws frames that fit into ``limit`` pixels. Width and height are even, as video encoders require.

    A frame shows ``view``: the film's bounds and a ``margin``, in the points of its scenes.
    """

    def __init__(self, film: Playable, palette: Palette, limit: tuple[int, int], margin: float = _MARGIN) -> None:
        self._film, self._palette = film, palette
        self.view = film.captioned_bounds.grown(margin).whole()
        self._scale = min(limit[0] / self.view.width, limit[1] / self.view.height, _MAX_SCALE)
        width, height = (2 * ceil(round(side * self._scale) / 2) for side in (self.view.width, self.view.height))
        self.size = width, height

    def frames(self, cues: Iterable[Cue]) -> Iterator[Image.Image]:
        """Yield an RGB image for each cue; an unchanged frame is the same object as the one before it."""
        image = Image.new("RGB", self.size)
        for patch in self.patches(cues):
            if patch is not None:
                image = image.copy()
                image.paste(*patch)
            yield image

    def patches(self, cues: Iterable[Cue]) -> Iterator[Patch | None]:
        """For each cue, what to paste over the frame before, if anything. Position and size are even."""
        changes = self._changes(cues)
        while batch := list(islice(changes, _BATCH)):
            drawn = self._draw([change for change in batch if change])
            for change in batch:
                if change is None:
                    yield None
                else:
                    left, top = self._pixels(change[1].x, change[1].y)
                    yield next(drawn), (round(left), round(top))

    def _draw(self, changes: Iterable[tuple[Scene, Rect]]) -> Iterator[Image.Image]:
        """Draw each area with a strip to its left, and cut that off again.

        PDFium places a glyph that begins left of the image a part of a pixel aside, which would show as a seam.
        """
        strip_px = ceil(_WIDEST_GLYPH * self._scale)
        strip = strip_px / self._scale
        pages = [(scene, Rect(area.x - strip, area.y, area.width + strip, area.height)) for scene, area in changes]
        for image in images(pages, self._palette, self._scale):
            yield image.crop((strip_px, 0, image.width, image.height))

    def _changes(self, cues: Iterable[Cue]) -> Iterator[tuple[Scene, Rect] | None]:
        """For each cue, the area that differs from the frame before, and the items in it."""
        before: Scene | None = None
        for cue in cues:
            scene = self._film.captioned(cue)
            area = self._aligned(self.view.grown(_BLEED) if before is None else _difference(before, scene))
            before = scene
            if area is None:
                yield None
            else:
                yield Scene(tuple(item for item in scene.items if item.bounds.overlaps(area, _BLEED))), area

    def _pixels(self, x: float, y: float) -> tuple[float, float]:
        return (x - self.view.x) * self._scale, (y - self.view.y) * self._scale

    def _aligned(self, area: Rect | None) -> Rect | None:
        """Round an area outwards to even pixels, because a video has one colour for two by two of them."""
        if area is None:
            return None
        left, top = (2 * floor(value / 2) / self._scale for value in self._pixels(area.x, area.y))
        right, bottom = (2 * ceil(value / 2) / self._scale for value in self._pixels(area.right, area.bottom))
        return Rect(self.view.x + left, self.view.y + top, right - left, bottom - top)


def _difference(before: Scene, after: Scene) -> Rect | None:
    """Return the area in which two scenes can look different."""
    old, new = before.by_key, after.by_key
    if [key for key in old if key in new] != [key for key in new if key in old]:
        return before.bounds.united(after.bounds).grown(_BLEED)
    same = {key for key, item in new.items() if key in old and old[key].marks == item.marks}
    changed = [item.bounds for item in (*before.items, *after.items) if item.key not in same]
    return around(changed).grown(_BLEED) if changed else None
