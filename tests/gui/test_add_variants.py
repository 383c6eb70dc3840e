"""The dialog that adds variants, and shows proposals before they are taken."""

from concurrent.futures import Future
from copy import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton, QToolButton

from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.dialogs.variants import proposal_job
from designer.app.dialogs.variants.add_variants import AddVariantsDialog, VariantSource
from designer.app.dialogs.variants.proposal_page import CHANNEL
from designer.app.document.document_controller import Mode
from designer.comparison.proposal.considered import current_options
from designer.editing.commands.variants import RenameDesign
from designer.model.project import Project
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.report.subject import documented_design
from tests.support.immediate import HeldExecutor
from tests.support.prices import enter
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


def stretched(count, vms=4):
    return build(replace(todays_blueprint(), primary=count, secondary=count, vms=vms, network=None))


def proposals(window):
    window.pages.requirements.propose.click()
    return next(dialog for dialog in window.findChildren(AddVariantsDialog) if dialog.isVisible())


def tick_all(dialog):
    for card in dialog.proposals.list.cards:
        if card.tick.isEnabled():
            card.tick.setChecked(True)


@pytest.fixture
def window(open_window):
    """One variant, far too large for its four VMs."""
    return open_window(Project(designs=(stretched(4),)))


def test_proposals_are_shown_first_and_only_the_ticked_ones_are_added_in_one_undo_step(window, workspace):
    controller = workspace.controller
    before = controller.project

    dialog = proposals(window)
    best, *_, last = dialog.proposals.list.cards
    assert controller.project is before
    assert dialog.confirm.text().replace("&", "") == "Add 1 variant"
    assert "Meets every target" in best.texts()
    assert "Does not meet the targets for recovery after a lost site" in last.texts()
    QTest.mouseClick(last, Qt.MouseButton.LeftButton)
    dialog.confirm.click()

    assert controller.mode is Mode.COMPARE
    assert [design.label for design in controller.project.designs] == [best.design.label, "4+4", "2+0 single-site S2D"]
    assert controller.project.recommended is None
    assert len(current_options(controller.project)) == len(controller.project.also_considered)
    window.pages.compare.refresh()
    window.pages.compare.card.findChild(QToolButton, "considered").click()
    assert "Needs both sites in one location." in window.pages.compare.card.texts()
    controller.undo()
    assert controller.project == before


def test_the_focus_does_not_make_a_tab_the_main_button(window):
    dialog = proposals(window)
    tab = dialog.findChild(QPushButton, "empty")
    dialog.activateWindow()
    assert QTest.qWaitForWindowActive(dialog)
    tab.setFocus()

    assert (tab.isDefault(), dialog.confirm.isDefault()) == (False, True)


def test_the_dialog_says_that_a_proposal_would_take_the_documents_and_offers_the_star(window, workspace):
    dialog = proposals(window)
    page, best = dialog.proposals, dialog.proposals.list.cards[0]
    assert page.first_place.text().startswith(f"If you add {best.design.label}, it will be the best variant.")
    best.tick.click()
    assert not page.first_place.text()
    assert page.star.isHidden()
    best.tick.click()

    page.star.click()
    dialog.confirm.click()

    project = workspace.controller.project
    assert documented_design(project).label == "4+4"
    assert documented_design(project.evolve(recommended=None)).label == best.design.label


def test_the_architects_variants_keep_their_names_and_columns(open_window, workspace):
    own = tuple(map(stretched, (1, 2, 3)))
    window = open_window(Project(designs=own))

    tick_all(dialog := proposals(window))
    best_id = dialog.proposals.list.cards[0].design.id
    dialog.confirm.click()
    window.pages.compare.refresh()

    assert len(workspace.controller.project.designs) > 5
    assert [design.label for design in workspace.controller.project.designs[1:4]] == ["1+1", "2+2", "3+3"]
    assert window.pages.compare.chosen == (best_id, *(design.id for design in own))
    assert workspace.controller.design_id == workspace.controller.project.main_design().id == best_id


def test_the_successor_of_the_shown_proposal_is_ticked_and_then_shown(open_window, workspace):
    old = stretched(4).evolve(is_proposal=True)
    window = open_window(Project(designs=(stretched(5), old), recommended=stretched(5).id))
    workspace.controller.show_design(old.id)

    dialog = proposals(window)
    (card,) = [card for card in dialog.proposals.list.cards if "Replaces the earlier proposal 4+4." in card.texts()]
    dialog.confirm.click()

    assert workspace.controller.project.main_design().id == stretched(5).id
    assert workspace.controller.design_id == card.design.id != old.id


def test_the_card_says_that_a_replaced_proposal_loses_its_quotation(open_window):
    window = open_window(enter(Project(designs=(stretched(4, vms=100).evolve(is_proposal=True),)), "server", 9000.0))

    texts = [text for card in proposals(window).proposals.list.cards for text in card.texts()]

    assert any(text.endswith("the quotation no longer applies to the changed servers.") for text in texts)


def test_proposing_again_offers_nothing_new(window, workspace):
    tick_all(dialog := proposals(window))
    dialog.confirm.click()
    before = workspace.controller.project

    dialog = proposals(window)

    assert not any(card.tick.isEnabled() for card in dialog.proposals.list.cards)
    assert dialog.confirm.text().replace("&", "") == "Keep the present variants"
    dialog.confirm.click()
    assert workspace.controller.project == before


def test_proposals_for_an_older_state_of_the_project_are_searched_again(window, workspace):
    dialog = proposals(window)
    workspace.controller.run(RenameDesign(workspace.controller.design_id, "Mine"))

    dialog.confirm.click()

    assert len(workspace.controller.project.designs) == 1
    assert dialog.proposals.preview.documented.label == "Mine"


def test_cancel_ends_the_search_and_adds_nothing(window, workspace, monkeypatch):
    tasks, before = workspace.context.tasks, workspace.controller.project
    monkeypatch.setattr(tasks._executors.executor(heavy=True), "submit", lambda _: Future())

    dialog = proposals(window)
    assert tasks.is_busy(CHANNEL)
    assert not dialog.confirm.isEnabled()
    dialog.reject()

    assert not tasks.is_busy(CHANNEL)
    assert workspace.controller.project is before


def test_what_is_found_early_is_listed_but_cannot_be_added_before_the_search_ends(
    window, workspace, monkeypatch, qtbot
):
    tasks, worker, reported, arrived = workspace.context.tasks, HeldExecutor(), [], []
    monkeypatch.setattr(tasks._executors.executor(heavy=True), "submit", worker.submit)
    monkeypatch.setattr(proposal_job, "report_interim_result", reported.append)
    monkeypatch.setattr(tasks, "interim_results", lambda _: arrived)
    dialog = proposals(window)
    page = dialog.proposals
    future, job = worker.waiting[-1]
    preview = job()

    for result in reported[:2]:
        arrived.append(result)
        qtbot.waitUntil(lambda: len(page.found.cards) == len(arrived))
    first, _ = page.found.cards
    qtbot.waitUntil(first.isVisible)
    assert {reported[0].label, "Meets every target", str(reported[0].cost)} < set(first.texts())
    assert page.waiting.title.text() == "Still searching"
    assert not dialog.confirm.isEnabled()

    future.set_result(preview)
    assert not page.found.cards
    assert dialog.confirm.isEnabled()


def test_a_project_with_only_today_gets_proposals_without_a_cost_comparison(open_window, workspace):
    today = next(design for design in sample_project("existing-cluster").designs if design.is_today)
    dialog = proposals(open_window(Project(designs=(today,))))
    best = dialog.proposals.list.cards[0]
    assert not any(text.startswith("Cost") for text in best.texts())
    assert dialog.proposals.star.isHidden()
    best.tick.click()
    assert dialog.confirm.text().replace("&", "") == "Keep the present variants"
    best.tick.click()

    dialog.confirm.click()

    assert [design.id for design in workspace.controller.project.designs] == [today.id, best.design.id]


def test_a_project_without_variants_can_get_an_empty_one_or_the_wizard(open_window, workspace):
    window = open_window(Project())

    window.actions_set.trigger("variant.new")
    dialog = window.findChild(AddVariantsDialog)
    assert dialog.source is VariantSource.EMPTY
    assert not dialog.findChild(QPushButton, "proposals").isEnabled()
    dialog.confirm.click()
    assert [design.nodes for design in workspace.controller.project.designs] == [()]

    proposals(window).wizard.click()
    assert window.findChild(NewClusterDialog).isVisible()


def test_the_menu_and_compare_have_the_same_star(open_window, workspace):
    window = open_window(Project(designs=(stretched(2), stretched(3))))
    star, controller = window.actions_set.action("variant.recommend"), workspace.controller

    star.trigger()
    assert (controller.project.recommended, star.isChecked()) == ("two-plus-two", True)
    controller.set_mode(Mode.COMPARE)
    window.pages.compare.overview.table.heads.stars[0].click()

    assert (controller.project.recommended, star.isChecked()) == (None, False)
