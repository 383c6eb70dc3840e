"""A click or Enter on a result of the overview plays its scenario in Simulate."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.document.document_controller import Mode
from designer.model.project import Project
from designer.model.scenario import ActionKind
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.compared_cells import click_cell, middle_of, select_cell

pytestmark = pytest.mark.slow


@pytest.fixture
def project() -> Project:
    """Neither variant has a witness, so in both a lost site waits for an administrator."""
    designs = built(Blueprint(2, 1, vms=2)), built(Blueprint(2, 2, vms=2))
    return Project(designs=designs, recommended="two-plus-two")


def test_a_result_plays_in_its_variant_with_the_steps_of_the_administrator(window, workspace):
    controller = workspace.controller
    controller.set_mode(Mode.COMPARE)
    table = window.pages.compare.overview.table

    def played():
        assert controller.mode is Mode.SIMULATE
        page = window.pages.simulate
        assert page.playback.is_playing
        assert page.request.design.id == controller.design_id
        page.playback.pause()
        controller.set_mode(Mode.COMPARE)
        return [(step.action.kind, step.action.target.partition(":")[0]) for step in page.facts.timeline.actions]

    click_cell(table, "node", "2+2")
    assert (played(), controller.design_id) == ([(ActionKind.FAIL, "node")], "two-plus-two")

    select_cell(table, "patching", "2+1")
    QTest.keyClick(table, Qt.Key.Key_Return)
    assert played()[0][0] is ActionKind.DRAIN

    click_cell(table, "site-then-node", "2+1")
    assert (played()[0], controller.design_id) == ((ActionKind.FAIL, "site"), "two-plus-one")

    # A shared row plays in the chosen variant, wherever it is clicked.
    assert table.columnSpan([row.key for row in table.facts.rows].index("site"), 1) == 2
    click_cell(table, "site", "2+1")
    assert played()[:2] == [(ActionKind.FAIL, "site"), (ActionKind.REPAIR, "quorum")]
    assert (controller.design_id, window.pages.simulate.column.chooser.title) == ("two-plus-two", "A site is lost")


def test_a_double_click_plays_once(page):
    table, played = page.overview.table, []
    page.scenario_requested.connect(lambda design_id, _scenario: played.append(design_id))

    click_cell(table, "site-then-node", "2+1")
    QTest.mouseDClick(table.viewport(), Qt.MouseButton.LeftButton, pos=middle_of(table, "site-then-node", "2+1"))

    assert played == ["two-plus-one"]


def test_the_arrow_keys_step_over_the_heading_and_frame_a_shared_row(page):
    table = page.overview.table
    heading = [row.key for row in table.facts.rows].index("")
    table.setCurrentIndex(table.facts.index(heading - 1, 2))
    shared = table.facts.index(heading + 1, 1)
    unframed = table.viewport().grab(table.visualRect(shared)).toImage()

    QTest.keyClick(table, Qt.Key.Key_Down)
    assert table.currentIndex() == shared
    assert table.viewport().grab(table.visualRect(shared)).toImage() != unframed
    QTest.keyClick(table, Qt.Key.Key_Up)
    assert table.currentIndex().row() == heading - 1
