"""Entry point and composition root of the GUI: parse the arguments, build the services, run the event loop."""

import logging
import os
import sys
from collections.abc import Sequence
from functools import partial
from pathlib import Path

from msgspec import Struct
from PySide6.QtCore import QLocale, QProcess, QSettings, Qt, QTimer
from PySide6.QtGui import QGuiApplication, QIcon
from PySide6.QtWidgets import QApplication

from designer import __version__
from designer.app.document.document_controller import Mode
from designer.app.runtime.background import TaskRunner
from designer.app.runtime.desktop import set_taskbar_identity
from designer.app.runtime.garbage_collection import Collector
from designer.app.runtime.instance_lock import socket_name
from designer.app.runtime.qt_log import logging_qt_messages
from designer.app.services.preferences import Preferences
from designer.app.services.preferences import Theme as ThemeChoice
from designer.app.window.shell import Shell
from designer.assets.loader import resource_path
from designer.base.errors import DesignerError
from designer.base.texts import LANGUAGES, Language, msg
lazy from designer.app.services.diagnostics import versions

_LOG = logging.getLogger(__name__)
_SCALE = "QT_SCALE_FACTOR"
_LISTEN_AFTER_MS = 200
"""The first paint takes priority over listening for later instances."""
_OFFER_AFTER_MS = 900


class ArgumentError(DesignerError):
    """An invalid command-line argument."""


class StartArguments(Struct, frozen=True):
    """Parsed command-line arguments. The options exist for screenshots in documentation and tests."""

    paths: tuple[Path, ...] = ()
    theme: ThemeChoice | None = None
    mode: Mode | None = None
    resets_layout: bool = False


def main(words: Sequence[str], *, language: str | None = None) -> int:
    """Run the GUI with these arguments until it is closed, and return the exit code. Raises ``ArgumentError``."""
    start = parse(words)
    with logging_qt_messages():
        return _run(start, language)


def _run(start: StartArguments, language: str | None) -> int:
    settings = QSettings(
        QSettings.Format.IniFormat, QSettings.Scope.UserScope, "geocluster-designer", "geocluster-designer"
    )
    preferences = Preferences(settings)
    is_sized = _set_scale_factor(preferences.size_percent)
    application = _application()
    preferences.set_system_language(QLocale.system().name())
    _apply(start, preferences, language)
    tasks = TaskRunner()
    collector = Collector(application)
    shell = Shell(application, preferences, tasks)
    previous_hook, sys.excepthook = sys.excepthook, shell.report_fault
    tasks.faulted.connect(shell.report_crash)
    shell.open_all(start.paths, start.mode)
    QTimer.singleShot(_OFFER_AFTER_MS, shell, shell.offer_tour)
    QTimer.singleShot(_OFFER_AFTER_MS, shell, _log_start)
    address = socket_name()
    if address is not None:
        QTimer.singleShot(_LISTEN_AFTER_MS, shell, partial(shell.listen, address))
    code = application.exec()
    sys.excepthook = previous_hook
    tasks.shutdown()
    collector.stop()
    shell.stop()
    if shell.is_restart_requested:
        _restart(("open", *preferences.override_arguments, *preferences.session), was_sized=is_sized)
    return code


def _log_start() -> None:
    _LOG.info("started: %s", "; ".join(versions()))


def restart_command(original: Sequence[str], words: Sequence[str], others: Sequence[str]) -> list[str]:
    """Return the original command line with its trailing arguments ``words`` replaced by ``others``.

    The interpreter is ``sys.executable``: in a virtual environment on Windows, the original line names the base
    Python, which does not have the program.
    """
    return [sys.executable, *original[1 : len(original) - len(words)], *others]


def _restart(words: Sequence[str], *, was_sized: bool) -> None:
    if was_sized:
        del os.environ[_SCALE]  # the new process sets its own
    program, *arguments = restart_command(sys.orig_argv, sys.argv[1:], words)
    is_started, _ = QProcess.startDetached(program, arguments)
    if not is_started:
        raise DesignerError("restart-failed", msg("The program could not restart itself. Start it again."))


def parse(words: Sequence[str]) -> StartArguments:
    """Parse ``--theme=``, ``--mode=``, ``--reset-ui`` and file paths.

    Raises ``ArgumentError`` for an unknown option or value.
    """
    paths: list[Path] = []
    theme: ThemeChoice | None = None
    mode: Mode | None = None
    resets = False
    for word in words:
        name, _, value = word.partition("=")
        if name == "--theme":
            theme = ThemeChoice(_one_of(name, value, tuple(choice.value for choice in ThemeChoice)))
        elif name == "--mode":
            mode = Mode(_one_of(name, value, tuple(choice.value for choice in Mode)))
        elif word == "--reset-ui":
            resets = True
        elif word.startswith("--"):
            raise ArgumentError("option-unknown", msg("Unknown option {option}.", option=name))
        else:
            paths.append(Path(word).absolute())  # open files are remembered for starts from other folders
    return StartArguments(tuple(paths), theme, mode, resets)


def _one_of(option: str, value: str, known: tuple[str, ...]) -> str:
    if value in known:
        return value
    message = msg("{option} must be one of {known}, not “{value}”.", option=option, known=known, value=value)
    raise ArgumentError("option-value", message)


def _set_scale_factor(percent: int) -> bool:
    """Set the UI scale factor, and return whether it was set.

    Qt reads it once at startup; a value already in the environment takes precedence.
    """
    if percent == 100 or _SCALE in os.environ:
        return False
    os.environ[_SCALE] = f"{percent / 100:g}"
    return True


def _application() -> QApplication:
    set_taskbar_identity()
    QGuiApplication.setHighDpiScaleFactorRoundingPolicy(Qt.HighDpiScaleFactorRoundingPolicy.PassThrough)
    existing = QApplication.instance()
    application = existing if isinstance(existing, QApplication) else QApplication(["geocluster", "-style", "fusion"])
    application.setApplicationName("Geocluster Designer")
    application.setOrganizationName("Geocluster Designer")
    application.setApplicationVersion(__version__)
    application.setDesktopFileName("geocluster-designer")
    icon = resource_path("platform/geocluster-designer.svg")
    if icon.exists():
        application.setWindowIcon(QIcon(str(icon)))
    return application


def _apply(start: StartArguments, preferences: Preferences, language: str | None) -> None:
    if start.resets_layout:
        preferences.reset_layout()
    chosen: Language | None = next((code for code in LANGUAGES if code == language), None)
    preferences.hold(language=chosen, theme=start.theme)
