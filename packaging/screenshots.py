"""Walk through the real window, offscreen, and take the pictures of the tutorials, the manual and the README.

python packaging/screenshots.py [WALK ...]

Without a name, it takes every walk of `_WALKS`. Controls are found by the labels that the pages name, so a step that
no longer works stops the script.
"""

import contextlib
import json
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from pictures import manual, readme, tutorials
from pictures.user import User
from PySide6.QtWidgets import QApplication

from designer.app.runtime.garbage_collection import Collector

_WALKS = {
    "drawing": tutorials.drawing,
    "article": tutorials.article,
    "inventory": tutorials.inventory,
    "change": tutorials.change,
    "patch-night": tutorials.patch_night,
    "modes": manual.modes,
    "scenario": manual.scenario,
    "tiers": manual.tiers,
    "firm": manual.firm,
    "jobs": readme.jobs,
    "film": readme.film,
}


def _application() -> QApplication:
    """Start Qt on a screen larger than the window; the default one of 800 pixels would shrink the dialogs."""
    screen = {"name": "screen", "x": 0, "y": 0, "width": 1440, "height": 900, "logicalDpi": 96, "logicalBaseDpi": 96}
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        Path("screen.json").write_text(json.dumps({"screens": [screen]}), encoding="utf-8")
        return QApplication(["geocluster", "-style", "fusion", "-platform", "offscreen:configfile=screen.json"])


def main(names: list[str]) -> None:
    application = _application()
    collector = Collector(application)
    for name in names or _WALKS:
        with tempfile.TemporaryDirectory() as folder:
            user = User(application, Path(folder))
            try:
                _WALKS[name](user)
            finally:
                user.close()
    collector.stop()


if __name__ == "__main__":
    main(sys.argv[1:])
