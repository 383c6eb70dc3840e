"""Answers are aligned, wrapped to the terminal, and never hold a number that JSON has not."""

import json
import math

import pytest

from designer.base.texts import ENGLISH
from designer.cli import streams
from designer.cli.console import Console, in_seconds, rounded


@pytest.fixture
def console(monkeypatch: pytest.MonkeyPatch) -> Console:
    monkeypatch.setenv("COLUMNS", "40")
    return Console(ENGLISH)


@pytest.fixture
def terminal(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(streams, "is_terminal", lambda _stream: True)


def printed(console: Console, capsys: pytest.CaptureFixture[str]) -> str:
    console.finish()
    return capsys.readouterr().out


@pytest.mark.usefixtures("terminal")
def test_a_table_is_aligned_and_its_last_column_wrapped(console: Console, capsys: pytest.CaptureFixture[str]) -> None:
    console.table(("n", "description"), [("1", "one two three four five six seven eight"), ("10", "x")], right=(0,))

    assert printed(console, capsys).splitlines() == [
        " n  description",
        "--- ------------------------------------",
        " 1  one two three four five six seven",
        "    eight",
        "10  x",
    ]


def test_nothing_is_printed_before_the_end(console: Console, capsys: pytest.CaptureFixture[str]) -> None:
    console.say("answer")

    assert capsys.readouterr().out == ""
    assert printed(console, capsys) == "answer\n"


def test_a_name_cannot_command_the_terminal(console: Console, capsys: pytest.CaptureFixture[str]) -> None:
    """ESC [ 2 J and its one-sign form clear the screen; U+202E turns what follows round."""
    console.say("a\x1b[2Jb")
    console.table(("name",), [("a\x9b2Jb",), ("a\u202eb",)])
    console.note("a\rb")

    shown = capsys.readouterr()
    assert (shown.out, shown.err) == ("", "a\ufffdb\n")
    assert printed(console, capsys).split() == ["a\ufffd[2Jb", "name", "-----", "a\ufffd2Jb", "a\ufffdb"]


def test_json_has_null_for_what_is_no_number(console: Console, capsys: pytest.CaptureFixture[str]) -> None:
    console.json({"format": "x", "list": [math.nan, 1.5], "inner": {"low": -math.inf}, "text": "ř"})

    out = printed(console, capsys)
    assert json.loads(out) == {"format": "x", "list": [None, 1.5], "inner": {"low": None}, "text": "ř"}
    assert "ř" in out


def test_figures_lose_the_noise_of_binary_fractions() -> None:
    assert rounded(0.1 + 0.2) == 0.3
    assert rounded(None) is None
    assert in_seconds(8_812_345) == 8.812345
    assert in_seconds(None) is None


@pytest.mark.usefixtures("terminal")
def test_heads_longer_than_their_column_are_wrapped_and_everything_stays_aligned(
    console: Console, capsys: pytest.CaptureFixture[str]
) -> None:
    heads = ("event", "2+1, share, no vote", "2+2, cloud witness")
    console.table(heads, [("witness", "N", "X u"), ("site:site-p", "R{P:X|S:L}", "T!")], right=(1, 2))

    assert printed(console, capsys).splitlines() == [
        "              2+1, share,     2+2, cloud",
        "event             no vote        witness",
        "------------ ------------- -------------",
        "witness                 N            X u",
        "site:site-p    R{P:X|S:L}             T!",
    ]


@pytest.mark.usefixtures("terminal")
def test_a_long_list_in_an_earlier_column_is_wrapped_whole(console, capsys, monkeypatch):
    monkeypatch.setenv("COLUMNS", "80")
    names = [f"vm-{number:03d}" for number in range(470)]
    console.table(("rule", "applies to", "finding"), [("ST12", ", ".join(names), "The replica lags behind.")])
    text = printed(console, capsys)

    assert max(map(len, text.splitlines())) <= 80
    assert all(name in text for name in names)


@pytest.mark.usefixtures("terminal")
def test_a_narrow_terminal_gets_every_word_whole_and_as_it_was_typed(console, capsys, monkeypatch):
    monkeypatch.setenv("FORCE_COLOR", "1")
    words = ["[red]sql[/red]", "[/x]", ":smile:", "http://a.example/1", "15\u00a0min", "東京", "x" * 90]
    console.table(("[b]", "text", "more"), [(word, f"a {word} b", " ".join(words)) for word in words])
    shown = printed(console, capsys).replace("\n", " ").split(" ")

    assert shown[0] == "[b]"
    assert [shown.count(word) for word in words] == [2 + len(words)] * len(words)


def test_a_pipe_gets_each_row_on_one_line(console, capsys):
    sentence, names = "one two three four five six seven eight nine ten", "vm " * 30 + "last"
    console.table(("n", "VMs", "finding"), [("1", "sql", f"{sentence}\nremedy"), ("10", names, "x")], right=(0,))

    assert printed(console, capsys).splitlines() == [
        " n  VMs  finding",
        "--  ---  " + "-" * len(sentence),
        f" 1  sql  {sentence}",
        "         remedy",
        f"10  {names}  x",
    ]
