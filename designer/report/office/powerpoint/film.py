"""A slide's film as an animated GIF.

The image reaches a little beyond the box of its part, because the lines at the edge of a scene do.
"""

from collections.abc import Callable

from msgspec import Struct

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Palette
from designer.report.animation.gif import gif_of_samples
from designer.report.animation.raster import Raster
from designer.report.animation.sampling import TimedCue, samples
from designer.report.slides.deck import SlideFilm

_MARGIN = 2.0
_FILM_PIXELS = 2.0
"""Pixels for each point of the slide. Two fill a Full HD screen."""
_FRAMES_PER_SECOND = 5
_MOST_FRAMES = 200
"""Limits the time of the export and the size of the file: a longer film gets fewer frames a second."""
_POSTER_S = 2.0


class SlideImage(Struct, frozen=True):
    """An image file, and where it stands on the slide."""

    data: bytes
    box: Rect


def film_image(part: SlideFilm, palette: Palette, progress: Callable[[float], None]) -> SlideImage:
    """Render the film as an animated GIF. It begins with the poster, because print shows only the first frame."""
    limit = round(_FILM_PIXELS * part.box.width), round(_FILM_PIXELS * part.box.height)
    raster = Raster(part.film, palette, limit, margin=_MARGIN)
    played = samples(part.film, _FRAMES_PER_SECOND, most=_MOST_FRAMES)
    delayed = [TimedCue(sample.cue, _POSTER_S + sample.start_s, _POSTER_S + sample.end_s) for sample in played]
    data = gif_of_samples(raster, [TimedCue(part.poster, 0.0, _POSTER_S), *delayed], palette, progress)
    return SlideImage(data, _on_slide(raster.view, part.film.captioned_bounds, part.box))


def _on_slide(view: Rect, bounds: Rect, box: Rect) -> Rect:
    """Return where a view of a scene stands, if the scene's ``bounds`` fill ``box``."""
    scale = box.width / bounds.width
    left, top = box.x + (view.x - bounds.x) * scale, box.y + (view.y - bounds.y) * scale
    return Rect(left, top, view.width * scale, view.height * scale)
