"""One session in the window for the benchmark ``waits``: ``waiter.py PROJECT`` prints its figures as JSON.

The session compares, previews the document, renames a VM, plays Patch night, adds an action, and changes the theme.
This script runs whichever program is on the path, so it uses only what release 0.9.0 has too. It reads ``/proc``.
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
from PySide6.QtWidgets import QApplication

from designer.__main__ import main as run_program
from designer.app.document.document_controller import Mode
from designer.app.services.preferences import Theme
from designer.app.window.shell import Shell
from designer.editing.commands.properties import SetProperty
from designer.model.scenario import Action, ActionKind

_TURN_MS = 15
_REST_S = 1.2
"""Longer than the program's delays, and than the interval at which it collects garbage."""


def worker_stats():
    """Yield the fields of each worker's ``/proc/PID/stat`` that follow its name."""
    for worker in multiprocessing.active_children():
        with suppress(OSError):  # it has just ended
            yield Path(f"/proc/{worker.pid}/stat").read_text("utf-8").rpartition(")")[2].split()


def processor_s():
    """Return the processor time of the window and of all its workers, also those that have ended."""
    ticks = sum(int(field) for stat in worker_stats() for field in stat[11:15])
    ended = os.times()
    return process_time() + ticks / os.sysconf("SC_CLK_TCK") + ended.children_user + ended.children_system


def resident_mib():
    own_pages = int(Path("/proc/self/statm").read_text("utf-8").split()[1])
    pages = own_pages + sum(int(stat[21]) for stat in worker_stats())
    return pages * os.sysconf("SC_PAGE_SIZE") / 2**20


class Waiter(QTimer):
    """Resumes the session whenever the event loop turns, and notes the longest time between two turns."""

    def __init__(self, shell):
        super().__init__(shell, interval=_TURN_MS)
        self._workspace = shell._workspaces[0]
        self._workspace.window.resize(1366, 768)
        self._figures = {"peak MiB": 0.0}
        self._stall_s = 0.0
        self._last_turn = thread_time()
        self._session = self._act()
        self.timeout.connect(self._turn)

    @property
    def _pages(self):
        return self._workspace.window.pages

    def _turn(self):
        self._stall_s = max(self._stall_s, thread_time() - self._last_turn)
        self._figures["peak MiB"] = max(self._figures["peak MiB"], resident_mib())
        self._last_turn = thread_time()
        try:
            next(self._session)
        except StopIteration:
            print(json.dumps(self._figures), flush=True)
            QApplication.exit()
        except Exception:  # noqa: BLE001 - the timer would only call again
            traceback.print_exc()
            QApplication.exit(1)

    def _wait(self, name, act, is_done=lambda: True):
        """Act, and note the time until the result is there and the longest stall until the program rests."""
        began_s = processor_s()
        self._stall_s = 0.0
        self._last_turn = thread_time()
        act()
        yield
        while not is_done():
            yield
        self._figures[name] = processor_s() - began_s

        last_busy = perf_counter()
        while perf_counter() - last_busy < _REST_S:
            yield
            if self._workspace._tasks._waiting:
                last_busy = perf_counter()
        self._figures[f"{name}, stall"] = self._stall_s

    def _has_film(self):
        """Pause the film, so that its frames do not count as waiting."""
        self._pages.simulate.playback.pause()
        return not self._pages.simulate.is_computing

    def _has_preview(self):
        return self._pages.document.is_current

    def _act(self):
        controller = self._workspace.controller
        yield from self._wait("start", lambda: None)
        yield from self._wait(
            "compare", lambda: controller.set_mode(Mode.COMPARE), lambda: not self._pages.compare.is_stale
        )
        yield from self._wait("preview", lambda: controller.set_mode(Mode.DOCUMENT), self._has_preview)
        renaming = SetProperty(controller.design_id, controller.design.vms[-1].id, "name", "renamed")
        yield from self._wait("preview after a rename", lambda: controller.run(renaming), self._has_preview)

        yield from self._wait("simulate", lambda: controller.set_mode(Mode.SIMULATE))
        yield from self._wait("patch night", self._play_patch_night, self._has_film)
        yield from self._wait("to the end", self._pages.simulate.playback.to_end)
        drain = Action(kind=ActionKind.DRAIN, target=controller.design.nodes[0].id)
        yield from self._wait("one more action", lambda: self._pages.simulate.add_action(drain), self._has_film)
        yield from self._wait("theme", lambda: setattr(self._workspace.context.preferences, "theme", Theme.DARK))
        self._figures["resting MiB"] = resident_mib()

    def _play_patch_night(self):
        from designer.app.modes.simulate.scenarios.standard_scenarios import generated_scenarios  # noqa: PLC0415 - as late as in the program

        offers = generated_scenarios(self._workspace.controller.design)
        self._pages.simulate.run_scenario(
            next(offer.scenario for offer in offers if offer.scenario.name == "patch-night")
        )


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
