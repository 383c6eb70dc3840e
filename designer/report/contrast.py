"""Whether text can be read on what lies behind it, and the nearest colour in which it can.

The measure is the contrast ratio of WCAG 2. A *ground* is a colour behind a text; on a gradient or a picture, there
are several. Colours are ``RRGGBB``.
"""

from collections.abc import Collection

TEXT_CONTRAST = 4.5
"""WCAG 2's minimum contrast ratio for normal text."""
WHITE, BLACK = "FFFFFF", "000000"
_STEPS = 50
_NEARLY_THE_SAME = 2.0
_MOST_CHROMA_OF_GREY = 24


def contrast(first: str, second: str) -> float:
    """Return the contrast ratio of two colours, from 1 to 21."""
    darker, lighter = sorted((luminance(first), luminance(second)))
    return (lighter + 0.05) / (darker + 0.05)


def least_contrast(colour: str, grounds: Collection[str]) -> float:
    return min(contrast(colour, ground) for ground in grounds)


def is_legible(colour: str, grounds: Collection[str]) -> bool:
    return least_contrast(colour, grounds) >= TEXT_CONTRAST


def plainest_on(grounds: Collection[str]) -> str:
    """Return black or white, whichever is read better. On a single ground, that one is always legible."""
    return max((BLACK, WHITE), key=lambda colour: least_contrast(colour, grounds))


def legible(colour: str, grounds: Collection[str] = (WHITE,)) -> str:
    """Darken or lighten a colour, keeping its hue, until text in it can be read on all the grounds."""
    plainest = plainest_on(grounds)
    for step in range(_STEPS):
        shade = mixed(plainest, colour, step / _STEPS)
        if is_legible(shade, grounds):
            return shade
    return plainest


def mended(colour: str, grounds: Collection[str]) -> str:
    """Return a legible colour to use instead of a firm's illegible one.

    A colour that is nearly white or black becomes whichever of the two reads better, since its nearest legible shade
    would be a dull grey. Any other colour keeps its hue.
    """
    channels = bytes.fromhex(colour)
    is_grey = max(channels) - min(channels) <= _MOST_CHROMA_OF_GREY
    is_extreme = min(contrast(colour, WHITE), contrast(colour, BLACK)) < _NEARLY_THE_SAME
    return plainest_on(grounds) if is_grey and is_extreme else legible(colour, grounds)


def mixed(over: str, under: str, opacity: float) -> str:
    """Return what is seen of a translucent colour over another."""
    pairs = zip(bytes.fromhex(over), bytes.fromhex(under), strict=True)
    return bytes(round(upper * opacity + lower * (1 - opacity)) for upper, lower in pairs).hex().upper()


def luminance(colour: str) -> float:
    """Return the relative luminance, from 0 for black to 1 for white."""
    red, green, blue = map(_linear, bytes.fromhex(colour))
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def _linear(channel: int) -> float:
    """Undo the gamma of an sRGB channel from 0 to 255."""
    share = channel / 255
    if share <= 0.04045:
        return share / 12.92
    return float(((share + 0.055) / 1.055) ** 2.4)
