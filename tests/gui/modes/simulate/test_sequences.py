"""The page goes on from the state shown, and keeps a saved sequence as it is."""

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.variants import AddScenario
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_scenario
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind
from tests.support.operating import sequence
from tests.support.replica import replicated
from tests.support.scenario_list import click_row, confirm, moment_of

LEFT = Qt.MouseButton.LeftButton
PATCH = sequence("drain p1", "shutdown p1", "wait 600", "start p1").sequence


@pytest.fixture
def project() -> Project:
    return Project(designs=(replicated(1, 1, product="activecluster"),))


@pytest.mark.slow
def test_a_drained_node_is_resumed_after_the_other_has_failed(qtbot, page, controller):
    click_row(page.column.chooser, "Drain a server")
    page.playback.to_end()
    page.operator.chosen.emit(Action(kind=ActionKind.FAIL, target="node:s1"))
    page.playback.to_end()
    page.view.show_final_state()
    button = page.column.suggested
    assert page.view.panel.endings.summary.text().startswith("All VMs are down")
    assert (moment_of(page).state.node("p1").paused, button.text()) == (True, "Resume P1")

    qtbot.mouseClick(button, LEFT)
    qtbot.mouseClick(page.column.saving.save, LEFT)

    assert not page.facts.timeline.still_down
    (saved,) = controller.project.scenarios
    assert saved.name == "Drain P1; Failure: server S1; Resume P1"
    assert saved.sequence == page.request.scenario.sequence


@pytest.mark.slow
def test_the_dialog_renames_a_sequence_and_keeps_its_actions(qtbot, page, controller):
    controller.run(AddScenario("Patch", sequence=PATCH))
    click_row(page.column.chooser, "Patch")
    page.column.saving.edit.trigger()
    dialog = page.findChild(ScenarioDialog)

    dialog.name.setText("Tuesday")
    confirm(dialog)

    (saved,) = controller.project.scenarios
    assert (saved.name, saved.sequence) == ("Tuesday", PATCH)
    (course,) = joint_courses([controller.design], joint_scenario([controller.design], saved)).courses
    assert str(course.ending).startswith("All VMs are running")


@pytest.mark.slow
def test_a_scenario_that_lacks_an_element_is_listed_and_not_played(page, controller):
    controller.run(AddScenario("Stop", sequence=(Action(kind=ActionKind.SHUTDOWN, target="vm-01"),)))
    controller.run(RemoveElements(controller.design_id, ("vm-01",)))

    click_row(page.column.chooser, "Stop")

    assert not page.shows_run
    assert "vm-01" in page.message.text.text()
    assert page.column.chooser.menu.actions()[1].toolTip() == page.message.text.text()
