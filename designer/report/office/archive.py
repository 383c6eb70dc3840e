"""What Word, Excel and PowerPoint files share: their properties and the ZIP container."""

import io
import zipfile
from datetime import UTC, datetime

LOCALES = {"en": "en-GB", "cs": "cs-CZ"}
LONGEST_PROPERTY = 255
_NO_DATE = datetime(2000, 1, 1, tzinfo=UTC)


def time_stamp(date: str, *, reproducible: bool) -> datetime:
    """Return the current time; for a reproducible file, the document's date or 2000-01-01."""
    if not reproducible:
        return datetime.now(tz=UTC).replace(microsecond=0)
    try:
        return datetime.fromisoformat(date).replace(tzinfo=UTC)
    except ValueError:
        return _NO_DATE


def repacked(data: bytes) -> bytes:
    """Rewrite the archive without the time and system it was made on."""
    target = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(data)) as source, zipfile.ZipFile(target, "w") as archive:
        for name in sorted(set(source.namelist())):
            entry = zipfile.ZipInfo(name)
            entry.create_system = 0
            entry.compress_type = zipfile.ZIP_STORED if name.endswith(".png") else zipfile.ZIP_DEFLATED
            archive.writestr(entry, source.read(name))
    return target.getvalue()
