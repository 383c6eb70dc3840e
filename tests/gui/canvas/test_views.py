"""The network and storage views on the canvas."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QPushButton
from pytestqt.qtbot import QtBot

from designer.app.files.variant_export import VariantExport
from designer.app.services.notices import Notice
from designer.app.window.main_window import MainWindow
from designer.base.texts import msg
from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.properties import SetProperty
from designer.model.project import Project
from designer.model.view import View
from designer.planning.blueprint import Blueprint, build
from tests.support.first_drawing import drag, drop
from tests.support.pictures import words_of
from tests.support.switched import switched

pytestmark = pytest.mark.slow
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow], qtbot: QtBot) -> MainWindow:
    shown = open_window(Project(title="Views", designs=(build(Blueprint(2, 2, vms=2)),)))
    qtbot.mouseClick(shown.findChild(QPushButton, "view:storage"), LEFT)
    return shown


def centre_of(window: MainWindow, element_id: str) -> QPoint:
    return window.canvas.view.mapFromScene(*window.canvas.picture.symbol_of(element_id).bounds.centre)


def test_a_click_selects_for_all_views_and_nothing_can_be_moved(window: MainWindow, qtbot: QtBot) -> None:
    canvas, before = window.canvas, window.canvas.design
    start = centre_of(window, "p1")

    drag(window, start, start + QPoint(60, 60))
    assert canvas.host.selection == ("p1",)
    qtbot.keyClick(canvas.view, Qt.Key.Key_Right)
    chosen = canvas.host.selection
    window.actions_set.trigger("view.overview")

    assert canvas.design is before
    assert canvas.overlays.adornments.selected == chosen != ("p1",)
    assert "FC P-A" not in words_of(canvas.picture)


def test_an_edit_shows_at_once_and_the_view_stays(window: MainWindow) -> None:
    design = window.canvas.design

    window.canvas.host.commit(SetProperty(design.id, design.luns[0].id, "name", "Payroll"))

    assert words_of(window.canvas.picture).count("Payroll") == 2
    assert window.canvas.shown_view is View.STORAGE


@pytest.mark.parametrize(("entry", "nodes"), [("node", 3), ("note", 2)])
def test_a_dropped_node_joins_the_site_under_it_and_a_note_stays_in_the_view(
    window: MainWindow, entry: str, nodes: int
) -> None:
    drop(window, entry, centre_of(window, "site-s"))

    design = window.canvas.design
    assert window.canvas.shown_view is View.STORAGE
    assert len(design.nodes_in("site-s")) == nodes
    assert [design.view_of(note.id) for note in design.notes] == [View.STORAGE] * (entry == "note")


def test_each_view_keeps_its_zoom_and_zooming_does_not_change_the_layout(window: MainWindow) -> None:
    canvas, layout = window.canvas, window.canvas.picture.by_key["array-s"]
    canvas.view.zoom_to(0.4)

    window.actions_set.trigger("view.network")
    assert canvas.view.view_state is None
    window.actions_set.trigger("view.storage")

    assert canvas.view.current_scale == pytest.approx(0.4)
    assert canvas.picture.by_key["array-s"] == layout


@pytest.mark.parametrize("name", ["view.svg", "view.drawio"])
def test_copy_and_export_take_the_view_that_is_shown(
    window: MainWindow, qtbot: QtBot, tmp_path: Path, name: str
) -> None:
    target = tmp_path / name

    window.actions_set.trigger("edit.copy_picture")
    window.findChild(VariantExport).write(str(target))
    qtbot.waitUntil(target.exists)

    assert b"FC P-A" in QApplication.clipboard().mimeData().data("image/svg+xml").data()
    assert "FC P-A" in target.read_text(encoding="utf-8")


def test_the_copied_image_is_the_exported_diagram_at_any_zoom(window: MainWindow, qtbot: QtBot, tmp_path: Path) -> None:
    target = tmp_path / "overview.svg"
    window.actions_set.trigger("view.overview")
    window.canvas.view.zoom_to(0.3)

    window.actions_set.trigger("edit.copy_picture")
    window.findChild(VariantExport).write(str(target))
    qtbot.waitUntil(target.exists)

    copied = QApplication.clipboard().mimeData().data("image/svg+xml").data()
    assert copied == target.read_bytes()
    assert b">storage path<" in copied


def test_a_narrow_canvas_draws_equal_nodes_once(window: MainWindow, qtbot: QtBot) -> None:
    window.resize(1900, 900)
    qtbot.waitUntil(lambda: "P2" in words_of(window.canvas.picture))

    window.resize(1024, 640)

    qtbot.waitUntil(lambda: "P1, P2" in words_of(window.canvas.picture))


@pytest.fixture
def overview(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    return open_window(Project(title="Calm", designs=(switched("activecluster"),)))


def test_a_click_on_the_lan_shows_its_routes_until_something_else_is_selected(
    overview: MainWindow, qtbot: QtBot
) -> None:
    canvas = overview.canvas
    label = canvas.view.mapFromScene(*canvas.picture.by_key["link-lan:label"].bounds.centre)

    qtbot.mouseClick(canvas.view.viewport(), LEFT, pos=label)
    assert (canvas.host.selection, "link-lan-b" in canvas.picture.by_key) == (("link-lan",), True)

    qtbot.mouseClick(canvas.view.viewport(), LEFT, pos=centre_of(overview, "mediator"))
    assert canvas.host.selection == ("mediator",)
    assert {"link-lan-b", "mediator:array-p"} & canvas.picture.by_key.keys() == {"mediator:array-p"}


def test_the_witness_box_is_dragged_as_a_whole(overview: MainWindow, qtbot: QtBot) -> None:
    canvas, start = overview.canvas, centre_of(overview, "witness") - QPoint(30, 5)
    before = places_of(canvas.design)

    drag(overview, start, start + QPoint(-200, 0))

    after = places_of(canvas.design)
    (shift,) = {after.rect(key).x - before.rect(key).x for key in ("witness", "mediator", canvas.design.witness.site)}
    assert shift < 0


def test_a_view_that_scrolled_to_a_finding_is_fitted_again_when_the_panel_closes(open_window, qtbot: QtBot) -> None:
    window = open_window(Project(designs=(switched(),)))
    view = window.canvas.view
    window.actions_set.trigger("view.network")
    height = view.height()
    window.actions_set.trigger("panel.problems")
    qtbot.waitUntil(lambda: view.height() < height)

    view.reveal(view.seen().moved(0, 200))
    window.panels.toggle("bottom")
    qtbot.waitUntil(lambda: view.height() == height)

    assert view.seen().contains(window.canvas.picture.bounds)


def test_delete_on_an_isl_keeps_the_replication_and_on_its_arrow_ends_it(open_window, qtbot: QtBot) -> None:
    window = open_window(Project(designs=(switched("srdf-metro"),)))
    window.actions_set.trigger("view.storage")
    canvas, before = window.canvas, window.canvas.design

    def delete_at(key_end: str) -> None:
        item = next(item for item in canvas.picture.items if item.key.endswith(key_end))
        beside_label = canvas.view.mapFromScene(item.bounds.x + 20, item.bounds.centre.y)
        qtbot.mouseClick(canvas.view.viewport(), LEFT, pos=beside_label)
        window.actions_set.trigger("edit.delete")

    delete_at("@across-A")
    assert canvas.design is before
    assert "ISL" in str(window.strip.notice.message)

    delete_at(":arrow")
    assert not canvas.design.replication_links
    assert "not replicated" in words_of(canvas.picture)


def test_delete_in_the_context_menu_of_an_isl_keeps_the_replication(open_window) -> None:
    window = open_window(Project(designs=(switched("srdf-metro"),)))
    window.actions_set.trigger("view.storage")
    canvas, before = window.canvas, window.canvas.design
    isl = next(item for item in canvas.picture.items if item.key.endswith("@across-A"))
    canvas.menu_asked.disconnect()

    canvas.view.menu_asked.emit(QPoint(), Point(isl.bounds.x + 20, isl.bounds.centre.y))
    window.actions_set.trigger("edit.delete")

    assert canvas.design is before
    assert "ISL" in str(window.strip.notice.message)


def test_a_notice_goes_when_the_user_changes_the_mode(window: MainWindow, workspace) -> None:
    workspace.controller.notify(Notice(msg("Servers"), is_long=True))

    window.actions_set.trigger("mode.requirements")

    assert window.strip.isHidden()
