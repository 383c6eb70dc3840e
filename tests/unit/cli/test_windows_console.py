"""The command line under the conditions of Windows, which are simulated."""

import errno
import io
import json
import os
import sys
from concurrent.futures import ThreadPoolExecutor

import pytest

from designer.__main__ import main, wants_window
from designer.assets.translations import translator
from designer.cli import encoding, executors, streams
from designer.cli.console import Console
from designer.persistence.log_file import log_path, recent_errors


class ClosedPipe(io.StringIO):
    def write(self, text: str) -> int:
        raise OSError(errno.EINVAL, "Invalid argument")


@pytest.mark.parametrize("stdout", [None, ClosedPipe()], ids=["no console", "closed pipe"])
def test_a_command_succeeds_quietly_if_no_one_reads_its_answer(stdout, tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(streams, "_IS_WINDOWS", True)
    monkeypatch.setattr(sys, "stdout", stdout)

    assert main(["new", str(tmp_path / "plan.geocluster"), "--nodes", "1+1"]) == 0
    assert (tmp_path / "plan.geocluster").exists()
    assert capsys.readouterr().err == ""


def redirected(monkeypatch, code_page, write) -> bytes:
    monkeypatch.delenv("PYTHONUTF8", raising=False)
    monkeypatch.setattr(encoding, "console_code_page", lambda: code_page)
    for name in ("stdout", "stderr"):
        monkeypatch.setattr(sys, name, io.TextIOWrapper(io.BytesIO(), "ascii"))
    encoding.set_encoding()
    console = Console(translator("en"))
    write(console)
    console.finish()
    return sys.stdout.buffer.getvalue().strip()


@pytest.mark.parametrize(
    ("code_page", "shown"),
    [("cp852", '"Plzeň" - 2 × ... \\u6771'), ("cp437", '"Plzen" - 2 x ... \\u6771'), (None, "“Plzeň” – 2 × … 東")],
)
def test_redirected_text_is_in_the_code_page_of_the_console(monkeypatch, code_page, shown):
    written = redirected(monkeypatch, code_page, lambda console: console.line("“Plzeň” – 2 × … 東"))

    assert written.decode(code_page or "utf-8") == shown


def test_redirected_json_is_valid_as_utf8_and_in_the_code_page(monkeypatch):
    written = redirected(monkeypatch, "cp852", lambda console: console.json({"site": "Plzeň 東"}))

    assert json.loads(written.decode("utf-8")) == json.loads(written.decode("cp852")) == {"site": "Plzeň 東"}


def test_a_pool_has_no_more_workers_than_its_limit(monkeypatch):
    sizes = []
    monkeypatch.setattr(os, "cpu_count", lambda: 128)
    monkeypatch.setattr(executors, "ProcessPool", lambda size, **_: sizes.append(size) or ThreadPoolExecutor(1))

    assert sum(executors.parallel_map(abs, [-1] * 200, executors.PROCESSES)) == 200
    assert sizes == [61]


def test_the_project_suffix_may_be_in_capitals():
    assert wants_window(["UP.GEOCLUSTER"])


def test_an_internal_error_is_logged(monkeypatch, capsys):
    monkeypatch.setattr("designer.cli.commands.schema.schema_document", lambda: 1 / 0)

    assert main(["schema"]) == 2
    assert recent_errors(log_path())[-1].endswith("ZeroDivisionError")
