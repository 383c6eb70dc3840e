"""Executors without threads: background work is over when it was asked for, or waits for the test."""

from collections.abc import Callable
from concurrent.futures import Executor, Future
from typing import Any


class ImmediateExecutor(Executor):
    """Runs each job in :meth:`submit`; the future it returns is done."""

    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        future: Future[Any] = Future()
        try:
            future.set_result(fn(*args, **kwargs))
        except Exception as error:  # noqa: BLE001 - the future carries whatever happened
            future.set_exception(error)
        return future


class HeldExecutor(Executor):
    """Keeps jobs until they are told to run."""

    def __init__(self) -> None:
        self.waiting: list[tuple[Future[Any], Callable[..., Any]]] = []

    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        future: Future[Any] = Future()
        self.waiting.append((future, fn))
        return future

    def run(self, index: int) -> None:
        future, job = self.waiting[index]
        future.set_result(job())

    def run_all(self) -> int:
        """Run the jobs, including those submitted meanwhile, and count them."""
        for future, job in self.waiting:
            future.set_result(job())
        return len(self.waiting)
