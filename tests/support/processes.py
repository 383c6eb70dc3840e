"""The program as a process of its own, without a display and with warnings as errors."""

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def command(*words: object, cwd: Path | None = None, **environment: str) -> subprocess.CompletedProcess[bytes]:
    """The finished process of ``geocluster`` with these words."""
    return run_process([sys.executable, "-m", "designer", *map(str, words)], cwd, environment)


def run_process(line: list[str], cwd: Path | None, environment: dict[str, str]) -> subprocess.CompletedProcess[bytes]:
    kept = {name: value for name, value in os.environ.items() if name not in {"DISPLAY", "WAYLAND_DISPLAY"}}
    # WORKAROUND(these open a version file and an empty temporary file without an encoding, until they name one)
    ignored = (f"ignore::EncodingWarning:{name}" for name in ("pypdfium2_raw.version", "openpyxl.worksheet._writer"))
    path = {"PYTHONPATH": str(ROOT), "PYTHONWARNINGS": ",".join(("error", *ignored))}
    return subprocess.run(line, capture_output=True, cwd=cwd, env=kept | path | environment, check=False, timeout=120)
