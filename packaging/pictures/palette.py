"""Makes a picture of the window small, by reducing it to a palette."""

from collections import Counter

from PIL import Image

_EXACT_COLOURS = 64


def with_palette(image: Image.Image) -> Image.Image:
    """Reduce to 256 colours: the commonest stay exact, so that flat areas get no tint; the others cover the rest."""
    colours = Counter(zip(*(band.tobytes() for band in image.split()), strict=True))
    exact = [colour for colour, _ in colours.most_common(_EXACT_COLOURS)]
    rest = image.quantize(256 - _EXACT_COLOURS, Image.Quantize.MAXCOVERAGE)
    places = {colour: 256 - _EXACT_COLOURS + place for place, colour in enumerate(exact)}
    pixels = zip(*(band.tobytes() for band in image.split()), strict=True)
    result = Image.frombytes("P", image.size, bytes(map(places.get, pixels, rest.tobytes())))  # type: ignore[arg-type]  # get has a default
    covering = bytes(rest.getpalette() or ()).ljust(768, b"\0")[: 3 * (256 - _EXACT_COLOURS)]
    result.putpalette(covering + b"".join(map(bytes, exact)))
    return result
