"""The connector makes a link where the cluster has one, and otherwise an arrow, which may end on the empty canvas."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from designer.app.canvas.inline_editing import NameEditor
from designer.app.canvas.overlays.adornments import end_points, handle_points
from designer.drawing.graphics.geometry import Point, corners_of, distance, point_along
from designer.editing.commands.connections import AddArrow
from designer.editing.commands.elements import RemoveElements
from designer.model.layout import Waypoint
from designer.model.view import View
from tests.support.builders import project_of, two_plus_one
from tests.support.first_drawing import drag

pytestmark = pytest.mark.slow


@pytest.fixture
def window(open_window):
    window = open_window(project_of(two_plus_one()))
    window._context.preferences.snap = False
    return window


def pixel(window, point):
    return window.canvas.view.mapFromScene(*point)


def card(window, element_id):
    box = window.canvas.picture.symbol_of(element_id).outline.bounds()
    return pixel(window, (box.x + 14, box.y + 8))


def below_sites(window, share=0.5):
    box = window.canvas.picture.symbol_of("site-p").outline.bounds()
    return Point(box.x + box.width * share, box.bottom + 60)


def ends(window):
    return end_points(window.canvas.picture.by_key[window.canvas.design.arrows[-1].id])


def connect(window, start, end):
    window.canvas.use_link()
    drag(window, start, end)
    if (editor := window.findChild(NameEditor)) is not None:
        QTest.keyClick(editor, Qt.Key.Key_Escape)


@pytest.mark.parametrize("start", ["p1", "vm-01"])
def test_an_uncabled_node_gets_a_san_link_even_from_its_vm(window, workspace, start):
    design = window.canvas.design
    workspace.controller.run(RemoveElements(design.id, tuple(it.id for it in design.san_links if it.node == "p1")))

    connect(window, card(window, start), card(window, "array-p"))

    design = window.canvas.design
    assert [link.array for link in design.san_links if link.node == "p1"] == ["array-p"]
    assert not design.arrows


def test_a_pair_that_cannot_be_linked_gets_a_hint_and_an_arrow(window, qtbot):
    links, viewport = window.canvas.design.san_links, window.canvas.view.viewport()
    window.canvas.use_link()
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, pos=card(window, "p1"))
    with qtbot.waitSignal(window.canvas.hint_shown, check_params_cb=lambda text: "arrow" in text):
        QTest.mouseMove(viewport, card(window, "array-s"))
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, pos=card(window, "array-s"))

    assert [arrow.ends for arrow in window.canvas.design.arrows] == [("p1", "array-s")]
    assert window.canvas.design.san_links == links


@pytest.mark.every_case
@pytest.mark.parametrize(("view", "start"), [(View.OVERVIEW, "vm-01"), (View.OVERVIEW, "site-s"), (View.STORAGE, "p1")])
def test_an_arrow_ends_where_it_is_dropped(window, view, start):
    window.canvas.show_view(view)
    tip = below_sites(window)

    connect(window, card(window, start), pixel(window, tip))

    assert [(arrow.ends, arrow.view) for arrow in window.canvas.design.arrows] == [((start,), view)]
    assert distance(ends(window)[1], tip) < 3


def test_a_free_end_is_drawn_from_a_handle_and_then_moved_attached_and_freed(window, workspace):
    view, first, second = window.canvas.view, below_sites(window), below_sites(window, 0.9)
    QTest.mouseMove(view.viewport(), card(window, "array-p"))
    handle = handle_points(window.canvas.picture.symbol_of("array-p"), view.current_scale)[0]
    drag(window, pixel(window, handle), pixel(window, first))
    QTest.keyClick(window.findChild(NameEditor), Qt.Key.Key_Escape)

    drag(window, pixel(window, first), pixel(window, second))
    assert distance(ends(window)[1], second) < 3
    drag(window, pixel(window, ends(window)[0]), card(window, "p2"))
    assert window.canvas.design.arrows[-1].ends == ("p2",)
    assert distance(ends(window)[1], second) < 3
    drag(window, pixel(window, second), card(window, "s1"))
    assert window.canvas.design.arrows[-1].ends == ("p2", "s1")
    drag(window, pixel(window, ends(window)[1]), pixel(window, first))
    assert distance(ends(window)[1], first) < 3
    window.actions_set.trigger("edit.undo")
    assert window.canvas.design.arrows[-1].ends == ("p2", "s1")


@pytest.mark.every_case
@pytest.mark.parametrize("view", [View.OVERVIEW, View.STORAGE])
def test_an_arrow_follows_a_drag_of_its_line(window, workspace, view):
    window.canvas.show_view(view)
    workspace.controller.run(AddArrow(window.canvas.design.id, "site-p", None, view, Waypoint(x=200, y=-160)))
    window.canvas.view.fit()
    grabbed = pixel(window, point_along(ends(window), 0.5))

    drag(window, grabbed, grabbed + QPoint(50, 0))

    corners = corners_of(window.canvas.picture.by_key[window.canvas.design.arrows[-1].id].outline)
    assert any(abs(pixel(window, corner).x() - grabbed.x() - 50) < 3 for corner in corners)


def test_a_bend_under_a_card_is_refused_with_its_reason(window, workspace):
    connect(window, card(window, "p1"), pixel(window, below_sites(window, 0.1)))
    window.canvas.use_select()
    workspace.controller.select(())
    before, hints = window.canvas.design, []
    window.canvas.hint_shown.connect(hints.append)
    corners = corners_of(window.canvas.picture.by_key[before.arrows[-1].id].outline)
    grabbed = pixel(window, point_along(corners, 0.9))
    array = window.canvas.picture.symbol_of("array-p").outline.bounds()

    drag(window, grabbed, pixel(window, array.centre))

    assert window.canvas.design is before
    assert "under a card" in hints[-1]
