"""Recognise the variant that an import has made of the listed hosts."""

import re

from designer.model.design import Design

_IMPORTED_FROM = re.compile(r"(?:Imported from|Importováno z) [^:]+: \d[^.]* VMs?\.")


def is_as_imported(design: Design) -> bool:
    """Whether the variant's description is only the sentence in which an import has counted what it read."""
    return _IMPORTED_FROM.fullmatch(design.description.strip()) is not None
