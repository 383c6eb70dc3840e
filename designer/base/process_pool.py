"""A pool of worker processes that notices the death of a worker at any moment.

The workers of ``ProcessPoolExecutor`` share one pipe for their results, whose writing end the parent holds open too. If
a worker is killed half-way through a result, that pool waits for the other half for ever, and the program cannot exit.

Here each worker has its own pipes, and only the worker holds their far ends. So its death ends any reading or writing,
and its job fails with ``BrokenExecutor``. As many threads as workers hand out the jobs and read the results.

Workers are spawned on every system, because threads may be running.
"""

import atexit
import multiprocessing.pool
import os
import signal
import sys
from collections.abc import Callable, Iterator
from concurrent.futures import BrokenExecutor, Executor, Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from functools import partial
from multiprocessing import get_context, parent_process
from multiprocessing.connection import Connection, wait
from multiprocessing.process import BaseProcess
from multiprocessing.reduction import ForkingPickler
from queue import SimpleQueue
from threading import Lock, Thread
from types import SimpleNamespace

_running_pools: set[ProcessPool] = set()


def ignore_sigint() -> None:
    """Leave Ctrl+C to the parent, which then ends its workers."""
    signal.signal(signal.SIGINT, signal.SIG_IGN)


class ProcessPool(Executor):
    """Starts ``size`` worker processes at once, each of which calls ``initializer`` first.

    A worker that has died is not replaced, and every job that is handed to it fails with ``BrokenExecutor``. Workers
    exit when their parent ends for any reason. Raises ``OSError`` if the system gives no process.
    """

    def __init__(self, size: int, initializer: Callable[[], None] = ignore_sigint) -> None:
        self._workers: list[_Worker] = []
        self._idle_workers = SimpleQueue[_Worker]()
        self._threads = ThreadPoolExecutor(size, thread_name_prefix="process-pool")
        self._closing = Lock()
        _running_pools.add(self)
        try:
            with _sigint_blocked():
                for _ in range(size):
                    worker = _Worker(initializer)
                    self._workers.append(worker)
                    self._idle_workers.put(worker)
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
        return self._threads.submit(self._run_in_idle_worker, partial(function, *arguments, **keywords))

    def kill_workers(self) -> None:
        """End the workers at once. Every job that is not finished fails with ``BrokenExecutor``."""
        for worker in self._workers:
            worker.process.kill()

    def shutdown(self, wait: bool = True, *, cancel_futures: bool = False) -> None:  # noqa: FBT001, FBT002 - inherited
        """Let the workers exit after the queued jobs, or after the running ones if ``cancel_futures`` is set."""
        self._threads.shutdown(wait=False, cancel_futures=cancel_futures)
        if wait:
            self._close_after_last_job()
        else:
            Thread(target=self._close_after_last_job, name="process-pool-closing", daemon=True).start()

    def _run_in_idle_worker[Result](self, job: Callable[[], Result]) -> Result:
        worker = self._idle_workers.get()
        try:
            return worker.result_of(job)
        finally:
            self._idle_workers.put(worker)

    def _close_after_last_job(self) -> None:
        self._threads.shutdown()
        with self._closing:
            for worker in self._workers:
                worker.close()
            for worker in self._workers:
                worker.process.join()
        _running_pools.discard(self)


class _Worker:
    """A worker process, and the parent's ends of its two pipes."""

    def __init__(self, initializer: Callable[[], None]) -> None:
        spawn = get_context("spawn")
        job_reader, self._jobs = spawn.Pipe(duplex=False)
        self._results, result_writer = spawn.Pipe(duplex=False)
        self.process = spawn.Process(target=_serve, args=(job_reader, result_writer, initializer))
        self._is_starting = True
        with job_reader, result_writer:
            self.process.start()

    def result_of[Result](self, job: Callable[[], Result]) -> Result:
        """Run a job in the process. Its error is raised here, with the worker's traceback as the cause."""
        request = bytes(ForkingPickler.dumps((None, None, job, (), {})))
        self._wait_until_started()
        try:
            self._jobs.send_bytes(request)
            reply = self._results.recv_bytes()
        except (EOFError, OSError) as error:
            raise BrokenExecutor("the worker process has ended") from error
        _, _, (has_succeeded, outcome) = ForkingPickler.loads(reply)
        if not has_succeeded:
            raise outcome
        result: Result = outcome
        return result

    def close(self) -> None:
        """Tell the process that no more jobs will come, after which it exits."""
        self._wait_until_started()
        self._jobs.close()
        self._results.close()

    def _wait_until_started(self) -> None:
        """Wait for the worker's first message, or for its death.

        On Windows, the far ends of the pipes stay open in the parent until the worker has taken them over. So the pipes
        alone would not show that it died before that.
        """
        if not self._is_starting:
            return
        self._is_starting = False
        with suppress(EOFError, OSError):
            if self._results in wait([self._results, self.process.sentinel]):
                self._results.recv_bytes()
                return
        self._jobs.close()


def _serve(jobs: Connection, results: Connection, initializer: Callable[[], None]) -> None:
    """Run jobs in the worker's main thread, where a signal can cancel them, until the parent closes the pipes.

    The loop is that of ``multiprocessing.Pool``. It takes ``(job number, index, function, arguments, keywords)`` and
    answers ``(job number, index, (has succeeded, result or error))``. One job runs at a time, so no numbers are needed.
    """
    Thread(target=_exit_after, args=(parent_process(),), daemon=True).start()
    initializer()
    with suppress(EOFError, OSError):
        results.send_bytes(b"started")
        pipes = SimpleNamespace(get=jobs.recv, put=lambda reply: results.send_bytes(ForkingPickler.dumps(reply)))
        multiprocessing.pool.worker(pipes, pipes, wrap_exception=True)  # type: ignore[attr-defined]  # it has no stub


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
