"""Check the packed data of a PDF's streams, and remove the metadata that a JPEG picture carries inside."""

import io
import zlib

from PIL import Image
from pypdf.filters import ASCII85Decode
from pypdf.generic import ArrayObject, StreamObject

JPEG = "/DCTDecode"
_JPEG_START, _START_OF_SCAN = b"\xff\xd8", 0xDA
_JPEG_METADATA = frozenset({*range(0xE1, 0xEE), 0xEF, 0xFE})
"""The markers of comments and of application data, such as EXIF. JFIF and Adobe's marker say how to read colours."""
_CHUNK = 1 << 20


def filters_of(stream: StreamObject) -> list[str]:
    """Return the filters in the order in which they unpack the data."""
    if "/Filter" not in stream:
        return []
    filters = stream["/Filter"]
    if isinstance(filters, ArrayObject):
        return [str(name.get_object()) for name in filters]
    return [str(filters)]


def packed_data(stream: StreamObject) -> bytes:
    """Return the data as the file has it. Only the subclass of packed streams unpacks it."""
    return StreamObject.get_data(stream)


def checked_size(stream: StreamObject, most: int) -> int:
    """Return the size of the unpacked data, or stop counting above ``most``. Raises an error if it is damaged.

    pypdf would return as much of a damaged stream as it can read, which prints half a page.
    """
    data, filters = packed_data(stream), filters_of(stream)
    if filters[:1] == ["/ASCII85Decode"]:
        data, filters = ASCII85Decode.decode(data), filters[1:]
    if filters[:1] == ["/FlateDecode"] and data:
        return _inflated_size(data, most)
    if filters[:1] == [JPEG]:
        with Image.open(io.BytesIO(data), formats=["JPEG"]) as picture:
            picture.draft(None, (1, 1))  # reads all the data, at an eighth of the size
            picture.load()
    return len(data)


def without_metadata(jpeg: bytes) -> bytes:
    """Drop the segments before the picture's data that do not affect it. The picture is not compressed again."""
    kept = [_JPEG_START]
    start = len(_JPEG_START)
    while jpeg[start] == 0xFF and jpeg[start + 1] not in {_START_OF_SCAN, 0xFF}:
        end = start + 2 + int.from_bytes(jpeg[start + 2 : start + 4])
        if jpeg[start + 1] not in _JPEG_METADATA:
            kept.append(jpeg[start:end])
        start = end
    return b"".join((*kept, jpeg[start:]))


def _inflated_size(data: bytes, most: int) -> int:
    inflater = zlib.decompressobj()
    size = 0
    while not inflater.eof and size <= most:
        chunk = inflater.decompress(data, _CHUNK)
        if not chunk and not inflater.eof:
            raise zlib.error("the stream ends too early")
        size += len(chunk)
        data = inflater.unconsumed_tail
    return size
