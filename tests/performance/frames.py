"""Time the frames of Simulate while a presenter steps through a film: ``python -m tests.performance.frames``.

The page has 1920 × 1080 pixels. A clock that advances by a sixtieth of a second drives the motion, so every frame is
drawn however slow the machine is. A frame's figure is the processor time of the window's thread, from the tick until
everything is painted. The benchmark exits with 1 if an aim is missed.
"""

import argparse
import os
import sys
import tempfile
from pathlib import Path
from statistics import median, quantiles
from time import thread_time

from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QApplication

from designer.__main__ import main as run_program
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.app.runtime.background import TaskRunner
from designer.app.services.context import build_context
from designer.app.services.preferences import Preferences
from designer.persistence.files import load
from tests.performance.waits import write_inventory
from tests.support.immediate import ImmediateExecutor
from tests.support.operating import sequence

NODES = {10: "2+1", 120: "3+3", 1000: "10+10"}
AIMS_MS = {10: 1000 / 60, 120: 1000 / 60, 1000: 1000 / 30}
"""The time within which 95 % of the frames should be drawn, by the number of VMs."""


def stories_of(design):
    vm, first, last = design.vms[0], design.nodes[0], design.nodes[-1]
    target = first if design.node(vm.node).site == last.site else last
    return {
        "a live migration": (f"migrate {vm.id} {target.id}",),
        "a drain": (f"drain {first.id}",),
        "a site is lost and returns": (f"fail site:{first.site}", f"repair site:{first.site}", "failback"),
    }


def frame_times_ms(page, story):
    """Step through the story, and return the time of each frame."""
    playback, now_s = page.playback, 0.0
    playback._seconds = lambda: now_s
    page.run_scenario(sequence(*story))
    while page.is_computing:
        QApplication.processEvents()
    playback.to_start()
    QApplication.processEvents()

    times_ms = []
    while not playback.is_at_end:
        now_s += 1 / 60
        began_s = thread_time()
        if playback.is_stepping:
            playback.tick()
        else:
            playback.step_forward()
        QApplication.processEvents()
        times_ms.append(1000 * (thread_time() - began_s))
    return times_ms


def imported_project(folder, count, seed):
    inventory, project = folder / f"{count}.csv", folder / f"{count}.geocluster"
    write_inventory(inventory, count, seed)
    run_program(["import", str(inventory), "-o", str(project), "--nodes", NODES[count]])
    return load(project)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("counts", nargs="*", type=int, choices=NODES, default=list(NODES))
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    os.environ.setdefault("QT_QPA_PLATFORM", "offscreen")
    application = QApplication([])
    rows, miss_count = [], 0
    with tempfile.TemporaryDirectory() as home:
        preferences = Preferences(QSettings(str(Path(home, "settings.ini")), QSettings.Format.IniFormat))
        context = build_context(preferences, TaskRunner(ImmediateExecutor(), ImmediateExecutor()))
        for count in options.counts:
            controller = DocumentController(imported_project(Path(home), count, options.seed))
            controller.set_mode(Mode.SIMULATE)
            page = SimulatePage(controller, context)
            page.resize(1920, 1080)
            page.show()
            for name, story in stories_of(controller.design).items():
                times_ms = frame_times_ms(page, story)
                slow_ms = quantiles(times_ms, n=20)[-1]
                miss_count += slow_ms > AIMS_MS[count]
                figures = f"median {median(times_ms):5.1f} ms   95 % {slow_ms:5.1f} ms   aim {AIMS_MS[count]:4.1f} ms"
                rows.append(f"{count:5} VMs   {name:27} {len(times_ms):5} frames   {figures}")
            page.close()
    application.quit()
    print("\n".join(rows))
    return 1 if miss_count else 0


if __name__ == "__main__":
    sys.exit(main())
