"""What lies behind the text of a slide: its layout, painted as a small image.

The background alone says too little, since a firm's dark slide is often a white one under a picture or a rectangle. So
the background is painted, then the master's artwork, then the layout's. Where a picture cannot be read, the image is
left transparent, and the master's own text colour is trusted to suit it.
"""

from math import ceil, floor

from PIL import Image, ImageChops, ImageDraw
from pptx.exc import PythonPptxError
from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.oxml import parse_xml

from designer.drawing.graphics.geometry import Point, Rect, scaling
from designer.report.contrast import WHITE, luminance
from designer.report.office.damage import library_parsing
from designer.report.office.powerpoint.markup import Element, Scale
from designer.report.office.theme_colours import ThemeColours
from designer.report.office.visibility.fills import FILLS, FillPainter, theme_fill
from designer.report.office.visibility.outlines import Artwork, Polygon, artwork_in
from designer.report.slides.deck import SLIDE

_POINTS_A_PIXEL = 4.0
_STRAY_SHARE = 0.02
"""The share of a box's darkest pixels, and of its lightest, that is ignored: a rule, or the corner of a logo."""
_UNKNOWN = (0, 0, 0, 0)


class Backdrop:
    """A small image of a slide layout, which gives the colours behind any box on the slide.

    Boxes are in the deck's points, in which the slide is ``width`` wide.
    """

    def __init__(self, layout: Element, colours: ThemeColours, scale: Scale, width: float) -> None:
        self._colours = colours
        self._theme = layout.slide_master.part.part_related_by(RELATIONSHIP_TYPE.THEME)
        self.box = Rect(0, 0, width, SLIDE.height)
        size = (ceil(width / _POINTS_A_PIXEL), ceil(SLIDE.height / _POINTS_A_PIXEL))
        self.image = Image.new("RGBA", size, f"#{WHITE}")
        self._paint_background(layout)
        shows_master = layout.element.get("showMasterSp", "1") in {"1", "true"}
        to_pixels = scaling(scale.points(1) / _POINTS_A_PIXEL)
        for page in (layout.slide_master, layout) if shows_master else (layout,):
            with library_parsing(PythonPptxError):
                shapes = page.shapes.element
            for artwork in artwork_in(shapes, to_pixels):
                self._paint_artwork(artwork, page.part)

    def grounds(self, box: Rect, assumed: str, stray_share: float = _STRAY_SHARE) -> tuple[str, str, str]:
        """Return the darkest, the median and the lightest colour in the box.

        A picture that could not be read counts as the colour ``assumed``.
        """
        seen = self.image.crop(self._pixels(box))
        known = Image.alpha_composite(Image.new("RGBA", seen.size, f"#{assumed}"), seen).convert("RGB")
        data = known.tobytes().hex().upper()
        pixels = [data[start : start + 6] for start in range(0, len(data), 6)]
        brightness = {colour: (luminance(colour), colour) for colour in set(pixels)}
        pixels.sort(key=brightness.__getitem__)
        strays = int(len(pixels) * stray_share)
        return pixels[strays], pixels[len(pixels) // 2], pixels[-1 - strays]

    def _pixels(self, box: Rect) -> tuple[int, int, int, int]:
        """Return the pixels that lie wholly in the box and on the slide, but at least one."""
        width, height = self.image.size
        left = min(max(ceil(box.x / _POINTS_A_PIXEL), 0), width - 1)
        top = min(max(ceil(box.y / _POINTS_A_PIXEL), 0), height - 1)
        right = min(max(floor(box.right / _POINTS_A_PIXEL), left + 1), width)
        bottom = min(max(floor(box.bottom / _POINTS_A_PIXEL), top + 1), height)
        return left, top, right, bottom

    def _paint_background(self, layout: Element) -> None:
        width, height = self.image.size
        whole_slide = ((Point(0, 0), Point(width, 0), Point(width, height), Point(0, height)),)
        for page in (layout, layout.slide_master):
            for fill in page.element.xpath("./p:cSld/p:bg/p:bgPr/*[contains(local-name(), 'Fill')]"):
                self._paint(FillPainter(self._colours, page.part).image(fill), whole_slide)
                return
            for reference in page.element.xpath("./p:cSld/p:bg/p:bgRef"):
                self._paint_from_theme(reference, whole_slide)
                return
        self.image.paste(f"#{self._colours.slot_rgb('bg1')}", (0, 0, width, height))

    def _paint_artwork(self, artwork: Artwork, part: Element) -> None:
        shape = artwork.holders[0]
        if not artwork.polygons or shape.get("useBgFill") in {"1", "true"}:
            return
        has_fill_of_group = shape.find("./{*}spPr/{*}grpFill") is not None
        fills = shape.findall("{*}blipFill")
        for holder in artwork.holders if has_fill_of_group else (shape,):
            for properties in holder.iterchildren("{*}spPr", "{*}grpSpPr"):
                fills += properties.iterchildren(*FILLS)
        if fills:
            self._paint(FillPainter(self._colours, part).image(fills[0]), artwork.polygons)
        elif (reference := shape.find("./{*}style/{*}fillRef")) is not None:
            self._paint_from_theme(reference, artwork.polygons)

    def _paint_from_theme(self, reference: Element, polygons: tuple[Polygon, ...]) -> None:
        style = theme_fill(parse_xml(self._theme.blob), reference)
        if style is not None:
            placeholder_rgb = self._colours.rgb(reference[0]) if len(reference) else WHITE
            self._paint(FillPainter(self._colours, self._theme, placeholder_rgb).image(style), polygons)

    def _paint(self, fill: Image.Image | None, polygons: tuple[Polygon, ...]) -> None:
        """Stretch the fill over the polygons' box, and show it inside them."""
        mask = Image.new("L", self.image.size)
        for polygon in polygons:
            ImageDraw.Draw(mask).polygon(polygon, fill=255)
        if fill is None:
            self.image.paste(_UNKNOWN, mask=mask)
            return
        xs, ys = zip(*(corner for polygon in polygons for corner in polygon), strict=True)
        # A pixel more on each side, since the mask includes the polygons' edges.
        left, top = min(xs) - 1, min(ys) - 1
        across, down = fill.width / (max(xs) + 1 - left), fill.height / (max(ys) + 1 - top)
        layer = fill.transform(mask.size, Image.Transform.AFFINE, (across, 0, -left * across, 0, down, -top * down))
        layer.putalpha(ImageChops.multiply(layer.getchannel("A"), mask))
        self.image.alpha_composite(layer)
