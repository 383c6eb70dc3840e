"""A session in the window for the benchmark ``waits``: ``window_session.py PROJECT`` prints its figures as JSON.

A figure is the processor time of the window and its workers, from the user's action until its result is there. A stall
is the longest time in which the window does not respond. This script runs whichever program is on the path, so it uses
only what release 2.0.0 has too. It reads ``/proc``.
"""

import json
import multiprocessing
import os
import sys
import traceback
from contextlib import suppress
from importlib.util import find_spec
from pathlib import Path
from time import perf_counter, process_time, thread_time

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QAbstractButton, QApplication, QDialog, QFileDialog, QLabel, QLineEdit

from designer.__main__ import main as run_program
from designer.app.document.document_controller import Mode
from designer.app.services.preferences import Theme
from designer.app.window.shell import Shell
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.variants import RecommendDesign
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName

_TURN_MS = 15
_REST_S = 1.2
"""Longer than the program's delays, and than the interval at which it collects garbage."""


def worker_stats():
    """Yield the fields of each worker's ``/proc/PID/stat`` that follow its name. Its running helpers count too."""
    process_ids = [worker.pid for worker in multiprocessing.active_children()]
    while process_ids:
        folder = Path(f"/proc/{process_ids.pop()}")
        with suppress(OSError):  # it has just ended
            yield (folder / "stat").read_text("utf-8").rpartition(")")[2].split()
            for children in folder.glob("task/*/children"):
                process_ids += children.read_text("utf-8").split()


def processor_s():
    """Return the processor time of the window and of all its workers, also those that have ended."""
    ticks = sum(int(field) for stat in worker_stats() for field in stat[11:15])
    ended = os.times()
    return process_time() + ticks / os.sysconf("SC_CLK_TCK") + ended.children_user + ended.children_system


class Waiter(QTimer):
    """Resumes the session whenever the event loop turns, and notes the longest time between two turns."""

    def __init__(self, shell):
        super().__init__(shell, interval=_TURN_MS)
        self._workspace = shell._workspaces[0]
        self._workspace.window.resize(1366, 768)
        self._figures = {}
        self._stall_s = 0.0
        self._last_turn = thread_time()
        self._session = self._act()
        self.timeout.connect(self._turn)

    @property
    def _pages(self):
        return self._workspace.window.pages

    def _turn(self):
        self._stall_s = max(self._stall_s, thread_time() - self._last_turn)
        self._last_turn = thread_time()
        try:
            next(self._session)
        except StopIteration:
            print(json.dumps(self._figures), flush=True)
            QApplication.exit()
        except Exception:  # noqa: BLE001 - the timer would only call again
            traceback.print_exc()
            QApplication.exit(1)

    def _wait(self, name, act, is_done=None):
        """Act, note the time until the result is there, and let the program come to rest.

        Without ``is_done``, the time until it rests counts.
        """
        began_s = processor_s()
        act()
        yield
        if is_done is None:
            yield from self._rest()
        else:
            while not is_done():
                yield
        self._figures[name] = processor_s() - began_s
        if is_done is not None:
            yield from self._rest()

    def _rest(self):
        last_busy = perf_counter()
        while perf_counter() - last_busy < _REST_S:
            yield
            if self._workspace._tasks._waiting:
                last_busy = perf_counter()

    def _act(self):
        yield
        self._figures["start"] = process_time()
        yield from self._rest()
        self._stall_s = 0.0
        yield from self._design()
        yield from self._compare_and_document()
        yield from self._wait("theme", lambda: setattr(self._workspace.context.preferences, "theme", Theme.DARK))
        yield from self._simulate()
        yield from self._import()
        self._figures["longest stall"] = self._stall_s

    def _design(self):
        controller = self._workspace.controller
        edit = SetClusterSetting(controller.design_id, "timings.vm_boot_ms", 420_000)
        yield from self._wait("an edit, with its findings", lambda: controller.run(edit))
        yield from self._wait("Save", lambda: self._trigger("file.save"))
        yield from self._wait("Requirements", lambda: controller.set_mode(Mode.REQUIREMENTS))
        began_s = processor_s()
        yield from self._wait("Propose, its first variant", lambda: _click("Propose variants…"), _shows_a_proposal)
        self._figures["Propose"] = processor_s() - began_s
        _close_dialogs()

    def _compare_and_document(self):
        controller, pages = self._workspace.controller, self._pages
        yield from self._compare()
        yield from self._wait("a failure in all variants", pages.compare.play_deciding)
        pages.compare.player.stop()
        controller.run(RecommendDesign(controller.design_id))
        yield from self._wait("the preview", lambda: controller.set_mode(Mode.DOCUMENT), self._has_preview)
        renaming = SetProperty(controller.design_id, controller.design.vms[-1].id, "name", "renamed")
        yield from self._wait("the preview after a rename", lambda: controller.run(renaming), self._has_preview)
        yield from self._wait("Present", lambda: self._trigger("view.present"))
        self._workspace.window.presenter.slides.close()
        controller.set_mode(Mode.DESIGN)
        yield from self._wait("Export's checklist", lambda: self._trigger("file.export"), _has_checklist)
        yield from self._wait("Export", _confirm_export)
        assert list(Path().rglob("*.pdf")), "Export has written no document"

    def _compare(self):
        """Note when the overview has its whole table and its recommendation, and when the other tabs are done too."""
        began_s = processor_s()
        self._workspace.controller.set_mode(Mode.COMPARE)
        page = self._pages.compare
        while page._ranking is None:
            yield
        self._figures["Compare, its overview"] = processor_s() - began_s
        while page.is_stale:
            yield
        self._figures["Compare"] = processor_s() - began_s
        yield from self._rest()

    def _simulate(self):
        controller = self._workspace.controller
        yield from self._wait("Simulate", lambda: controller.set_mode(Mode.SIMULATE))
        page = self._pages.simulate
        outlooks = page.view.outlooks
        drain = Action(kind=ActionKind.DRAIN, target=controller.design.nodes[0].id)

        def has_outlook():
            if self._has_film() and outlooks.line < 0:
                page.playback.to_end()
            return outlooks.line >= 0 and outlooks.current is not None

        yield from self._wait("If this fails now", lambda: page.add_action(drain), has_outlook)
        yield from self._wait("Patch night", self._play_patch_night, self._has_film)
        page.playback.to_end()
        yield from self._rest()
        yield from self._wait("one more action", lambda: page.add_action(drain), self._has_film)

    def _import(self):
        def choose_inventory():
            dialog = next(widget for widget in _dialogs() if isinstance(widget, QFileDialog))
            dialog.findChild(QLineEdit, "fileNameEdit").setText(str(Path("inventory.csv").resolve()))
            dialog.accept()

        self._trigger("file.import")
        yield from self._rest()
        yield from self._wait("Import, reading the list", choose_inventory)
        _close_dialogs()

    def _trigger(self, action_id):
        assert self._workspace.window.actions_set.trigger(action_id), f"{action_id} is disabled"

    def _has_film(self):
        """Pause the film, so that its frames do not count as waiting."""
        self._pages.simulate.playback.pause()
        return not self._pages.simulate.is_computing

    def _has_preview(self):
        return self._pages.document.is_current

    def _play_patch_night(self):
        name = ScenarioName.PATCH_NIGHT
        self._pages.simulate.run_scenario(Scenario(id="run", name=name.value, from_runbook=name))


def _click(label):
    buttons = (widget for widget in QApplication.allWidgets() if isinstance(widget, QAbstractButton))
    next(button for button in buttons if button.isVisible() and button.text().replace("&", "") == label).click()


def _shows_a_proposal():
    """Whether a variant that meets the targets is on view, or else the search has ended."""
    page = _dialogs()[0].proposals
    labels = (label.text() for label in page.findChildren(QLabel) if label.isVisible())
    return page.preview is not None or any(text.startswith("Meets every") for text in labels)


def _has_checklist():
    return _dialogs()[0]._review is not None


def _confirm_export():
    """Export the design document. The release writes it into a folder, and today's program asks for its name."""
    _dialogs()[0].buttons.main.click()
    for dialog in _dialogs():
        if isinstance(dialog, QFileDialog):
            dialog.accept()


def _dialogs():
    return [widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()]


def _close_dialogs():
    dialogs = _dialogs()
    assert dialogs, "no dialog has opened"
    for dialog in dialogs:
        dialog.reject()


def main(project):
    open_all = Shell.open_all

    def open_and_act(shell, paths, mode):
        open_all(shell, paths, mode)
        Waiter(shell).start()

    Shell.open_all = open_and_act
    return run_program([project])


if __name__ == "__main__":
    __spec__ = find_spec("designer.__main__")  # as in the program, or each worker would import this module and Qt
    code = main(*sys.argv[1:])
    for child in multiprocessing.active_children():
        child.join()
    os._exit(code)  # the window is still open, and Qt may crash if the interpreter takes it apart
