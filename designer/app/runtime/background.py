"""Background tasks: run pure functions on thread and process pools, and deliver results on the GUI thread.

Only the newest result of each channel is delivered. Never pass a widget, a QObject or mutable data to a job.
"""

import logging
import os
import traceback
from collections.abc import Callable
from concurrent.futures import BrokenExecutor, CancelledError, Executor, Future, ThreadPoolExecutor
from dataclasses import replace
from functools import cache, partial
from itertools import count
from typing import TYPE_CHECKING, Any, Generic, TypeVar
from weakref import ReferenceType, ref

from PySide6.QtCore import QObject, QTimer, Signal
from shiboken6 import isValid

from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg

if TYPE_CHECKING:
    from multiprocessing.queues import Queue

    from designer.app.runtime.worker import Board

_LOG = logging.getLogger(__name__)
Result = TypeVar("Result")
_CANCELLED = "cancelled"
_POLL_MS = 25


@record
class JobOutcome(Generic[Result]):
    """The result of a job: a value, an expected error, or the traceback of an unexpected one."""

    value: Result | None = None
    refusal: DesignerError | None = None
    fault: str | None = None

    @property
    def is_cancelled(self) -> bool:
        """Whether the user cancelled the job."""
        return self.refusal is not None and self.refusal.code == _CANCELLED


@record
class _Delivery:
    runner: "ReferenceType[TaskRunner]"
    channel: str
    ticket: int
    outcome: JobOutcome[Any]
    broken: Executor | None = None
    """The executor whose process has died, if any."""
    is_interim: bool = False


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
    """The thread pool and the process pool, created lazily."""

    def __init__(self, short: Executor | None, long: Executor | None) -> None:
        self._short = short
        self._long = long
        self._board: Board | None = None
        self._interims: Queue[tuple[int, object]] | None = None
        self._numbers = count(1)
        self.has_processes = long is None
        self.listeners: dict[int, Callable[[object], None]] = {}
        """By job number, who receives the interim results from the worker process."""

    def executor(self, *, heavy: bool) -> Executor:
        """Return the process pool for heavy jobs, otherwise the thread pool."""
        if heavy:
            if self._long is None:
                from concurrent.futures import ProcessPoolExecutor  # noqa: PLC0415 - loads multiprocessing
                from multiprocessing import get_context  # noqa: PLC0415 - slow to import

                from designer.app.runtime.worker import BOARD_SIZE, begin  # noqa: PLC0415 - used with the process pool only

                kind = get_context("spawn")
                self._board = kind.RawArray("d", BOARD_SIZE)
                self._interims = kind.Queue()
                self._long = ProcessPoolExecutor(1, kind, initializer=begin, initargs=(self._board, self._interims))
            return self._long
        if self._short is None:
            self._short = ThreadPoolExecutor(max_workers=2, thread_name_prefix="checks")
        return self._short

    def use_thread(self) -> None:
        """Run heavy jobs on a thread of this process, where they report no progress and cannot be interrupted."""
        self._board = self._interims = None
        self.has_processes = False
        self._long = ThreadPoolExecutor(max_workers=1, thread_name_prefix="heavy")

    def number(self) -> int:
        """Return a new job number, which identifies a heavy job's progress."""
        return next(self._numbers)

    def job_progress(self, number: int) -> float | None:
        """Return a heavy job's progress, 0 to 1; None unless it is running."""
        return self._board[1] if self._board is not None and self._board[0] == number else None

    def teller(self, number: int, listener: Callable[[object], None]) -> Callable[[object], None]:
        """Return the function through which a heavy job reaches the listener."""
        from designer.app.runtime.worker import report_interim  # noqa: PLC0415 - used with the process pool only

        if self._interims is None:  # the executor was supplied, and works in this process
            return listener
        self.listeners[number] = listener
        return partial(report_interim, number)

    def read_interims(self) -> None:
        """Pass on what the worker process has sent, dropping what nobody waits for."""
        while self._interims is not None and not self._interims.empty():
            number, value = self._interims.get()
            if number in self.listeners:
                self.listeners[number](value)

    def request_cancel(self, number: int) -> None:
        """Ask a heavy job to cancel."""
        if self._board is not None:
            from designer.app.runtime.worker import cancel_job  # noqa: PLC0415 - used with the process pool only

            cancel_job(self._board, number)

    def drop(self, broken: Executor) -> None:
        """Discard a broken executor, so that the next job creates a new one."""
        if broken is self._long:
            self._long = None
        if broken is self._short:
            self._short = None
        broken.shutdown(wait=False)

    def shutdown(self) -> None:
        """Drop the jobs that have not started."""
        for executor in (self._short, self._long):
            if executor is not None:
                executor.shutdown(wait=False, cancel_futures=True)
        self._short = self._long = None
        self._interims = None  # the worker may end in the middle of a message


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
        self._second: TaskRunner | None = None
        self._tickets: dict[str, int] = {}
        self._names: dict[str, Message] = {}
        self._numbers: dict[str, int] = {}
        self._lasting: set[str] = set()
        self._waiting: dict[str, Callable[[JobOutcome[Any]], None]] = {}
        self._watching: dict[str, Callable[[Any], None]] = {}
        self._poll = QTimer(self, interval=_POLL_MS)
        self._poll.timeout.connect(self._read_interims)

    def beside(self) -> "TaskRunner":
        """Return a runner that shares the executors but has its own channels, for another project."""
        other = TaskRunner(parent=self)
        other._executors, other._shares_executors = self._executors, True
        other.faulted.connect(self.faulted)
        return other

    def second_worker(self) -> "TaskRunner | None":
        """Return a runner with a process of its own, which lives from its first heavy job until it is shut down.

        None with a single core, or where heavy jobs do not run in a process.
        """
        if not self._executors.has_processes or (os.cpu_count() or 1) < 2:
            return None
        if self._second is None:
            self._second = TaskRunner(parent=self)
            self._second.faulted.connect(self.faulted)
            self._second.task_changed.connect(self._announce)
        return self._second

    def submit(  # noqa: PLR0913 - the options are keywords
        self,
        channel: str,
        job: Callable[..., Result],
        done: Callable[[JobOutcome[Result]], None],
        *,
        interim: Callable[[Any], None] | None = None,
        name: Message | None = None,
        heavy: bool = False,
        lasts: bool = False,
    ) -> None:
        """Start ``job`` on the channel; ``done`` receives its outcome unless a newer job supersedes it.

        Use :func:`functools.partial` to bind values to a module-level function. ``name`` appears in the status bar. A
        superseded heavy job is cancelled, unless ``lasts`` is set (for writing files). With ``interim``, the job is
        called with a function, whose arguments ``interim`` receives on this thread until the job ends or is superseded.
        """
        self._tickets[channel] = self._tickets.get(channel, 0) + 1
        self._waiting[channel] = done
        if name is not None:
            self._names.pop(channel, None)  # the newest goes last, and the last is shown
            self._names[channel] = name
            self.task_changed.emit(name)
        self._cancel(channel)
        if lasts:
            self._lasting.add(channel)
        if heavy:
            self._numbers[channel] = self._executors.number()
        if interim is not None:
            self._watching[channel] = interim
        try:
            self._start(channel, job)
        except (OSError, ImportError, NotImplementedError) as error:  # the system gives no process or no semaphore
            if not heavy or not self._executors.has_processes:
                raise
            _LOG.warning("no worker process, so heavy jobs run on a thread: %s", error)
            self._executors.use_thread()
            self._start(channel, job)

    def forget(self, channel: str) -> None:
        """Abandon the channel's job; its outcome will not be delivered."""
        self._tickets[channel] = self._tickets.get(channel, 0) + 1
        self._waiting.pop(channel, None)
        self._cancel(channel)
        self._mark_idle(channel)

    def interrupt(self, channel: str) -> None:
        """Ask the channel's heavy job to stop. Its outcome is still delivered, as it may finish first."""
        if channel in self._numbers:
            self._executors.request_cancel(self._numbers[channel])

    def cancel_shown(self) -> None:
        """Cancel the job that the status bar names, even a lasting one; its callback receives a refusal."""
        channel = next(reversed(self._names), None)
        if channel is None:
            if self._second is not None:
                self._second.cancel_shown()
            return
        done = self._waiting.get(channel)
        self._lasting.discard(channel)
        self.forget(channel)
        if done is not None and not _is_receiver_deleted(done):
            done(_cancellation())

    def shown_progress(self) -> float | None:
        """Return the progress of the job that the status bar names, if it reports any."""
        if not self._names and self._second is not None:
            return self._second.shown_progress()
        return self.job_progress(next(reversed(self._names), ""))

    def is_busy(self, channel: str) -> bool:
        """Whether a named job of the channel has not been delivered yet."""
        return channel in self._names

    def job_progress(self, channel: str) -> float | None:
        """Return the progress of the channel's heavy job, 0 to 1; None unless one is running."""
        number = self._numbers.get(channel)
        return None if number is None else self._executors.job_progress(number)

    def shutdown(self) -> None:
        """Stop delivering outcomes; the owner of the executors also cancels queued jobs."""
        for other in self.findChildren(TaskRunner):
            other.shutdown()
        for channel in tuple(self._numbers):
            self._cancel(channel)  # a long job would delay later ones, or the program's exit
        if not self._shares_executors:
            self._executors.shutdown()
        self._tickets = {channel: ticket + 1 for channel, ticket in self._tickets.items()}
        self._waiting.clear()
        self._watching.clear()

    def deliver(self, delivery: _Delivery) -> None:
        """Call the job's callback on the GUI thread, if it is still the newest of its channel."""
        if delivery.broken is not None:
            self._executors.drop(delivery.broken)
        if self._tickets.get(delivery.channel) != delivery.ticket:
            return
        if delivery.is_interim:
            interim = self._watching.get(delivery.channel)
            if interim is not None and not _is_receiver_deleted(interim):
                interim(delivery.outcome.value)
            return
        done = self._waiting.pop(delivery.channel)
        self._mark_idle(delivery.channel)
        if _is_receiver_deleted(done):
            return
        if delivery.outcome.fault is not None:
            _LOG.error("job of channel %s failed: %s", delivery.channel, delivery.outcome.fault)
            self.faulted.emit(delivery.outcome.fault)
        done(delivery.outcome)

    def _start(self, channel: str, job: Callable[..., object]) -> None:
        heavy = channel in self._numbers
        executor = self._executors.executor(heavy=heavy)
        if channel in self._watching:
            job = partial(job, self._teller(channel))
        if heavy:
            from designer.app.runtime.worker import run_numbered  # noqa: PLC0415 - used with the process pool only

            job = partial(run_numbered, self._numbers[channel], job)
        try:
            future = executor.submit(job)
        except BrokenExecutor:
            self._executors.drop(executor)
            executor = self._executors.executor(heavy=heavy)
            future = executor.submit(job)
        ticket = self._tickets[channel]
        future.add_done_callback(_Callback(_dispatcher().arrived.emit, ref(self), channel, ticket, executor))

    def _announce(self) -> None:
        self.task_changed.emit(self._shown_name())

    def _shown_name(self) -> Message | None:
        """Return the name of this runner's newest job, or else that of its second worker."""
        if not self._names and self._second is not None:
            return self._second._shown_name()  # noqa: SLF001 - same class
        return next(reversed(self._names.values()), None)

    def _teller(self, channel: str) -> Callable[[object], None]:
        """Return the function to which the channel's newest job passes its interim results."""
        address = _Delivery(ref(self), channel, self._tickets[channel], JobOutcome(), is_interim=True)
        tell = partial(_tell, _dispatcher().arrived.emit, address)
        if channel not in self._numbers:
            return tell
        self._poll.start()
        return self._executors.teller(self._numbers[channel], tell)

    def _read_interims(self) -> None:
        self._executors.read_interims()
        if not self._executors.listeners:
            self._poll.stop()

    def _release(self, channel: str) -> int | None:
        """Stop following the channel's job, and return its number if it is heavy."""
        self._watching.pop(channel, None)
        number = self._numbers.pop(channel, None)
        if number is not None:
            self._executors.listeners.pop(number, None)
        return number

    def _cancel(self, channel: str) -> None:
        """Cancel the channel's heavy job, unless it must run to completion."""
        number = self._release(channel)
        if number is not None and channel not in self._lasting:
            self._executors.request_cancel(number)
        self._lasting.discard(channel)

    def _mark_idle(self, channel: str) -> None:
        self._release(channel)
        if self._names.pop(channel, None) is not None:
            self._announce()


def _tell(emit: Callable[[object], None], address: _Delivery, value: object) -> None:
    emit(replace(address, outcome=JobOutcome(value=value)))


def _is_receiver_deleted(done: Callable[..., None]) -> bool:
    """Whether the callback's widget has been deleted, for example by a language change."""
    receiver = getattr(done, "__self__", None)
    return isinstance(receiver, QObject) and not isValid(receiver)


class _Callback:
    """The done callback of a future: runs on the worker thread and emits the outcome as a signal."""

    def __init__(  # noqa: PLR0917 - all of these identify the job
        self,
        emit: Callable[[object], None],
        runner: "ReferenceType[TaskRunner]",
        channel: str,
        ticket: int,
        executor: Executor,
    ) -> None:
        self._emit = emit
        self._runner = runner
        self._channel = channel
        self._ticket = ticket
        self._executor = executor

    def __call__(self, future: "Future[Any]") -> None:
        outcome = _outcome(future)
        if outcome is not None:
            is_broken = isinstance(future.exception(), BrokenExecutor)
            broken = self._executor if is_broken else None
            self._emit(_Delivery(self._runner, self._channel, self._ticket, outcome, broken))


def _cancellation() -> JobOutcome[Any]:
    return JobOutcome(refusal=DesignerError(_CANCELLED, msg("The task was cancelled.")))


def _outcome(future: "Future[Any]") -> JobOutcome[Any] | None:
    try:
        return JobOutcome(value=future.result())
    except CancelledError:
        return None if future.cancelled() else _cancellation()
    except DesignerError as refusal:
        return JobOutcome(refusal=refusal)
    except Exception:  # noqa: BLE001 - exceptions travel in the outcome; the runner reports them
        return JobOutcome(fault=traceback.format_exc())
