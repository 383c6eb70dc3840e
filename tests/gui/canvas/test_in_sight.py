"""What a person has in sight stays in sight, and selected."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.canvas.design_canvas import DesignCanvas
from designer.editing.commands.elements import AddElement, ElementKind

pytestmark = pytest.mark.slow


@pytest.fixture
def canvas(open_window, project) -> DesignCanvas:
    return open_window(project).canvas


def test_the_view_follows_a_site_that_new_nodes_push_aside(canvas) -> None:
    canvas.view.fit()

    for _ in range(3):
        canvas.commit(AddElement(canvas.design.id, ElementKind.NODE, inside="site-p"))

    assert canvas.picture.symbol_of("site-s").outline.bounds().right <= canvas.view.seen().right


def test_control_and_tab_is_not_for_the_canvas(canvas) -> None:
    QTest.keyClick(canvas.view, Qt.Key.Key_Tab, Qt.KeyboardModifier.ControlModifier)

    assert canvas.host.selection == ()
