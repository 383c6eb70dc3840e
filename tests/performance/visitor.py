"""One visit for the benchmark ``first_visit``: ``visitor.py PROJECT PAGE`` prints the longest stall in milliseconds.

This script runs whichever program is on the path, so it uses only what release 0.8.0 has too.
"""

import sys
from importlib.util import find_spec
from time import perf_counter, thread_time

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QApplication

from designer.__main__ import main as run_program
from designer.app.document.document_controller import Mode
from designer.app.window.shell import Shell
from designer.app.window.workspace import Workspace

_TURN_MS = 2
_REST_S = 1.2
"""Longer than the program's delays, and than the interval at which it collects garbage."""


class Visitor(QTimer):
    """Ticks whenever the event loop turns. It waits for the program to rest, opens the page, and waits again."""

    def __init__(self, workspace: Workspace, mode: Mode) -> None:
        super().__init__(workspace, interval=_TURN_MS)
        self._workspace = workspace
        self._mode = mode
        self._longest_s = 0.0
        self._last_turn = 0.0
        self._last_busy = perf_counter()
        workspace.window.resize(1366, 768)
        self.timeout.connect(self._turn)

    def _turn(self) -> None:
        now = thread_time()
        self._longest_s = max(self._longest_s, now - self._last_turn)
        self._last_turn = now
        if self._workspace._tasks._waiting:
            self._last_busy = perf_counter()
        elif perf_counter() - self._last_busy > _REST_S:
            self._go_on()

    def _go_on(self) -> None:
        if self._workspace.controller.mode is self._mode:
            print(self._longest_s * 1000, flush=True)
            QApplication.exit()
            return
        self._longest_s = 0.0
        self._workspace.controller.set_mode(self._mode)
        self._last_busy = perf_counter()


def main(project: str, page: str) -> None:
    open_all = Shell.open_all

    def open_and_visit(shell: Shell, paths: tuple, mode: Mode | None) -> None:
        open_all(shell, paths, mode)
        Visitor(shell.workspaces[0], Mode(page)).start()

    Shell.open_all = open_and_visit
    run_program([project])


if __name__ == "__main__":
    __spec__ = find_spec("designer.__main__")  # as in the program, or each worker would import this module and Qt
    main(*sys.argv[1:])
