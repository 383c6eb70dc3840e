"""The code pages in which the programs of this computer save text that is not Unicode."""

import locale
import sys
lazy import ctypes

_UTF_8 = "cp65001"


def system_code_pages() -> tuple[str, ...]:
    """Return the ANSI and the OEM code page of Windows, such as ``("cp1252", "cp850")``.

    Excel saves "CSV" in the first, and "CSV (MS-DOS)" in the second. Other systems have none, and neither has a Windows
    that is set to use UTF-8 everywhere.
    """
    names: tuple[str, ...] = ()
    if sys.platform == "win32":
        names = locale.getencoding(), f"cp{ctypes.windll.kernel32.GetOEMCP()}"
    return tuple(name for name in names if name not in {_UTF_8, "utf-8"})
