"""A click opens the part that is under the pointer, and a double click edits it."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QToolButton
from pytestqt.qtbot import QtBot

from designer.app.commands.mnemonics import read
from designer.app.panels.tables.table_editor import TableEditor
from designer.app.window.main_window import MainWindow
from designer.assessment.outcome_words import Judgement
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.costs.price_rows import price_rows
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.editing.commands.properties import SetProperty
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import Blueprint, build
from designer.planning.network.cables import CableUse, ethernet_cables
from designer.planning.storage_choice import StorageChoice
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    storage = StorageChoice(product_named("storage-replica"))
    design = build(Blueprint(2, 2, vms=60, era=Era.W2022, storage=storage, network=NetworkLayout.CONVERGED))
    shown = open_window(Project(title="Harbour", designs=(design,)))
    shown.resize(1366, 768)
    QTest.qWait(1)
    return shown


def place_of(window: MainWindow, element_id: str, words: str) -> QPoint:
    """Return the end of the first value on the element that ends with these words; a line may have several."""
    picture = window.canvas.picture
    items = picture.items_of(element_id) or (picture.by_key[element_id],)
    marks = (mark for item in items for mark in item.marks)
    for text, transform in texts_of(marks):
        line = " ".join(text.text.split())
        head, found, _ = f"{line} · ".partition(f"{words} · ")
        if found:
            box = transform.apply_to_rect(text_bounds(text))
            x = box.x + box.width * len(head + words) / len(line)
            return window.canvas.view.mapFromScene(x - (3 if line.endswith(words) else 12), box.centre.y)
    raise LookupError(words)


def click(window: MainWindow, element_id: str, words: str, *, twice: bool = False) -> None:
    viewport, at = window.canvas.view.viewport(), place_of(window, element_id, words)
    QTest.mouseClick(viewport, LEFT, pos=at)
    if twice:
        QTest.mouseDClick(viewport, LEFT, pos=at)
        QTest.mouseRelease(viewport, LEFT, pos=at)
    QApplication.processEvents()


def enter(window: MainWindow, text: str) -> None:
    QTest.keyClicks(window.focusWidget(), text)
    QTest.keyClick(window.focusWidget(), Qt.Key.Key_Return)


@pytest.mark.parametrize(
    ("shown", "typed", "field", "value"),
    [
        ("30", "35", "vlan", 35),
        ("/24*", "10.9.0.0/24", "subnet", "10.9.0.0/24"),
        ("9000", "1500", "mtu", 1500),
        ("Live Migration", "Moves", "name", "Moves"),
    ],
)
def test_a_double_click_edits_the_cell_of_a_network(window, shown, typed, field, value) -> None:
    window.actions_set.trigger("view.network")
    before = next(network for network in window.canvas.design.networks if network.vlan == 30)

    click(window, before.id, shown, twice=True)
    enter(window, typed)

    assert window.canvas.design.network(before.id) == before.evolve(**{field: value})


def test_the_vlan_on_a_node_is_that_of_the_network(window: MainWindow) -> None:
    window.actions_set.trigger("view.network")

    click(window, "p1", "VLAN 30", twice=True)
    enter(window, "35")

    assert 35 in {network.vlan for network in window.canvas.design.networks}
    assert window.canvas.design.name_of("p1") == "P1"


def test_a_double_click_on_a_value_never_renames(window: MainWindow) -> None:
    click(window, "p1", "GiB", twice=True)
    enter(window, "96")
    assert (window.canvas.design.node("p1").memory_mib, window.canvas.design.name_of("p1")) == (96 * 1024, "P1")

    before = window.canvas.design
    click(window, "site-p", "votes", twice=True)
    enter(window, "7")
    assert window.canvas.design is before


def test_a_port_opens_in_its_table_where_ports_are_added_and_removed(window: MainWindow, qtbot: QtBot) -> None:
    window.actions_set.trigger("view.network")

    click(window, "p1", "NIC2")

    qtbot.waitUntil(lambda: window.panels.is_showing("bottom", "tables"))
    tables = window.each.tables
    assert current_cell(tables) == ("p1", "Port 2 switch")
    assert window.canvas.view.hasFocus()

    before = window.canvas.design.node("p1").ports
    tables.ports.add.click()

    *kept, added = window.canvas.design.node("p1").ports
    assert (tuple(kept), added.name, added.teamed, added.switch) == (before, "NIC3", False, before[0].switch)
    assert current_cell(tables) == ("p1", "Port 3 switch")

    tables.ports.menu.aboutToShow.emit()
    assert [action.text() for action in tables.ports.menu.actions()] == ["NIC1", "NIC2", "NIC3"]
    tables.ports.menu.actions()[-1].trigger()
    assert window.canvas.design.node("p1").ports == before


def test_the_virtual_switch_opens_in_the_table_of_adapters(window: MainWindow, qtbot: QtBot) -> None:
    window.actions_set.trigger("view.network")

    click(window, "p1", "(SET)", twice=True)

    qtbot.waitUntil(lambda: window.panels.is_showing("bottom", "tables"))
    assert current_cell(window.each.tables) == ("p1", "Teaming")
    assert window.each.tables.table.hasFocus()


def current_cell(tables: TableEditor) -> tuple[str, str]:
    cell = tables.table.currentIndex()
    return tables.model.elements[cell.row()].id, tables.model.title(cell.column())


def test_delete_removes_a_clicked_port_and_never_its_node(window: MainWindow) -> None:
    window.actions_set.trigger("view.network")
    before = window.canvas.design

    click(window, "p1", "NIC2")
    for _ in range(2):
        window.actions_set.trigger("edit.delete")
        assert [port.name for port in window.canvas.design.node("p1").ports] == ["NIC1"]

    click(window, "p1", "NIC1")
    window.actions_set.trigger("edit.delete")
    assert len(window.canvas.design.node("p1").ports) == 1

    window.actions_set.trigger("edit.undo")
    assert window.canvas.design == before

    click(window, "p1", "P1")
    window.actions_set.trigger("edit.delete")
    assert "p1" not in window.canvas.design.by_id


@pytest.mark.parametrize("view", ["view.storage", "view.overview"])
def test_delete_removes_only_the_clicked_copy_of_a_volume(window: MainWindow, view: str) -> None:
    window.actions_set.trigger(view)
    centre = window.canvas.picture.by_key["lun-03@array-s"].bounds.centre
    QTest.mouseClick(window.canvas.view.viewport(), LEFT, pos=window.canvas.view.mapFromScene(*centre))

    for _ in range(2):
        window.actions_set.trigger("edit.delete")
        assert window.canvas.design.lun("lun-03").arrays == {"array-p"}


def test_the_speed_of_a_switch_is_that_of_its_cables_and_its_model_is_priced(window: MainWindow) -> None:
    window.actions_set.trigger("view.network")
    switch, inspector = window.canvas.design.switches[0], window.each.inspector
    click(window, switch.id, switch.name)

    for path, text in (("speed", "100 Gbit/s"), ("model", "S5248F-ON")):
        inspector.edit_field(path)
        enter(window, text)

    cables = [cable for cable in ethernet_cables(window.canvas.design) if cable.use is CableUse.HOST]
    assert {cable.a.element for cable in cables if cable.rate_mbit == 100_000} == {"p1", "p2"}
    assert {cable.rate_mbit for cable in cables if cable.a.element == "p1"} == {100_000}
    rows = {window._context.text(row.title): row.counts for row in price_rows(window._controller.project)}
    assert [counts for title, counts in rows.items() if "S5248F-ON" in title] == [(1,)]


@pytest.mark.qt_log_ignore("does not support", "grabbing the keyboard")
def test_the_count_of_vms_lists_them_in_design(window: MainWindow, qtbot: QtBot) -> None:
    picture, on_node = window.canvas.picture, window.canvas.design.vms_on("p1")
    ((count, _),) = texts_of(picture.by_key["p1:more"].marks)
    unnamed = [vm for vm in on_node if vm.id not in picture.by_key]

    def choose(place: int) -> list[str]:
        click(window, "p1", count.text)
        menu = QApplication.activePopupWidget()
        entries = [entry for entry in menu.actions() if not entry.isSeparator()]
        texts = [read(entry.text()) for entry in entries]
        QTest.mouseClick(menu, LEFT, pos=menu.actionGeometry(entries[place]).center())
        return texts

    assert choose(1) == [*(vm.name for vm in unnamed), "Edit VMs"]
    assert str(len(unnamed)) in count.text
    qtbot.wait(QApplication.doubleClickInterval() + 50)
    assert (window.canvas.isVisible(), window.canvas.host.selection) == (True, (unnamed[1].id,))

    choose(-1)
    assert window.pages.vm_sheet.isVisible()
    assert set(window.canvas.host.selection) == {vm.id for vm in on_node}


def test_a_view_too_high_for_the_canvas_starts_below_the_buttons(window: MainWindow) -> None:
    window.actions_set.trigger("view.network")
    window.status.problems.click()
    QTest.qWait(1)

    view, whole = window.canvas.view, window.canvas.picture.bounds
    assert view.seen().height < whole.height
    assert view.mapFromScene(whole.x, whole.y).y() >= window.canvas.overlays.view_switch.geometry().bottom()


def test_the_bottom_panel_keeps_the_zoom_and_can_be_closed(window: MainWindow) -> None:
    window.actions_set.trigger("view.storage")
    view, before = window.canvas.view, window.canvas.view.current_scale

    window.status.problems.click()
    QTest.qWait(1)
    assert view.current_scale == before
    *_, fit = window.canvas.overlays.zoom_buttons.findChildren(QToolButton)
    fit.click()
    assert view.seen().height >= window.canvas.picture.bounds.height

    window.panels.close_bottom.click()
    QTest.qWait(1)
    assert not window.docks["bottom"].isVisible()
    assert view.current_scale == pytest.approx(before)


def test_a_new_project_starts_without_the_bottom_panel(window: MainWindow) -> None:
    assert window.tool_bar.title.text() == "Harbour"
    window.status.problems.click()

    window.files.new_blank()

    assert not window.docks["bottom"].isVisible()


@pytest.fixture
def replica(open_window: Callable[[Project], MainWindow]) -> MainWindow:
    shown = open_window(Project(designs=sample_project("stretch-or-replicate").designs[1:2]))
    shown.resize(1366, 768)
    QTest.qWait(1)
    return shown


@pytest.mark.parametrize(
    ("view", "element_id", "words", "path"),
    [
        ("overview", "link-lan", "5 min", "replica.interval_s"),
        ("storage", "link-lan", "5 min", "replica.interval_s"),
        ("overview", "cluster-outline:s1:name", "HVSTANDBY", "replica.standby_name"),
        ("overview", "cluster-outline:p1:name", "HVCLUSTER", "name"),
    ],
)
@pytest.mark.parametrize("twice", [False, True])
def test_a_setting_in_the_picture_opens_its_field(replica, view, element_id, words, path, *, twice) -> None:
    replica.actions_set.trigger(f"view.{view}")

    click(replica, element_id, words, twice=twice)

    assert replica.canvas.host.selection == ()
    assert replica.focusWidget() is replica.each.inspector.row(path).editor
    assert not replica.focusWidget().visibleRegion().isEmpty()


def test_a_fibre_channel_switch_lists_its_ports(replica: MainWindow) -> None:
    replica.actions_set.trigger("view.storage")
    page = replica.each.guide.fabric

    click(replica, "", "FC P-B")

    assert (page.isVisible(), replica.canvas.host.selection) == (True, ())
    assert all(words in page.text() for words in ("FC P-B", "P3 HBA2", "Array P C2.P2", "p3 hbas"))
    assert "HBA1" not in page.text()
    page.linkActivated.emit("p3 hbas")
    assert replica.focusWidget() is replica.each.inspector.row("hbas").editor


@pytest.mark.parametrize(
    ("target", "escapes", "result"),
    [("switch-p-a", False, "switch-p-a"), ("switch-p-a", True, "switch-p-b"), ("switch-s-a", False, "switch-p-b")],
)
def test_a_dragged_port_is_recabled_within_its_site(replica, target, escapes, result) -> None:
    replica.actions_set.trigger("view.network")
    view, before = replica.canvas.view, replica.canvas.design
    nodes, end = ("p1", *replica.canvas.picture.by_key["p1"].members), place_of(replica, target, "ports")

    QTest.mousePress(view.viewport(), LEFT, pos=place_of(replica, "p1", "NIC2"))
    QTest.mouseMove(view.viewport(), end)
    if escapes:
        QTest.keyClick(view, Qt.Key.Key_Escape)
    QTest.mouseRelease(view.viewport(), LEFT, pos=end)

    assert {replica.canvas.design.node(node).ports[1].switch for node in nodes} == {result}
    replica.actions_set.trigger("edit.undo")
    assert replica.canvas.design == before


def test_vms_that_restart_for_one_switch_are_not_rated_good() -> None:
    project = sample_project("stretch-or-replicate")
    design = project.designs[2]
    miscabled = SetProperty(design.id, "p1", "ports.1.switch", "switch-p-a").apply(project).design(design.id)

    assert [if_this_fails(each)[2].tone for each in (design, miscabled)] == [Judgement.GOOD, Judgement.DOUBTFUL]


@pytest.mark.parametrize("action", ["tool.pan", "tool.link", "insert.node"])
def test_escape_leaves_a_tool_from_another_panel(window: MainWindow, action: str) -> None:
    window.actions_set.trigger(action)
    window.panels.go_to("bottom", "problems")

    QTest.keyClick(window.focusWidget(), Qt.Key.Key_Escape)

    assert window.canvas.tool_name == "select"


@pytest.mark.parametrize(
    ("sample", "view", "card", "part", "words"),
    [("s2d-campus", "storage", "pool", "lun-01", "CSV-01"), ("active-active", "overview", "witness", "mediator", "or")],
)
def test_a_selected_card_does_not_cover_its_parts(open_window, sample, view, card, part, *, words) -> None:
    window = open_window(sample_project(sample))
    window.actions_set.trigger(f"view.{view}")
    window.canvas.host.select((card,))

    click(window, part, words)

    assert window.canvas.host.selection == (part,)


@pytest.mark.parametrize("typed", ["zzqqxx", "tidi"])
def test_the_search_field_stands_clear_of_no_matches(window: MainWindow, typed: str) -> None:
    window.search.ask()
    box = window.search.box
    box.field.setText(f"{typed} qqq")
    QTest.qWait(1)

    assert box.field.geometry().bottom() < box._no_matches.y()
