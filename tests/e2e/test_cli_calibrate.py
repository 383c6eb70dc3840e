"""``geocluster calibrate`` as a process, on the measurements that ship with the program: the accuracy we promise."""

import json
import statistics
from pathlib import Path
from typing import Any

import pytest

from tests.support.commands import in_process
from tests.support.processes import ROOT, command

MEASURED = ROOT / "resources" / "catalogue" / "calibration.csv"


@pytest.fixture(scope="module")
def found() -> dict[str, Any]:
    done = command("calibrate", MEASURED, "--json")
    assert (done.returncode, done.stderr) == (0, b"")
    answer: dict[str, Any] = json.loads(done.stdout)
    return answer


def errors(found: dict[str, Any], start: str, end: str = "") -> list[float]:
    """Absolute errors in per cent of the rows whose id starts and ends so, from the printed times, not the errors."""
    rows = [row for row in found["rows"] if row["id"].startswith(start) and row["id"].endswith(end)]
    return [100 * abs(row["predicted_s"] / row["measured_s"] - 1) for row in rows]


@pytest.mark.every_case
def test_the_answer_has_the_promised_shape(found: dict[str, Any]) -> None:
    assert list(found)[:5] == ["format", "rows", "mean_pct", "median_pct", "groups"]
    assert found["format"] == "geocluster/calibration/1"
    assert len(found["rows"]) == 56
    assert all(list(row) == ["id", "measured_s", "predicted_s", "error_pct"] for row in found["rows"])
    assert found["rows"][0]["id"] == "finn-1vm-1g"


@pytest.mark.every_case
def test_figures_follow_from_the_rows(found: dict[str, Any]) -> None:
    of_rows = [abs(row["error_pct"]) for row in found["rows"] if row["error_pct"] is not None]

    assert found["mean_pct"] == pytest.approx(statistics.mean(of_rows), abs=0.01)
    assert found["median_pct"] == pytest.approx(statistics.median(of_rows), abs=0.01)
    for row in found["rows"]:
        if row["error_pct"] is not None:
            expected = 100 * (row["predicted_s"] / row["measured_s"] - 1)
            assert row["error_pct"] == pytest.approx(expected, abs=0.05)


@pytest.mark.every_case
def test_known_dirty_rates_on_one_gigabit_are_as_close_as_published(found: dict[str, Any]) -> None:
    """The default law's errors by its research: 31.8 and 17.7 % over all, 11.7 % on average below λ 0.6."""
    whole = errors(found, "jo-")
    below = found["groups"]["dirty-rate-known-1gbe-lambda-below-0.6"]

    assert statistics.mean(whole) == pytest.approx(31.8, abs=0.1)
    assert statistics.median(whole) == pytest.approx(17.7, abs=0.1)
    assert found["groups"]["dirty-rate-known-1gbe"]["mean_pct"] == pytest.approx(statistics.mean(whole), abs=0.01)
    assert below["mean_pct"] == pytest.approx(11.7, abs=0.1)
    assert below["mean_pct"] <= below["target_mean_pct"] == 15
    assert (below["rows"], below["predicted"]) == (21, 21)


def test_clustered_hyper_v_is_within_a_fifth_on_one_gigabit(found: dict[str, Any]) -> None:
    one_gigabit = errors(found, "finn-", "-1g")

    assert len(one_gigabit) == 3
    assert max(one_gigabit) <= 20


def test_idle_guests_are_within_a_tenth_where_the_volume_is_known(found: dict[str, Any]) -> None:
    idle = errors(found, "aist-")

    assert len(idle) == 11
    assert max(idle) <= 10


def test_only_a_row_that_lacks_an_input_has_no_prediction(found: dict[str, Any]) -> None:
    without = [row["id"] for row in found["rows"] if row["predicted_s"] is None]

    assert without == ["opnfv-dpdk"] == [one["id"] for one in found["not_predicted"]]


@pytest.mark.slow
def test_the_answer_is_the_same_under_any_hash_seed() -> None:
    first, second = (command("calibrate", MEASURED, "--json", PYTHONHASHSEED=seed) for seed in ("0", "1"))

    assert first.stdout == second.stdout


def test_a_readable_table_ends_with_the_figures_of_all() -> None:
    done = in_process("calibrate", MEASURED, "--language", "en")

    assert done.returncode == 0
    assert "55 of 56 measurements predicted" in done.stdout.decode()
    assert "overall" in done.stdout.decode()


@pytest.mark.slow
def test_a_table_that_is_none_gets_one_sentence(tmp_path: Path) -> None:
    bad = tmp_path / "bad.csv"
    bad.write_bytes(b"\x00\xff\xfe,")

    for words in ((bad, "--json"), (tmp_path / "none.csv",), ()):
        done = command("calibrate", *words)
        assert (done.returncode, done.stdout) == (2, b"")
        assert done.stderr.decode().count("\n") == 1
        assert b"Traceback" not in done.stderr
