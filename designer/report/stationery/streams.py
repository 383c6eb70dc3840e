"""Check the packed data of a PDF's streams, and remove the metadata that a JPEG picture carries inside."""

import io
import zlib

from PIL import Image

from designer.report.stationery.objects import Malformed, PdfStream, ascii85_decoded

JPEG = "/DCTDecode"
_JPEG_START, _START_OF_SCAN = b"\xff\xd8", 0xDA
_JPEG_METADATA = frozenset({*range(0xE1, 0xEE), 0xEF, 0xFE})
"""The markers of comments and of application data, such as EXIF. JFIF and Adobe's marker say how to read colours."""
_CHUNK = 1 << 20


def checked_size(stream: PdfStream, most: int) -> int:
    """Return the size of the unpacked data, or stop counting above ``most``. Raises ``Malformed`` if it is damaged.

    pypdf would return as much of a damaged stream as it can read, which prints half a page.
    """
    data, filters = stream.packed_data(), stream.filters()
    if filters[:1] == ["/ASCII85Decode"]:
        data, filters = ascii85_decoded(data), filters[1:]
    if filters[:1] == ["/FlateDecode"] and data:
        return _inflated_size(data, most)
    if filters[:1] == [JPEG]:
        _check_jpeg(data)
    return len(data)


def without_metadata(jpeg: bytes) -> bytes:
    """Drop the segments before the picture's data that do not affect it. The picture is not compressed again."""
    kept = [_JPEG_START]
    start = len(_JPEG_START)
    while True:
        if start + 1 >= len(jpeg):
            raise Malformed("a picture ends before its data")
        if jpeg[start] != 0xFF or jpeg[start + 1] in {_START_OF_SCAN, 0xFF}:
            return b"".join((*kept, jpeg[start:]))
        end = start + 2 + int.from_bytes(jpeg[start + 2 : start + 4])
        if jpeg[start + 1] not in _JPEG_METADATA:
            kept.append(jpeg[start:end])
        start = end


def _check_jpeg(data: bytes) -> None:
    try:
        with Image.open(io.BytesIO(data), formats=["JPEG"]) as picture:
            picture.draft(None, (1, 1))  # reads all the data, at an eighth of the size
            picture.load()
    except (OSError, SyntaxError, ValueError, Image.DecompressionBombError) as error:
        raise Malformed(str(error)) from error


def _inflated_size(data: bytes, most: int) -> int:
    inflater = zlib.decompressobj()
    size = 0
    while not inflater.eof and size <= most:
        try:
            chunk = inflater.decompress(data, _CHUNK)
        except zlib.error as error:
            raise Malformed(str(error)) from error
        if not chunk and not inflater.eof:
            raise Malformed("the stream ends too early")
        size += len(chunk)
        data = inflater.unconsumed_tail
    return size
