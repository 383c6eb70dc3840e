"""An earlier commit of the program, unpacked beside this one, so that a benchmark can run both in turn.

A time depends on the processor and on whatever else it does. The ratio of two times taken in the same minute hardly
does, so every aim is such a ratio.
"""

import compileall
import io
import subprocess
import tarfile
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BASELINE = "fc4ec5d6"
"""Release 0.6.0, against which the benchmarks' aims are set."""
NO_SLOWER = 1.2
"""Two runs of the same code differ by up to this factor."""


def unpack(commit: str, folder: Path) -> Path:
    """Return the commit's tree. Both trees are compiled, so that neither pays for that in a measured run."""
    tree = folder / "earlier"
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(tree)
    for root in (tree, ROOT):
        compileall.compile_dir(root / "designer", quiet=1, workers=0)
    return tree
