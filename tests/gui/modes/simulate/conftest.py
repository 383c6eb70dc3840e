"""The Simulate page, by itself or in the window."""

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


@pytest.fixture
def open_simulate(open_window, workspace):
    """Shows a project in the window's Simulate mode, on a laptop's screen."""
    pages = []

    def opened(project) -> SimulatePage:
        window = open_window(project)
        window.resize(1366, 768)
        workspace.controller.set_mode(Mode.SIMULATE)
        pages.append(window.pages.simulate)
        return pages[-1]

    yield opened
    for page in pages:
        page.playback.pause()
