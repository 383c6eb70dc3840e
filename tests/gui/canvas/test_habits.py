"""The habits of other drawing programs: letters are tools, Enter renames, Shift and Ctrl add, a site has Add."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from designer.app.commands.mnemonics import read
from designer.app.window.main_window import MainWindow
from designer.drawing.clicked_part import name_rect
from designer.editing.commands.elements import RemoveElements
from designer.model.project import Project
from designer.model.workload import VirtualMachine
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support", "grabbing the keyboard")]
LEFT, NO = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
views = pytest.mark.parametrize("view", ["overview", "network", "storage"])
modifiers = pytest.mark.parametrize("held", [Qt.KeyboardModifier.ControlModifier, Qt.KeyboardModifier.ShiftModifier])


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    window = open_window(Project(designs=(built(Blueprint(1, 1, WitnessPlace.THIRD)),)))
    window.canvas.view.setFocus()
    return window


def name_of(window: MainWindow, element_id: str) -> QPoint:
    item = window.canvas.picture.symbol_of(element_id)
    return window.canvas.view.mapFromScene(*name_rect(item, window.canvas.design.name_of(element_id)).centre)


def site_menu(window: MainWindow, site_id: str) -> QMenu:
    QTest.mouseClick(window.canvas.view.viewport(), Qt.MouseButton.RightButton, pos=name_of(window, site_id))
    menu = QApplication.activePopupWidget()
    menu.hide()
    return menu


def entries(menu: QMenu) -> dict:
    return {read(entry.text()): entry for entry in menu.actions()}


@views
@pytest.mark.parametrize("key", [Qt.Key.Key_Return, Qt.Key.Key_F2, None])
def test_enter_f2_and_a_double_click_rename(window: MainWindow, view: str, key: Qt.Key | None) -> None:
    window.actions_set.trigger(f"view.{view}")
    viewport, at = window.canvas.view.viewport(), name_of(window, "p1")
    QTest.mouseClick(viewport, LEFT, pos=at)

    if key is None:
        QTest.mouseDClick(viewport, LEFT, pos=at)
        QTest.mouseRelease(viewport, LEFT, pos=at)
    else:
        QTest.keyClick(window.canvas.view, key)
    assert window.focusWidget().objectName() == "name-editor"
    QTest.keyClicks(window.focusWidget(), "hv1\r")

    assert window.canvas.design.name_of("p1") == "hv1"


@views
@modifiers
def test_a_click_with_shift_or_ctrl_adds(window: MainWindow, view: str, held: Qt.KeyboardModifier) -> None:
    window.actions_set.trigger(f"view.{view}")
    canvas = window.canvas.view
    site = window.canvas.picture.symbol_of("site-s").outline.bounds()
    background = canvas.mapFromScene(site.right - 16, site.bottom - 16)
    outside = canvas.mapFromScene(site.right + 8, site.bottom + 30)

    QTest.mouseClick(canvas.viewport(), LEFT, pos=name_of(window, "p1"))
    for at in (name_of(window, "s1"), background, outside):
        QTest.mouseClick(canvas.viewport(), LEFT, held, at)

    assert window.canvas.host.selection == ("p1", "s1", "site-s")


@views
@modifiers
def test_a_band_with_shift_or_ctrl_adds(window: MainWindow, view: str, held: Qt.KeyboardModifier) -> None:
    window.actions_set.trigger(f"view.{view}")
    canvas = window.canvas.view
    site = window.canvas.picture.symbol_of("site-s").bounds.grown(12)
    start, end = canvas.mapFromScene(site.right, site.bottom), canvas.mapFromScene(site.x, site.y)

    def band(modifier: Qt.KeyboardModifier) -> set[str]:
        window.canvas.host.select(("p1", "s1"))
        QTest.mousePress(canvas.viewport(), LEFT, modifier, start)
        QTest.mouseMove(canvas.viewport(), end)
        QTest.mouseRelease(canvas.viewport(), LEFT, modifier, end)
        return set(window.canvas.host.selection)

    banded = band(NO)
    assert {"site-s", "s1", "p1"} & banded == {"site-s", "s1"}
    assert band(held) == banded | {"p1"}


@pytest.mark.parametrize(
    ("site_id", "removed", "offered", "refused"),
    [
        (
            "site-s",
            ("array-s", "witness"),
            {"Server", "Virtual machine", "Array", "Witness", "Box"},
            {"Site", "Network"},
        ),
        ("site-s", ("s1",), {"Server", "Virtual machine"}, {"Witness"}),
        ("site-p", (), {"Server", "LUN pair", "File server"}, {"Cloud witness"}),
        ("site-w", ("witness",), {"Witness", "Box"}, {"Virtual machine", "LUN pair"}),
    ],
)
def test_all_that_a_site_offers_to_add_goes_into_it(window, site_id, removed, offered, refused) -> None:
    if removed:
        assert window.canvas.commit(RemoveElements(window.canvas.design.id, removed))
    before = window.canvas.design
    titles = set(entries(entries(site_menu(window, site_id))["Add"].menu()))
    assert (titles & offered, titles & refused) == (offered, set())

    for title in titles:
        entries(entries(site_menu(window, site_id))["Add"].menu())[title].trigger()
        design, (new_id,) = window.canvas.design, window.canvas.host.selection
        placed = design.by_id[new_id]
        if isinstance(placed, VirtualMachine):
            placed = design.node(placed.node)
        elif title == "LUN pair":
            placed = design.by_id[placed.r1.array]
        assert (title, new_id in before.by_id, placed.site) == (title, False, site_id)
        window.canvas.view.setFocus()
        window.actions_set.trigger("edit.undo")
        assert window.canvas.design == before


@views
def test_the_menu_of_a_site_pastes_into_it(window: MainWindow, view: str) -> None:
    window.canvas.host.select(("p1",))
    window.actions_set.trigger("edit.copy")
    window.actions_set.trigger(f"view.{view}")

    entries(site_menu(window, "site-s"))["Paste"].trigger()

    assert [node.site for node in window.canvas.design.nodes] == ["site-p", "site-s", "site-s"]
