"""Recognise the variant that an import has made of the listed hosts."""

import re

from designer.model.design import Design

_IMPORTED_FROM = re.compile(r"(?:Imported from|Importováno z) [^:]+: \d[^.]* VMs?\.")


def starts_with_import(text: str) -> bool:
    """Whether the text begins with the sentence in which an import has counted what it read."""
    return _IMPORTED_FROM.match(text) is not None


def printed_description(design: Design) -> str:
    """Return the description for the client. An import's count is left out, unless it goes on to what was skipped."""
    return "" if is_as_imported(design) else design.description


def is_as_imported(design: Design) -> bool:
    """Whether the variant's description is only the sentence in which an import has counted what it read."""
    return _IMPORTED_FROM.fullmatch(design.description.strip()) is not None
