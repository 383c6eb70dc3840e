"""Which tests run: the quick ones by default, the slow ones when asked for."""

import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]
SUITE = """
import pytest

def test_plain(): ...

@pytest.mark.slow
def test_long(): ...

@pytest.mark.sweep
@pytest.mark.parametrize("case", "ab")
def test_first(case): ...

@pytest.mark.sweep(every=2)
@pytest.mark.parametrize("case", "abc")
def test_some(case): ...

@pytest.mark.slow
@pytest.mark.parametrize("seed", "12")
def test_seeds(seed): ...

@pytest.mark.every_case
@pytest.mark.parametrize("product", "xy")
def test_products(product): ...

@pytest.mark.release
def test_exploration(): ...
"""
QUICK = {"test_plain", "test_first[a]", "test_some[a]", "test_some[c]"}
SLOW_IN_CI = {"test_long", "test_seeds[1]", "test_products[x]", "test_products[y]"}
RELEASE = {"test_exploration", "test_seeds[2]", "test_first[b]", "test_some[b]"}
SLOW = SLOW_IN_CI | RELEASE


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ([], QUICK),
        (["tests"], QUICK),
        (["--all"], QUICK | SLOW),
        (["-m", "slow"], SLOW),
        (["-m", "slow and not release"], SLOW_IN_CI),
        (["-m", "release"], RELEASE),
        (["tests/test_suite.py"], QUICK | SLOW),
        (["tests/test_suite.py::test_long"], {"test_long"}),
    ],
)
def test_the_command_line_selects_the_tests(tmp_path: Path, words: list[str], expected: set[str]) -> None:
    (tmp_path / "tests").mkdir()
    for name in ("pyproject.toml", "tests/conftest.py"):
        shutil.copyfile(ROOT / name, tmp_path / name)
    (tmp_path / "tests" / "test_suite.py").write_text(SUITE, encoding="utf-8")

    command = [sys.executable, "-m", "pytest", "--collect-only", "-q", "-p", "no:pytest-qt", *words]
    listed = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=True).stdout

    assert {line.rpartition("::")[2] for line in listed.splitlines() if "::" in line} == expected


@pytest.mark.slow
def test_the_second_worker_imports_backwards_and_lists_the_tests_forwards(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    (tmp_path / "tests" / "inner").mkdir(parents=True)
    for name in ("pyproject.toml", "tests/conftest.py"):
        shutil.copyfile(ROOT / name, tmp_path / name)
    files = ["tests/inner/test_a.py", "tests/inner/test_b.py", "tests/test_c.py"]
    for name in files:
        (tmp_path / name).write_text(f"print({name!r})\ndef test_z(): ...\ndef test_y(): ...\n", encoding="utf-8")
    monkeypatch.setenv("PYTEST_XDIST_WORKER", "gw1")

    command = [sys.executable, "-m", "pytest", "--collect-only", "-qs", "-p", "no:pytest-qt"]
    lines = subprocess.run(command, cwd=tmp_path, capture_output=True, encoding="utf-8", check=True).stdout.splitlines()

    assert lines[:3] == files[::-1]
    assert lines[3:9] == [f"{name}::{test}" for name in files for test in ("test_z", "test_y")]
