"""The window's resident memory and its number of widgets during a long random walk. Linux only.

Run: ``QT_QPA_PLATFORM=offscreen python -m tests.performance.memory [STEPS] [--seed N] [--every N]``. The walk does not
wait for jobs, so two runs of a seed differ. Garbage is collected as in the program, and worker processes are not
counted. The figures go up and down with the tabs and pages that are open; a leak shows as a floor that keeps rising.
"""

import argparse
import gc
import mmap
import tempfile
from pathlib import Path

from PySide6.QtWidgets import QApplication

from designer.__main__ import _GC_THRESHOLDS
from designer.app.runtime.garbage_collection import Collector
from tests.support.random_walk import random_walk


def resident_mb() -> int:
    pages = int(Path("/proc/self/statm").read_text(encoding="ascii").split()[1])
    return round(pages * mmap.PAGESIZE / 1e6)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("steps", nargs="?", type=int, default=3000)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--every", type=int, default=250)
    options = parser.parse_args()
    application = QApplication(["memory", "-style", "fusion"])
    gc.set_threshold(*_GC_THRESHOLDS)
    collector = Collector(application)
    with (
        tempfile.TemporaryDirectory() as folder,
        random_walk(application, Path(folder), seed=options.seed, is_patient=False) as walk,
    ):
        print("step     MB  widgets  tabs")
        while walk.step < options.steps:
            walk.take_steps(min(options.every, options.steps - walk.step))
            widgets, tabs = len(QApplication.allWidgets()), len(walk.shell._workspaces)
            print(f"{walk.step:4} {resident_mb():6} {widgets:8} {tabs:5}", flush=True)
        walk.check_the_end()
    collector.stop()
    gc.collect()  # icons must not outlive the application


if __name__ == "__main__":
    main()
