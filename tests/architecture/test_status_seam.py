"""Only the engine decides whether a VM runs. All that reports on a run asks ``guest_status`` or ``status_of``."""

import re
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[2] / "designer"
REPORTERS_IN_THE_ENGINE = ("engine/status/", "engine/narration/lines.py", "engine/narration/results.py")


def test_nothing_that_reports_on_a_run_reads_the_running_condition():
    sources = {path.relative_to(PACKAGE).as_posix(): path.read_text("utf-8") for path in PACKAGE.rglob("*.py")}
    readers = [name for name, source in sources.items() if re.search(r"\bVmCondition\.RUNNING\b", source)]

    assert "engine/kernel/guest_status.py" in readers
    assert [
        name for name in readers if not name.startswith("engine/") or name.startswith(REPORTERS_IN_THE_ENGINE)
    ] == []
