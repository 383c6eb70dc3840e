"""The palette's network equipment, and the tools of the network view."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractScrollArea, QMenu, QPushButton, QScrollBar

from designer.base.texts import msg
from designer.editing.commands.elements import RemoveElements, RenameElement
from designer.model.era import Era
from designer.model.project import Project
from designer.model.surroundings import BoxIcon
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.blueprint import Blueprint
from designer.planning.network.cables import cables_of
from tests.support.blueprints import built
from tests.support.builders import project_of, two_plus_one
from tests.support.first_drawing import drag, drop, on
from tests.support.surroundings import annotated

pytestmark = pytest.mark.slow
_LEFT = Qt.MouseButton.LeftButton
_A, _B, _C = "switch-p-a", "switch-p-b", "switch-p-c"


@pytest.fixture
def window(open_window):
    return open_window(project_of(built(Blueprint(1, 1, vms=2, era=Era.W2025, network=NetworkLayout.CONVERGED))))


@pytest.fixture
def network(window):
    window.actions_set.trigger("view.network")
    return window


def row_of(window):
    switches = window.canvas.design.switches_in("site-p")
    return sorted((switch.id for switch in switches), key=lambda key: on(window, key).x())


def connect(window, start, end):
    window.rail.buttons["link"].click()
    drag(window, start, end)


@pytest.mark.parametrize("view", [View.OVERVIEW, View.NETWORK])
def test_each_box_comes_with_its_icon_and_name_in_one_step(window, view):
    window.canvas.show_view(view)
    before = window.canvas.design
    expected = {"Firewall": BoxIcon.FIREWALL, "Router": BoxIcon.ROUTER, "WAN": BoxIcon.CLOUD, "Users": BoxIcon.USERS}
    for name, icon in expected.items():
        drop(window, name.lower(), QPoint(300, window.canvas.view.height() - 60))
        (box,) = window.canvas.design.boxes
        assert (box.name, box.icon, box.view) == (name, icon, view)
        window.actions_set.trigger("edit.undo")
        assert window.canvas.design == before


@pytest.mark.qt_log_ignore("does not support")
def test_the_first_switch_offers_the_layouts(open_window):
    window = open_window(Project(designs=(built(Blueprint(1, 1)),)))

    window.rail.buttons["switch"].click()
    menu = window.findChild(QMenu, "network-layouts")
    assert not window.canvas.design.switches
    menu.actions()[-1].trigger()
    menu.close()

    assert window.canvas.design.network_layout is NetworkLayout.SEPARATE_ALL
    assert row_of(window) == [_A, _B]


def test_a_switch_dropped_in_the_overview_is_shown_and_announced(window, workspace):
    drop(window, "switch", on(window, "s1"))

    assert window.canvas.host.selection == ("switch-s-c",)
    assert window.canvas.picture.symbol_of("switch-s-c") is not None
    said = workspace.context.text(window.strip.notice.message)
    assert "Switch S-C" in said
    assert "Network" in said


def test_a_switch_is_added_and_duplicated_in_the_network_view(network):
    network.rail.buttons["switch"].click()
    QTest.mouseClick(network.canvas.view.viewport(), _LEFT, pos=on(network, "p1"))
    network.actions_set.trigger("edit.duplicate")

    assert network.canvas.shown_view is View.NETWORK
    assert row_of(network) == [_A, _B, _C, *network.canvas.host.selection]


def test_a_dragged_switch_keeps_its_cables_and_its_new_place(network, workspace):
    cables = cables_of(network.canvas.design)

    drag(network, on(network, _A), on(network, _B))
    assert row_of(network) == [_B, _A]
    assert cables_of(network.canvas.design) == cables

    drop(network, "node", on(network, "p1"))
    drop(network, "switch", on(network, "p1"))
    assert row_of(network) == [_B, _A, _C]
    project = workspace.controller.project
    assert Project.model_validate_json(project.model_dump_json()) == project
    network.canvas.commit(RemoveElements(network.canvas.design.id, (_B,)))
    assert row_of(network) == [_A, _C]


def test_the_connector_cables_a_new_port_and_moves_the_cable_of_an_old_one(network):
    drop(network, "switch", on(network, "p1"))

    connect(network, on(network, _C), on(network, "p1"))
    assert [port.switch for port in network.canvas.design.node("p1").ports] == [_A, _B, _C]

    tab = next(spot for spot in network.canvas.picture.by_key["p1"].spots if spot.path == "ports.0.switch")
    connect(network, network.canvas.view.mapFromScene(*tab.rect.centre), on(network, _C))
    assert [port.switch for port in network.canvas.design.node("p1").ports] == [_C, _B, _C]

    before = network.canvas.design
    connect(network, on(network, _C), on(network, "s1"))
    assert network.canvas.design is before


def test_the_connector_joins_switches_by_a_route_or_a_peer_link(network):
    canvas = network.canvas
    drop(network, "switch", on(network, "p1"))

    connect(network, on(network, "switch-s-b"), on(network, _C))
    assert set(canvas.design.by_id[canvas.host.selection[0]].switches) == {_C, "switch-s-b"}

    connect(network, on(network, _C), on(network, _B))
    assert canvas.design.switch(_B).peer == _A

    drop(network, "switch", on(network, "p1"))
    connect(network, on(network, _C), on(network, "switch-p-d"))
    assert canvas.design.switch(_C).peer == "switch-p-d"
    assert (canvas.shown_view, canvas.design.arrows) == (View.NETWORK, ())


@pytest.mark.parametrize("view", [View.NETWORK, View.STORAGE])
def test_no_tool_leaves_the_view_and_a_disabled_one_says_where_it_works(window, view):
    window.canvas.show_view(view)
    window.canvas.host.select(("p1", "s1"))
    for action_id in window.actions_set.ids():
        if action_id.startswith(("insert.", "tool.", "arrange.")) and action_id not in {
            "insert.quick",
            "arrange.into_site",
        }:
            window.actions_set.trigger(action_id)
            assert window.canvas.shown_view is view, action_id

    for button in (window.rail.buttons["vm"], window.findChild(QPushButton, "button:arrange.auto")):
        assert not button.isEnabled()
        assert "Overview" in button.toolTip()
    window.canvas.show_view(View.OVERVIEW)
    assert window.rail.buttons["vm"].isEnabled()


@pytest.mark.parametrize("language", ["en", "cs"])
def test_the_rail_shows_every_name_on_a_laptop(window, workspace, qtbot, language):
    workspace.context.preferences.language = language
    qtbot.waitUntil(lambda: workspace.context.translator.language == language)
    window = workspace.window
    for height in (720, 640):
        window.resize(1366, height)
        QTest.qWait(1)
        for button in window.rail.buttons.values():
            metrics = button.fontMetrics()
            assert window.rail.rect().contains(button.geometry())
            assert metrics.horizontalAdvance(button.text()) + 4 <= button.width(), button.text()
            assert metrics.height() + button.iconSize().height() <= button.height()


def test_no_hint_covers_a_control(open_window):
    window = open_window(project_of(annotated(two_plus_one())))
    canvas, overlays = window.canvas, window.canvas.overlays
    canvas.commit(RemoveElements(canvas.design.id, tuple(vm.id for vm in canvas.design.vms)))
    canvas.host.select(("p1", "p2"))
    outline = window.outlines.buttons["vms"]
    assert outline.isVisible()
    assert overlays.align_bar.isVisible()

    for control in (overlays.align_bar, overlays.zoom_buttons, overlays.view_switch):
        outline.setGeometry(control.geometry())
        outline.raise_()
        assert canvas.view.childAt(control.geometry().center()) is not outline
        overlays.bubble.set_text(str(msg("Drop the cable on a switch of the server's site.")), control.pos())
        assert not overlays.bubble.geometry().intersects(control.geometry())


def test_the_right_panel_has_one_scroll_bar(open_window, qtbot):
    window = open_window(project_of(annotated(two_plus_one())))
    window.resize(1366, 640)
    canvas, panel = window.canvas, window.docks["right"]
    note = canvas.design.notes[0]
    canvas.commit(RenameElement(canvas.design.id, note.id, "A line\n" * 40))
    canvas.commit(RemoveElements(canvas.design.id, tuple(link.id for link in canvas.design.san_links)))

    def scroll_bars():
        return [bar for bar in panel.findChildren(QScrollBar) if bar.isVisible()]

    canvas.host.select(("p1",))
    qtbot.waitUntil(lambda: bool(window.each.guide.findings.listed))
    assert [area for area in panel.findChildren(QAbstractScrollArea) if area.isVisible()] == [
        window.each.inspector.form
    ]

    canvas.host.select((note.id,))
    qtbot.waitUntil(lambda: scroll_bars() == [window.each.inspector.form.verticalScrollBar()])
    assert window.each.inspector.row("text").editor.verticalScrollBar().maximum() == 0
