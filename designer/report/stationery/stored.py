"""Read back the pages of a PDF that ``embedding.pdf_of`` wrote, without unpacking their pictures.

In such a file, each page names some forms, and each form places one picture. Nothing else is read or drawn. A project
can be edited by hand, so the file may be any PDF. That is why PDFium does not read it: merely loading a page there can
exhaust the memory, and a worker process would delay every document.
"""

import base64
import re
import zlib
from collections.abc import Mapping

from msgspec import Struct

from designer.base.texts import Message
from designer.report.stationery import refusals
from designer.report.stationery.firm_page import FirmPage, PagePicture

_HEADER = re.compile(rb"%PDF-.*\n%.*\n")
_OBJECT = re.compile(rb"(\d{1,9}) 0 obj\n(<<.{0,4000}?>>)\n(stream|endobj)\n", re.DOTALL)
_END_OF_STREAM = b"endstream\nendobj\n"
_NUMBER = r"(-?\d{0,6}\.?\d{1,9})"
_LONGEST_FORM = 1000
_MOST_PIXELS = 3600
"""The longer side of a sheet at 300 dpi, rounded up."""


class _PdfObject(Struct, frozen=True):
    """An object's dictionary as text with single spaces, and its stream if it has one."""

    entries: str
    stream: bytes


class _UnknownLayoutError(Exception):
    """The file is not laid out as ``pdf_of`` writes it."""


def stored_pages(file: bytes, name: Message | str) -> tuple[FirmPage, ...]:
    """Return the pages of a stored file. Raises ``ReportFailed`` if this program has not written it."""
    try:
        objects = _objects_in(file)
        pages = [entry for entry in objects.values() if entry.entries.endswith("/Type /Page >>")]
        if not 0 < len(pages) <= refusals.MOST_PAGES:
            raise refusals.damaged(name)
        return tuple(_page(page, objects) for page in pages)
    except _UnknownLayoutError as error:
        raise refusals.damaged(name) from error


def _objects_in(file: bytes) -> dict[str, _PdfObject]:
    """Return the objects by their numbers, in the order of the file."""
    objects = {}
    header = _HEADER.match(file)
    position = header.end() if header else 0
    while found := _OBJECT.match(file, position):
        entries, stream = " ".join(found[2].decode("latin-1").split()), b""
        position = found.end()
        if found[3] == b"stream":
            length = int(_search(r"/Length (\d{1,9})", entries)[1])
            stream = file[position : position + length]
            position += length + len(_END_OF_STREAM)
        objects[found[1].decode()] = _PdfObject(entries, stream)
    if not file.startswith(b"xref", position):
        raise _UnknownLayoutError
    return objects


def _page(page: _PdfObject, objects: Mapping[str, _PdfObject]) -> FirmPage:
    width, height = map(float, _search(rf"/MediaBox \[ 0 0 {_NUMBER} {_NUMBER} \]", page.entries).groups())
    if min(width, height) <= 0:
        raise _UnknownLayoutError
    form_numbers = re.findall(r"/FormXob\.firm-\d+ (\d+) 0 R", page.entries)
    pictures = [_picture(_numbered(number, objects), objects) for number in form_numbers]
    from_the_top = sorted(pictures, key=lambda picture: picture.bounds[3], reverse=True)
    return FirmPage(tuple(from_the_top), width, height)


def _picture(form: _PdfObject, objects: Mapping[str, _PdfObject]) -> PagePicture:
    placement = _search(rf"{_NUMBER} 0 0 {_NUMBER} {_NUMBER} {_NUMBER} cm\s+/Picture Do", _commands_of(form))
    width, height, left, bottom = map(float, placement.groups())
    image = _numbered(_search(r"/Picture (\d+) 0 R", form.entries)[1], objects)
    columns = int(_search(r"/Width (\d{1,9})", image.entries)[1])
    rows = int(_search(r"/Height (\d{1,9})", image.entries)[1])
    if max(columns, rows) > _MOST_PIXELS:
        raise _UnknownLayoutError
    compression = _search(r"/Filter /(FlateDecode|DCTDecode)", image.entries)[1]
    bounds = (left, bottom, left + width, bottom + height)
    return PagePicture(bounds, (columns, rows), "/DeviceGray" in image.entries, compression, image.stream)


def _commands_of(form: _PdfObject) -> str:
    packed = form.stream[:_LONGEST_FORM]
    try:
        if "/ASCII85Decode" in form.entries:
            packed = base64.a85decode(packed, adobe=True)
        return zlib.decompressobj().decompress(packed, _LONGEST_FORM).decode("latin-1")
    except (ValueError, zlib.error) as error:
        raise _UnknownLayoutError from error


def _numbered(number: str, objects: Mapping[str, _PdfObject]) -> _PdfObject:
    if number not in objects:
        raise _UnknownLayoutError
    return objects[number]


def _search(pattern: str, text: str) -> re.Match[str]:
    found = re.search(pattern, text)
    if found is None:
        raise _UnknownLayoutError
    return found
