"""Each open question is answered from its card, and then goes away."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QApplication, QPushButton

from designer.app.document.document_controller import Mode
from designer.app.modes.compare.question_card import QuestionCard
from designer.editing.requirements.commands import SetFact
from tests.support.client_facts import edited
from tests.support.open_questions import pool_or_arrays, project_of, stretch_or_replicate, variant_on, with_dear_routes

pytestmark = pytest.mark.slow


@pytest.fixture
def compared(open_window, workspace):
    def opened(project):
        window = open_window(project)
        workspace.set_mode(Mode.COMPARE)
        return window

    return opened


def links(window, name):
    cards = window.pages.compare.card.findChildren(QuestionCard)
    first = next(card for card in cards if card.question.topic == name)
    return {link.text(): link for link in first.links}


def test_a_target_is_confirmed_by_keyboard_and_undo_asks_again(qtbot, compared, workspace):
    window = compared(stretch_or_replicate())
    card, title = window.pages.compare.card, "Automatic failover if a site is lost"

    qtbot.keyClick(card.findChild(QPushButton, "confirm automatic-site-recovery"), Qt.Key.Key_Space)
    qtbot.waitUntil(lambda: card.isEnabled() and title not in card.texts())

    workspace.controller.undo()
    qtbot.waitUntil(lambda: title in card.texts())


def test_change_leads_to_the_targets_field(compared, workspace):
    window = compared(stretch_or_replicate())

    window.pages.compare.card.findChild(QPushButton, "change automatic-site-recovery").click()

    assert workspace.controller.mode is Mode.REQUIREMENTS
    assert window.focusWidget() is window.pages.requirements.editors["automatic-site-recovery"].input


def test_the_price_of_the_arrays_is_typed_at_once(qtbot, compared, workspace):
    window = compared(pool_or_arrays())

    links(window, "storage")["Enter a price…"].click()
    table = window.pages.compare.cost.table
    table.enter(table.currentRow(), table.currentColumn(), [["20000"]])
    QApplication.processEvents()

    (item,) = workspace.controller.project.prices.items
    assert (item.kind.partition("/")[0], item.price.once) == ("array", 20_000)
    qtbot.waitUntil(lambda: "What do arrays cost?" not in window.pages.compare.card.texts())


def test_the_lower_rate_is_set_in_one_step_and_changes_the_winner(qtbot, compared, workspace):
    window = compared(with_dear_routes(is_busy=True))

    links(window, "routes")["Use 1\u00a0Gbit/s"].click()

    qtbot.waitUntil(lambda: window.pages.compare.card.name.text() == "storage-replica")
    assert [route.rate_mbit for route in workspace.controller.project.designs[0].routes] == [1000, 1000]
    assert "routes" not in [card.question.topic for card in window.pages.compare.card.findChildren(QuestionCard)]


def test_the_vendors_support_is_confirmed_on_its_card_and_undo_asks_again(qtbot, compared, workspace):
    window = compared(project_of(variant_on("s2d-stretch"), variant_on("storage-replica"), array=200_000))
    card = window.pages.compare.card

    links(window, "support")["Confirm"].click()
    qtbot.waitUntil(lambda: card.name.text() == "s2d-stretch")

    workspace.controller.undo()
    qtbot.waitUntil(lambda: "Does the server vendor support S2D stretch?" in card.texts())
    assert card.name.text() == "storage-replica"


def test_requirements_shows_restart_on_site_as_it_is_in_force(open_window, workspace):
    """The single site comes first and keeps the stored target, but does not decide what is shown."""
    project = project_of(variant_on("storage-replica"), variant_on("none", (2, 0)))
    project = edited(project, SetFact("storage-replica", "distance", 0))
    window = open_window(project.evolve(designs=project.designs[::-1]))
    workspace.set_mode(Mode.REQUIREMENTS)
    editor = window.pages.requirements.editors["restart-on-site"]
    assert (editor.input.isChecked(), editor.mark.text()) == (False, "assumed")

    editor.input.click()
    assert (editor.input.isChecked(), editor.mark.text()) == (True, "")
    assert workspace.controller.project.design("storage-replica").requires_restart_on_site

    workspace.controller.undo()
    assert (editor.input.isChecked(), editor.mark.text()) == (False, "assumed")
