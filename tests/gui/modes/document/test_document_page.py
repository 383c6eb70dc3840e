"""Document: the preview shows the pages of the very bytes that are exported; details are edited by commands."""

from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QColor
from PySide6.QtWidgets import QTreeWidgetItemIterator

from designer.app.modes.document.chapter_tree import KEY
from designer.app.modes.document.translations_dialog import TranslationsDialog
from designer.assets.translations import translator
from designer.editing.commands.properties import SetDocumentDetail
from designer.report.document import report
from designer.report.profile import Profile
from tests.support.plain_texts import pdf_pages
from tests.support.widgets import recorded

pytestmark = pytest.mark.slow


def test_the_preview_shows_every_page_of_the_document(qtbot, page):
    with_pages = pypdfium2.PdfDocument(page._data)

    assert page.preview.page_count == len(with_pages) > 3
    qtbot.waitUntil(lambda: bool(page.preview._images))
    image = next(iter(page.preview._images.values()))
    assert any(
        image.pixelColor(x, y) != QColor("white")
        for x in range(0, image.width(), 7)
        for y in range(0, image.height(), 7)
    )
    with_pages.close()


def test_the_chapters_have_the_pages_and_sections_of_the_pdf_and_lead_to_them(qtbot, page):
    page.settings.choose_profile(Profile.LLD)
    page.refresh()
    qtbot.waitUntil(lambda: page.is_current, timeout=60_000)
    with pypdfium2.PdfDocument(page._data) as document:
        contents = [(entry.get_title(), entry.get_dest().get_index()) for entry in document.get_toc()]
    first = next(at for at, (title, _) in enumerate(contents) if title.startswith("1"))
    rows = [entry.value() for entry in QTreeWidgetItemIterator(page.chapters.list) if entry.value().text(1)]

    assert [int(row.text(1)) - 1 for row in rows] == [number for _, number in contents[first:]]

    section = [row for row in rows if row.parent()][3]
    page.chapters.list.setCurrentItem(section)
    assert int(section.text(1)) - 1 in dict(page.preview._visible())
    assert page.chapters.current == section.parent().data(0, KEY)


def test_export_writes_the_bytes_of_the_preview(page, controller, tmp_path: Path):
    noticed = recorded(controller.noticed)
    target = tmp_path / "design.pdf"

    page.export_to(str(target))

    assert target.read_bytes() == page._data
    assert "design.pdf" in str(noticed[-1].message)


def test_an_export_keeps_an_edited_document_and_no_other(page, controller, tmp_path: Path):
    noticed = recorded(controller.noticed)
    target = tmp_path / "design.pdf"
    page.export_to(str(target))
    target.write_bytes(b"annotated")

    page.export_to(str(target))
    assert "design.kept-1.pdf" in str(noticed[-1].message)
    page.export_to(str(target))

    assert [path.read_bytes() for path in tmp_path.glob("*.kept-*")] == [b"annotated"]


def test_an_export_that_cannot_be_written_is_reported(page, controller, tmp_path: Path):
    noticed = recorded(controller.noticed)

    page.export_to(str(tmp_path / "nowhere" / "design.pdf"))

    assert "The folder for design.pdf does not exist" in str(noticed[-1].message)


def test_typing_a_customer_is_one_undoable_step_and_renews_the_preview(qtbot, page, controller):
    field = page.settings.fields["customer"]
    qtbot.keyClicks(field, "Example")
    qtbot.keyClick(field, Qt.Key.Key_Return)

    assert controller.project.document.customer == "Example"
    qtbot.waitUntil(lambda: page.is_current, timeout=20_000)
    assert "Example" in page.preview._pages.text(0)
    controller.undo()
    assert controller.project.document.customer == ""
    assert field.text() == ""


def test_a_date_that_is_none_is_refused_beside_the_fields(qtbot, page, controller):
    field = page.settings.fields["date"]
    qtbot.keyClicks(field, "tomorrow")
    qtbot.keyClick(field, Qt.Key.Key_Return)

    assert controller.project.document.date == ""
    assert page.settings._refusal.isVisible()


def test_the_document_speaks_a_language_of_its_own(qtbot, page):
    english = page.preview._pages.text(0)
    page.settings.language.setCurrentIndex(page.settings.language.findData("cs"))
    page.settings.order_changed.emit()

    assert page.preview._pages.text(0) != english


def test_a_chapter_that_is_left_out_is_gone_from_the_pages(qtbot, page):
    chapters = page.chapters.list
    chapters.setCurrentItem(chapters.findItems("Servers and capacity", Qt.MatchFlag.MatchExactly)[0])
    assert _chapters(page) >= {"Servers and capacity"}

    qtbot.keyClick(chapters, Qt.Key.Key_Space)

    qtbot.waitUntil(lambda: page.is_current, timeout=20_000)
    assert "Servers and capacity" not in _chapters(page)


def test_just_the_chapters_that_have_a_page_are_listed(page):
    assert {item.text(0) for item in page.chapters.list.chapters() if not item.isHidden()} == _chapters(page)


@pytest.mark.qt_log_ignore("does not support")
def test_the_preview_scrolls_to_a_new_chapter_once_it_has_text(qtbot, page):
    chapters = page.chapters.list
    chapters.setCurrentItem(chapters.findItems("Servers and capacity", Qt.MatchFlag.MatchExactly)[0])
    number, down = page.preview._pages.place_of("capacity")
    with pypdfium2.PdfDocument(page._data) as document:
        top = document[number].get_height() - down
        assert "Servers and capacity" in document[number].get_textpage().get_text_bounded(bottom=top - 30, top=top)
    qtbot.mouseClick(page.chapters.add, Qt.MouseButton.LeftButton)
    page.chapters.others.close()
    page.chapters.others.actions()[0].trigger()
    page.preview.go_to(0)

    qtbot.keyClicks(page.settings.text.chapter.editor.area, "Call **Zebra** at night.")

    qtbot.waitUntil(lambda: "New chapter" in _chapters(page), timeout=20_000)
    assert any("Call Zebra at night." in page.preview._pages.text(shown) for shown, _ in page.preview._visible())


def test_an_export_names_the_characters_that_no_font_has(page, controller, tmp_path):
    controller.run(SetDocumentDetail("customer", "\U0010fffd"))
    page.refresh()
    noticed = recorded(controller.noticed)

    page.export_to(str(tmp_path / "design.pdf"))

    assert "10FFFD" in str(noticed[-1].message)


def test_the_number_of_another_kind_of_document_is_not_printed(page, controller):
    controller.run(SetDocumentDetail("document_id", "GEO-HLD-001"))
    assert page.settings.number.isHidden()

    page.settings.profile.setCurrentIndex(page.settings.profile.findData("lld"))
    assert "this document has no number" in page.settings.number.text()
    assert not page.settings.number.isHidden()


def _chapters(page):
    """Return the chapters that have a page."""
    return {item.text(0) for item in page.chapters.list.chapters() if item.text(1)}


def test_own_texts_are_said_in_the_language_of_the_document(qtbot, page, controller):
    """What is typed beside a text is printed instead of it in that language, and only there."""
    controller.run(SetDocumentDetail("customer", "Water works"))
    page.settings.language.setCurrentIndex(page.settings.language.findData("cs"))
    qtbot.mouseClick(page.settings.translations, Qt.MouseButton.LeftButton)
    dialog = page.findChild(TranslationsDialog)
    row = next(row for row in range(dialog.table.rowCount()) if dialog.table.item(row, 0).text() == "Water works")
    dialog.table.item(row, 1).setText("Vodárna")
    dialog.buttons.main.click()

    project = controller.project
    assert project.document.own_words("cs") == {"Water works": "Vodárna"}
    assert project.document.own_words("en") == {}
    first = {language: pdf_pages(report(project, translator=translator(language)))[0] for language in ("cs", "en")}
    assert "Vodárna" in first["cs"]
    assert "Water works" in first["en"]


def test_the_page_says_how_much_of_the_document_is_done(qtbot, page, context, monkeypatch):
    """With a job that never ends, as one on a slow computer seems to."""
    monkeypatch.setattr(context.tasks, "submit", lambda *_, **__: None)
    shares = {"report": 0.42}
    monkeypatch.setattr(context.tasks, "job_progress", shares.get)
    page.settings.language.setCurrentIndex(page.settings.language.findData("cs"))
    page.settings.order_changed.emit()

    qtbot.waitUntil(lambda: page._state.text() == "generating pages: 42\u00a0%")
    assert (page._progress.value(), page._progress.maximum()) == (42, 100)
