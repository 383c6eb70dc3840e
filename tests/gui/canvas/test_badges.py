"""A badge leads to its findings in the right panel, where one click fixes each."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.dialogs.waiver import WaiverDialog
from designer.drawing.overlays.badges import badges_of
from designer.model.policy import EnablerProduct
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of
from tests.support.shipped import article_with_open_error

pytestmark = pytest.mark.slow


@pytest.fixture
def window(open_window, qtbot):
    shown = open_window(project_of(build(Blueprint(2, 1))))
    qtbot.waitUntil(lambda: any(key.startswith("badge:") for key in shown.canvas.picture.by_key))
    return shown


def badges(workspace):
    window = workspace.window
    return badges_of(window.canvas.design, window.canvas.picture, workspace.controller.judgement.findings)


def click(window, badge):
    middle = window.canvas.picture.by_key[f"badge:{badge.key}"].outline.bounds().centre
    view = window.canvas.view
    QTest.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=view.mapFromScene(*middle))


def test_a_click_shows_the_findings_of_a_badge_in_the_right_panel(window, workspace):
    window.panels.toggle("right")
    for badge in badges(workspace):
        click(window, badge)
        shown = window.each.guide.findings
        assert shown.isVisible()
        assert shown.listed[: badge.count] == badge.findings
        assert not window.docks["bottom"].isVisible()


@pytest.fixture
def article(open_window, workspace, qtbot):
    shown = open_window(article_with_open_error())
    shown.resize(1366, 768)
    qtbot.waitUntil(lambda: "badge:array-p" in shown.canvas.picture.by_key)
    return shown


@pytest.mark.parametrize("way", ["badge", "array-p", "array-s"])
def test_the_error_of_the_article_is_explained_above_the_fields_and_one_click_fixes_it(article, workspace, qtbot, way):
    controller, shown = workspace.controller, article.each.guide.findings
    before, card = controller.project, shown.cards[0]

    if way == "badge":
        click(article, next(badge for badge in badges(workspace) if badge.key == "array-p"))
    else:
        controller.select((way,))
    qtbot.waitUntil(lambda: not card.fix.visibleRegion().isEmpty())
    assert "SRDF is a Symmetrix feature" in card.message.text()
    assert article.each.inspector.form.widget().isAncestorOf(shown)
    assert shown.geometry().bottom() < article.each.inspector.row("name").y()
    assert not article.each.inspector.row("name").visibleRegion().isEmpty()
    QTest.mouseClick(card.fix, Qt.MouseButton.LeftButton)

    assert QApplication.activeModalWidget() is None
    assert controller.design.cluster.enabler.product is EnablerProduct.MIRRORVIEW_CE
    qtbot.waitUntil(lambda: not any(finding.is_open_error for finding in shown.listed))
    article.strip.undo.click()
    assert controller.project is before


def test_an_accepted_finding_leaves_the_panel_to_the_fields(article, workspace, qtbot):
    workspace.controller.select(("array-s",))
    shown = article.each.guide.findings

    shown.cards[0].accept.click()
    dialog = article.findChild(WaiverDialog)
    dialog.reason.setPlainText("As in the article")
    dialog.accept()

    qtbot.waitUntil(lambda: not shown.listed)
    assert shown.height() == 0


def test_a_finding_without_a_fix_has_no_button_for_one(window, workspace, qtbot):
    workspace.controller.select(("s1",))
    cards = {card.finding.rule: card for card in window.each.guide.findings.cards if card.isVisible()}

    qtbot.waitUntil(cards["QU04"].fix.isVisible)
    assert not cards["CL05"].fix.isVisible()
