"""Run an installed window command offscreen with a project, open the manual and quit.

INSTALLED-PYTHON window_probe.py COMMAND PROJECT
"""

import os
import runpy
import sys
from pathlib import Path

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication, QMainWindow, QTextBrowser

_SETTLE_MS = 4000


def look() -> None:
    """Exit with 0 only if the window shows the project, and the manual opens."""
    code = 1
    try:
        (window,) = (each for each in QApplication.topLevelWidgets() if isinstance(each, QMainWindow))
        assert window.isVisible()
        assert not window.grab().isNull()
        assert not QApplication.windowIcon().pixmap(32).isNull(), "the SVG plugin is missing"
        assert Path(sys.argv[1]).stem in window.windowTitle(), window.windowTitle()
        window.actions_set.trigger("help.manual")
        assert window.findChild(QTextBrowser).toPlainText().startswith("The window"), "the manual is missing"
        print("window:", window.windowTitle())
        code = 0
    except (AssertionError, AttributeError, ValueError) as failure:
        print(f"window: {failure!r}", file=sys.stderr)
    QApplication.exit(code)


if __name__ == "__main__":
    os.environ["QT_QPA_PLATFORM"] = "offscreen"
    application = QApplication(["geocluster", "-style", "fusion"])
    QTimer.singleShot(0, lambda: QTimer.singleShot(_SETTLE_MS, look))
    del sys.argv[0]
    runpy.run_path(sys.argv[0], run_name="__main__")
