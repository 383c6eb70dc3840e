"""The screen that the README's first command prints without a display."""

import re
from pathlib import Path

import pytest

from designer.cli import first_run

ARTICLE = Path(__file__).resolve().parents[3] / "samples" / "article.geocluster"


@pytest.mark.slow
def test_the_main_steps_are_one_for_each_phase_with_the_pause_and_the_change_of_array(
    capsys: pytest.CaptureFixture[str],
) -> None:
    first_run.main(str(ARTICLE), "two-plus-one", "vm-01", "s1")

    steps = re.findall(r"^\d+\. (.*)", capsys.readouterr().out, re.MULTILINE)
    # Check, set-up, memory copy, pause, resources offline, storage switchover, resources online, resume, clean-up.
    assert len(steps) == 9
    assert "pause" in steps[3]
    assert "CLARiiON S" in steps[5]
