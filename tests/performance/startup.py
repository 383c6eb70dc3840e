"""First paint of the window with the article's project against a bare PySide6 window with one graphics view.

    python -m tests.performance.startup [TIMES]

Both are processes of their own, started in turn in the same run, from the start of the process to the end of the first
paint of their graphics view; only the view is watched, so that watching costs either the same. The first start of each
warms the disk's cache and is not counted. Processor time stands beside the time that passed: on a busy machine that is
the one to compare.
"""

import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

_ROOT = Path(__file__).resolve().parents[2]
_TOLD = """
import os, time
from PySide6.QtCore import QTimer
def tell():
    print(time.monotonic() - float(os.environ["BEGUN"]), time.process_time(), flush=True)
    os._exit(0)
def watched(paint):
    def painted(view, event):
        paint(view, event)
        if view.isVisible():
            QTimer.singleShot(0, tell)
    return painted
"""
_BARE = (
    _TOLD
    + """
import sys
from PySide6.QtWidgets import QApplication, QGraphicsScene, QGraphicsView, QMainWindow
application = QApplication(sys.argv[:1])
class View(QGraphicsView):
    paintEvent = watched(QGraphicsView.paintEvent)
window = QMainWindow()
scene = QGraphicsScene(0, 0, 800, 600)
scene.addText("bare")
window.setCentralWidget(View(scene))
window.resize(1280, 800)
window.show()
application.exec()
"""
)
_LIBRARIES = (
    """
import gc
gc.disable()
from designer.app.runtime.bindings import remove_import_hook
remove_import_hook()
from designer.base.frozen import Frozen
import babel.numbers
class Value(Frozen):
    number: int
"""
    + _BARE
)
"""The bare window after what the program cannot start without, loaded as sparingly as it loads it."""
_OURS = (
    _TOLD
    + """
import sys
from PySide6.QtWidgets import QGraphicsView
QGraphicsView.paintEvent = watched(QGraphicsView.paintEvent)
from designer.__main__ import main
main([sys.argv[1]])
"""
)


def main(words: list[str]) -> int:
    """Print the medians, and the ratio of ours to the bare one."""
    times = int(words[0]) if words else 7
    bare, libraries, ours = [], [], []
    with tempfile.TemporaryDirectory() as home:
        for _ in range(times + 1):
            bare.append(_seconds(_BARE, home))
            libraries.append(_seconds(_LIBRARIES, home))
            ours.append(_seconds(_OURS, home))
    for place, what in enumerate(("time passed", "processor time")):
        bare_s, least_s, ours_s = ([start[place] for start in starts[1:]] for starts in (bare, libraries, ours))
        print(what)
        print(f"  bare window with one graphics view   {median(bare_s):.3f} s, quickest {min(bare_s):.3f} s")
        print(f"  the same with pydantic and Babel     {median(least_s):.3f} s, quickest {min(least_s):.3f} s")
        print(f"  the article's project                {median(ours_s):.3f} s, quickest {min(ours_s):.3f} s")
        print(f"  ratio                                {median(ours_s) / median(bare_s):.2f} (wanted: at most 4.5)")
        print(f"  ratio of the quickest                {min(ours_s) / min(bare_s):.2f}")
    return 0


def _seconds(program: str, home: str) -> tuple[float, float]:
    """What passed and what the processor worked until the first paint."""
    kept = {key: os.environ[key] for key in ("PATH", "DISPLAY", "SYSTEMROOT") if key in os.environ}
    platform = os.environ.get("QT_QPA_PLATFORM", "offscreen")
    environment = {**kept, "HOME": home, "QT_QPA_PLATFORM": platform, "BEGUN": str(time.monotonic())}
    project = Path(home) / "article.geocluster"
    project.write_bytes((_ROOT / "samples" / "article.geocluster").read_bytes())
    line = [sys.executable, "-c", program, str(project)]
    done = subprocess.run(
        line, cwd=_ROOT, env=environment, capture_output=True, encoding="utf-8", check=False, timeout=120
    )
    if done.returncode:
        sys.exit(done.stderr)
    passed, worked = done.stdout.split()[-2:]
    return float(passed), float(worked)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
