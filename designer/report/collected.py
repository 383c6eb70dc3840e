"""Load the collector's output for the as-built document."""

import os
from pathlib import Path

from designer.base.texts import Language
from designer.importing import collector_file
from designer.importing.parsing.contents import MOST_BYTES, Contents
from designer.importing.parsing.errors import too_large
from designer.persistence.files import read_bytes, shown_name


def read_collected(path: str | os.PathLike[str], language: Language = "en") -> collector_file.CollectedCluster:
    """Raises a ``DesignerError`` if the file cannot be read or was not written by the collector."""
    place = Path(path)
    name = shown_name(place)
    data = read_bytes(place, name, MOST_BYTES, too_large)
    return collector_file.read_collected(Contents(name, data, language=language))
