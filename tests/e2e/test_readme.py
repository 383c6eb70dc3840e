"""The commands shown in the README and in docs/command-line.md run in order and print what the page shows."""

import re
import shlex
from pathlib import Path

import pytest

from tests.support.processes import ROOT, command

_BLOCK = re.compile(r"^```\n(\$ geocluster .*?)^```$", re.MULTILINE | re.DOTALL)
_RULES = re.compile(r"^[- ]+$", re.MULTILINE)


def shown(page: str) -> list[tuple[str, list[str]]]:
    """Return each command with the passages of its output; an ellipsis stands for omitted text."""
    blocks = _BLOCK.findall((ROOT / page).read_text(encoding="utf-8"))
    commands = [part for block in blocks for part in block.split("$ geocluster ")[1:]]
    found = []
    for transcript in commands:
        words, _, answer = transcript.partition("\n")
        found.append((words, [plain(passage) for passage in answer.split("…") if passage.strip()]))
    return found


def plain(text: str) -> str:
    """Drop line breaks and table rules, which depend on the width of the terminal."""
    return " ".join(_RULES.sub(" ", text).split())


@pytest.mark.slow
@pytest.mark.parametrize(("page", "least"), [("README.md", 3), ("docs/command-line.md", 12)])
def test_every_command_answers_as_the_page_says(tmp_path: Path, page: str, least: int) -> None:
    commands = shown(page)
    assert len(commands) >= least

    for words, passages in commands:
        done = command(*shlex.split(words), cwd=tmp_path)
        answer = plain((done.stdout + done.stderr).decode())

        assert done.returncode in {0, 1}, (words, answer)
        assert "Traceback" not in answer, words
        assert [passage for passage in passages if passage not in answer] == [], words
