"""Background work: the newest of a channel wins, refusals and faults travel in the outcome."""

import os
import sys
import time
from collections.abc import Callable
from concurrent.futures import Executor, Future
from concurrent.futures.process import BrokenProcessPool
from functools import partial
from pathlib import Path
from subprocess import PIPE, Popen
from threading import Thread
from typing import Any

import pytest
from PySide6.QtCore import QCoreApplication, QObject
from pytestqt.qtbot import QtBot
from shiboken6 import delete

from designer.app.modes.document.document_job import DocumentOrder, generate_file, generate_pdf
from designer.app.runtime.background import JobOutcome, TaskRunner
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.model.project import Project
from designer.persistence.lock_note import is_running
from designer.planning.blueprint import Blueprint, build
from tests.support.dying_job import die_once, die_once_while_sending
from tests.support.endless_job import report_for_ever
from tests.support.immediate import HeldExecutor, ImmediateExecutor
from tests.support.widgets import recorded


class Taker(QObject):
    def __init__(self) -> None:
        super().__init__()
        self.outcomes: list[JobOutcome[Any]] = []

    def take(self, outcome: JobOutcome[Any]) -> None:
        self.outcomes.append(outcome)


def refuse() -> None:
    raise DesignerError("no-way", msg("No way."))


def fail() -> None:
    raise ZeroDivisionError


def test_only_the_newest_job_of_a_channel_is_delivered(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(executor)
    runner.submit("findings", lambda: 1, taker.take)
    runner.submit("findings", lambda: 2, taker.take)

    executor.run(1)
    executor.run(0)

    assert [outcome.value for outcome in taker.outcomes] == [2]


def test_channels_do_not_disturb_each_other(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(executor)
    runner.submit("findings", lambda: 1, taker.take)
    runner.submit("report", lambda: 2, taker.take)

    executor.run(1)
    executor.run(0)

    assert [outcome.value for outcome in taker.outcomes] == [2, 1]


def test_a_job_may_end_after_the_window_that_asked_for_it(qtbot: QtBot, caplog: pytest.LogCaptureFixture) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(executor)
    runner.submit("findings", lambda: 1, taker.take)
    delete(runner)

    thread = Thread(target=executor.run, args=(0,))
    thread.start()
    thread.join()
    QCoreApplication.processEvents()

    assert taker.outcomes == []
    assert caplog.records == []


def test_a_forgotten_job_is_not_delivered(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(executor)
    runner.submit("report", lambda: 1, taker.take)
    runner.forget("report")

    executor.run(0)

    assert taker.outcomes == []


def test_a_refusal_travels_in_the_outcome(qtbot: QtBot) -> None:
    taker = Taker()

    TaskRunner(ImmediateExecutor()).submit("report", refuse, taker.take)

    (outcome,) = taker.outcomes
    assert outcome.refusal is not None
    assert outcome.refusal.code == "no-way"
    assert outcome.value is None


@pytest.mark.logs_warnings
def test_a_fault_is_reported_with_its_traceback(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner(ImmediateExecutor())

    with qtbot.waitSignal(runner.faulted) as signal:
        runner.submit("report", fail, taker.take)

    assert "ZeroDivisionError" in signal.args[0]


def test_a_named_job_shows_while_it_lasts(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(executor)
    names = recorded(runner.task_changed)

    runner.submit("report", lambda: 1, taker.take, name=msg("Writing"))
    assert runner.is_busy("report")
    executor.run(0)

    assert names == [msg("Writing"), None]
    assert not runner.is_busy("report")


def test_work_in_a_thread_comes_back_on_the_window_s_thread(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner()

    runner.submit("findings", lambda: 42, taker.take)
    qtbot.waitUntil(lambda: bool(taker.outcomes))

    assert taker.outcomes[0].value == 42
    runner.shutdown()


def test_two_projects_do_not_take_each_other_s_channels(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    shared = TaskRunner(executor)
    first, second = shared.beside(), shared.beside()

    first.submit("findings", lambda: "first", taker.take)
    second.submit("findings", lambda: "second", taker.take)
    executor.run(0)
    executor.run(1)

    assert [outcome.value for outcome in taker.outcomes] == ["first", "second"]


def test_a_project_that_is_closed_hears_of_nothing_and_the_others_go_on(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    shared = TaskRunner(executor)
    first, second = shared.beside(), shared.beside()
    first.submit("findings", lambda: "first", taker.take)

    first.shutdown()
    second.submit("findings", lambda: "second", taker.take)
    executor.run(0)
    executor.run(1)

    assert [outcome.value for outcome in taker.outcomes] == ["second"]


class DeadExecutor(Executor):
    """An executor whose process has ended: a job under way breaks, and it takes no other."""

    def __init__(self) -> None:
        self.is_dead = False

    def submit(self, fn: Callable[..., Any], /, *args: Any, **kwargs: Any) -> Future[Any]:
        if self.is_dead:
            raise BrokenProcessPool
        self.is_dead = True
        future: Future[Any] = Future()
        future.set_exception(BrokenProcessPool())
        return future


@pytest.mark.slow
def test_a_job_whose_process_has_ended_is_done_by_a_new_one(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner(long=DeadExecutor())

    runner.submit("report", partial(int, "42"), taker.take, heavy=True)

    qtbot.waitUntil(lambda: bool(taker.outcomes), timeout=60_000)
    assert taker.outcomes == [JobOutcome(value=42)]
    runner.shutdown()


@pytest.mark.slow
def test_a_killed_worker_costs_neither_its_job_nor_those_that_wait_for_it(qtbot: QtBot, tmp_path: Path) -> None:
    taker, runner = Taker(), TaskRunner()

    runner.submit("report", partial(die_once, tmp_path / "died", 1), taker.take, heavy=True)
    runner.submit("runbook", partial(int, "2"), taker.take, heavy=True)

    qtbot.waitUntil(lambda: len(taker.outcomes) == 2, timeout=60_000)
    assert (tmp_path / "died").exists()
    assert {outcome.value for outcome in taker.outcomes} == {1, 2}
    runner.shutdown()


@pytest.mark.slow
@pytest.mark.skipif(sys.platform == "win32", reason="a pipe of Windows carries whole messages")
def test_a_worker_that_dies_in_the_middle_of_its_result_is_replaced(qtbot: QtBot, tmp_path: Path) -> None:
    taker, runner = Taker(), TaskRunner()

    runner.submit("report", partial(die_once_while_sending, tmp_path / "died", 1), taker.take, heavy=True)

    qtbot.waitUntil(lambda: bool(taker.outcomes), timeout=60_000)
    assert taker.outcomes == [JobOutcome(value=1)]
    runner.shutdown()


@pytest.mark.slow
def test_a_job_that_ends_every_worker_is_given_up_without_an_internal_error(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner()

    runner.submit("report", partial(os._exit, 1), taker.take, heavy=True, name=msg("Writing"))

    qtbot.waitUntil(lambda: bool(taker.outcomes), timeout=60_000)
    (outcome,) = taker.outcomes
    assert (outcome.fault, outcome.refusal.code, runner.is_busy("report")) == (None, "worker-stopped", False)
    runner.shutdown()


def test_a_job_that_was_asked_to_stop_is_not_started_again(qtbot: QtBot) -> None:
    executor, taker = HeldExecutor(), Taker()
    runner = TaskRunner(long=executor)
    runner.submit("export", partial(int, "1"), taker.take, heavy=True)
    runner.interrupt("export")

    executor.waiting[0][0].set_exception(BrokenProcessPool())

    assert [outcome.refusal.code for outcome in taker.outcomes] == ["worker-stopped"]


@pytest.mark.slow
def test_a_process_for_heavy_jobs_ends_with_the_window_that_started_it(tmp_path: Path) -> None:
    """However the window ends: here it is killed, so that nothing of it can tidy up."""
    code = (
        "import os, time\n"
        "from designer.app.runtime.background import TaskRunner\n"
        "if __name__ == '__main__':\n"
        "    runner = TaskRunner()\n"
        "    print(runner._executors.executor(heavy=True).submit(os.getpid).result(), flush=True)\n"
        "    time.sleep(60)\n"
    )
    script = tmp_path / "window.py"
    script.write_text(code, encoding="utf-8")
    surroundings = {**os.environ, "PYTHONPATH": str(Path(__file__).parents[2])}
    with Popen([sys.executable, str(script)], stdout=PIPE, encoding="utf-8", env=surroundings) as one:
        worker = int(one.stdout.readline())
        one.kill()

    assert _ends(worker)


@pytest.mark.slow
def test_a_document_reports_to_the_window_how_much_of_it_is_done(qtbot: QtBot) -> None:
    """It is set in another process, which takes seconds."""
    taker, runner = Taker(), TaskRunner()
    project = Project(designs=(build(Blueprint(1, 1)),))
    runner.submit("report", partial(generate_pdf, project, DocumentOrder()), taker.take, heavy=True)
    shares: set[float | None] = set()

    def is_ready() -> bool:
        shares.add(runner.job_progress("report"))
        return bool(taker.outcomes)

    qtbot.waitUntil(is_ready, timeout=60_000)

    assert len([share for share in shares if share is not None and 0 < share < 1]) > 2
    assert runner.job_progress("report") is None
    runner.shutdown()


@pytest.mark.every_case
def test_work_that_nobody_waits_for_any_more_makes_way(qtbot: QtBot) -> None:
    """The first two jobs would never end by themselves: one is at hand, one waits behind it."""
    taker, runner = Taker(), TaskRunner()
    runner.submit("report", report_for_ever, taker.take, heavy=True)
    qtbot.waitUntil(lambda: runner.job_progress("report") == 0.5, timeout=60_000)

    runner.submit("report", report_for_ever, taker.take, heavy=True)
    runner.submit("report", partial(int, "42"), taker.take, heavy=True)
    qtbot.waitUntil(lambda: bool(taker.outcomes), timeout=20_000)

    assert [outcome.value for outcome in taker.outcomes] == [42]
    runner.shutdown()


@pytest.mark.slow
def test_a_running_job_shows_its_own_interim_results_unless_they_are_too_large(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner()

    def interim_results(*reported: object) -> list[object]:
        runner.submit("search", partial(report_for_ever, *reported), taker.take, heavy=True)
        qtbot.waitUntil(lambda: runner.job_progress("search") == 0.5, timeout=60_000)
        return runner.interim_results("search")

    try:
        assert interim_results("2+2", "x" * 100_000, msg("Add variants")) == ["2+2", msg("Add variants")]
        assert interim_results("3+3") == ["3+3"]
        runner.forget("search")
        assert runner.interim_results("search") == []
    finally:
        runner.shutdown()


@pytest.mark.every_case
def test_an_interrupted_job_reports_that_it_has_stopped(qtbot: QtBot) -> None:
    taker, runner = Taker(), TaskRunner()
    runner.submit("export", report_for_ever, taker.take, heavy=True)

    runner.interrupt("export")

    qtbot.waitUntil(lambda: bool(taker.outcomes), timeout=60_000)
    assert taker.outcomes[0].is_cancelled
    runner.shutdown()


@pytest.mark.every_case
def test_a_window_that_closes_waits_for_no_preview(qtbot: QtBot) -> None:
    runner = TaskRunner()
    runner.submit("report", report_for_ever, Taker().take, heavy=True)
    qtbot.waitUntil(lambda: runner.job_progress("report") == 0.5, timeout=60_000)
    processes = runner._executors.executor(heavy=True)

    runner.shutdown()

    processes.shutdown(wait=True)  # without end if the work had none


@pytest.mark.slow
def test_work_that_writes_a_file_is_done_to_its_end(qtbot: QtBot, tmp_path: Path) -> None:
    taker, runner, file = Taker(), TaskRunner(), tmp_path / "report.pdf"
    project = Project(designs=(build(Blueprint(1, 1)),))
    runner.submit("export", partial(generate_file, project, DocumentOrder(), file), taker.take, heavy=True, lasts=True)
    runner.forget("export")

    qtbot.waitUntil(file.exists, timeout=60_000)

    runner.shutdown()


def _ends(process_id: int) -> bool:
    deadline = time.monotonic() + 10
    while time.monotonic() < deadline:
        if not is_running(process_id):
            return True
        if sys.platform == "linux" and b") Z " in Path(f"/proc/{process_id}/stat").read_bytes():
            return True
        time.sleep(0.02)
    return False
