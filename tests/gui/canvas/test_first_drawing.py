"""A first drawing: drops on outlines, how many VMs, fixes, and what is merely not drawn yet."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from pytestqt.qtbot import QtBot

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetVote
from designer.model.design_platform import Platform
from designer.model.policy import EnablerProduct
from designer.model.project import Project
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import Blueprint, build
from tests.support.first_drawing import drag, drop, enter, on, take
from tests.support.setups import set_up
from tests.support.shipped import sample_project
from tests.support.windows import one_undo_step

pytestmark = pytest.mark.slow

Show = Callable[[Project], MainWindow]
_LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def window(blank_window: MainWindow) -> MainWindow:
    return blank_window


@pytest.mark.parametrize(("entry", "counts"), [("node", (1, 0, 0)), ("array", (0, 1, 0)), ("vm", (1, 0, 1))])
def test_a_drop_on_the_outline_of_the_second_site_makes_it(
    window: MainWindow, workspace: Workspace, entry: str, counts: tuple[int, int, int]
) -> None:
    drop(window, "node", QPoint(200, 400))
    with one_undo_step(workspace.controller):
        drop(window, entry, window.outlines.buttons["sites"].geometry().center())

        design = window.canvas.design
        assert (len(design.nodes_in("site-s")), len(design.arrays_in("site-s")), len(design.vms_on("s1"))) == counts


def test_a_dropped_link_starts_where_it_is_dropped(window: MainWindow, workspace: Workspace) -> None:
    take(window, "sites")
    design = window.canvas.design
    workspace.controller.run(RemoveElements(design.id, tuple(link.id for link in design.network_links)))

    drop(window, "link", on(window, "site-p"))
    assert "other end" in window.canvas.overlays.bubble.text()
    QTest.mouseClick(window.canvas.view.viewport(), _LEFT, pos=on(window, "site-s"))

    assert [{link.a, link.b} for link in window.canvas.design.network_links] == [{"site-p", "site-s"}]


def test_a_refused_drag_is_still_followed_so_that_its_reason_stays_at_the_pointer(window: MainWindow) -> None:
    take(window, "sites", "witness")

    assert enter(window, "site", QPoint(5, 300))
    assert "at most one" in window.canvas.overlays.bubble.text()


@pytest.mark.parametrize(("typed", "count"), [("", 1), ("12", 12)])
def test_a_dropped_vm_asks_how_many_and_is_one_undo_step(
    window: MainWindow, workspace: Workspace, typed: str, count: int
) -> None:
    take(window, "sites", "nodes", "storage", "replication", "mediator")
    before, box = workspace.controller.project, window.canvas.host.vm_count

    drop(window, "vm", on(window, "s1"))
    assert box.isVisible()
    QTest.keyClicks(box.field, typed)
    QTest.keyClick(box.field, Qt.Key.Key_Return)

    assert (len(window.canvas.design.vms_on("s1")), box.isVisible()) == (count, False)
    workspace.controller.undo()
    assert workspace.controller.project is before


@pytest.mark.parametrize(("typed", "counts"), [("", [3, 3, 0]), ("10", [5, 5, 0])])
def test_the_outline_of_the_vms_adds_six_and_asks_how_many_in_one_undo_step(
    window: MainWindow, workspace: Workspace, typed: str, counts: list[int]
) -> None:
    take(window, "sites", "nodes")
    drop(window, "node", on(window, "site-p"))
    take(window, "storage", "replication", "mediator")
    with one_undo_step(workspace.controller):
        take(window, "vms")
        assert window.canvas.host.vm_count.isVisible()
        QTest.keyClicks(window.canvas.host.vm_count.field, f"{typed}\r")

        assert [len(window.canvas.design.vms_on(node_id)) for node_id in ("p1", "p2", "s1")] == counts


def test_the_smaller_site_offers_automatic_failover_and_says_what_it_costs(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    draw_two_plus_one(window)
    workspace.controller.run(SetVote(workspace.controller.design_id, "p2", 1))
    before = workspace.controller.project

    fix(window, qtbot, "s1", "QU04")

    notice = window.strip.notice
    assert str(notice.message) == "Applied: Remove the vote of P2."
    assert "race for the witness" in str(notice.hint)
    window.strip.undo.click()
    assert workspace.controller.project is before


def test_dragging_a_chip_of_a_crowded_node_moves_that_vm_and_sets_it(window: MainWindow) -> None:
    take(window, "sites", "nodes", "storage", "replication", "mediator")
    drop(window, "vm", on(window, "p1"))
    QTest.keyClicks(window.canvas.host.vm_count.field, "12\r")
    second_chip = on(window, window.canvas.design.vms[1].id)
    drag(window, second_chip, on(window, "s1"))

    design = window.canvas.design
    assert design.node("p1").site == "site-p"
    assert [(vm.name, vm.set_values) for vm in design.vms_on("s1")] == [("VM-02", (ValueKind.NODE,))]


def fix(window: MainWindow, qtbot: QtBot, element_id: str, rule: str) -> None:
    window.canvas.host.select((element_id,))
    shown = window.each.guide.findings
    qtbot.waitUntil(lambda: any(card.fix.isVisible() and card.finding.rule == rule for card in shown.cards))
    next(card for card in shown.cards if card.finding.rule == rule).fix.click()


def draw_two_plus_one(window: MainWindow) -> None:
    take(window, "sites", "nodes", "vms", "storage", "replication", "mediator")
    drop(window, "node", on(window, "site-p"))
    take(window, "witness")


def test_the_witness_takes_the_vote_of_the_second_node_in_one_undo_step(
    window: MainWindow, workspace: Workspace
) -> None:
    draw_two_plus_one(window)
    assert [node.name for node in window.canvas.design.nodes if not node.votes] == ["P2"]

    workspace.controller.undo()

    assert window.canvas.design.witness is None
    assert all(node.votes for node in window.canvas.design.nodes)


def test_an_array_offers_the_missing_mediator(window: MainWindow, workspace: Workspace, qtbot: QtBot) -> None:
    draw_two_plus_one(window)
    controller, guide = workspace.controller, window.each.guide
    controller.run(RemoveElements(controller.design_id, (controller.design.mediator.id,)))

    fix(window, qtbot, "array-p", "ST29")

    controller.select(())
    assert controller.design.mediator is not None
    qtbot.waitUntil(lambda: guide.failures.cards[1].outcome.text() == "Automatic failover")


def test_what_is_not_drawn_yet_is_no_error_in_the_window(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    take(window, "sites", "nodes", "vms")
    workspace.checks.check_now()
    qtbot.waitUntil(lambda: not workspace.controller.judgement.is_stale)
    design = window.canvas.design

    assert Severity.ERROR in {finding.severity for finding in analyse(design)}
    assert window.status.problems.text().startswith("4 design steps")  # storage, replication, mediator, witness
    assert not any(item.is_alarming for item in window.canvas.picture.items)
    assert [answer.tone for answer in if_this_fails(design)[:2]] == [None, None]


def test_a_deleted_replication_link_is_an_error_in_the_window(
    window: MainWindow, workspace: Workspace, qtbot: QtBot
) -> None:
    take(window, "sites", "nodes", "vms", "storage", "replication", "mediator")
    design = window.canvas.design

    workspace.controller.run(RemoveElements(design.id, tuple(link.id for link in design.replication_links)))
    workspace.checks.check_now()
    qtbot.waitUntil(lambda: not workspace.controller.judgement.is_stale)

    assert "ST17" in {finding.rule for finding in workspace.controller.judgement.findings if finding.is_open_error}
    assert "error" in window.status.problems.text()
    assert if_this_fails(window.canvas.design)[1].tone == "bad"


def test_the_link_card_is_unrated_with_one_site(window: MainWindow) -> None:
    for entry in ("node", "array", "vm"):
        drop(window, entry, QPoint(200, 400))

    link = if_this_fails(window.canvas.design)[2]

    assert (str(link.text), link.tone) == ("No link yet", None)


@pytest.mark.parametrize(("site_id", "row"), [("site-p", ["p1", "p2", "p3"]), ("site-s", ["s1", "s2", "s3"])])
def test_a_node_for_a_full_site_is_previewed_at_the_end_of_the_row(
    window: MainWindow, site_id: str, row: list[str]
) -> None:
    take(window, "sites", "nodes", "storage", "replication", "mediator")
    drop(window, "node", on(window, site_id))

    enter(window, "node", on(window, site_id))

    cards = [window.canvas.picture.symbol_of(node_id).outline.bounds() for node_id in row]
    assert cards[0].x < cards[1].x < cards[2].x


def test_a_node_dragged_to_the_other_site_stays_where_it_is_dropped(window: MainWindow) -> None:
    take(window, "sites", "nodes")
    drop(window, "node", on(window, "site-p"))
    target = on(window, "site-s") + QPoint(90, 13)

    drag(window, on(window, "p2"), target)

    assert window.canvas.design.node("p2").site == "site-s"
    assert (on(window, "p2") - target).manhattanLength() < 16  # the grid and the guides may shift it a little


def test_the_chip_reports_what_is_configured(open_window: Show, workspace: Workspace) -> None:
    window = open_window(sample_project("article"))
    chip = window.platform

    assert "SRDF/CE" in chip.text()
    set_up(chip, "mirrorview-ce")
    assert workspace.controller.design.cluster.enabler.product is EnablerProduct.MIRRORVIEW_CE


def test_a_change_of_language_offers_to_translate_default_names(
    window: MainWindow, workspace: Workspace, preferences, qtbot: QtBot
) -> None:
    take(window, "sites")

    preferences.language = "cs"
    qtbot.waitUntil(lambda: workspace.window is not window)
    workspace.window.strip.notice.action()

    assert [site.name for site in workspace.controller.design.sites] == ["Primární lokalita", "Sekundární lokalita"]


def test_a_cluster_that_lacks_only_its_witness_keeps_its_warnings(open_window, qtbot) -> None:
    design = build(Blueprint(2, 2, vms=2)).evolve(platform=Platform())
    controller = open_window(Project(designs=(design,)))._controller
    qtbot.waitUntil(lambda: bool(controller.judgement.findings) and not controller.judgement.is_stale)

    shown, reported = (
        {finding.rule for finding in findings if finding.severity is Severity.WARNING}
        for findings in (controller.judgement.findings, analyse(design))
    )

    assert controller.judgement.steps_left == 1
    assert shown == reported != set()


def test_the_outline_of_the_witness_leaves_the_mediator_free(window: MainWindow) -> None:
    drop(window, "site", QPoint(200, 400))
    take(window, "sites", "nodes", "storage", "replication", "mediator")

    canvas = window.canvas
    mediator = canvas.picture.symbol_of(canvas.design.mediator.id).outline.bounds()
    shown = canvas.view.mapFromScene(mediator.x, mediator.y, mediator.width, mediator.height).boundingRect()
    assert window.outlines.buttons["witness"].isVisible()
    assert not window.outlines.buttons["witness"].geometry().intersects(shown)
