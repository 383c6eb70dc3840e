"""Share independent jobs between this process and a few helper processes, for the commands and the window alike.

    with shared_work() as map_jobs:
        results = map_jobs(search, products)  # the helpers begin
        ...                                   # this process may do something else
        best = min(results)                   # it takes the jobs that are left, and waits for the others

Whatever no helper delivers is done in this process. So the results and the errors are those of ``map``, even where
the system gives no process or a helper dies.
"""

import gc
import os
import sys
from collections.abc import Callable, Iterator, MutableSequence, Sequence
from concurrent.futures import BrokenExecutor, Future, wait
from contextlib import ExitStack, contextmanager
from functools import partial
from multiprocessing import get_context
from typing import Any

from designer.base.job_map import JobMap
from designer.base.process_pool import ProcessPool, ignore_sigint

_MOST_HELPERS = 3
"""Each one imports the program, and needs nearly as much memory as this process."""
_POLL_S = 0.25
_NO_PROCESS = (OSError, ImportError, NotImplementedError)
"""Raised where the system gives no process or no shared memory."""

_Claims = MutableSequence[int]
"""One flag for each piece of work, which is set when a process begins it."""
_helper_claims: list[_Claims] = []
"""The claims that this helper shares with its parent; empty in the parent."""


@contextmanager
def shared_work() -> Iterator[JobMap]:
    """Give a map that uses the idle cores. Leaving the block, as by cancelling, ends its helpers at once."""
    with ExitStack() as stack:
        yield partial(_begin, stack)


def _begin[Piece, Result](
    stack: ExitStack, function: Callable[[Piece], Result], work: Sequence[Piece]
) -> Iterator[Result]:
    helper_count = min(_core_count() - 1, _MOST_HELPERS, len(work) - 1)
    if helper_count < 1:
        return map(function, work)
    helpers = stack.enter_context(ExitStack())
    try:
        claims, futures = helpers.enter_context(_helpers(helper_count, function, work))
    except _NO_PROCESS:
        return map(function, work)

    def finish() -> Iterator[Result]:
        with helpers:
            results = _do_unclaimed(function, work, claims)
            unread = set(futures)
            while unread and len(results) < len(work):
                # A wait without a timeout could not be interrupted on Windows, or by the window's Cancel.
                done, unread = wait(unread, _POLL_S, return_when="FIRST_COMPLETED")
                for future in done:
                    if future.exception() is None:
                        results |= future.result()
        for place, piece in enumerate(work):
            yield results.pop(place) if place in results else function(piece)

    return finish()


def result_or_redo[Result](future: Future[Result], redo: Callable[[], Result]) -> Result:
    """Wait for a worker's result. If its process was killed, compute the result here with ``redo``."""
    while not future.done():
        wait([future], _POLL_S)  # on Windows, Ctrl+C cannot interrupt a wait without a timeout
    return redo() if isinstance(future.exception(), BrokenExecutor) else future.result()


def _core_count() -> int:
    if sys.platform == "linux":
        count = len(os.sched_getaffinity(0))
    else:
        count = os.cpu_count() or 1
    return count


@contextmanager
def _helpers[Piece, Result](
    count: int, function: Callable[[Piece], Result], work: Sequence[Piece]
) -> Iterator[tuple[_Claims, list[Future[dict[int, Result]]]]]:
    """Start the helper processes, and yield the shared claims and each helper's future. Leaving ends them.

    Each helper is sent all the work once, and then takes whichever piece comes next.
    """
    claims: Any = get_context("spawn").RawArray("b", len(work))
    with ProcessPool(count, partial(_init_helper, claims, gc.get_threshold())) as pool:
        try:
            yield claims, [pool.submit(_run_helper, function, work) for _ in range(count)]
        finally:
            pool.kill_workers()


def _init_helper(claims: _Claims, gc_thresholds: tuple[int, int, int]) -> None:
    ignore_sigint()
    gc.set_threshold(*gc_thresholds)
    _helper_claims.append(claims)


def _run_helper[Piece, Result](function: Callable[[Piece], Result], work: Sequence[Piece]) -> dict[int, Result]:
    gc.freeze()  # the imports and the work stay, so no collection needs to search them
    return _do_unclaimed(function, work, _helper_claims[0])


def _do_unclaimed[Piece, Result](
    function: Callable[[Piece], Result], work: Sequence[Piece], claims: _Claims
) -> dict[int, Result]:
    """Claim and compute each piece that no process has begun, and return the results by position.

    There is no lock: if two processes claim a piece at once, both compute it.
    """
    results = {}
    for place, piece in enumerate(work):
        if not claims[place]:
            claims[place] = 1
            results[place] = function(piece)
    return results
