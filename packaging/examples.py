"""Generate the example high-level designs and slides from the samples. The same program version gives the same bytes.

python packaging/examples.py [FOLDER]   write them to FOLDER, by default docs/examples
"""

import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
sys.path.insert(0, str(ROOT))

from designer.base.texts import ENGLISH  # noqa: E402 - needs the path above
from designer.persistence.files import load  # noqa: E402 - needs the path above
from designer.report.document import report  # noqa: E402 - needs the path above

SAMPLES = ("article", "active-active")
SAMPLE_WITH_SLIDES = "active-active"


def write_examples(folder: Path) -> None:
    """Write ``<sample>-hld.pdf`` for each sample, and the slides of one."""
    folder.mkdir(parents=True, exist_ok=True)
    for name in SAMPLES:
        project = load(ROOT / "samples" / f"{name}.geocluster")
        (folder / f"{name}-hld.pdf").write_bytes(report(project, translator=ENGLISH, reproducible=True))
        if name == SAMPLE_WITH_SLIDES:
            slides = report(project, translator=ENGLISH, reproducible=True, kind="pptx")
            (folder / f"{name}-slides.pptx").write_bytes(slides)


if __name__ == "__main__":
    write_examples(Path(sys.argv[1]) if sys.argv[1:] else ROOT / "docs" / "examples")
