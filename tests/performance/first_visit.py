"""How long the window stands still on the first visit to each page, beside release 0.8.0.

``python -m tests.performance.first_visit [PAGE ...] [--rounds N] [--against COMMIT]``

A stall is a stretch of the GUI thread's processor time in which the event loop does not turn. Each visit has a fresh
process, which opens a sample and comes to rest first. The longest stall counts from the click until the page has its
results. The page "design" is the start itself, up to that rest, so work that has only moved there shows.
"""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
from itertools import product
from pathlib import Path
from statistics import median

from tests.performance.earlier import ROOT, unpack

_RELEASE_0_8_0 = "0060f0bc"
_PAGES = ("design", "requirements", "compare", "simulate", "document")
_SAMPLES = {"three-variants": "three-variants.geocluster", "120 VMs": "active-active.geocluster"}
_VISITOR = Path(__file__).with_name("visitor.py")


def longest_stall_ms(tree: Path, sample: str, page: str) -> float:
    """Start the program in this tree with a new home folder, and visit the page."""
    with tempfile.TemporaryDirectory() as home:
        project = shutil.copy(tree / "samples" / sample, home)
        environment = {key: os.environ[key] for key in ("PATH", "DISPLAY", "SYSTEMROOT") if key in os.environ}
        environment["HOME"] = home
        environment["PYTHONPATH"] = str(tree)
        environment["QT_QPA_PLATFORM"] = os.environ.get("QT_QPA_PLATFORM", "offscreen")
        command = [sys.executable, "-P", str(_VISITOR), project, page]
        printed = subprocess.check_output(command, cwd=tree, env=environment, encoding="utf-8", timeout=300)
    return float(printed.split()[-1])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("pages", nargs="*", metavar="PAGE", help=", ".join(_PAGES))
    parser.add_argument("--rounds", type=int, default=5, help="take the median of this many visits with each, in turn")
    parser.add_argument("--against", metavar="COMMIT", default=_RELEASE_0_8_0)
    chosen = parser.parse_args()
    print(f"{'longest stall':<32}ratio  earlier    today")
    with tempfile.TemporaryDirectory() as folder:
        earlier = unpack(chosen.against, Path(folder))
        for page, (name, sample) in product(chosen.pages or _PAGES, _SAMPLES.items()):
            earlier_stalls, today_stalls = [], []
            for _ in range(chosen.rounds):
                earlier_stalls.append(longest_stall_ms(earlier, sample, page))
                today_stalls.append(longest_stall_ms(ROOT, sample, page))
            earlier_ms = median(earlier_stalls)
            today_ms = median(today_stalls)
            row = f"{page}, {name}"
            print(f"{row:<32}{today_ms / earlier_ms:5.2f}{earlier_ms:6.0f} ms{today_ms:6.0f} ms", flush=True)


if __name__ == "__main__":
    main()
