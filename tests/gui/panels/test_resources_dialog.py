"""The dependency editor, driven by mouse and keyboard; every edit can be undone."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QContextMenuEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu, QPushButton

from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.properties.resources_dialog import ResourcesDialog
from designer.drawing.dependencies.figure import DependencyItem
from designer.drawing.graphics.marks import texts_of
from designer.editing.commands.resources import AddResource
from designer.model.workload import FurtherKind
from tests.support.scripts import moves, ran
from tests.support.widgets import exposed
from tests.support.windows import activated

pytestmark = [pytest.mark.every_case, pytest.mark.qt_log_ignore("This plugin does not support", extend=True)]

GROUP = "group-01"
A, B, NAME = "resource-1", "resource-2", "resource-3"
LEFT, Key = Qt.MouseButton.LeftButton, Qt.Key


@pytest.fixture
def dialog(controller, context, qtbot) -> ResourcesDialog:
    for kind, name in (("ip-address", "IP 1"), ("ip-address", "IP 2"), ("network-name", "Name")):
        controller.run(AddResource(controller.design_id, GROUP, FurtherKind(kind), name))
    return activated(qtbot, ResourcesDialog(controller, context, GROUP))


def group_of(controller):
    return controller.design.find(GROUP)


def box(resource: str) -> DependencyItem:
    return DependencyItem("box", resource)


def click(dialog, part: DependencyItem) -> None:
    QTest.mouseClick(dialog.canvas, LEFT, pos=dialog.canvas.point_of(part))


def drag(dialog, source: DependencyItem, target: DependencyItem, *, cancel: bool = False) -> None:
    canvas = dialog.canvas
    end = canvas.point_of(target)
    QTest.mousePress(canvas, LEFT, pos=canvas.point_of(source))
    QTest.mouseMove(canvas, end)
    canvas.repaint()
    if cancel:
        QTest.keyClick(canvas, Key.Key_Escape)
    QTest.mouseRelease(canvas, LEFT, pos=end)


def press(dialog, key: Qt.Key, modifier=Qt.KeyboardModifier.NoModifier) -> None:
    QTest.keyClick(dialog.focusWidget(), key, modifier)


def choose(*titles: str) -> None:
    """Walk through the open menu and its submenus by keyboard."""
    for title in titles:
        menu = QApplication.activePopupWidget()
        assert isinstance(menu, QMenu)
        for _ in menu.actions():
            if menu.activeAction() is None or menu.activeAction().text() != title:
                QTest.keyClick(menu, Key.Key_Down)
        assert menu.activeAction().text() == title
        QTest.keyClick(menu, Key.Key_Return)


def test_built_in_dependencies_are_shown(dialog):
    click(dialog, box("disk"))

    assert dialog.expression.text() == "[Cluster Enabler]"
    assert "2. Physical Disk (LUN-01) depends on [Cluster Enabler]." in dialog.canvas.accessibleDescription()
    assert not dialog.remove.isEnabled()


def test_dragging_to_a_box_adds_and_and_dropping_on_a_line_adds_or(dialog):
    drag(dialog, box(NAME), box(A))
    drag(dialog, box(B), DependencyItem("line", NAME, 0, A))
    assert dialog.expression.text() == "[IP 1] or [IP 2]"

    drag(dialog, box(NAME), box("disk"))
    drag(dialog, box("enabler"), DependencyItem("or", NAME, 0))

    assert group_of(dialog.draft).settings[NAME].depends_on == ((A, B, "enabler"), ("disk",))
    assert dialog.expression.text() == "([IP 1] or [IP 2] or [Cluster Enabler]) and [Physical Disk]"
    press(dialog, Key.Key_Z, Qt.KeyboardModifier.ControlModifier)
    assert group_of(dialog.draft).settings[NAME].depends_on == ((A, B), ("disk",))


def test_escape_cancels_a_drag_and_leaves_the_dialog_open(dialog):
    drag(dialog, box(NAME), box(A), cancel=True)

    assert group_of(dialog.draft).settings[NAME].depends_on == ()
    assert dialog.isVisible()


def test_a_cycle_is_refused_with_its_path(dialog):
    drag(dialog, box(NAME), box("configuration"))
    before = dialog.draft.project

    drag(dialog, box("disk"), box(NAME))

    assert dialog.draft.project is before
    assert dialog.wrong.isVisible()
    assert "Physical Disk → Name → Virtual Machine Configuration → Physical Disk" in dialog.wrong.text()


def test_delete_removes_the_selected_line_or_resource_but_nothing_built_in(dialog):
    drag(dialog, box(NAME), box(A))
    for part in (
        DependencyItem("line", NAME, 0, A),
        box(B),
        box("disk"),
        DependencyItem("line", "vm", 0, "configuration"),
    ):
        click(dialog, part)
        press(dialog, Key.Key_Delete)

    assert [(it.id, it.settings.depends_on) for it in group_of(dialog.draft).further_resources] == [(A, ()), (NAME, ())]
    assert "is built in and cannot be removed" in dialog.wrong.text()


def test_the_line_from_the_disk_to_the_enabler_is_the_group_s_setting(dialog):
    click(dialog, DependencyItem("line", "disk", 0, "enabler"))
    press(dialog, Key.Key_Delete)
    assert not group_of(dialog.draft).disk_depends_on_enabler
    assert dialog.expression.text() == "No dependencies"

    drag(dialog, box("disk"), box("enabler"))

    assert group_of(dialog.draft).disk_depends_on_enabler
    assert group_of(dialog.draft).disk_resource.depends_on == ()


def test_arrows_reach_every_resource(dialog):
    seen = set()
    for _ in range(7):
        seen.add(dialog.canvas.selected.resource)
        press(dialog, Key.Key_Right)
    assert seen == {"vm", "configuration", "disk", "enabler", A, B, NAME}
    assert dialog.name.text() == "Cluster Enabler"

    press(dialog, Key.Key_Up)

    assert dialog.name.text() == "Physical Disk"


def test_dependencies_are_edited_by_keyboard(dialog):
    click(dialog, box(NAME))
    press(dialog, Key.Key_A)
    choose("IP 1")
    press(dialog, Key.Key_O)
    choose("[IP 1] or", "IP 2")
    assert group_of(dialog.draft).settings[NAME].depends_on == ((A, B),)

    press(dialog, Key.Key_R)
    choose("IP 1 in [IP 1] or [IP 2]")

    assert group_of(dialog.draft).settings[NAME].depends_on == ((B,),)


def test_a_resource_is_added_named_and_retyped_by_keyboard(dialog):
    press(dialog, Key.Key_Insert)
    choose("File Share")
    QTest.keyClicks(dialog.focusWidget(), "Data or logs")
    press(dialog, Key.Key_Return)
    QTest.keyClick(dialog.kind, Key.Key_Up)

    added = group_of(dialog.draft).further_resources[-1]
    assert (added.name, added.kind) == ("Data or logs", FurtherKind.GENERIC_SCRIPT)
    assert dialog.isVisible()


@pytest.mark.parametrize(("typed", "reason"), [(" ", "Enter a name"), ("IP 2", "already has a resource named")])
def test_an_empty_or_repeated_name_is_refused(dialog, typed, reason):
    click(dialog, box(A))
    press(dialog, Key.Key_F2)
    QTest.keyClicks(dialog.focusWidget(), typed)
    press(dialog, Key.Key_Return)

    assert group_of(dialog.draft).further_resources[0].name == dialog.name.text() == "IP 1"
    assert reason in dialog.wrong.text()


def test_the_context_menu_and_the_buttons_edit_the_selected_resource(dialog):
    click(dialog, box(NAME))
    spot = dialog.canvas.point_of(box(NAME))
    event = QContextMenuEvent(QContextMenuEvent.Reason.Mouse, spot, dialog.canvas.mapToGlobal(spot))
    QApplication.sendEvent(dialog.canvas, event)
    choose("Add dependency (AND)", "IP 2")
    assert group_of(dialog.draft).settings[NAME].depends_on == ((B,),)

    QTest.mouseClick(dialog.remove, LEFT)
    assert NAME not in group_of(dialog.draft).settings
    QTest.mouseClick(dialog.undo, LEFT)
    assert NAME in group_of(dialog.draft).settings


def test_undo_and_redo_stay_within_the_dialog(dialog):
    opened = dialog.draft.project
    assert not dialog.undo.isEnabled()
    drag(dialog, box(A), box(NAME))
    edited = dialog.draft.project

    for _ in range(2):
        QTest.keyClick(dialog.canvas, Key.Key_Z, Qt.KeyboardModifier.ControlModifier)
        assert dialog.draft.project is opened
    QTest.mouseClick(dialog.redo, LEFT)

    assert dialog.draft.project is edited is not opened
    assert not dialog.redo.isEnabled()


def test_redo_does_not_bring_back_what_was_undone_outside(controller, context, qtbot):
    controller.run(AddResource(controller.design_id, GROUP, FurtherKind("ip-address"), "IP"))
    controller.undo()
    dialog = ResourcesDialog(controller, context, GROUP)
    qtbot.addWidget(dialog)

    assert not dialog.redo.isEnabled()


def test_the_engine_follows_the_drawn_order(dialog):
    drag(dialog, box(A), box(NAME))
    drag(dialog, box("configuration"), box(A))
    drawn = {}
    for resource in dialog.canvas.tree.resources:
        number = next(texts_of(dialog.canvas.figure.scene.by_key[box(resource.id).key].marks))[0].text
        drawn[int(number)] = resource.name

    steps = ran(dialog.draft.design, moves()).steps

    def reaching(state: str) -> list[str]:
        return [step.after.split(":")[0] for step in steps if step.after.endswith(f": {state}")]

    up = [
        "Cluster Enabler",
        "Physical Disk",
        "Name",
        "IP 1",
        "Virtual Machine Configuration",
        "Virtual Machine",
        "IP 2",
    ]
    assert drawn == dict(enumerate(up, start=1))
    assert reaching("Online") == up
    assert reaching("Offline") == up[::-1]


def test_the_inspector_of_a_group_leads_there(controller, context, qtbot):
    inspector = exposed(qtbot, Inspector(controller, context), 320, 700)
    controller.select((GROUP,))
    inspector.refresh()

    QTest.mouseClick(inspector.form.findChild(QPushButton, "resourcesOfGroup"), LEFT)

    opened = inspector.form.findChild(ResourcesDialog)
    assert opened.isVisible()
    opened.reject()
