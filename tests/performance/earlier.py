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
RELEASE = "4c2e72f9"
"""Release 2.0.0."""


def unpack(commit, folder):
    """Return the commit's tree. Both trees are compiled, so that neither pays for that in a measured run."""
    tree = folder / "earlier"
    archive = subprocess.run(["git", "archive", commit], cwd=ROOT, capture_output=True, check=True)
    with tarfile.open(fileobj=io.BytesIO(archive.stdout)) as files:
        files.extractall(tree)
    for root in (tree, ROOT):
        compileall.compile_dir(root / "designer", quiet=1, workers=0)
    return tree
