"""Two stories of a workshop in the real window, each by mouse alone and by keyboard alone."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QToolButton

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.operating.pointing import vms_to_drag
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.lines import Harm
from designer.model.scenario import Action, ActionKind, Scenario
from tests.support.scenario_list import click_entry, line_titles, moment_of
from tests.support.windows import activate

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("This plugin does not support")]

LEFT, RIGHT, Key = Qt.MouseButton.LeftButton, Qt.MouseButton.RightButton, Qt.Key
PATCH_NIGHT = ["Drain P1", "Shut down P1", "Wait 20 min", "Start P1", "Resume P1"]


@pytest.fixture
def page(open_window, workspace, project, qtbot) -> SimulatePage:
    window = open_window(project)
    window.resize(1366, 768)
    activate(qtbot, window)
    workspace.controller.set_mode(Mode.SIMULATE)
    QApplication.processEvents()
    yield window.pages.simulate
    window.pages.simulate.playback.pause()


def assert_patched(page: SimulatePage) -> None:
    timeline = page.facts.timeline
    assert line_titles(page) == PATCH_NIGHT
    assert {act.line.harm for act in page.playback.film.acts} == {Harm.NONE}
    assert [vm.node for vm in timeline.end.vms] == [vm.node for vm in timeline.start.vms]
    assert not any(vm.restarted for vm in timeline.end.vms)


def assert_second_try(page: SimulatePage) -> None:
    first, cut, repair, second = page.facts.timeline.actions
    kinds = [result.action.kind for result in (first, cut, repair, second)]
    assert kinds == [ActionKind.MIGRATE, ActionKind.FAIL, ActionKind.REPAIR, ActionKind.MIGRATE]
    assert first.start_us < cut.start_us <= first.end_us
    assert (first.outcome, second.outcome) == (RunOutcome.CANCELLED, RunOutcome.COMPLETED)
    assert page.facts.timeline.end.vm("vm-01").node == "s1"


def is_copying(page: SimulatePage) -> bool:
    return page.playback.cue.step >= 0 and moment_of(page).step.kind is StepKind.FIRST_ROUND


# By mouse


def point_of(page: SimulatePage, element_id: str) -> QPoint:
    """Return a point of the picture at which the pointer finds the element."""
    canvas = page.canvas
    bounds = (item.bounds for item in canvas.canvas.value.items_of(element_id))
    shares = [number / 10 for number in (5, 1, 9, 3, 7)]
    points = (
        canvas.mapFromScene(box.x + across * box.width, box.y + down * box.height)
        for box in bounds
        for down in shares
        for across in shares
    )
    return next(point for point in points if canvas.canvas.element_at(canvas.point_at(point)) == element_id)


def right_click(page: SimulatePage, point: QPoint, *entries: str) -> None:
    QTest.mouseClick(page.canvas.viewport(), RIGHT, pos=point)
    for entry in entries:
        click_entry(entry)


def click_last_line(page: SimulatePage) -> None:
    lines = page.column.lines
    QApplication.processEvents()
    QTest.mouseClick(lines.viewport(), LEFT, pos=lines.visualItemRect(lines.line_item(len(lines.rows) - 1)).center())


def drag_vm(page: SimulatePage, vm_id: str, node_id: str) -> None:
    canvas, choices = page.canvas, page.operator._choices_now()
    home = canvas.canvas.value.symbol_of(choices.state.vm(vm_id).node).bounds
    area = canvas.mapFromScene(home.x, home.y, home.width, home.height).boundingRect()
    points = (QPoint(x, y) for y in range(area.bottom(), area.top(), -4) for x in range(area.left(), area.right(), 4))
    start = next(point for point in points if vms_to_drag(canvas.canvas, choices, canvas.point_at(point)) == (vm_id,))
    end = point_of(page, node_id)
    QTest.mousePress(canvas.viewport(), LEFT, pos=start)
    QTest.mouseMove(canvas.viewport(), end)
    QTest.mouseRelease(canvas.viewport(), LEFT, pos=end)


def test_a_patch_night_by_mouse(page):
    QTest.mouseClick(page.column.saving.start_again, LEFT)
    for verb in ("Drain", "Shut down"):
        right_click(page, point_of(page, "p1"), verb)
        click_last_line(page)
    right_click(page, QPoint(3, 3), "Wait")
    rows = page.operator.dialog.rows
    QTest.mouseClick(rows.viewport(), LEFT, pos=rows.visualItemRect(rows.item(0)).center())
    QTest.mouseDClick(rows.viewport(), LEFT, pos=rows.visualItemRect(rows.item(0)).center())
    for _ in ("Start", "Resume"):
        QTest.mouseClick(page.column.suggested, LEFT)

    assert_patched(page)


def test_a_cut_link_and_a_second_try_by_mouse(page):
    QTest.mouseClick(page.column.saving.start_again, LEFT)
    drag_vm(page, "vm-01", "s1")
    buttons = page.view.transport.findChildren(QToolButton)
    forward = next(button for button in buttons if button.accessibleName() == "Step")
    while not is_copying(page):
        assert not page.playback.is_at_end
        QTest.mouseClick(forward, LEFT)
    right_click(page, point_of(page, "link-lan"), "Failure: LAN link")
    click_last_line(page)
    right_click(page, point_of(page, "link-lan"), "Repair")
    click_last_line(page)
    drag_vm(page, "vm-01", "s1")

    assert_second_try(page)


# By keyboard


def press(page: SimulatePage, key: Qt.Key, modifiers: Qt.KeyboardModifier = Qt.KeyboardModifier.NoModifier) -> None:
    QTest.keyClick(page.window().focusWidget(), key, modifiers)


def tab_to(page: SimulatePage, widget) -> None:
    for _ in range(60):
        if page.window().focusWidget() is widget:
            return
        press(page, Key.Key_Tab)
    pytest.fail("Tab does not reach it")


def then(page: SimulatePage, words: str) -> None:
    """Type an action into Add an action…, and go to the end of the run."""
    tab_to(page, page.column.then)
    press(page, Key.Key_Space)
    search = page.operator.dialog.search
    QTest.keyClicks(search, words)
    QTest.keyClick(search, Key.Key_Return)
    press(page, Key.Key_Backtab)
    tab_to(page, page.column.lines)
    press(page, Key.Key_End)


def test_a_patch_night_by_keyboard(page):
    tab_to(page, page.column.saving.start_again)
    press(page, Key.Key_Space)
    for words in ("drain p1", "shut down p1", "wait 20 min", "start p1"):
        then(page, words)
    tab_to(page, page.column.suggested)
    press(page, Key.Key_Space)

    assert_patched(page)


def test_a_cut_link_and_a_second_try_by_keyboard(page):
    while not is_copying(page):
        assert not page.playback.is_at_end
        press(page, Key.Key_Right)
    for words in ("fail lan", "repair lan", "migrate vm-01 s1"):
        then(page, words)

    assert_second_try(page)


def test_then_follows_the_migration_that_has_not_been_played(page):
    then(page, "drain p2")

    assert [result.action.kind.value for result in page.facts.timeline.actions] == ["migrate", "drain"]


# After a step back


def test_after_a_step_back_the_suggestion_and_its_time_are_those_of_that_line(page):
    failure, repair = (Action(kind=kind, target="node:p1") for kind in (ActionKind.FAIL, ActionKind.REPAIR))
    page.run_scenario(Scenario(id="run", name="x", sequence=(failure, Action(kind=ActionKind.DRAIN, target="p2"))))
    page.column.go_to_line(0)

    assert page._suggested_at_playhead() == repair
    page.add_action(repair)

    _, repaired = page.facts.timeline.actions
    assert repaired.start_us == 8 * 3600 * 10**6
