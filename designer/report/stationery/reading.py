"""Copy the appearance of a PDF's pages, and nothing else, with pypdf.

Merging pages would bring along their comments, scripts and attached files. So each page becomes a *form XObject*: its
drawing instructions, with the fonts and pictures that these name. Of every dictionary on the way, only the
``APPEARANCE_KEYS`` are copied. A picture that only another page shows stays behind too.
"""

import io
import logging
import re
import zlib
from typing import Any

from PIL.Image import DecompressionBombError
from pypdf import PageObject, PdfReader
from pypdf.errors import DependencyError, PyPdfError
from pypdf.generic import ArrayObject, DictionaryObject, IndirectObject, NameObject, StreamObject

from designer.base.texts import Message
from designer.report.images import MAX_PIXELS
from designer.report.stationery import refusals
from designer.report.stationery.appearance_keys import APPEARANCE_KEYS, KEYS_OF_NAME_TABLES, RESOURCE_KINDS
from designer.report.stationery.firm_page import FirmPage, PdfObject, PdfValue
from designer.report.stationery.streams import JPEG, checked_size, filters_of, packed_data, without_metadata

_MOST_INSTRUCTION_BYTES = 16 << 20
_MOST_UNPACKED_BYTES = 400 << 20
_MOST_VALUES = 300_000
_LEAST_PAGE, _MOST_PAGE = 72, 14_400
"""The range of a page's width and height, in points."""
_DAMAGE = (
    *(PyPdfError, DependencyError, DecompressionBombError, zlib.error, OSError, SyntaxError),
    *(ArithmeticError, AssertionError, AttributeError, LookupError, RuntimeError, TypeError, ValueError),
)
"""Besides their own errors, the readers raise whatever a wrong value in the file leads to."""
_NAME = re.compile(rb"/[^\s\0/\[\]()<>{}%]+")
_ESCAPE = re.compile(rb"#([0-9A-Fa-f]{2})")

# pypdf logs each oddity that it overlooks. What matters of them is refused here.
logging.getLogger("pypdf").setLevel(logging.CRITICAL)


def read_pages(data: bytes, name: Message | str, *, checks_streams: bool = False) -> tuple[FirmPage, ...]:
    """Raises ``ReportFailed``. ``checks_streams`` also unpacks the fonts and pictures, to see that they are whole."""
    try:
        reader = _opened(data, name)
        copier = _Copier(name, checks_streams=checks_streams)
        return tuple(copier.page(page) for page in reader.pages)
    except _DAMAGE as error:
        raise refusals.damaged(name) from error


def _opened(data: bytes, name: Message | str) -> PdfReader:
    # Readers search a file without these marks from end to end, which takes long.
    if b"%PDF-" not in data[:1024] or b"%%EOF" not in data[-4096:]:
        raise refusals.damaged(name)
    try:
        reader = PdfReader(io.BytesIO(data))
    except _DAMAGE as error:
        if b"/Encrypt" in data:  # pypdf tries to decrypt at once, and may lack the cipher
            raise refusals.encrypted(name) from error
        raise
    if reader.is_encrypted:
        raise refusals.encrypted(name)
    catalogue: Any = reader.root_object
    if catalogue["/Pages"]["/Count"] > refusals.MOST_PAGES or len(reader.pages) > refusals.MOST_PAGES:
        raise refusals.too_many_pages(name)
    if not reader.pages:
        raise refusals.damaged(name)
    layers = _entry(_entry(catalogue, "/OCProperties"), "/D")
    if _entry(layers, "/OFF") or _entry(layers, "/BaseState") == "/OFF":
        raise refusals.hidden_layers(name)
    return reader


class _Copier:
    """Copies the pages of one file. What several pages use is copied once."""

    def __init__(self, name: Message | str, *, checks_streams: bool) -> None:
        self._name = name
        self._checks_streams = checks_streams
        self._copies: dict[int, PdfObject] = {}
        self._value_count = 0
        self._instruction_bytes = 0
        self._unpacked_bytes = 0

    def page(self, page: PageObject) -> FirmPage:
        left, bottom, right, top = box = _visible_box(page)
        width, height = right - left, top - bottom
        if not _LEAST_PAGE <= min(width, height) <= max(width, height) <= _MOST_PAGE:
            raise refusals.damaged(self._name)
        # A viewer turns the page clockwise by its /Rotate. These matrices do that, and move its corner to the origin.
        matrices = {
            0: (1, 0, 0, 1, -left, -bottom),
            90: (0, -1, 1, 0, -bottom, right),
            180: (-1, 0, 0, -1, right, top),
            270: (0, 1, -1, 0, top, -left),
        }
        rotation = page.rotation % 360
        if rotation in {90, 270}:
            width, height = height, width

        streams = _content_streams(page)
        instructions = self._instructions(streams)
        entries: dict[bytes, PdfValue] = {
            b"/Type": b"/XObject",
            b"/Subtype": b"/Form",
            b"/BBox": [b"%.4f" % number for number in box],
            b"/Matrix": [b"%.4f" % number for number in matrices[rotation]],
            b"/Resources": self._resources(_entry(page, "/Resources"), instructions),
            b"/Filter": b"/FlateDecode",
        }
        return FirmPage(PdfObject(entries, zlib.compress(instructions)), width, height)

    def _instructions(self, streams: list[StreamObject]) -> bytes:
        for stream in streams:
            self._instruction_bytes += checked_size(stream, _MOST_INSTRUCTION_BYTES)
            if self._instruction_bytes > _MOST_INSTRUCTION_BYTES:
                raise refusals.too_complex(self._name)
        return b"\n".join(stream.get_data() for stream in streams)

    def _resources(self, resources: DictionaryObject, instructions: bytes) -> PdfValue:
        """Copy the resources that the instructions name."""
        used_names = {_unescaped(name) for name in set(_NAME.findall(instructions))}
        copy: dict[bytes, PdfValue] = {}
        for kind in RESOURCE_KINDS:
            used: dict[bytes, PdfValue] = {}
            for name, resource in _entry(resources, kind).items():
                if _unescaped(_spelled(name)) in used_names:
                    used[_spelled(name)] = self._copy(resource, resources)
            if used:
                copy[kind.encode()] = used
        return copy

    def _copy(self, value: Any, resources: DictionaryObject) -> PdfValue:  # noqa: ANN401 - any of pypdf's values
        """``resources`` are those of the page or form that uses the value, for a form without its own."""
        self._value_count += 1
        if self._value_count > _MOST_VALUES:
            raise refusals.too_complex(self._name)
        if isinstance(value, IndirectObject):
            return self._shared_copy(value, resources)
        if isinstance(value, DictionaryObject):
            return self._dictionary(value, resources)
        if isinstance(value, ArrayObject):
            return [self._copy(item, resources) for item in value]
        return _spelled(value)

    def _shared_copy(self, reference: IndirectObject, resources: DictionaryObject) -> PdfObject:
        if reference.idnum not in self._copies:
            value = reference.get_object()
            if value is None:
                raise refusals.damaged(self._name)
            if isinstance(value, StreamObject):
                self._copies[reference.idnum] = self._stream(value, resources)
            else:
                self._copies[reference.idnum] = PdfObject(self._copy(value, resources))
        return self._copies[reference.idnum]

    def _dictionary(self, source: DictionaryObject, resources: DictionaryObject) -> dict[bytes, PdfValue]:
        copy: dict[bytes, PdfValue] = {}
        for key, value in source.items():
            if key in KEYS_OF_NAME_TABLES:
                table = _entry(source, key)
                copy[_spelled(key)] = {_spelled(name): self._copy(item, resources) for name, item in table.items()}
            elif key in APPEARANCE_KEYS:
                copy[_spelled(key)] = self._copy(value, resources)
        if streams := _instruction_streams(source):
            own_resources = _entry(source, "/Resources") or resources
            copy[b"/Resources"] = self._resources(own_resources, self._instructions(streams))
        return copy

    def _stream(self, stream: StreamObject, resources: DictionaryObject) -> PdfObject:
        if _entry(stream, "/Subtype") == "/PS":  # PostScript, which is a program for the printer
            return PdfObject({b"/Subtype": b"/Form", b"/BBox": [b"0"] * 4}, b"")
        self._check(stream)
        entries = self._dictionary(stream, resources)
        filters = filters_of(stream)
        if JPEG not in filters:
            return PdfObject(entries, packed_data(stream))
        if len(filters) > 1:
            entries[b"/Filter"] = JPEG.encode()
            entries.pop(b"/DecodeParms", None)
        return PdfObject(entries, without_metadata(stream.get_data()))

    def _check(self, stream: StreamObject) -> None:
        is_image = _entry(stream, "/Subtype") == "/Image"
        if is_image and _entry(stream, "/Width") * _entry(stream, "/Height") > MAX_PIXELS:
            raise refusals.too_complex(self._name)
        if self._checks_streams:
            self._unpacked_bytes += checked_size(stream, _MOST_UNPACKED_BYTES - self._unpacked_bytes)
            if self._unpacked_bytes > _MOST_UNPACKED_BYTES:
                raise refusals.too_complex(self._name)


def _entry(dictionary: DictionaryObject, key: str) -> Any:  # noqa: ANN401 - any of pypdf's values
    """Return the value behind any reference, or an empty dictionary in place of a missing one."""
    return dictionary[key] if key in dictionary else DictionaryObject()


def _visible_box(page: PageObject) -> tuple[float, float, float, float]:
    """Return the left, bottom, right and top of the part of the paper that is not cropped."""
    boxes = (page.mediabox, page.cropbox)
    across = [sorted((float(box.left), float(box.right))) for box in boxes]
    upward = [sorted((float(box.bottom), float(box.top))) for box in boxes]
    lefts, rights = zip(*across, strict=True)
    bottoms, tops = zip(*upward, strict=True)
    return max(lefts), max(bottoms), min(rights), min(tops)


def _content_streams(page: PageObject) -> list[StreamObject]:
    if "/Contents" not in page:
        return []
    contents = _entry(page, "/Contents")
    if isinstance(contents, ArrayObject):
        return [part.get_object() for part in contents]
    return [contents]


def _instruction_streams(source: DictionaryObject) -> list[StreamObject]:
    """Forms and tiling patterns draw as a page does, and so do the glyphs of a Type 3 font."""
    is_drawing = _entry(source, "/Subtype") == "/Form" or "/PaintType" in source
    if isinstance(source, StreamObject) and is_drawing:
        return [source]
    return [glyph.get_object() for glyph in _entry(source, "/CharProcs").values()]


def _spelled(value: Any) -> bytes:  # noqa: ANN401 - any of pypdf's values
    """Return a name, number or string as a file has it."""
    if isinstance(value, NameObject):
        return value.renumber()
    value.write_to_stream(target := io.BytesIO())
    return target.getvalue()


def _unescaped(name: bytes) -> bytes:
    return _ESCAPE.sub(lambda escape: bytes.fromhex(escape[1].decode()), name)
