"""The Cluster Enabler wizard in the whole window, driven by mouse and keyboard."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractItemView, QComboBox, QLabel, QLineEdit, QWidget

from designer.analysis.run import analyse
from designer.app.dialogs.enabler_wizard.wizard import EnablerWizard
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.design import Design
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from designer.planning.structure.unconfigured import unconfigured
from tests.support.builders import project_of
from tests.support.scripts import changes, moves, ran, running_on
from tests.support.shipped import sample_project
from tests.support.widgets import click

pytestmark = pytest.mark.slow

Show = Callable[[Project], MainWindow]
LEFT = Qt.MouseButton.LeftButton
DISCOVER, INSTALL, SERVICES, GROUPS, REVIEW = range(1, 6)


def bare(vms: int = 3) -> Design:
    return unconfigured(build(Blueprint(2, 1, vms=vms)))


def shown_wizard(window: MainWindow) -> EnablerWizard:
    (wizard,) = (found for found in window.findChildren(EnablerWizard) if found.isVisible())
    return wizard


def opened(window: MainWindow) -> EnablerWizard:
    assert window.actions_set.trigger("variant.enabler")
    return shown_wizard(window)


def click_row(view: QAbstractItemView, row: int, *, on_box: bool = False) -> None:
    area = view.visualRect(view.model().index(row, 0))
    QTest.mouseClick(view.viewport(), LEFT, pos=QPoint(area.left() + (12 if on_box else 60), area.center().y()))


def advance(wizard: EnablerWizard, to: int) -> None:
    while wizard.steps.currentRow() < to:
        click(wizard.next)


def finish(wizard: EnablerWizard) -> None:
    advance(wizard, REVIEW)
    click(wizard.next)
    assert not wizard.isVisible()


def column(view: QAbstractItemView, place: int) -> list[str]:
    model = view.model()
    return [model.index(row, place).data() for row in range(model.rowCount())]


def obstacle_text(wizard: EnablerWizard) -> str:
    return " ".join(label.text() for label in wizard.obstacles.findChildren(QLabel))


def fix_button(wizard: EnablerWizard, words: str) -> QWidget:
    (button,) = (button for button in wizard.obstacles.buttons if words in button.text().replace("&", ""))
    return button


def test_a_cross_site_migration_completes_only_after_the_wizard(open_window: Show, workspace: Workspace) -> None:
    project, controller = project_of(bare()), workspace.controller
    window = open_window(project)
    assert ran(controller.design, moves()).outcome.value != "completed"

    window.actions_set.trigger("tools.palette")
    QTest.keyClicks(window.search.box.field, "configure cluster enabler")
    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)
    wizard = shown_wizard(window)
    advance(wizard, DISCOVER)
    assert column(wizard.page.nodes, 0) == ["P1", "P2", "S1"]
    assert column(wizard.page.luns, 2) == ["R1"] * 3
    click_row(wizard.page.nodes, 2)
    assert column(wizard.page.luns, 2) == ["R2"] * 3
    advance(wizard, INSTALL)
    assert column(wizard.page.nodes, 4) == ["Will be installed"] * 3
    advance(wizard, REVIEW)
    assert wizard.page.before.tree.find("enabler") is None
    assert wizard.page.after.tree.find("disk").providers == ("enabler",)
    assert controller.project is project
    finish(wizard)

    timeline = ran(controller.design, moves())
    assert timeline.outcome.value == "completed"
    assert running_on(timeline)["vm-01"] == "s1"
    top_down = ["Virtual Machine", "Virtual Machine Configuration", "Physical Disk", "Cluster Enabler"]
    order = [*(f"{name}: Offline" for name in top_down), "S1", *(f"{name}: Online" for name in reversed(top_down))]
    settled = [state for state in changes(timeline, "vm-01") if not state.endswith("Pending")]
    assert settled == ["paused", *order, "running", "S1"]
    window.actions_set.trigger("edit.undo")
    assert controller.project is project
    assert not controller.session.can_undo


def test_the_articles_arrays_stop_discovery_until_the_product_is_switched(
    open_window: Show, workspace: Workspace
) -> None:
    project, controller = sample_project("article"), workspace.controller
    wizard = opened(open_window(project))
    QTest.keyClick(wizard.page.variant, Qt.Key.Key_End)
    advance(wizard, DISCOVER)

    assert not wizard.next.isEnabled()
    for words in ("cannot manage", "with MirrorView/CE", "with SRDF/CE", "S37", "S38"):
        assert words in obstacle_text(wizard)
    click_row(wizard.steps, INSTALL)
    assert wizard.steps.currentRow() == DISCOVER
    click(fix_button(wizard, "V-Max"))
    assert "V-Max" in column(wizard.page.nodes, 2)[0]
    click(fix_button(wizard, "Undo"))
    click(fix_button(wizard, "MirrorView/CE"))
    finish(wizard)

    assert controller.design_id == project.designs[-1].id
    assert controller.design.cluster.enabler.product is EnablerProduct.MIRRORVIEW_CE
    assert all("CX4" in array.model for array in controller.design.arrays)
    assert "ST01" not in {finding.rule for finding in analyse(controller.design)}
    assert controller.project.designs[:-1] == project.designs[:-1]
    controller.undo()
    assert controller.project is project


def test_choices_return_with_their_variant(open_window: Show) -> None:
    project = sample_project("article")
    wizard = opened(open_window(project))
    page = wizard.page
    QTest.keyClick(page.variant, Qt.Key.Key_End)
    QTest.keyClick(page.variant, Qt.Key.Key_Home)
    assert not page.set_aside_note.isVisible()
    QTest.keyClick(page.policy, Qt.Key.Key_End)

    QTest.keyClick(page.variant, Qt.Key.Key_End)
    assert wizard.draft.choices.policy is None
    assert page.set_aside_note.isVisible()
    assert f"Your choices for {project.designs[0].label} are kept" in page.set_aside_note.text()

    QTest.keyClick(page.variant, Qt.Key.Key_Home)
    assert wizard.draft.choices.policy is FailoverPolicy.RESTRICT
    assert not page.set_aside_note.isVisible()


def test_cancel_discards_a_fix(open_window: Show, workspace: Workspace) -> None:
    design = bare()
    project = project_of(design.evolve(san_links=tuple(link for link in design.san_links if link.node != "s1")))
    wizard = opened(open_window(project))
    advance(wizard, DISCOVER)
    assert column(wizard.page.nodes, 3)[2] == "No path"
    click(fix_button(wizard, "Connect S1"))
    assert column(wizard.page.nodes, 4)[2] == "3 seen, 0 writable"

    click(wizard.cancel)

    assert workspace.controller.project is project
    assert not workspace.controller.session.can_undo


def test_a_second_run_changes_only_what_is_new(open_window: Show, workspace: Workspace) -> None:
    window, controller = open_window(project_of(bare())), workspace.controller
    wizard = opened(window)
    advance(wizard, SERVICES)
    click_row(wizard.page.services, 2, on_box=True)
    finish(wizard)
    first = controller.design
    assert [group.cluster_enabler_resource for group in first.groups] == [True, True, False]

    wizard = opened(window)
    advance(wizard, INSTALL)
    assert column(wizard.page.nodes, 4) == ["Already installed"] * 3
    advance(wizard, SERVICES)
    assert column(wizard.page.services, 4) == ["Already configured"] * 2 + ["Will be configured"]
    advance(wizard, REVIEW)
    assert wizard.page.summary.text() == "Configure 1 group"
    finish(wizard)
    assert controller.design.groups[:2] == first.groups[:2]

    wizard = opened(window)
    click_row(wizard.steps, REVIEW)
    assert wizard.page.summary.text().startswith("Nothing changes")
    finish(wizard)
    assert len(controller.session._history.done) == 2


def test_a_setting_applies_to_all_selected_groups(open_window: Show, workspace: Workspace) -> None:
    wizard = opened(open_window(project_of(bare(120))))
    advance(wizard, GROUPS)
    page = wizard.page
    assert page.groups.horizontalHeader().length() <= page.groups.viewport().width()
    click(page.select_all)
    QTest.keyClick(page.policy, Qt.Key.Key_End)
    click_row(page.owners, page.owners.ids.index("p2"), on_box=True)
    finish(wizard)

    groups = workspace.controller.design.groups
    assert len(groups) == 120
    assert {group.policy for group in groups} == {FailoverPolicy.RESTRICT}
    assert not any("p2" in group.preferred_owners for group in groups)


def test_owners_are_reordered_and_a_shared_lun_is_an_obstacle(open_window: Show, workspace: Workspace) -> None:
    design = bare()
    wizard = opened(open_window(project_of(design)))
    advance(wizard, GROUPS)
    page = wizard.page
    click_row(page.owners, 1)
    click(page.up)
    click_row(page.luns, 1, on_box=True)
    assert not wizard.next.isEnabled()
    assert design.lun("lun-02").name in obstacle_text(wizard)
    click_row(page.luns, 1, on_box=True)
    finish(wizard)

    first, second, *others = design.groups[0].preferred_owners
    assert workspace.controller.design.groups[0].preferred_owners == (second, first, *others)
    assert workspace.controller.design.vms == design.vms


def test_a_finding_offers_the_wizard_and_enter_goes_through_it(open_window: Show, workspace: Workspace) -> None:
    window = open_window(project_of(bare()))
    window.panels.show_panel("bottom", "problems")
    problems = window.each.problems
    assert not problems.bar.wizard.isVisible()
    for _ in problems.findings:
        problems.step()
        if problems.chosen.rule == "CL07":
            break
    click(problems.bar.wizard)
    wizard = shown_wizard(window)

    controls = [found for kind in (QAbstractItemView, QComboBox, QLineEdit) for found in wizard.findChildren(kind)]
    unnamed = {type(found).__name__ for found in controls if not found.accessibleName()}
    assert unnamed <= {"QHeaderView", "QListView"}  # parts of tables and combo boxes
    assert wizard.minimumSizeHint().width() <= 1280
    assert wizard.height() <= 760
    for _ in range(wizard.steps.count()):
        QTest.keyClick(wizard.focusWidget(), Qt.Key.Key_Return)

    assert not {"CL07", "CL08"} & {finding.rule for finding in analyse(workspace.controller.design)}
