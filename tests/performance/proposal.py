"""Processor time of proposing any storage for 250 VMs, as a ratio to three products in release 0.6.0.

``python -m tests.performance.proposal`` prints the ratio, and exits with 1 if it misses the aim.
"""

import sys
import tempfile
from pathlib import Path
from statistics import median_low

from tests.performance.commands import PAIRS, PROPOSE, measure, show, write_inventory
from tests.performance.earlier import BASELINE, ROOT, unpack

ANY_STORAGE = "import part.csv -o proposed.geocluster --nodes auto --storage any"
AIM = 3


def main() -> int:
    pairs = []
    with tempfile.TemporaryDirectory() as temporary:
        folder = Path(temporary)
        earlier = unpack(BASELINE, folder)
        write_inventory(folder / "part.csv", 250)
        for _ in range(PAIRS):
            before = measure(earlier, PROPOSE, folder)
            today = measure(ROOT, ANY_STORAGE, folder)
            pairs.append((today.seconds / before.seconds, today.seconds))
    ratio, seconds = median_low(pairs)
    figures = f"time {ratio:4.2f} (aim {AIM}), {seconds:5.1f} s"
    return int(not show("proposal", "any storage", figures, is_met=ratio <= AIM))


if __name__ == "__main__":
    sys.exit(main())
