"""What the command line says of language and colours holds for that run of the program, and for no later one."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from PySide6.QtCore import QSettings

from designer.app.services.preferences import Preferences, Theme
from tests.support.widgets import recorded

ROOT = Path(__file__).resolve().parents[2]
REPORTING = """
import sys
from PySide6.QtGui import QPalette
from PySide6.QtWidgets import QApplication, QMainWindow

def report():
    window = next(one for one in QApplication.topLevelWidgets() if isinstance(one, QMainWindow))
    is_dark = window.palette().color(QPalette.ColorRole.Window).lightness() < 128
    print(window.menuBar().actions()[0].text().replace("&", ""), "dark" if is_dark else "light")
    return 0

QApplication.exec = staticmethod(report)
from designer.__main__ import main
sys.exit(main(sys.argv[1:]))
"""


def started(home: Path, *words: str) -> str:
    """The first menu and the colours of a program of its own, which ends as soon as its window is built."""
    own = {name: str(home / name.lower()) for name in ("HOME", "XDG_CONFIG_HOME", "XDG_RUNTIME_DIR", "APPDATA")}
    for folder in own.values():
        Path(folder).mkdir(mode=0o700, exist_ok=True)
    environment = os.environ | own | {"PYTHONPATH": str(ROOT), "QT_QPA_PLATFORM": "offscreen", "LC_ALL": "C.UTF-8"}
    line = [sys.executable, "-c", REPORTING, "open", *words]
    done = subprocess.run(line, capture_output=True, env=environment, check=False, timeout=120, encoding="utf-8")
    assert done.returncode == 0, done.stderr
    return done.stdout.strip()


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere the settings of a test cannot be kept apart")
def test_the_next_start_is_as_if_nothing_had_been_said(tmp_path: Path) -> None:
    usual = started(tmp_path)

    assert started(tmp_path, "--language=cs", "--theme=dark") == "Soubor dark"
    assert started(tmp_path) == usual == "File light"


def test_what_a_person_sets_meanwhile_goes_first_and_is_kept(settings: QSettings) -> None:
    preferences = Preferences(settings)
    reported = recorded(preferences.changed)
    preferences.hold(language="cs", theme=Theme.DARK)

    preferences.theme = Theme.LIGHT

    assert (preferences.language, preferences.theme, reported) == ("cs", Theme.LIGHT, ["theme"])
    later = Preferences(settings)
    assert (later.language, later.theme) == ("en", Theme.LIGHT)


def test_a_program_that_starts_itself_again_goes_on_as_it_was(settings: QSettings) -> None:
    preferences = Preferences(settings)
    preferences.hold(language="cs", theme=Theme.DARK)
    assert preferences.override_arguments == ("--language=cs", "--theme=dark")

    preferences.language = "en"

    assert preferences.override_arguments == ("--theme=dark",)
