"""Compare: every event has its outcome and reason for every variant; the facts can be played and adopted."""

import re

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QApplication, QPushButton, QToolTip, QWidget

from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.modes.compare.compare_page import ComparePage
from designer.app.modes.compare.tabs.failure_panel import FailurePanel
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.wrapped_text import wrap_text
from designer.assessment.outcome_words import impact_of
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.properties import SetVote
from designer.editing.requirements.commands import SetFact
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.evaluation.matrix import events_of, matrix
from tests.support.blueprints import built
from tests.support.compared_cells import cells_of, click_cell, select_cell

pytestmark = pytest.mark.slow


@pytest.fixture
def controller(qapp) -> DocumentController:
    designs = (built(Blueprint(1, 1)), built(Blueprint(2, 2)), built(Blueprint(2, 1)))
    return DocumentController(Project(designs=designs, recommended="one-plus-one"))


def words(page: ComparePage, column: int) -> dict[str, str]:
    """The outcome by event; a merged row lists its events in the title's tooltip."""
    rows = page.failures.table.facts.rows
    return {event: row.cells[column].text for row in rows for event in row.cells[0].hint.split("\n")[1:]}


def overview_row(page: ComparePage, topic: str) -> list[str]:
    row = next(row for row in page.overview.table.facts.rows if row.key == topic)
    return [cell.text.replace("\u00a0", " ") for cell in row.cells]


def click(qtbot, table, row: int, column: int) -> None:
    spot = table.visualRect(table.facts.index(row, column)).center()
    qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=spot)


def test_every_event_of_every_variant_has_its_outcome_in_words(page, controller):
    for column, design in enumerate(controller.project.designs, start=1):
        expected = {row.event: str(impact_of(design, row.verdict).label) for row in matrix(design)}
        assert expected.items() <= words(page, column).items()


def test_the_page_opens_on_the_key_rows_below_their_thumbnails_without_scrolling(page):
    table = page.overview.table

    assert table.isVisible()
    assert ["same site" in text for text in overview_row(page, "node")[1:]] == [False, True, True]
    keys = [row.key for row in table.facts.rows]
    assert keys[:4] == ["targets", "hardware", "cost", "node"]
    assert {"patching", "link", "site", "headroom", "site-then-node", "site-switch"} <= set(keys)
    assert {"downtime", "circuits", "encryption", "cpu"}.isdisjoint(keys)  # on Details, or without a backup
    assert table.verticalScrollBar().maximum() == 0
    assert [design.label for design in table.heads.designs] == ["1+1", "2+2", "2+1"]


def test_a_large_screen_gets_larger_thumbnails_and_type_and_still_no_scrolling(qapp, page):
    table = page.overview.table
    heads, points = table.heads.height(), table.cells.points
    page.resize(1920, 1000)
    qapp.processEvents()

    assert table.heads.height() > 1.4 * heads
    assert table.cells.points > points
    assert table.verticalScrollBar().maximum() == 0


def test_four_tabs_reach_every_panel_by_keyboard(qtbot, page):
    bar = page.tabs.bar
    assert [bar.tabText(tab) for tab in range(bar.count())] == ["Overview", "Failures", "Cost", "Details"]
    seen = [page.tabs.currentIndex()]
    for _ in range(3):
        assert not page.tabs.detail_bar.isVisible()
        qtbot.keyClick(bar, Qt.Key.Key_Right)
        seen.append(page.tabs.currentIndex())
    first, *others = page.tabs.detail_bar.findChildren(QPushButton)
    first.setFocus()
    for _ in others:
        qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Right)
        seen.append(page.tabs.currentIndex())

    assert seen == list(range(page.tabs.count()))


def test_a_panel_of_details_is_built_when_first_shown_and_comes_before_the_card_in_the_tab_order(page):
    assert page.memory.findChildren(QWidget) == []

    page.tabs.setCurrentWidget(page.memory)

    last_chip = page.tabs.detail_bar.findChildren(QPushButton)[-1]
    assert page.memory.panel.isVisible()
    assert last_chip.nextInFocusChain() is page.memory.panel


def test_details_returns_to_the_panel_that_it_showed_last(page):
    page.tabs.setCurrentWidget(page.memory)
    assert page.tabs.bar.currentIndex() == 3
    page.tabs.bar.setCurrentIndex(0)
    page.tabs.bar.setCurrentIndex(3)

    assert page.memory.isVisible()


def test_a_double_click_on_a_thumbnail_opens_its_variant(qtbot, page, controller):
    heads = page.overview.table.heads
    qtbot.mouseDClick(heads.viewport(), Qt.MouseButton.LeftButton, pos=QPoint(heads.sectionPosition(2) + 60, 60))

    assert (controller.mode, controller.design_id) == (Mode.DESIGN, "two-plus-two")


def test_a_cell_that_cannot_be_played_leads_to_its_details(qtbot, page, controller):
    table = page.overview.table
    for topic, panel in {"hardware": page.cost.breakdown, "cost": page.cost.table, "headroom": page.memory}.items():
        page.tabs.bar.setCurrentIndex(0)
        select_cell(table, topic, "2+2")
        qtbot.keyClick(table, Qt.Key.Key_Return)
        assert panel.isVisible(), topic

    page.tabs.bar.setCurrentIndex(0)
    click_cell(table, "targets", "2+1")
    assert (controller.mode, controller.design_id) == (Mode.REQUIREMENTS, "two-plus-one")
    page.overview.details_requested.emit("warnings", "two-plus-two")
    assert (controller.mode, controller.design_id) == (Mode.DESIGN, "two-plus-two")


def test_details_has_the_targets_and_the_results_that_the_overview_leaves_out(page):
    page.tabs.bar.setCurrentIndex(3)
    panel = page.results.panel

    keys = {row.key for row in panel.table.facts.rows}
    assert panel.isVisible()
    assert panel.targets.text().startswith("Targets: ")
    assert {"circuits", "downtime"} <= keys
    assert keys.isdisjoint(row.key for row in page.overview.table.facts.rows)
    assert [cell.text for cell in panel.table.facts.headings[1:]] == ["1+1", "2+2", "2+1"]
    assert all(cell.text.strip(" –") for key in keys for cell in cells_of(panel.table, key))
    assert not any(star.isVisible() for star in panel.table.heads.stars)


@pytest.mark.qt_log_ignore("This plugin does not support", extend=True)
def test_a_cell_that_no_tab_explains_shows_its_reason_in_place(page):
    select_cell(page.overview.table, "site-then-node", "2+2")

    page.overview.details_requested.emit("site-then-node", "two-plus-two")

    assert page.overview.isVisible()
    assert QToolTip.text() == page.overview.table.currentIndex().data(Qt.ItemDataRole.ToolTipRole)
    QToolTip.hideText()


def test_a_failure_has_the_colour_that_the_overview_gives_it(page, controller):
    """An RTO of one second is missed by every restart, although the outcome itself is good."""
    controller.run(SetFact("two-plus-two", "rto", 1))
    page.refresh()
    select_cell(page.failures.table, "node:p1", "2+2")
    index = page.failures.table.currentIndex()

    cell = page.failures.table.facts.rows[index.row()].cells[index.column()]

    assert (cell.text, cell.role, cell.note) == ("VMs restart on site", Role.FAILED, "misses the RTO")
    assert next(row for row in page.overview.table.facts.rows if row.key == "node").cells[2].role is Role.FAILED


def test_the_action_leads_to_the_price_table(open_window):
    window = open_window(Project(designs=(built(Blueprint(2, 1)),)))

    window.actions_set.trigger("variant.enter_prices")
    page = window.pages.compare
    assert window.focusWidget() is page.cost.table


def test_of_five_variants_the_first_in_rank_and_the_starred_one_are_shown_and_another_is_one_click_away(
    page, controller
):
    """Only the last has a witness, and so recovers from a lost site automatically."""
    designs = [built(Blueprint(*nodes, vms=1)) for nodes in ((1, 1), (2, 1), (3, 1), (3, 3))]
    designs.append(built(Blueprint(2, 2, witness=WitnessPlace.THIRD, vms=1)))
    starred, best = designs[3].id, designs[4].id
    controller.adopt(Project(designs=tuple(designs), recommended=starred), None)
    assert page.comparison.recommendation.design == best
    (hidden,) = (design.id for design in designs if design.id not in page.chosen)

    page.variants.choices[hidden].trigger()
    page.refresh()

    assert {best, starred, hidden} <= {design.id for design in page.overview.table.heads.designs}
    assert page.variants.text() == "Variants (4 of 5)"


def test_while_nothing_is_computed_yet_the_page_says_what_it_is_waiting_for(page, controller, monkeypatch):
    tasks, held = page._context.tasks, []
    submit = tasks.submit
    monkeypatch.setattr(tasks, "submit", lambda *job, **options: held.append((job, options)))
    controller.adopt(Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 2)))), None)
    page.tabs.setCurrentWidget(page.failures)
    assert page.waiting.isVisible()
    assert not page.failures.isVisible()

    while held:
        job, options = held.pop()
        submit(*job, **options)
    QApplication.processEvents()

    assert not page.waiting.isVisible()
    assert page.failures.isVisible()


def test_rows_hold_every_event_of_the_contract(page, controller):
    events = {event for design in controller.project.designs for event in events_of(design)}

    assert words(page, 1).keys() == events


def test_the_loss_of_the_primary_site_stops_a_2_plus_1(page):
    assert words(page, 3)["site:site-p"] == "Manual failover"


def test_an_event_that_a_variant_lacks_shows_a_dash(page, controller):
    controller.run(SetVote("two-plus-one", "p2", 0))
    page.refresh()

    assert words(page, 1)["node:p2"] == "–"


def test_choosing_a_cell_shows_its_reason(qtbot, page, controller):
    page.tabs.setCurrentWidget(page.failures)
    click(qtbot, page.failures.table, 0, 1)

    verdict = matrix(controller.project.designs[0])[0].verdict
    assert page._context.text(verdict.reason) in page.failures.why.shown


def test_a_failure_is_played_for_the_variant_of_its_cell(qtbot, page):
    select_cell(page.failures.table, "site:site-p", "2+1")
    with qtbot.waitSignal(page.play_requested) as asked:
        qtbot.mouseClick(page.failures.play, Qt.MouseButton.LeftButton)

    assert asked.args == ["two-plus-one", "site:site-p"]
    with qtbot.waitSignal(page.play_requested) as asked:
        qtbot.keyClick(page.failures.table, Qt.Key.Key_Return)
    assert asked.args == ["two-plus-one", "site:site-p"]
    with qtbot.waitSignal(page.play_requested) as asked:
        page.failures.table.doubleClicked.emit(page.failures.table.currentIndex())
    assert asked.args == ["two-plus-one", "site:site-p"]


def test_the_comparison_keeps_every_criterion_of_the_contract(page):
    keys = {criterion.id for criterion in page.comparison.criteria}

    assert keys >= {
        *("node-loss", "site-loss", "lan-cut", "votes-left-after-site-loss", "memory-after-site-loss"),
        *("not-started-after-site-loss", "blackout-s", "rto-node-s", "rto-site-s", "single-points"),
        *("nodes", "cores", "memory-gib", "licences", "cost", "purchase-cost", "annual-cost"),
    }


def test_the_label_of_a_variant_is_broken_before_it_is_cut(qtbot, context):
    """What sets a variant apart often stands at the end of its label."""
    table = FactTable(context, "labels")
    qtbot.addWidget(table)
    label = "2+1, FSW, no vote for P2"
    table.facts.show((FactCell("Failure"), FactCell(label)), ())

    lines = table.facts.break_headings(table.horizontalHeader().font(), {1: 72.0})

    assert lines == 3
    assert table.facts.headerData(1, Qt.Orientation.Horizontal).split() == label.split()


def test_a_promise_is_typed_once_and_each_variant_says_whether_it_keeps_it(qtbot, page, controller):
    """A planned move pauses a VM for 8.8 s; the loss of a site waits for a person in every variant."""
    controller.run(SetFact("two-plus-one", "blackout", 10_000))
    controller.run(SetFact("two-plus-one", "site-rto", 600))
    page.refresh()

    assert {design.cluster.targets.blackout_ms for design in controller.project.designs} == {10_000}
    assert [cell.is_met for cell in page.comparison.criterion("blackout-s").cells] == [True] * 3
    site = next(row for row in page.overview.table.facts.rows if row.key == "site")
    assert [cell.letter for cell in site.cells[1:4]] == ["×"] * 3


def test_a_variant_can_be_left_out_but_not_all(qtbot, page):
    for design_id in ("one-plus-one", "two-plus-two"):
        page.variants.choices[design_id].trigger()
    page.refresh()

    assert not page.variants.choices["two-plus-one"].isEnabled()
    assert page.variants.text() == "Variants (1 of 3)"
    assert [column.design.id for column in page.comparison.columns] == ["two-plus-one"]


def test_an_edit_makes_the_comparison_new(qtbot, page, controller):
    before = page.comparison
    controller.run(SetVote("two-plus-one", "p2", 0))
    was_stale = page.is_stale
    qtbot.waitUntil(lambda: page.comparison is not before)

    assert was_stale
    assert not page.is_stale


def test_one_variant_alone_has_its_overview(qtbot, controller, context):
    controller.adopt(Project(designs=(built(Blueprint(2, 1)),)), None)
    controller.set_mode(Mode.COMPARE)
    page = ComparePage(controller, context)
    qtbot.addWidget(page)

    _, site = overview_row(page, "site")
    assert site.split() == ["All", "6", "VMs", "stop", "for", "62", "min"]


def test_no_failure_is_cut_as_long_as_its_row_can_grow(page):
    page.tabs.setCurrentWidget(page.failures)
    table = page.failures.table
    room = table.columnWidth(0) - 20
    for place, row in enumerate(table.facts.rows):
        lines = wrap_text(row.cells[0].text, table.font(), room=room, most=3)
        assert " ".join(lines) == row.cells[0].text
        assert table.rowHeight(place) >= len(lines) * table.fontMetrics().height()


def test_a_new_computation_leaves_the_keyboard_in_the_table(page, controller):
    assert page.overview.table.hasFocus()

    controller.run(SetVote("two-plus-one", "p2", 0))
    page.refresh()

    assert page.overview.table.hasFocus()


def test_no_outcome_code_is_shown(page):
    code = re.compile(r"\b([NLXTQOR]u?|Q[XT]u?|M-[XT]u?)\b")
    tables = (page.overview.table, page.failures.table)
    cells = [cell for table in tables for row in table.facts.rows for cell in row.cells]

    assert [cell for cell in cells if code.search(f"{cell.letter} {cell.text} {cell.note} {cell.hint}")] == []


def test_the_chosen_cell_stays_with_its_variant_when_another_is_left_out(qtbot, page):
    select_cell(page.failures.table, "site:site-p", "2+1")

    page.variants.choices["one-plus-one"].trigger()
    page.refresh()

    with qtbot.waitSignal(page.play_requested) as asked:
        qtbot.keyClick(page.failures.table, Qt.Key.Key_Return)
    assert asked.args == ["two-plus-one", "site:site-p"]


def test_a_cell_says_rto_data_and_machines_that_stay_off(page, controller):
    design = controller.project.designs[2]
    rows = {row.event: row for row in matrix(design)}
    for shown in page.failures.table.facts.rows:
        row, cell = rows[shown.key], shown.cells[3]
        lines = cell.hint.split("\n")
        assert lines[-3].startswith("RTO: ")
        assert (lines[-3] == "RTO: until repair") is (row.verdict.rto_us is None)
        assert lines[-2].startswith("Data: ")
        for vm in row.verdict.not_started:
            assert design.name_of(vm) in lines[-1]


def test_the_ways_to_play_stay_readable_beside_a_long_title(qtbot, context):
    narrow = QWidget()
    qtbot.addWidget(narrow)
    panel = FailurePanel(context)
    panel.setParent(narrow)
    panel.why.set_text(
        msg("{event} in {label}", event="server P1 and server S1 together", label="Offer"), msg("Why"), ()
    )
    panel.setGeometry(0, 0, 370, 480)
    narrow.show()

    for button in (panel.play_all, panel.play):
        assert button.width() >= button.sizeHint().width()


def test_beside_a_single_variant_the_page_offers_to_add_more(qtbot, open_window, workspace):
    window = open_window(Project(designs=(built(Blueprint(2, 1)),)))
    workspace.controller.set_mode(Mode.COMPARE)
    offered = {widget.text(): widget for widget in window.pages.compare.findChildren(QPushButton) if widget.isVisible()}

    qtbot.mouseClick(offered["Add variants…"], Qt.MouseButton.LeftButton)
    dialog = window.findChild(AddVariantsDialog)
    dialog.counts.line.setText("2+2")
    dialog.accept()

    assert len(workspace.controller.project.designs) == 2
    qtbot.waitUntil(lambda: not window.pages.compare.is_stale, timeout=20_000)
    assert len(window.pages.compare.comparison.columns) == 2


def test_a_note_without_room_beside_its_outcome_goes_below_it_in_full(qtbot, context):
    cell = FactCell("Race for the witness", wraps=True, note="at worst: Manual failover")
    table = FactTable(context, "outcomes")
    qtbot.addWidget(table)
    table.facts.show([FactCell("2+2")], [FactRow((cell,))])

    table.fit_heights({0: 600})
    one_line = table.rowHeight(0)
    table.fit_heights({0: 220})

    assert table.painter.note_lines_in(cell, 220) == ("at worst: Manual failover",)
    assert table.rowHeight(0) > one_line
