"""Each gesture on the canvas hands exactly one command to the controller."""

from itertools import pairwise

import pytest
from PySide6.QtCore import QEvent, QPoint, QPointF, QRect, Qt
from PySide6.QtGui import QImage, QMouseEvent, QNativeGestureEvent, QPainter, QPointingDevice
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLineEdit
from pytestqt.qtbot import QtBot

from designer.app.canvas import picture_view
from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.overlays.adornments import Adornments, handle_points, paint_adornments
from designer.app.canvas.placer import PLACEABLES, Placeable, preset_placeable
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.services.preferences import RubberBandMode
from designer.app.services.presets import PresetLibrary
from designer.drawing.graphics.geometry import Point, corners_of, point_along
from designer.drawing.graphics.ink import Role
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.placement import MoveElements, MoveIntoSite, ResizeSite, SetWaypoints
from designer.editing.commands.properties import MoveVms
from designer.editing.copying.duplicate import CopyElements
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.planning.auto_layout import COLUMN_GAP, NODE_WIDTH, SITE_HEAD, SITE_PADDING, arrange
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.hand import Hand
from tests.support.widgets import enter_text, exposed
from tests.support.windows import one_undo_step

pytestmark = pytest.mark.every_case

LEFT = Qt.MouseButton.LeftButton
ALT, SHIFT, CTRL = (
    Qt.KeyboardModifier.AltModifier,
    Qt.KeyboardModifier.ShiftModifier,
    Qt.KeyboardModifier.ControlModifier,
)
DESIGN = "two-plus-one"


class RecordingController(DocumentController):
    """Remembers the commands it was handed, and carries them out."""

    def __init__(self, project: Project) -> None:
        super().__init__(project)
        self.commands: list[Command] = []

    def attempt(self, command: Command, initiator: object | None = None, *, makes: str | None = None) -> None:
        self.commands.append(command)
        super().attempt(command, initiator, makes=makes)


def only_command[C](controller: RecordingController, kind: type[C]) -> C:
    (command,) = controller.commands
    assert isinstance(command, kind)
    return command


def double_click(hand: Hand, point: Point) -> None:
    for send in (QTest.mouseClick, QTest.mouseDClick, QTest.mouseRelease):
        send(hand.viewport, LEFT, pos=hand.at(point))


def placeable(name: str) -> Placeable:
    return next(entry for entry in PLACEABLES if entry.id == name)


@pytest.fixture
def controller(qapp) -> RecordingController:
    third = built(Blueprint(2, 1, WitnessPlace.THIRD))
    return RecordingController(Project(designs=(third,)))


@pytest.fixture
def canvas(qtbot: QtBot, controller: RecordingController, context: AppContext) -> DesignCanvas:
    canvas = exposed(qtbot, DesignCanvas(controller, context, ActionSet(context)), 1200, 900)
    canvas.view.setFocus()
    return canvas


@pytest.fixture
def hand(canvas: DesignCanvas) -> Hand:
    return Hand(canvas)


def test_a_click_selects_and_a_click_on_nothing_deselects(hand: Hand, controller: RecordingController) -> None:
    hand.click(hand.middle("s1"))
    assert "s1" in controller.selection

    hand.click(Point(-400, -400))
    assert controller.selection == ()
    assert controller.commands == []


def test_control_click_toggles_and_shift_click_adds(hand: Hand, controller: RecordingController) -> None:
    hand.click(hand.middle("p1"))
    hand.click(hand.middle("p2"), SHIFT)
    assert controller.selection == ("p1", "p2")

    hand.click(hand.middle("p1"), CTRL)
    assert controller.selection == ("p2",)


def test_a_drag_is_one_move_that_rests_on_the_grid(hand: Hand, controller: RecordingController) -> None:
    start = hand.middle("p1")

    hand.drag(start, Point(start.x + 3, start.y + 61))

    command = only_command(controller, MoveElements)
    assert command.element_ids == ("p1",)
    place = controller.project.design(DESIGN).layout.place_of("p1")
    assert place is not None
    assert place.y % 8 == 0


def test_alt_suspends_the_grid(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    canvas.view.zoom_to(1.0)
    start = hand.middle("p1")

    hand.drag(start, Point(start.x + 13, start.y + 61), ALT)

    assert controller.commands == [MoveElements(DESIGN, ("p1",), 13, 61)]


def test_shift_keeps_a_drag_on_one_axis(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    canvas.view.zoom_to(1.0)
    start = hand.middle("p1")

    hand.drag(start, Point(start.x - 90, start.y + 21), SHIFT | ALT)

    assert controller.commands == [MoveElements(DESIGN, ("p1",), -90, 0)]


def test_escape_cancels_a_drag(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    start = hand.middle("p1")
    before = canvas.picture

    hand.press(start)
    hand.move(Point(start.x - 100, start.y))
    assert canvas.picture != before, "the drag is shown while it lasts"
    QTest.keyClick(canvas.view, Qt.Key.Key_Escape)
    hand.release(Point(start.x - 100, start.y))

    assert controller.commands == []
    assert canvas.picture == before


def test_a_drag_with_control_leaves_a_copy(hand: Hand, controller: RecordingController) -> None:
    start = hand.middle("p1")

    hand.press(start)
    for step in (30, 60, 90):
        hand.move(Point(start.x, start.y + step), CTRL)
    hand.release(Point(start.x, start.y + 90), CTRL)

    assert only_command(controller, CopyElements)
    assert len(controller.project.design(DESIGN).nodes) == 4


def test_a_drag_with_control_copies_the_selected_vms_with_their_node(
    hand: Hand, controller: RecordingController
) -> None:
    count = len(controller.project.design(DESIGN).vms)
    controller.select(("p1", "vm-01"))
    box = hand.canvas.picture.symbol_of("p1").outline.bounds()
    start = Point(box.centre.x, box.y + 10)

    hand.drag(start, Point(start.x, start.y + 400), CTRL)

    design = controller.project.design(DESIGN)
    assert len(design.vms) == count + 1
    assert len(design.nodes) == 4


def test_a_drag_with_control_copies_what_is_under_the_pointer_not_what_was_selected(
    hand: Hand, controller: RecordingController
) -> None:
    hand.click(hand.middle("p1"))

    hand.drag(hand.middle("array-s"), Point(hand.middle("array-s").x, hand.middle("array-s").y + 90), CTRL)

    design = controller.project.design(DESIGN)
    (copy,) = [array.id for array in design.arrays if array.id not in {"array-p", "array-s"}]
    assert (len(design.nodes), controller.selection) == (3, (copy,))


def test_a_drag_with_control_from_a_selected_symbol_copies_all_that_is_selected(
    hand: Hand, controller: RecordingController
) -> None:
    hand.click(hand.middle("p1"))
    hand.click(hand.middle("array-p"), SHIFT)

    hand.drag(hand.middle("p1"), Point(hand.middle("p1").x, hand.middle("p1").y + 300), CTRL)

    design = controller.project.design(DESIGN)
    assert (len(design.nodes), len(design.arrays)) == (4, 3)


def test_a_copy_belongs_to_the_site_it_is_dropped_on(
    hand: Hand, canvas: DesignCanvas, controller: RecordingController
) -> None:
    start, end = hand.middle("p1"), hand.middle("s1")
    frames = {one: canvas.picture.symbol_of(one).outline.bounds() for one in ("site-p", "site-s")}
    target = Point(end.x, end.y + 130)

    hand.press(start, CTRL)
    for share in (0.5, 1.0):
        hand.move(Point(start.x + (target.x - start.x) * share, start.y + (target.y - start.y) * share), CTRL)
    assert canvas.view.adornments.target == "site-s"
    hand.release(target, CTRL)

    design = controller.project.design(DESIGN)
    (copy,) = [node for node in design.nodes if node.id not in {"p1", "p2", "s1"}]
    assert copy.site == "site-s"
    assert canvas.picture.symbol_of("site-p").outline.bounds() == frames["site-p"]
    assert canvas.picture.symbol_of(copy.id).outline.bounds().holds(target)


def test_a_site_is_not_copied_and_the_reason_stands_at_the_pointer(
    hand: Hand, canvas: DesignCanvas, controller: RecordingController
) -> None:
    head = canvas.picture.symbol_of("site-p").outline.bounds()

    hand.press(Point(head.x + 200, head.y + 12), CTRL)
    hand.move(Point(head.x + 260, head.y + 300), CTRL)
    is_shown = canvas.overlays.bubble.isVisible()
    hand.release(Point(head.x + 260, head.y + 300), CTRL)

    assert is_shown
    assert len(controller.project.design(DESIGN).nodes) == 3


def test_a_vm_dragged_with_control_is_copied_to_the_node(hand: Hand, controller: RecordingController) -> None:
    hand.drag(hand.middle("vm-01"), hand.middle("s1"), CTRL)

    design = controller.project.design(DESIGN)
    assert [vm.node for vm in design.vms if vm.id == "vm-01"] == ["p1"]
    assert [vm.node for vm in design.vms][-1] == "s1"


def test_dragging_a_node_into_another_site_moves_it_there(hand: Hand, controller: RecordingController) -> None:
    hand.drag(hand.middle("p2"), hand.middle("s1"))

    command = only_command(controller, MoveIntoSite)
    assert (command.element_ids, command.site_id) == (("p2",), "site-s")
    assert controller.project.design(DESIGN).node("p2").site == "site-s"


def test_a_node_dragged_to_the_third_site_is_refused_with_a_reason(hand: Hand, controller: RecordingController) -> None:
    announced: list[str] = []
    controller.noticed.connect(lambda notice: announced.append(str(notice.message)))

    hand.drag(hand.middle("p2"), hand.middle("witness"))

    assert controller.project.design(DESIGN).node("p2").site == "site-p"
    assert any("third site" in sentence for sentence in announced)


def test_a_rubber_band_to_the_right_takes_what_it_encloses(hand: Hand, controller: RecordingController) -> None:
    inside = [hand.canvas.picture.symbol_of(one).bounds for one in ("p1", "p2")]
    left, top = inside[0].x - 6, inside[0].y - 6
    hand.drag(Point(-300, -300), Point(-290, -290))

    hand.press(Point(-300, top))
    hand.move(Point(inside[1].right + 6, inside[1].bottom + 6))
    hand.release(Point(inside[1].right + 6, inside[1].bottom + 6))

    assert {"p1", "p2"} <= set(controller.selection)
    assert "site-p" not in controller.selection
    assert "array-p" not in controller.selection
    assert left < inside[1].right


def test_a_rubber_band_to_the_left_takes_what_it_touches(hand: Hand, controller: RecordingController) -> None:
    box = hand.canvas.picture.symbol_of("s1").bounds
    far = hand.canvas.picture.bounds

    hand.drag(Point(far.right + 60, box.centre.y), Point(box.right - 10, box.y - 5))

    assert "s1" in controller.selection


def test_a_rubber_band_selects_as_preferred_whichever_way_it_is_drawn(
    hand: Hand, controller: RecordingController, context: AppContext
) -> None:
    box = hand.canvas.picture.symbol_of("s1").bounds
    beside, inside = Point(box.centre.x - 9, box.bottom + 10), box.centre
    beyond = Point(hand.canvas.picture.bounds.right + 60, box.centre.y)

    context.preferences.band = RubberBandMode.TOUCHED
    hand.drag(beside, inside)
    assert "s1" in controller.selection

    context.preferences.band = RubberBandMode.ENCLOSED
    hand.drag(beyond, Point(box.right - 10, box.y - 5))
    assert controller.selection == ()


def test_a_handle_pulls_a_line_to_another_element(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    controller.attempt(RemoveElements(DESIGN, ("link-replication",)))
    controller.commands.clear()
    hand.hover(hand.middle("array-p"))
    assert canvas.host.handled == "array-p"
    handle = handle_points(canvas.picture.symbol_of("array-p"), canvas.view.current_scale)[2]

    hand.drag(handle, hand.middle("array-s"))

    assert controller.commands == [Connect(DESIGN, "array-p", "array-s")]


def test_the_connector_joins_by_two_clicks_and_dims_what_is_refused(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    controller.attempt(RemoveElements(DESIGN, ("san-s1",)))
    controller.commands.clear()
    canvas.use_link()

    hand.click(hand.middle("s1"))
    assert "site-s" in canvas.view.adornments.refused, "no line leads to a server's own site"
    hand.click(hand.middle("array-s"))

    assert controller.commands == [Connect(DESIGN, "s1", "array-s")]
    assert canvas.tool_name == "select"


def test_placing_previews_and_then_adds_where_one_clicks(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    before = canvas.picture
    target = hand.middle("site-s")

    canvas.use_place(placeable("node"))
    hand.move(target)
    assert canvas.picture != before
    assert controller.commands == []
    hand.click(target)

    command = only_command(controller, AddElement)
    assert command.inside == "site-s"
    assert controller.selection == ("s2",)
    assert canvas.tool_name == "select"


def test_a_vm_follows_the_hand_until_a_node_takes_it(hand: Hand, controller: RecordingController) -> None:
    start, background = hand.middle("vm-01"), Point(700, 560)
    view = hand.canvas.view
    hand.press(start)
    hand.move(Point(start.x + 20, start.y + 20))
    hand.move(background)
    assert view.adornments.carried == pytest.approx((background.x - start.x, background.y - start.y), abs=2)

    hand.move(hand.middle("s1"))
    assert (view.adornments.carried, view.adornments.target) == (None, "s1")

    hand.move(background)
    hand.release(background)
    assert (view.adornments.carried, controller.commands) == (None, [])


def test_vms_that_are_selected_go_to_another_node_together(hand: Hand, controller: RecordingController) -> None:
    hand.click(hand.middle("vm-02"))
    hand.click(hand.middle("vm-01"), CTRL)

    hand.drag(hand.middle("vm-01"), hand.middle("s1"))

    assert controller.commands == [MoveVms(DESIGN, ("vm-02", "vm-01"), "s1")]
    assert {vm.id for vm in controller.project.design(DESIGN).vms if vm.node == "s1"} == {"vm-01", "vm-02"}


def test_a_drag_right_after_a_click_is_a_drag_and_no_double_click(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    start = hand.middle("p1")
    end = Point(start.x, start.y + 48)
    hand.click(start)

    second = hand.at(start)
    spot = QPointF(hand.viewport.mapToGlobal(second))
    event = QMouseEvent(
        QEvent.Type.MouseButtonDblClick, QPointF(second), spot, LEFT, LEFT, Qt.KeyboardModifier.NoModifier
    )
    QApplication.sendEvent(hand.viewport, event)
    hand.move(end)
    hand.release(end)

    assert [type(command) for command in controller.commands] == [MoveElements]
    assert canvas.findChild(QLineEdit) is None


def test_quick_clicks_with_shift_put_one_down_each(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    before, spot = len(controller.project.design(DESIGN).vms), hand.at(hand.middle("s1"))
    canvas.use_place(placeable("vm"))

    for _ in range(3):
        QTest.mouseClick(hand.viewport, LEFT, SHIFT, spot)
        QTest.mouseDClick(hand.viewport, LEFT, SHIFT, spot)
        QTest.mouseRelease(hand.viewport, LEFT, SHIFT, spot)

    assert len(controller.project.design(DESIGN).vms) - before >= 6


def test_enter_with_shift_puts_one_down_after_the_other(canvas: DesignCanvas, controller: RecordingController) -> None:
    controller.select(("s1",))
    canvas.place_at_pointer(placeable("vm"))

    QTest.keyClick(canvas.view, Qt.Key.Key_Return, SHIFT)
    QTest.keyClick(canvas.view, Qt.Key.Key_Return, SHIFT)
    assert canvas.tool_name == "place"
    QTest.keyClick(canvas.view, Qt.Key.Key_Return)

    assert [vm.node for vm in controller.project.design(DESIGN).vms[-3:]] == ["s1"] * 3
    assert canvas.tool_name == "select"


def test_without_a_pointer_nodes_stand_in_their_site_as_the_layout_has_them(
    canvas: DesignCanvas, controller: RecordingController
) -> None:
    """Given an empty site that is selected, when two nodes are put down by Enter."""
    controller.run(RemoveElements(DESIGN, ("p1", "p2", "array-p")))
    for _ in range(2):
        controller.select(("site-p",))
        canvas.place_at_pointer(placeable("node"))
        QTest.keyClick(canvas.view, Qt.Key.Key_Return)

    design = controller.project.design(DESIGN)
    for layout in (design.layout, arrange(design)):
        site, *nodes = (layout.place_of(one) for one in ("site-p", *(node.id for node in design.nodes_in("site-p"))))
        assert [(node.x - site.x, node.y - site.y) for node in nodes] == [
            (SITE_PADDING, SITE_HEAD + SITE_PADDING),
            (SITE_PADDING + NODE_WIDTH + COLUMN_GAP, SITE_HEAD + SITE_PADDING),
        ]


@pytest.mark.parametrize("kind", ["node", "array"])
def test_the_first_node_of_an_empty_design_brings_its_site(
    canvas: DesignCanvas, controller: RecordingController, kind: str
) -> None:
    controller.adopt(Project(designs=(Design(id="empty", label="Empty"),)), None)
    canvas.place_at_pointer(placeable(kind))
    QTest.keyClick(canvas.view, Qt.Key.Key_Return)

    design = controller.design
    (site,), (placed,) = design.sites, (*design.nodes, *design.arrays)
    assert (site.role, placed.site) == (SiteRole.PRIMARY, site.id)
    assert controller.selection == (placed.id,)
    controller.undo()
    assert controller.design.sites == ()


def test_escape_gives_placing_up(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    before = canvas.picture
    canvas.use_place(PLACEABLES[2])
    hand.move(hand.middle("site-s"))

    QTest.keyClick(canvas.view, Qt.Key.Key_Escape)

    assert canvas.picture == before
    assert (controller.commands, canvas.tool_name) == ([], "select")


def test_a_preset_sets_its_facts_in_one_step(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    preset = next(one for one in PresetLibrary().of(ElementKind.NODE) if one.name == "2 × 6 cores, 64 GiB")

    canvas.use_place(preset_placeable(preset))
    hand.click(hand.middle("site-s"))

    assert len(controller.commands) == 1
    assert controller.project.design(DESIGN).node("s2").memory_mib == 64 * 1024
    assert controller.project.design(DESIGN).node("s2").preset == "2 × 6 cores, 64 GiB"


def test_renaming_in_place_is_one_command(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    double_click(hand, hand.middle("s1"))
    editor = canvas.findChild(object, "name-editor")

    enter_text(editor, "HV-B1")

    assert controller.commands == [RenameElement(DESIGN, "s1", "HV-B1")]


def test_the_corner_of_a_selected_site_resizes_it(hand: Hand, controller: RecordingController) -> None:
    controller.select(("site-s",))
    box = hand.canvas.picture.symbol_of("site-s").outline.bounds()
    corner = Point(box.right, box.bottom)

    hand.drag(corner, Point(corner.x + 40, corner.y + 24))

    command = only_command(controller, ResizeSite)
    assert command.width > box.width


def test_the_corner_opposite_to_the_one_that_is_pulled_stays(hand: Hand, controller: RecordingController) -> None:
    controller.select(("site-s",))
    box = hand.canvas.picture.symbol_of("site-s").outline.bounds()

    hand.drag(Point(box.x, box.y), Point(box.x - 40, box.y - 24))

    command = only_command(controller, ResizeSite)
    assert (command.x, command.y) == (box.x - 40, box.y - 24)
    assert (command.x + command.width, command.y + command.height) == (box.right, box.bottom)


def test_dragging_a_line_bends_it(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    item = canvas.picture.symbol_of("san-p1")
    line = item.outline.flattened()[0]
    start = point_along(line, 0.1)  # before the path joins the bus

    hand.drag(start, Point(start.x + 40, start.y + 8))

    command = only_command(controller, SetWaypoints)
    assert command.link_id == "san-p1"


def _way(canvas: DesignCanvas, link_id: str) -> tuple[Point, ...]:
    return corners_of(canvas.picture.symbol_of(link_id).outline)


def test_a_piece_of_a_line_moves_across_itself_and_the_line_stays_at_right_angles(
    hand: Hand, canvas: DesignCanvas
) -> None:
    start, end = _way(canvas, "link-replication")
    held = Point(start.x + 40, start.y)

    hand.drag(held, Point(held.x + 30, held.y + 120))
    lower = _way(canvas, "link-replication")
    hand.drag(Point((start.x + end.x) / 2, lower[2].y), Point((start.x + end.x) / 2 + 30, lower[2].y + 40))
    lowest = _way(canvas, "link-replication")

    for way in (lower, lowest):
        assert all(a.x == b.x or a.y == b.y for a, b in pairwise(way))
        assert (way[0], way[-1]) == (start, end)
    assert abs(lower[2].y - start.y - 120) <= 4
    assert lowest == tuple(Point(one.x, one.y + 40) if one.y != start.y else one for one in lower)


def test_a_corner_of_a_line_takes_both_its_pieces_along(hand: Hand, canvas: DesignCanvas) -> None:
    start, _ = _way(canvas, "link-replication")
    hand.drag(Point(start.x + 40, start.y), Point(start.x + 40, start.y + 120))
    before = _way(canvas, "link-replication")

    hand.drag(before[2], Point(before[2].x + 28, before[2].y + 16))

    after = _way(canvas, "link-replication")
    corner = Point(round((before[2].x + 28) / 8) * 8, round((before[2].y + 16) / 8) * 8)
    assert after[1:4] == (Point(corner.x, before[1].y), corner, Point(before[3].x, corner.y))


@pytest.mark.parametrize(("keys", "distance"), [(Qt.KeyboardModifier.NoModifier, 8), (SHIFT, 40), (CTRL, 1)])
def test_arrows_nudge(
    canvas: DesignCanvas, controller: RecordingController, keys: Qt.KeyboardModifier, distance: int
) -> None:
    controller.select(("p1",))

    QTest.keyClick(canvas.view, Qt.Key.Key_Right, keys)

    assert controller.commands == [MoveElements(DESIGN, ("p1",), distance, 0)]


def test_an_arrow_held_down_is_one_step(canvas: DesignCanvas, controller: RecordingController) -> None:
    controller.select(("p1",))
    with one_undo_step(controller):
        for _ in range(5):
            QTest.keyClick(canvas.view, Qt.Key.Key_Right)
        canvas.commit(MoveElements(DESIGN, ("p1",), 0, 8))

        assert len(controller.session._history.done) == 2, "a drag after it is a step of its own"
        controller.undo()


def test_arrows_bend_a_selected_line_and_leave_it_at_right_angles(
    canvas: DesignCanvas, controller: RecordingController
) -> None:
    controller.select(("link-replication",))
    before = corners_of(canvas.picture.by_key["link-replication"].outline)

    for _ in range(3):
        QTest.keyClick(canvas.view, Qt.Key.Key_Down, SHIFT)

    after = corners_of(canvas.picture.by_key["link-replication"].outline)
    assert max(point.y for point in after) == pytest.approx(max(point.y for point in before) + 120)
    assert (after[0], after[-1]) == (before[0], before[-1])
    assert all(a.x == b.x or a.y == b.y for a, b in pairwise(after))
    assert len(controller.session._history.done) == 1


def test_tab_walks_through_the_elements_and_alt_arrow_to_the_neighbour(
    canvas: DesignCanvas, controller: RecordingController
) -> None:
    QTest.keyClick(canvas.view, Qt.Key.Key_Tab)
    first = controller.selection
    QTest.keyClick(canvas.view, Qt.Key.Key_Tab)
    assert first
    assert controller.selection != first

    controller.select(("p1",))
    QTest.keyClick(canvas.view, Qt.Key.Key_Right, ALT)
    assert controller.selection == ("p2",)


def test_only_what_differs_is_painted_anew(canvas: DesignCanvas, controller: RecordingController) -> None:
    areas = []
    canvas.view.canvas.invalidated.connect(areas.extend)

    canvas.view.show_scene(canvas.picture)
    assert areas == []
    controller.attempt(MoveElements(DESIGN, ("s1",), 0, 8))

    middles = {one: canvas.picture.by_key[one].bounds.centre for one in ("s1", "array-p")}
    assert {one for one, middle in middles.items() if any(area.contains(*middle) for area in areas)} == {"s1"}


def test_a_node_placed_beside_the_sites_goes_to_the_nearest_one(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    box = canvas.picture.symbol_of("site-s").outline.bounds()
    canvas.use_place(placeable("node"))

    hand.click(Point(box.centre.x, box.bottom + 20))

    assert controller.project.design(DESIGN).node("s2").site == "site-s"


def test_a_node_placed_between_the_sites_leaves_them_apart(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    left, right = (canvas.picture.symbol_of(one).outline.bounds() for one in ("site-p", "site-s"))
    canvas.use_place(placeable("node"))

    hand.click(Point(left.right + 40, left.centre.y))

    design = controller.project.design(DESIGN)
    assert design.node("p3").site == "site-p"
    left, right = (canvas.picture.symbol_of(one).outline.bounds() for one in ("site-p", "site-s"))
    assert not left.overlaps(right, 0)


def test_undo_selects_only_what_can_be_seen(hand: Hand, controller: RecordingController, canvas: DesignCanvas) -> None:
    canvas.use_place(placeable("node"))
    hand.click(hand.middle("site-s"))

    controller.undo()

    assert all(canvas.picture.symbol_of(one) is not None for one in controller.selection)


def test_the_mark_of_a_selected_line_leaves_its_label_legible(
    controller: RecordingController, canvas: DesignCanvas, context: AppContext
) -> None:
    def label_pixels(adornments: Adornments) -> QImage:
        image = QImage(round(label.width), round(label.height), QImage.Format.Format_ARGB32)
        image.fill(Qt.GlobalColor.white)
        with QPainter(image) as painter:
            painter.translate(-label.x, -label.y)
            paint_adornments(painter, canvas.picture, context.ink, adornments, scale=1.0, seen=label)
        return image

    link = controller.project.design(DESIGN).replication_links[0].id
    label = canvas.picture.by_key[f"{link}:label"].bounds
    corner = QRect(3, round(label.height / 2) - 4, round(label.width) - 6, 8)

    assert label_pixels(Adornments(selected=(link,))).copy(corner) == label_pixels(Adornments()).copy(corner)


def test_an_edit_does_not_move_the_ground_under_the_pointer(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    point = QPoint(200, 200)
    before = canvas.view.point_at(point)

    controller.attempt(MoveElements(DESIGN, ("p1",), 0, -400))

    assert canvas.view.point_at(point) == before


def test_a_double_click_on_a_waypoint_takes_it_away(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    line = canvas.picture.symbol_of("san-p1").outline.flattened()[0]
    start = point_along(line, 0.1)  # before the path joins the bus
    hand.drag(start, Point(start.x + 40, start.y + 8))
    bend, *others = controller.project.design(DESIGN).layout.route_of("san-p1").waypoints
    controller.commands.clear()

    double_click(hand, Point(bend.x, bend.y))

    assert controller.commands == [SetWaypoints(DESIGN, "san-p1", tuple((it.x, it.y) for it in others))]


def test_a_project_dragged_far_out_can_still_be_reached(controller: RecordingController, canvas: DesignCanvas) -> None:
    controller.attempt(MoveElements(DESIGN, ("s1",), 90_000, 0))
    canvas.reveal(("s1",))

    shown = canvas.view.mapToScene(canvas.view.viewport().rect()).boundingRect()
    assert shown.contains(canvas.picture.symbol_of("s1").bounds.centre.x, 300) or shown.left() > 80_000


def test_a_line_that_ends_on_a_chip_joins_the_card_under_it(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    chip = next(item for item in canvas.picture.items if item.element_id == "lun-01" and "array-s" in item.key)
    controller.attempt(RemoveElements(DESIGN, ("san-s1",)))
    canvas.use_link()

    hand.click(hand.middle("s1"))
    hand.click(chip.outline.bounds().centre)

    assert any((link.node, link.array) == ("s1", "array-s") for link in controller.project.design(DESIGN).san_links)


@pytest.fixture
def crowded(qtbot: QtBot, context: AppContext) -> DesignCanvas:
    """A canvas with so many nodes that a drag is shown by shifting."""
    controller = RecordingController(Project(designs=(built(Blueprint(40, 40)),)))
    return exposed(qtbot, DesignCanvas(controller, context, ActionSet(context)), 1200, 900)


def test_a_drag_in_a_large_picture_shows_the_card_where_it_will_be(crowded: DesignCanvas) -> None:
    hand, controller = Hand(crowded), crowded._controller
    crowded.fit_elements(("p7",))
    before, start = crowded.picture, hand.middle("p7")

    hand.press(start)
    for step in (10, 20, 30):
        hand.move(Point(start.x + step, start.y + 2 * step), ALT)
    shown = crowded.picture.by_key["p7"].bounds
    assert crowded.picture.by_key["p8"] is before.by_key["p8"], "what does not move stays the very same"
    hand.release(Point(start.x + 30, start.y + 60), ALT)

    command = only_command(controller, MoveElements)
    assert crowded.picture.by_key["p7"].bounds == shown
    assert (shown.x - before.by_key["p7"].bounds.x, shown.y - before.by_key["p7"].bounds.y) == (command.dx, command.dy)


def test_escape_puts_a_large_picture_back(crowded: DesignCanvas) -> None:
    hand = Hand(crowded)
    crowded.fit_elements(("p7",))
    before, start = crowded.picture, hand.middle("p7")

    hand.press(start)
    hand.move(Point(start.x + 40, start.y + 40))
    QTest.keyClick(crowded.view, Qt.Key.Key_Escape)
    hand.release(Point(start.x + 40, start.y + 40))

    assert crowded.picture == before
    assert crowded.host.element_at(Point(start.x, before.by_key["p7"].bounds.y + 10)) == "p7"
    assert crowded._controller.commands == []


def test_a_moved_card_is_pointed_at_where_it_is(
    hand: Hand, controller: RecordingController, canvas: DesignCanvas
) -> None:
    at = hand.middle("s1")
    controller.attempt(MoveElements(DESIGN, ("s1",), 0, 400))

    assert canvas.host.element_at(Point(at.x, at.y + 400)) == "s1"
    assert canvas.host.element_at(at) != "s1"


def test_far_away_a_very_large_picture_is_painted_from_arrays(
    qtbot: QtBot, context: AppContext, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(picture_view, "_OVERVIEW_FROM", 10)
    canvas = DesignCanvas(RecordingController(Project(designs=(built(Blueprint(2, 1)),))), context, ActionSet(context))
    qtbot.addWidget(canvas)
    canvas.resize(600, 400)
    view = canvas.view
    view.zoom_to(0.2)
    middle = canvas.picture.symbol_of("p1").outline.bounds().centre
    view.centerOn(middle.x, middle.y)

    shown = view.grab().toImage()

    at = view.mapFromScene(middle.x, middle.y)
    assert shown.pixelColor(at).name() == f"#{context.ink[Role.PANEL]}".lower()
    assert canvas.host.element_at(middle) in {"p1", "vm-01", "vm-03", "vm-05"}, "it can be pointed at all the same"
    view.zoom_to(1.0)
    view.centerOn(middle.x, middle.y)
    near = view.grab().toImage()
    assert len({near.pixel(x, y) for x in range(220, 380) for y in range(160, 240)}) > 50, "letters, bar and chips"


def test_everything_fits_however_far_apart_it_stands(canvas: DesignCanvas, controller: RecordingController) -> None:
    controller.attempt(MoveElements(DESIGN, ("site-s",), 30_000, 0))

    canvas.view.fit()

    seen, whole = canvas.view.seen(), canvas.picture.bounds
    assert seen.x < whole.x
    assert whole.right < seen.right
    scale = canvas.view.current_scale
    canvas.view.zoom_by(0.5)
    assert canvas.view.current_scale == pytest.approx(scale), "further away there is nothing more to see"


def test_names_of_sites_stand_above_them_in_a_tiny_picture(canvas: DesignCanvas, context: AppContext) -> None:
    canvas.view.zoom_to(0.1)

    shown = canvas.view.grab().toImage()

    box = canvas.picture.by_key["site-p"].outline.bounds()
    corner = canvas.view.mapFromScene(box.x, box.y)
    name = shown.copy(QRect(corner.x(), corner.y() - 14, 40, 12))
    background = f"#{context.ink[Role.CANVAS]}".lower()
    inked = [name.pixelColor(x, y).name() != background for x in range(name.width()) for y in range(name.height())]
    assert sum(inked) > 60


def test_a_pinch_zooms_where_the_fingers_are(canvas: DesignCanvas, hand: Hand) -> None:
    at = hand.at(hand.middle("p1"))
    before, scale = canvas.view.mapToScene(at), canvas.view.current_scale
    place, spot = QPointF(at), QPointF(hand.viewport.mapToGlobal(at))
    pinch, fingers = Qt.NativeGestureType.ZoomNativeGesture, QPointingDevice.primaryPointingDevice()

    event = QNativeGestureEvent(pinch, fingers, 2, place, place, spot, 0.25, QPointF())
    QApplication.sendEvent(hand.viewport, event)

    assert canvas.view.current_scale == pytest.approx(1.25 * scale)
    assert (canvas.view.mapToScene(at) - before).manhattanLength() < 3


def test_what_is_selected_at_both_sites_stays_at_both_when_it_is_moved(
    hand: Hand, controller: RecordingController
) -> None:
    controller.select(("p1", "s1"))
    start = hand.middle("s1")

    hand.drag(start, Point(start.x + 8, start.y + 40))

    command = only_command(controller, MoveElements)
    assert set(command.element_ids) == {"p1", "s1"}


def test_a_node_dropped_beside_the_sites_goes_to_the_nearest(hand: Hand, controller: RecordingController) -> None:
    far = hand.canvas.picture.symbol_of("site-s").outline.bounds()

    hand.drag(hand.middle("p2"), Point(far.right + 60, far.y + 80))

    command = only_command(controller, MoveIntoSite)
    assert command.site_id == "site-s"


def test_a_node_dragged_a_little_out_of_its_site_keeps_it(hand: Hand, controller: RecordingController) -> None:
    own = hand.canvas.picture.symbol_of("site-p").outline.bounds()

    hand.drag(hand.middle("p1"), Point(own.x - 30, own.y + 80))

    assert only_command(controller, MoveElements)


def test_a_click_on_a_handle_offers_what_can_be_joined(hand: Hand, canvas: DesignCanvas, qtbot) -> None:
    hand.hover(hand.middle("array-p"))
    card = canvas.picture.symbol_of("array-p")

    with qtbot.waitSignal(canvas.insert_offered) as offered:
        hand.click(handle_points(card, canvas.view.current_scale)[2])

    assert (card.bounds.grown(48).holds(offered.args[0]), offered.args[1]) == (False, "array-p")
