"""What few designs need is out of sight, and still within reach."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.version_box import VersionBox
from designer.model.era import Era
from designer.model.project import Project
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import Blueprint, build

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


def _versions(qtbot, context, chosen: Era) -> VersionBox:
    box = VersionBox(context)
    qtbot.addWidget(box)
    set_choices(box, context, {era.value: era.value for era in reversed(Era)}, chosen.value)
    box.resize(200, 26)
    box.show()
    box.showPopup()
    return box


def _listed(box: VersionBox) -> list[str]:
    return [box.itemText(place) for place in range(box.count()) if not box.view().isRowHidden(place)]


@pytest.mark.every_case
@pytest.mark.parametrize("by_mouse", [False, True])
def test_older_versions_are_listed_on_request(qtbot, context, by_mouse):
    box = _versions(qtbot, context, Era.W2022)
    rows = box.view()
    assert _listed(box) == ["2025", "2022", "2019", "2016", "Older versions…"]

    QTest.keyClick(rows, Qt.Key.Key_End)
    if by_mouse:
        QTest.mouseClick(rows.viewport(), Qt.MouseButton.LeftButton, pos=rows.visualRect(rows.currentIndex()).center())
    else:
        QTest.keyClick(rows, Qt.Key.Key_Return)
    assert (len(_listed(box)), box.currentData()) == (len(Era), "2022")
    assert rows.currentIndex().data() == "2022"
    QTest.keyClick(rows, Qt.Key.Key_End)
    QTest.keyClick(rows, Qt.Key.Key_Return)

    assert box.currentData() == "2008r2"


def test_older_versions_are_listed_while_one_is_chosen(qtbot, context):
    box = _versions(qtbot, context, Era.W2012)

    assert _listed(box) == [era.value for era in reversed(Era)]
    box.hidePopup()


@pytest.mark.parametrize(("blueprint", "is_used"), [(todays_blueprint(), False), (Blueprint(2, 1), True)])
def test_the_menu_has_the_cluster_enabler_only_where_it_applies(open_window, blueprint, is_used):
    window = open_window(Project(designs=(build(blueprint),)))

    action = window.actions_set.action("variant.enabler")

    assert (action.isVisible(), action.isEnabled()) == (is_used, is_used)
    assert "Configure Cluster Enabler…" in [entry.text for entry in window.search.finder.entries()]


def test_search_opens_the_final_state_of_a_run(window):
    window.actions_set.trigger("mode.simulate")

    next(entry for entry in window.search.finder.entries() if entry.text == "Final state").run()

    table = window.pages.simulate.view.panel.endings.table
    assert table.isVisible()
    assert table.facts.rows
