"""The Document page by itself, outside the window."""

import pytest

from designer.app.document.document_controller import Mode
from designer.app.modes.document.document_page import DocumentPage
from tests.support.widgets import exposed


@pytest.fixture
def page(qtbot, controller, context):
    page = exposed(qtbot, DocumentPage(controller, context), 1280, 720)
    controller.set_mode(Mode.DOCUMENT)
    yield page
    page.hide()
