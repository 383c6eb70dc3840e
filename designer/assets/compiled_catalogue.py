"""The compiled (MO) catalogue of a language, which is not in the repository.

A wheel gets it when it is built (packaging/build_hook.py). A checkout compiles it on the first start, and again when
the PO file has changed, much as Python does with its bytecode.
"""

import os
from contextlib import suppress
from pathlib import Path

from designer.assets.loader import is_checkout, resource_path
from designer.base.catalogue import compile_po


def compiled_catalogue(language: str) -> bytes:
    compiled = resource_path(f"locale/{language}/geocluster.mo")
    return up_to_date_catalogue(compiled) if is_checkout() else compiled.read_bytes()


def up_to_date_catalogue(compiled: Path) -> bytes:
    """Return the MO file's content, after compiling the PO file beside it if that is newer."""
    source = compiled.with_suffix(".po")
    if compiled.exists() and compiled.stat().st_mtime_ns >= source.stat().st_mtime_ns:
        return compiled.read_bytes()
    content = compile_po(source.read_bytes())
    # Another process must never read half a file. In a read-only checkout, every start compiles.
    temporary = compiled.with_suffix(f".{os.getpid()}.mo")
    with suppress(OSError):
        temporary.write_bytes(content)
        temporary.replace(compiled)
    with suppress(OSError):
        temporary.unlink()
    return content
