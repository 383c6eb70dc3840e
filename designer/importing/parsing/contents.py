"""Defensive access to an untrusted import file as an archive, workbook, text or JSON.

Archives are checked for zip bombs, and text is decoded from the encodings that Windows writes.
"""

import csv
import io
import json
import re
import zipfile
import zlib
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import islice

from designer.base.lazy import cached_property
from designer.base.texts import Language, Message, msg, sentences
from designer.importing.parsing import errors
from designer.importing.parsing.property_lists import is_property_list, read_property_list
from designer.importing.parsing.table import InventoryTable
from designer.importing.parsing.text_encoding import accented_word, detect_encoding, is_legacy
from designer.importing.parsing.text_lists import Lines, delimited, separator_of
from designer.importing.parsing.workbook import Workbook, open_workbook

MOST_BYTES = errors.MOST_MIB * 1024 * 1024
"""The maximum file size; an export of 10,000 VMs is about 20 MiB."""

MOST_UNPACKED_BYTES = errors.MOST_UNPACKED_MIB * 1024 * 1024
MOST_RATIO = 200
"""The maximum compression ratio of a large archive member; worksheets reach about 30."""

_SMALL_BYTES = 16 * 1024 * 1024
_MAX_DOCUMENTS = 50
_DOCUMENTS = (".xlsx", ".csv", ".json")
_COMPOUND = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
_ENCRYPTED, _DRAWING = "EncryptedPackage".encode("utf-16-le"), "VisioDocument".encode("utf-16-le")
_CONTROL = re.compile(r"[\x00-\x08\x0e-\x1f]")
_DEBRIS = re.compile(r"\x00|\x1b\[[\d;]*m|\x1a\Z")
"""Padding, PowerShell's colour codes and the end-of-file mark of DOS."""
_FILLED_LINE = re.compile(r"\w[^\r\n]*")
_BROKEN = (zipfile.BadZipFile, zlib.error, RuntimeError, OSError, ValueError, EOFError)


@dataclass(frozen=True)
class Contents:
    """The bytes of a file, its name for messages, and the encoding of its text if the user has chosen one.

    The user's ``language`` decides which code pages are guessed. Each view is parsed on first use and cached, and may
    raise :class:`~designer.importing.parsing.errors.InventoryUnreadable`.
    """

    name: str
    data: bytes
    chosen_encoding: str | None = None
    language: Language = "en"

    @cached_property
    def members(self) -> tuple[str, ...]:
        """The file names in the archive, in order; empty if the file is not an archive."""
        archive = self._archive
        return () if archive is None else tuple(info.filename for info in archive.infolist() if not info.is_dir())

    def member(self, name: str) -> bytes:
        """Extract an archive member."""
        if self._archive is None or name not in self.members:
            raise errors.damaged(self.name)
        try:
            return self._archive.read(name)
        except _BROKEN as error:
            raise errors.damaged(self.name) from error

    def documents(self) -> Iterator[Contents]:
        """Yield the archive members that may be exports, as collectors bundle them; none for an Office file."""
        return iter(self._documents)

    @cached_property
    def _documents(self) -> tuple[Contents, ...]:
        if "[Content_Types].xml" in self.members:
            return ()
        listed = [name for name in self.members if name.lower().endswith(_DOCUMENTS)]
        if len(listed) > _MAX_DOCUMENTS:
            raise errors.too_many_files(self.name, _MAX_DOCUMENTS)
        return tuple(
            Contents(f"{self.name} ({name})", self.member(name), self.chosen_encoding, self.language) for name in listed
        )

    @cached_property
    def text(self) -> str | None:
        """The text without its byte order mark; None for an archive or other binary data."""
        if self.is_container or self.encoding is None:
            return None
        text = _decoded(self.data, self.encoding)
        if text is None and self.chosen_encoding:
            raise errors.wrong_encoding(self.name, self.chosen_encoding)
        return text

    @cached_property
    def encoding(self) -> str | None:
        """The encoding of the text, or of an archive's texts, a legacy one first; None without any text."""
        if not self.is_container:
            return self.chosen_encoding or detect_encoding(self.data, self.language)
        encodings = (part.encoding for part in self._documents if not part.is_container)
        return max(encodings, key=is_legacy, default=None)

    def guess_note(self, remedy: Message | None = None) -> Message | None:
        """Show a word as it was read, if a code page was guessed. Any file can be corrected by saving it as UTF-8."""
        for part in (self, *self._documents):
            is_guessed = not part.chosen_encoding and is_legacy(part.encoding)
            if is_guessed and (word := accented_word(part.text or "")):
                guess = msg(
                    "{name} was read as {encoding}, which gives “{word}”.",
                    name=part.name,
                    encoding=str(part.encoding),
                    word=word,
                )
                return sentences(guess, remedy or msg("If that is wrong, save the file as UTF-8 and load it again."))
        return None

    @property
    def is_container(self) -> bool:
        return self.data.startswith((b"PK\x03\x04", _COMPOUND))

    @cached_property
    def workbook(self) -> Workbook | None:
        """The workbook, or None if the file is not one."""
        if "xl/workbook.xml" not in self.members:
            return None
        return open_workbook(self.data, self.name)

    @property
    def sheet_names(self) -> tuple[str, ...]:
        """The sheets of a workbook; delimited text has one without a name."""
        if self.workbook is not None:
            return self.workbook.names
        return ("",) if self.lines.rows else ()

    def sheet(self, name: str) -> Lines:
        """Return the rows of one of :attr:`sheet_names`."""
        return self.lines if self.workbook is None else self.workbook.lines(name)

    def table_read(self, name: str) -> InventoryTable | None:
        """Return the sheet's table from which a reader has taken the most columns, if any."""
        lines = self.lines if self.workbook is None else self.workbook.loaded.get(name, Lines())
        return max((table for table in lines.opened if table.used), key=lambda table: len(table.used), default=None)

    @cached_property
    def lines(self) -> Lines:
        """The rows of delimited text or of a workbook's first sheet; empty for anything else."""
        if self.workbook is not None:
            return self.workbook.lines(self.workbook.names[0]) if self.workbook.names else Lines()
        if self.text is None or self._first_character in {"{", "[", "<"}:
            return Lines()
        is_long = next(islice(_FILLED_LINE.finditer(self.text), errors.MOST_ROWS, None), None) is not None
        if is_long or self.text.count(separator_of(self.text)) + self.text.count("\n") > errors.MOST_CELLS:
            raise errors.too_many_rows(self.name)
        try:
            lines = read_property_list(self.text, self.name) if is_property_list(self.text) else delimited(self.text)
        except csv.Error as error:
            raise errors.damaged(self.name) from error
        if any(sum(map(bool, row)) > errors.MOST_COLUMNS for row in lines.rows):
            raise errors.too_many_columns(self.name)
        return lines

    @cached_property
    def json(self) -> object:
        """The parsed JSON, or None if the file is not JSON."""
        if self.text is None or self._first_character not in {"{", "["}:
            return None
        try:
            value = json.loads(self.text)
        except ValueError as error:
            raise errors.damaged(self.name) from error
        except RecursionError:
            raise errors.too_deep(self.name) from None
        if _levels(value) > errors.MOST_LEVELS:
            raise errors.too_deep(self.name)
        return value

    @property
    def _first_character(self) -> str:
        return (self.text or "")[:4096].lstrip()[:1]

    def refuse_closed(self) -> None:
        """Raise for a legacy or encrypted Office file, explaining how to convert it."""
        if self.data.startswith(_COMPOUND):
            if _ENCRYPTED in self.data:
                raise errors.protected(self.name)
            raise errors.outdated(self.name, ".vsdx" if _DRAWING in self.data else ".xlsx")

    @cached_property
    def _archive(self) -> zipfile.ZipFile | None:
        if not self.data.startswith(b"PK"):
            return None
        try:
            archive = zipfile.ZipFile(io.BytesIO(self.data))
        except _BROKEN as error:
            raise errors.damaged(self.name) from error
        sizes = [(info.file_size, info.compress_size) for info in archive.infolist()]
        bloated = any(size > max(_SMALL_BYTES, MOST_RATIO * packed) for size, packed in sizes)
        if bloated or sum(size for size, _ in sizes) > MOST_UNPACKED_BYTES:
            raise errors.too_large(self.name)
        return archive


def _decoded(data: bytes, encoding: str) -> str | None:
    """Return the text without its byte order mark; None for an unknown encoding, invalid bytes or binary data."""
    try:
        text = data.decode(encoding).removeprefix("\ufeff")
    except LookupError, ValueError:
        return None
    if text.count("\0", 0, 4096) * 4 < len(text[:4096]):
        text = _DEBRIS.sub("", text)
    return None if _CONTROL.search(text, 0, 4096) else text


def _levels(value: object) -> int:
    """Measure how deeply JSON arrays and objects are nested, breadth first."""
    depth, level = 0, [value]
    while containers := [item for item in level if isinstance(item, dict | list)]:
        depth += 1
        level = [child for item in containers for child in (item.values() if isinstance(item, dict) else item)]
    return depth
