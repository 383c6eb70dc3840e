"""Explain shows the selected finding with its own values and its own waiver."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu
from pytestqt.qtbot import QtBot

from designer.analysis.run import analyse
from designer.app.document.document_controller import CheckResult, DocumentController
from designer.app.panels.findings.problems import ProblemsPanel
from designer.app.services.context import AppContext
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.variants import AddWaiver
from designer.model.note import Waiver
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.windows import activated

pytestmark = pytest.mark.qt_log_ignore("This plugin does not support", extend=True)


@pytest.fixture
def controller() -> DocumentController:
    """Three nodes, each with more memory than its Windows supports: ME09."""
    made = DocumentController(Project(designs=(build(Blueprint(2, 1, node_memory_mib=2 * 1024 * 1024)),)))
    made.attempt(AddWaiver(made.design_id, Waiver(rule="ME09", subjects=("p1",), reason="Leased", owner="Eva")))
    made.set_judgement(CheckResult(made.design_id, analyse(made.design)))
    return made


@pytest.fixture
def panel(controller: DocumentController, context: AppContext, qtbot: QtBot) -> ProblemsPanel:
    return activated(qtbot, ProblemsPanel(controller, context), 900, 300)


@pytest.mark.parametrize("way", ["key", "menu", "button"])
def test_explain_shows_the_values_remedy_basis_and_source(panel, way) -> None:
    _choose(panel, "p2")
    if way == "key":
        QTest.keyClick(panel.table, Qt.Key.Key_F1)
    elif way == "menu":
        _trigger(panel, "Explain\tF1")
    else:
        panel.bar.explain.click()

    words = _read_card()
    for part in ("not 2,048\u00a0GiB", "P2 and S1", str(panel.chosen.remedy), "Basis: ", "Microsoft", "Rule: ME09"):
        assert part in words
    assert not set(words) & set("‹{")


@pytest.mark.parametrize(("node_id", "is_accepted"), [("p1", True), ("p2", False)])
def test_explain_names_who_accepted_this_finding_and_not_another_of_its_rule(panel, node_id, is_accepted) -> None:
    _choose(panel, node_id)
    panel.explain()

    assert ("Accepted: Leased – Eva" in _read_card()) is is_accepted


def test_a_row_starts_with_the_severity_in_words_and_ends_with_the_rule(panel) -> None:
    _choose(panel, "p2")
    first, *_, last = (item.text() for item in panel.table.selectedItems())

    assert (first, last) == (panel.chosen.severity.value.capitalize(), "ME09")


def test_a_finding_can_be_copied(panel) -> None:
    _choose(panel, "p2")
    _trigger(panel, "Copy finding")

    assert "not 2,048\u00a0GiB. Affected: 2 servers (P2 and S1)" in QGuiApplication.clipboard().text()


def test_findings_are_known_to_be_outdated_when_a_removal_changes_the_selection(controller) -> None:
    controller.select(("p1",))
    heard = []
    controller.selection_changed.connect(lambda _: heard.append(controller.judgement.is_stale))

    controller.run(RemoveElements(controller.design_id, ("p1",)))

    assert heard == [True]


def _choose(panel: ProblemsPanel, node_id: str) -> None:
    panel.table.selectRow([found.rule == "ME09" and node_id in found.subjects for found in panel.findings].index(True))


def _trigger(panel: ProblemsPanel, text: str) -> None:
    panel.table.customContextMenuRequested.emit(panel.table.visualItemRect(panel.table.currentItem()).center())
    menu = panel.findChild(QMenu, options=Qt.FindChildOption.FindDirectChildrenOnly)
    menu.hide()
    next(action for action in menu.actions() if action.text() == text).trigger()


def _read_card() -> str:
    card = QApplication.activePopupWidget()
    words = card.accessibleName()
    card.close()
    return words
