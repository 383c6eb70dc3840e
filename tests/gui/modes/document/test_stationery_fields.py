"""Choosing and removing the firm's stationery in the template dialog."""

import base64

import pytest
from PySide6.QtWidgets import QLabel
from reportlab.lib.pagesizes import LETTER

from designer.app.modes.document.template_dialog import TemplateDialog
from designer.app.modes.document.template_ticks import TemplateTicks
from designer.model.project_data.stationery import FirmPdf, Stationery, StationeryPart
from designer.persistence import codec
from tests.support.immediate import HeldExecutor
from tests.support.pdf_files import covered_line
from tests.support.stationery import cover, letterhead
from tests.support.word_files import TemplateBuilder, p, section

pytestmark = pytest.mark.every_case


@pytest.fixture
def dialog(qtbot, controller, context):
    qtbot.addWidget(dialog := TemplateDialog(controller, context))
    return dialog


@pytest.fixture
def choose(dialog, tmp_path):
    def chosen(part, file):
        (tmp_path / "firm.pdf").write_bytes(file)
        dialog.stationery.choices[part].chosen.emit(tmp_path / "firm.pdf")

    return chosen


def said(dialog):
    return " ".join(label.text() for label in dialog.findChildren(QLabel) if label.isVisibleTo(dialog))


def test_files_and_a_typed_margin_are_stored_in_one_step(dialog, choose, controller):
    before, top = controller.project, dialog.stationery.margins["top_mm"]
    assert not top.isVisibleTo(dialog)
    choose(StationeryPart.LETTERHEAD, letterhead())
    top.setValue(45)
    choose(StationeryPart.COVER, cover())
    choose(StationeryPart.CLOSING_PAGES, cover())
    dialog.stationery.choices[StationeryPart.CLOSING_PAGES].clear.click()

    dialog.ok.click()

    stationery = controller.project.document.template.stationery
    assert (list(stationery.files), stationery.letterhead.top_mm) == (["cover", "letterhead"], 45)
    controller.undo()
    assert controller.project == before


def test_a_damaged_file_is_refused_and_the_earlier_one_stays(dialog, choose):
    choose(StationeryPart.COVER, cover())
    earlier = dialog.stationery.value()
    choose(StationeryPart.COVER, cover()[:500])
    assert "firm.pdf is damaged" in said(dialog)
    assert dialog.stationery.value() == earlier


def test_a_file_with_covered_text_is_taken_without_it(dialog, choose):
    choose(StationeryPart.CLOSING_PAGES, covered_line())
    assert dialog.stationery.value().closing_pages.text == "Terms of business"


def test_a_word_cover_is_said_to_be_missing_until_it_is_given_as_pdf(dialog, choose, tmp_path):
    (tmp_path / "firm.docx").write_bytes(TemplateBuilder().saved(p("Our cover"), p("{{content}}"), section()))
    dialog.word_styles.chosen.emit(tmp_path / "firm.docx")
    assert "The PDF does not have the cover" in said(dialog)
    choose(StationeryPart.COVER, cover())
    assert "The PDF does not have" not in said(dialog)


def test_ok_refuses_what_the_project_cannot_hold(dialog, choose, controller, monkeypatch):
    before = controller.project
    monkeypatch.setattr(codec, "MAX_BYTES", len(codec.encode(before)) + 100)
    choose(StationeryPart.COVER, cover())
    dialog.ok.click()
    assert "could not be opened again" in said(dialog)
    assert controller.project == before


@pytest.fixture
def held(context, monkeypatch):
    """Keep the jobs for worker processes waiting."""
    monkeypatch.setitem(context.tasks._executors.workers, 0, executor := HeldExecutor())
    return executor


def test_a_file_is_rendered_in_the_background_and_ok_waits_for_it(dialog, choose, held):
    choose(StationeryPart.COVER, cover())
    assert (dialog.stationery.value().cover, dialog.ok.isEnabled()) == (None, False)

    held.run_all()

    assert dialog.stationery.value().cover is not None
    assert dialog.ok.isEnabled()


def test_a_file_that_is_removed_while_it_is_rendered_stays_away(dialog, choose, held):
    choose(StationeryPart.COVER, cover())
    dialog.stationery.choices[StationeryPart.COVER].clear.click()

    held.run_all()

    assert (dialog.stationery.value().cover, dialog.ok.isEnabled()) == (None, True)


def test_cancelling_the_dialog_ends_the_rendering(dialog, choose, held, context):
    choose(StationeryPart.COVER, cover())
    dialog.reject()
    assert not context.tasks.has_requested_job


def test_the_file_of_an_older_project_is_rendered_in_the_background_too(dialog, held):
    older = FirmPdf(pdf=base64.b64encode(letterhead(LETTER)).decode())
    dialog.stationery.show_value(Stationery(closing_pages=older))
    dialog.paper.activated.emit(0)
    dialog.save.click()
    assert "another size than A4" not in said(dialog)
    assert dialog.findChild(TemplateTicks) is None

    held.run_all()

    assert "another size than A4" in said(dialog)
    dialog.findChild(TemplateTicks).reject()
