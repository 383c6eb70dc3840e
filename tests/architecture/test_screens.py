"""No widget is asked for its screen: the bindings may destroy that with the widget, and the next window crashes."""

import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[2]


@pytest.mark.every_case
def test_screens_are_asked_of_the_application() -> None:
    sources = [*(ROOT / "designer").rglob("*.py"), *(ROOT / "tests").rglob("*.py")]

    assert [source.name for source in sources if re.search(r"\.screen\(\)", source.read_text(encoding="utf-8"))] == []
