"""Frames of Patch night while If this fails now is computed, beside 0.9.0: ``python -m tests.performance.outlook``.

With 120 VMs the goal is at most 1.2 times. A frame is the elapsed time until the whole window is painted, with the
program's real threads and worker process. With 1,000 VMs it gives the wait for the current line's answer, the longest
frame meanwhile, and the worker's processor time after the page is left. Set ``QT_QPA_PLATFORM=offscreen`` without a
display.
"""

import gc
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from multiprocessing import active_children
from pathlib import Path
from statistics import mean

from PySide6.QtCore import QSettings
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.runtime.background import TaskRunner
from designer.app.services.preferences import Preferences
from designer.app.window.workspace import Workspace
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.performance.earlier import NO_SLOWER, ROOT, unpack

RELEASE = "ca1f852a"
ROUNDS, FRAMES, PER_SECOND = 3, 240, 30
PATCH_NIGHT = Scenario(id="run", name="patch-night", from_runbook=ScenarioName.PATCH_NIGHT)


def wait(time_s: float) -> None:
    """Turn the event loop. ``QTest.qWait`` would keep the interpreter's lock from the jobs."""
    end_s = time.perf_counter() + time_s
    while time.perf_counter() < end_s:
        QApplication.processEvents()
        time.sleep(0.01)


def wait_until(is_done: Callable[[], object]) -> None:
    while not is_done():
        wait(0.02)


@contextmanager
def simulating(design, scenario) -> Iterator[Workspace]:
    """Open a window on the scenario's run, paused."""
    application = QApplication(["geocluster", "-style", "fusion"])
    gc.disable()  # as in the program, which collects between events
    with tempfile.TemporaryDirectory() as folder:
        save(Project(designs=(design,)), Path(folder, "design.geocluster"))
        tasks, settings = TaskRunner(), QSettings(f"{folder}/settings.ini", QSettings.Format.IniFormat)
        space = Workspace(application, Preferences(settings), tasks, recovery_folder=Path(folder))
        space.show()
        space.window.resize(1366, 768)
        space.open(Path(folder, "design.geocluster"))
        wait(4)  # the checks of the design come first
        space.controller.set_mode(Mode.SIMULATE)
        page = space.window.pages.simulate
        page.run_scenario(scenario)
        wait_until(lambda: page.shows_run and not page.is_computing)
        page.playback.pause()
        yield space
        space.window.close_quietly()
        tasks.shutdown()


def frame_s(page, position_s: float) -> float:
    began = time.perf_counter()
    page.playback.seek(position_s)
    for _ in range(4):
        QApplication.processEvents()
    spent_s = time.perf_counter() - began
    time.sleep(max(1 / PER_SECOND - spent_s, 0))
    return spent_s


def mean_frame_ms() -> float:
    """Play the first seconds with the program in the working directory."""
    with simulating(load(Path("samples", "active-active.geocluster")).designs[0], PATCH_NIGHT) as space:
        page = space.window.pages.simulate
        return 1000 * mean(frame_s(page, 2 + frame / PER_SECOND) for frame in range(FRAMES))


def workers_s() -> float:
    """Return the processor time of the worker processes so far. It reads Linux's /proc."""
    fields = (Path(f"/proc/{child.pid}/stat").read_text(encoding="ascii").split() for child in active_children())
    return sum(int(field[13]) + int(field[14]) for field in fields) / os.sysconf("SC_CLK_TCK")


def report_large_design() -> None:
    drain = Scenario(id="run", name="drain", sequence=(Action(kind=ActionKind.DRAIN, target="p1"),))
    with simulating(build(Blueprint(16, 16, WitnessPlace.THIRD, vms=1000)), drain) as space:
        page, began, frames_s = space.window.pages.simulate, time.perf_counter(), []
        while page.view.outlooks.current is None or not frames_s:
            frames_s.append(frame_s(page, 2 + len(frames_s) % 90 / PER_SECOND))
        print(f"1,000 VMs: answered in {time.perf_counter() - began:.1f} s, longest frame {max(frames_s):.2f} s")
        page.playback.to_end()
        page.add_action(Action(kind=ActionKind.DRAIN, target="p2"))
        wait_until(lambda: not page.is_computing)
        wait(1)
        space.controller.set_mode(Mode.DESIGN)
        wait(1)
        before_s = workers_s()
        wait(3)
        print(f"after the page is left, the worker uses {workers_s() - before_s:.1f} s in 3 s")


def measured_in(tree: Path) -> float:
    command = [sys.executable, __file__, "frames"]
    return float(subprocess.check_output(command, cwd=tree, env=os.environ | {"PYTHONPATH": str(tree)}))


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        released = unpack(RELEASE, Path(folder))
        rounds = [(measured_in(released), measured_in(ROOT)) for _ in range(ROUNDS)]
    before_ms, today_ms = map(min, zip(*rounds, strict=True))
    print(f"120 VMs: a frame takes {today_ms:.1f} ms, {today_ms / before_ms:.2f} times that of 0.9.0")
    report_large_design()
    return 0 if today_ms <= NO_SLOWER * before_ms else 1


if __name__ == "__main__":
    if sys.argv[1:]:
        print(mean_frame_ms())
    else:
        sys.exit(main())
