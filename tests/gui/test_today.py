"""Marking Today in the window, and what the pages then do with it."""

import pytest

from designer.app.dialogs.export.export_dialog import ExportDialog
from designer.app.document.document_controller import Mode
from designer.model.era import Era
from designer.model.project import Project
from tests.support.plain_texts import pdf_pages
from tests.support.today import COPY_ID, TODAY_ID, grown_cluster, with_copy
from tests.support.widgets import choose_data

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


def test_the_tabs_menu_marks_today_and_a_copy_changes_it(open_window, workspace):
    actions = open_window(Project(designs=(grown_cluster(),))).actions_set
    controller = workspace.controller
    assert not actions.action("variant.changes_today").isEnabled()

    assert actions.trigger("variant.today")
    assert (controller.design.is_today, controller.design.label) == (True, "Today")
    assert not actions.action("variant.recommend").isEnabled()

    assert actions.trigger("variant.duplicate")
    assert [actions.action(name).isChecked() for name in ("variant.today", "variant.changes_today")] == [False, True]

    assert actions.trigger("variant.changes_today")
    assert not any(node.owned for node in controller.design.nodes)


def test_requirements_leave_today_alone_although_its_tab_is_open(open_window, workspace):
    window = open_window(with_copy())
    workspace.controller.show_design(TODAY_ID)
    workspace.controller.set_mode(Mode.REQUIREMENTS)
    versions = window.pages.requirements.editors["era"].input

    choose_data(versions, Era.W2025.value)

    assert [design.eras for design in workspace.controller.project.designs] == [{Era.W2022}, {Era.W2025}]


def test_picking_today_in_export_writes_the_review_and_stars_nothing(open_window, workspace, preferences, tmp_path):
    preferences.last_folder = str(tmp_path)
    preferences.export_ticks = ("hld", "hld.pdf", "diagrams", "diagrams.drawio")
    window = open_window(with_copy())
    assert window.actions_set.trigger("file.export")
    dialog = window.findChild(ExportDialog)
    assert dialog.variants.selected_id == COPY_ID

    dialog.variants.cards[TODAY_ID].click()
    assert not dialog.recommend.isVisible()
    dialog.buttons.main.click()

    text = " ".join(pdf_pages(next(tmp_path.rglob("review-hld.pdf")).read_bytes()))
    assert ("Current state" in text, "Implementation" in text) == (True, False)
    assert workspace.controller.project.recommended is None
