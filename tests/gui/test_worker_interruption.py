"""Where a cancelled job in the worker process ends."""

from concurrent.futures import CancelledError
from inspect import currentframe

import pytest

from designer.app.runtime import worker


@pytest.mark.parametrize(("run", "expected"), [(lambda work: work(), []), (worker.run_uninterrupted, ["done"])])
def test_uninterrupted_work_ends_only_where_it_reports_progress(monkeypatch, run, expected):
    board, reached = [0.0] * worker.BOARD_SIZE, []
    monkeypatch.setattr(worker, "_BOARDS", [board])

    def work():
        worker.cancel_job(board, 1)
        worker._end_cancelled_job(0, currentframe())
        reached.append("done")
        worker.report_progress(0.5)

    with pytest.raises(CancelledError):
        worker.run_numbered(1, lambda: run(work))

    assert reached == expected
