"""Paint the fill of a background or shape as a small image: a colour, a gradient, a pattern or a picture."""

import io
from math import cos, hypot, radians, sin

from PIL import Image

from designer.report.contrast import WHITE, mixed
from designer.report.images import MAX_PIXELS
from designer.report.office.cleaning.trees import Element, local_name
from designer.report.office.damage import DamagedTemplateError, library_parsing, whole_number
from designer.report.office.theme_colours import ThemeColours, opacity_of

FILLS = ("{*}noFill", "{*}solidFill", "{*}gradFill", "{*}pattFill", "{*}blipFill")
_FORMATS = ("PNG", "JPEG", "GIF", "BMP", "TIFF")
_LONGEST_SIDE = 256
_GRADIENT_SIDE = 48
_UNITS_A_DEGREE = 60_000
_WHOLE = 100_000
_FIRST_BACKGROUND_STYLE = 1001

Rgba = tuple[int, ...]


class FillPainter:
    """Turns a DrawingML fill into a small image.

    ``part`` is the part of the file that holds the fill. A fill of the theme has a placeholder for its colour, which
    ``given`` replaces.
    """

    def __init__(self, colours: ThemeColours, part: Element, given: str = WHITE) -> None:
        self._colours = colours
        self._part = part
        self._given = given

    def image(self, fill: Element) -> Image.Image | None:
        """Return an RGBA image to stretch over the shape; None for a picture that cannot be read, such as EMF."""
        match local_name(fill.tag):
            case "blipFill":
                return self._picture(fill)
            case "gradFill":
                return self._gradient(fill)
            case "pattFill":
                shades = [self._colours.rgb(colour, self._given) for colour in fill.findall("./*/*")] or [WHITE]
                return Image.new("RGBA", (1, 1), f"#{mixed(shades[0], shades[-1], 0.5)}")
        return Image.new("RGBA", (1, 1), self._rgba(fill[0]) if len(fill) else (0, 0, 0, 0))

    def _rgba(self, colour: Element) -> Rgba:
        return (*bytes.fromhex(self._colours.rgb(colour, self._given)), round(255 * opacity_of(colour)))

    def _gradient(self, fill: Element) -> Image.Image | None:
        stops = sorted(map(self._stop, fill.iter("{*}gs")))
        if not stops:
            return None
        image = Image.new("RGBA", (_GRADIENT_SIDE, _GRADIENT_SIDE))
        image.putdata([_gradient_colour_at(stops, position) for position in _gradient_positions(fill)])
        return image

    def _stop(self, stop: Element) -> tuple[float, Rgba]:
        if not len(stop):
            raise DamagedTemplateError("gs")
        return whole_number(stop.get("pos")) / _WHOLE, self._rgba(stop[0])

    def _picture(self, fill: Element) -> Image.Image | None:
        keys = []
        for blip in fill.iter("{*}blip"):
            keys += [key for name, key in blip.items() if name.endswith("}embed")]
        try:
            with library_parsing(Image.DecompressionBombError):
                data = self._part.rels[keys[0]].target_part.blob
                with Image.open(io.BytesIO(data), formats=_FORMATS) as file:
                    if file.width * file.height > MAX_PIXELS:
                        return None
                    file.draft("RGB", (_LONGEST_SIDE, _LONGEST_SIDE))
                    image = file.convert("RGBA")
            image = _cropped(image, fill.find("{*}srcRect"))
        except DamagedTemplateError:
            return None
        image.thumbnail((_LONGEST_SIDE, _LONGEST_SIDE))
        return self._with_effects(image, fill.find("{*}blip"))

    def _with_effects(self, image: Image.Image, blip: Element) -> Image.Image | None:
        """Apply a picture's transparency and two-colour recolouring.

        Return None if its brightness or colours are changed in another way, which we cannot reproduce.
        """
        for effect in blip.iterchildren("*"):
            alpha = image.getchannel("A")
            match local_name(effect.tag):
                case "alphaModFix":
                    opacity = whole_number(effect.get("amt", _WHOLE)) / _WHOLE
                    alpha = alpha.point([min(round(level * opacity), 255) for level in range(256)])
                case "duotone":
                    if len(effect) != 2:
                        raise DamagedTemplateError("duotone")
                    dark, light = (Image.new("RGBA", image.size, self._rgba(colour)) for colour in effect)
                    image = Image.composite(light, dark, image.convert("L"))
                case "lum" | "clrChange" | "biLevel" if len(effect) or effect.attrib:
                    return None
            image.putalpha(alpha)
        return image


def theme_fill(theme: Element, reference: Element) -> Element | None:
    """Return the fill of the theme that ``reference`` names by its number, if there is one.

    The theme's fills are numbered from 1, and its backgrounds from 1001.
    """
    number = whole_number(reference.get("idx", 0))
    is_background = number >= _FIRST_BACKGROUND_STYLE
    styles = theme.findall(f".//{{*}}{'bgFill' if is_background else 'fill'}StyleLst/*")
    index = number - (_FIRST_BACKGROUND_STYLE if is_background else 1)
    return styles[index] if 0 <= index < len(styles) else None


def _cropped(image: Image.Image, cuts: Element | None) -> Image.Image:
    if cuts is None:
        return image
    left, top, right, bottom = (max(whole_number(cuts.get(side, 0)) / _WHOLE, 0.0) for side in "ltrb")
    width, height = image.size
    box = (int(left * width), int(top * height), int((1 - right) * width), int((1 - bottom) * height))
    return image.crop(box) if box[0] < box[2] and box[1] < box[3] else image


def _gradient_positions(gradient: Element) -> list[float]:
    """Return how far along the gradient each pixel lies, from 0 to 1, row by row."""
    shares = [index / (_GRADIENT_SIDE - 1) for index in range(_GRADIENT_SIDE)]
    focus, line = gradient.find("./{*}path/{*}fillToRect"), gradient.find("{*}lin")
    if focus is not None:
        left, top, right, bottom = (whole_number(focus.get(side, 0)) / _WHOLE for side in "ltrb")
        centre_x, centre_y = (left + 1 - right) / 2, (top + 1 - bottom) / 2
        distances = [hypot(x - centre_x, y - centre_y) for y in shares for x in shares]
    else:
        angle = radians(90 if line is None else whole_number(line.get("ang", 0)) / _UNITS_A_DEGREE)
        distances = [x * cos(angle) + y * sin(angle) for y in shares for x in shares]
    nearest, farthest = min(distances), max(distances)
    return [(distance - nearest) / (farthest - nearest) for distance in distances]


def _gradient_colour_at(stops: list[tuple[float, Rgba]], position: float) -> Rgba:
    start, before = stops[0]
    for end, after in stops:
        if position <= end:
            share = (position - start) / (end - start) if end > start else 1.0
            return tuple(round(old + (new - old) * share) for old, new in zip(before, after, strict=True))
        start, before = end, after
    return before
