"""Insert and Duplicate in the window build what dragging builds."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QCursor
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.geometry import Point
from designer.editing.next_steps import next_steps
from designer.model.site import SiteRole
from tests.support.hand import Hand

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")]

_CTRL = Qt.KeyboardModifier.ControlModifier


@pytest.fixture
def window(blank_window: MainWindow) -> MainWindow:
    return blank_window


def insert(window: MainWindow, *entries: str) -> None:
    """Press Insert, and choose from its menu."""
    for entry in entries:
        QTest.keyClick(window.canvas.view, Qt.Key.Key_Insert)
        menu = QApplication.activePopupWidget()
        menu.setActiveAction(next(item for item in menu.actions() if item.text().replace("&", "").startswith(entry)))
        QTest.keyClick(menu, Qt.Key.Key_Return)


def answer_how_many(window: MainWindow, count: int) -> None:
    assert window.canvas.host.vm_count.isVisible()
    QTest.keyClicks(window.canvas.host.vm_count.field, f"{count}\r")


def ctrl_drag_onto_outline(window: MainWindow) -> None:
    site = window.canvas.picture.symbol_of("site-p").outline.bounds()
    outline = next_steps(window.canvas.design)[0].outline
    end = Point(outline.x + outline.width / 2, outline.y + outline.height / 2)
    Hand(window.canvas).drag(Point(site.x + 60, site.y + 16), end, _CTRL)


def duplicate(window: MainWindow) -> None:
    window.actions_set.trigger("edit.duplicate")


def copy_and_paste(window: MainWindow) -> None:
    window.actions_set.trigger("edit.copy")
    window.actions_set.trigger("edit.paste")


def test_insert_puts_the_witness_at_the_third_site_and_asks_how_many_vms(window: MainWindow) -> None:
    viewport = window.canvas.view.viewport()
    resting = viewport.rect().center() + QPoint(viewport.width() // 4, 0)  # where the second site will be
    QCursor.setPos(viewport.mapToGlobal(resting))
    QTest.mouseMove(viewport, resting)

    insert(window, "Site", "Server", "Server", "Array", "Site", "Server", "Array", "Witness", "Virtual machine")
    answer_how_many(window, 6)

    design = window.canvas.design
    assert design.site(design.witness.site).role is SiteRole.THIRD
    assert [len(design.vms_on(node_id)) for node_id in ("p1", "p2", "s1")] == [3, 3, 0]


@pytest.mark.every_case
@pytest.mark.parametrize("way", [duplicate, copy_and_paste, ctrl_drag_onto_outline])
def test_copying_the_only_site_makes_the_second_in_one_step(
    window: MainWindow, way: Callable[[MainWindow], None]
) -> None:
    insert(window, "Site", "Server", "Server", "Array", "Virtual machine")
    answer_how_many(window, 4)
    before = window.canvas.design
    window.canvas.host.select(("site-p",))

    way(window)

    design = window.canvas.design
    assert [card.name for card in (*design.nodes, *design.arrays)] == ["P1", "P2", "S1", "S2", "Array P", "Array S"]
    assert len(design.vms) == 4
    assert [step.id for step in next_steps(design) if step.is_due] == ["replication", "mediator", "witness"]
    window.actions_set.trigger("edit.undo")
    assert window.canvas.design == before
