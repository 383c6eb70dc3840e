"""The window's first paint with the article's project, beside that of an earlier commit.

``python -m tests.performance.startup [--starts N] [--against COMMIT]``

The two programs start in turn, and each is timed from the start of its process to the end of the canvas's first paint.
The first pair of starts warms the disk's cache and is not counted. It exits with 1 if today's program is slower.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from tests.performance.earlier import BASELINE, NO_SLOWER, ROOT, unpack

_START_AND_STOP_AT_FIRST_PAINT = """
import os, sys, time
from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QGraphicsView

def stop():
    print(time.process_time(), flush=True)
    os._exit(0)

def paint_and_stop(view, event, paint=QGraphicsView.paintEvent):
    paint(view, event)
    if view.isVisible():
        QTimer.singleShot(0, stop)

QGraphicsView.paintEvent = paint_and_stop
from designer.__main__ import main
main([sys.argv[1]])
"""


def first_paint_s(tree: Path) -> float:
    """Return the processor time until the program in this tree has painted its canvas, in a new home folder."""
    with tempfile.TemporaryDirectory() as home:
        project = shutil.copy(tree / "samples" / "article.geocluster", home)
        environment = {key: os.environ[key] for key in ("PATH", "DISPLAY", "SYSTEMROOT") if key in os.environ}
        environment["HOME"] = home
        environment["QT_QPA_PLATFORM"] = os.environ.get("QT_QPA_PLATFORM", "offscreen")
        command = [sys.executable, "-c", _START_AND_STOP_AT_FIRST_PAINT, project]
        printed = subprocess.check_output(command, cwd=tree, env=environment, encoding="utf-8", timeout=120)
    return float(printed.split()[-1])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--starts", type=int, default=7)
    parser.add_argument("--against", metavar="COMMIT", default=BASELINE)
    chosen = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        earlier = unpack(chosen.against, Path(folder))
        pairs = [(first_paint_s(earlier), first_paint_s(ROOT)) for _ in range(chosen.starts + 1)]
    counted = pairs[1:]
    ratio = median(today_s / earlier_s for earlier_s, today_s in counted)
    print(f"first paint {ratio:5.2f}{median(today_s for _, today_s in counted):7.2f} s")
    return int(ratio > NO_SLOWER)


if __name__ == "__main__":
    sys.exit(main())
