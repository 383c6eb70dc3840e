"""Remove what the file of a picture holds without showing it: its metadata, and the parts that are cropped off.

Office crops a picture only when it shows it, so a logo may be the corner of a whole screenshot. Such pixels are
blanked. The picture keeps its size, so that every place that shows it stays as it is.
"""

import io
import re
from functools import lru_cache
from math import ceil, floor
from typing import Any

from msgspec import Struct
from PIL import Image, ImageChops

from designer.report.office.cleaning.trees import Element, enclosing, local_name, named, remove
from designer.report.office.damage import DamagedTemplateError, library_parsing

_PNG, _JPEG = b"\x89PNG\r\n\x1a\n", b"\xff\xd8"
_OTHER_BITMAPS = (b"GIF8", b"II*\0", b"MM\0*", b"BM")
_PNG_CHUNKS = frozenset({b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"pHYs"})
_JPEG_NOTES = frozenset({*range(0xE0, 0xF0), 0xFE})
_PRINTED_JPEG_NOTES = (b"JFIF\0", b"ICC_PROFILE\0", b"Adobe")
_START_OF_SCAN, _END_OF_IMAGE = 0xDA, b"\xff\xd9"
_JPEG_BLEED = 16
"""JPEG blurs an edge by up to this many pixels."""
_SAVE_OPTIONS: dict[str, dict[str, Any]] = {
    "JPEG": {"quality": 95, "subsampling": "4:4:4"},
    "TIFF": {"compression": "tiff_lzw"},
}
_SVG = "{http://www.w3.org/2000/svg}"
_SVG_SHAPES = frozenset(
    {"svg", "g", "defs", "style", "use", "path", "rect", "circle", "ellipse", "line", "polyline", "polygon"}
    | {"linearGradient", "radialGradient", "stop", "clipPath", "mask"}
)
_SVG_NOTES = ("title", "desc", "metadata")


class Crop(Struct, frozen=True):
    """The shares of a picture's width and height that are cut off at each side."""

    left: float = 0.0
    top: float = 0.0
    right: float = 0.0
    bottom: float = 0.0


def crop_of(source: Element) -> Crop:
    """Return the crop of the picture that an element refers to, in DrawingML or in VML."""
    if local_name(source.tag) == "imagedata":
        cuts = [_share(source.get(f"crop{side}", "0"), 1) for side in ("left", "top", "right", "bottom")]
    elif (fill := enclosing(source, "blipFill")) is None:
        return Crop()
    else:
        cuts = _insets(fill.find("{*}srcRect"))
        # What is left may be stretched beyond the shape's edges, which then crop it further.
        insets = _insets(fill.find("{*}stretch/{*}fillRect"))
        kept = [1 - cuts[axis] - cuts[axis + 2] for axis in (0, 1)]
        stretched = [1 - insets[axis] - insets[axis + 2] for axis in (0, 1)]
        for side, inset in enumerate(insets):
            if inset < 0 < stretched[side % 2]:
                cuts[side] -= inset / stretched[side % 2] * kept[side % 2]
    return Crop(*(min(max(cut, 0.0), 1.0) for cut in cuts))


@lru_cache(maxsize=16)  # a template is opened several times for one document
def clean_picture(data: bytes, crops: frozenset[Crop]) -> bytes:
    """Return the picture with only what these crops show. Raises ``DamagedTemplateError``.

    A metafile (EMF or WMF) cannot be cropped here, and only loses its description.
    """
    is_cropped = Crop() not in crops
    if data.startswith(_OTHER_BITMAPS) or (is_cropped and data.startswith((_PNG, _JPEG))):
        data = _redrawn(data, crops)
    if data.startswith(_PNG):
        return _plain_png(data)
    if data.startswith(_JPEG):
        return _plain_jpeg(data)
    if data[40:44] == b" EMF":
        length, start = (int.from_bytes(data[at : at + 4], "little") for at in (60, 64))
        description = data[start : start + 2 * length]
        return data[:start] + bytes(len(description)) + data[start + len(description) :]
    return data


def is_plain_svg(svg: Element) -> bool:
    """Whether an SVG picture has only shapes, and no text or bitmap that it might hide."""
    names = {local_name(element.tag) for element in svg.iter(f"{_SVG}*")}
    return names <= _SVG_SHAPES | set(_SVG_NOTES)


def reduce_svg(svg: Element) -> None:
    """Remove an SVG picture's descriptions, its editor's data and the names of its layers."""
    remove(named(svg, *_SVG_NOTES))
    remove(node for node in svg.iter() if not str(node.tag).startswith(_SVG))
    values = " ".join(svg.xpath(".//@* | .//text()"))
    for element in svg.iter():
        for name, value in element.items():
            is_editors = name.startswith(("{", "data-", "aria-")) and local_name(name) != "href"
            if is_editors or (name == "id" and f"#{value}" not in values):
                del element.attrib[name]


def _insets(rectangle: Element | None) -> list[float]:
    """Return the shares by which a DrawingML rectangle is inset at the left, top, right and bottom."""
    return [0.0 if rectangle is None else _share(rectangle.get(side, "0"), 100_000) for side in "ltrb"]


def _share(value: str, whole: int) -> float:
    """Read a share, which is a number of which ``whole`` is all, a percentage, or 65,536ths in VML, as in "100f"."""
    number = re.fullmatch(r"\s*(-?\d*\.?\d+)([f%]?)\s*", value)
    if number is None:
        raise DamagedTemplateError(value)
    return float(number[1]) / {"": whole, "%": 100, "f": 65_536}[number[2]]


def _redrawn(data: bytes, crops: frozenset[Crop]) -> bytes:
    """Write a bitmap's first frame anew, in the same format, and white where no crop shows it."""
    with library_parsing(Image.DecompressionBombError), Image.open(io.BytesIO(data)) as file:
        kind = "JPEG" if data.startswith(_JPEG) else file.format
        image = file.convert("RGBA" if file.has_transparency_data else "RGB")
        profile = file.info.get("icc_profile") if file.mode == image.mode else None

    # A PNG or JPEG that was cleaned before stays as it is, so that it does not lose quality each time.
    if data.startswith((_PNG, _JPEG)):
        bleed = _JPEG_BLEED if kind == "JPEG" else 0
        if ImageChops.difference(image, _blanked(image, crops, bleed)).getbbox(alpha_only=False) is None:
            return data
    options = _SAVE_OPTIONS.get(str(kind), {})
    _blanked(image, crops, 0).save(target := io.BytesIO(), kind, icc_profile=profile, **options)
    return target.getvalue()


def _blanked(image: Image.Image, crops: frozenset[Crop], margin: int) -> Image.Image:
    """Copy what the crops show, and a margin in pixels around that, to a blank picture."""
    blank = Image.new(image.mode, image.size, (255, 255, 255, 0)[: len(image.mode)])
    width, height = image.size
    pieces = []
    for crop in crops:
        left, top = floor(crop.left * width) - margin, floor(crop.top * height) - margin
        right, bottom = ceil((1 - crop.right) * width) + margin, ceil((1 - crop.bottom) * height) + margin
        if left < right and top < bottom:
            pieces.append((image.crop((left, top, right, bottom)), left, top))
    # Each piece's edge is repeated by a pixel, since a viewer blends it with its neighbour.
    for across, down in ((0, 0),) if margin else ((-1, 0), (1, 0), (0, -1), (0, 1), (0, 0)):
        for piece, left, top in pieces:
            blank.paste(piece, (left + across, top + down))
    return blank


def _plain_png(data: bytes) -> bytes:
    """Keep the chunks that affect the pixels. Each has its length, its name, its data and a checksum."""
    kept, start = [_PNG], len(_PNG)
    while start < len(data):
        end = start + 12 + int.from_bytes(data[start : start + 4])
        name = data[start + 4 : start + 8]
        if name in _PNG_CHUNKS:
            kept.append(data[start:end])
        start = len(data) if name == b"IEND" else end
    return b"".join(kept)


def _plain_jpeg(data: bytes) -> bytes:
    """Keep the segments that affect the pixels. Each has 0xFF, its kind, its length and its data."""
    kept, start = [_JPEG], len(_JPEG)
    while start + 4 <= len(data) and data[start] == 0xFF and data[start + 1] != _START_OF_SCAN:
        if data[start + 1] == 0xFF:  # padding
            start += 1
            continue
        end = start + 2 + int.from_bytes(data[start + 2 : start + 4])
        if data[start + 1] not in _JPEG_NOTES or data.startswith(_PRINTED_JPEG_NOTES, start + 4):
            kept.append(data[start:end])
        start = end
    scans, end_mark, _appended = data[start:].partition(_END_OF_IMAGE)
    return b"".join((*kept, scans, end_mark))
