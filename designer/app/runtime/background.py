"""Background tasks: run pure functions on threads or in worker processes, and deliver results on the GUI thread.

A *job* is a function without arguments, and a *channel* is the name of what it computes::

    tasks.submit("findings", partial(analyse, design), self._show_findings)

Each submission takes the channel's next *ticket*, and only the outcome with the newest ticket is delivered. If the user
edits again while the rules are running, the findings of the older design are thus dropped. A *heavy* job runs in a
worker process, so it and its result must be picklable. Never pass a widget, a QObject or mutable data to a job.

A job counts as *requested* by the user, and a change of theme or language waits for it before it replaces the window.
Only an *automatic* job, such as a check or a preview, is dropped then, because the new window starts it again.

If a worker process is killed, its job starts again in a new one. It never moves into the window's process, which holds
unsaved work: the job itself may be what exhausts the memory.
"""

import logging
import os
import sys
import traceback
from collections.abc import Callable
from concurrent.futures import BrokenExecutor, CancelledError, Executor, Future, ThreadPoolExecutor
from contextlib import suppress
from copy import replace
from functools import cache, partial
from itertools import count
from typing import Any
from weakref import ReferenceType, ref
lazy from multiprocessing import get_context

from msgspec import Struct
from PySide6.QtCore import QObject, Signal
from shiboken6 import isValid

from designer.base.errors import DesignerError
from designer.base.texts import Message, msg
lazy from designer.app.runtime.interim_results import InterimResults, values_in
lazy from designer.app.runtime.worker import BOARD_SIZE, Board, begin, cancel_job, preload, run_numbered
lazy from designer.base.process_pool import ProcessPool

_LOG = logging.getLogger(__name__)
_CANCELLED = "cancelled"
MOST_WORKERS = 4
_MOST_ATTEMPTS = 3
_SWITCH_S = 0.0005
"""How long a busy job may keep the GIL each time that Qt calls into Python. The default is ten times as long."""
_NO_PROCESS = (OSError, ImportError, NotImplementedError)
"""Raised where the system gives no process or no shared memory."""


class JobOutcome[Result](Struct, frozen=True):
    """The result of a job: a value, an expected error, or the traceback of an unexpected one."""

    value: Result | None = None
    refusal: DesignerError | None = None
    fault: str | None = None

    @property
    def is_cancelled(self) -> bool:
        """Whether the user cancelled the job."""
        return self.refusal is not None and self.refusal.code == _CANCELLED


class _Attempt(Struct, frozen=True):
    """One start of a job."""

    channel: str
    ticket: int
    job: Callable[[], object]
    worker: int
    number: int = 1


class _Delivery(Struct, frozen=True):
    runner: ReferenceType[TaskRunner]
    attempt: _Attempt
    outcome: JobOutcome[Any]
    broken: Executor | None = None
    """The executor whose process has died, if any."""


class _Dispatcher(QObject):
    """A singleton that carries outcomes to the GUI thread and outlives every runner.

    A job may finish after its window has closed. A worker thread must not signal an object that the GUI thread is
    destroying, nor become its last owner.
    """

    arrived = Signal(object)

    def __init__(self) -> None:
        super().__init__()
        self.arrived.connect(self._dispatch)

    def _dispatch(self, delivery: _Delivery) -> None:
        runner = delivery.runner()
        if runner is not None and isValid(runner):
            runner.deliver(delivery)


@cache
def _dispatcher() -> _Dispatcher:
    """Return the dispatcher, created on the GUI thread when the first job is submitted."""
    return _Dispatcher()


class _Executors:
    """The thread pool and the worker processes, created lazily."""

    def __init__(self, short: Executor | None, long: Executor | None) -> None:
        self._short = short
        self.workers = {} if long is None else {0: long}
        self._shared: list[tuple[Board, InterimResults]] = []
        """Each worker's shared memory. That of dropped workers stays, since these may still be finishing a job."""
        self._numbers = count(1)
        self.has_processes = long is None

    def executor(self, *, heavy: bool, worker: int = 0) -> Executor:
        """Return a worker's process pool for heavy jobs, otherwise the thread pool."""
        if heavy:
            worker = worker if self.has_processes else 0
            if worker not in self.workers:
                board = get_context("spawn").RawArray("d", BOARD_SIZE)
                interim_results = InterimResults()
                self.workers[worker] = ProcessPool(1, partial(begin, board, interim_results))
                self._shared.append((board, interim_results))
            return self.workers[worker]
        if self._short is None:
            sys.setswitchinterval(_SWITCH_S)
            self._short = ThreadPoolExecutor(max_workers=2, thread_name_prefix="checks")
        return self._short

    def use_thread(self) -> None:
        """Run heavy jobs on a thread of this process, where they report no progress and cannot be interrupted."""
        self.has_processes = False
        self.workers[0] = ThreadPoolExecutor(max_workers=1, thread_name_prefix="heavy")

    def number(self) -> int:
        """Return a new job number, which identifies a heavy job's progress."""
        return next(self._numbers)

    def job_progress(self, number: int) -> float | None:
        """Return a heavy job's progress, 0 to 1; None unless it is running."""
        return next((board[1] for board, _ in self._shared if board[0] == number), None)

    def interim_results(self, number: int) -> list[Any]:
        """Return what a heavy job has reported so far; nothing unless it is running."""
        for board, interim_results in self._shared:
            if board[0] == number:
                snapshot = interim_results.snapshot()
                # If the job has ended meanwhile, the next one may have overwritten a part of it.
                return values_in(snapshot) if board[0] == number else []
        return []

    def request_cancel(self, number: int) -> None:
        """Ask a heavy job to cancel."""
        for board, _ in self._shared:
            cancel_job(board, number)

    def drop(self, executor: Executor) -> None:
        """Let an executor end after its jobs, so that the next job creates a new one."""
        self.workers = {worker: other for worker, other in self.workers.items() if other is not executor}
        if executor is self._short:
            self._short = None
        executor.shutdown(wait=False)

    def shutdown(self) -> None:
        """Drop the jobs that have not started."""
        for executor in (self._short, *self.workers.values()):
            if executor is not None:
                executor.shutdown(wait=False, cancel_futures=True)
        self._short, self.workers = None, {}


class TaskRunner(QObject):
    """Runs jobs and delivers their outcomes on this object's thread; the newest job of a channel wins.

    ``short`` runs quick jobs on threads. ``long`` runs heavy ones in a process to keep the GUI responsive; these jobs
    and their results must be picklable. Tests pass a synchronous executor.
    """

    task_changed = Signal(object)
    """The name (:class:`Message`) of the job for the status bar, or None when idle."""
    faulted = Signal(str)
    """The traceback of a job that raised an unexpected exception."""

    def __init__(
        self, short: Executor | None = None, long: Executor | None = None, parent: QObject | None = None
    ) -> None:
        super().__init__(parent)
        self._executors = _Executors(short, long)
        self._shares_executors = False
        self._tickets: dict[str, int] = {}
        self._names: dict[str, Message] = {}
        self._numbers: dict[str, int] = {}
        self._lasting: set[str] = set()
        self._automatic: set[str] = set()
        self._interrupted: set[str] = set()
        self._is_shut_down = False
        self._waiting: dict[str, Callable[[JobOutcome[Any]], None]] = {}

    def beside(self) -> TaskRunner:
        """Return a runner that shares the executors but has its own channels, for another window."""
        other = TaskRunner(parent=self)
        other._executors, other._shares_executors = self._executors, True
        other.faulted.connect(self.faulted)
        return other

    @property
    def most_workers(self) -> int:
        """The number of heavy jobs that can run side by side. The system shares the cores among them."""
        return MOST_WORKERS if self._executors.has_processes and (os.cpu_count() or 1) > 1 else 1

    @property
    def has_requested_job(self) -> bool:
        """Whether the outcome of a job that is not automatic is still to be delivered."""
        return not self._waiting.keys() <= self._automatic

    def start_workers(self, number: int, module: str) -> None:
        """Start the first workers unless they run, and let them import the module of their jobs."""
        for worker in range(number):
            with suppress(*_NO_PROCESS):  # the first job reports it
                self._executors.executor(heavy=True, worker=worker).submit(preload, module)

    def end_further_workers(self) -> None:
        """Free the memory of all workers but the first, once their jobs have ended."""
        for worker in self._executors.workers.keys() - {0}:
            self._executors.drop(self._executors.workers[worker])

    def submit[Result](  # noqa: PLR0913 - the options are keywords
        self,
        channel: str,
        job: Callable[[], Result],
        done: Callable[[JobOutcome[Result]], None],
        *,
        name: Message | None = None,
        heavy: bool = False,
        lasts: bool = False,
        automatic: bool = False,
        worker: int = 0,
    ) -> None:
        """Start ``job`` on the channel; ``done`` receives its outcome unless a newer job supersedes it.

        Use :func:`functools.partial` to bind values to a module-level function. ``name`` appears in the status bar. A
        superseded heavy job is cancelled, unless ``lasts`` is set (for writing files). Each ``worker`` is a process.
        Set ``automatic`` only if a new window would start the job again by itself.
        """
        if self._is_shut_down:
            return  # a closed window's timers can still fire until it is deleted
        if automatic:
            self._automatic.add(channel)
        else:
            self._automatic.discard(channel)
        self._tickets[channel] = self._tickets.get(channel, 0) + 1
        self._waiting[channel] = done
        if name is not None:
            self._names.pop(channel, None)  # the newest goes last, and the last is shown
            self._names[channel] = name
            self.task_changed.emit(name)
        self._cancel(channel)
        if lasts:
            self._lasting.add(channel)
        self._start(_Attempt(channel, self._tickets[channel], job, worker), heavy=heavy)

    def forget(self, channel: str) -> None:
        """Abandon the channel's job; its outcome will not be delivered."""
        self._tickets[channel] = self._tickets.get(channel, 0) + 1
        self._waiting.pop(channel, None)
        self._cancel(channel)
        self._mark_idle(channel)

    def interrupt(self, channel: str) -> None:
        """Ask the channel's heavy job to stop. Its outcome is still delivered, as it may finish first."""
        if channel in self._numbers:
            self._interrupted.add(channel)
            self._executors.request_cancel(self._numbers[channel])

    def cancel_shown(self) -> None:
        """Cancel the job that the status bar names, even a lasting one; its callback receives a refusal."""
        channel = next(reversed(self._names), None)
        if channel is None:
            return
        done = self._waiting.get(channel)
        self._lasting.discard(channel)
        self.forget(channel)
        if done is not None and not _is_receiver_deleted(done):
            done(_cancellation())

    def shown_progress(self) -> float | None:
        """Return the progress of the job that the status bar names, if it reports any."""
        return self.job_progress(next(reversed(self._names), ""))

    def is_busy(self, channel: str) -> bool:
        """Whether a named job of the channel has not been delivered yet."""
        return channel in self._names

    def job_progress(self, channel: str) -> float | None:
        """Return the progress of the channel's heavy job, 0 to 1; None unless one is running."""
        number = self._numbers.get(channel)
        return None if number is None else self._executors.job_progress(number)

    def interim_results(self, channel: str) -> list[Any]:
        """Return what the channel's heavy job has passed to ``report_interim_result``; nothing unless it is running."""
        number = self._numbers.get(channel)
        return [] if number is None else self._executors.interim_results(number)

    def shutdown(self) -> None:
        """Stop taking jobs and delivering outcomes; the owner of the executors also cancels queued jobs."""
        self._is_shut_down = True
        for other in self.findChildren(TaskRunner):
            other.shutdown()
        for channel in tuple(self._numbers):
            self._cancel(channel)  # a long job would delay later ones, or the program's exit
        if not self._shares_executors:
            self._executors.shutdown()
        self._tickets = {channel: ticket + 1 for channel, ticket in self._tickets.items()}
        self._waiting.clear()
        self._names.clear()

    def deliver(self, delivery: _Delivery) -> None:
        """Call the job's callback on the GUI thread, if it is still the newest of its channel."""
        if delivery.broken is not None:
            self._executors.drop(delivery.broken)
        attempt, channel = delivery.attempt, delivery.attempt.channel
        if self._tickets.get(channel) != attempt.ticket:
            return
        if delivery.broken is not None and attempt.number < _MOST_ATTEMPTS and channel not in self._interrupted:
            _LOG.info("the worker of channel %s has ended, so its job starts again", channel)
            self._start(replace(attempt, number=attempt.number + 1), heavy=channel in self._numbers)
            return
        done = self._waiting.pop(channel)
        self._mark_idle(channel)
        if _is_receiver_deleted(done):
            return
        if delivery.outcome.fault is not None:
            _LOG.error("job of channel %s failed: %s", channel, delivery.outcome.fault)
            self.faulted.emit(delivery.outcome.fault)
        done(delivery.outcome)

    def _start(self, attempt: _Attempt, *, heavy: bool) -> None:
        if heavy:
            self._numbers[attempt.channel] = self._executors.number()
        try:
            self._hand_to_executor(attempt, heavy=heavy)
        except _NO_PROCESS as error:
            if not heavy or not self._executors.has_processes:
                raise
            _LOG.warning("no worker process, so heavy jobs run on a thread: %s", error)
            self._executors.use_thread()
            self._hand_to_executor(attempt, heavy=heavy)

    def _hand_to_executor(self, attempt: _Attempt, *, heavy: bool) -> None:
        job = attempt.job
        executor = self._executors.executor(heavy=heavy, worker=attempt.worker)
        if heavy:
            job = partial(run_numbered, self._numbers[attempt.channel], job)
        future = executor.submit(job)
        _dispatcher()  # it must be created on this thread
        future.add_done_callback(partial(_emit_outcome, ref(self), attempt, executor))

    def _cancel(self, channel: str) -> None:
        """Cancel the channel's heavy job, unless it must run to completion."""
        number = self._numbers.pop(channel, None)
        if number is not None and channel not in self._lasting:
            self._executors.request_cancel(number)
        self._lasting.discard(channel)
        self._interrupted.discard(channel)

    def _mark_idle(self, channel: str) -> None:
        self._numbers.pop(channel, None)
        if self._names.pop(channel, None) is not None:
            self.task_changed.emit(next(reversed(self._names.values()), None))


def _is_receiver_deleted(done: Callable[..., None]) -> bool:
    """Whether the callback's widget has been deleted, as a dialog is when it closes."""
    if isinstance(done, partial):
        return _is_receiver_deleted(done.func)
    receiver = getattr(done, "__self__", None)
    return isinstance(receiver, QObject) and not isValid(receiver)


def _emit_outcome(
    runner: ReferenceType[TaskRunner],
    attempt: _Attempt,
    executor: Executor,
    future: Future[Any],
) -> None:
    """Emit the outcome of a finished future as a signal. This runs on the executor's thread."""
    if future.cancelled():
        return
    is_broken = isinstance(future.exception(), BrokenExecutor)
    _dispatcher().arrived.emit(_Delivery(runner, attempt, _outcome(future), executor if is_broken else None))


def _cancellation() -> JobOutcome[Any]:
    return JobOutcome(refusal=DesignerError(_CANCELLED, msg("The task was cancelled.")))


def _outcome(future: Future[Any]) -> JobOutcome[Any]:
    try:
        return JobOutcome(value=future.result())
    except CancelledError:
        return _cancellation()
    except BrokenExecutor:
        message = msg("The background process was stopped before it had finished.")
        hint = msg("The computer may be short of memory. Close other programs and try again.")
        return JobOutcome(refusal=DesignerError("worker-stopped", message, hint=hint))
    except DesignerError as refusal:
        return JobOutcome(refusal=refusal)
    except Exception:  # noqa: BLE001 - exceptions travel in the outcome; the runner reports them
        return JobOutcome(fault=traceback.format_exc())
