"""A chapter whose content is all hidden leaves the preview, and Add chapter leads back to it."""

import pytest

from designer.app.document.document_controller import Mode
from designer.app.modes.document.document_page import DocumentPage
from tests.support.widgets import exposed


@pytest.mark.slow
@pytest.mark.qt_log_ignore("does not support")
def test_the_hidden_passage_of_a_chapter_that_is_left_out_can_be_shown_again(qtbot, controller, context):
    page = exposed(qtbot, DocumentPage(controller, context))
    controller.set_mode(Mode.DOCUMENT)
    panel = page.settings.text
    qtbot.waitUntil(lambda: page.is_current, timeout=60_000)
    for state in panel.passages.in_reading_order():
        if state.name.startswith("assumptions/") and state.name != "assumptions/heading":
            panel.select(state.name)
            panel.passage.hide_link.click()
    panel.select("summary/need")
    qtbot.waitUntil(lambda: page.is_current, timeout=60_000)
    assert not page.preview.go_to_chapter("assumptions")

    page.chapters.add.click()
    page.chapters.others.close()
    title = f"{page.chapters.title_of('assumptions')} (no content yet)"
    next(entry for entry in page.chapters.others.actions() if entry.text() == title).trigger()
    assert panel.hidden_link.isVisible()
    panel.hidden_link.click()
    panel.passage.show_link.click()
    qtbot.waitUntil(lambda: page.is_current, timeout=60_000)

    assert page.preview.go_to_chapter("assumptions")
    page.hide()
