"""Frames, callouts and the annotations of the network view, with the mouse and the keyboard."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from designer.app.canvas.overlays.adornments import handle_points
from designer.app.canvas.placer import PLACEABLES
from designer.drawing.graphics.geometry import Point, Rect
from designer.model.design import Design
from designer.model.era import Era
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.builders import project_of, two_plus_one
from tests.support.first_drawing import drag, on
from tests.support.surroundings import CORE, DMZ, REMARK, WALL, annotated

pytestmark = pytest.mark.slow
_LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window):
    return open_window(project_of(annotated(two_plus_one())))


@pytest.fixture
def network(open_window):
    window = open_window(project_of(annotated(built(Blueprint(1, 1, era=Era.W2025, network=NetworkLayout.CONVERGED)))))
    window.canvas.show_view(View.NETWORK)
    return window


def pull(window, source, end):
    view = window.canvas.view
    QTest.mouseMove(view.viewport(), on(window, source))
    handle = handle_points(window.canvas.picture.symbol_of(source), view.current_scale)[0]
    drag(window, view.mapFromScene(*handle), end)


def rect_of(window, key):
    return window.canvas.picture.by_key[key].outline.bounds()


def test_a_frame_is_picked_only_by_its_edge_and_its_name(window):
    rect = rect_of(window, DMZ.id)
    points = Point(rect.x, rect.centre.y), Point(rect.x + 24, rect.y + 14), Point(rect.right - 40, rect.centre.y)
    assert [window.canvas.host.element_at(point) for point in points] == [DMZ.id, DMZ.id, None]


def test_the_context_menu_has_a_tick_for_a_frame(window):
    action = window.actions_set.action("arrange.frame")
    window.canvas.host.select((WALL.id,))
    assert not action.isChecked()
    action.trigger()
    assert (window.canvas.design.find(WALL.id).is_frame, action.isChecked()) == (True, True)
    window.actions_set.trigger("edit.undo")
    assert (window.canvas.design.find(WALL.id), action.isChecked()) == (WALL, False)


def test_a_drag_from_a_note_to_a_link_makes_a_callout(window):
    links = [link.id for link in window.canvas.design.network_links]
    label = next(item for item in window.canvas.picture.upper if item.element_id in links)
    pull(window, "note-7", window.canvas.view.mapFromScene(*label.bounds.centre))
    assert window.canvas.design.find("note-7").about in links


def test_a_box_of_the_network_view_is_moved_and_resized(network):
    view, before = network.canvas.view, rect_of(network, CORE.id)
    drag(network, on(network, CORE.id), view.mapFromScene(before.centre.x + 32, before.centre.y - 40))
    moved = rect_of(network, CORE.id)
    assert (moved.x, moved.y) == pytest.approx((before.x + 32, before.y - 40), abs=2)
    drag(network, view.mapFromScene(moved.right, moved.bottom), view.mapFromScene(moved.right, moved.bottom + 48))
    resized = rect_of(network, CORE.id)
    assert (resized.y, resized.height) == pytest.approx((moved.y, moved.height + 48), abs=6)
    assert network.canvas.shown_view is View.NETWORK


def test_an_arrow_and_a_callout_lead_to_a_switch(network):
    switch = network.canvas.design.switches[0].id
    pull(network, REMARK.id, on(network, switch))
    pull(network, CORE.id, on(network, switch) + QPoint(12, 0))
    design = network.canvas.design
    assert (design.find(REMARK.id).about, design.arrows[-1].b, design.arrows[-1].view) == (switch, switch, View.NETWORK)
    assert design.arrows[-1].id in network.canvas.picture.by_key


def test_the_keyboard_places_nudges_copies_and_deletes_in_the_network_view(network):
    canvas = network.canvas
    network.actions_set.trigger("insert.note")
    QTest.keyClick(canvas.view, Qt.Key.Key_Return)
    assert canvas.design.notes[-1].view is View.NETWORK

    canvas.host.select((CORE.id,))
    before = rect_of(network, CORE.id)
    QTest.keyClick(canvas.view, Qt.Key.Key_Left)
    assert rect_of(network, CORE.id) == before.moved(-8, 0)
    network.actions_set.trigger("edit.duplicate")
    copy = canvas.design.boxes[-1]
    assert (copy.name, copy.view) == (CORE.name, View.NETWORK)
    assert not rect_of(network, copy.id).overlaps(rect_of(network, CORE.id))
    network.actions_set.trigger("edit.delete")
    assert (canvas.design.find(copy.id), canvas.shown_view) == (None, View.NETWORK)


def test_the_connector_makes_a_callout_of_a_note(window):
    arrows = window.canvas.design.arrows
    links = [link.id for link in window.canvas.design.replication_links]
    label = next(item for item in window.canvas.picture.upper if item.element_id in links)
    window.actions_set.action("tool.link").trigger()
    drag(window, on(window, "note-7"), window.canvas.view.mapFromScene(*label.bounds.centre))
    assert window.canvas.design.find("note-7").about in links
    assert window.canvas.design.arrows == arrows


def draw(window, tool, rect):
    """Drag the rectangle with the tool, off the grid, and leave the new element's name as it is."""
    window.canvas.use_place(next(entry for entry in PLACEABLES if entry.id == tool))
    view = window.canvas.view
    start, end = view.mapFromScene(rect.x, rect.y), view.mapFromScene(rect.right, rect.bottom)
    QTest.mousePress(view.viewport(), _LEFT, pos=start)
    QTest.mouseMove(view.viewport(), end)
    QTest.mouseRelease(view.viewport(), _LEFT, Qt.KeyboardModifier.AltModifier, pos=end)
    return window.canvas.host.selection[0]


def edges(rect):
    return rect.x, rect.y, rect.right, rect.bottom


def between_the_sites(window):
    left, right = rect_of(window, "site-p"), rect_of(window, "site-s")
    return Rect(left.right + 4, rect_of(window, "p1").bottom - 56, max(right.x - left.right - 8, 96), 56)


@pytest.mark.parametrize("view", [View.NETWORK, View.OVERVIEW, View.STORAGE])
@pytest.mark.parametrize("tool", ["box", "note"])
def test_a_shape_is_drawn_where_it_is_dragged_between_the_sites(network, view, tool):
    network.canvas.show_view(view)
    rect, site = between_the_sites(network), rect_of(network, "site-s")
    key = draw(network, tool, rect)
    assert edges(rect_of(network, key)) == pytest.approx(edges(rect), abs=3)
    assert (rect_of(network, "site-s"), network.canvas.design.view_of(key)) == (site, view)
    assert key not in [frame.id for frame in network.canvas.design.frames]


@pytest.mark.parametrize("view", [View.NETWORK, View.OVERVIEW])
def test_a_click_between_the_sites_drops_a_box_there(network, view):
    network.canvas.show_view(view)
    middle = between_the_sites(network).centre
    key = draw(network, "box", Rect(*middle, 0, 0))
    assert rect_of(network, key).holds(middle)


@pytest.mark.parametrize("view", list(View))
def test_a_drag_round_a_node_frames_it_in_one_undo_step(network, view):
    network.canvas.show_view(view)
    before, rect = network.canvas.design, rect_of(network, "s1").grown(6)
    key = draw(network, "box", rect)
    assert edges(rect_of(network, key)) == pytest.approx(edges(rect), abs=3)
    assert network.canvas.design.layout.place_of(key).members == ("s1",)
    network.actions_set.trigger("edit.undo")
    assert network.canvas.design == before


def test_a_site_is_as_large_as_it_is_dragged(open_window):
    window = open_window(project_of(Design(id="drawn", label="Drawn")))
    rect = Rect(80, 200, 400, 320)
    assert edges(rect_of(window, draw(window, "site", rect))) == pytest.approx(edges(rect), abs=3)


def test_a_dragged_frame_takes_its_boxes_along(window):
    view, frame, wall = window.canvas.view, rect_of(window, DMZ.id), rect_of(window, WALL.id)
    drag(window, view.mapFromScene(frame.x + 24, frame.y + 14), view.mapFromScene(frame.x + 24, frame.y + 110))
    dy = rect_of(window, DMZ.id).y - frame.y
    assert dy == pytest.approx(96, abs=8)
    assert rect_of(window, WALL.id) == wall.moved(0, dy)
