"""The processor time of ``report`` with a cover, a letterhead and closing pages, as a ratio to that without them.

``python -m tests.performance.stationery [SAMPLE ...]`` prints the ratios, and exits with 1 if one misses the aim. The
closing pages hold a photograph of about 1 MiB.
"""

import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from statistics import median

from tests.performance.commands import measure, show
from tests.performance.earlier import ROOT
from tests.support.stationery import cover, letterhead, pages

AIM = 1.1
_PAIRS = 5
_SAMPLES = ("three-variants", "active-active")
_OPTIONS = "--cover cover.pdf --letterhead letterhead.pdf --closing-pages terms.pdf"


def median_ratio(sample: str, folder: Path) -> tuple[float, float]:
    """Return the ratio, and the seconds without stationery. The two run side by side, under the same load."""
    measure(ROOT, f"samples --copy {sample} . --force", folder)
    measure(ROOT, f"update {sample}.geocluster -o plain.geocluster", folder)
    measure(ROOT, f"update {sample}.geocluster -o firm.geocluster {_OPTIONS}", folder)
    ratios, plain_seconds = [], []
    for _ in range(_PAIRS):
        with ThreadPoolExecutor() as pool:
            plain = pool.submit(measure, ROOT, "report plain.geocluster -o plain.pdf", folder)
            firm = pool.submit(measure, ROOT, "report firm.geocluster -o firm.pdf", folder)
        ratios.append(firm.result().seconds / plain.result().seconds)
        plain_seconds.append(plain.result().seconds)
    return median(ratios), median(plain_seconds)


def main() -> int:
    are_met = []
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        (folder / "cover.pdf").write_bytes(cover())
        (folder / "letterhead.pdf").write_bytes(letterhead())
        (folder / "terms.pdf").write_bytes(pages("Not a binding offer", "Our office", photo_pixels=950))
        for sample in sys.argv[1:] or _SAMPLES:
            ratio, seconds = median_ratio(sample, folder)
            figures = f"time {ratio:4.2f} (aim {AIM:4.2f}), beside {seconds:4.2f} s"
            are_met.append(show(sample, "report", figures, is_met=ratio <= AIM))
    return int(not all(are_met))


if __name__ == "__main__":
    sys.exit(main())
