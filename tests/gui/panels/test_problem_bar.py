"""The problems list is narrowed, fixed in one step, and accepted until a day."""

from copy import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QDialogButtonBox

from designer.analysis.finding import Severity
from designer.app.dialogs.recovering.change_list import changes_in
from designer.app.dialogs.waiver import WaiverDialog
from designer.app.document.document_controller import CheckResult
from designer.app.panels.findings.problem_bar import ProblemBar
from designer.app.panels.findings.problem_groups import ProblemGrouping
from designer.editing.fixes import fix_for
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.switched import switched, team_on_one_switch

pytestmark = pytest.mark.slow


def _choose(window, rule: str) -> None:
    row = [finding.rule for finding in window.each.problems.findings].index(rule)
    window.each.problems.table.selectRow(row)


def _fixable(window, workspace) -> str:
    controller = workspace.controller
    return next(
        finding.rule
        for finding in window.each.problems.findings
        if fix_for(controller.project, controller.design_id, finding.rule, finding.subjects) is not None
    )


def test_typing_and_switches_narrow_the_list(window) -> None:
    everything = window.each.problems.findings
    rule = everything[0].rule

    window.each.problems.bar.filter.setText(rule.lower())
    assert {finding.rule for finding in window.each.problems.findings} == {rule}
    window.each.problems.bar.filter.clear()
    for severity in Severity:
        window.each.problems.bar.severities[severity].setChecked(False)
    assert window.each.problems.findings == ()

    window.each.problems.bar.severities[Severity.INFO].setChecked(True)
    assert {finding.severity for finding in window.each.problems.findings} <= {Severity.INFO}


def test_a_fix_is_made_at_once_and_is_one_step(window, workspace) -> None:
    before = workspace.controller.project
    rule = _fixable(window, workspace)
    _choose(window, rule)

    window.actions_set.trigger("tools.fix")

    assert workspace.controller.project != before
    workspace.controller.undo()
    assert workspace.controller.project is before


def test_a_finding_is_accepted_with_reason_owner_and_last_day(window, workspace) -> None:
    finding = window.each.problems.findings[0]
    _choose(window, finding.rule)
    QTest.mouseClick(window.each.problems.bar.accept, Qt.MouseButton.LeftButton)
    dialog = window.findChild(WaiverDialog)
    ok = dialog.buttons.button(QDialogButtonBox.StandardButton.Ok)
    dialog.reason.setPlainText("Agreed with the customer")
    dialog.owner.setText("Jana")
    dialog.expires.setText("2027-13-01")
    assert not ok.isEnabled()

    dialog.expires.setText("2027-12-31")
    QTest.mouseClick(ok, Qt.MouseButton.LeftButton)

    waiver = workspace.controller.design.waivers[0]
    assert (waiver.rule, waiver.reason, waiver.owner, waiver.expires) == (
        finding.rule,
        "Agreed with the customer",
        "Jana",
        "2027-12-31",
    )


def _order_by(window, grouping: ProblemGrouping) -> None:
    order = window.each.problems.bar.order
    order.setCurrentIndex(order.findData(grouping.value))


def _headings(window) -> list[str]:
    table = window.each.problems.table
    return [table.item(row, 0).text() for row in range(table.rowCount()) if table.columnSpan(row, 0) > 1]


def test_problems_stand_under_their_sites_and_the_choice_is_kept(window, workspace) -> None:
    found = window.each.problems.findings
    _order_by(window, ProblemGrouping.SITE)

    names = [site.name for site in workspace.controller.design.sites]
    headings = _headings(window)
    assert [name for name in names if any(name in heading for heading in headings)]
    assert sorted(finding.rule for finding in window.each.problems.findings) == sorted(one.rule for one in found)
    assert ProblemBar(workspace.context).grouping is ProblemGrouping.SITE


def test_the_keys_pass_over_headings(window) -> None:
    _order_by(window, ProblemGrouping.RULE)
    seen = []
    for _ in window.each.problems.findings:
        window.actions_set.trigger("tools.next_problem")
        seen.append(window.each.problems.chosen)

    assert tuple(seen) == window.each.problems.findings
    window.actions_set.trigger("tools.previous_problem")
    assert window.each.problems.chosen == seen[-2]


def test_a_problem_of_another_variant_leads_there(window, workspace, qtbot) -> None:
    window.panels.show_panel("bottom", "problems")
    controller = workspace.controller
    first = controller.design_id
    window.actions_set.trigger("variant.duplicate")
    other = controller.design_id
    _order_by(window, ProblemGrouping.VARIANT)
    panel = window.each.problems
    qtbot.waitUntil(lambda: len(_headings(window)) == 2)

    panel.table.selectRow(1)
    qtbot.waitUntil(lambda: controller.design_id == first)

    assert other != first
    assert controller.selection == panel.findings[0].subjects
    assert panel.chosen == panel.findings[0]


def test_of_many_objects_the_first_are_named_and_all_are_found(open_window) -> None:
    design = build(Blueprint(2, 1, vms=40))
    window = open_window(Project(designs=(design,)))
    panel, finding = window.each.problems, window._controller.judgement.findings[0]

    window._controller.set_judgement(
        CheckResult(design.id, (replace(finding, subjects=tuple(vm.id for vm in design.vms)),))
    )
    panel.bar.filter.setText("vm-40")

    assert panel.table.item(0, 1).text().endswith("VM-03, 37 more")


def test_the_list_catches_up_when_it_comes_to_the_front(open_window) -> None:
    window = open_window(Project(designs=(build(Blueprint(2, 1)),)))
    controller, panel = window._controller, window.each.problems
    window.panels.show_panel("bottom", "notes")
    last = controller.judgement.findings[-1:]

    controller.set_judgement(CheckResult(controller.design_id, last))
    assert panel.findings != last, "it rests"
    window.actions_set.trigger("tools.next_problem")

    assert (panel.findings, panel.chosen) == (last, last[0])


def test_a_moved_cable_is_listed_with_its_port() -> None:
    design = switched()

    lines = changes_in(team_on_one_switch(design, "p1"), design)

    assert list(map(str, lines)) == ["P1 (NIC2): Switch P-A → Switch P-B"]
