"""The field for the recommendation's reason."""

import pytest

from designer.app.modes.document.reason_field import ReasonField
from designer.comparison.compare import compare
from designer.editing.commands.variants import RecommendDesign
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed

pytestmark = pytest.mark.every_case

SMALL, LARGE = "one-plus-one", "two-plus-two"


@pytest.fixture
def field(qtbot, controller, context) -> ReasonField:
    controller.adopt(Project(designs=(build(Blueprint(1, 1, vms=1)), build(Blueprint(2, 2, vms=1)))), None)
    return exposed(qtbot, ReasonField(controller, context), 320, 160)


def test_a_reason_is_asked_for_only_once_a_variant_is_chosen(field, controller):
    assert not field.area.isVisible()

    controller.run(RecommendDesign(LARGE))

    assert field.area.isVisible()
    assert field.label.text() == "Your reason for choosing 2+2"


def test_a_reason_is_for_the_starred_variant_whichever_is_open(qtbot, field, controller):
    controller.run(RecommendDesign(SMALL))
    before = controller.project
    qtbot.keyClicks(field.area, "Budget")

    controller.show_design(LARGE)
    controller.open_field.take()

    assert (controller.project.recommended, controller.project.recommendation_reason) == (SMALL, "Budget")
    controller.undo()
    assert controller.project == before
    assert field.area.text() == ""


def test_both_fields_show_one_reason_until_the_star_moves(qtbot, field, controller, context):
    controller.run(RecommendDesign(SMALL))
    other = ReasonField(controller, context)
    qtbot.addWidget(other)
    qtbot.keyClicks(field.area, "Budget")
    controller.open_field.take()
    assert other.area.text() == "Budget"
    assert not field.suggest.isVisible()

    controller.run(RecommendDesign(LARGE))
    controller.open_field.take()

    assert field.area.text() == other.area.text() == controller.project.recommendation_reason == ""


def test_the_reason_can_start_from_the_sentence_of_compare(field, controller):
    recommendation = compare(controller.project).recommendation
    controller.run(RecommendDesign(recommendation.design))

    field.suggest.click()

    assert controller.project.recommendation_reason == field.area.text() == str(recommendation.deciding)
    assert controller.project.recommended == recommendation.design
