"""The list "Assumed so far" and the question of the witness, on Compare and on Requirements."""

import pytest
from PySide6.QtWidgets import QPushButton

from designer.app.document.document_controller import Mode
from designer.app.modes.assumed_list import AssumedList
from designer.app.modes.compare.compare_page import ComparePage
from designer.comparison.assumptions import assumptions_of
from designer.model.project import Project
from designer.model.site import SiteRole
from tests.support.compared_cells import cells_of
from tests.support.drawn_variants import freshly_drawn
from tests.support.open_questions import stretch_or_replicate
from tests.support.widgets import click, exposed

pytestmark = pytest.mark.slow


@pytest.fixture
def project() -> Project:
    """A 2+1 and a 1+1, neither of which has a witness at a third site."""
    drawn = freshly_drawn()
    return drawn.evolve(designs=drawn.designs[:2])


def link(page, name: str) -> QPushButton | None:
    return next((button for button in page.findChildren(QPushButton, name) if button.isVisible()), None)


def test_confirm_holds_for_all_variants_and_is_undone_in_one_step(qtbot, controller, context, project):
    shown = exposed(qtbot, AssumedList(controller, context), 320, 600)
    assumptions = assumptions_of(project.designs)
    shown.show_assumptions(assumptions)
    ids = {assumption.id for assumption in assumptions} - {"third-site"}
    assert len(ids) > 4

    for confirmed_id in ids:
        click(link(shown, f"confirm {confirmed_id}"))
        for design in controller.project.designs:
            assert {assumption.id for assumption in assumptions_of([design])} & ids == ids - {confirmed_id}
        controller.undo()
        assert controller.project == project


@pytest.mark.every_case
@pytest.mark.parametrize(("answer", "has_witness"), [("addWitness", True), ("acceptManual", False)])
def test_either_answer_about_the_witness_leaves_no_amber_row(qtbot, controller, context, project, answer, has_witness):
    page = exposed(qtbot, ComparePage(controller, context), 1366, 640)
    controller.set_mode(Mode.COMPARE)
    table, before = page.overview.table, page.comparison

    def amber_rows():
        return [row.key for row in table.facts.rows if any(cell.letter == "!" for cell in row.cells)]

    assert amber_rows() == ["targets", "site"]
    click(link(page, answer))
    qtbot.waitUntil(lambda: page.comparison is not before and not page.is_stale, timeout=60_000)

    assert (amber_rows(), link(page, answer)) == ([], None)
    assert [cell.letter for cell in cells_of(table, "site")] == ["✓"] * 2
    assert "witness" not in str(page.comparison.recommendation.deciding)
    for design in controller.project.designs:
        is_outside = design.witness is not None and design.site(design.witness.site).role is SiteRole.THIRD
        assert is_outside == has_witness
    controller.undo()
    assert controller.project == project


def test_the_list_on_requirements_follows_each_answer(qtbot, window, workspace):
    workspace.set_mode(Mode.REQUIREMENTS)
    page = window.pages.requirements

    for name in ("confirm distance", "acceptManual"):
        click(link(page, name))
        qtbot.waitUntil(lambda name=name: link(page, name) is None)

    assert not page.editors["automatic-site-recovery"].input.isChecked()
    workspace.controller.undo()
    qtbot.waitUntil(lambda: link(page, "acceptManual") is not None)
    assert link(page, "confirm distance") is None


def test_change_leads_to_the_field_of_each_kind_of_item(qtbot, window, workspace, project):
    workspace.set_mode(Mode.REQUIREMENTS)
    page, reached = window.pages.requirements, set()
    fields = {name: editor.input for name, editor in page.editors.items()}
    fields |= {"write-rate": fields["writes"], "no-backup": page.backup.button}

    for shown in (project, stretch_or_replicate()):
        workspace.controller.adopt(shown, None)
        workspace.set_mode(Mode.REQUIREMENTS)
        for item_id in {assumption.id for assumption in assumptions_of(shown.designs)} - {"third-site"}:
            click(link(page, f"change {item_id}"))
            assert window.focusWidget() is fields[item_id], item_id
            assert fields[item_id].isVisible()
            reached.add(item_id)

    targets = {"site-loss", "automatic-site-recovery", "automatic-recovery", "restart-on-site", "headroom"}
    assert reached == {"distance", "write-rate", "no-backup", "vcpu-ratio", *targets}
