"""A film as a looping GIF: one palette for all frames, and only the pixels that change."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import cast

from PIL import GifImagePlugin, Image, ImageChops

from designer.drawing.graphics.ink import Palette, Role
from designer.film.playable import Playable
from designer.report.animation.raster import Raster
from designer.report.animation.sampling import TimedCue, samples

_Colour = tuple[int, int, int]

_LIMIT = (1100, 900)
_PER_SECOND = 10
_MOST_FRAMES = 900
_PALETTE_FRAMES = 8
_FLAT_COLOURS = 48
_TRANSPARENT = 255
_KEEP_FRAME = 1
"""The disposal method that leaves a frame in place under the next."""
_SHORTEST_CS = 2
"""Browsers stretch a shorter delay to a tenth of a second."""


def gif(
    film: Playable,
    palette: Palette,
    *,
    progress: Callable[[float], None],
    limit: tuple[int, int] = _LIMIT,
    per_second: float = _PER_SECOND,
) -> bytes:
    """Return the GIF, at most ``limit`` pixels wide and high."""
    progress(0.0)
    return gif_of_samples(Raster(film, palette, limit), samples(film, per_second, most=_MOST_FRAMES), palette, progress)


def gif_of_samples(
    raster: Raster, shown: Sequence[TimedCue], palette: Palette, progress: Callable[[float], None]
) -> bytes:
    """Return a GIF of these cues, in this order. Each is shown until its ``end_s``."""
    typical = shown[:: max(1, len(shown) // _PALETTE_FRAMES)]
    colours = _colours(palette, raster.frames(sample.cue for sample in typical))
    first = Image.new("P", raster.size)
    first.putpalette(bytes(chain.from_iterable(colours)).ljust(3 * 256, b"\0"))
    header, _ = GifImagePlugin.getheader(first, info={"loop": 0, "optimize": False})
    parts = list(header)
    before, elapsed_cs = None, 0
    for frame, end_s in _distinct(_indexed(raster, shown, colours, progress)):
        delay_cs = max(round(100 * end_s) - elapsed_cs, _SHORTEST_CS)
        patch, corner = (frame, (0, 0)) if before is None else _patch(before, frame)
        parts += GifImagePlugin.getdata(
            patch, corner, duration=10 * delay_cs, transparency=_TRANSPARENT, disposal=_KEEP_FRAME
        )
        before, elapsed_cs = frame, elapsed_cs + delay_cs
    return b"".join((*parts, b";"))


def _colours(palette: Palette, frames: Iterable[Image.Image]) -> list[_Colour]:
    """Choose up to 255 colours: the theme's, those of large dimmed areas, and blends for the edges."""
    counts: dict[_Colour, int] = {}
    for frame in frames:
        for count, colour in cast("list[tuple[int, _Colour]]", frame.getcolors(frame.width * frame.height)):
            counts[colour] = counts.get(colour, 0) + count
    frequent = sorted(counts, key=lambda colour: (-counts[colour], colour))
    strip = Image.frombytes("RGB", (len(frequent), 1), bytes(chain.from_iterable(frequent)))
    blends = strip.quantize(_TRANSPARENT - _FLAT_COLOURS - len(Role)).getpalette() or []
    chosen: dict[_Colour, _Colour] = {}
    for colour in chain(
        _triples(chain.from_iterable(bytes.fromhex(palette[role]) for role in Role)),
        frequent[:_FLAT_COLOURS],
        _triples(blends),
    ):
        chosen.setdefault(_cell(colour), colour)
    return list(chosen.values())[:_TRANSPARENT]


def _triples(values: Iterable[int]) -> Iterator[_Colour]:
    channel = iter(values)
    return zip(channel, channel, channel, strict=True)


def _cell(colour: _Colour) -> _Colour:
    """Pillow matches colours by their upper six bits, and would otherwise take white for the canvas colour."""
    return colour[0] & 0xFC, colour[1] & 0xFC, colour[2] & 0xFC


def _indexed(
    raster: Raster, shown: Sequence[TimedCue], colours: list[_Colour], progress: Callable[[float], None]
) -> Iterator[tuple[Image.Image, float]]:
    """Yield each frame as a greyscale image of palette indices, with the time at which it ends."""
    lookup = Image.new("P", (1, 1))
    lookup.putpalette(bytes(chain.from_iterable(map(_cell, colours))))
    before, indices = None, b""
    for number, image in enumerate(raster.frames(sample.cue for sample in shown)):
        progress(number / len(shown))
        if image is not before:
            indices = image.quantize(palette=lookup, dither=Image.Dither.NONE).tobytes()
        before = image
        yield Image.frombytes("L", image.size, indices), shown[number].end_s


def _distinct(frames: Iterator[tuple[Image.Image, float]]) -> Iterator[tuple[Image.Image, float]]:
    """Merge consecutive equal frames."""
    held, held_end_s = next(frames)
    for frame, end_s in frames:
        if frame != held:
            yield held, held_end_s
        held, held_end_s = frame, end_s
    yield held, held_end_s


def _patch(before: Image.Image, after: Image.Image) -> tuple[Image.Image, tuple[int, int]]:
    """Return the changed rectangle, transparent where it is unchanged, and its position."""
    difference = ImageChops.difference(before, after)
    box = difference.getbbox()
    assert box is not None
    patch = after.crop(box)
    patch.paste(_TRANSPARENT, mask=difference.crop(box).point([255] + [0] * 255))
    return patch, box[:2]
