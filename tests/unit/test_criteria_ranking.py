"""Figures that a trade-off compares are written like all durations and can be told apart."""

import pytest

from designer.base.texts import msg
from designer.comparison.criterion import Criterion, CriterionValue
from designer.compat.criteria_ranking import clearly_worst


@pytest.mark.parametrize(
    ("unit", "values", "expected"),
    [
        ("s", (144, 105), "2.4 min, but 1.8 min"),
        ("s", (100, 75), "1.7 min, but 1.3 min"),
        ("s", (180, 2), "3 min, but 2 s"),
        ("s", (3720, 90), "62 min, but 1.5 min"),
        ("min", (0.14, 0.06), "0.14 min, but 0.060 min"),
    ],
)
def test_compared_figures_differ(unit: str, values: tuple[float, float], expected: str) -> None:
    criterion = Criterion(
        "time", msg("Time"), unit, "lower", tuple(CriterionValue(value, msg("Time")) for value in values)
    )

    (text,) = clearly_worst([criterion], 0, [(1, "4+4")])

    assert str(text).replace("\u00a0", " ") == f"Time: {expected} in 4+4."
