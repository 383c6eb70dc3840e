"""The frame time of playback in Simulate, beside that of panning the same design in Design.

Run: ``QT_QPA_PLATFORM=offscreen python -m tests.performance.playback [PROJECT ...]``. A frame is the processor time
from the input until the whole window is painted. Playback is sampled in short bursts over the whole film. Projects need
the sites of ``geocluster new``; they are measured with the loss of the primary site.
"""

import gc
import sys
import tempfile
from collections.abc import Iterator
from functools import partial
from pathlib import Path
from statistics import mean, median

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.scenarios.standard_scenarios import failure
from designer.model.design import Design
from designer.model.scenario import Movement, MovementKind, Scenario
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.performance.window import Desk, _time, _times

_PER_SECOND, _BURSTS, _BURST_FRAMES = 30, 40, 6
_ARTICLE = Path(__file__).resolve().parents[2] / "samples" / "article.geocluster"
_MIGRATION = Scenario(id="move", name="move", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
_SITE_LOSS = failure("site:site-p")


def _runs(projects: list[str]) -> Iterator[tuple[str, Design, Scenario]]:
    for name in projects:
        yield Path(name).stem, load(name).designs[0], _SITE_LOSS
    if not projects:
        article = next(design for design in load(_ARTICLE).designs if design.id == "two-plus-one")
        yield "article, migration", article, _MIGRATION
        yield "article, site loss", article, _SITE_LOSS
        yield "120 VMs, site loss", build(Blueprint(3, 3, WitnessPlace.THIRD, vms=120)), _SITE_LOSS


def _measure(desk: Desk, scenario: Scenario) -> tuple[list[float], list[float]]:
    """Return the sorted frame times of panning and of playback."""
    desk.tidy()
    panning = _times(lambda _: desk.view.pan_by(-7, -3))
    desk.controller.set_mode(Mode.SIMULATE)
    page = desk.space.window.pages.simulate
    page.run_scenario(scenario)
    page.playback.pause()
    QTest.qWait(400)
    playing = []
    for burst in range(_BURSTS):
        start_s = page.playback.pace.total * burst / _BURSTS
        times = [_time(partial(page.playback.seek, start_s + frame / _PER_SECOND)) for frame in range(_BURST_FRAMES)]
        playing += times[1:]  # the first is a jump
    return panning, sorted(playing)


def main(projects: list[str]) -> None:
    """Print the table."""
    application = QApplication(["geocluster", "-style", "fusion"])
    gc.disable()  # as in the program, which collects between events
    print(f"{'ms a frame':<22}{'pan':>7}{'playback':>10}{'mean':>7}{'95th':>7}{'median / pan':>14}")
    for name, design, scenario in _runs(projects):
        with tempfile.TemporaryDirectory() as folder:
            desk = Desk(application, Path(folder), design)
            panning, playing = _measure(desk, scenario)
            desk.space.window.close_quietly()
        pan, play, slow = median(panning), median(playing), playing[int(len(playing) * 0.95)]
        print(f"{name:<22}{pan:7.1f}{play:10.1f}{mean(playing):7.1f}{slow:7.1f}{play / pan:14.1f}")


if __name__ == "__main__":
    main(sys.argv[1:])
