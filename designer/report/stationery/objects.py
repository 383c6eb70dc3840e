"""The objects of a PDF file. Only this module calls pypdf, and it checks the type of each value that it is asked for.

So a fault of the file raises ``Malformed``, and any other error in this package is a fault of the program.
"""

import io
import logging
import re
import struct
import threading
import zlib
from collections.abc import Callable
from typing import Any, TypeVar

from pypdf import PdfReader
from pypdf.errors import DependencyError, PyPdfError
from pypdf.filters import ASCII85Decode
from pypdf.generic import IndirectObject, NameObject, NullObject, StreamObject

from designer.base.lazy import cached_property

_Result = TypeVar("_Result")
_PYPDF_ERRORS = (
    *(PyPdfError, DependencyError, zlib.error, struct.error, OSError),
    *(ArithmeticError, AssertionError, AttributeError, LookupError, RuntimeError, TypeError, ValueError),
)
"""Besides its own errors, pypdf raises whatever a wrong value in the file leads to."""
_NAME_ENCODING = "latin-1"
"""The encoding in which names are read. It has a character for each byte, so a name keeps its bytes."""
_IRREGULAR_CHARACTER = re.compile(rb"[^!-~]|[#()<>\[\]{}/%]")
_pypdf_lock = threading.RLock()

# pypdf logs each oddity that it overlooks. What matters of them is refused here.
logging.getLogger("pypdf").setLevel(logging.CRITICAL)


class Malformed(Exception):
    """The file breaks the rules of PDF."""


class Encrypted(Exception):
    """The file has a password or restrictions."""


class PdfFile:
    """An open PDF file. Opening one raises ``Malformed`` or ``Encrypted`` if it cannot be read."""

    def __init__(self, data: bytes) -> None:
        # Readers search a file without these marks from end to end, which takes long.
        if b"%PDF-" not in data[:1024] or b"%%EOF" not in data[-4096:]:
            raise Malformed("no header or no end")
        self._data = data
        try:
            self._reader = _call_pypdf(PdfReader, io.BytesIO(data))
        except Malformed as error:
            if b"/Encrypt" in data:  # pypdf tries to decrypt at once, and may lack the cipher
                raise Encrypted from error
            raise
        if self._reader.is_encrypted:
            raise Encrypted

    def catalogue(self) -> "Dictionary":
        return self.as_dictionary(_call_pypdf(PdfReader.root_object.__get__, self._reader))

    def pages(self) -> list["Dictionary"]:
        """Return the pages, each with the entries that it inherits."""
        pages: list[dict[Any, object]] = _call_pypdf(list, self._reader.pages)
        return [Dictionary(self, page) for page in pages]

    def resolved(self, value: object) -> object:
        """Return the value behind a reference, or any other value itself. Null is None.

        A reference to an object that does not exist is null (ISO 32000-1, 7.3.10).
        """
        if isinstance(value, IndirectObject):
            reference = value
            value = _call_pypdf(reference.get_object)
            if value is None and reference.idnum in self._indexed_numbers:
                raise Malformed("an object is lost")
        if isinstance(value, StreamObject):
            return PdfStream(self, value)
        if isinstance(value, dict):
            return Dictionary(self, value)
        return None if isinstance(value, NullObject) else value

    def as_dictionary(self, value: object) -> "Dictionary":
        """Return the dictionary behind a value. Null gives an empty one, as does the array that some programs write."""
        found = self.resolved(value)
        if found is None or isinstance(found, list):
            return Dictionary(self, {})
        if not isinstance(found, Dictionary):
            raise Malformed("a dictionary is expected")
        return found

    @cached_property
    def _indexed_numbers(self) -> set[int]:
        """The numbers of the objects in the file's cross-reference table.

        Raises ``Malformed`` if that table is broken, since any object may then be lost.
        """
        reader = _call_pypdf(PdfReader, io.BytesIO(self._data), strict=True)
        return set(reader.xref_objStm).union(*reader.xref.values())


class Dictionary:
    """A PDF dictionary whose values are checked as they are read.

    Its methods follow references, treat null as a missing entry, and raise ``Malformed`` for a wrong type.
    """

    def __init__(self, file: PdfFile, entries: dict[Any, object]) -> None:
        self.file = file
        self.entries = dict(entries.items())
        """The values as the file has them, with references that are not followed."""

    def get(self, key: str) -> object:
        return self.file.resolved(self.entries.get(key))

    def dictionary(self, key: str) -> "Dictionary":
        return self.file.as_dictionary(self.entries.get(key))

    def one_or_many(self, key: str) -> list[object]:
        """Return the items of an array, or else the single value, without nulls."""
        value = self.get(key)
        items = map(self.file.resolved, value) if isinstance(value, list) else [value]
        return [item for item in items if item is not None]

    def number(self, key: str, default: float | None = None) -> float:
        value = self.get(key)
        return _as_number(default if value is None else value)

    def numbers(self, key: str, count: int) -> list[float]:
        """Return the first ``count`` items of an array."""
        items = self.one_or_many(key)
        if len(items) < count:
            raise Malformed(f"{key} needs {count} numbers")
        return [_as_number(item) for item in items[:count]]


class PdfStream(Dictionary):
    def __init__(self, file: PdfFile, stream: StreamObject) -> None:
        super().__init__(file, stream)
        self._stream = stream

    def filters(self) -> list[str]:
        """Return the filters in the order in which they unpack the data."""
        return [str(name) for name in self.one_or_many("/Filter")]

    def packed_data(self) -> bytes:
        """Return the data as the file has it. Only pypdf's subclass of packed streams unpacks it."""
        return _call_pypdf(StreamObject.get_data, self._stream)

    def unpacked_data(self) -> bytes:
        if not self.filters():
            return self.packed_data()
        if self.get("/DecodeParms") is None:  # pypdf would take null for the parameters of a single filter
            self._stream.pop("/DecodeParms", None)
        return _call_pypdf(self._stream.get_data)


def object_number(value: object) -> int | None:
    """Return the number of the object that a reference names; None for any other value."""
    return value.idnum if isinstance(value, IndirectObject) else None


def spelled(value: object) -> bytes:
    """Return a name, number, string or Boolean as it is written in a PDF file."""
    if isinstance(value, NameObject):
        name = value[1:].encode(_NAME_ENCODING)
        return b"/" + _IRREGULAR_CHARACTER.sub(lambda character: b"#%02X" % ord(character[0]), name)
    write = getattr(value, "write_to_stream", None)
    if write is None:
        raise Malformed("a value is expected")
    _call_pypdf(write, target := io.BytesIO())
    return target.getvalue()


def ascii85_decoded(data: bytes) -> bytes:
    return _call_pypdf(ASCII85Decode.decode, data)


def _as_number(value: object) -> float:
    if not isinstance(value, int | float):
        raise Malformed("a number is expected")
    return float(value)


def _call_pypdf(function: Callable[..., _Result], *arguments: object, **options: object) -> _Result:
    """Call one of pypdf's functions, never one of ours, and raise ``Malformed`` if it fails.

    pypdf guesses the encoding of each name, unless its setting for that is changed. The setting is global, so it is
    restored for a script that uses pypdf too.
    """
    with _pypdf_lock:
        usual_encodings = NameObject.CHARSETS
        NameObject.CHARSETS = (_NAME_ENCODING,)  # type: ignore[assignment]  # typed as the default's three names
        try:
            return function(*arguments, **options)
        except _PYPDF_ERRORS as error:
            raise Malformed(str(error)) from error
        finally:
            NameObject.CHARSETS = usual_encodings
