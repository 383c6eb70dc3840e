"""A drag on the canvas, beside 0.9.0: ``QT_QPA_PLATFORM=offscreen python -m tests.performance.drag``.

The goal is at most 1.2 times. Each time is the processor time of one step with its painting, averaged over the drag.
The least of several tries counts, in processes that take turns.
"""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from time import process_time

from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.editing.layout import bounds
from designer.model.design import Design
from designer.model.layout import Place
from designer.model.surroundings import ExternalBox
from tests.performance import canvas
from tests.performance.crowd import crowd
from tests.performance.earlier import NO_SLOWER, ROOT, unpack
from tests.support.builders import two_plus_one
from tests.support.surroundings import DMZ, PROXY, WALL, annotated

RELEASE = "ca1f852a"
ROUNDS = 5
STEPS = 30


def framed_design() -> Design:
    """A 2+1 with a frame round two boxes, and another round an array."""
    design = annotated(two_plus_one())
    array = bounds.boxes(design)["array-s"]
    frame = ExternalBox(id="box-9", name="Phase 2", is_frame=True)
    place = Place(element=frame.id, x=array.x - 8, y=array.y - 32, width=array.width + 16, height=array.height + 40)
    return design.evolve(boxes=(*design.boxes, frame), layout=design.layout.with_places(place))


def step_ms(design: Design, element_id: str, step: QPoint, along: tuple[str, ...] = ()) -> float:
    """Hold the element by its top left corner, where a site and a frame have their titles, and drag it."""
    canvas.crowd = lambda _: design
    shown = canvas.Ours(0)
    shown.close_up(element_id)
    shown.select((element_id, *along))
    rect = shown.canvas.picture.symbol_of(element_id).outline.bounds()
    viewport = shown.view.viewport()
    start = shown.view.mapFromScene(rect.x + 24, rect.y + 14)
    QTest.mousePress(viewport, Qt.MouseButton.LeftButton, pos=start)
    began = process_time()
    for count in range(1, STEPS + 1):
        QTest.mouseMove(viewport, start + step * count)
        QApplication.processEvents()
    spent_s = process_time() - began
    assert shown.canvas.picture.symbol_of(element_id).outline.bounds() != rect, f"{element_id} has not moved"
    QTest.keyClick(shown.view, Qt.Key.Key_Escape)
    QTest.mouseRelease(viewport, Qt.MouseButton.LeftButton, pos=start)
    shown.canvas.close()
    return 1000 * spent_s / STEPS


def drags_ms() -> dict[str, float]:
    """Drag with the program in the working directory."""
    QApplication([])
    design = framed_design()
    left = QPoint(-8, 4)
    return {
        "a node among 400": step_ms(crowd(400), "node-100", left),
        "a node": step_ms(design, "p1", left),
        "a box out of its frame": step_ms(design, WALL.id, left),
        "a site with a frame": step_ms(design, "site-s", QPoint(8, 4)),
        # In 0.9.0 the boxes move only if they are selected.
        "a frame with two boxes": step_ms(design, DMZ.id, left, (WALL.id, PROXY.id)),
    }


def measured_in(tree: Path) -> dict[str, float]:
    command = [sys.executable, __file__, "-"]
    return json.loads(subprocess.check_output(command, cwd=tree, env=os.environ | {"PYTHONPATH": str(tree)}))


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        released = unpack(RELEASE, Path(folder))
        rounds = [(measured_in(released), measured_in(ROOT)) for _ in range(ROUNDS)]
    is_met = True
    for name in rounds[0][0]:
        before_ms = min(before[name] for before, _ in rounds)
        today_ms = min(today[name] for _, today in rounds)
        print(f"{name:24}{today_ms / before_ms:5.2f}{today_ms:7.1f} ms")
        is_met = is_met and today_ms <= NO_SLOWER * before_ms
    return 0 if is_met else 1


if __name__ == "__main__":
    if sys.argv[1:]:
        print(json.dumps(drags_ms()))
    else:
        sys.exit(main())
