"""The window offers only what applies to a role that is not a VM."""

import pytest

from designer.app.canvas.placer import Placer
from designer.app.modes.simulate.scenarios.scenario_chooser import ScenarioChooser
from designer.app.panels.fields.field_table import sections_of
from designer.app.panels.properties.resources_dialog import ResourcesDialog
from designer.engine.standard_scenarios.offer import ScenarioParameter
from designer.model.scenario import ActionKind
from designer.model.workload import WorkloadKind
from tests.support.added_roles import FILE_SERVER, project_with_roles
from tests.support.scenario_list import click_row, set_parameter

PROJECT = project_with_roles()
DESIGN = PROJECT.designs[0]


def test_the_palette_entry_adds_its_kind():
    after = Placer().find("sql-server").command(DESIGN, 0, 0).apply(PROJECT)
    assert after.designs[0].vms[-1].kind is WorkloadKind.SQL_SERVER


def test_the_inspector_hides_the_rows_of_a_guest():
    paths = {spec.path for section in sections_of(DESIGN, DESIGN.vm(FILE_SERVER)) for spec in section.fields}
    assert {"network_name", "address", "luns"} <= paths
    assert not paths & {"guest_os", "dirty_mib_s", "migration_networks", "vcpus"}


def test_the_scenario_list_offers_only_a_planned_move(context, qtbot):
    scenarios = ScenarioChooser(context)
    qtbot.addWidget(scenarios)
    scenarios.chosen.connect(scenarios.select)
    scenarios.set_design(DESIGN, ())
    click_row(scenarios, "Migrate a VM")
    assert scenarios.current.scenario.sequence[0].kind is ActionKind.MIGRATE
    set_parameter(scenarios, ScenarioParameter.VM, FILE_SERVER)
    assert scenarios.current.scenario.sequence[0].kind is ActionKind.MOVE
    assert scenarios.boxes[ScenarioParameter.KIND].count() == 1
    set_parameter(scenarios, ScenarioParameter.VM, DESIGN.vms[0].id)
    assert scenarios.current.scenario.sequence[0].kind is ActionKind.MIGRATE


@pytest.mark.slow
def test_the_dependency_editor_opens_for_the_selected_role(open_window, workspace):
    window = open_window(PROJECT)
    workspace.controller.select(("p1",))
    assert not window.actions_set.trigger("edit.dependencies")

    workspace.controller.select((FILE_SERVER,))
    assert window.actions_set.trigger("edit.dependencies")
    dialog = window.findChild(ResourcesDialog)
    assert dialog.windowTitle() == "Resources and dependencies of FS-01"
    dialog.reject()


@pytest.mark.slow
def test_a_role_is_moved_to_the_other_site_from_its_menu(open_window, workspace, qtbot):
    window, controller = open_window(PROJECT), workspace.controller
    controller.select((FILE_SERVER,))
    entries = window._popups.element_menu().actions()
    next(entry for entry in entries if "Simulate migration" in entry.text().replace("&", "")).trigger()
    qtbot.waitUntil(lambda: controller.timeline is not None)
    assert next(vm.node for vm in controller.timeline.end.vms if vm.id == FILE_SERVER) == "s1"
