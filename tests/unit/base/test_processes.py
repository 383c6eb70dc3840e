"""Shared work gives what ``map`` gives, whatever becomes of the helper processes, and leaves none behind."""

import os
import time
from concurrent.futures import CancelledError
from functools import partial
from multiprocessing import active_children, parent_process
from multiprocessing.process import BaseProcess
from pathlib import Path
from unittest.mock import Mock

import pytest

from designer.base import processes
from designer.base.processes import shared_work


@pytest.fixture(autouse=True)
def two_cores(monkeypatch):
    monkeypatch.setattr(processes, "_core_count", lambda: 2)
    before = set(active_children())
    yield
    assert set(active_children()) <= before


def wait_for(mark: Path) -> None:
    while not mark.exists():
        time.sleep(0.01)


def squared_by(mark: Path, number: int) -> tuple[int, int]:
    """The parent waits until a helper has begun, so that both take part."""
    if parent_process() is None:
        wait_for(mark)
    mark.touch()
    return number * number, os.getpid()


def dying_in_helper(mark: Path, number: int) -> int:
    square, _ = squared_by(mark, number)
    if parent_process() is not None:
        os._exit(1)
    return square


def failing_after_first(mark: Path, number: int) -> int:
    squared_by(mark, number)
    if parent_process() is not None or number > 0:
        raise ValueError(f"piece {number}")
    return number


def endless(mark: Path, _number: int) -> None:
    mark.touch()
    time.sleep(600)


@pytest.mark.slow
def test_both_processes_take_part_and_the_results_keep_their_order(tmp_path):
    with shared_work() as map_jobs:
        squares, pids = zip(*map_jobs(partial(squared_by, tmp_path / "begun"), range(5)), strict=True)

    assert squares == (0, 1, 4, 9, 16)
    assert len(set(pids)) == 2


@pytest.mark.slow
def test_the_work_of_a_helper_that_dies_is_done_here(tmp_path):
    with shared_work() as map_jobs:
        assert list(map_jobs(partial(dying_in_helper, tmp_path / "begun"), range(4))) == [0, 1, 4, 9]


@pytest.mark.slow
def test_a_mistake_in_the_work_is_raised(tmp_path):
    with shared_work() as map_jobs, pytest.raises(ValueError, match="piece"):
        list(map_jobs(partial(failing_after_first, tmp_path / "begun"), range(2)))


@pytest.mark.slow
@pytest.mark.parametrize("has_begun", [True, False])
def test_cancelling_ends_the_helper_at_once(tmp_path, has_begun):
    """Before it has begun, the work is still on its way, and larger than a pipe holds."""

    def begin_and_cancel():
        with shared_work() as map_jobs:
            map_jobs(partial(endless, tmp_path / "begun"), [bytes(1_000_000)] * 2)
            if has_begun:
                wait_for(tmp_path / "begun")
            raise CancelledError

    with pytest.raises(CancelledError):
        begin_and_cancel()


@pytest.mark.parametrize(
    ("owner", "name", "error"),
    [(processes, "ProcessPool", NotImplementedError), (BaseProcess, "start", BlockingIOError)],
)
def test_without_further_processes_all_is_done_here(monkeypatch, owner, name, error):
    monkeypatch.setattr(owner, name, Mock(side_effect=error))

    with shared_work() as map_jobs:
        assert list(map_jobs(abs, [-1, -2, -3])) == [1, 2, 3]


@pytest.mark.parametrize(("cores", "work"), [(1, [-1, -2]), (2, [-1]), (2, [])])
def test_one_core_or_one_piece_starts_no_process(monkeypatch, cores, work):
    monkeypatch.setattr(processes, "_core_count", lambda: cores)
    monkeypatch.setattr(processes, "ProcessPool", None)

    with shared_work() as map_jobs:
        assert list(map_jobs(abs, work)) == [-number for number in work]
