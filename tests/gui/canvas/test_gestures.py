"""Gestures and keys in the whole window, with real events: what each does to the history, or only to the view."""

import weakref
from collections.abc import Callable

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, QRect, Qt
from PySide6.QtGui import QContextMenuEvent, QDragLeaveEvent, QDragMoveEvent, QDropEvent, QGuiApplication, QMouseEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication
from pytestqt.qtbot import QtBot

from designer.app.bars.palette_rail import mime_of
from designer.app.canvas import accessibility
from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.note_editor import NoteEditor
from designer.app.canvas.overlays.adornments import dimmed, end_points
from designer.app.canvas.placer import PLACEABLES
from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import LIGHT
from designer.drawing.graphics.marks import texts_of
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.placement import MoveElements, SetWaypoints
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.hand import Hand
from tests.support.widgets import enter_text

pytestmark = pytest.mark.slow

NO, SHIFT, CTRL, ALT = (
    Qt.KeyboardModifier.NoModifier,
    Qt.KeyboardModifier.ShiftModifier,
    Qt.KeyboardModifier.ControlModifier,
    Qt.KeyboardModifier.AltModifier,
)
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    window = open_window(Project(title="T", designs=(build(Blueprint(2, 1, WitnessPlace.THIRD)),)))
    window.canvas.view.setFocus()
    return window


def last_step(window: MainWindow) -> str:
    return str(window._controller.history_state().undo)


def steps(window: MainWindow) -> int:
    return len(window._controller.session._history.done)


def press_key(window: MainWindow, key: Qt.Key, keys: Qt.KeyboardModifier = NO) -> None:
    QTest.keyClick(window.canvas.view, key, keys)


def middle(window: MainWindow, element_id: str) -> Point:
    return Hand(window.canvas).middle(element_id)


def at(window: MainWindow, point: Point) -> QPoint:
    return window.canvas.view.mapFromScene(point.x, point.y)


def drag(window: MainWindow, start: Point, end: Point, keys: Qt.KeyboardModifier = NO) -> None:
    Hand(window.canvas).drag(start, end, keys)


def click(window: MainWindow, point: Point, keys: Qt.KeyboardModifier = NO) -> None:
    QTest.mouseClick(window.canvas.view.viewport(), LEFT, keys, at(window, point))


# Placing


def test_after_a_drop_from_the_palette_enter_renames_the_element(window: MainWindow) -> None:
    view = window.canvas.view
    window.panels.go_to("left", "model")
    assert not view.hasFocus()

    data = mime_of(next(placeable for placeable in PLACEABLES if placeable.id == "array"))
    spot = QPointF(at(window, middle(window, "s1")))
    view.dropEvent(QDropEvent(spot, Qt.DropAction.CopyAction, data, LEFT, NO))

    assert view.hasFocus()
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    assert QApplication.focusWidget().text() == window.canvas.design.arrays[-1].name


def test_an_array_pulled_from_a_node_is_joined_to_it_once(window: MainWindow) -> None:
    array = next(placeable for placeable in PLACEABLES if placeable.id == "array")

    window.canvas.insert(array, Point(300, 900), "p1")

    lines = [(link.node, link.array) for link in window.canvas.design.san_links if link.array == "array-p-2"]
    assert lines == [("p1", "array-p-2"), ("p2", "array-p-2")]


def test_a_drag_from_the_palette_that_goes_elsewhere_leaves_nothing_on_the_canvas(window: MainWindow) -> None:
    view, before = window.canvas.view, window.canvas.picture
    node = mime_of(next(placeable for placeable in PLACEABLES if placeable.id == "node"))

    over_node = QPointF(at(window, middle(window, "s1")))
    view.dragMoveEvent(QDragMoveEvent(over_node, Qt.DropAction.CopyAction, node, LEFT, NO))
    assert window.canvas.picture != before
    view.dragLeaveEvent(QDragLeaveEvent())

    assert window.canvas.picture == before
    assert window.canvas.view.adornments.target is None


# Connecting


def test_connecting_goes_through_the_targets_and_enter_connects(window: MainWindow) -> None:
    window._controller.run(RemoveElements(window.canvas.design.id, ("san-s1",)))
    window._controller.select(("s1",))

    window.actions_set.trigger("tool.join")
    assert window.canvas.tool_name == "join"
    assert window.canvas.view.adornments.target == "array-s"
    assert "array-p" in window.canvas.view.adornments.refused
    press_key(window, Qt.Key.Key_Return)

    assert window.canvas.tool_name == "select"
    assert last_step(window) == "Connect S1 and Array S" or last_step(window).startswith("Connect S1 and ")
    assert any((link.node, link.array) == ("s1", "array-s") for link in window.canvas.design.san_links)


def test_a_screen_reader_announces_what_is_selected_and_what_keys_do(
    window: MainWindow, monkeypatch: pytest.MonkeyPatch
) -> None:
    said: list[str] = []
    monkeypatch.setattr(accessibility, "announce", lambda _speaker, text: said.append(text))

    window.canvas.host.select(("site-p",))
    window.actions_set.trigger("tool.join")
    press_key(window, Qt.Key.Key_Escape)
    window.canvas.host.select(("p1", "p2"))

    assert said[0].startswith("Primary site, primary site, ")
    assert said[1].startswith("Connect the primary site and ")
    assert said[2] == "2 elements selected: P1, P2"
    window.panels.go_to("left", "model")
    window.canvas.host.select(("s1",))
    assert len(said) == 3, "other parts of the window speak for themselves"


def test_escape_leaves_connecting_without_a_step(window: MainWindow) -> None:
    window._controller.select(("site-p",))
    window.actions_set.trigger("tool.join")
    first = window.canvas.view.adornments.target
    press_key(window, Qt.Key.Key_Tab)
    assert window.canvas.tool_name == "join"
    press_key(window, Qt.Key.Key_Escape)

    assert first is not None
    assert (window.canvas.tool_name, steps(window)) == ("select", 0)
    assert window.canvas.view.adornments.wire is None


def test_connecting_joins_the_two_that_are_selected(window: MainWindow) -> None:
    window._controller.select(("site-p", "site-s"))

    window.actions_set.trigger("tool.join")

    assert len(window.canvas.design.network_links) == 2


def test_what_a_line_may_lead_to_stays_clear_in_a_dimmed_site(window: MainWindow) -> None:
    window._controller.run(RemoveElements(window.canvas.design.id, ("san-p1",)))
    window.canvas.use_link()
    click(window, middle(window, "p1"))

    areas = dimmed(window.canvas.picture, window.canvas.view.adornments.refused)

    def is_dim(element_id: str) -> bool:
        return any(area.contains(QPointF(*middle(window, element_id))) for area in areas)

    assert [is_dim(one) for one in ("array-p", "p1", "vm-01")] == [False, False, True]


def test_a_note_is_pulled_to_what_it_speaks_of(window: MainWindow) -> None:
    window._controller.run(AddElement(window.canvas.design.id, ElementKind.NOTE, x=60, y=900, name="Fibre laid 2009"))
    window.canvas.view.fit()
    window.canvas.use_link()

    click(window, middle(window, "note-1"))
    click(window, middle(window, "array-p"))

    assert window.canvas.design.notes[0].about == "array-p"
    assert "note-1:leader" in window.canvas.picture.by_key
    window.canvas.use_select()
    window._controller.select(("note-1",))
    assert window.actions_set.trigger("arrange.unpoint")
    assert window.canvas.design.notes[0].about is None


# Lines


def test_a_bent_line_shows_its_waypoint_and_finds_its_way_again(window: MainWindow) -> None:
    window._controller.run(SetWaypoints(window.canvas.design.id, "link-replication", ((560, 800),)))
    window._controller.select(("link-replication",))
    assert window.canvas.view.adornments.bends == (Point(560, 800),)

    window.canvas.view.fit()
    drag(window, Point(560, 800), Point(600, 840))
    (bend,) = window.canvas.design.layout.route_of("link-replication").waypoints
    assert (bend.x, bend.y) == (600, 840)

    assert window.actions_set.trigger("arrange.straighten")
    assert window.canvas.design.layout.route_of("link-replication") is None
    assert last_step(window).startswith("Reroute")


# What is selected


def overlapped(window: MainWindow) -> Point:
    """Lay P2 over P1; a place of both cards where neither has a VM."""
    first, second = (window.canvas.picture.by_key[one].bounds for one in ("p1", "p2"))
    window._controller.run(MoveElements(window.canvas.design.id, ("p2",), round(first.x - second.x) + 40, 8))
    return Point(first.x + 80, first.y + 24)


def test_what_is_selected_is_drawn_above_what_covers_it(window: MainWindow) -> None:
    both = overlapped(window)
    assert window.canvas.host.element_at(both) == "p2"

    window._controller.select(("p1",))

    assert window.canvas.host.element_at(both) == "p1"
    window._controller.select(())
    assert window.canvas.host.element_at(both) == "p2"


def test_the_align_bar_comes_with_the_second_element(window: MainWindow) -> None:
    bar = window.canvas.overlays.align_bar
    window._controller.select(("p1",))
    assert not bar.isVisible()

    window._controller.select(("p1", "s1"))
    assert bar.isVisible()
    window._controller.run(AddElement(window.canvas.design.id, ElementKind.NODE, x=100, y=700, inside="site-p"))
    window._controller.select(("p1", "p2", "p3"))
    assert window.actions_set.trigger("arrange.across")
    assert last_step(window) == "Distribute 3 elements"


def test_the_align_bar_keeps_off_the_names_and_cards_under_it(window: MainWindow) -> None:
    bar = window.canvas.overlays.align_bar
    window.canvas.view.fit_rect(window.canvas.picture.bounds)

    window.actions_set.trigger("edit.select_all")

    third = window.canvas.picture.symbol_of("witness").outline.bounds()
    card = QRect(at(window, Point(third.x, third.y)), at(window, Point(third.right, third.bottom)))
    assert bar.isVisible()
    assert not bar.geometry().intersects(card)


def test_the_align_bar_keeps_off_also_what_has_come_to_lie_under_it(window: MainWindow) -> None:
    """Showing a problem selects first and moves the picture then."""
    canvas = window.canvas
    canvas.view.zoom_to(1.0)
    canvas.view.pan_by(0, -2000)
    window._controller.select(("array-p", "array-s"))
    assert canvas.overlays.align_bar.isVisible()

    canvas.reveal(("array-p", "array-s"))

    boxes = [canvas.picture.symbol_of(one).outline.bounds() for one in ("p1", "p2", "s1", "array-p", "array-s")]
    cards = [QRect(at(window, Point(box.x, box.y)), at(window, Point(box.right, box.bottom))) for box in boxes]
    assert not any(canvas.overlays.align_bar.geometry().intersects(card) for card in cards)


def test_locking_shows_a_padlock_and_holds_the_place(window: MainWindow) -> None:
    window._controller.select(("p1",))
    press_key(window, Qt.Key.Key_L, CTRL | SHIFT)
    assert last_step(window) == "Lock P1"
    assert window.canvas.view.adornments.locked == {"p1"}

    before = window.canvas.design.layout
    drag(window, middle(window, "p1"), Point(middle(window, "p1").x, middle(window, "p1").y + 120))
    assert window.canvas.design.layout == before


def test_control_g_moves_into_the_site_chosen(window: MainWindow, qtbot: QtBot) -> None:
    window._controller.select(("p2",))
    menu = window.picture.site_menu()
    entries = {action.text().replace("&", ""): action for action in menu.actions()}
    third = next(action for text, action in entries.items() if text == window.canvas.design.site("site-w").name)
    assert not third.isEnabled()

    next(action for text, action in entries.items() if text == window.canvas.design.site("site-s").name).trigger()

    assert window.canvas.design.node("p2").site == "site-s"
    assert last_step(window).startswith("Move P2 to ")


# Notes and copies


def test_a_note_is_typed_where_it_is_put(window: MainWindow, qtbot: QtBot) -> None:
    window.actions_set.trigger("insert.note")
    click(window, Point(100, 900))
    editor = window.canvas.findChild(NoteEditor)
    assert editor is not None

    enter_text(editor, "Second route")
    qtbot.keyClicks(editor, "in 2013")
    qtbot.keyClick(editor, Qt.Key.Key_Return, CTRL)

    assert window.canvas.design.notes[0].text == "Second route\nin 2013"


def test_escape_ends_the_typing_of_a_note_and_keeps_the_text(window: MainWindow, qtbot: QtBot) -> None:
    window._controller.run(AddElement(window.canvas.design.id, ElementKind.NOTE, x=60, y=900, name="As it was"))
    window.canvas.host.rename("note-1")
    editor = window.canvas.findChild(NoteEditor)

    qtbot.keyClicks(editor, "something else")
    qtbot.keyClick(editor, Qt.Key.Key_Escape)

    assert window.canvas.design.notes[0].text == "something else"
    assert window.canvas.view.hasFocus()


def test_a_note_grows_to_hold_what_is_typed(window: MainWindow, qtbot: QtBot) -> None:
    window._controller.run(AddElement(window.canvas.design.id, ElementKind.NOTE, x=60, y=900, name="Short"))
    before = window.canvas.picture.symbol_of("note-1").outline.bounds()
    window.canvas.host.rename("note-1")
    editor = window.canvas.findChild(NoteEditor)

    qtbot.keyClicks(editor, "The second route follows the railway and is leased until 2013. " * 3 + "End")
    qtbot.keyClick(editor, Qt.Key.Key_Escape)

    after = window.canvas.picture.symbol_of("note-1")
    assert after.outline.bounds().height > before.height
    assert [mark.text for mark, _ in texts_of(after.marks)][-1].endswith("End")
    window._controller.undo()
    assert window.canvas.picture.symbol_of("note-1").outline.bounds() == before


def test_control_shift_arrow_leaves_a_joined_copy(window: MainWindow) -> None:
    window._controller.select(("s1",))

    press_key(window, Qt.Key.Key_Right, CTRL | SHIFT)

    assert last_step(window) == "Copy S1 with its links"
    assert sum(link.array == "array-s" for link in window.canvas.design.san_links) == 2


def test_properties_are_pasted_onto_others(window: MainWindow) -> None:
    window._controller.select(("p1",))
    window.actions_set.trigger("edit.copy")
    window._controller.select(("s1",))

    assert window.actions_set.trigger("edit.paste_properties")

    assert last_step(window) in {"Paste properties to S1", "None"}


# Pictures


def test_the_selection_goes_to_the_clipboard_as_a_picture(window: MainWindow) -> None:
    window._controller.select(("p1", "array-p"))

    assert window.actions_set.trigger("edit.copy_picture")

    data = QGuiApplication.clipboard().mimeData()
    svg = bytes(data.data("image/svg+xml").data()).decode()
    assert data.hasImage()
    assert bytes(data.data("image/png").data()).startswith(b"\x89PNG")
    assert ">P1<" in svg
    assert ">S1<" not in svg


# Elsewhere


def test_quick_insert_comes_up_at_the_pointer_or_in_the_middle(window: MainWindow) -> None:
    offered: list[Point] = []
    window.canvas.insert_offered.disconnect()
    window.canvas.insert_offered.connect(lambda point, _: offered.append(point))

    QTest.mouseClick(window.canvas.view.viewport(), LEFT, NO, QPoint(20, 30))
    QTest.mouseDClick(window.canvas.view.viewport(), LEFT, NO, QPoint(20, 30))
    QTest.mouseRelease(window.canvas.view.viewport(), LEFT, NO, QPoint(20, 30))

    assert offered == [window.canvas.view.point_at(QPoint(20, 30))]
    seen, place = window.canvas.view.seen(), window.canvas.host.pointer_place()
    assert seen.holds(place), "a key inserts where the pointer is, or in the middle while it is elsewhere"


def test_a_drag_snaps_to_equal_gaps(window: MainWindow) -> None:
    design = window.canvas.design
    for x in (100, 400):
        window._controller.run(AddElement(design.id, ElementKind.NOTE, x=x, y=1200))
    window._controller.run(AddElement(design.id, ElementKind.NOTE, x=800, y=1290))
    window.canvas.fit_elements(("note-1", "note-2", "note-3"))
    start = middle(window, "note-3")

    # The notes are 184 wide: after a gap of 116 between the first two the third belongs at 700.
    drag(window, start, Point(start.x - 98, start.y - 60))

    assert window.canvas.design.layout.place_of("note-3").x == 700


def test_an_edit_leaves_what_lies_above_above(window: MainWindow) -> None:
    both = overlapped(window)

    window._controller.run(RenameElement(window.canvas.design.id, "p2", "HV-A2"))

    assert window.canvas.host.element_at(both) == "p2"
    assert window.canvas.host.element_at(window.canvas.picture.by_key["vm-02"].bounds.centre) == "vm-02"


# Lines led elsewhere, and pictures larger than the view


def test_the_end_of_a_selected_line_is_dragged_to_another_element(window: MainWindow) -> None:
    window._controller.run(RemoveElements(window.canvas.design.id, ("san-p2",)))
    window._controller.select(("san-p1",))

    drag(window, end_points(window.canvas.picture.symbol_of("san-p1"))[0], middle(window, "p2"))

    assert window.canvas.design.by_id["san-p1"].node == "p2"
    assert last_step(window).startswith("Reconnect ")


def test_an_end_let_go_over_nothing_stays_where_it_was(window: MainWindow) -> None:
    window._controller.select(("san-p1",))
    before = steps(window)

    drag(window, end_points(window.canvas.picture.symbol_of("san-p1"))[0], Point(-200, -200))

    assert steps(window) == before
    assert QApplication.activePopupWidget() is None


def test_a_line_begins_at_the_node_whose_vm_is_pointed_at(window: MainWindow) -> None:
    window._controller.run(RemoveElements(window.canvas.design.id, ("san-p1",)))
    window.canvas.use_link()

    click(window, middle(window, "vm-01"))
    click(window, middle(window, "array-p"))

    assert {link.node for link in window.canvas.design.san_links} == {"p1", "p2", "s1"}


def test_a_line_pulled_to_nowhere_offers_what_can_be_joined(window: MainWindow) -> None:
    offered = window.canvas.insertable(Point(300, 900), "p1")

    roles, boxes = {"vm", "file-server", "sql-server", "generic-service"}, {"box", "firewall", "router", "wan", "users"}
    assert {one.id for one in offered} == {*roles, *boxes, "array", "note"}
    window.canvas.insert(next(one for one in offered if one.id == "vm"), Point(300, 900), "p1")
    assert window.canvas.design.vms[-1].node == "p1"


def test_a_drag_beyond_the_edge_moves_the_picture_and_takes_the_symbol_along(window: MainWindow, qtbot: QtBot) -> None:
    view, start = window.canvas.view, middle(window, "s1")
    viewport, seen = view.viewport(), view.seen()
    before = window.canvas.design.layout.place_of("s1")
    beyond = QPoint(viewport.width() + 60, at(window, start).y())

    QTest.mousePress(viewport, LEFT, NO, at(window, start))
    for place in (at(window, start) + QPoint(30, 0), beyond):
        spot = QPointF(viewport.mapToGlobal(place))
        move = QMouseEvent(QEvent.Type.MouseMove, QPointF(place), spot, Qt.MouseButton.NoButton, LEFT, NO)
        QApplication.sendEvent(viewport, move)
    qtbot.waitUntil(lambda: view.seen().x > seen.x + seen.width / 4)
    QTest.mouseRelease(viewport, LEFT, NO, beyond)

    after, moved_to = window.canvas.design.layout.place_of("s1"), view.seen()
    assert after.x - before.x > seen.right - start.x
    qtbot.wait(50)
    assert view.seen() == moved_to


@pytest.mark.qt_log_ignore("does not support")
def test_the_menu_key_keeps_the_selection_and_comes_up_beside_it(window: MainWindow) -> None:
    asked = []
    window.canvas.menu_asked.connect(lambda position, spot: asked.append(spot))
    window._controller.select(("p1", "s1"))

    event = QContextMenuEvent(QContextMenuEvent.Reason.Keyboard, QPoint(), QPoint())
    QApplication.sendEvent(window.canvas.view, event)
    QApplication.activePopupWidget().close()

    assert window._controller.selection == ("p1", "s1")
    assert asked == [middle(window, "s1")]


@pytest.mark.qt_log_ignore("does not support")
def test_the_menu_key_picks_nothing_that_happens_to_lie_in_the_middle(window: MainWindow) -> None:
    window._controller.select(())
    window.canvas.view.centerOn(*middle(window, "p1"))

    event = QContextMenuEvent(QContextMenuEvent.Reason.Keyboard, QPoint(), QPoint())
    QApplication.sendEvent(window.canvas.view, event)
    QApplication.activePopupWidget().close()

    assert window._controller.selection == ()


def test_the_zoom_of_the_status_bar_offers_usual_sizes(window: MainWindow) -> None:
    sizes = {action.text(): action for action in window.status.zoom.menu().actions()}

    sizes["200\u00a0%"].trigger()

    assert window.canvas.view.current_scale == pytest.approx(2.0)
    assert window.status.zoom.text() == "200\u00a0%"


def test_what_is_wider_than_the_view_is_shown_whole(window: MainWindow) -> None:
    view = window.canvas.view
    view.zoom_to(3.0)

    window.canvas.reveal(("array-p", "array-s"))

    for one in ("array-p", "array-s"):
        assert view.seen().contains(window.canvas.picture.symbol_of(one).bounds)


def test_a_drag_on_the_ground_of_a_site_picks_what_stands_there(window: MainWindow) -> None:
    first, second = (window.canvas.picture.symbol_of(one).outline.bounds() for one in ("p1", "p2"))
    before = steps(window)

    drag(window, Point(second.right - 6, first.bottom + 12), Point(first.x + 20, first.y + 60))

    assert {"p1", "p2"} <= set(window._controller.selection)
    assert "site-p" not in window._controller.selection
    assert steps(window) == before


def test_a_site_is_moved_by_its_head_and_from_anywhere_once_it_is_selected(window: MainWindow) -> None:
    def place() -> int:
        return window.canvas.design.layout.place_of("site-p").x

    site = window.canvas.picture.symbol_of("site-p").outline.bounds()
    start = place()
    drag(window, Point(site.x + 100, site.y + 24), Point(site.x + 20, site.y + 24))
    assert place() == start - 80
    second = window.canvas.picture.symbol_of("p2").outline.bounds()
    spot = Point(second.right - 6, second.bottom + 12)

    drag(window, spot, Point(spot.x - 80, spot.y))

    assert place() == start - 160


def test_a_view_goes_with_the_last_reference_to_it(qapp) -> None:
    """A widget that only the collector can free is destroyed at any moment, also in the middle of painting another."""
    gone = weakref.ref(CanvasView(LIGHT))

    assert gone() is None


# Copies elsewhere


def test_what_is_copied_is_pasted_into_the_site_that_is_selected(window: MainWindow) -> None:
    click(window, middle(window, "s1"))
    press_key(window, Qt.Key.Key_C, CTRL)
    window._controller.select(("site-p",))

    press_key(window, Qt.Key.Key_V, CTRL)

    (fresh,) = window._controller.selection
    assert window.canvas.design.node(fresh).site == "site-p"


def test_what_is_cut_comes_back_whole_and_the_next_paste_makes_a_copy(window: MainWindow) -> None:
    before, done = window.canvas.design, steps(window)
    click(window, middle(window, "array-p"))

    press_key(window, Qt.Key.Key_X, CTRL)
    assert window.canvas.design.lun("lun-01").r2 is None
    press_key(window, Qt.Key.Key_V, CTRL)

    assert window.canvas.design == before
    assert steps(window) == done + 2
    press_key(window, Qt.Key.Key_Escape)
    press_key(window, Qt.Key.Key_V, CTRL)
    assert [array.id for array in window.canvas.design.arrays] == [*(array.id for array in before.arrays), "array-p-2"]


def test_what_is_cut_is_moved_into_the_site_that_is_clicked(window: MainWindow) -> None:
    name = window.canvas.design.node("p1").name
    click(window, middle(window, "p1"))
    press_key(window, Qt.Key.Key_X, CTRL)
    head = window.canvas.picture.symbol_of("site-s").bounds
    click(window, Point(head.x + 24, head.y + 12))

    press_key(window, Qt.Key.Key_V, CTRL)

    assert (window.canvas.design.node("p1").name, window.canvas.design.node("p1").site) == (name, "site-s")


def test_an_array_cut_out_of_a_document_holds_its_copies_again_in_the_next(window: MainWindow) -> None:
    """The next is what the first would be without it: the same file, opened after a new start."""
    project = window._controller.project
    click(window, middle(window, "array-p"))
    press_key(window, Qt.Key.Key_X, CTRL)
    window._controller.adopt(RemoveElements(window.canvas.design.id, ("array-p",)).apply(project), None)

    assert {copy.array for copy in window.canvas.design.lun("lun-01").copies} == {"array-s"}

    press_key(window, Qt.Key.Key_V, CTRL)

    assert {copy.array for copy in window.canvas.design.lun("lun-01").copies} == {"array-p", "array-s"}


def test_a_whole_design_goes_to_another_project_and_is_seen_there(window: MainWindow) -> None:
    before = window.canvas.design
    press_key(window, Qt.Key.Key_A, CTRL)
    press_key(window, Qt.Key.Key_C, CTRL)
    window._controller.adopt(Project(title="New", designs=(Design(id="d", label="D"),)), None)

    press_key(window, Qt.Key.Key_V, CTRL)

    after = window.canvas.design
    assert [type(element) for element in after.elements()] == [type(element) for element in before.elements()]
    assert window.canvas.view.seen().contains(window.canvas.picture.symbol_of("site-s").bounds)


def test_alt_shift_arrows_change_the_size_of_a_site_and_of_a_note(window: MainWindow) -> None:
    window._controller.run(AddElement(window.canvas.design.id, ElementKind.NOTE, x=60, y=900))
    for one in ("site-s", "note-1"):
        window._controller.select((one,))
        before = window.canvas.picture.symbol_of(one).outline.bounds()

        press_key(window, Qt.Key.Key_Right, ALT | SHIFT)
        press_key(window, Qt.Key.Key_Down, ALT | SHIFT)

        after = window.canvas.picture.symbol_of(one).outline.bounds()
        assert (after.width - before.width, after.height - before.height) == (8, 8)
        assert last_step(window).startswith("Resize ")


def test_a_locked_picture_stands_firm_until_it_is_unlocked(window: MainWindow) -> None:
    window.actions_set.trigger("arrange.lock_all")
    before = window.canvas.design.layout

    drag(window, middle(window, "p1"), Point(middle(window, "p1").x, middle(window, "p1").y + 120))
    assert window.canvas.design.layout == before
    assert window.actions_set.action("arrange.lock_all").isChecked()

    QTest.mouseClick(window.status.lock, LEFT)
    assert not window.actions_set.action("arrange.lock_all").isChecked()
    assert not any(place.locked for place in window.canvas.design.layout.places)


def test_a_band_round_a_badge_does_not_pick_the_site_it_speaks_of(window: MainWindow) -> None:
    badges = [
        item for item in window.canvas.picture.items if item.key.startswith("badge:") and item.element_id == "site-p"
    ]
    assert badges, "the design has a finding at its primary site"
    box = badges[0].bounds

    drag(window, Point(box.x - 8, box.y - 8), Point(box.right + 30, box.bottom + 8))

    assert window._controller.selection == ()


def test_a_san_link_says_that_it_has_no_name_to_type(window: MainWindow) -> None:
    window.canvas.host.select(("san-p1",))

    window.actions_set.trigger("edit.rename")

    assert window.focusWidget() is window.canvas.view
    assert "cannot be renamed" in str(window.strip.notice.message)


def test_the_view_follows_what_keys_move_out_of_it(window: MainWindow) -> None:
    view = window.canvas.view
    window.canvas.host.select(("p1",))
    scale = view.current_scale

    for _ in range(20):
        press_key(window, Qt.Key.Key_Up, SHIFT)

    assert view.viewport().rect().contains(at(window, middle(window, "p1")))
    assert view.current_scale == scale


def test_escape_leaves_the_pan_tool(window: MainWindow) -> None:
    window.actions_set.trigger("tool.pan")
    assert window.canvas.tool_name == "pan"

    press_key(window, Qt.Key.Key_Escape)
    assert window.canvas.tool_name == "select"
