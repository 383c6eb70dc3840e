"""Why another text size needs a new start: Qt takes the scale factor when the application begins, and only then."""

import os
import subprocess
import sys

import pytest

_SCRIPT = """
import os
from PySide6.QtWidgets import QApplication, QLabel

application = QApplication([])
before, after = QLabel("A"), None
before.show()
os.environ["QT_SCALE_FACTOR"] = "2"
after = QLabel("A")
after.show()
print(before.devicePixelRatio(), after.devicePixelRatio())
"""


def _ratios(factor: str) -> list[float]:
    surroundings = {**os.environ, "QT_SCALE_FACTOR": factor, "QT_QPA_PLATFORM": "offscreen"}
    finished = subprocess.run(
        [sys.executable, "-c", _SCRIPT], env=surroundings, capture_output=True, encoding="utf-8", check=True, timeout=60
    )
    return [float(one) for one in finished.stdout.split()]


@pytest.mark.slow
def test_a_window_made_after_the_factor_has_changed_keeps_the_former_size() -> None:
    assert _ratios("1") == [1.0, 1.0]


@pytest.mark.every_case
def test_a_new_start_takes_the_factor() -> None:
    assert _ratios("1.5") == [1.5, 1.5]
