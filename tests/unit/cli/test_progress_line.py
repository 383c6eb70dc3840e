"""Long commands show progress on a terminal only, and Ctrl+C leaves one line."""

import io
import re
import threading
from contextlib import redirect_stderr
from pathlib import Path

import pytest

from designer.base.texts import ENGLISH, msg
from designer.cli import progress_line
from designer.cli.commands import check
from designer.cli.console import Console
from designer.cli.main import main

ERASE_LINE, CURSOR_UP, HIDE_CURSOR, SHOW_CURSOR = "\x1b[2K", "\x1b[1A", "\x1b[?25l", "\x1b[?25h"


class Terminal(io.StringIO):
    """``ticked`` is set once the elapsed time is shown."""

    def __init__(self) -> None:
        super().__init__()
        self.ticked = threading.Event()

    def isatty(self) -> bool:
        return True

    def write(self, text: str) -> int:
        if "\u00a0s)" in text:
            self.ticked.set()
        return super().write(text)

    def visible_lines(self) -> list[str]:
        """Return the lines that remain visible."""
        lines = [""]
        for part in re.split(r"(\x1b\[[?\d]*[A-Za-z]|[\r\n])", self.getvalue()):
            if part == "\n":
                lines.append("")
            elif part == CURSOR_UP:
                lines.pop()
            elif part == ERASE_LINE:
                lines[-1] = ""
            elif part not in {"\r", HIDE_CURSOR, SHOW_CURSOR}:
                lines[-1] += part
        return [line.rstrip() for line in lines]


@pytest.fixture
def terminal(monkeypatch: pytest.MonkeyPatch) -> Terminal:
    monkeypatch.setenv("TERM", "xterm")
    monkeypatch.setattr(progress_line, "_QUIET_S", 0.0)
    return Terminal()


def test_an_interrupted_command_leaves_one_line(
    terminal: Terminal, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str], tmp_path: Path
) -> None:
    def interrupted(*_arguments: object) -> int:
        assert terminal.ticked.wait(10)
        raise KeyboardInterrupt

    monkeypatch.setattr(check, "run", interrupted)
    with redirect_stderr(terminal):
        assert main(["check", str(tmp_path / "a.geocluster"), "--language", "en"]) == 2

    written = terminal.getvalue()
    assert "Checking…  (" in written
    assert written.count(HIDE_CURSOR) == written.count(SHOW_CURSOR)
    assert terminal.visible_lines() == ["Interrupted; nothing was written.", ""]
    assert capsys.readouterr().out == ""


def test_a_step_shows_a_name_as_it_is_and_leaves_no_trace(terminal: Terminal) -> None:
    console, step = Console(ENGLISH), msg("Exploring {design}:", design="[red] :smile:")
    with redirect_stderr(terminal):
        console.progress(step, 0.25)
        console.progress(step, 0.5)
        assert terminal.visible_lines() == ["Exploring [red] :smile::  50\u00a0%"]
        console.progress(step, 1.0)

    assert terminal.visible_lines() == [""]


def test_a_pipe_gets_no_progress(capsys: pytest.CaptureFixture[str]) -> None:
    console = Console(ENGLISH)
    with console.working(msg("Checking…")):
        console.progress(msg("Exporting"), 0.5)
    assert capsys.readouterr() == ("", "")
