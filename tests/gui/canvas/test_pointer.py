"""Panning, scrolling, menus and double clicks on the canvas, with real events: what moves, and what is asked for."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QHelpEvent, QMouseEvent, QWheelEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from designer.app.canvas.inline_editing import NameEditor
from designer.app.canvas.overlays.adornments import handle_points
from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.geometry import Point
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.first_drawing import on

Button, Held = Qt.MouseButton, Qt.KeyboardModifier
pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support", "grabbing")]


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    window = open_window(Project(title="T", designs=(build(Blueprint(2, 1)),)))
    window.canvas.view.setFocus()
    return window


def _move(window: MainWindow, to: QPoint, button: Qt.MouseButton) -> None:
    viewport = window.canvas.view.viewport()
    spot = QPointF(viewport.mapToGlobal(to))
    event = QMouseEvent(QEvent.Type.MouseMove, QPointF(to), spot, Button.NoButton, button, Held.NoModifier)
    QApplication.sendEvent(viewport, event)


def _drag(window: MainWindow, button: Qt.MouseButton, by: QPoint, start: QPoint = QPoint(20, 30)) -> None:  # noqa: B008
    viewport = window.canvas.view.viewport()
    QTest.mousePress(viewport, button, Held.NoModifier, start)
    for share in (0.5, 1.0):
        _move(window, start + by * share, button)
    QTest.mouseRelease(viewport, button, Held.NoModifier, start + by)


def _turn(window: MainWindow, by: int, held: Qt.KeyboardModifier = Held.NoModifier) -> None:
    viewport = window.canvas.view.viewport()
    at, none = QPoint(200, 150), QPoint(0, 0)
    spot = QPointF(viewport.mapToGlobal(at))
    phase = Qt.ScrollPhase.NoScrollPhase
    event = QWheelEvent(QPointF(at), spot, none, QPoint(0, by), Button.NoButton, held, phase, False)
    QApplication.sendEvent(viewport, event)


def _shift(window: MainWindow, act: Callable[[], None]) -> tuple[int, int]:
    """How far the picture moves on the screen while something is done."""
    view = window.canvas.view
    before = view.mapFromScene(0, 0)
    act()
    moved = view.mapFromScene(0, 0) - before
    return moved.x(), moved.y()


@pytest.mark.parametrize("button", [Button.MiddleButton, Button.RightButton])
def test_the_middle_and_the_right_button_move_the_picture(window: MainWindow, button: Qt.MouseButton) -> None:
    assert _shift(window, lambda: _drag(window, button, QPoint(60, 40))) == (60, 40)
    assert QApplication.activePopupWidget() is None


def test_space_held_moves_the_picture_and_no_element(window: MainWindow) -> None:
    view, project = window.canvas.view, window._controller.project
    QTest.keyPress(view, Qt.Key.Key_Space)

    moved = _shift(window, lambda: _drag(window, Button.LeftButton, QPoint(48, 0), on(window, "p1")))

    QTest.keyRelease(view, Qt.Key.Key_Space)
    assert moved == (48, 0)
    assert window._controller.project is project


def test_the_wheel_scrolls_and_with_shift_it_scrolls_sideways(window: MainWindow) -> None:
    x, y = _shift(window, lambda: _turn(window, -120))
    assert (x, y < 0) == (0, True)

    x, y = _shift(window, lambda: _turn(window, -120, Held.ShiftModifier))
    assert (x < 0, y) == (True, 0)


def test_the_wheel_with_control_zooms_and_keeps_what_is_under_the_pointer(window: MainWindow) -> None:
    view = window.canvas.view
    scale, under = view.current_scale, view.point_at(QPoint(200, 150))

    _turn(window, 120, Held.ControlModifier)

    assert view.current_scale > scale
    after = view.point_at(QPoint(200, 150))
    assert abs(after.x - under.x) < 1.5
    assert abs(after.y - under.y) < 1.5


def _entries(menu: QMenu) -> list[str]:
    return [action.objectName() for action in menu.actions()]


def test_a_right_click_offers_what_can_be_done_with_the_element_or_the_background(window: MainWindow) -> None:
    viewport = window.canvas.view.viewport()
    QTest.mouseClick(viewport, Button.LeftButton, Held.NoModifier, on(window, "p1"))

    QTest.mouseClick(viewport, Button.RightButton, Held.NoModifier, on(window, "p1"))
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    assert "edit.rename" in _entries(menu)
    menu.close()

    QTest.mouseClick(viewport, Button.RightButton, Held.NoModifier, QPoint(20, 30))
    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    assert "edit.rename" not in _entries(menu)
    assert window._controller.selection == ()
    menu.close()


def test_a_double_click_on_a_line_leads_to_its_properties(window: MainWindow, qtbot) -> None:
    line = window.canvas.picture.symbol_of("link-replication").outline
    inside = next(point for point in _along(window) if window.canvas.host.element_at(point) == "link-replication")
    assert line is not None

    spot = window.canvas.view.mapFromScene(inside.x, inside.y)
    QTest.mouseClick(window.canvas.view.viewport(), Button.LeftButton, Held.NoModifier, spot)
    QApplication.processEvents()
    with qtbot.waitSignal(window.canvas.host.part_opened, check_params_cb=lambda _part, edits: edits):
        QTest.mouseDClick(window.canvas.view.viewport(), Button.LeftButton, Held.NoModifier, spot)
        QTest.mouseRelease(window.canvas.view.viewport(), Button.LeftButton, Held.NoModifier, spot)

    assert window._controller.selection == ("link-replication",)


def _along(window: MainWindow) -> list[Point]:
    """Places between the two arrays."""
    first, second = (window.canvas.picture.symbol_of(one).outline.bounds().centre for one in ("array-p", "array-s"))
    shares = [number / 40 for number in range(41)]
    return [Point(first.x + (second.x - first.x) * at, first.y + (second.y - first.y) * at) for at in shares]


def test_a_click_on_a_handle_offers_what_could_be_joined_there(window: MainWindow) -> None:
    view = window.canvas.view
    _move(window, on(window, "p1"), Button.NoButton)
    handle = handle_points(window.canvas.picture.symbol_of("p1"), view.current_scale)[0]
    start = view.mapFromScene(handle.x, handle.y)

    QTest.mouseClick(view.viewport(), Button.LeftButton, pos=start)

    menu = QApplication.activePopupWidget()
    assert isinstance(menu, QMenu)
    head, _, *offered = (action.text().replace("&", "") for action in menu.actions())
    assert head == "Connect to P1"
    assert offered == [
        "Virtual machine",
        "File server",
        "SQL Server instance",
        "Generic service",
        "Array",
        "Firewall",
        "Router",
        "WAN",
        "Users",
        "Box",
        "Note",
    ]
    menu.close()


def test_a_tooltip_shows_name_kind_and_facts(window: MainWindow) -> None:
    viewport, spot = window.canvas.view.viewport(), on(window, "p1")

    QApplication.sendEvent(viewport, QHelpEvent(QEvent.Type.ToolTip, spot, viewport.mapToGlobal(spot)))

    tip = window.canvas.overlays.tip
    assert tip.isVisible()
    assert tip.text().startswith("P1\nserver · Primary site\n96\u00a0GiB · 2×6 cores · ")

    under_it = tip.geometry().center()
    assert viewport.childAt(under_it) is not tip
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, under_it)
    assert not tip.isVisible()


def test_a_line_is_hit_as_easily_in_a_small_picture(window: MainWindow) -> None:
    view = window.canvas.view
    view.zoom_to(0.3)
    window._controller.select(())
    line = next(point for point in _along(window) if window.canvas.host.element_at(point) == "link-replication")
    beside = view.mapFromScene(line.x, line.y) + QPoint(0, 5)

    QTest.mouseClick(view.viewport(), Button.LeftButton, Held.NoModifier, beside)

    assert window._controller.selection == ("link-replication",)


def test_the_keys_of_the_zoom_serve_the_picture_of_a_run_too(window: MainWindow) -> None:
    window._controller.select(("p1",))
    window.actions_set.trigger("simulate.fail")
    design, run = window.canvas.view.current_scale, window.pages.simulate.canvas
    before = run.current_scale

    assert window.actions_set.trigger("view.zoom_in")

    assert run.current_scale == pytest.approx(1.25 * before)
    assert window.canvas.view.current_scale == design


def test_a_name_that_was_only_looked_at_is_left_with_a_click_elsewhere(window: MainWindow) -> None:
    viewport, none = window.canvas.view.viewport(), Qt.KeyboardModifier.NoModifier
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, none, on(window, "p1"))
    QTest.mouseDClick(viewport, Qt.MouseButton.LeftButton, none, on(window, "p1"))
    QTest.mouseRelease(viewport, Qt.MouseButton.LeftButton, none, on(window, "p1"))
    field = viewport.findChild(NameEditor)
    assert field.hasFocus()

    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, none, QPoint(8, viewport.height() - 8))

    assert not field.isVisible()
    assert not window._controller.history_state().undo


def test_a_site_that_is_cut_and_pasted_brings_its_machines_back_once(window: MainWindow) -> None:
    def homes() -> dict[str, str]:
        design = window._controller.design
        return {vm.name: design.node(vm.node).name for vm in design.vms}

    before = homes()
    assert set(before.values()) == {"P1", "P2"}
    window._controller.select(("site-p",))

    window.actions_set.trigger("edit.cut")
    assert homes() == {}
    window.actions_set.trigger("edit.paste")

    assert homes() == before


def test_a_double_click_that_began_on_the_welcome_page_renames_nothing(window: MainWindow) -> None:
    viewport, controller = window.canvas.view.viewport(), window._controller
    project = controller.project
    QTest.mouseClick(viewport, Button.LeftButton, pos=on(window, "p1"))
    controller.close()
    controller.adopt(project, None)

    QTest.mouseDClick(viewport, Button.LeftButton, pos=on(window, "p1"))
    QTest.mouseRelease(viewport, Button.LeftButton, pos=on(window, "p1"))

    assert controller.selection == ()
    assert not any(field.isVisible() for field in viewport.findChildren(NameEditor))
