"""Other figures of parts tried live: every variant answers, and only what is kept reaches the project."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from designer.app.document.document_controller import DocumentController
from designer.app.modes.compare.tabs.reliability_dialog import ReliabilityDialog
from designer.app.modes.compare.tabs.tornado_panel import TornadoPanel
from designer.assets.reliability import reliability
from designer.model.project import Project
from designer.model.project_data.reliability import PartKind
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed, type_into

pytestmark = pytest.mark.slow


@pytest.fixture
def project() -> Project:
    return Project(designs=(build(Blueprint(2, 1)), build(Blueprint(2, 2))))


@pytest.fixture
def panel(qtbot, context, controller) -> TornadoPanel:
    panel = exposed(qtbot, TornadoPanel(controller, context), 520, 700)
    panel.show_designs([design.id for design in controller.project.designs])
    return panel


def said(panel: TornadoPanel) -> list[str]:
    return [label.text() for label in panel.results]


def click_row(qtbot, panel: TornadoPanel, key: str) -> None:
    qtbot.mouseClick(panel.chart, Qt.MouseButton.LeftButton, pos=panel.chart.point_of(f"row:{key}"))


def test_a_click_on_a_bar_offers_its_figures_with_their_source(qtbot, panel):
    click_row(qtbot, panel, "site@site-p")

    assert panel.lever.currentData() == "site@site-p"
    assert panel.first.value == reliability().of(PartKind.SITE).mttf_h.base
    assert "Uptime Institute 2024" in panel.origin.text()


def test_nothing_is_offered_before_the_figures_are_known(qtbot, context, controller):
    panel = exposed(qtbot, TornadoPanel(controller, context))
    assert panel.waiting.isVisible()
    assert not panel.variant.isVisible()
    assert not panel.keep.isVisible()

    panel.show_designs([design.id for design in controller.project.designs])

    assert not panel.waiting.isVisible()
    assert panel.variant.isVisible()
    assert panel.keep.isVisible()


def test_a_step_of_the_slider_shows_all_variants_at_once_and_keeps_nothing(qtbot, panel, controller):
    click_row(qtbot, panel, "site@site-p")
    before = said(panel)
    qtbot.keyClick(panel.first.slider, Qt.Key.Key_PageUp)

    assert not any("→" in text for text in before)
    assert [text.split(" → ")[0] for text in said(panel)] == before
    assert all("→" in text for text in said(panel))
    assert controller.project.reliability.parts == ()


def test_a_typed_value_counts_as_the_slider_does_and_back_forgets_it(qtbot, panel):
    before = said(panel)
    click_row(qtbot, panel, "site@site-p")
    type_into(panel.second.field, "48")

    assert panel.second.value == 48
    assert said(panel) != before
    qtbot.mouseClick(panel.back, Qt.MouseButton.LeftButton)
    assert said(panel) == before
    assert panel.second.value == 4


def test_keeping_writes_one_step_whose_minutes_are_those_that_were_shown(qtbot, panel, controller):
    click_row(qtbot, panel, "site@site-p")
    type_into(panel.second.field, "8")
    shown = [text.split(" → ")[1] for text in said(panel)]
    qtbot.mouseClick(panel.keep, Qt.MouseButton.LeftButton)

    (kept,) = controller.project.reliability.parts
    assert (kept.element, kept.mttr_h) == ("site-p", (2.6, 8.0, 24.0))
    assert said(panel) == shown
    controller.undo()
    assert controller.project.reliability.parts == ()


def test_figures_can_count_for_every_part_of_the_kind(qtbot, panel, controller):
    click_row(qtbot, panel, "site@site-p")
    type_into(panel.first.field, "10000")
    alone = said(panel)
    panel.everywhere.setFocus()
    qtbot.keyClick(panel.everywhere, Qt.Key.Key_Space)

    assert said(panel) != alone
    qtbot.mouseClick(panel.keep, Qt.MouseButton.LeftButton)
    assert [part.element for part in controller.project.reliability.parts] == [None]


@pytest.mark.qt_log_ignore("does not support raise")
def test_the_source_is_one_click_away(qtbot, panel):
    click_row(qtbot, panel, "site@site-p")
    qtbot.mouseClick(panel.all, Qt.MouseButton.LeftButton)
    dialog = panel.findChild(ReliabilityDialog)

    assert dialog is not None
    assert dialog.isVisible()
    assert dialog.parts.item(dialog.parts.currentRow(), 0).text() == "Site: power, cooling, fire alarm"
    dialog.close()


def test_nothing_is_offered_where_no_machine_can_stand_still(qtbot, context):
    controller = DocumentController(Project(designs=(build(Blueprint(1, 1, vms=0)),)))
    panel = TornadoPanel(controller, context)
    qtbot.addWidget(panel)
    panel.show()
    panel.show_designs(["one-plus-one"])

    assert not panel.isVisible()
    assert panel.findChildren(QLabel)


def test_common_causes_are_tried_and_kept_like_all_figures(qtbot, panel, controller):
    """Too small for a bar as long as none is assumed, but to be chosen by name."""
    panel.lever.setCurrentIndex(panel.lever.findData("common-cause-switch@"))
    assert panel.first.value == 0.0
    assert "beta" in panel.origin.text()

    type_into(panel.first.field, "10")
    assert all("→" in text for text in said(panel))
    qtbot.mouseClick(panel.keep, Qt.MouseButton.LeftButton)

    assumed = controller.project.reliability.assumptions
    assert [(one.kind.value, one.value[1]) for one in assumed] == [("common-cause-switch", 0.1)]
