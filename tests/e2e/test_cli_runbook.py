"""``geocluster runbook`` as a process: the file, what is said about it, and what is refused."""

from pathlib import Path

import pytest

from tests.support.commands import in_process
from tests.support.processes import ROOT, command

ARTICLE = ROOT / "samples" / "article.geocluster"


@pytest.mark.slow
@pytest.mark.parametrize("ending", ["ps1", "md"])
def test_the_file_is_the_same_under_any_hash_seed(tmp_path: Path, ending: str) -> None:
    names = [f"{seed}.{ending}" for seed in ("1", "2")]
    for name in names:
        done = command("runbook", ARTICLE, "-o", name, cwd=tmp_path, PYTHONHASHSEED=name[0])
        assert (done.returncode, done.stdout) == (0, b""), done.stderr

    first, second = ((tmp_path / name).read_bytes() for name in names)
    assert first == second
    assert b"2+1" in first


@pytest.mark.every_case
def test_a_script_says_its_encoding_to_windows_powershell(tmp_path: Path) -> None:
    in_process("runbook", str(ARTICLE), "-o", "a.ps1", "--language", "cs", cwd=tmp_path)

    data = (tmp_path / "a.ps1").read_bytes()
    assert data.startswith(b"\xef\xbb\xbf#Requires -Version 2.0\r\n")
    assert "Vyhlášení havárie" in data.decode("utf-8-sig")
