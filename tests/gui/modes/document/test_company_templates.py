"""Saving and loading a company's template in the window, and starting projects from it."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from designer.app.modes.document import template_dialog
from designer.app.modes.document.template_dialog import TemplateDialog
from designer.app.modes.document.template_ticks import TemplateTicks
from designer.editing.commands.authoring import SetChapterText
from designer.editing.commands.properties import SetDocumentDetail
from designer.model.project import Project
from designer.model.project_data.authoring import ChapterText
from designer.model.project_data.company_template import CompanyTemplate
from designer.persistence.template_file import load_company_template, save_template
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.report.office.word.stored_styles import kept_pages_text
from tests.support.price_lists import list_of, server
from tests.support.slide_masters import dark
from tests.support.windows import one_undo_step
from tests.support.word_files import TemplateBuilder, p, section

pytestmark = pytest.mark.every_case


@pytest.fixture
def path(tmp_path):
    chapters = tuple(ChapterText(chapter=key, markdown="Standard") for key in ("summary", "capacity"))
    save_template(CompanyTemplate(company="Acme", chapters=chapters), tmp_path / "acme.json")
    return tmp_path / "acme.json"


@pytest.fixture
def dialog(qtbot, controller, context, path, monkeypatch):
    monkeypatch.setattr(template_dialog, "ask_file", lambda *_, **__: path)
    controller.run(SetDocumentDetail("customer", "Umbrella"))
    controller.run(SetChapterText("summary", "Umbrella grows."))
    controller.run(SetChapterText("capacity", "We keep a reserve."))
    qtbot.addWidget(dialog := TemplateDialog(controller, context))
    return dialog


def test_saving_leaves_out_the_clients_text_and_is_remembered(dialog, path, preferences):
    dialog.save.click()
    ticks = dialog.findChild(TemplateTicks)
    assert ticks.list.topLevelItem(0).text(2) == "Names the customer Umbrella"

    ticks.accept()

    assert [text.markdown for text in load_company_template(path).chapters] == ["We keep a reserve."]
    assert preferences.start_template == str(path)


def choose(field, path, content):
    path.write_bytes(content)
    field.chosen.emit(path)


def said(dialog):
    return " ".join(label.text() for label in dialog.findChildren(QLabel))


def test_the_firms_files_are_stored_and_a_cover_that_names_the_client_is_not_saved(dialog, controller, path):
    word = TemplateBuilder().saved(p("Offer for Umbrella"), p("{{content}}"), section())
    choose(dialog.word_styles, path.with_name("firm.docx"), word)
    choose(dialog.slide_master, path.with_name("firm.potx"), dark())

    dialog.save.click()
    dialog.findChild(TemplateTicks).accept()
    dialog.ok.click()

    own, saved = controller.project.document.template, load_company_template(path)
    assert (kept_pages_text(own.word_file), kept_pages_text(saved.word_file)) == ("Offer for Umbrella", "")
    assert saved.slide_master == own.slide_master != ""


def test_a_damaged_master_is_refused_and_the_earlier_one_stays(dialog, controller, path):
    choose(dialog.slide_master, path.with_name("firm.potx"), dark())
    choose(dialog.slide_master, path.with_name("broken.potx"), dark()[:900])
    assert "The slide master cannot be read" in said(dialog)
    dialog.ok.click()
    assert controller.project.document.template.slide_master


def test_the_dialog_says_how_to_keep_the_pages_of_a_word_template(dialog, path):
    choose(dialog.word_styles, path.with_name("firm.docx"), TemplateBuilder().saved(p("Our cover"), section()))
    assert "type {{content}}" in said(dialog)


def test_loading_replaces_only_what_is_ticked_in_one_step(dialog, controller):
    with one_undo_step(controller):
        dialog.load.click()
        ticks = dialog.findChild(TemplateTicks)
        ticks.list.topLevelItem(1).setCheckState(0, Qt.CheckState.Checked)
        ticks.accept()

        dialog.ok.click()

        assert [text.markdown for text in controller.project.document.chapters] == ["Umbrella grows.", "Standard"]


@pytest.mark.parametrize("wanted", [None, Project(title="From a wizard")])
def test_a_new_project_starts_from_the_remembered_template(workspace, preferences, path, wanted):
    preferences.start_template = str(path)

    workspace.window.files.new_from(wanted)

    assert workspace.controller.project.document.template.company == "Acme"


def test_a_missing_template_does_not_stop_a_new_project(workspace, preferences, tmp_path):
    preferences.start_template = str(tmp_path / "gone.json")

    workspace.window.files.new_blank()

    assert workspace.controller.project.designs


def test_a_new_project_is_sized_from_the_price_list_of_the_remembered_template(workspace, preferences, tmp_path):
    save_template(CompanyTemplate(product_list=list_of(server(40, 640, 20_000))), tmp_path / "firm.json")
    preferences.start_template = str(tmp_path / "firm.json")

    workspace.window.files.new_from(Project(designs=(build(todays_blueprint()),)))

    assert {node.memory_mib for node in workspace.controller.design.nodes} == {640 * 1024}
