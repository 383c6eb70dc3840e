"""The minimap has the pointer from press to release, and what a person has in sight stays in sight."""

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.canvas.design_canvas import DesignCanvas
from designer.editing.commands.elements import AddElement, ElementKind

pytestmark = pytest.mark.mostly_slow

LEFT, NO = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier


@pytest.fixture
def canvas(open_window, project, preferences) -> DesignCanvas:
    preferences.minimap = True
    return open_window(project).canvas


def _drag_to(canvas: DesignCanvas, position: QPoint) -> None:
    spot, viewport = QPointF(position), canvas.view.viewport()
    QApplication.sendEvent(viewport, QMouseEvent(QEvent.Type.MouseMove, spot, spot, Qt.MouseButton.NoButton, LEFT, NO))


@pytest.mark.parametrize("hand", [False, True])
def test_a_hand_that_rests_at_the_edge_of_the_minimap_moves_the_view_no_further(canvas, hand) -> None:
    if hand:
        canvas.window().actions_set.trigger("tool.pan")
    view, frame = canvas.view, canvas.view.minimap_frame()
    start, edge = view.middle(), QPoint(frame.right() - 15, frame.center().y())
    QTest.mousePress(view.viewport(), LEFT, NO, frame.center())
    _drag_to(canvas, edge)
    reached = view.middle()

    for step in range(31):
        _drag_to(canvas, edge + QPoint(step % 2, 0))
    QTest.mouseRelease(view.viewport(), LEFT, NO, edge)

    assert reached.x > start.x
    assert view.middle().x == pytest.approx(reached.x, abs=2)


def test_a_double_click_on_the_minimap_does_not_reach_the_picture(canvas) -> None:
    canvas.view.zoom_to(0.2)
    offered = []
    canvas.insert_offered.disconnect()
    canvas.insert_offered.connect(lambda *place: offered.append(place))
    corner = canvas.view.minimap_frame().topLeft() + QPoint(4, 4)

    QTest.mouseClick(canvas.view.viewport(), LEFT, NO, corner)
    QTest.mouseDClick(canvas.view.viewport(), LEFT, NO, corner)
    QTest.mouseRelease(canvas.view.viewport(), LEFT, NO, corner)

    assert not offered


@pytest.mark.quick
def test_a_fitted_site_stands_beside_the_minimap(canvas) -> None:
    canvas.fit_elements(("site-p",))

    box = canvas.picture.symbol_of("site-p").bounds
    shown = canvas.view.mapFromScene(box.x, box.y, box.width, box.height).boundingRect()
    assert not shown.intersects(canvas.view.minimap_frame())


def test_the_view_follows_a_site_that_new_nodes_push_aside(canvas) -> None:
    canvas.view.fit()

    for _ in range(3):
        canvas.commit(AddElement(canvas.design.id, ElementKind.NODE, inside="site-p"))

    assert canvas.picture.symbol_of("site-s").outline.bounds().right <= canvas.view.seen().right


def test_control_and_tab_is_not_for_the_canvas(canvas) -> None:
    QTest.keyClick(canvas.view, Qt.Key.Key_Tab, Qt.KeyboardModifier.ControlModifier)

    assert canvas.host.selection == ()


def test_a_release_that_a_menu_took_does_not_leave_the_pointer_with_the_minimap(canvas) -> None:
    view = canvas.view
    QTest.mousePress(view.viewport(), LEFT, NO, view.minimap_frame().center())
    before = view.middle()

    QTest.mousePress(view.viewport(), LEFT, NO, QPoint(60, 20))
    _drag_to(canvas, QPoint(90, 50))

    assert view.middle() == before
    QTest.mouseRelease(view.viewport(), LEFT, NO, QPoint(90, 50))
