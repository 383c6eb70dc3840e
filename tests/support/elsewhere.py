"""A ``JobMap`` that does every job in another process, so that each result is made from copies."""

from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context


class MapElsewhere:
    def __init__(self) -> None:
        self.job_count = 0

    def __call__(self, function, work):
        self.job_count += len(work)
        with ProcessPoolExecutor(1, get_context("spawn")) as pool:
            return iter(list(pool.map(function, work)))
