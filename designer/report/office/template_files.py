"""Read a firm's Word or PowerPoint file, and refuse one that is too large before any of it is unpacked.

Such a file is a ZIP archive, whose directory states the size of each part. XML has a limit of its own, since it takes
some twenty times its size in memory once it is parsed.
"""

import io
import zipfile
from contextlib import suppress
from pathlib import Path

from designer.base.errors import ReportFailed
from designer.base.texts import msg
from designer.persistence.files import read_bytes, shown_name
from designer.report.office.damage import DamagedTemplateError, library_parsing

CONTENT_TYPES = "[Content_Types].xml"
_MOST_FILE_MIB = 64
_MOST_UNPACKED_MIB = 200
_MOST_XML_MIB = 20
_XML_SUFFIXES = (".xml", ".rels")


def read_office_template(path: Path) -> bytes:
    """Return the bytes of a Word or PowerPoint file. Raises a ``DesignerError`` if it is unreadable or too large."""
    data = read_bytes(path, shown_name(path), _MOST_FILE_MIB << 20, _file_too_large)
    # Damage is reported by the reader of the format, which can say how to save the file.
    with suppress(DamagedTemplateError), _archive_of(data) as archive:
        _check_unpacked_size(archive)
    return data


def unpacked(data: bytes) -> dict[str, bytes]:
    """Return the parts by name. Raises ``ReportFailed`` if they are too large, or ``DamagedTemplateError``."""
    parts = {}
    with _archive_of(data) as archive:
        _check_unpacked_size(archive)
        for entry in archive.infolist():
            with library_parsing(), archive.open(entry) as part:
                parts[entry.filename] = part.read(entry.file_size)  # a damaged part may be longer than it says
    if CONTENT_TYPES not in parts:
        raise DamagedTemplateError(CONTENT_TYPES)
    return parts


def packed(parts: dict[str, bytes]) -> io.BytesIO:
    """Return an archive for python-docx or python-pptx to open. It is not compressed, which saves time."""
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in parts.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return file


def _archive_of(data: bytes) -> zipfile.ZipFile:
    with library_parsing():
        return zipfile.ZipFile(io.BytesIO(data))


def _check_unpacked_size(archive: zipfile.ZipFile) -> None:
    entries = archive.infolist()
    xml_entries = [entry for entry in entries if entry.filename.lower().endswith(_XML_SUFFIXES)]
    if sum(entry.file_size for entry in xml_entries) > _MOST_XML_MIB << 20:
        message = msg(
            "The template holds more than {most}\u00a0MiB of text and formatting when unpacked. "
            "Delete the pages or slides that it does not need.",
            most=_MOST_XML_MIB,
        )
        raise ReportFailed("template-unreadable", message)
    if sum(entry.file_size for entry in entries) > _MOST_UNPACKED_MIB << 20:
        message = msg(
            "The template is larger than {most}\u00a0MiB when unpacked. Compress or delete its pictures.",
            most=_MOST_UNPACKED_MIB,
        )
        raise ReportFailed("template-unreadable", message)


def _file_too_large(name: str) -> ReportFailed:
    message = msg(
        "The template {name} is larger than {most}\u00a0MiB. "
        "Delete the pages, slides or pictures that it does not need.",
        name=name,
        most=_MOST_FILE_MIB,
    )
    return ReportFailed("template-unreadable", message)
