"""An inventory in the window: chosen or dropped, looked through, changed, taken over as one step."""

import json
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QFileDialog

from designer.app.dialogs.import_wizard.host_rows import HostAssignment
from designer.app.dialogs.import_wizard.wizard import ImportWizard
from designer.app.window.main_window import MainWindow
from designer.base.texts import msg
from designer.editing.requirements.differences import differences
from designer.importing.column_mapping import ColumnChoices, Field
from designer.importing.inventory import Subject
from designer.importing.questions import Question
from designer.model.products import has_unknown_storage, products_of
from designer.model.project import Project
from designer.persistence.files import load
from designer.report.diagram.files import diagram
from tests.support.commands import in_process
from tests.support.drawings import drawio, model, vertex
from tests.support.workbooks import VINFO, rows, rvtools, vm

pytestmark = pytest.mark.slow

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def export(tmp_path: Path) -> Path:
    path = tmp_path / "export.xlsx"
    path.write_bytes(rvtools())
    return path


def drop(widget, path: Path) -> ImportWizard:
    """Drop the file, and return the wizard that opens."""
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(path))])
    widget.dropEvent(QDropEvent(QPointF(9, 9), Qt.DropAction.CopyAction, data, LEFT, Qt.KeyboardModifier.NoModifier))
    return shown(widget.window())


def shown(window: MainWindow) -> ImportWizard:
    return window.findChildren(ImportWizard)[-1]


def at_hosts(window: MainWindow) -> ImportWizard:
    """Go to the last step and take the hosts as they are."""
    dialog = shown(window)
    for _ in range(2 - dialog.steps.currentRow()):
        QTest.mouseClick(dialog.next, LEFT)
    dialog.as_they_are.click()
    return dialog


def fates(dialog: ImportWizard) -> list[str]:
    return [row.cells[2].text for row in dialog.existing.hosts.facts.rows]


def choose_host(dialog: ImportWizard, row: int) -> None:
    place = dialog.existing.hosts.visualRect(dialog.existing.hosts.facts.index(row, 0)).center()
    QTest.mouseClick(dialog.existing.hosts.viewport(), LEFT, pos=place)


def test_a_dropped_inventory_becomes_a_variant_that_one_undo_takes_back(window, export, project):
    drop(window, export)
    dialog = at_hosts(window)
    assert fates(dialog) == ["Praha", "Praha", "Brno", "Brno"]
    assert dialog.existing.tabs.tabText(2) == "Skipped: 2"

    QTest.mouseClick(dialog.next, LEFT)

    controller = window._controller
    assert [design.label for design in controller.project.designs] == ["2+1", "2+2"]
    assert controller.design is controller.project.designs[1]
    assert controller.project.registers
    controller.undo()
    assert controller.project is project


def test_the_hosts_storage_is_unknown_until_it_is_chosen(window, export):
    drop(window, export)
    dialog = at_hosts(window)
    assert dialog.existing.storage.isVisible()
    assert has_unknown_storage(dialog.command().design)

    dialog.existing.storage.setCurrentText("Storage Replica")
    QTest.mouseClick(dialog.next, LEFT)

    assert [product.id for product in products_of(window._controller.design)] == ["storage-replica"]


def sized_from(folder: Path, rows: str) -> Project:
    """Import three VMs, one of them excluded, and leave a newer list with these rows."""
    listing, file = folder / "vms.csv", folder / "client.geocluster"
    listing.write_text("Gizmo,RAM (GB)\nerp,32\nfax,2\ntmp1,4\n", "utf-8")
    options = "--nodes 2+2,3+3 --growth 35 --column Gizmo=name --exclude-vm tmp*"
    in_process("import", listing, "-o", file, *options.split())
    listing.write_text(f"RAM (GB),Gizmo\n{rows}", "utf-8")
    return load(file)


def test_a_newer_inventory_updates_every_variant_with_one_key_and_one_undo(open_window, tmp_path):
    before = sized_from(tmp_path, "48,erp\n8,crm\n4,tmp2\n")
    window = open_window(before)
    drop(window, tmp_path / "vms.csv")
    dialog, controller = shown(window), window._controller
    listed = [[cell.text for cell in row.cells] for row in dialog.changes.table.facts.rows]
    assert [row[:2] for row in listed] == [["Added", "crm"], ["Removed", "fax"], ["Changed", "erp"]]
    assert listed[2][2].split() == ["Memory:", "32", "GiB", "→", "48", "GiB"]

    QTest.keyClick(dialog, Qt.Key.Key_Return)

    assert [[vm.name for vm in design.vms] for design in controller.project.designs] == [["erp", "crm"]] * 2
    assert controller.project.estate.last_import.answers == before.estate.last_import.answers
    controller.undo()
    assert controller.project is before


def test_an_update_names_the_hardware_that_follows_and_can_keep_it(open_window, tmp_path):
    window = open_window(sized_from(tmp_path, "900,erp\n"))
    controller = window._controller
    nodes, notices = controller.design.nodes, []
    controller.noticed.connect(notices.append)
    drop(window, tmp_path / "vms.csv")

    QTest.keyClick(shown(window), Qt.Key.Key_Return)

    assert "1 changed" in str(notices[-1].message)
    assert "Memory per server" in str(notices[-1].message)
    notices[-1].action()
    assert [node.memory_mib for node in controller.design.nodes] == [node.memory_mib for node in nodes]


def test_a_vm_that_is_now_powered_off_stays_and_can_be_unticked(open_window, tmp_path):
    window = open_window(sized_from(tmp_path, ""))
    (tmp_path / "vms.csv").write_text("Name,RAM (GB),State\nerp,32,Off\nfax,2,On\nlab,4,Off\n", "utf-8")
    dialog = drop(window, tmp_path / "vms.csv")

    (row,) = dialog.changes.table.facts.rows
    assert [cell.text for cell in row.cells] == ["Changed", "erp", "now powered off; it stays in the design"]
    dialog.as_project.click()
    dialog.sized.click()
    assert [vm.name for vm in dialog.selection.taken] == ["fax"]
    dialog.updating.click()
    assert [vm.name for vm in dialog.selection.taken] == ["erp", "fax"]

    dialog.selection.vms.topLevelItem(0).setCheckState(0, Qt.CheckState.Unchecked)

    assert [row.cells[0].text for row in dialog.changes.table.facts.rows] == ["Removed"]


def test_added_sized_variants_share_the_vms_and_facts(open_window, tmp_path):
    window = open_window(sized_from(tmp_path, "48,erp\n8,crm\n"))
    dialog = drop(window, tmp_path / "vms.csv")
    dialog.sized.click()
    dialog.names.primary.setText("Praha")

    QTest.mouseClick(dialog.next, LEFT)

    designs = window._controller.project.designs
    assert len(designs) > 2
    assert differences(designs) == ()
    assert (designs[1].cluster.requirements.workload_growth_percent, designs[1].sites[0].name) == (35, "Praha")
    assert window.pages.requirements.isVisible()
    assert {(vm.id, vm.name) for design in designs for vm in design.vms} == {("vm-01", "erp"), ("vm-03", "crm")}


def first_client(folder: Path) -> Project:
    """Import a list with facts and answers that would all change how the next one is read and sized."""
    listing, file = folder / "dairy.csv", folder / "dairy.geocluster"
    listing.write_text("Name,RAM (GB),Zone,Use\nerp,32,A,live\ndc,4,B,live\ntmp1,4,B,live\nlab,4,B,toy\n", "utf-8")
    options = (
        "--nodes 2+2 --growth 45 --era 2012r2 --column Zone=tier --where Use=live --exclude-vm tmp* --switched-off"
    )
    in_process("import", listing, "-o", file, *options.split())
    return load(file)


def second_list(folder: Path, first_vm: str) -> Path:
    listing = folder / "lawyers.csv"
    rows = "crm,8,A,live,On,1\ntmp2,4,A,live,On,2\nweb,4,B,toy,On,3\nold,4,B,live,Off,4\nfax,2,B,live,On,5\n"
    listing.write_text(f"Name,RAM (GB),Zone,Use,State,Gizmo\n{first_vm},4,B,live,On,6\n{rows}", "utf-8")
    return listing


def created_separately(window: MainWindow, listing: Path, monkeypatch, *, edits: bool) -> Project:
    created = []
    monkeypatch.setattr(window.files, "new_from", created.append)
    dialog = drop(window, listing)
    if edits:
        dialog.columns.questions.answered.emit(Question(msg("Name"), ()), ColumnChoices((("Gizmo", Field.VCPUS),)))
        dialog.selection.vms.ticked.emit("fax", False)
        dialog.target.one_location.click()
    dialog.steps.setCurrentRow(2)
    dialog.sized.click()
    dialog.as_project.click()
    QTest.mouseClick(dialog.next, LEFT)
    return created[0]


@pytest.mark.every_case
@pytest.mark.parametrize("edits", [False, True])
def test_a_separate_project_takes_nothing_from_the_open_one(open_window, tmp_path, monkeypatch, edits):
    listing, window = second_list(tmp_path, "dc"), open_window(first_client(tmp_path))

    beside = created_separately(window, listing, monkeypatch, edits=edits)
    window._controller.close()
    alone = created_separately(window, listing, monkeypatch, edits=edits)

    assert beside == alone
    assert ("fax" in {vm.name for vm in beside.designs[0].vms}) is not edits


@pytest.mark.every_case
@pytest.mark.parametrize(("first_vm", "is_separate"), [("dc", False), ("mail", True)])
def test_an_inventory_with_no_vm_in_common_starts_a_separate_project(open_window, tmp_path, first_vm, is_separate):
    window = open_window(first_client(tmp_path))

    drop(window, second_list(tmp_path, first_vm))

    assert shown(window).is_separate is is_separate
    shown(window).reject()


def test_an_inventory_is_kept_apart_from_an_open_sample(workspace, export, qtbot):
    workspace.window.pages.welcome.sample_requested.emit("quorum")
    qtbot.waitUntil(lambda: workspace.controller.is_open)
    drop(workspace.window, export)

    assert shown(workspace.window).as_project.isChecked()
    shown(workspace.window).reject()


def test_a_host_is_sent_elsewhere_and_the_picture_follows(window, export):
    drop(window, export)
    dialog = at_hosts(window)
    assert not dialog.existing.movers[HostAssignment.SECONDARY].isEnabled()

    choose_host(dialog, 0)
    QTest.mouseClick(dialog.existing.movers[HostAssignment.SECONDARY], LEFT)
    choose_host(dialog, 1)
    QTest.mouseClick(dialog.existing.movers[HostAssignment.NOWHERE], LEFT)

    assert fates(dialog) == ["Brno", "not at either site", "Brno", "Brno"]
    design = dialog.command().design
    assert (design.label, [vm.name for vm in design.vms]) == ("3+3", ["sql-01", "web-02"])
    dialog.reject()


def test_machines_that_are_switched_off_come_along_when_wished(window, export):
    dialog = drop(window, export)
    QTest.mouseClick(dialog.back, LEFT)

    QTest.mouseClick(dialog.selection.switched_off, LEFT, pos=QPoint(8, dialog.selection.switched_off.height() // 2))
    QTest.mouseClick(dialog.next, LEFT)

    assert "old-01" in dict(dialog.command().update.changes.added)
    dialog.reject()


def test_an_appliance_is_named_and_comes_along_when_wished(window, tmp_path):
    path = tmp_path / "estate.csv"
    text = "Name,vCPU,Memory (GiB),Disk (GiB),OS\nerp,4,16,100,Ubuntu\nvcsa01,8,30,700,VMware Photon OS (64-bit)\n"
    path.write_text(text, encoding="utf-8")
    dialog = drop(window, path)
    assert list(dict(dialog.command().update.changes.added)) == ["erp"]
    QTest.mouseClick(dialog.back, LEFT)
    assert "left behind unless you include them: vcsa01." in dialog.warnings.text()

    box = dialog.selection.with_appliances
    QTest.mouseClick(box, LEFT, pos=QPoint(8, box.height() // 2))
    assert "vcsa01" not in dialog.warnings.text()
    QTest.mouseClick(dialog.next, LEFT)

    update = dialog.command().update
    assert list(dict(update.changes.added)) == ["erp", "vcsa01"]
    assert update.estate.last_import.answers.with_appliances
    dialog.reject()


def test_without_a_project_the_inventory_becomes_one(workspace, export, qtbot):
    window = workspace.window
    with qtbot.waitExposed(window):
        window.show()
    drop(window.pages.welcome, export)

    for _ in range(3):
        QTest.keyClick(shown(window), Qt.Key.Key_Return)

    assert workspace.controller.project.title == "export"
    assert not workspace.controller.is_clean


def test_a_file_that_is_no_inventory_is_shown_in_the_dialog(window, tmp_path, project):
    (tmp_path / "notes.txt").write_text("nothing", "utf-8")
    dialog = drop(window, tmp_path / "notes.txt")

    assert "notes.txt is not in a recognised inventory format" in dialog.waiting.text.text()
    assert not dialog.next.isEnabled()
    QTest.keyClick(dialog, Qt.Key.Key_Escape)
    assert window._controller.project is project


def test_the_file_is_asked_for_with_its_key(window):
    QTest.keyClick(window, Qt.Key.Key_I, Qt.KeyboardModifier.ControlModifier)

    (dialog,) = window.findChildren(QFileDialog)
    assert dialog.windowTitle() == "Import an inventory"
    dialog.reject()


def test_the_script_that_collects_from_hyper_v_is_saved(window, tmp_path):
    window.actions_set.trigger("file.collector")
    (dialog,) = window.findChildren(QFileDialog)
    dialog.reject()
    dialog.fileSelected.emit(str(tmp_path / "collect.ps1"))

    assert "Get-VMHost" in (tmp_path / "collect.ps1").read_text("utf-8")
    assert "collect.ps1" in str(window.strip.notice.message)


def test_a_drawing_that_went_out_comes_back_and_its_hosts_can_be_sent_elsewhere(window, project, tmp_path):
    path = tmp_path / "plan.drawio"
    path.write_bytes(diagram(project.designs[0], "drawio", with_design=True))

    dialog = drop(window, path)
    assert fates(dialog) == ["Primary site", "Primary site", "Secondary site"]
    choose_host(dialog, 0)
    QTest.mouseClick(dialog.existing.movers[HostAssignment.SECONDARY], LEFT)
    choose_host(dialog, 1)
    QTest.mouseClick(dialog.existing.movers[HostAssignment.NOWHERE], LEFT)

    assert fates(dialog) == ["Secondary site", "not at either site", "Secondary site"]
    nodes = dialog.command().design.nodes
    assert [(node.id, node.site) for node in nodes] == [("p1", "site-s"), ("s1", "site-s")]
    dialog.reject()


def test_an_inventory_imported_once_more_shows_what_is_new(window, export):
    drop(window, export)
    at_hosts(window).accept()
    hosts = ("esx1.example.com", "esx3.example.com")
    export.write_bytes(rvtools(vInfo=rows(VINFO, vm("new", hosts[0]), vm("web-02", hosts[1]), vm("sql-01", hosts[0]))))

    drop(window, export)
    dialog = at_hosts(window)

    assert "Since 2+2: 1 new VM, 1 VM removed." in dialog.existing.summary.text()
    dialog.accept()
    former, latest = window._controller.project.designs[1:]
    assert [latest.vm(vm.id).name for vm in former.vms if vm.name != "web-01"] == ["sql-01", "web-02"]


def test_a_doubtful_shape_is_taken_and_left_again_with_the_space_bar(window, tmp_path):
    path = tmp_path / "plan.drawio"
    path.write_bytes(drawio(("Plan", model(vertex("a", "alfa"), vertex("b", "beta", (200, 0, 80, 40))))).data)
    dialog = drop(window, path)
    rows = dialog.existing.shapes.rows
    assert (dialog.focusWidget(), dialog.next.isEnabled()) == (rows, False)

    for key in (Qt.Key.Key_End, Qt.Key.Key_Space):
        QTest.keyClick(rows, key)
    assert dialog.command().design.nodes[0].name == "beta"
    assert (dialog.focusWidget(), dialog.next.isEnabled()) == (rows, True)

    QTest.keyClick(rows, Qt.Key.Key_Space)
    assert (dialog.command(), dialog.existing.tabs.isVisible()) == (None, False)
    dialog.reject()


def test_what_is_uncertain_in_a_drawing_is_asked(window, tmp_path):
    servers = "".join(
        f'<mxCell id="n{at}" value="" style="shape=mxgraph.networks.server" vertex="1" parent="1">'
        f'<mxGeometry x="{400 * at}" y="0" width="80" height="80" as="geometry"/></mxCell>'
        for at in range(2)
    )
    cells = f'<mxCell id="0"/><mxCell id="1" parent="0"/>{servers}'
    path = tmp_path / "plan.drawio"
    path.write_text(f"<mxfile><diagram><mxGraphModel><root>{cells}</root></mxGraphModel></diagram></mxfile>", "utf-8")

    drop(window, path)
    shapes = shown(window).existing.shapes
    shapes.rows.selectAll()
    QTest.mouseClick(shapes.takers[Subject.HOST], LEFT)
    question = shown(window).existing.question

    assert question.isVisible()
    assert "What are the real names of Host 1 and Host 2?" in question.text()
    shown(window).reject()


def test_the_encoding_is_named_and_can_be_chosen_again_after_a_wrong_one(window, tmp_path):
    path = tmp_path / "list.csv"
    path.write_bytes("Name;Memory GB;vCPU\nTřebíč;8;2\n".encode("cp1250"))
    dialog = drop(window, path)
    box, grid = dialog.columns.encoding, dialog.columns.grid
    assert (box.currentText(), grid.item(2, 0).text()) == ("windows-1250 (detected)", "Třebíč")
    assert "“Třebíč”" in dialog.columns.encoding_note.text()

    QTest.keyClick(box, Qt.Key.Key_Down)
    assert "cannot be read as “utf-8”" in dialog.refusal.text()

    QTest.keyClicks(box, "windows-1252")
    assert (box.currentText(), grid.item(2, 0).text()) == ("windows-1252", "Tøebíè")
    assert dialog.columns.encoding_note.isHidden()
    dialog.reject()


@pytest.mark.parametrize(("encoding", "step"), [("cp1250", 0), ("utf-8", 2)])
def test_an_update_stops_at_the_first_step_for_a_guessed_encoding(open_window, tmp_path, encoding, step):
    window = open_window(sized_from(tmp_path, ""))
    path = tmp_path / "vms.csv"
    path.write_text("RAM (GB),Gizmo\n48,erp\n8,Třebíč\n", encoding)
    dialog = drop(window, path)

    assert (dialog.updating.isChecked(), dialog.steps.currentRow()) == (True, step)
    dialog.reject()


def test_a_collected_cluster_becomes_today_unless_the_user_chooses_otherwise(window, tmp_path):
    hosts = ("HV1", "HV2")
    vm = {"Name": "APP", "ComputerName": "HV1", "ProcessorCount": 2, "MemoryStartup": 8 << 30, "DiskSize": 9 << 30}
    collected = {
        "Format": "geocluster/inventory/2",
        "Nodes": [{"Name": name, "NodeWeight": 1} for name in hosts],
        "Hosts": [{"Name": name, "MemoryCapacity": 64 << 30} for name in hosts],
        "Cluster": [{"Name": "CL01"}],
        "VMs": [vm],
    }
    path = tmp_path / "hyper-v.json"
    path.write_text(json.dumps(collected), "utf-8")
    controller = window._controller
    controller.adopt(Project(), None)

    dialog = drop(window, path)
    assert dialog.stack.currentWidget() is dialog.selection
    assert dialog.selection.clusters.topLevelItem(0).text(0) == "CL01"
    for _ in range(2):
        QTest.mouseClick(dialog.next, LEFT)

    assert [node.name for node in controller.project.today.nodes] == list(hosts)
