"""Compare shows results only of the variants in its pictures, and all its panels in one order."""

import pytest
from PySide6.QtWidgets import QLabel

from designer.app.document.document_controller import DocumentController, Mode
from designer.editing.commands.properties import SetClusterSetting, SetVote
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.undo.macro import MacroCommand
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

pytestmark = pytest.mark.slow

NOT_YET = "The recommendation follows when the variants are ranked."


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(Project(designs=(built(Blueprint(1, 1, vms=2)), built(Blueprint(2, 1, vms=2)))))


def never_finish(context, monkeypatch):
    monkeypatch.setattr(context.tasks, "submit", lambda *_job, **_options: None)


def card_text(page):
    return " ".join(label.text() for label in page.card.findChildren(QLabel) if label.isVisible())


def test_the_recommendation_of_the_previous_project_is_gone_at_once(page, controller, context, monkeypatch):
    assert "2+1" in card_text(page)
    never_finish(context, monkeypatch)

    controller.adopt(Project(designs=(built(Blueprint(2, 2)), built(Blueprint(3, 3)))), None)

    assert "+1" not in card_text(page)
    assert page.card.texts() == (NOT_YET,)


def test_a_new_variant_has_its_column_before_the_results(page, controller, context, monkeypatch):
    never_finish(context, monkeypatch)

    controller.run(DuplicateDesign("one-plus-one"))
    page.refresh()

    assert len(page.overview.table.facts.headings) == 1 + 3
    assert page.card.texts() == (NOT_YET,)
    page.tabs.setCurrentWidget(page.failures)
    assert page.waiting.isVisible()


def test_only_prices_can_be_typed_while_the_figures_are_stale(page, controller):
    controller.run(SetVote("two-plus-one", "p2", 0))

    panels = [page.tabs.widget(index) for index in range(page.tabs.count())]
    assert [panel for panel in (*panels, page.card) if panel.isEnabled()] == [page.cost]


def test_a_comparison_that_an_edit_has_overtaken_is_dropped(page, controller, context, monkeypatch):
    forgotten = []
    monkeypatch.setattr(context.tasks, "forget", forgotten.append)
    controller.set_mode(Mode.DESIGN)

    controller.run(SetVote("two-plus-one", "p2", 0))

    assert "comparison" in forgotten
    assert page.is_stale


def test_columns_keep_the_order_of_the_project_after_two_duplications(page, controller):
    for _ in range(2):
        controller.run(DuplicateDesign("one-plus-one"))
    page.refresh()

    for tab in (page.year, page.differences):
        page.tabs.setCurrentWidget(tab)

    labels = [design.label for design in controller.project.designs]
    for table in (page.failures.table, page.year.panel.figures):
        assert [cell.text for cell in table.facts.headings[1:]] == labels
    assert [page.differences.panel.first.itemText(index) for index in range(4)] == labels


def test_consequences_of_a_difference_follow_an_edit_of_both_variants(page, controller):
    page.tabs.setCurrentWidget(page.differences)

    def shown():
        return [cell.text for row in page.differences.panel.table.facts.rows for cell in row.cells]

    before = shown()
    steps = (
        SetClusterSetting(design.id, "timings.manual_decision_ms", 7_200_000) for design in controller.project.designs
    )
    assert controller.run(MacroCommand(tuple(steps), "Slower decisions"))
    page.refresh()

    assert shown() != before
