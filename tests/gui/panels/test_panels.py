"""Model tree, problems, rules, votes, capacity and history show what the document says and lead back to it."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QHelpEvent, QTextDocumentFragment
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QToolTip
from pytestqt.qtbot import QtBot

from designer.analysis.figures.site_loss import carried_after_loss, lost_site
from designer.analysis.run import analyse
from designer.app.dialogs.waiver import WaiverDialog
from designer.app.document.document_controller import CheckResult, DocumentController
from designer.app.panels.findings.problems import ProblemsPanel
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.base.texts import msg
from designer.editing.commands.elements import AddElement, RenameElement
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import with_settings
from tests.support.widgets import exposed
from tests.support.windows import activate

pytestmark = pytest.mark.slow

Show = Callable[[Project], MainWindow]
DESIGN = "two-plus-one"


def faulty() -> Design:
    """A 2+1 on CLARiiON that is to be driven by SRDF/CE: rule ST01."""
    return with_settings(build(Blueprint(2, 1)), "enabler", product=EnablerProduct.SRDF_CE)


@pytest.fixture
def window(open_window: Show) -> MainWindow:
    return open_window(Project(designs=(faulty(),)))


def test_the_tree_lists_every_element_and_selects_both_ways(window: MainWindow, workspace: Workspace) -> None:
    controller = workspace.controller
    assert {key for key in window.each.tree._items if not key.startswith("section:")} == set(controller.design.by_id)

    window.each.tree.tree.clearSelection()
    window.each.tree._items["vm-02"].setSelected(True)
    assert controller.selection == ("vm-02",)

    controller.select(("array-s",))
    assert window.each.tree._items["array-s"].isSelected()


def test_the_tree_says_in_one_sentence_what_an_element_is(window: MainWindow) -> None:
    said = window.each.tree._items["array-p"].data(0, Qt.ItemDataRole.AccessibleTextRole)

    assert said.startswith("Array P, array, Primary site, CLARiiON CX4-240, 6 LUNs, 600\u00a0GiB in use, ")
    assert "problem" in said


@pytest.mark.qt_log_ignore("does not support raise")
def test_a_tooltip_says_what_a_row_is(window: MainWindow, workspace: Workspace) -> None:
    window.actions_set.trigger("window.left")
    workspace.controller.run(RenameElement(DESIGN, "p1", "<b>"))
    tree, row = window.each.tree.tree, window.each.tree._items["p1"]
    spot = tree.visualItemRect(row).center()

    QApplication.sendEvent(tree.viewport(), QHelpEvent(QEvent.Type.ToolTip, spot, tree.viewport().mapToGlobal(spot)))

    shown = QTextDocumentFragment.fromHtml(QToolTip.text()).toPlainText()
    QToolTip.hideText()
    assert shown.startswith("<b>\nserver · Primary site\n")
    assert "2×6 cores · 3 VMs" in shown


def test_enter_in_the_tree_leads_to_the_inspector(window: MainWindow, qtbot: QtBot) -> None:
    activate(qtbot, window)
    window.actions_set.trigger("window.left")
    window.each.tree.tree.setCurrentItem(window.each.tree._items["s1"])

    QTest.keyClick(window.each.tree.tree, Qt.Key.Key_Return)

    assert window.focusWidget() is window.each.inspector.row("name").editor
    assert window.focusWidget().text() == "S1"


@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_a_design_is_edited_from_the_tree_alone(window: MainWindow, workspace: Workspace) -> None:
    tree, controller = window.each.tree, workspace.controller
    window.actions_set.trigger("window.left")
    tree.tree.setCurrentItem(tree._items["site-s"])

    QTest.keyClick(tree.tree, Qt.Key.Key_Insert)
    QTest.keyClick(QApplication.activePopupWidget(), Qt.Key.Key_S)
    assert controller.selection == ("s2",)
    assert tree.tree.currentItem() is tree._items["s2"]

    QTest.keyClick(tree.tree, Qt.Key.Key_F2)
    QTest.keyClicks(QApplication.focusWidget(), "HV-B2")
    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Return)
    assert (tree.tree.hasFocus(), tree.tree.currentItem().text(0)) == (True, "HV-B2")

    QTest.keyClick(tree.tree, Qt.Key.Key_Delete)
    assert [node.id for node in controller.design.nodes] == ["p1", "p2", "s1"]
    assert tree.tree.currentItem() is tree._items["array-s"], "the next one at the site"
    assert controller.selection == ()


def test_a_finding_is_accepted_with_a_reason_and_taken_back(window: MainWindow, workspace: Workspace) -> None:
    window.panels.show_panel("bottom", "problems")
    finding = next(finding for finding in window.each.problems.findings if finding.rule == "ST01")
    window.problem_verbs.ask_waiver(finding)
    dialog = window.findChild(WaiverDialog)
    ok = dialog.buttons.buttons()[0]
    assert not ok.isEnabled()

    dialog.reason.setPlainText("The vendor confirmed it in writing.")
    dialog.owner.setText("A. Architect")
    dialog.accept()
    workspace.checks.check_now()

    assert workspace.controller.design.waivers[0].owner == "A. Architect"
    waived = next(finding for finding in window.each.problems.findings if finding.rule == "ST01")
    assert waived.waived
    window.each.problems.unwaive_asked.emit(waived)
    assert workspace.controller.design.waivers == ()


def test_the_counter_counts_what_is_not_accepted(window: MainWindow) -> None:
    errors = sum(finding.severity == "error" for finding in window.each.problems.findings)

    assert errors
    assert window.status.problems.text().startswith(f"{errors} error")


def test_in_a_window_of_1280_pixels_the_canvas_has_three_fifths_and_the_inspector_cuts_nothing(
    window: MainWindow, workspace: Workspace, qapp: QApplication
) -> None:
    qapp.processEvents()
    assert window.width() == 1280
    assert window.canvas.width() >= 1280 * 3 // 5

    for one in ("node-p1", "array-p", "vm-01"):
        workspace.controller.select((one,))
        area = window.each.inspector.form
        assert area.widget().minimumSizeHint().width() <= area.viewport().width()


def test_the_vote_table_counts_two_plus_one(window: MainWindow) -> None:
    window.panels.show_panel("bottom", "votes")

    members = [[cell.text for cell in row.cells] for row in window.each.votes.members.facts.rows]
    assert [row[-1] for row in members] == ["1", "1", "1", "3"]
    losses = {row.key: [cell.text for cell in row.cells] for row in window.each.votes.losses.facts.rows}
    assert losses["site:site-p"][1:3] == ["1", "2"], "one of three votes is left, two are needed"
    assert losses["site:site-s"][1:3] == ["2", "2"]


def test_the_vote_table_shows_the_reason_of_the_chosen_loss_whole(window: MainWindow) -> None:
    """Beside the figures there would be room for a few words of it."""
    window.panels.show_panel("bottom", "votes")
    votes = window.each.votes
    rows = [row.key for row in votes.losses.facts.rows]
    assert votes.why.text().startswith("Primary site: No partition has quorum"), "the loss that stops the cluster"

    votes.losses.selectRow(rows.index("site:site-s"))

    assert votes.why.isVisible()
    assert votes.why.text().startswith("Secondary site: ")


def test_configured_votes_and_those_in_force_are_told_apart(open_window: Show, workspace: Workspace) -> None:
    """From 2012 R2 on an even number of votes leaves one out (S46): of the four of a 2+2 three are in force."""
    window = open_window(Project(designs=(build(Blueprint(2, 2, era=Era.W2012R2)),)))
    window.panels.show_panel("bottom", "votes")
    workspace.controller.select(("s2",))

    members = {row.key: [cell.text for cell in row.cells] for row in window.each.votes.members.facts.rows}
    assert members["s2"][2:] == ["1", "0"]
    assert members[""][2:] == ["4", "3"]
    editors = [window.each.inspector.row(path).editor for path in ("votes", "in_force")]
    assert [editor.text() for editor in editors] == ["1", "0"]


def test_the_capacity_table_adds_up(window: MainWindow) -> None:
    window.panels.show_panel("bottom", "capacity")

    row = {row.key: [cell.text for cell in row.cells] for row in window.each.capacity.table.facts.rows}["p1"]

    assert row[2] == "96\u00a0GiB"
    assert row[3] == "3.2\u00a0GiB", "384 MiB + 96 × 30 MiB = 3,264 MiB"
    assert row[6] == "3"


def test_below_the_memory_stands_what_lines_and_licences_come_to(window: MainWindow, workspace: Workspace) -> None:
    """0.50 local + 0.10 remote cache + 1.00 way + 0.02 line, in ms; three servers, three licences."""
    window.panels.show_panel("bottom", "capacity")
    rows = {row.cells[0].text: row for row in window.each.capacity.sizes.facts.rows}

    assert rows["Write latency over the Replication link"].cells[1].text == "1.62 of 5\u00a0ms"
    assert rows["SRDF/CE"].cells[1].text == "3 server licences"
    assert all(row.cells[2].text for row in rows.values()), "no figure without its reason"
    table = window.each.capacity.sizes
    table.clicked.emit(table.facts.index(0, 0))
    assert workspace.controller.selection == ("link-replication",)


def test_after_a_loss_static_memory_that_does_not_fit_waits() -> None:
    design = build(Blueprint(2, 1, vms=4, vm_memory_mib=16_384, secondary_memory_mib=40_960))
    node = design.node("s1")

    shares, waiting = carried_after_loss(design, node, "site-p")

    assert lost_site(design, node) == "site-p"
    assert len(shares) == 2, "40 GiB less the parent's 1.6 GiB hold two VMs of 16 GiB and their overhead"
    assert waiting == ("vm-03", "vm-04")


def test_after_a_loss_the_panel_places_vms_as_the_failure_matrix_does() -> None:
    """Six VMs dealt over two nodes by preferred owners: three each, whichever has more room."""
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))

    carried = [len(carried_after_loss(design, design.node(node_id), "site-p")[0]) for node_id in ("s1", "s2")]

    assert carried == [3, 3]


def test_after_a_loss_dynamic_memory_lets_all_start() -> None:
    design = build(Blueprint(2, 1, vms=4, secondary_memory_mib=40_960))
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=4096, maximum_mib=16_384, demand_mib=9000)
    squeezed = design.evolve(vms=tuple(vm.evolve(memory=memory) for vm in design.vms))

    shares, waiting = carried_after_loss(squeezed, squeezed.node("s1"), "site-p")

    assert (len(shares), waiting) == (4, ())
    assert sum(share.assigned_mib for share in shares) <= squeezed.node("s1").available_mib


def test_a_click_on_the_chosen_problem_shows_it_again(window: MainWindow, workspace: Workspace, qtbot: QtBot) -> None:
    table = window.each.problems.table
    spot = table.visualItemRect(table.item(0, 2)).center()
    qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=spot)
    workspace.controller.select(("vm-02",))

    qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=spot)

    assert workspace.controller.selection == window.each.problems.findings[0].subjects


def test_what_holds_as_long_as_the_file_is_open_covers_nothing(window: MainWindow, workspace: Workspace, qapp) -> None:
    workspace.controller.notify(Notice(msg("Another program has changed it."), NoticeSeverity.WARNING, stands=True))
    qapp.processEvents()

    strip, page = window.strip, window.pages
    assert strip.isVisible()
    assert not strip.geometry().intersects(page.geometry())

    workspace.controller.notify(Notice(msg("Done."), NoticeSeverity.DONE))
    qapp.processEvents()
    assert window.status.geometry().contains(strip.geometry().center())


def test_a_notice_moves_nothing_on_the_page(window: MainWindow, workspace: Workspace, qapp: QApplication) -> None:
    before = window.canvas.geometry(), window.canvas.view.current_scale

    workspace.controller.notify(Notice(msg("The file could not be read."), NoticeSeverity.ERROR))
    qapp.processEvents()

    assert window.strip.isVisible()
    assert (window.canvas.geometry(), window.canvas.view.current_scale) == before
    assert window.strip.parentWidget().rect().contains(window.strip.geometry())


def test_problems_are_as_high_as_their_texts_also_when_their_window_grows_unseen(
    qtbot: QtBot, controller: DocumentController, context: AppContext
) -> None:
    """As in the tab of a second project, which takes the size of the window when it comes to the front."""
    panel = exposed(qtbot, ProblemsPanel(controller, context), 640, 1500)
    panel.hide()
    controller.set_judgement(CheckResult(controller.design_id, analyse(controller.design)))
    panel.resize(880, 1500)
    with qtbot.waitExposed(panel):
        panel.show()

    rows = range(panel.table.rowCount())
    seen = [panel.table.rowHeight(row) for row in rows]

    panel._fit_rows()
    assert seen == [panel.table.rowHeight(row) for row in rows]
    assert seen


def test_a_long_problem_is_shown_whole(qtbot: QtBot, controller: DocumentController, context: AppContext) -> None:
    panel = exposed(qtbot, ProblemsPanel(controller, context), 640, 400)
    controller.set_judgement(CheckResult(controller.design_id, analyse(controller.design)))
    rows = range(panel.table.rowCount())
    longest = max(rows, key=lambda row: len(panel.table.item(row, 2).text()))

    metrics = panel.table.fontMetrics()
    lines = metrics.horizontalAdvance(panel.table.item(longest, 2).text()) / panel.table.columnWidth(2)
    assert panel.table.rowHeight(longest) > lines * metrics.lineSpacing() > 2 * metrics.lineSpacing()


def test_the_key_to_the_next_variant_never_turns_the_panels(window: MainWindow) -> None:
    window.panels.go_to("left", "model")
    side = window.sides["left"]
    in_front = side.current_name

    QTest.keyClick(QApplication.focusWidget(), Qt.Key.Key_Tab, Qt.KeyboardModifier.ControlModifier)

    assert side.current_name == in_front


@pytest.mark.parametrize(
    ("typed", "day"),
    [
        ("31.12.2127", "2127-12-31"),
        ("1. 3. 2127", "2127-03-01"),
        ("2127-3-1", "2127-03-01"),
        ("1/3/2127", None),
        ("30.2.2127", None),
    ],
)
def test_the_last_day_of_a_waiver_is_taken_as_people_write_it(context, qtbot: QtBot, typed, day) -> None:
    dialog = WaiverDialog(context, analyse(faulty())[0])
    qtbot.addWidget(dialog)
    dialog.reason.setPlainText("Known")

    dialog.expires.setText(typed)

    assert dialog.buttons.buttons()[0].isEnabled() is (day is not None)
    assert day is None or dialog.waiver().expires == day


def test_rows_of_the_tree_are_as_high_after_the_first_edit_as_before(window: MainWindow, workspace: Workspace) -> None:
    tree = window.panels.show_panel("left", "model")
    before = tree.tree.visualItemRect(tree._items["s1"]).height()

    workspace.controller.run(AddElement(DESIGN, ElementKind.VM, inside="p1"))
    tree.tree.doItemsLayout()

    assert tree.tree.visualItemRect(tree._items["s1"]).height() == before


def test_an_array_leads_to_all_its_pairs(window: MainWindow, workspace: Workspace) -> None:
    workspace.controller.select(("array-s",))

    window.each.inspector.form.findChild(QPushButton, "lunsOfArray").click()

    assert workspace.controller.selection == tuple(f"lun-0{number}" for number in range(1, 7))
