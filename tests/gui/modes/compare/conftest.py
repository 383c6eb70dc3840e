"""The Compare page by itself, outside the window."""

import pytest

from designer.app.document.document_controller import Mode
from designer.app.modes.compare.compare_page import ComparePage
from tests.support.widgets import exposed


@pytest.fixture
def page(qtbot, controller, context):
    page = exposed(qtbot, ComparePage(controller, context), 1280, 720)
    controller.set_mode(Mode.COMPARE)
    yield page
    page.hide()
