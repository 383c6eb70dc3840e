"""SCRAM, another program for fault trees, as the referee."""

import subprocess
import xml.etree.ElementTree as ET
from pathlib import Path


def scram_probability(folder: Path, *files: Path) -> float:
    """Return the probability of the top event, by decision diagram and so without a cut-off. It has six digits."""
    answer = folder / "answer.xml"
    command = ["scram", "--bdd", "--probability", "1", "--limit-order", "2", *map(str, files), "-o", str(answer)]
    done = subprocess.run(command, capture_output=True, check=False, timeout=60)
    assert (done.returncode, done.stderr) == (0, b""), done.stderr
    (result,) = ET.parse(answer).getroot().iter("sum-of-products")
    return float(result.attrib["probability"])
