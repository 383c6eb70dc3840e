"""A pool of worker processes that notices the death of a worker at any moment.

The workers of ``ProcessPoolExecutor`` share one pipe for their results, whose writing end the parent holds open too. If
a worker is killed half-way through a result, that pool waits for the other half for ever, and the program cannot exit.

Here each worker has its own pipes, and only the worker holds their far ends. So its death ends any reading or writing,
and its job fails with ``BrokenExecutor``. One thread for each worker hands it the jobs and reads the results.

Workers are spawned on every system, because threads may be running.
"""

import atexit
import os
import signal
import sys
import traceback
from collections.abc import Callable, Iterator
from concurrent.futures import BrokenExecutor, Executor, Future
from contextlib import contextmanager, suppress
from functools import partial
from multiprocessing import get_context, parent_process
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from multiprocessing.reduction import ForkingPickler
from queue import Empty, SimpleQueue
from threading import Thread
from typing import Any

_Job = Callable[[], object]
_running_pools: set[ProcessPool] = set()


class WorkerError(Exception):
    """The traceback of an error in a worker. It becomes the cause of that error in the parent."""


def ignore_sigint() -> None:
    """Leave Ctrl+C to the parent, which then ends its workers."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)


class ProcessPool(Executor):
    """Starts ``size`` worker processes at once, each of which calls ``initializer`` first.

    A worker that has died is not replaced, and every job that is handed to it fails with ``BrokenExecutor``. Workers
    exit when their parent ends for any reason. Raises ``OSError`` if the system gives no process.
    """

    def __init__(self, size: int, initializer: Callable[[], None] = ignore_sigint) -> None:
        self._queue = SimpleQueue[tuple[Future[Any], _Job] | None]()
        self._workers: list[_Worker] = []
        self._threads: list[Thread] = []
        self._is_shut_down = False
        _running_pools.add(self)
        try:
            with _sigint_blocked():
                for _ in range(size):
                    self._add_worker(initializer)
        except BaseException:
            self.kill_workers()
            self.shutdown()
            raise

    @property
    def process_ids(self) -> list[int]:
        return [worker.process.pid for worker in self._workers if worker.process.pid is not None]

    def submit[**Parameters, Result](
        self, function: Callable[Parameters, Result], /, *arguments: Parameters.args, **keywords: Parameters.kwargs
    ) -> Future[Result]:
        """Queue a call for the next free worker. The function, its arguments and its result must be picklable."""
        if self._is_shut_down:
            raise RuntimeError("the pool is shut down")
        future = Future[Result]()
        self._queue.put((future, partial(function, *arguments, **keywords)))
        return future

    def kill_workers(self) -> None:
        """End the workers at once. Every job that is not finished fails with ``BrokenExecutor``."""
        for worker in self._workers:
            worker.process.kill()

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:  # noqa: FBT001, FBT002 - inherited
        """Let the workers exit after the queued jobs, or after the running ones if ``cancel_futures`` is set."""
        self._is_shut_down = True
        with suppress(Empty):
            while cancel_futures:
                if queued := self._queue.get_nowait():
                    queued[0].cancel()
        for _ in self._threads:
            self._queue.put(None)
        if wait:
            for thread in self._threads:
                thread.join()

    def _add_worker(self, initializer: Callable[[], None]) -> None:
        worker = _Worker(initializer)
        self._workers.append(worker)
        # Python waits for ordinary threads before it calls ``_shut_down_pools``, which is what ends this one.
        thread = Thread(target=self._hand_out_jobs, args=(worker,), name="process-pool", daemon=True)
        thread.start()
        self._threads.append(thread)

    def _hand_out_jobs(self, worker: _Worker) -> None:
        worker.wait_until_started()
        while queued := self._queue.get():
            worker.run(*queued)
            del queued  # an idle thread must not keep the last job and its result in memory
        worker.close()
        if all(other.is_closed for other in self._workers):
            _running_pools.discard(self)


class _Worker:
    """A worker process, and the parent's ends of its two pipes."""

    def __init__(self, initializer: Callable[[], None]) -> None:
        spawn = get_context("spawn")
        job_reader, self._jobs = spawn.Pipe(duplex=False)
        self._results, result_writer = spawn.Pipe(duplex=False)
        self.process = spawn.Process(target=_serve, args=(job_reader, result_writer, initializer))
        self.is_closed = False
        with job_reader, result_writer:
            self.process.start()

    def wait_until_started(self) -> None:
        """Wait for the worker's first message, or for its death.

        On Windows, the far ends of the pipes stay open in the parent until the worker has taken them over. So the pipes
        alone would not show that it died before that.
        """
        with suppress(EOFError, OSError):
            if self._results in wait([self._results, self.process.sentinel]):
                self._results.recv_bytes()
                return
        self._jobs.close()

    def run(self, future: Future[Any], job: _Job) -> None:
        """Run a job in the process, and give the future its result or its error."""
        if not future.set_running_or_notify_cancel():
            return
        try:
            result = self._result_of(job)
        except BaseException as error:  # noqa: BLE001 - the future carries it to the caller
            future.set_exception(error)
        else:
            future.set_result(result)

    def close(self) -> None:
        """Tell the process that no more jobs will come, and wait until it has exited."""
        self._jobs.close()
        self._results.close()
        self.process.join()
        self.is_closed = True

    def _result_of(self, job: _Job) -> object:
        request = bytes(ForkingPickler.dumps(job))
        try:
            self._jobs.send_bytes(request)
            reply = self._results.recv_bytes()
        except (EOFError, OSError) as error:
            raise BrokenExecutor("the worker process has ended") from error
        result, error_trace = ForkingPickler.loads(reply)
        if error_trace is not None:
            raise result from WorkerError(error_trace)
        return result


def _serve(jobs: Connection, results: Connection, initializer: Callable[[], None]) -> None:
    """Run jobs in the worker until the parent closes the pipes."""
    Thread(target=_exit_after, args=(parent_process(),), daemon=True).start()
    initializer()
    with suppress(EOFError, OSError):
        results.send_bytes(b"started")
        while True:
            reply = _reply_to(jobs.recv_bytes())
            results.send_bytes(reply)
            del reply  # an idle worker must not keep the last result in memory


def _reply_to(request: bytes) -> memoryview:
    """Run a pickled job. Return its pickled result and None, or else its error and the traceback."""
    try:
        job = ForkingPickler.loads(request)
        return ForkingPickler.dumps((job(), None))
    except BaseException as error:  # noqa: BLE001 - it is raised again in the parent
        error_trace = traceback.format_exc()
        try:
            return ForkingPickler.dumps((error, error_trace))
        except Exception as pickling_error:  # noqa: BLE001 - the parent must get some error, with the real traceback
            return ForkingPickler.dumps((pickling_error, error_trace))


def _exit_after(parent: BaseProcess) -> None:
    parent.join()
    os._exit(1)


@contextmanager
def _sigint_blocked() -> Iterator[None]:
    """Block SIGINT while workers start, so that Ctrl+C reaches none of them before it has set its own handler."""
    if sys.platform == "win32":
        yield
        return
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_UNBLOCK, {signal.SIGINT})


@atexit.register
def _shut_down_pools() -> None:
    """Finish the jobs that are left, such as writing a file, before ``multiprocessing`` waits for the processes."""
    for pool in list(_running_pools):
        pool.shutdown()
