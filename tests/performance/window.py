"""Gestures and edits in the whole window, panels and journal included, on a cluster of 1,000 elements.

Run: ``QT_QPA_PLATFORM=offscreen python -m tests.performance.window [WORD...]``; with words only the rows that hold one
of them. Processor time from the input until nothing is left to do: picture, panels and findings stand. Prints the
median and the 95th percentile. ``--panel NAME`` brings another panel to the front.

The rows "automatic" are edits of the sample's three variants with 120 VMs, whose values follow. In a release that has
Resize, the edit that resizes includes that command, but not its preview.

The rows of Compare and "If this fails" are elapsed time, on the sample of 120 VMs and on the cluster of 320, with the
program's own threads and worker processes, so they need an idle machine. Compare is measured once, when it is first
opened. By then the window has checked the first variant, and its workers have imported the code but computed nothing;
``--cold`` ends them first. ``beside.py`` divides the rows by those of an earlier commit.
"""

import argparse
import gc
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from functools import partial
from importlib import import_module
from importlib.util import find_spec
from itertools import compress
from pathlib import Path
from statistics import median
from time import perf_counter, process_time, sleep

from PySide6.QtCore import QEvent, QPoint, QPointF, QSettings, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.formatting.panel_names import PANELS
from designer.app.runtime.background import TaskRunner
from designer.app.services.preferences import Preferences
from designer.app.window.workspace import Workspace
from designer.base.lazy import cached_property
from designer.comparison.summary.key_rows import OverviewTopic
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.placement import MoveElements
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty, SetVote
from designer.editing.requirements.commands import SetFact
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory
from designer.persistence.files import load, save
from designer.planning.blueprint import Blueprint, build
from tests.support.immediate import ImmediateExecutor

ROUNDS = 21
SAMPLE = Path(__file__).parents[2] / "samples" / "active-active.geocluster"
_NONE, _LEFT = Qt.MouseButton.NoButton, Qt.MouseButton.LeftButton
_MOMENTS = ("first rows", "failures", "recommendation", "overview", "hidden tabs")
_HAS_RESIZE = find_spec("designer.editing.requirements.resize") is not None
_NO_KEY = Qt.KeyboardModifier.NoModifier


def large_cluster(node_gib: int | None = None) -> Design:
    """Eight nodes at each site and 320 VMs, no two of them of one size or load; every third has Dynamic Memory."""
    design = build(Blueprint(8, 8, vms=320))
    if node_gib is not None:
        design = design.evolve(nodes=tuple(node.evolve(memory_mib=node_gib * 1024) for node in design.nodes))
    static = VmMemory()
    dynamic = VmMemory(kind=MemoryKind.DYNAMIC, maximum_mib=8192, demand_mib=4000)
    vms = (
        vm.evolve(memory=(static if n % 3 else dynamic).evolve(startup_mib=1024 + 8 * n), dirty_mib_s=5 + n / 50)
        for n, vm in enumerate(design.vms)
    )
    return design.evolve(vms=tuple(vms))


class Desk:
    """A window of 1920 by 1080 pixels with the large cluster."""

    def __init__(self, application: QApplication, folder: Path, design: Design) -> None:
        self.design = design
        path = folder / "large.geocluster"
        save(Project(designs=(self.design,)), path)
        preferences = Preferences(QSettings(str(folder / "settings.ini"), QSettings.Format.IniFormat))
        self._tasks = TaskRunner(ImmediateExecutor(), ImmediateExecutor())
        self.space = Workspace(application, preferences, self._tasks, recovery_folder=folder)
        self.controller, self.view = self.space.controller, self.space.window.canvas.view
        self.space.show()
        self.space.window.resize(1920, 1080)
        QTest.qWait(300)
        start = process_time()
        self.space.open(path)
        self.space.window.repaint()
        self.opening = [(process_time() - start) * 1000]
        QTest.qWait(1000)

    def rows(self) -> Iterator[tuple[str, Callable[[], list[float]]]]:
        """The name of each row and the function that measures it."""
        view = self.view
        yield "open, until it is painted", lambda: self.opening
        yield "pan", partial(_times, lambda _: view.pan_by(-7, -3))
        yield "zoom", partial(_times, lambda step: view.zoom_by(1.03 if step % 10 < 5 else 1 / 1.03))
        yield "hover", partial(_times, lambda step: self._move(self._on(f"p{1 + step % 4}"), _NONE))
        yield "drag a node", partial(self._drag, "p1", "p1", QPoint(-2, 3))
        yield "drag a site", partial(self._drag, "site-p", "site-p", QPoint(-2, 3))
        yield "drag a node to the other site", partial(self._drag, "p1", "array-s", QPoint(3, 2))
        yield "drag a VM to another node", partial(self._drag, "vm-01", "p2", QPoint(2, 3))
        yield "select a node", partial(_times, lambda step: self.controller.select((f"p{1 + step % 4}",)))
        kinds = ("p1", "vm-01", "array-p", "link-lan")
        yield "select another kind", partial(_times, lambda step: self.controller.select((kinds[step % 4],)))
        for name, (subject, make) in _edits(self.design).items():
            yield name, partial(self._edit, subject, make)
        yield "automatic: rename a VM", partial(self._edit_sample, _rename_vm)
        yield "automatic: drop a node", partial(self._edit_sample, _move_node)
        yield "automatic: drop a VM on another node", partial(self._edit_sample, _move_vm)
        yield "automatic: an edit that resizes", partial(self._edit_sample, _change_growth, resizes=True)

    def tidy(self) -> None:
        """Everything in view, nothing selected, nothing under way."""
        self.controller.select(())
        self.view.fit()
        QTest.qWait(400)
        gc.collect()

    def _edit(self, subject: str, make: Callable[[int], Command]) -> list[float]:
        """As a person does it: what is removed was selected, and what is added becomes so."""
        canvas, times = self.space.window.canvas, []
        for step in range(ROUNDS):
            command, before = make(step), self.controller.project
            self.controller.select(command.element_ids if isinstance(command, RemoveElements) else (subject,))
            _settle()
            times.append(
                _time(partial(canvas.commit_new if isinstance(command, AddElement) else canvas.commit, command))
            )
            assert self.controller.project is not before, "the edit was refused"
            assert not self.controller.judgement.is_stale, "the findings were to be waited for"
            self.controller.undo()
            # Another setting: nothing that rules remember of this round serves the next.
            self.controller.run(SetClusterSetting(self.design.id, "migration.tcp_tolerance_ms", 70_000 + step))
            _settle()
        return sorted(times)

    def _edit_sample(self, make: Callable[[Design, int], Command], *, resizes: bool = False) -> list[float]:
        controller = self.controller
        controller.adopt(load(SAMPLE), None)
        QTest.qWait(1000)

        def edit(step: int) -> None:
            before = controller.design
            controller.break_merging()
            controller.attempt(make(before, step))
            if resizes and _HAS_RESIZE:
                _settle()
                design_ids = tuple(design.id for design in controller.project.designs)
                controller.attempt(import_module("designer.editing.requirements.resize").Resize(design_ids))
            assert not resizes or controller.design.nodes != before.nodes, "the servers were to change"

        return _times(edit)

    def _drag(self, held: str, over: str, by: QPoint) -> list[float]:
        if self.view.canvas.value.symbol_of(held) is None:  # summarised in the fitted diagram
            self.view.zoom_to(1.0, self._on(over))
            QTest.qWait(400)
        start, target = self._on(held), self._on(over)
        QTest.mousePress(self.view.viewport(), _LEFT, _NO_KEY, start)
        QTest.qWait(200)
        times = _times(lambda step: self._move(target + by * (step + 1), _LEFT))
        QTest.keyClick(self.view, Qt.Key.Key_Escape)
        QTest.mouseRelease(self.view.viewport(), _LEFT, _NO_KEY, start)
        return times

    def _on(self, element_id: str) -> QPoint:
        box = self.view.canvas.value.symbol_of(element_id).outline.bounds()
        return self.view.mapFromScene(box.centre.x, box.y + 10)

    def _move(self, to: QPoint, buttons: Qt.MouseButton) -> None:
        viewport = self.view.viewport()
        spot = QPointF(viewport.mapToGlobal(to))
        QApplication.sendEvent(viewport, QMouseEvent(QEvent.Type.MouseMove, QPointF(to), spot, _NONE, buttons, _NO_KEY))


class SampleDesk:
    """A window of 1366 by 768 pixels with a project, whose jobs run in the background."""

    def __init__(self, application: QApplication, folder: Path, project: Path, *, is_cold: bool) -> None:
        self._name, self._is_cold = project.stem, is_cold
        preferences = Preferences(QSettings(str(folder / "sample.ini"), QSettings.Format.IniFormat))
        self.tasks = TaskRunner()
        self.space = Workspace(application, preferences, self.tasks, recovery_folder=folder)
        self.space.show()
        self.space.window.resize(1366, 768)
        self.space.open(project)
        _wait_until(lambda: self.space.window.each.guide.failures.cards[0].outcome.text() != "")

    def rows(self) -> Iterator[tuple[str, Callable[[], list[float]]]]:
        if len(self.space.controller.project.designs) > 1:
            for moment in _MOMENTS:
                yield f"compare: {moment}", lambda moment=moment: [self._comparing[moment]]
        yield f"if this fails, {self._name}: the edit stands", lambda: sorted(edit for edit, _ in self._edits)
        yield f"if this fails, {self._name}: cards follow", lambda: sorted(cards for _, cards in self._edits)

    def tidy(self) -> None:
        _rest(1)
        gc.collect()

    @cached_property
    def _edits(self) -> list[tuple[float, float]]:
        """Each edit changes the time on the card of a node failure."""
        controller, times = self.space.controller, []
        note = self.space.window.each.guide.failures.cards[0].note
        for step in range(ROUNDS):
            before, start = note.text(), perf_counter()
            boot_ms = (300_000, 600_000)[step % 2] + step
            controller.run(SetClusterSetting(controller.design_id, "timings.vm_boot_ms", boot_ms))
            _settle()
            edited = perf_counter()
            _wait_until(lambda before=before: note.text() != before)
            times.append(((edited - start) * 1000, (perf_counter() - start) * 1000))
            _wait_until(lambda: not controller.judgement.is_stale)
        return times

    @cached_property
    def _comparing(self) -> dict[str, float]:
        """When each of the ``_MOMENTS`` was painted."""
        if self._is_cold:
            self.tasks._executors.shutdown()
        _rest(3)
        start, times = perf_counter(), {}

        def note_moments() -> bool:
            page = self.space.window.pages.compare
            known = {row.key for row in page.overview.table.facts.rows if row.cells[1].hint}
            recommends = bool(page.card.name.text())
            reached = (
                OverviewTopic.HARDWARE in known,
                OverviewTopic.SITE in known,
                recommends,
                recommends and OverviewTopic.DOWNTIME in known,
                not page.is_stale,
            )
            _settle()
            for moment in compress(_MOMENTS, reached):
                times.setdefault(moment, (perf_counter() - start) * 1000)
            return len(times) == len(_MOMENTS)

        self.space.controller.set_mode(Mode.COMPARE)
        _wait_until(note_moments)
        self.space.controller.set_mode(Mode.DESIGN)
        return times


def _wait_until(is_done: Callable[[], bool]) -> None:
    limit = perf_counter() + 120
    _settle()
    while not is_done():
        assert perf_counter() < limit, "the result did not come"
        sleep(0.005)  # unlike QTest.qWait, lets the other threads run
        _settle()


def _rest(seconds: float) -> None:
    end = perf_counter() + seconds
    _wait_until(lambda: perf_counter() > end)


def _edits(design: Design) -> dict[str, tuple[str, Callable[[int], Command]]]:
    """By name: what is selected, and the edit of each round."""
    variant, lun, line = design.id, design.luns[0].id, design.replication_links[0].id
    fact = partial(SetProperty, variant)
    return {
        "move a node": ("p1", lambda step: MoveElements(variant, ("p1",), -1 - step, 0)),
        "rename a VM": ("vm-01", lambda step: fact("vm-01", "name", f"Name {step}")),
        "processors of a node": ("p1", lambda step: fact("p1", "cores_per_socket", 9 + step)),
        "vote of a node": ("p1", lambda step: SetVote(variant, f"p{1 + step % 8}", 0)),
        "memory of a VM": ("vm-01", lambda step: fact("vm-01", "memory.startup_mib", 2048 + step)),
        "size of a LUN": (lun, lambda step: fact(lun, "r1.size_gib", 200 + step)),
        "latency of a line": (line, lambda step: fact(line, "rtt_us", 900 + step)),
        "timing of the cluster": ("p1", lambda step: SetClusterSetting(variant, "timings.vm_boot_ms", 9000 + step)),
        "host of a VM": ("vm-01", lambda step: MoveVms(variant, (f"vm-{17 + 8 * step}",), f"p{2 + step % 7}")),
        "add a VM": ("p1", lambda step: AddElement(variant, ElementKind.VM, inside=f"p{1 + step % 8}")),
        "remove a VM": ("p1", lambda step: RemoveElements(variant, (f"vm-{200 + step}",))),
        "remove a line": ("p1", lambda step: RemoveElements(variant, (design.san_links[step % 16].id,))),
        "add a node": ("p1", lambda step: AddElement(variant, ElementKind.NODE, 40 + 8 * step, 900, inside="site-p")),
        "remove a node": ("p1", lambda step: RemoveElements(variant, (design.nodes[1 + step % 15].id,))),
    }


def _rename_vm(design: Design, step: int) -> Command:
    return SetProperty(design.id, design.vms[-1].id, "name", f"Name {step}")


def _move_node(design: Design, _step: int) -> Command:
    return MoveElements(design.id, ("p1",), -1, 0)


def _move_vm(design: Design, step: int) -> Command:
    source, target = ("p1", "p2") if step % 2 else ("p2", "p1")
    return MoveVms(design.id, (design.vms_on(source)[step // 2].id,), target)


def _change_growth(design: Design, step: int) -> Command:
    return SetFact(design.id, "growth", step if step % 2 else 80 + step)


def _times(act: Callable[[int], object]) -> list[float]:
    return sorted(_time(partial(act, step)) for step in range(ROUNDS))


def _time(act: Callable[[], object]) -> float:
    start = process_time()
    act()
    _settle()
    return (process_time() - start) * 1000


def _settle() -> None:
    for _ in range(4):
        QApplication.processEvents()


def _print_rows(desk: Desk | SampleDesk, words: list[str]) -> None:
    for name, measure in desk.rows():
        if not words or any(word in name for word in words):
            desk.tidy()
            times = measure()
            usual, slow = median(times), times[int(len(times) * 0.95)]
            print(f"{name:<44}{usual:7.1f} /{slow:7.1f}")
    desk.space.window.close_quietly()


def main(arguments: list[str]) -> None:
    """Print the table."""
    sides = {name: side for side, names in PANELS.items() for name in names}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--panel", choices=sides, default="problems")
    parser.add_argument("--node-gib", type=int, help="memory of each node; by default one could carry all VMs")
    parser.add_argument("--cold", action="store_true", help="Compare has to start its workers")
    asked = parser.parse_args(arguments)
    application = QApplication(["geocluster", "-style", "fusion"])
    gc.disable()  # as in the program, which collects between events
    with tempfile.TemporaryDirectory() as folder:
        desk = Desk(application, Path(folder), large_cluster(asked.node_gib))
        desk.space.window.panels.show_panel(sides[asked.panel], asked.panel)
        print(f"{sum(1 for _ in desk.design.elements())} elements; ms: median / 95 of 100")
        _print_rows(desk, asked.words)
        large = Path(folder, "320 VMs.geocluster")
        save(Project(designs=(desk.design,)), large)
        for project in (Path(shutil.copy(SAMPLE, Path(folder, "120 VMs.geocluster"))), large):
            live = SampleDesk(application, Path(folder), project, is_cold=asked.cold)
            _print_rows(live, asked.words)
            live.tasks.shutdown()


if __name__ == "__main__":
    __spec__ = find_spec("designer.__main__")  # as in the program, or each worker would import this module and Qt
    main(sys.argv[1:])
