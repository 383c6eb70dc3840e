"""Render a firm's PDF in a worker process that is ended if it takes too much time or memory.

A PDF of a few kilobytes can describe billions of objects, and PDFium cannot be interrupted. The worker is watched from
outside, in the same way on every system. A limit of the operating system would instead make an allocation fail, after
which PDFium may leave out a picture without saying so.
"""

import time
from collections.abc import Callable
from concurrent.futures import BrokenExecutor, wait
from contextlib import suppress

import psutil

from designer.base.process_pool import ProcessPool
from designer.base.texts import Message
from designer.report.stationery import refusals

MOST_SECONDS = 60
MOST_MEMORY_MIB = 1024
_MOST_ATTEMPTS = 3
_WATCH_S = 0.02


def render_within_limits[Result](job: Callable[[], Result], name: Message | str) -> Result:
    """Run the picklable job that renders the file of this name in a new process, and return its result.

    A worker that is killed is replaced. Raises ``ReportFailed`` beyond a limit, or if no worker gets to the end.
    """
    for _ in range(_MOST_ATTEMPTS):
        with suppress(BrokenExecutor):
            return _run_watched(job, name)
    raise refusals.worker_stopped(name)


def _run_watched[Result](job: Callable[[], Result], name: Message | str) -> Result:
    deadline = time.monotonic() + MOST_SECONDS
    try:
        pool = ProcessPool(1)
    except OSError as error:
        raise refusals.worker_stopped(name) from error
    with pool:
        try:
            future = pool.submit(job)
            while not wait([future], _WATCH_S).done:
                if _memory_mib(pool.process_ids[0]) > MOST_MEMORY_MIB:
                    raise refusals.needs_too_much_memory(name, MOST_MEMORY_MIB)
                if time.monotonic() > deadline:
                    raise refusals.takes_too_long(name, MOST_SECONDS)
            return future.result()
        finally:
            pool.kill_workers()


def _memory_mib(process_id: int) -> float:
    """Return the physical memory that a process uses; 0 if it has just ended."""
    try:
        return float(psutil.Process(process_id).memory_info().rss) / 2**20
    except psutil.NoSuchProcess:
        return 0
