"""The first frame of a drain that is added as the twentieth action, beside the same drain as the first.

Run: ``QT_QPA_PLATFORM=offscreen python -m tests.performance.adding``. It is the processor time from the choice until
the whole window is painted, on the sample of 120 VMs. The earlier actions are those of a patch night, and they leave
every VM on its own node, so that both drains move the same VMs.
"""

import gc
import tempfile
from functools import partial
from pathlib import Path
from statistics import median

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind, Scenario
from designer.persistence.files import load
from tests.performance.window import Desk, _time

_SAMPLE = Path(__file__).resolve().parents[2] / "samples" / "stretch-or-replicate.geocluster"
_ROUNDS = 5
_EARLIER_COUNT = 19
_MOST_RATIO = 1.5


def _earlier_actions(design: Design) -> list[Action]:
    kinds = (ActionKind.DRAIN, ActionKind.SHUTDOWN, ActionKind.START, ActionKind.RESUME)
    actions = [Action(kind=kind, target=node.id) for node in design.nodes[:4] for kind in kinds]
    return actions + [Action(kind=ActionKind.WAIT, wait_ms=600_000)] * (_EARLIER_COUNT - len(actions))


def _drain_and_pause(page: SimulatePage, design: Design) -> None:
    page.add_action(Action(kind=ActionKind.DRAIN, target=design.nodes[0].id))
    page.playback.pause()


def time_of_drain(page: SimulatePage, design: Design, earlier: list[Action]) -> float:
    """Return the milliseconds until the first frame."""
    page.run_scenario(Scenario(id="run", name="run", sequence=tuple(earlier)))
    page.playback.to_end()
    QTest.qWait(100)
    gc.collect()
    time_ms = _time(partial(_drain_and_pause, page, design))
    assert page.facts is not None
    assert len(page.facts.timeline.actions) == len(earlier) + 1
    assert page.facts.timeline.actions[-1].moved
    return time_ms


def main() -> None:
    """Print both times and their ratio."""
    application = QApplication(["geocluster", "-style", "fusion"])
    gc.disable()  # as in the program, which collects between events
    design = load(_SAMPLE).designs[0]
    with tempfile.TemporaryDirectory() as folder:
        desk = Desk(application, Path(folder), design)
        desk.controller.set_mode(Mode.SIMULATE)
        page = desk.space.window.pages.simulate
        earlier = _earlier_actions(design)
        rounds = [(time_of_drain(page, design, []), time_of_drain(page, design, earlier)) for _ in range(_ROUNDS)]
        desk.space.window.close_quietly()
    first, twentieth = (median(times) for times in zip(*rounds, strict=True))
    print(f"first {first:.0f} ms, twentieth {twentieth:.0f} ms: {twentieth / first:.2f} times, at most {_MOST_RATIO}")


if __name__ == "__main__":
    main()
