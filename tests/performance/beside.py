"""Run the ``window`` benchmark on an earlier commit and on this one in turn, and print the ratios of its medians.

``QT_QPA_PLATFORM=offscreen python -m tests.performance.beside [WORD ...] [--against COMMIT]``; the words choose rows.
Both programs are measured by today's benchmark.
"""

import argparse
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from tests.performance.earlier import BASELINE, ROOT, unpack

_BENCHMARK = Path("tests", "performance", "window.py")
_ROW = re.compile(r"^(?P<name>.+?) +(?P<median>[\d.]+) */ *[\d.]+$", re.MULTILINE)


def medians(tree: Path, words: list[str]) -> dict[str, float]:
    """Return the milliseconds of each row."""
    command = [sys.executable, "-m", "tests.performance.window", *words]
    printed = subprocess.check_output(command, cwd=tree, env=os.environ | {"PYTHONPATH": str(tree)}, encoding="utf-8")
    return {row["name"]: float(row["median"]) for row in _ROW.finditer(printed)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("words", nargs="*")
    parser.add_argument("--against", metavar="COMMIT", default=BASELINE)
    parser.add_argument("--rounds", type=int, default=1, help="take the median of this many runs of each, in turn")
    chosen = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        earlier = unpack(chosen.against, Path(folder))
        shutil.copy(ROOT / _BENCHMARK, earlier / _BENCHMARK)
        rounds = [(medians(earlier, chosen.words), medians(ROOT, chosen.words)) for _ in range(chosen.rounds)]
    for name in rounds[0][1]:
        before_ms = median(before[name] for before, _ in rounds)
        today_ms = median(today[name] for _, today in rounds)
        print(f"{name:<44}{today_ms / before_ms:5.2f}{today_ms:9.1f} ms")


if __name__ == "__main__":
    main()
