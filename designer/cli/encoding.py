"""The encoding of the standard streams: UTF-8, except for redirected output on Windows."""

import codecs
import os
import sys
import unicodedata
lazy import ctypes

_NEAREST = "geocluster-nearest"
_PLAIN = str.maketrans(
    dict.fromkeys("“”„", '"')
    | dict.fromkeys("‘’‚", "'")
    | dict.fromkeys("–—−‑", "-")
    | {"×": "x", "·": ".", "→": "->", "←": "<-", "↔": "<->", "≤": "<=", "≥": ">=", "≈": "~", "▸": ">", "µ": "u"}
)


def set_encoding() -> None:
    """Choose the encoding of standard output and error; undecodable bytes in names are escaped.

    On Windows, ``type``, ``more`` and PowerShell read redirected output in the console's code page, so that is used,
    with the nearest plain character for those it lacks. ``PYTHONUTF8=1`` or ``chcp 65001`` keeps UTF-8.
    """
    codecs.register_error(_NEAREST, _nearest)
    code_page = None if os.environ.get("PYTHONUTF8") == "1" else console_code_page()
    for stream in (sys.stdout, sys.stderr):
        reconfigure = getattr(stream, "reconfigure", None)
        if reconfigure is None:
            continue
        if code_page is not None and not stream.isatty():
            reconfigure(encoding=code_page, errors=_NEAREST)
        else:
            reconfigure(encoding="utf-8", errors="backslashreplace")


def console_code_page() -> str | None:
    """Return the codec of the Windows console's code page; None without such a console, or if it uses UTF-8."""
    name = "utf-8"
    # Without a console the number is 0, which as a codec would mean the system's ANSI code page.
    if sys.platform == "win32" and (number := ctypes.windll.kernel32.GetConsoleOutputCP()):
        try:
            name = codecs.lookup(f"cp{number}").name
        except LookupError:
            return None
    return None if name == "utf-8" else name


def is_stdout_utf8() -> bool:
    """Return False if standard output uses a code page. JSON must then be ASCII, which is also valid UTF-8."""
    return getattr(sys.stdout, "errors", None) != _NEAREST


def _nearest(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeEncodeError)
    parts = unicodedata.normalize("NFKD", error.object[error.start].translate(_PLAIN))
    plain = "".join(part for part in parts if not unicodedata.combining(part))
    return plain.encode("ascii", "backslashreplace").decode(), error.start + 1
