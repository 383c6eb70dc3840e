"""The overview shows its rows as they become known. The tests hold the job, so that nothing depends on timing."""

from concurrent.futures import Executor, Future
from functools import partial

import pytest
from PySide6.QtWidgets import QApplication, QLabel, QToolButton

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.compare.compare_page import ComparePage
from designer.app.runtime.background import TaskRunner
from designer.assessment.assess import Assessment
from designer.assessment.downtime import downtime_of
from designer.assessment.requirement_table.row import RowId
from designer.comparison.ranking.measures import OverviewTopic
from designer.editing.commands.properties import SetVote
from designer.editing.commands.variants import RecommendDesign
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.keys import type_ahead
from tests.support.widgets import exposed

pytestmark = pytest.mark.slow

UNKNOWN_AT_FIRST = [
    OverviewTopic.TARGETS,
    OverviewTopic.COST,
    OverviewTopic.NODE,
    RowId.PATCHING,
    OverviewTopic.LINK,
    OverviewTopic.SITE,
    OverviewTopic.HEADROOM,
    OverviewTopic.SITE_THEN_NODE,
    OverviewTopic.SITE_SWITCH,
]


class Held(Executor):
    """Runs jobs when told to."""

    def __init__(self):
        self.jobs = []

    def submit(self, job):
        self.jobs.append((Future(), job))
        return self.jobs[-1][0]

    def work(self):
        """Run the two jobs that lead to the next part of the page. Return the function that runs the rest."""
        self.run(2)
        return partial(self.run, 100)

    def run(self, count):
        for _ in range(count):
            if self.jobs:
                future, job = self.jobs.pop(0)
                future.set_result(job())


@pytest.fixture
def held():
    return Held()


@pytest.fixture
def tasks(qapp, held):
    runner = TaskRunner(held, held)
    yield runner
    runner.shutdown()


@pytest.fixture
def controller(qapp):
    return DocumentController(Project(designs=(build(Blueprint(2, 1, vms=2)), build(Blueprint(2, 2, vms=2)))))


@pytest.fixture
def page(qtbot, controller, context):
    page = exposed(qtbot, ComparePage(controller, context), 1366, 768)
    controller.set_mode(Mode.COMPARE)
    yield page
    page.hide()


def saying(page, text):
    return [row.key for row in page.overview.table.facts.rows if all(cell.text == text for cell in row.cells[1:])]


def places(page):
    QApplication.processEvents()
    table = page.overview.table
    return {row.key: (table.rowViewportPosition(at), table.rowHeight(at)) for at, row in enumerate(table.facts.rows)}


def test_hardware_comes_at_once_then_the_failures_and_the_cost_last(page, held):
    assert (page.overview.isVisible(), page.overview.isEnabled()) == (True, True)
    assert saying(page, "computing…") == UNKNOWN_AT_FIRST

    finish = held.work()
    assert saying(page, "computing…") == [OverviewTopic.COST]  # estimates wait for the ranking

    finish()
    assert saying(page, "computing…") == []


def test_no_row_moves_once_the_failures_are_known(page, held):
    finish = held.work()
    known = places(page)
    finish()

    assert places(page) == known


def test_nothing_is_recommended_until_the_variants_are_ranked(page, held):
    finish = held.work()
    assert not page.card.name.text()
    finish()
    assert page.card.name.text()

    page.refresh()
    assert not page.card.name.text()


def run_until_recommended(page, held):
    while not page.card.name.text():
        held.run(1)


def card_places(page):
    QApplication.processEvents()
    QApplication.processEvents()
    labels = [label for label in page.card.findChildren(QLabel) if label.isVisible()]
    return {label.text(): (label.mapTo(page, label.rect().topLeft()), label.size()) for label in labels}


def test_the_recommendation_precedes_the_downtime_which_then_moves_nothing(page, held):
    downtime_of.cache_clear()
    run_until_recommended(page, held)
    rows, texts = places(page), card_places(page)
    assert (saying(page, "computing…"), downtime_of.cache_info().misses) == ([], 0)

    held.run(100)

    assert places(page) == rows
    assert {text: card_places(page)[text] for text in texts} == texts


def test_the_architects_choice_does_not_wait_for_the_downtime(page, held, controller):
    controller.run(RecommendDesign("two-plus-two"))
    downtime_of.cache_clear()
    run_until_recommended(page, held)

    assert page.card.name.text() != controller.project.design("two-plus-two").label
    assert controller.project.design("two-plus-two").label in page.card.texts()
    assert downtime_of.cache_info().misses == 0


def test_the_risks_follow_into_their_open_fold_and_the_chosen_cell_stays(page, held, monkeypatch):
    with monkeypatch.context() as patch:
        patch.delattr(Assessment, "risks")
        run_until_recommended(page, held)
        page.card.findChild(QToolButton, "missingRisks").click()
    table = page.overview.table
    table.setCurrentIndex(table.model().index(3, 2))
    assert (table.isEnabled(), page.card.isEnabled(), "computing…" in page.card.texts()) == (True, True, True)

    held.run(100)

    assert page.card.findChild(QToolButton, "risks").isChecked()
    assert "computing…" not in page.card.texts()
    assert table.currentIndex() == table.model().index(3, 2)


def test_cancelling_keeps_the_first_place(page, held, tasks):
    run_until_recommended(page, held)
    page.card.findChild(QToolButton, "missingRisks").click()
    tasks.cancel_shown()

    assert (bool(page.card.name.text()), saying(page, "Not compared")) == (True, [])
    assert "computing…" not in page.card.texts()
    assert "The task was cancelled." in page.card.texts()


def test_a_star_does_not_restart_the_comparison(page, held, controller):
    finish = held.work()
    controller.run(RecommendDesign("two-plus-two"))
    finish()

    assert not page.is_stale
    assert page.overview.table.heads.starred == "two-plus-two"


def test_cancelling_keeps_the_known_rows_and_ends_the_wait_for_the_others(page, held, tasks):
    finish = held.work()

    tasks.cancel_shown()
    finish()

    assert (saying(page, "computing…"), saying(page, "Not compared")) == (
        [],
        [OverviewTopic.COST],
    )
    assert (page.comparison, page.again.isVisible()) == (None, True)


def test_rows_of_a_comparison_that_an_edit_has_overtaken_are_dropped(page, held, controller):
    held.run(1)
    controller.run(SetVote("two-plus-one", "p2", 0))
    assert not page.overview.isEnabled()
    page.refresh()

    held.run(1)

    assert saying(page, "computing…") == UNKNOWN_AT_FIRST


def test_the_recommendation_does_not_wait_for_the_hidden_tabs_and_outlasts_their_cancelling(page, held, tasks):
    while not page.card.findChild(QToolButton, "risks"):
        held.run(1)
    tasks.cancel_shown()

    assert (page.comparison, saying(page, "Not compared")) == (None, [])
    assert (page.card.isEnabled(), bool(page.card.name.text())) == (True, True)


def test_prices_are_typed_before_and_while_the_ranking_follows(qtbot, page, controller, held):
    """The 2+1 has three servers and two arrays."""
    controller.set_mode(Mode.COMPARE)
    page.show_prices()
    type_ahead(page, "20000\n30000\n40")
    editor = page.focusWidget()

    def is_ranked():
        held.run(100)
        return not page.is_stale

    qtbot.waitUntil(is_ranked, timeout=30_000)

    assert page.comparison.assessments[0].total.typed_amount == 3 * 20_000 + 2 * 30_000
    assert (page.focusWidget(), editor.text(), page.cost.table.currentRow()) == (editor, "40", 2)
