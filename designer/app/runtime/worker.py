"""The worker process for heavy jobs: progress and cancellation. Imports no GUI code, so it starts quickly.

The worker writes its job number and progress to shared memory. The GUI writes the numbers of cancelled jobs there; a
cancelled job ends when it next reports progress, or else when a watching thread interrupts it.
"""

import gc
import signal
import sys
from _thread import interrupt_main
from collections.abc import Callable, MutableSequence
from concurrent.futures import CancelledError
from importlib import import_module
from threading import Thread
from time import sleep
from traceback import walk_stack
from types import FrameType

from designer.app.runtime.interim_results import InterimResults

Board = MutableSequence[float]
"""Shared memory: the current job's number, its progress (0 to 1), then the numbers of cancelled jobs."""
_CANCEL_SLOTS = 16
"""Size of the ring buffer of cancelled jobs, indexed by job number."""
BOARD_SIZE = 2 + _CANCEL_SLOTS
_GC_THRESHOLDS = (50_000, 100)
"""As on the command line: results hold few cycles."""
_WATCH_S = 0.25
_BOARDS: list[Board] = []
"""The shared memory of this worker; empty in the GUI process."""
_INTERIM_RESULTS: list[InterimResults] = []
"""Where this worker's current job leaves what it has found so far; empty in the GUI process."""


def begin(board: Board, interim_results: InterimResults) -> None:
    """Initialise the worker process."""
    gc.set_threshold(*_GC_THRESHOLDS)
    _BOARDS.append(board)
    _INTERIM_RESULTS.append(interim_results)
    signal.signal(signal.SIGINT, _end_cancelled_job)
    Thread(target=_watch, args=(board,), name="watch-cancellation", daemon=True).start()


def run_numbered[Result](number: int, job: Callable[[], Result]) -> Result:
    """Run the job under this number. Raises ``CancelledError`` if it is cancelled."""
    for interim_results in _INTERIM_RESULTS:
        interim_results.clear()
    for board in _BOARDS:
        board[1] = 0.0  # reset first, so that the previous job's progress is not read as this one's
        board[0] = number
    try:
        report_progress(0.0)
        return job()
    finally:
        for board in _BOARDS:
            board[0] = 0


def report_progress(share: float) -> None:
    """Report the current job's progress, 0 to 1; does nothing outside a worker.

    Raises ``CancelledError`` if the job has been cancelled.
    """
    for board in _BOARDS:
        board[1] = share
        if _is_cancelled(board):
            raise CancelledError


def report_interim_result(value: object) -> None:
    """Let the window show a small value before the current job has ended; does nothing outside a worker."""
    for interim_results in _INTERIM_RESULTS:
        interim_results.append(value)


def run_uninterrupted[Result](work: Callable[[], Result]) -> Result:
    """Do a part of a job that must not be left half done. It can be cancelled only where it reports progress."""
    return work()


def preload(module: str) -> None:
    if module not in sys.modules:
        import_module(module)
        gc.freeze()  # what the imports made stays, so no collection needs to search it


def cancel_job(board: Board, number: int) -> None:
    """Cancel the job with this number, whether it is waiting or running."""
    board[_slot(number)] = number


def _is_cancelled(board: Board) -> bool:
    number = int(board[0])
    return number > 0 and board[_slot(number)] == number


def _watch(board: Board) -> None:
    """Interrupt a cancelled job that reports no progress, because it would hold up every later one."""
    while True:
        sleep(_WATCH_S)
        if _is_cancelled(board):
            interrupt_main()


def _end_cancelled_job(_signal: int, frame: FrameType | None) -> None:
    """Raise ``CancelledError`` inside a cancelled job, but not during an import, which would be left half done."""
    callers = [caller.f_code for caller, _ in walk_stack(frame)]
    is_importing = any(code.co_filename.startswith("<frozen importlib") for code in callers)
    may_interrupt = run_numbered.__code__ in callers and run_uninterrupted.__code__ not in callers
    if may_interrupt and not is_importing and any(map(_is_cancelled, _BOARDS)):
        raise CancelledError


def _slot(number: int) -> int:
    return 2 + number % _CANCEL_SLOTS
