"""A film as a looping GIF: one palette for all frames, and only the pixels that change."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from itertools import chain
from typing import cast

from PIL import GifImagePlugin, Image, ImageChops

from designer.drawing.graphics.ink import Palette, Role
from designer.film.playable import Playable
from designer.report.animation.raster import Patch, Raster
from designer.report.animation.sampling import TimedCue, samples

_Colour = tuple[int, int, int]

_LIMIT = (1100, 900)
_PER_SECOND = 10
_MOST_FRAMES = 900
_PALETTE_FRAMES = 8
_FLAT_COLOURS = 48
_USUAL_COLOURS = 16_000
"""Few frames have more. Pillow counts much faster if it need not make room for a colour in each pixel."""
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
    colours = _colours(palette, chain.from_iterable(raster.patches(sample.cue for sample in typical)))
    first = Image.new("P", raster.size)
    first.putpalette(bytes(chain.from_iterable(colours)).ljust(3 * 256, b"\0"))
    header, _ = GifImagePlugin.getheader(first, info={"loop": 0, "optimize": False})
    parts = list(header)
    elapsed_cs = 0
    for (patch, corner), end_s in _distinct_frames(raster, shown, colours, progress):
        delay_cs = max(round(100 * end_s) - elapsed_cs, _SHORTEST_CS)
        parts += GifImagePlugin.getdata(
            patch, corner, duration=10 * delay_cs, transparency=_TRANSPARENT, disposal=_KEEP_FRAME
        )
        elapsed_cs += delay_cs
    return b"".join((*parts, b";"))


def _colours(palette: Palette, patches: Iterable[Patch]) -> list[_Colour]:
    """Choose up to 255 colours: the theme's, those of large dimmed areas, and blends for the edges."""
    counts: dict[_Colour, int] = {}
    for image, _ in patches:
        found = image.getcolors(_USUAL_COLOURS) or image.getcolors(image.width * image.height)
        for count, colour in cast("list[tuple[int, _Colour]]", found):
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


def _distinct_frames(
    raster: Raster, shown: Sequence[TimedCue], colours: list[_Colour], progress: Callable[[float], None]
) -> Iterator[tuple[Patch, float]]:
    """Yield what each frame changes, with the time at which it ends. One that changes nothing prolongs the last."""
    screen = _Screen(raster.size, colours)
    held: Patch | None = None
    for number, patches in enumerate(raster.patches(sample.cue for sample in shown)):
        progress(number / len(shown))
        change = screen.show(patches)
        if change is None:
            continue
        if held is not None:
            yield held, shown[number - 1].end_s
        held = change
    assert held is not None
    yield held, shown[-1].end_s


class _Screen:
    """What the GIF shows so far, as a greyscale image of palette indices."""

    def __init__(self, size: tuple[int, int], colours: list[_Colour]) -> None:
        self._indices = Image.new("L", size, _TRANSPARENT)
        self._lookup = Image.new("P", (1, 1))
        self._lookup.putpalette(bytes(chain.from_iterable(map(_cell, colours))))

    def show(self, patches: Iterable[Patch]) -> Patch | None:
        """Paste the patches, and return the changed rectangle, transparent where it is unchanged."""
        change = Image.new("L", self._indices.size, _TRANSPARENT)
        boxes = []
        for image, (left, top) in patches:
            quantized = image.quantize(palette=self._lookup, dither=Image.Dither.NONE)
            after = Image.frombytes("L", image.size, quantized.tobytes())
            before = self._indices.crop((left, top, left + image.width, top + image.height))
            difference = ImageChops.difference(before, after)
            if box := difference.getbbox():
                boxes.append((left + box[0], top + box[1], left + box[2], top + box[3]))
                change.paste(after, (left, top), mask=difference.point([0] + [255] * 255, "1"))
                self._indices.paste(after, (left, top))
        if not boxes:
            return None
        lefts, tops, rights, bottoms = zip(*boxes, strict=True)
        corner = min(lefts), min(tops)
        return change.crop((*corner, max(rights), max(bottoms))), corner
