"""The text for a problem report: versions, system, screens, settings and recent errors, without the user's data.

Nothing is filtered out afterwards; only values that cannot hold a name are put in. The text is always in English.
"""

import os
import platform
from collections.abc import Iterator
from importlib import metadata

import PySide6
from PySide6.QtCore import QLocale, QSysInfo, qVersion
from PySide6.QtGui import QGuiApplication

from designer import __version__
from designer.app.services.preferences import Preferences
from designer.app.services.settings_store import ChoiceSetting, Flag
from designer.persistence.log_file import log_path, recent_errors

_PACKAGES = (
    *("babel", "networkx", "numpy", "openpyxl", "pillow", "pydantic", "pypdfium2"),
    *("python-docx", "python-pptx", "reportlab", "xlsxwriter"),
)


def versions() -> tuple[str, ...]:
    """Return the versions of the program, Python, Qt and the operating system."""
    return (
        f"Geocluster Designer {__version__}",
        f"Python {platform.python_version()}",
        f"PySide6 {PySide6.__version__}, Qt {qVersion()} ({QGuiApplication.platformName()})",
        f"{QSysInfo.prettyProductName()}, kernel {QSysInfo.kernelVersion()}, {QSysInfo.currentCpuArchitecture()}",
    )


def diagnostics(preferences: Preferences) -> str:
    """Return the whole text."""
    lines = (
        *versions(),
        f"Packages: {', '.join(map(_with_version, _PACKAGES))}",
        f"Logical processors: {os.cpu_count()}",
        f"Locale: {QLocale.system().name()}",
        *_screens(),
        f"Settings: {', '.join(_settings(preferences))}",
        "",
        "Recent errors (without their messages):",
        *(recent_errors(log_path()) or ["none"]),
    )
    return "\n".join(lines) + "\n"


def _with_version(package: str) -> str:
    try:
        return f"{package} {metadata.version(package)}"
    except metadata.PackageNotFoundError:
        return f"{package} missing"


def _screens() -> Iterator[str]:
    for screen in QGuiApplication.screens():
        yield f"Screen: {screen.size().width()} x {screen.size().height()} at {screen.devicePixelRatio():.0%}"


def _settings(preferences: Preferences) -> Iterator[str]:
    """Yield the flags and fixed choices. Free text and lists hold names and paths."""
    yield f"language={preferences.language}"
    for name, setting in vars(Preferences).items():
        if isinstance(setting, Flag | ChoiceSetting):
            yield f"{name}={getattr(preferences, name)}"
