"""A job fails instead of waiting whenever its worker dies, and a pool never keeps the program from exiting."""

import os
import subprocess
import sys
import threading
import time
from concurrent.futures import BrokenExecutor
from pathlib import Path

import pytest

from designer.base.process_pool import ProcessPool
from tests.support.dying_job import die_once_while_sending

pytestmark = [pytest.mark.every_case, pytest.mark.timeout(60)]


@pytest.mark.skipif(sys.platform == "win32", reason="a pipe of Windows carries whole messages")
def test_a_worker_that_dies_in_the_middle_of_its_result_fails_its_job_and_the_next(tmp_path):
    with ProcessPool(1) as pool:
        futures = [pool.submit(die_once_while_sending, tmp_path / "died", 1), pool.submit(abs, -1)]

    assert [type(future.exception()) for future in futures] == [BrokenExecutor] * 2


@pytest.mark.parametrize("has_started", [False, True])
def test_a_dead_worker_fails_a_job_that_is_larger_than_a_pipe_holds(has_started):
    with ProcessPool(1) as pool:
        if has_started:
            pool.submit(os.getpid).result()
        pool.kill_workers()

        assert isinstance(pool.submit(len, bytes(1_000_000)).exception(), BrokenExecutor)


def test_an_error_comes_with_the_workers_traceback_and_the_worker_goes_on():
    with ProcessPool(1) as pool:
        mistake, unpicklable, good = pool.submit(int, "x"), pool.submit(threading.Lock), pool.submit(abs, -1)

    assert isinstance(mistake.exception(), ValueError)
    assert "Traceback" in str(mistake.exception().__cause__)
    assert "cannot pickle" in str(unpicklable.exception())
    assert good.result() == 1


def test_shutting_down_can_cancel_the_jobs_that_have_not_begun():
    pool = ProcessPool(1)
    futures = [pool.submit(time.sleep, 0.1) for _ in range(3)]

    pool.shutdown(cancel_futures=True)

    assert futures[-1].cancelled()


def test_a_program_that_leaves_a_pool_open_finishes_its_jobs_and_exits(tmp_path):
    script = "import os, sys; from designer.base.process_pool import *; ProcessPool(2).submit(os.mkdir, sys.argv[1])"

    subprocess.run([sys.executable, "-c", script, tmp_path / "made"], cwd=Path(__file__).parents[3], check=True)

    assert (tmp_path / "made").is_dir()
