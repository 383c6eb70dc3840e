"""The card shows the comparison's conclusions and draws none of its own."""

from copy import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton, QToolButton

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.compare.recommendation_card import RecommendationCard
from designer.comparison.assumptions import WITNESS_QUESTION
from designer.comparison.compare import Comparison, compare, with_improvements
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed

pytestmark = pytest.mark.every_case

SMALL, LARGER = build(Blueprint(1, 1, vms=2)), build(Blueprint(2, 1, vms=2))


@pytest.fixture(scope="module")
def comparison() -> Comparison:
    project = Project(designs=(SMALL, LARGER))
    return with_improvements(project, compare(project))


@pytest.fixture
def card_of(qtbot, context, comparison):
    def shown(**choice: str) -> RecommendationCard:
        card = RecommendationCard(DocumentController(Project(designs=(SMALL, LARGER), **choice)), context)
        card.show_comparison(comparison)
        return exposed(qtbot, card)

    return shown


def test_it_gives_the_deciding_sentence_and_folds_the_risks(card_of, context, comparison):
    card, found = card_of(), comparison.recommendation

    assert card.name.text() == LARGER.label
    assert card.texts()[:2] == (context.text(found.deciding), context.text(WITNESS_QUESTION))
    assert "ASSUMED SO FAR" in card.texts()
    assert context.text(found.step_down.text) not in card.texts()
    assert card.findChild(QToolButton, "gives-up") is None  # 1+1 does better in nothing
    assert card.findChild(QToolButton, "risks").text() == f"Risks that remain ({len(found.risks)})"


def test_a_fold_stays_open_when_the_variants_are_ranked_again(card_of, context, comparison):
    card = card_of()

    card.findChild(QToolButton, "steps").click()
    card.show_comparison(comparison)

    assert card.texts()[-2:] == ("One step down: 1+1", context.text(comparison.recommendation.step_down.text))


def test_a_different_choice_of_the_architect_stands_beside_the_ranking_with_its_reason(card_of):
    card = card_of(recommended=SMALL.id, recommendation_reason="The racks are full.")

    start = card.texts().index("THE ARCHITECT'S CHOICE")
    assert (card.texts()[start + 1], card.reason.area.text()) == (SMALL.label, "The racks are full.")
    assert card.texts()[start + 2].startswith("1+1 does not meet every target.")
    assert card.name.text() == LARGER.label


def test_every_risk_can_be_reached_and_played_by_keyboard(qtbot, card_of, comparison):
    card, played = card_of(), []
    card.play_requested.connect(lambda *run: played.append(run))

    qtbot.keyClick(card.findChild(QToolButton, "risks"), Qt.Key.Key_Space)
    links = card.findChildren(QPushButton, "playRisk")
    for link in links:
        qtbot.keyClick(link, Qt.Key.Key_Space)

    assert all(link.isVisible() for link in links)
    assert played == [(LARGER.id, risk.effect.event) for risk in comparison.recommendation.risks if risk.effect]


def test_a_risk_opens_in_simulate(open_window, workspace):
    window = open_window(Project(designs=(SMALL, LARGER)))
    workspace.set_mode(Mode.COMPARE)
    window.pages.compare.card.findChild(QToolButton, "risks").click()

    played = []
    for link in window.pages.compare.card.findChildren(QPushButton, "playRisk"):
        workspace.set_mode(Mode.COMPARE)
        link.click()
        assert (workspace.controller.mode, workspace.controller.design_id) == (Mode.SIMULATE, LARGER.id)
        assert window.pages.simulate.facts.timeline.steps
        assert window.pages.simulate.facts.timeline not in played
        played.append(window.pages.simulate.facts.timeline)


def test_a_ranking_of_different_vms_is_called_unfair_and_one_click_leads_to_requirements(qtbot, context):
    project = Project(designs=(build(Blueprint(2, 1, vms=3)), SMALL))
    controller = DocumentController(project)
    card = RecommendationCard(controller, context)
    qtbot.addWidget(card)
    card.show_comparison(compare(project))

    assert "requirements differ" in card.texts()[0]
    card.findChild(QPushButton, "openRequirements").click()
    assert controller.mode == "requirements"


def test_it_names_what_is_given_up(card_of, comparison):
    card = card_of()
    recommendation = replace(comparison.recommendation, gives_up=comparison.recommendation.price[:1])

    card.show_comparison(replace(comparison, recommendation=recommendation))

    card.findChild(QToolButton, "gives-up").click()
    assert str(recommendation.gives_up[0]) in card.texts()
