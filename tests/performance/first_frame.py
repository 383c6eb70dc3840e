"""The wait for the first frame of Patch night with 120 VMs, beside 0.9.0: ``python -m tests.performance.first_frame``.

The goal is at most 1.2 times. Each time is the least processor time of several tries, in processes that take turns.
"""

import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from designer.assets.translations import translator
from designer.drawing.graphics.ruler import BundledRuler
from designer.film.film import Film
from designer.model.scenario import ScenarioName
from designer.persistence.files import load
from designer.runbook.scenarios.generate import generate
from tests.performance.earlier import NO_SLOWER, ROOT, unpack

RELEASE = "ca1f852a"
ROUNDS = 5
SAMPLES = ("active-active", "stretch-or-replicate")


def first_frame_s(sample: str) -> float:
    """Play, tell and draw the scenario with the program in the working directory."""
    design = load(Path("samples", f"{sample}.geocluster")).designs[0]
    ruler, english = BundledRuler(), translator("en")
    began = time.process_time()
    film = Film(design, generate(design, ScenarioName.PATCH_NIGHT).timeline, ruler, english)
    film.captioned(film.cue_at(0))
    return time.process_time() - began


def measured_in(tree: Path, sample: str) -> float:
    command = [sys.executable, __file__, sample]
    return float(subprocess.check_output(command, cwd=tree, env=os.environ | {"PYTHONPATH": str(tree)}))


def main() -> int:
    is_met = True
    with tempfile.TemporaryDirectory() as folder:
        released = unpack(RELEASE, Path(folder))
        for sample in SAMPLES:
            rounds = [(measured_in(released, sample), measured_in(ROOT, sample)) for _ in range(ROUNDS)]
            before_s, today_s = map(min, zip(*rounds, strict=True))
            print(f"{sample:24}{today_s / before_s:5.2f}{today_s:7.2f} s")
            is_met = is_met and today_s <= NO_SLOWER * before_s
    return 0 if is_met else 1


if __name__ == "__main__":
    if sys.argv[1:]:
        print(first_frame_s(sys.argv[1]))
    else:
        sys.exit(main())
