"""The Simulate page by itself, outside the window."""

import pytest

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.simulate_page import SimulatePage
from tests.support.widgets import exposed


@pytest.fixture
def page(qtbot, controller, context):
    controller.set_mode(Mode.SIMULATE)
    page = exposed(qtbot, SimulatePage(controller, context), 1280, 700)
    yield page
    page.playback.pause()
    page.hide()
