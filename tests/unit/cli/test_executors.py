"""Who does long work: in place, processes, a dask cluster; whoever does, the results are the same and in order."""

import importlib.util
import json
import os
import socket
import subprocess
import sys
import time
from concurrent.futures import Executor, Future
from contextlib import contextmanager
from functools import partial
from multiprocessing import active_children
from pathlib import Path

import pytest

from designer.cli import executors
from designer.cli.executors import ExecutorUnavailable, parallel_map, read_executor
from designer.cli.main import main
from designer.cli.usage import UsageError
from designer.model.project import Project
from designer.persistence.files import save
from tests.support.dying_job import die_once, die_once_while_sending
from tests.support.scripts import design

ROOT = Path(__file__).resolve().parents[3]
LAN_CUT = str(ROOT / "samples" / "lan-cut.geocluster")
WITHOUT_DASK = importlib.util.find_spec("distributed") is None


def squared(number: int) -> int:
    return number * number


class Recording(Executor):
    """Begins nothing by itself; remembers what was handed over and what was cancelled."""

    def __init__(self) -> None:
        self.futures: list[Future] = []

    def submit(self, function, /, *args, **kwargs):
        future: Future = Future()
        if len(self.futures) < 2:
            future.set_result(function(*args, **kwargs))
        self.futures.append(future)
        return future


@pytest.mark.parametrize("executor", ["none", "processes"])
def test_results_come_in_the_order_of_the_work(executor):
    assert list(parallel_map(squared, range(20), executor)) == [number * number for number in range(20)]


def large(number: int) -> bytes:
    return bytes(60_000_000)


@pytest.mark.slow
@pytest.mark.timeout(60)
def test_work_ends_at_once_in_the_middle_of_sending_a_large_result():
    for _ in range(5):
        results = parallel_map(large, range(6), "processes")
        next(results)
        results.close()

    assert not active_children()


def test_one_piece_of_work_starts_no_process(monkeypatch):
    monkeypatch.setattr(executors, "ProcessPool", None)

    assert list(parallel_map(squared, [3], "processes")) == [9]


def test_who_stops_listening_drops_what_has_not_begun(monkeypatch):
    pool = Recording()

    @contextmanager
    def opened(executor, pieces):
        yield pool, executors._cancel

    monkeypatch.setattr(executors, "_open_executor", opened)

    results = parallel_map(squared, range(5), "processes")
    first = next(results)
    results.close()

    assert first == 0
    assert [future.cancelled() for future in pool.futures[2:]] == [True] * 3


def endless(number: int) -> int:
    while number:
        number = -number
    return number


@pytest.mark.every_case
def test_processes_are_ended_in_the_middle_of_their_work():
    results = parallel_map(endless, [0, 1, 2], "processes")

    assert next(results) == 0
    results.close()

    assert active_children() == []


def begun(seconds: int) -> None:
    sys.stdout.write("begun\n")
    sys.stdout.flush()
    time.sleep(seconds)


@pytest.mark.slow
def test_processes_end_with_the_first_one_even_if_it_is_killed():
    """They hold the pipe that it printed to, so reading comes to an end when the last of them is gone."""
    script = (
        "from tests.unit.cli.test_executors import begun, parallel_map; "
        "list(parallel_map(begun, [600, 600], 'processes'))"
    )
    with subprocess.Popen([sys.executable, "-c", script], cwd=ROOT, stdout=subprocess.PIPE, encoding="utf-8") as first:
        assert first.stdout is not None
        assert first.stdout.readline() == "begun\n"
        first.kill()
        assert set(first.stdout.read().split()) <= {"begun"}


@pytest.mark.every_case
def test_a_mistake_in_the_work_is_not_swallowed():
    with pytest.raises(TypeError):
        list(parallel_map(squared, ["x", "y"], "processes"))


@pytest.mark.parametrize("text", ["processes", "none", "dask://host:8786", "dask://10.0.0.1:8786", "dask://[::1]:8786"])
def test_the_words_for_executors_are_understood(text):
    assert read_executor(text) == text


@pytest.mark.parametrize("text", ["", "threads", "dask", "dask://", "dask://host", "tcp://host:1", "dask://host:1/x"])
def test_any_other_word_is_refused(text):
    with pytest.raises(UsageError):
        read_executor(text)


def test_without_dask_one_sentence_says_what_to_install(monkeypatch, capsys):
    monkeypatch.setattr(executors, "find_spec", lambda name: None)

    code = main(["explore", LAN_CUT, "--executor", "dask://host:8786", "--json"])

    out, err = capsys.readouterr()
    assert code == 2
    assert out == ""
    assert err.endswith("pip install distributed\n")
    assert err.count("\n") == 1


def _bound_port(own_socket):
    own_socket.bind(("127.0.0.1", 0))
    return own_socket.getsockname()[1]


@pytest.mark.slow
@pytest.mark.skipif(WITHOUT_DASK, reason="needs distributed, which is an extra")
def test_a_scheduler_that_does_not_answer_is_reported(monkeypatch):
    monkeypatch.setattr(executors, "CONNECT_TIMEOUT_S", 1)

    with socket.socket() as deaf, pytest.raises(ExecutorUnavailable) as caught:
        list(parallel_map(squared, [1, 2], f"dask://127.0.0.1:{_bound_port(deaf)}"))

    assert caught.value.code == "executor-dask-silent"


CLUSTER = """
import sys
from distributed import LocalCluster
from designer.cli.main import main

if __name__ == "__main__":
    with LocalCluster(n_workers=2, threads_per_worker=1, dashboard_address=None) as cluster:
        address = cluster.scheduler_address.replace("tcp://", "dask://")
        sys.exit(main(["explore", sys.argv[1], "--executor", address, "--json"]))
"""


@pytest.mark.release
@pytest.mark.skipif(WITHOUT_DASK, reason="needs distributed, which is an extra")
def test_a_dask_cluster_finds_what_this_process_finds(capsys, tmp_path):
    program = tmp_path / "on_a_cluster.py"
    program.write_text(CLUSTER, encoding="utf-8")
    paths = os.pathsep.join([str(ROOT), *filter(None, sys.path)])
    environment = os.environ | {"PYTHONPATH": paths}

    small = tmp_path / "small.geocluster"
    save(Project(designs=(design(1, 1, vms=1),)), small)

    done = subprocess.run(
        [sys.executable, str(program), str(small)],
        check=False,
        capture_output=True,
        encoding="utf-8",
        env=environment,
        timeout=240,
    )
    main(["explore", str(small), "--executor", "none", "--json"])

    assert done.returncode == 0, done.stderr
    assert json.loads(done.stdout) == json.loads(capsys.readouterr().out)


@pytest.mark.slow
def test_the_tasks_of_a_killed_process_are_done_all_the_same(tmp_path):
    results = parallel_map(partial(die_once, tmp_path / "died"), [1, 2, 3], "processes")

    assert list(results) == [1, 2, 3]


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="a pipe of Windows carries whole messages")
def test_the_task_of_a_process_that_dies_in_the_middle_of_its_result_is_done_all_the_same(tmp_path):
    results = parallel_map(partial(die_once_while_sending, tmp_path / "died"), [1, 2, 3], "processes")

    assert list(results) == [1, 2, 3]
