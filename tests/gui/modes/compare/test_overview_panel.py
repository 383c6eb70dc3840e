"""The Overview: its stars, marks and costs, and the improvements beside it."""

from functools import cache
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QPushButton, QScrollArea

from designer.app.action_handlers.variant import VariantHandlers
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.compare.compare_page import ComparePage
from designer.app.services.context import build_context
from designer.app.widgets.theme import apply_theme
from designer.drawing.graphics.ink import Role
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.requirements.commands import SetFact
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.client_facts import edited, unnamed
from tests.support.compared_cells import cells_of, middle_of
from tests.support.drawn_variants import freshly_drawn
from tests.support.shipped import sample_project
from tests.support.widgets import exposed

pytestmark = pytest.mark.slow
SAMPLES = Path(__file__).parents[4] / "samples"
PAGE_ON_A_LAPTOP = (1366, 640)
"""What the title bar, menus, tool bar and status bar leave of 1366 × 768."""


@cache
def fresh(*more: Design) -> Project:
    """No variant has a witness, although the client asks that a lost site fails over automatically."""
    designs = (built(Blueprint(1, 1)), built(Blueprint(2, 2)), built(Blueprint(2, 1)), *more)
    return edited(Project(designs=designs), SetFact("two-plus-one", "automatic-site-recovery", value=True))


def shown(qtbot, controller, context) -> ComparePage:
    page = exposed(qtbot, ComparePage(controller, context), *PAGE_ON_A_LAPTOP)
    controller.set_mode(Mode.COMPARE)
    QApplication.processEvents()
    return page


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(fresh())


@pytest.fixture
def page(qtbot, controller, context):
    page = shown(qtbot, controller, context)
    yield page
    page.hide()


def cells(page, topic):
    return cells_of(page.overview.table, topic)


def cut_rows(page):
    table = page.overview.table
    return [row.key for at, row in enumerate(table.facts.rows) if row.key and table.is_cut(at, table.rowHeight(at))]


def test_only_the_starred_column_is_tinted(page, controller, context):
    def tinted_labels():
        table = page.overview.table
        picture, tint = table.viewport().grab().toImage(), context.colour(Role.PRIMARY_TINT)
        # The row of the servers has no marks, so its cells are empty at their left edge.
        y = middle_of(table, "hardware", "1+1").y()
        edges = {design.label: table.columnViewportPosition(at) for at, design in enumerate(table.heads.designs, 1)}
        return [label for label, x in edges.items() if picture.pixelColor(x + 16, y) == tint]

    handlers = VariantHandlers(controller, context, page)
    assert (page.card.name.text(), tinted_labels()) == ("2+1", [])
    handlers.toggle_star("two-plus-two")
    assert tinted_labels() == ["2+2"]
    handlers.toggle_star("two-plus-two")
    assert tinted_labels() == []


def test_a_star_is_reached_by_tab_and_chooses_its_variant_or_clears_the_choice(qtbot, page, controller, context):
    handlers = VariantHandlers(controller, context, page)
    page.star_clicked.connect(handlers.toggle_star)
    page.overview.table.setFocus()
    for _ in range(2):
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Tab)
    star = page.focusWidget()
    assert star.accessibleName().startswith("Choose 2+2")

    qtbot.keyClick(star, Qt.Key.Key_Space)
    assert (controller.project.recommended, star.isChecked()) == ("two-plus-two", True)
    qtbot.keyClick(star, Qt.Key.Key_Space)
    assert (controller.project.recommended, star.isChecked()) == (None, False)


def test_a_mark_says_whether_a_target_is_met_and_the_cost_has_none(page):
    assert [cell.letter for cell in cells(page, "cost")] == [""] * 3
    assert [cell.letter for cell in cells(page, "node")] == ["×", "✓", "✓"]  # 1+1 restarts at the other site
    assert [cell.letter for cell in cells(page, "site")] == ["×"] * 3
    assert [cell.letter for cell in cells(page, "targets")] == ["×"] * 3


def test_an_improvement_gets_a_column_only_once_it_is_added(page, controller):
    assert len(cells(page, "targets")) == 3

    page.card.findChild(QPushButton, "addVariant").click()
    page.refresh()

    assert page.card.name.text() == "2+1 with a witness"
    assert "ONE IMPROVEMENT" not in page.card.texts()
    assert cells(page, "targets")[3].text.startswith("Meets all")
    controller.undo()
    assert controller.project == fresh()


def test_the_other_improvements_are_shown_on_request(page, controller):
    assert len(page.card.findChildren(QPushButton, "addVariant")) == 1

    page.card.findChild(QPushButton, "moreImprovements").click()
    page.card.findChildren(QPushButton, "addVariant")[1].click()

    assert controller.project.designs[-1].label == "2+2 with a witness"


def test_the_costs_are_given_against_the_first_in_rank_until_a_variant_is_starred(page, controller, context):
    def base_column():
        return [cell.text for cell in cells(page, "cost")].index("100\u00a0%")

    controller.show_design("one-plus-one")
    assert (page.card.name.text(), base_column()) == ("2+1", 2)

    VariantHandlers(controller, context, page).toggle_star("two-plus-two")
    assert base_column() == 1


def test_a_set_value_that_decides_is_suggested_and_can_be_added(page, controller):
    controller.adopt(sample_project("three-variants"), None)
    controller.run(SetProperty("two-plus-one", "vm-01", "node", "s1"))
    page.refresh()
    assert page.card.name.text() == "2+2"

    page.card.findChild(QPushButton, "addVariant").click()
    page.refresh()

    assert page.card.name.text() == "2+1 with automatic VM placement"


def test_an_improvement_with_two_clusters_is_offered(page, controller):
    targets = SetFact("stretched", "site-rto", 14_400), SetFact("stretched", "site-rpo", 300)
    set_interval = SetClusterSetting("replica", "replica.interval_s", 300)
    controller.adopt(edited(unnamed(), set_interval, *targets), None)

    page.card.findChild(QPushButton, "addVariant").click()

    assert controller.project.designs[-1].replica.interval_s == 30


def test_where_manual_recovery_is_accepted_the_card_offers_automatic_failover(page, controller):
    controller.adopt(sample_project("article"), None)

    page.card.findChild(QPushButton, "addVariant").click()

    made = controller.project.designs[-1]
    assert made.label == "2+1 with a witness"
    assert made.witness is not None
    assert made.node("p2").votes == 0


def test_beside_four_variants_the_added_improvement_replaces_the_last_in_rank(page, controller):
    controller.adopt(fresh(built(Blueprint(3, 1))), None)

    page.card.findChild(QPushButton, "addVariant").click()
    page.refresh()

    assert page.chosen == tuple(design.id for design in controller.project.designs if design.label != "1+1")
    assert page.comparison.recommendation.design == controller.project.designs[4].id


@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize(
    "name",
    [
        pytest.param(name, marks=pytest.mark.every_case if name in {"drawn", "article", "three-variants"} else ())
        for name in ("drawn", *(path.stem for path in sorted(SAMPLES.glob("*.geocluster"))))
    ],
)
def test_on_a_laptop_nothing_is_cut_and_nothing_scrolls(qapp, qtbot, preferences, tasks, language, name):
    preferences.language = language
    project = freshly_drawn() if name == "drawn" else sample_project(name)
    context = build_context(preferences, tasks)
    apply_theme(qapp, context.ink)  # the program's font and style sheet, whatever an earlier test has left
    page = shown(qtbot, DocumentController(project), context)
    QApplication.processEvents()  # wrapped text in a nested layout gets its height in a second pass

    assert cut_rows(page) == []
    assert page.overview.table.verticalScrollBar().maximum() == 0
    assert page.card.findChild(QScrollArea).verticalScrollBar().maximum() == 0


def test_a_table_without_height_to_spare_scrolls_rather_than_cut_its_notes(page):
    page.overview.table.setFixedSize(800, 420)
    QApplication.processEvents()

    assert cut_rows(page) == []
