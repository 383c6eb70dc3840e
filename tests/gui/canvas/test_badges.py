"""A badge opens its findings in Problems, by a click or from the keyboard."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.analysis.finding import Severity
from designer.drawing.overlays.badges import badges_of
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of

pytestmark = pytest.mark.slow


@pytest.fixture
def window(open_window, qtbot):
    shown = open_window(project_of(build(Blueprint(2, 1))))
    qtbot.waitUntil(lambda: any(key.startswith("badge:") for key in shown.canvas.picture.by_key))
    return shown


def badges(workspace):
    window = workspace.window
    return badges_of(window.canvas.design, window.canvas.picture, workspace.controller.judgement.findings)


def click(window, badge):
    middle = window.canvas.picture.by_key[f"badge:{badge.key}"].outline.bounds().centre
    view = window.canvas.view
    QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=view.mapFromScene(*middle))


def test_a_click_lists_the_findings_of_a_badge_first_and_selects_the_gravest(window, workspace):
    for badge in badges(workspace):
        workspace.controller.select((badge.key.partition(":")[0],))  # a selected site has a handle under its badge
        click(window, badge)
        problems = window.each.problems
        assert problems.isVisible()
        assert problems.findings[: badge.count] == badge.findings
        assert problems.chosen == badge.findings[0]
        assert len(problems.findings) == len(workspace.controller.judgement.findings)


def test_a_filter_does_not_hide_them(window, workspace):
    for severity in Severity:
        window.each.problems.bar.severities[severity].setChecked(False)
    badge = badges(workspace)[-1]
    click(window, badge)
    assert window.each.problems.findings == badge.findings


def test_next_problem_starts_at_the_badge_of_the_selection_and_goes_on(window, workspace):
    badge = badges(workspace)[-1]
    workspace.controller.select((window.canvas.picture.by_key[badge.key].element_id,))
    window.actions_set.trigger("tools.next_problem")
    problems = window.each.problems
    assert problems.chosen == badge.findings[0]
    window.actions_set.trigger("tools.next_problem")
    assert problems.chosen == problems.findings[1]
