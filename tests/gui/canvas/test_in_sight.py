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


def test_the_view_scrolls_to_a_new_node_only_if_it_is_out_of_sight(canvas) -> None:
    canvas.view.fit()
    seen, scale = canvas.view.seen(), canvas.view.current_scale

    canvas.commit_new(AddElement(canvas.design.id, ElementKind.NODE, inside="site-p"))
    assert canvas.view.seen() == seen
    canvas.commit_new(AddElement(canvas.design.id, ElementKind.NODE, x=3000, y=300, inside="site-s"))

    assert canvas.view.seen().contains(canvas.picture.symbol_of("s2").bounds)
    assert canvas.view.current_scale == scale


def test_control_and_tab_is_not_for_the_canvas(canvas) -> None:
    QTest.keyClick(canvas.view, Qt.Key.Key_Tab, Qt.KeyboardModifier.ControlModifier)

    assert canvas.host.selection == ()
