"""Sheets as architects have them: their own headings, columns of no use here, numbers whose unit stands above."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QPushButton

from designer.app.panels.tables.cell_grid import CellGrid
from designer.app.panels.tables.column_choice import ColumnChoice
from designer.app.panels.tables.sheet_paste import Area, plan_paste
from designer.app.panels.tables.table_cells import Rows, table_text
from designer.app.panels.tables.table_editor import TableEditor
from designer.app.window.main_window import MainWindow
from designer.base.texts import ENGLISH
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build
from tests.support.widgets import exposed, paste_into, recorded


def _pasted(project: Project, rows: Rows, text: str) -> tuple[Design, tuple[str, ...]]:
    plan = plan_paste(project, project.designs[0].id, rows, text)
    assert plan.errors == ()
    assert plan.command is not None
    return plan.command.apply(project).designs[0], plan.left_out


def _gib(design: Design, name: str) -> float:
    return next(vm.memory.startup_mib / 1024 for vm in design.vms if vm.name == name)


def test_an_ordinary_list_of_vms_is_taken_and_the_rest_is_named(project: Project) -> None:
    text = "Name\tvCPU\tMemory\tDisk\tOwner\nsap-app-01\t8\t64 GB\t500 GB\tJana\nsap-db-01\t16\t128 GB\t2 TB\tPetr\n"

    design, left_out = _pasted(project, Rows.VMS, text)

    assert left_out == ("Owner",)
    assert [vm.disk_gib for vm in design.vms[-2:]] == [500, 2048]
    assert [(vm.name, vm.vcpus) for vm in design.vms[-2:]] == [("sap-app-01", 8), ("sap-db-01", 16)]
    assert (_gib(design, "sap-app-01"), _gib(design, "sap-db-01")) == (64, 128)


def test_an_owner_that_is_a_node_is_the_vm_s_node(project: Project) -> None:
    design, left_out = _pasted(project, Rows.VMS, "Name\tOwner\nmail\tp2.corp.example\nweb\tS1\n")

    assert left_out == ()
    assert [design.name_of(vm.node) for vm in design.vms[-2:]] == ["P2", "S1"]


@pytest.mark.parametrize(
    ("heading", "cell", "gib"),
    [
        ("Memory (GB)", "8", 8),
        ("RAM [MB]", "8192", 8),
        ("Paměť v GB", "12", 12),
        ("Memory", "8192", 8),
        ("Memory", "8", 8),
        ("Memory", "4294967296", 4),
        ("RAM (MB)", "4 GB", 4),
    ],
)
def test_numbers_are_in_the_unit_of_their_heading(project: Project, heading: str, cell: str, gib: int) -> None:
    design, _ = _pasted(project, Rows.VMS, f"Name\t{heading}\nmail\t{cell}\n")

    assert _gib(design, "mail") == gib


def test_hosts_come_with_czech_headings_in_any_order(project: Project) -> None:
    text = "RAM (GB);Umístění;Server;Počet procesorů;Poznámka\n512;Primary site;P1;4;nový\n"

    design, left_out = _pasted(project, Rows.NODES, text)

    assert left_out == ("Poznámka",)
    assert (design.node("p1").memory_mib, design.node("p1").sockets) == (512 * 1024, 4)


def test_both_arrays_of_a_pair_change_places_in_one_paste(project: Project) -> None:
    lun = project.designs[0].luns[0]
    first, second = (project.designs[0].name_of(copy.array) for copy in lun.copies)

    design, _ = _pasted(project, Rows.LUNS, f"Name\tR1: Array\tR2: Array\n{lun.name}\t{second}\t{first}\n")

    assert [copy.array for copy in design.luns[0].copies] == [copy.array for copy in reversed(lun.copies)]


def test_a_fact_that_the_whole_design_refuses_is_named_by_its_cell(project: Project) -> None:
    lun, other = project.designs[0].luns[:2]
    second = project.designs[0].name_of(lun.copies[1].array)
    text = f"Name\tMode\tR1: Array\n{other.name}\tasync\t\n{lun.name}\tasync\t{second}\n"

    plan = plan_paste(project, project.designs[0].id, Rows.LUNS, text)

    assert plan.command is None
    assert [(error.row, error.column) for error in plan.errors] == [(2, 2)]


def test_a_site_is_known_by_its_town(project: Project) -> None:
    design = project.designs[0]
    sites = tuple(site.evolve(place=town) for site, town in zip(design.sites, ("Praha", "Kolín"), strict=False))
    project = project.evolve(designs=(design.evolve(sites=(*sites, *design.sites[2:])),))

    design, _ = _pasted(project, Rows.NODES, "Server;Lokalita\nS7;kolin\n")

    assert design.nodes[-1].site == design.sites[1].id


def test_a_column_without_names_is_meant_from_the_first_row_on(project: Project) -> None:
    design, _ = _pasted(project, Rows.NODES, "RAM\n100 GB\n200 GB\n")

    assert [node.memory_mib // 1024 for node in design.nodes[:2]] == [100, 200]


def test_names_that_are_also_headings_stay_names(project: Project) -> None:
    design, _ = _pasted(project, Rows.VMS, "Server\nweb\n")

    assert {vm.name for vm in design.vms} >= {"Server", "web"}


def test_the_notice_counts_filled_cells_and_names_what_was_left_out(controller, context, qtbot) -> None:
    editor = exposed(qtbot, TableEditor(controller, context, kinds=(Rows.VMS,)))
    reported = recorded(controller.noticed)
    paste_into(editor.table, "Name\tvCPU\tMemory\tBudget\na\t2\t4 GB\t50\nb\t2\t4 GB\t50\nc\t1\t2 GB\t50\n")

    assert context.text(reported[-1].message).startswith("9 cells were pasted.")
    assert "Budget" in context.text(reported[-1].hint)
    assert editor.model.text_at(editor.table.currentIndex().row(), 0) == "a"


@pytest.fixture
def editor(controller, context, qtbot) -> TableEditor:
    return exposed(qtbot, TableEditor(controller, context), 900, 300)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(
    ("text", "is_unclear"),
    [
        ("Rechner\tKerne\tRAM\nweb\t4\t8\n", True),
        ("Rechner\tEmplacement\nP1\tPrimary site\n", True),
        ("Rechner\tEmplacement\tKerne\nP8\tPrimary site\t24\nP9\tPrimary site\t24\n", True),
        ("P1\tPrimary site\nP2\tAtlantis\nS1\tSecondary site\n", False),
        ("P1\tPrimary site\n", False),
        ("40 GB\nmuch\n", False),
    ],
)
def test_a_sheet_whose_columns_are_not_recognized_is_asked_about(project: Project, text, is_unclear) -> None:
    for onto in (Area(), Area(row=3)):
        plan = plan_paste(project, project.designs[0].id, Rows.NODES, text, onto=onto)
        assert plan.is_unclear is is_unclear


def test_what_a_person_says_of_the_columns_counts(editor: TableEditor, controller, qtbot) -> None:
    paste_into(editor.table, "Rechner\tEmplacement\tRAM (GB)\nS1\tKolín\t48\nS2\tKolín\t56\n")
    question = editor.findChild(ColumnChoice)
    name, place, memory = question.boxes
    assert (name.currentText(), place.currentText(), memory.currentText()) == ("Name", "skip", "Memory")

    QTest.keyClicks(place, "CPU")
    QTest.keyClick(place, Qt.Key.Key_Down)
    assert place.currentText() == "CPU family"
    QTest.mouseClick(question.buttons.buttons()[0], Qt.MouseButton.LeftButton)

    found = {node.name: (node.memory_mib // 1024, node.cpu_family) for node in controller.design.nodes}
    assert (found["S1"], found["S2"]) == ((48, "Kolín"), (56, "Kolín"))


def test_a_column_is_chosen_once(editor: TableEditor, qtbot) -> None:
    paste_into(editor.table, "Rechner\tAltname\nS1\tfoo\n")
    question = editor.findChild(ColumnChoice)

    QTest.keyClick(question.boxes[1], Qt.Key.Key_Down)

    assert [box.currentText() for box in question.boxes] == ["skip", "Name"]
    question.reject()


@pytest.mark.slow
def test_a_table_pasted_on_the_canvas_is_offered_a_place(window, qtbot) -> None:
    QGuiApplication.clipboard().setText("VM\tvCPU\tRAM [MB]\tOwner\nmail\t2\t4096\tJana\n")
    window.canvas.view.setFocus()
    QTest.keyClick(window.canvas.view, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)

    offered = [widget for widget in window.strip.findChildren(QPushButton) if widget.isVisible()]
    assert [one.text() for one in offered] == ["Add as VMs", "Add as servers"]
    QTest.mouseClick(offered[0], Qt.MouseButton.LeftButton)

    design = window.pages.vm_sheet.editor.model.elements
    assert [(vm.name, vm.vcpus, vm.memory.startup_mib) for vm in design][-1] == ("mail", 2, 4096)
    assert window.pages.vm_sheet.isVisible()


@pytest.mark.slow
def test_a_paste_selects_exactly_the_vms_that_it_made_or_filled(open_window, workspace, qtbot) -> None:
    design = build(Blueprint(2, 1, vms=3))
    window = open_window(Project(designs=(design,)))
    controller, table = workspace.controller, _vm_table(window)
    first, second, third = (vm.name for vm in design.vms)
    _click(table, 0)

    paste_into(
        table,
        f"VM name\tvCPU\tMemory (GB)\tHost\tOwner team\nmail\t2\t4\tP1\tA\n{third}\t8\t16\tP2\tB\nweb\t2\t4\tP1\tA\n",
    )

    chosen = {controller.design.name_of(one) for one in controller.selection}
    assert chosen == {third, "mail", "web"}
    shown = {index.siblingAtColumn(0).data() for index in table.selectedIndexes()}
    assert shown == chosen
    assert not chosen & {first, second}


@pytest.mark.slow
def test_delete_after_a_paste_removes_no_vm(open_window, workspace, qtbot) -> None:
    window = open_window(Project(designs=(build(Blueprint(2, 1, vms=3)),)))
    table = _vm_table(window)
    _click(table, 0)
    paste_into(table, "VM name\tvCPU\nmail\t2\nweb\t4\n")

    QTest.keyClick(table, Qt.Key.Key_Delete)

    assert {"mail", "web"} <= {vm.name for vm in workspace.controller.design.vms}


def _vm_table(window: MainWindow) -> CellGrid:
    return window.pages.show_vms().editor.table


def _click(table: CellGrid, row: int) -> None:
    """A click on the name in this row."""
    place = table.visualRect(table.model().index(row, 0)).center()
    QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=place)


@pytest.mark.parametrize(
    ("headings", "cells", "expected"),
    [
        ("DynamicMemoryEnabled\tMemoryMaximum\tMemoryDemand", "True\t34359738368\t10737418240", (True, 32768, 10240)),
        ("DynamicMemoryEnabled\tMemoryMaximum\tMemoryDemand", "False\t32 GB\t0", (False, 32768, None)),
        ("MemoryDemand", "10 GB", (True, 12288, 10240)),
        ("MemoryAssigned", "10 GB", (True, 12288, 10240)),
        ("Max RAM", "32 GB", (True, 32768, None)),
        ("MemoryMaximum", "1099511627776", (False, 1048576, None)),
    ],
)
def test_a_pasted_demand_and_maximum_count(project: Project, headings: str, cells: str, expected: tuple) -> None:
    design, left_out = _pasted(project, Rows.VMS, f"Name\tMemoryStartup\t{headings}\nerp\t2 GB\t{cells}\n")

    memory = design.vms[-1].memory
    assert left_out == ()
    assert (memory.is_dynamic, memory.maximum_mib, memory.demand_mib) == expected


def test_a_pasted_list_is_read_like_an_imported_one(project: Project) -> None:
    text = "Our servers\n\nName;RAM;HDD\ncrm;12;80G\nmail;384;2T\nTotal;396;2128\n"

    design, _ = _pasted(project, Rows.VMS, text)

    added = design.vms[len(project.designs[0].vms) :]
    assert [(vm.name, _gib(design, vm.name), vm.disk_gib) for vm in added] == [("crm", 12, 80), ("mail", 384, 2048)]


@pytest.mark.parametrize("heads", ["Name\tKind\tGuest system", "Název\tDruh\tHostovaný systém"])
def test_headings_copied_from_the_previous_release_are_known(project: Project, heads: str) -> None:
    design, left_out = _pasted(project, Rows.VMS, f"{heads}\ncrm\tDynamic\tLinux\n")

    assert (design.vms[-1].memory.is_dynamic, design.vms[-1].guest_os, left_out) == (True, "Linux", ())


@pytest.mark.parametrize("name", ["=2*3", "+old", "-old", "@home", "'=x"])
def test_a_copied_name_is_no_formula_and_pastes_back_unchanged(project: Project, name: str) -> None:
    design = project.designs[0]
    design = design.evolve(vms=(design.vms[0].evolve(name=name), *design.vms[1:]))

    cell = table_text(design, {design.vms[0].id}, ENGLISH).splitlines()[1].split("\t")[0]

    assert cell == f"'{name}"
    assert _pasted(project, Rows.VMS, f"Name\tvCPU\n{cell}\t2\n")[0].vms[-1].name == name


def test_a_pasted_vm_without_a_guest_os_has_an_unknown_one(project: Project) -> None:
    design, _ = _pasted(project, Rows.VMS, "Name\tVirtual processors\tStartup memory\nAPP01\t4\t16 GiB\n")

    assert (design.vms[-1].name, design.vms[-1].guest_os) == ("APP01", "")
