"""Parallel execution of long computations: in-process, in a process pool, or on a dask cluster.

The pool and the cluster are used through ``concurrent.futures.Executor``; tasks are pure functions. dask is optional
and imported on demand.
"""

import os
import re
from collections.abc import Callable, Iterable, Iterator, Sequence
from concurrent.futures import Executor, Future
from contextlib import contextmanager
from functools import partial
from importlib.util import find_spec
from typing import Any

from designer.base.errors import DesignerError
from designer.base.process_pool import ProcessPool
from designer.base.processes import result_or_redo
from designer.base.texts import msg
from designer.cli.usage import Options, UsageError, shortened

PROCESSES = "processes"
NONE = "none"
DASK = "dask://"
MAX_WORKERS = 61
"""Each worker imports the program, so their number is bounded even on a very large machine."""
_DASK_ADDRESS = re.compile(re.escape(DASK) + r"(\[[0-9a-fA-F:]+\]|[\w.-]+):\d{1,5}", re.ASCII)
CONNECT_TIMEOUT_S = 10
"""Timeout for connecting to the dask scheduler."""


class ExecutorUnavailable(DesignerError):
    """dask is not installed, or its scheduler does not respond."""


def add_executor_option(options: Options) -> None:
    options.option(
        "--executor",
        metavar="processes|none|dask://HOST:PORT",
        default=PROCESSES,
        read=read_executor,
        about=msg("where to run: one process per CPU (processes), this process only (none), or a dask cluster"),
    )


def read_executor(text: str) -> str:
    """Validate the value of ``--executor``. Raises ``UsageError``."""
    if text.casefold() in {PROCESSES, NONE}:
        return text.casefold()
    if _DASK_ADDRESS.fullmatch(text):
        return text
    known = (PROCESSES, NONE, "dask://HOST:PORT")
    message = msg(
        "{option} must be one of {known}, not “{text}”.", option="--executor", known=known, text=shortened(text)
    )
    raise UsageError("usage-choice", message)


def parallel_map[Piece, Result](
    function: Callable[[Piece], Result], work: Sequence[Piece], executor: str
) -> Iterator[Result]:
    """Map the function over the work on the chosen executor, yielding results in input order.

    Tasks start in order, so the longest should come first. Closing the iterator or an interrupt cancels the work
    immediately. The tasks of a killed process are done in this one. Raises ``ExecutorUnavailable`` before any task
    starts.
    """
    if executor == NONE or (executor == PROCESSES and len(work) < 2):
        yield from map(function, work)
        return
    with _open_executor(executor, len(work)) as (pool, drop):
        futures: list[Future[Result]] = []
        try:
            futures += [pool.submit(function, piece) for piece in work]
            for piece in work:
                # Each future is released, so that the results do not accumulate in memory.
                yield result_or_redo(futures.pop(0), partial(function, piece))
        except BaseException:
            drop(futures)
            raise


Drop = Callable[[Iterable["Future[Any]"]], None]
"""Aborts an executor's outstanding tasks."""


@contextmanager
def _open_executor(executor: str, pieces: int) -> Iterator[tuple[Executor, Drop]]:
    if executor != PROCESSES:
        with _dask(executor.removeprefix(DASK)) as pool:
            yield pool, _cancel
        return
    with ProcessPool(min(os.cpu_count() or 1, MAX_WORKERS, pieces)) as processes:
        yield processes, lambda _: processes.kill_workers()


def _cancel(futures: Iterable[Future[Any]]) -> None:
    for future in futures:
        future.cancel()


@contextmanager
def _dask(address: str) -> Iterator[Executor]:
    """Connect to a dask cluster. Its workers need the same version of this program installed."""
    if find_spec("distributed") is None:
        raise ExecutorUnavailable(
            "executor-dask-missing",
            msg(
                "Cannot connect to {address}: dask is not installed. Run: pip install {package}",
                address=f"{DASK}{address}",
                package="distributed",
            ),
        )
    from distributed import Client  # noqa: PLC0415 - optional, and takes a second to load

    try:
        client = Client(f"tcp://{address}", timeout=CONNECT_TIMEOUT_S, set_as_default=False)
    except (OSError, TimeoutError) as error:
        raise ExecutorUnavailable(
            "executor-dask-silent",
            msg(
                "The dask scheduler at {address} does not respond. Start it, or omit --executor.",
                address=f"{DASK}{address}",
            ),
        ) from error
    with client, client.get_executor(pure=False) as pool:
        yield pool
