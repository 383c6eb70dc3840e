"""The captioned frames of a film as images, for GIF and MP4."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, islice
from math import ceil, floor

from PIL import Image

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Palette
from designer.drawing.graphics.scene import Scene
from designer.film.beat import Cue
from designer.film.playable import Playable
from designer.report.animation.changes import changed_areas, cropped
from designer.report.picture import images

Patch = tuple[Image.Image, tuple[int, int]]
"""An image, and the position of its top left corner in the frame."""

_MARGIN = 12.0
_WIDEST_GLYPH = 32.0
_BATCH = 64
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

    def patches(self, cues: Iterable[Cue]) -> Iterator[list[Patch]]:
        """For each cue, the RGB images to paste over the frame before; for the first, the whole frame.

        Positions and sizes are even, and within the frame.
        """
        changes = self._changes(cues)
        while batch := list(islice(changes, _BATCH)):
            drawn = self._draw(list(chain.from_iterable(batch)))
            for of_frame in batch:
                yield list(islice(drawn, len(of_frame)))

    def _draw(self, changes: Sequence[tuple[Scene, Rect]]) -> Iterator[Patch]:
        """Draw each area with a strip to its left, and cut that off again.

        PDFium places a glyph that begins left of the image a part of a pixel aside, which would show as a seam.
        """
        strip_px = ceil(_WIDEST_GLYPH * self._scale)
        strip = strip_px / self._scale
        pages = [(scene, Rect(area.x - strip, area.y, area.width + strip, area.height)) for scene, area in changes]
        for image, (_, area) in zip(images(pages, self._palette, self._scale), changes, strict=True):
            left, top = self._pixels(area.x, area.y)
            yield image.crop((strip_px, 0, image.width, image.height)), (round(left), round(top))

    def _changes(self, cues: Iterable[Cue]) -> Iterator[list[tuple[Scene, Rect]]]:
        """For each cue, the areas that differ from the frame before, each with the marks in it."""
        before: Scene | None = None
        for cue in cues:
            scene = self._film.captioned(cue)
            areas = [self.view] if before is None else changed_areas(before, scene)
            before = scene
            yield [(cropped(scene, area), area) for area in map(self._aligned, areas) if area is not None]

    def _pixels(self, x: float, y: float) -> tuple[float, float]:
        return (x - self.view.x) * self._scale, (y - self.view.y) * self._scale

    def _aligned(self, area: Rect) -> Rect | None:
        """Round an area outwards to even pixels, because a video has one colour for two by two of them.

        What lies outside the frame is cut off; None if that is all of it.
        """
        left, top = (max(2 * floor(value / 2), 0) for value in self._pixels(area.x, area.y))
        right, bottom = (2 * ceil(value / 2) for value in self._pixels(area.right, area.bottom))
        width = min(right, self.size[0]) - left
        height = min(bottom, self.size[1]) - top
        if width <= 0 or height <= 0:
            return None
        scale = self._scale
        return Rect(self.view.x + left / scale, self.view.y + top / scale, width / scale, height / scale)
