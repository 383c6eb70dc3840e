"""What tells the user where to click: the outline of a missing array, and the instruction of the place tool."""

import pytest
from PySide6.QtTest import QTest

from designer.drawing.graphics.geometry import Point
from designer.editing.layout.bounds import boxes
from designer.model.design import Design
from designer.model.project import Project
from tests.support.first_drawing import drop, take
from tests.support.hand import Hand

pytestmark = pytest.mark.slow


@pytest.fixture
def window(open_window):
    window = open_window(Project(designs=(Design(id="d", label="d"),)))
    take(window, "sites", "nodes")
    return window


@pytest.mark.parametrize(("entry", "across"), [("firewall", 0.5), ("firewall", 0.25), ("note", 0.5)])
def test_the_outline_of_the_arrays_stays_in_its_site(window, entry, across):
    hand, design = Hand(window.canvas), window.canvas.design
    site = boxes(design)[design.sites[0].id]

    drop(window, entry, hand.at(Point(site.x + across * site.width, site.bottom - 56)))
    window.canvas.view.setFocus()
    QTest.qWait(1)

    outline = window.outlines.buttons["storage"].geometry()
    for corner in (outline.topLeft(), outline.bottomRight()):
        assert site.holds(*window.canvas.view.point_at(corner))

    other_id = design.sites[1].id
    take(window, "storage")
    assert boxes(window.canvas.design)[other_id].x == boxes(design)[other_id].x


def test_an_entry_of_the_more_menu_says_that_it_waits_for_a_click(window):
    hand, instruction = Hand(window.canvas), window.canvas.overlays.instruction
    window.rail.more.aboutToShow.emit()
    next(action for action in window.rail.more.actions() if action.text().replace("&", "") == "Cloud witness").trigger()
    point = window.canvas.view.middle()

    hand.hover(point)
    assert instruction.isVisible()
    assert "Cloud witness" in instruction.text()

    hand.click(point)
    assert window.canvas.design.witness is not None
    assert not instruction.isVisible()
