"""While something is held on the canvas, document and selection stay; whatever changes them ends the gesture first."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.canvas.overlays.adornments import handle_points
from designer.app.document.document_controller import DocumentController
from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.geometry import Point, corners_of
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveElements
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.hand import Hand

pytestmark = pytest.mark.slow

NO, CTRL = Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ControlModifier


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    """S1 has been deleted, and a step after that was taken back: there is something to undo and to redo."""
    window = open_window(Project(title="T", designs=(build(Blueprint(2, 1, WitnessPlace.THIRD)),)))
    controller = window._controller
    controller.run(RemoveElements(controller.design_id, ("s1",)))
    controller.run(MoveElements(controller.design_id, ("p1",), 0, 8))
    controller.undo()
    controller.select(())
    window.canvas.view.setFocus()
    return window


def _start_drag(hand: Hand, start: Point, keys: Qt.KeyboardModifier = NO) -> None:
    hand.press(start, keys)
    hand.move(Point(start.x + 20, start.y + 12), keys)
    hand.move(Point(start.x + 40, start.y + 24), keys)


def _move(window: MainWindow, hand: Hand) -> None:
    _start_drag(hand, hand.middle("p2"))


def _press_only(window: MainWindow, hand: Hand) -> None:
    hand.press(hand.middle("p2"))


def _copy(window: MainWindow, hand: Hand) -> None:
    _start_drag(hand, hand.middle("p2"), CTRL)


def _band(window: MainWindow, hand: Hand) -> None:
    _start_drag(hand, Point(-30, -30))


def _resize(window: MainWindow, hand: Hand) -> None:
    window._controller.select(("site-s",))
    box = window.canvas.picture.symbol_of("site-s").outline.bounds()
    _start_drag(hand, Point(box.right, box.bottom))


def _bend(window: MainWindow, hand: Hand) -> None:
    way = corners_of(window.canvas.picture.symbol_of("link-replication").outline)
    _start_drag(hand, Point((way[0].x + way[1].x) / 2, (way[0].y + way[1].y) / 2))


def _pull_line(window: MainWindow, hand: Hand) -> None:
    hand.hover(hand.middle("p2"))
    _start_drag(hand, handle_points(window.canvas.picture.symbol_of("p2"), window.canvas.view.current_scale)[0])


def _link_tool(window: MainWindow, hand: Hand) -> None:
    window.canvas.use_link()
    _start_drag(hand, hand.middle("p2"))


GESTURES = (_move, _press_only, _copy, _band, _resize, _bend, _pull_line, _link_tool)


@pytest.mark.parametrize("gesture", GESTURES)
def test_undo_gives_up_what_is_held_and_changes_nothing_else(window: MainWindow, gesture) -> None:
    controller, view, hand = window._controller, window.canvas.view, Hand(window.canvas)
    before, picture = controller.project, window.canvas.picture
    gesture(window, hand)
    assert view._tool.is_holding
    chosen = controller.selection

    QTest.keyClick(view, Qt.Key.Key_Z, CTRL)

    assert not view._tool.is_holding
    assert window.canvas.picture == picture
    hand.move(Point(0, 200))
    hand.release(Point(0, 200))
    assert controller.project is before
    assert controller.selection == chosen
    assert controller.history_state().redo is not None
    QTest.keyClick(view, Qt.Key.Key_Z, CTRL)
    assert "s1" in controller.design.by_id, "with nothing in hand it undoes"


@pytest.mark.parametrize("gesture", GESTURES)
def test_another_command_ends_the_gesture_first(window: MainWindow, gesture) -> None:
    controller, view, hand = window._controller, window.canvas.view, Hand(window.canvas)
    gesture(window, hand)

    QTest.keyClick(view, Qt.Key.Key_Y, CTRL)

    assert not view._tool.is_holding
    after = controller.project
    hand.move(Point(0, 200))
    hand.release(Point(0, 200))
    assert controller.project is after
    assert controller.history_state().redo is None, "the step was done again"


def test_selecting_everything_ends_a_drag(window: MainWindow) -> None:
    hand = Hand(window.canvas)
    before = window._controller.project
    _move(window, hand)

    QTest.keyClick(window.canvas.view, Qt.Key.Key_A, CTRL)
    hand.move(Point(0, 200))
    hand.release(Point(0, 200))

    assert window._controller.project is before
    assert {"p1", "p2"} <= set(window._controller.selection)


def test_undo_gives_up_a_drag_also_in_a_document_without_history(
    open_window: Callable[[Project], MainWindow],
) -> None:
    window = open_window(Project(title="T", designs=(build(Blueprint(2, 1)),)))
    window.canvas.view.setFocus()
    hand, before = Hand(window.canvas), window._controller.project
    _move(window, hand)

    QTest.keyClick(window.canvas.view, Qt.Key.Key_Z, CTRL)
    hand.release(Point(0, 200))

    assert window._controller.project is before


def test_the_document_keeps_nobody_alive_who_may_hold_something(qapp) -> None:
    class Holder:
        def cancel_gesture(self) -> bool:
            return True

    controller, holder = DocumentController(), Holder()
    controller.set_gesture_canceller(holder.cancel_gesture)
    assert controller.cancel_gesture()

    del holder

    assert not controller.cancel_gesture()
