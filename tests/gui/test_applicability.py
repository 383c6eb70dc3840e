"""A command that could only refuse is disabled, and says why."""

import pytest
from PySide6.QtCore import QEvent
from PySide6.QtGui import QHelpEvent
from PySide6.QtWidgets import QApplication, QToolTip

from designer.app.action_handlers.applicability import refusals
from designer.editing.commands.variants import AddEmptyDesign
from designer.model.design_platform import Platform
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.blueprint import WitnessPlace
from tests.support.pool_designs import campus
from tests.support.product_designs import design_on
from tests.support.unstretched import replicated, single_site


def refused(design, *chosen):
    return dict(refusals(Project(designs=(design,)), design, chosen))


@pytest.mark.parametrize(
    ("make", "names"),
    [
        (lambda: design_on(product_named("srdf-ce"), witness=WitnessPlace.NONE), "mediator"),
        (lambda: design_on(product_named("srdf-metro")), "enabler mediator witness site third_site"),
        (campus, "enabler mediator witness site third_site array"),
        (replicated, "enabler mediator witness"),
        (single_site, "enabler mediator witness site swap_sites"),
    ],
)
def test_each_architecture_disables_only_what_it_cannot_take(make, names) -> None:
    assert {action.partition(".")[2] for action in refused(make())} == {"straighten", "changes_today", *names.split()}


def test_an_empty_design_offers_only_ways_to_begin() -> None:
    disabled = refused(AddEmptyDesign(platform=Platform()).apply(Project()).designs[0]).keys()

    assert disabled >= {"variant.era", "variant.enabler"}
    assert disabled >= {"file.export_picture", "insert.vm", "insert.lun", "arrange.auto"}
    assert disabled.isdisjoint(
        {"variant.storage", "insert.site", "insert.node", "insert.array", "insert.box", "variant.new"}
    )


def test_a_vm_moves_only_if_another_node_can_take_it() -> None:
    alone, three = single_site(1), single_site(3)

    assert "simulate.move" in refused(alone, alone.vms[0])
    assert "simulate.move" not in refused(three, three.vms[0])


@pytest.mark.every_case
@pytest.mark.qt_log_ignore("This plugin does not support raise", extend=True)
def test_the_menu_gives_the_reason_and_the_palette_follows(workspace) -> None:
    workspace.controller.adopt(Project(designs=(replicated(),)), None)
    window = workspace.window
    action = window.actions_set.action("edit.rename")
    menu = window.menuBar().actions()[1].menu()
    menu.adjustSize()
    at = menu.actionGeometry(action).center()

    QApplication.sendEvent(menu, QHelpEvent(QEvent.Type.ToolTip, at, at))

    assert not action.isEnabled()
    assert QToolTip.text() == "Select one element."
    assert "Hyper-V Replica copies its VMs" in str(window.actions_set.reason("variant.enabler"))
    assert not window.rail.buttons["witness"].isEnabled()
    assert "already has a witness" in window.rail.buttons["witness"].toolTip()
    QToolTip.hideText()
    assert not window.actions_set.trigger("insert.witness")
    assert "already has a witness" in str(window.strip.notice.message)
