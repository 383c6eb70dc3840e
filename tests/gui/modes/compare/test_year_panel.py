"""A year side by side: bars, figures that agree with them, and single points in words."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QHelpEvent
from PySide6.QtWidgets import QApplication, QLabel, QToolTip

from designer.app.modes.compare.tabs.downtime_panel import DowntimePanel
from designer.app.modes.compare.tabs.reliability_dialog import ReliabilityDialog
from designer.base.texts import ENGLISH
from designer.comparison.annual_downtime import yearly
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed


@pytest.fixture
def years():
    return [yearly(build(Blueprint(1, 1))), yearly(build(Blueprint(2, 2)))]


@pytest.fixture
def panel(qtbot, context, controller, years) -> DowntimePanel:
    panel = exposed(qtbot, DowntimePanel(controller, context), 480, 640)
    panel.show_years(years)
    return panel


@pytest.mark.every_case
def test_every_class_of_minutes_has_its_row_and_the_total_stands_last(panel):
    keys = [row.key for row in panel.figures.facts.rows]

    assert keys == ["repair", "manual", "failover", "restart", "planned", "total", "available"]


@pytest.mark.every_case
def test_rows_are_all_seen_without_scrolling_the_table(panel):
    last = panel.figures.facts.index(len(panel.figures.facts.rows) - 1, 0)

    assert panel.figures.viewport().rect().contains(panel.figures.visualRect(last))


def test_single_points_are_described_in_sentences(panel, years):
    said = {label.text() for label in panel.findChildren(QLabel)}

    assert years[0].single_points
    for year in years:
        assert {ENGLISH.render(sentence) for sentence in year.single_points} <= said


def test_a_part_of_a_bar_says_what_it_is(qtbot, panel, monkeypatch):
    reported = []
    monkeypatch.setattr(QToolTip, "showText", lambda _at, text, *_: reported.append(text))
    key = max(
        (item for item in panel.chart.value.items if item.key.startswith("part:")), key=lambda one: one.bounds.width
    )
    at = panel.chart.point_of(key.key)

    QApplication.sendEvent(panel.chart, QHelpEvent(QEvent.Type.ToolTip, at, panel.chart.mapToGlobal(at)))

    assert reported == [ENGLISH.render(key.hint)]


def test_the_reliability_figures_are_one_click_away(qtbot, panel):
    qtbot.mouseClick(panel.edit_reliability, Qt.MouseButton.LeftButton)

    dialog = panel.findChild(ReliabilityDialog)
    assert dialog.isVisible()
    dialog.close()


def test_the_chart_is_described_to_a_screen_reader(panel, years):
    for year in years:
        assert year.label in panel.chart.accessibleName()


def test_what_is_assumed_is_shown_once_for_all_variants(panel):
    said = [label.text() for label in panel.findChildren(QLabel)]

    assert said.count("95\u00a0% of automatic failovers succeed; the rest need manual intervention.") == 1


def test_nothing_but_a_margin_stands_below_the_last_sentence(panel):
    """Room for texts is counted at the width they have."""
    panel.resize(900, 640)
    inside = panel.widget()
    lowest = max(label.mapTo(inside, label.rect().bottomLeft()).y() for label in inside.findChildren(QLabel))

    assert inside.height() - lowest < 60
