"""The inspector shows whether a generated value is automatic, set or owned, and makes a set one automatic again."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QLineEdit

from designer.app.document.document_controller import DocumentController
from designer.app.panels.fields import value_state
from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.tables.sheet_paste import plan_paste
from designer.app.panels.tables.table_cells import Rows, table_text
from designer.app.panels.tables.table_editor import TableEditor
from designer.assets.translations import translator
from designer.editing.commands.distance import SetDistance
from designer.editing.commands.properties import SetProperty
from designer.editing.copying.clipboard import copy
from designer.editing.copying.duplicate import PasteProperties
from designer.infrastructure.topology.carriers import as_carried
from designer.model.project import Project
from designer.model.set_values import with_automatic
from designer.model.switch import NetworkLayout
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from tests.support.estates import estate
from tests.support.networked import Form, fresh
from tests.support.widgets import exposed, type_into
from tests.support.windows import activated

pytestmark = pytest.mark.every_case

TIB = 1024 * 1024


@pytest.fixture(scope="module")
def design():
    """Return 4+4 on two routes that also carry the replication. Every value is automatic."""
    return generate(with_automatic(fresh(Form("storage-replica", 4, 4), NetworkLayout.CONVERGED), ValueKind))


@pytest.fixture
def controller(qapp, design) -> DocumentController:
    return DocumentController(Project(designs=(design,)))


@pytest.fixture
def inspector(qtbot, controller, context) -> Inspector:
    controller.select(("p1",))
    return activated(qtbot, Inspector(controller, context), 300, 700)


def mark(inspector: Inspector, path: str) -> str:
    row = inspector.row(path)
    has_word = row.state_word is not None and not row.state_word.isHidden()
    return (row.state_word.text() if has_word else "") + ("" if row.reset.isHidden() else "pin")


def test_typing_the_present_value_sets_it_and_leaving_the_field_does_not(inspector, controller):
    before, editor = controller.project, inspector.row("memory_mib").editor

    inspector.edit_field("memory_mib")
    QTest.keyClick(editor, Qt.Key.Key_Return)
    inspector.edit_field("name")
    assert controller.project is before
    assert [mark(inspector, path) for path in ("memory_mib", "sockets", "votes", "name")] == ["auto"] * 3 + [""]

    type_into(editor, editor.text().replace("\u00a0", " "))
    assert controller.design.node("p1").set_values == (ValueKind.MEMORY,)
    assert [mark(inspector, path) for path in ("memory_mib", "sockets")] == ["pin", "auto"]


def test_choosing_the_replication_interval_sets_it_and_the_pin_releases_it(inspector, controller):
    controller.adopt(Project(designs=(generate(estate("hyper-v-replica", (2, 2), 6)),)), None)
    controller.select(())
    path = "replica.interval_s"
    inspector.edit_field(path)
    assert mark(inspector, path) == "auto"

    inspector.row(path).editor.activated.emit(2)
    assert (controller.design.replica.interval_s, mark(inspector, path)) == (900, "pin")

    inspector.row(path).reset.click()
    assert (controller.design.replica.interval_s, mark(inspector, path)) == (300, "auto")


def test_the_keyboard_makes_eight_nodes_automatic_in_one_step(inspector, controller, design):
    controller.select(node.id for node in design.nodes)
    row = inspector.row("memory_mib")
    type_into(row.editor, "1 TiB")
    typed = controller.project
    assert [node.memory_mib for node in controller.design.nodes] == [TIB] * 8
    assert row.reset.accessibleName() == "Make automatic: Memory"

    QTest.keyClick(row.editor, Qt.Key.Key_Tab)
    assert row.reset.hasFocus()
    QTest.keyClick(row.reset, Qt.Key.Key_Space)

    assert controller.design == design
    assert row.editor.hasFocus()
    assert mark(inspector, "memory_mib") == "auto"
    controller.undo()
    assert controller.project is typed


def test_an_owned_size_is_not_automatic_and_stays_in_a_mixed_selection(inspector, controller, design):
    for node_id, path, value in (("p1", "memory_mib", TIB), ("p1", "owned", True), ("p2", "memory_mib", TIB)):
        controller.run(SetProperty(design.id, node_id, path, value))
    assert [mark(inspector, path) for path in ("memory_mib", "sockets", "votes")] == ["owned", "owned", "auto"]

    controller.select(("p1", "p2", "p3"))
    assert inspector.row("memory_mib").reset.toolTip().startswith("Set for 1 of 3.")
    inspector.row("memory_mib").reset.click()

    assert controller.design.node("p1").memory_mib == TIB
    assert controller.design.node("p2") == design.node("p2")


def test_the_pin_discards_what_is_being_typed(inspector, controller, design):
    row = inspector.row("memory_mib")
    shown = row.editor.text()
    row.editor.selectAll()
    QTest.keyClicks(row.editor, "1 TiB")
    row.commit_pending()

    row.reset.click()

    assert (controller.design, row.editor.text()) == (design, shown)


def test_routes_that_are_one_line_are_set_and_released_together_with_the_replication(inspector, controller, design):
    controller.select((design.network_links[0].id,))

    type_into(inspector.row("rate_mbit").editor, "100 Gbit/s")
    assert [route.set_values for route in controller.design.network_links] == [(ValueKind.BANDWIDTH,)] * 2
    assert controller.design.replication_links[0].rate_mbit == 2 * 100_000

    inspector.row("rate_mbit").reset.click()
    assert controller.design == design


def test_the_limit_of_a_link_on_routes_can_be_set_and_released(inspector, controller, design):
    controller.select((design.replication_links[0].id,))

    type_into(inspector.row("rate_mbit").editor, "1.5 Gbit/s")  # below the 2 × 1 Gbit/s of the routes
    assert as_carried(controller.design, controller.design.replication_links[0]).rate_mbit == 1500
    assert [mark(inspector, path) for path in ("rate_mbit", "carried.rate_mbit")] == ["pin", ""]

    inspector.row("rate_mbit").reset.click()
    assert controller.design == design


def test_an_automatic_latency_follows_the_distance_there_and_back(inspector, controller, design):
    controller.run(SetDistance(design.id, 50))
    controller.select((design.network_links[0].id,))

    def figures():
        return {(route.distance_km, route.rtt_us) for route in controller.design.network_links}

    type_into(inspector.row("distance_km").editor, "80 km")
    assert figures() == {(80, 900)}  # 10 µs a kilometre, and 100 µs in the equipment
    inspector.row("distance_km").reset.click()
    assert figures() == {(50, 600)}


def test_an_arrays_capacity_is_automatic_while_it_is_empty(inspector, controller, design):
    controller.select((design.arrays[0].id,))
    assert mark(inspector, "usable_gib") == "auto"

    type_into(inspector.row("usable_gib").editor, "50 TiB")
    assert mark(inspector, "usable_gib") == "pin"

    inspector.row("usable_gib").reset.click()
    assert controller.design == design


@pytest.mark.parametrize("path", ["node", "luns", "preferred_owners"])
def test_a_vms_placement_is_set_by_choosing_and_released_by_the_pin(inspector, controller, design, path):
    vm = design.vms_on("p1")[0]
    other_volumes = next(other.luns for other in design.vms if other.luns != vm.luns)
    choices = {"node": "p2", "luns": other_volumes, "preferred_owners": ("p1",)}
    controller.select((design.group_of(vm.id).id if path == "preferred_owners" else vm.id,))
    assert mark(inspector, path) == "auto"

    inspector.row(path).committed.emit(path, choices[path])
    assert mark(inspector, path) == "pin"

    inspector.row(path).reset.click()
    assert mark(inspector, path) == "auto"
    assert (controller.design.vm(vm.id), controller.design.groups) == (vm, design.groups)


def test_without_tiers_replication_is_a_plain_choice(design):
    assert value_state.field_state(design, design.vms[:1], "replicated") is None


@pytest.mark.parametrize(("is_typed", "set_values"), [(False, ()), (True, (ValueKind.CPU,))])
def test_a_cell_is_set_by_typing_its_value_but_not_by_opening_it(qtbot, controller, context, is_typed, set_values):
    tables = exposed(qtbot, TableEditor(controller, context))
    cell = tables.model.index(0, [spec.path for spec in tables.model.columns].index("sockets"))
    tables.table.setCurrentIndex(cell)
    tables.table.edit(cell)
    editor = tables.table.findChild(QLineEdit)

    if is_typed:
        QTest.keyClicks(editor, editor.text())
    QTest.keyClick(editor, Qt.Key.Key_Return)

    assert controller.design.nodes[0].set_values == set_values


@pytest.mark.parametrize("language", ["en", "cs"])
@pytest.mark.parametrize("rows", [Rows.NODES, Rows.LUNS])
def test_a_sheet_that_comes_back_unchanged_sets_nothing(design, rows, language):
    project = Project(designs=(design,))
    ids = design.node_ids if rows is Rows.NODES else {lun.id for lun in design.luns}
    text = table_text(design, ids, translator(language)).replace("\u00a0", " ")

    plan = plan_paste(project, design.id, rows, text, language=language)

    assert not plan.errors
    assert plan.command is None or plan.command.apply(project) == project


def test_paste_properties_sets_an_equal_value_that_is_set_in_the_original(design):
    project = Project(designs=(design,))
    for path in ("memory_mib", "votes"):
        project = SetProperty(design.id, "p1", path, getattr(design.node("p1"), path)).apply(project)

    pasted = PasteProperties(design.id, ("p2",), copy(project.designs[0], ("p1",))).apply(project)

    assert pasted.designs[0].node("p2").set_values == (ValueKind.MEMORY,)


def test_a_number_typed_in_the_inspector_keeps_the_shown_unit(inspector, controller):
    controller.select(("link-lan",))
    editor = inspector.row("rate_mbit").editor
    editor.selectAll()

    QTest.keyClicks(editor, "0.5")
    editor.commit_pending()  # the value would now be shown in Mbit/s
    type_into(editor, "10")

    assert controller.design.find("link-lan").rate_mbit == 10_000


def test_a_number_typed_in_a_cell_keeps_the_shown_unit(qtbot, controller, context):
    tables = exposed(qtbot, TableEditor(controller, context))
    cell = tables.model.index(0, [spec.path for spec in tables.model.columns].index("memory_mib"))

    for shown, typed, mib in (("1 TiB", "768", 768 * 1024), ("9000 MiB", "9100", 9100)):
        tables.model.setData(cell, shown)
        tables.model.setData(cell, typed)

        assert controller.design.nodes[0].memory_mib == mib


def test_dynamic_memory_brings_its_columns_and_keeps_the_current_cell(qtbot, controller, context):
    tables = exposed(qtbot, TableEditor(controller, context, kinds=(Rows.VMS,)))
    paths = [spec.path for spec in tables.model.columns]
    cell = tables.model.index(1, paths.index("memory.kind"))
    tables.table.setCurrentIndex(cell)

    tables.model.setData(cell, "dynamic")

    assert (len(tables.model.columns), tables.table.currentIndex()) == (len(paths) + 3, cell)
