"""The entry: which words open the window, which run a command, and what is loaded for it."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

import designer
from designer import __main__ as entry
from designer.cli import display


@pytest.mark.parametrize(
    "words",
    [
        [],
        ["open"],
        ["open", "a.geocluster"],
        ["a.geocluster", "b.geocluster"],
        ["--language", "cs"],
        ["--language=cs", "a.geocluster"],
        ["--theme=dark", "--mode=simulate", "a.geocluster"],
    ],
)
def test_these_words_ask_for_the_window(words: list[str]) -> None:
    assert entry.wants_window(words)


@pytest.mark.parametrize(
    "words", [["check", "a.geocluster"], ["--help"], ["open", "--help"], ["samples"], ["a.txt"], ["--nonsense"]]
)
def test_these_words_are_a_command(words: list[str]) -> None:
    assert not entry.wants_window(words)


def test_the_version_is_printed(capsys: pytest.CaptureFixture[str]) -> None:
    code = entry.main(["--version"])

    assert code == 0
    assert capsys.readouterr().out == f"geocluster {designer.__version__}\n"


def test_without_a_display_the_window_is_refused(
    monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setattr(display, "has_display", lambda: False)

    code = entry.main(["open", "a.geocluster"])

    refusal = capsys.readouterr()
    assert code == 2
    assert refusal.out == ""
    assert "geocluster --help" in refusal.err


@pytest.mark.parametrize(
    ("words", "named"),
    [(["open", "--fast"], "--fast"), (["open", "--language", "xx"], "xx"), (["open", "--language"], "language")],
)
def test_an_unknown_option_of_the_window_is_named(
    words: list[str], named: str, capsys: pytest.CaptureFixture[str]
) -> None:
    assert entry.main(words) == 2
    assert named in capsys.readouterr().err


def test_the_entry_loads_nothing_heavy() -> None:
    question = (
        "import sys, designer.__main__ as entry; entry.main(['--version']);"
        "print(sorted({'PySide6', 'reportlab', 'pydantic', 'babel'} & set(sys.modules)))"
    )

    answer = subprocess.run([sys.executable, "-c", question], capture_output=True, encoding="utf-8", check=True)

    assert answer.stdout.splitlines()[-1] == "[]"


INTERRUPTED_WHILE_A_CLASS_IS_MADE = """
import sys
from designer import __main__ as entry
from designer.cli import main as command_line

def interrupted(*_):
    exec("raise KeyboardInterrupt")

command_line._dispatch = interrupted
sys.exit(entry.main(["samples"]))
"""


@pytest.mark.every_case
@pytest.mark.skipif(sys.platform == "win32", reason="there no process ends by a signal")
def test_an_interrupt_that_was_answered_does_not_kill_afterwards(tmp_path: Path) -> None:
    (tmp_path / "interrupted.py").write_text(INTERRUPTED_WHILE_A_CLASS_IS_MADE, encoding="utf-8")
    paths = os.pathsep.join([str(tmp_path), str(Path(designer.__file__).parents[1])])

    ended = subprocess.run(
        [sys.executable, "-m", "interrupted"], env=os.environ | {"PYTHONPATH": paths}, capture_output=True, check=False
    )

    assert ended.returncode == 2
    assert ended.stderr.decode().count("\n") == 1
