"""Bars round the present total: where they begin and end, in order, and what they say."""

import pytest

from designer.analysis.availability.sensitivity import SensitivityParameter, Swing
from designer.base.texts import ENGLISH, msg
from designer.drawing.charts.tornado import Tornado, tornado_bars
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.project_data.reliability import Grade, PartFigures, PartKind, Spread


def swing(kind: PartKind, good: float, bad: float) -> Swing:
    hours = Spread(1.0, 2.0, 3.0)
    figures = PartFigures(kind, hours, hours, Grade.JUDGEMENT, "")
    return Swing(SensitivityParameter(figures, "p1", msg("server {name}", name=kind.value)), good, bad)


SWINGS = (swing(PartKind.SERVER, 2.0, 8.0), swing(PartKind.ARRAY, 3.0, 5.0))


def drawn():
    scene = tornado_bars(Lettering(BundledRuler(), ENGLISH), Tornado(SWINGS, 4.0), 500.0)
    return {item.key: item for item in scene.items}


def test_better_and_worse_meet_at_the_present_total():
    """From 2 to 4 and from 4 to 8 minutes: the worse half is twice as long."""
    items = drawn()
    better, worse = items["better:server@p1"].bounds, items["worse:server@p1"].bounds
    now = items["now"].bounds.centre.x

    # Bounds hold the width of lines.
    assert [better.right, worse.x] == pytest.approx([now, now], abs=1.5)
    assert worse.width == pytest.approx(2 * better.width, rel=0.03)
    assert items["row:array@p1"].bounds.y > items["row:server@p1"].bounds.y


def test_a_bar_says_its_range():
    hint = drawn()["worse:array@p1"].hint

    assert ENGLISH.render(hint) == "server array: between 3.0\u00a0min and 5.0\u00a0min per year"


def test_nothing_to_draw():
    assert not tornado_bars(Lettering(BundledRuler(), ENGLISH), Tornado((), 0.0), 500.0).items
