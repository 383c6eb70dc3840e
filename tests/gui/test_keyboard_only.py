"""The article's 2+1 from a blank project without touching the mouse; whatever has the keyboard gets the keys."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QLabel, QWidget
from pytestqt.qtbot import QtBot

from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.project import Project
from designer.model.site import SiteRole

pytestmark = pytest.mark.slow

Key, Held = Qt.Key, Qt.KeyboardModifier


@pytest.fixture(autouse=True)
def _forgotten_pointer(qapp) -> None:
    """The pointer lies forgotten over the canvas, as it does on every desk."""
    QCursor.setPos(400, 300)


def press(*keys: Qt.Key, held: Qt.KeyboardModifier = Held.NoModifier) -> None:
    """Press keys; whoever has the keyboard gets them."""
    for key in keys:
        QTest.keyClick(_listener(), key, held)
        QApplication.processEvents()


def write(text: str) -> None:
    QTest.keyClicks(_listener(), text)


def _listener() -> QWidget:
    """Whoever has the keyboard. Without a window system nobody gives it back to the window when a popup has gone."""
    if QApplication.activeWindow() is None:
        next(widget for widget in QApplication.topLevelWidgets() if isinstance(widget, MainWindow)).activateWindow()
        QApplication.processEvents()
    listener = QApplication.activePopupWidget() or QApplication.focusWidget()
    assert listener is not None, "nothing has the keyboard"
    return listener


class Hands:
    """A person who sees the window and has a keyboard only."""

    def __init__(self, window: MainWindow) -> None:
        self._window = window

    @property
    def selected(self) -> str:
        design = self._window.canvas.design
        assert design is not None
        return " ".join(design.name_of(one) for one in self._window.canvas.host.selection)

    def go_to(self, name: str) -> None:
        """Walk with Tab until the element is selected."""
        press(Key.Key_Escape)
        for _ in range(60):
            press(Key.Key_Tab)
            if self.selected == name:
                return
        raise AssertionError(f"Tab does not reach {name}")

    def tab_to(self, field: str) -> None:
        """Walk with Tab until the field of this name has the keyboard."""
        for _ in range(20):
            if _listener().accessibleName() == field:
                return
            press(Key.Key_Tab)
        raise AssertionError(f"Tab does not reach {field}")

    def insert(self, entry: str, name: str) -> None:
        """Choose from the insert menu, and type the name."""
        press(Key.Key_Insert)
        menu = QApplication.activePopupWidget()
        for _ in menu.actions():
            QTest.keyClick(menu, Key.Key_Down)
            if menu.activeAction().text().replace("&", "").startswith(entry):
                break
        QTest.keyClick(menu, Key.Key_Return)
        if entry == "Virtual machine":
            press(Key.Key_Return)  # How many VMs? One.
        press(Key.Key_Return)  # opens the name's editor
        write(name)
        press(Key.Key_Return)
        assert self.selected == name

    def connect(self, first: str, second: str) -> None:
        """Go from target to target until the window names the right one."""
        self.go_to(first)
        press(Key.Key_J, held=Held.ControlModifier | Held.ShiftModifier)
        for _ in range(12):
            if any(f"Connect {first} and {second}?" in widget.text() for widget in self._window.findChildren(QLabel)):
                press(Key.Key_Return)
                return
            press(Key.Key_Tab)
        raise AssertionError(f"{second} is not offered for {first}")


@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_the_articles_two_plus_one_without_a_mouse(
    open_window: Callable[[Project], MainWindow], workspace: Workspace
) -> None:
    window = open_window(Project(title="Before"))
    hands = Hands(window)

    press(Key.Key_N, held=Held.ControlModifier)
    hands.insert("Site", "Praha")
    hands.insert("Site", "Brno")
    for site, names in (("Praha", ("P1", "P2")), ("Brno", ("S1",))):
        hands.go_to(site)
        hands.insert("Array", f"Array {site}")
        for name in names:  # what comes goes beside what is selected
            hands.insert("Server", name)
    hands.connect("Array Praha", "Array Brno")
    hands.connect("Praha", "Brno")  # a third link; two routes came with the site
    for node, numbers in (("P1", "123"), ("P2", "456")):
        hands.go_to(node)
        for number in numbers:
            hands.insert("Virtual machine", f"vm {number}")
    hands.go_to("S1")
    press(Key.Key_F4)
    hands.tab_to("Memory")
    write("64 GiB")
    press(Key.Key_Return)

    design = workspace.controller.design
    assert design is not None
    sites = {site.role: site for site in design.sites}
    primary, secondary = sites[SiteRole.PRIMARY], sites[SiteRole.SECONDARY]
    assert (primary.name, secondary.name) == ("Praha", "Brno")
    assert [(node.name, node.site) for node in design.nodes] == [
        ("P1", primary.id),
        ("P2", primary.id),
        ("S1", secondary.id),
    ]
    assert design.nodes[2].memory_mib == 64 * 1024
    assert (len(design.replication_links), len(design.network_links), len(design.san_links)) == (1, 3, 3 * 2)
    assert [design.name_of(vm.node) for vm in design.vms] == ["P1", "P1", "P1", "P2", "P2", "P2"]
    assert all(vm.luns for vm in design.vms)


def test_everything_that_takes_the_keyboard_has_a_name_for_screen_readers(window: MainWindow) -> None:
    nameless = [
        f"{type(widget).__name__} {widget.objectName()}"
        for widget in window.findChildren(QWidget)
        if widget.isVisible() and widget.focusPolicy() & Qt.FocusPolicy.TabFocus and not _name(widget)
        if widget is not window.canvas.view.viewport()  # its view speaks for it
    ]

    assert nameless == []


def _name(widget: QWidget) -> str:
    text = getattr(widget, "text", None)
    return widget.accessibleName() or (str(text()) if callable(text) else "") or widget.toolTip()


def test_f6_leads_into_each_part_of_the_window_and_back(window) -> None:
    window.panels.show_panel("bottom", "problems")
    window.panels.show_panel("left", "model")
    window.canvas.view.setFocus()
    parts = (window.sides["right"], window.sides["bottom"], window.sides["left"], window.rail, window.canvas)

    for part in parts:
        QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_F6)
        focus = QApplication.focusWidget()
        assert part.isAncestorOf(focus)
        assert focus.focusPolicy() & Qt.FocusPolicy.TabFocus, "a mere holder of others answers to no key"


def test_a_migration_is_simulated_and_played_by_keys_alone(window: MainWindow, qtbot: QtBot) -> None:
    window.actions_set.trigger("mode.simulate")
    rows = window.pages.simulate.column.lines
    assert rows.hasFocus()

    QTest.keyClick(rows, Qt.Key.Key_Space)
    assert window.pages.simulate.playback.is_playing
    QTest.keyClick(rows, Qt.Key.Key_Space)
    assert not window.pages.simulate.playback.is_playing

    QTest.keyClick(rows, Qt.Key.Key_Down)
    assert window.pages.simulate.playback.cue.beat == 1
    QTest.keyClick(rows, Qt.Key.Key_PageDown)
    assert window.pages.simulate.playback.is_at_end
    assert rows.hasFocus()
    window.pages.simulate.playback.pause()
