"""Commands in the test's own process, which saves the half second that a start of the program takes."""

import io
from contextlib import chdir, redirect_stderr, redirect_stdout
from pathlib import Path
from subprocess import CompletedProcess

from designer.cli.main import main


def in_process(*words: str | Path, cwd: Path | None = None) -> CompletedProcess[bytes]:
    """Run ``geocluster`` with these words; for tests that are not about the process, its streams or environment."""
    stdout, stderr = io.BytesIO(), io.BytesIO()
    with (
        chdir(cwd or Path.cwd()),
        io.TextIOWrapper(stdout, encoding="utf-8", newline="\n", write_through=True) as output,
        io.TextIOWrapper(stderr, encoding="utf-8", newline="\n", write_through=True) as errors,
        redirect_stdout(output),
        redirect_stderr(errors),
    ):
        code = main([str(word) for word in words])
        return CompletedProcess(words, code, stdout.getvalue(), stderr.getvalue())
