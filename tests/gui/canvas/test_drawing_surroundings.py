"""Drawing boxes and arrows with the mouse and the keyboard."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

from designer.app.canvas.inline_editing import NameEditor
from designer.app.search.command_palette import matching
from designer.drawing.views.view import View
from tests.gui.canvas.test_first_drawing import drop, on
from tests.support.builders import project_of, two_plus_one
from tests.support.surroundings import BACKUP, COPY, surrounded

_LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window):
    return open_window(project_of(surrounded(two_plus_one())))


def name_it(window, text):
    editor = window.findChild(NameEditor)
    QTest.keyClicks(editor, text)
    QTest.keyClick(editor, Qt.Key.Key_Return)


def drag(window, start, end):
    viewport = window.canvas.view.viewport()
    QTest.mousePress(viewport, _LEFT, pos=start)
    QTest.mouseMove(viewport, end)
    QTest.mouseRelease(viewport, _LEFT, pos=end)


@pytest.mark.slow
@pytest.mark.parametrize("view", [View.OVERVIEW, View.NETWORK])
def test_a_dropped_box_is_named_in_the_overview(window, view):
    at = on(window, "site-s")
    window.canvas.show_view(view)
    drop(window, "box", at)
    name_it(window, "Tape")
    box = window.canvas.design.boxes[-1]
    assert (box.name, box.site, window.canvas.shown_view) == ("Tape", "site-s", View.OVERVIEW)


@pytest.mark.slow
def test_the_arrow_tool_joins_two_sites_by_keyboard_without_a_link(window):
    links = window.canvas.design.network_links
    QTest.keyClick(window.canvas.view, Qt.Key.Key_R)
    window.canvas.host.select(("site-s",))
    for key in (Qt.Key.Key_Return, Qt.Key.Key_Left, Qt.Key.Key_Return):
        QTest.keyClick(window.canvas.view, key)
    name_it(window, "VPN")
    arrow = window.canvas.design.arrows[-1]
    assert (arrow.a, arrow.b, arrow.name, window.canvas.design.network_links) == ("site-s", "site-p", "VPN", links)


@pytest.mark.slow
def test_dragging_a_box_sets_its_site(window):
    drag(window, on(window, BACKUP.id), QPoint(40, 90))
    assert window.canvas.design.find(BACKUP.id).site is None
    drag(window, on(window, BACKUP.id), on(window, "site-s"))
    assert window.canvas.design.find(BACKUP.id).site == "site-s"


def test_the_search_finds_the_box_by_what_it_shows(open_window, project):
    entries = open_window(project).search.finder.entries()
    for word in ("firewall", "backup server", "users", "router", "uživatelé", "zálohovací"):
        assert matching(word, entries)[0].text == "Box", word


@pytest.mark.slow
def test_a_box_of_a_missing_site_is_not_selected(open_window):
    host = open_window(project_of(two_plus_one().evolve(boxes=(COPY.evolve(site="gone"),)))).canvas.host
    host.select((COPY.id,))
    assert host.selection == ()
