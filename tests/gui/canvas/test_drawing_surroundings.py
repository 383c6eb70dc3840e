"""Drawing boxes and arrows with the mouse and the keyboard."""

from itertools import combinations

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLabel

from designer.app.canvas.inline_editing import NameEditor
from designer.app.search.command_palette import matching
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import ResizeSite
from designer.editing.commands.properties import SetClusterSetting
from designer.editing.layout import bounds
from designer.model.backup import SOUND_POLICY
from designer.model.colour import CardColour
from designer.model.note import Note
from designer.model.view import View
from tests.support.builders import project_of, two_plus_one
from tests.support.first_drawing import drag, drop, on
from tests.support.pictures import texts_in
from tests.support.surroundings import BACKUP, COPY, USERS, surrounded

pytestmark = pytest.mark.slow

_LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window):
    return open_window(project_of(surrounded(two_plus_one())))


def name_it(window, text):
    editor = window.findChild(NameEditor)
    QTest.keyClicks(editor, text)
    QTest.keyClick(editor, Qt.Key.Key_Return)


@pytest.mark.parametrize(("view", "site"), [(View.OVERVIEW, "site-s"), (View.NETWORK, None), (View.STORAGE, None)])
def test_a_dropped_box_is_named_and_stays_in_its_view(window, view, site):
    window.canvas.show_view(view)
    drop(window, "box", on(window, "site-s"))
    name_it(window, "Tape")
    box = window.canvas.design.boxes[-1]
    assert (box.name, box.site, box.view, window.canvas.shown_view) == ("Tape", site, view, view)


def test_the_connector_draws_an_arrow_by_keyboard(window):
    window.actions_set.trigger("tool.link")
    window.canvas.host.select((COPY.id,))
    for key in (Qt.Key.Key_Return, Qt.Key.Key_Left, Qt.Key.Key_Return):
        QTest.keyClick(window.canvas.view, key)
    name_it(window, "VPN")
    arrow = window.canvas.design.arrows[-1]
    assert (arrow.a, arrow.name) == (COPY.id, "VPN")


def test_dragging_a_box_sets_its_site(window):
    drag(window, on(window, BACKUP.id), QPoint(40, 90))
    assert window.canvas.design.find(BACKUP.id).site is None
    drag(window, on(window, BACKUP.id), on(window, "site-s"))
    assert window.canvas.design.find(BACKUP.id).site == "site-s"


def test_a_box_lands_at_the_pointer_under_an_editor_that_covers_its_name(window, workspace):
    site = bounds.boxes(window.canvas.design)["site-s"]
    workspace.controller.run(ResizeSite(window.canvas.design.id, "site-s", site.x, site.y, 800, 520))
    frame, view = bounds.boxes(window.canvas.design)["site-s"], window.canvas.view
    drop(window, "box", view.mapFromScene(frame.x + 600, frame.y + 160))
    box, boxes = window.canvas.design.boxes[-1], bounds.boxes(window.canvas.design)
    assert boxes[box.id].holds(frame.x + 600, frame.y + 160)
    assert boxes["site-s"] == frame
    ((_, name),) = texts_in(window.canvas.picture.by_key[box.id])
    editor = window.findChild(NameEditor).geometry()
    assert editor.contains(view.mapFromScene(name.x, name.y))
    assert editor.contains(view.mapFromScene(name.right, name.bottom))


@pytest.mark.parametrize("modifier", [Qt.KeyboardModifier.NoModifier, Qt.KeyboardModifier.ShiftModifier])
def test_the_connector_ends_after_one_use_unless_shift_is_held(window, workspace, modifier):
    design = window.canvas.design
    workspace.controller.run(RemoveElements(design.id, tuple(link.id for link in design.replication_links)))
    before = window.canvas.design
    window.canvas.use_link()
    for end in ("array-p", "array-s"):
        corner = window.canvas.picture.by_key[end].outline.bounds()
        at = window.canvas.view.mapFromScene(corner.x + 12, corner.y + 8)
        QTest.mouseClick(window.canvas.view.viewport(), _LEFT, modifier, at)
    assert window.canvas.design != before
    assert window.canvas.tool_name == ("link" if modifier is Qt.KeyboardModifier.ShiftModifier else "select")


def test_the_list_of_icons_shows_them(window, workspace):
    workspace.controller.select((BACKUP.id,))
    choices = next(box for box in window.findChildren(QComboBox) if box.findData("firewall") >= 0)
    images = [choices.itemIcon(row).pixmap(18).toImage() for row in range(choices.count())]
    assert not any(first == second for first, second in combinations(images, 2))


def test_the_search_finds_the_equipment_in_either_language(open_window, project):
    entries = open_window(project).search.finder.entries()
    wanted = {
        "firewall": "Firewall",
        "backup server": "Backup",
        "users": "Users",
        "router": "Router",
        "uživatelé": "Users",
        "zálohovací": "Backup",
    }
    assert {word: matching(word, entries)[0].text for word in wanted} == wanted


def test_a_box_of_a_missing_site_is_not_selected(open_window):
    host = open_window(project_of(two_plus_one().evolve(boxes=(COPY.evolve(site="gone"),)))).canvas.host
    host.select((COPY.id,))
    assert host.selection == ()


def test_the_inspector_of_a_repository_points_to_the_policy(window, workspace):
    workspace.controller.run(SetClusterSetting(window.canvas.design.id, "requirements.backup", SOUND_POLICY))
    window.canvas.host.select(("repository-copy",))
    QTest.qWait(0)

    assert any("follows the backup policy" in label.text() for label in window.findChildren(QLabel))


def test_a_box_is_resized_by_its_corner_and_by_keyboard(window, workspace):
    view, before = window.canvas.view, window.canvas.design
    window.canvas.host.select((USERS.id,))
    old = bounds.boxes(before)[USERS.id]
    assert view.adornments.corner_of == USERS.id

    drag(window, view.mapFromScene(old.right, old.bottom), view.mapFromScene(old.right - 48, old.bottom + 64))
    dragged = bounds.boxes(window.canvas.design)[USERS.id]
    assert (dragged.x, dragged.y) == (old.x, old.y)
    assert (dragged.right, dragged.bottom) == pytest.approx((old.right - 48, old.bottom + 64), abs=6)

    QTest.keyClick(view, Qt.Key.Key_Down, Qt.KeyboardModifier.AltModifier | Qt.KeyboardModifier.ShiftModifier)
    assert window.canvas.picture.by_key[USERS.id].outline.bounds().height == dragged.height + 8

    workspace.controller.undo()
    workspace.controller.undo()
    assert window.canvas.design == before


def test_boxes_and_a_note_get_a_colour_in_one_step(open_window, workspace, qtbot):
    design = surrounded(two_plus_one()).evolve(notes=(Note(id="note-1", text="Later"),))
    window, chosen = open_window(project_of(design)), (USERS.id, BACKUP.id, "note-1")
    before = window.canvas.design
    window.canvas.host.select(chosen)

    def lists():
        return [box for box in window.each.inspector.findChildren(QComboBox) if box.isVisible()]

    qtbot.waitUntil(lambda: len(lists()) == 1)
    lists()[0].activated.emit(lists()[0].findText("Orange"))

    assert {window.canvas.design.find(key).colour for key in chosen} == {CardColour.ORANGE}
    workspace.controller.undo()
    assert window.canvas.design == before
