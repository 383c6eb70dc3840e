"""From a list of VMs to sized variants in the import wizard, with real clicks."""

from pathlib import Path

import pypdfium2
import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QFileDialog

from designer.app.dialogs.import_wizard.wizard import ImportWizard
from designer.app.modes.compare.compare_page import ComparePage
from designer.app.modes.document.document_page import DocumentPage
from designer.app.widgets.ask_text import TextPrompt
from designer.app.widgets.check_list import CheckList
from designer.model.project import Project
from tests.support.exporting import save_one_file
from tests.support.setups import set_up
from tests.support.widgets import choose_data, click, exposed
from tests.support.workbooks import workbook

pytestmark = pytest.mark.slow

LEFT = Qt.MouseButton.LeftButton
SHAPES = (("web", 2, 4, 60), ("app", 4, 8, 100), ("dc", 2, 4, 40), ("file", 4, 16, 500), ("sql", 8, 32, 300))
"""A kind of VM with its vCPUs, and its memory and disk in GiB."""


def inventory(folder: Path, count: int) -> Path:
    """Write a workbook with a title, a total, a column and a sheet of no use, and every third VM in a test cluster."""
    rows: list[list[object]] = [
        ["Servers of Contoso"],
        ["VM name", "Cluster", "vCPU", "RAM (GB)", "Disk (GB)", "Owner"],
    ]
    for at in range(count):
        kind, *sizes = SHAPES[at % len(SHAPES)]
        rows.append([f"{kind}-{at:03}", "Production" if at % 3 else "Test", *sizes, "IT"])
    rows.append(["Total", None, *(sum(row[column] for row in rows[2:]) for column in (2, 3, 4))])
    path = folder / "contoso.xlsx"
    path.write_bytes(workbook({"Servers": rows, "Notes": [["Ask about backups"]]}))
    return path


def tick(view: CheckList, row: int) -> None:
    area = view.visualRect(view.model().index(row, 0))
    QTest.mouseClick(view.viewport(), LEFT, pos=QPoint(area.left() + 12, area.center().y()))


def labels(view: CheckList) -> list[str]:
    return [view.topLevelItem(at).text(0) for at in range(view.topLevelItemCount())]


@pytest.fixture
def open_wizard(context, qtbot):
    def opened(path: Path) -> ImportWizard:
        return exposed(qtbot, ImportWizard(context, path, None))

    return opened


@pytest.fixture
def open_last_step(open_wizard, tmp_path):
    def opened(vm_count: int) -> ImportWizard:
        wizard = open_wizard(inventory(tmp_path, vm_count))
        click(wizard.next)
        click(wizard.next)
        return wizard

    return opened


@pytest.fixture
def open_list(open_wizard, tmp_path):
    def opened(text: str) -> ImportWizard:
        (tmp_path / "list.csv").write_text(text, "utf-8")
        return open_wizard(tmp_path / "list.csv")

    return opened


def test_what_is_not_used_is_listed_and_a_unit_can_be_corrected(open_wizard, tmp_path):
    wizard = open_wizard(inventory(tmp_path, 5))
    unused = {(row.cells[0].text, row.cells[1].text) for row in wizard.columns.unused.facts.rows}
    assert unused >= {("Row", "Total"), ("Sheet", "Notes"), ("Column", "Owner")}

    choose_data(wizard.columns.grid.cellWidget(1, 4), "TiB")

    assert [vm.disk_mib for vm in wizard.selection.taken][:2] == [60 * 1024**2, 100 * 1024**2]


def test_a_list_with_unknown_headings_is_read_once_they_are_explained(open_list):
    wizard = open_list("Gizmo,Heft\nweb,4\nsql,32\n")
    assert wizard.refusal.isVisible()
    assert not wizard.next.isEnabled()

    for row, column, key in ((0, 0, "name"), (0, 1, "memory"), (1, 1, "GiB")):
        choose_data(wizard.columns.grid.cellWidget(row, column), key)

    assert wizard.next.isEnabled()
    assert [(vm.name, vm.memory_mib) for vm in wizard.selection.taken] == [("web", 4096), ("sql", 32768)]


def test_one_variant_of_each_architecture_is_proposed_on_request(open_last_step):
    wizard = open_last_step(5)

    wizard.target.each_architecture.click()

    command = wizard.command()
    assert labels(wizard.target.variants) == [design.label for design in (command.design, *command.others)]
    assert (command.design.label, len(command.others), len(command.also_considered)) == ("2+1 Storage Replica", 3, 4)


def test_only_the_ticked_clusters_and_vms_are_taken(open_wizard, tmp_path):
    wizard = open_wizard(inventory(tmp_path, 10))
    page = wizard.selection
    click(wizard.next)

    tick(page.clusters, labels(page.clusters).index("Test"))
    tick(page.vms, labels(page.vms).index("app-001"))
    QTest.keyClicks(page.filter, "dc")
    click(page.leave_listed)
    assert page.totals.text() == "3 of 10 VMs selected: 14 vCPUs, 52\u00a0GiB of memory, 860\u00a0GiB of disks"
    click(wizard.next)

    assert sorted(vm.name for vm in wizard.command().design.vms) == ["file-008", "sql-004", "web-005"]


def test_ticked_values_set_the_scope_and_a_chosen_column_the_tiers(open_list):
    wizard = open_list("Name,RAM,Kind,Plan\na,8,Virtual,Silver\nb,16,Virtual,Gold\nc,64,Physical,Gold")
    page = wizard.columns
    kind = page.scope.topLevelItem(0)
    assert [(kind.child(at).text(0), kind.child(at).text(1)) for at in (0, 1)] == [("Physical", "1"), ("Virtual", "2")]

    kind.setCheckState(0, Qt.CheckState.Unchecked)
    assert not wizard.next.isEnabled()
    kind.child(1).setCheckState(0, Qt.CheckState.Checked)
    choose_data(page.tiers, "Plan")

    assert page.totals.text() == "2 of 3 VMs selected: 24\u00a0GiB of memory"
    assert [(vm.name, vm.tier) for vm in wizard.selection.taken] == [("a", "Silver"), ("b", "Gold")]


def test_a_guessed_order_of_tiers_is_shown_and_can_be_corrected(open_list):
    wizard = open_list("Name,RAM,Criticality\na,8,Vital\nb,16,Major\nc,64,Minor")
    order, questions = wizard.columns.tier_order, wizard.columns.questions
    assert [order.list.item(at).text() for at in range(3)] == ["1. Major", "2. Minor", "3. Vital"]
    assert "is a guess" in questions.item(0, 1).text()

    order.list.setCurrentRow(2)
    click(order.earlier)
    click(order.earlier)

    assert not order.earlier.isEnabled()
    assert questions.rowCount() == 0
    click(wizard.next)
    click(wizard.next)
    assert list(wizard.command().design.cluster.requirements.tier_ranks) == ["Vital", "Major", "", "Minor"]


def test_the_new_cluster_gets_the_chosen_network_layout(open_last_step):
    wizard = open_last_step(5)

    set_up(wizard.target.button, "s2d-stretch")
    assert wizard.command().design.network_layout == "separate-storage"
    choose_data(wizard.target.network.box, "converged")

    assert {len(node.ports) for node in wizard.command().design.nodes} == {2}


def test_variants_are_typed_and_unticked(open_last_step):
    wizard = open_last_step(10)
    proposed = labels(wizard.target.variants)

    for row in range(len(proposed)):
        tick(wizard.target.variants, row)
    assert (wizard.next.isEnabled(), wizard.refusal.text()) == (False, "Tick at least one variant.")
    QTest.keyClicks(wizard.target.counts, "7+5")

    assert labels(wizard.target.variants) == [*proposed, "7+5"]
    assert (wizard.command().design.label, wizard.command().others) == ("7+5", ())
    shown = {wizard.target.assumed.item(row).text() for row in range(wizard.target.assumed.count())}
    assert set() < set(wizard.command().assumptions) < shown, "the sentences on the sizing are shown, but not stored"


@pytest.mark.release
def test_300_vms_become_three_compared_variants_and_their_pdf(workspace, qtbot, tmp_path, monkeypatch):
    window, controller, pdf = workspace.window, workspace.controller, tmp_path / "design.pdf"
    window.resize(1280, 800)
    with qtbot.waitExposed(window):
        window.show()

    click(window.pages.welcome.inventory)
    chooser = window.findChild(QFileDialog)
    chooser.reject()
    chooser.fileSelected.emit(str(inventory(tmp_path, 300)))
    wizard = window.findChild(ImportWizard)
    for _ in range(3):
        click(wizard.next)

    designs = controller.project.designs
    assert [len(design.vms) for design in designs] == [300] * 3
    grown_mib = 1.2 * 60 * sum(shape[2] for shape in SHAPES) * 1024
    for design in designs:
        assert all(sum(node.memory_mib for node in design.nodes_in(site)) > grown_mib for site in ("site-p", "site-s"))

    modes = {
        button.text().replace("&", ""): button for button in window.findChildren(QAbstractButton) if button.isVisible()
    }
    click(modes["Compare"])
    compared = window.findChild(ComparePage)
    qtbot.waitUntil(lambda: compared.comparison is not None, timeout=120_000)
    assert [column.design for column in compared.comparison.columns] == list(designs)

    click(modes["Document"])
    page = window.findChild(DocumentPage)
    qtbot.waitUntil(lambda: page.is_current, timeout=120_000)
    window.actions_set.trigger("file.export_pdf")
    save_one_file(window, pdf)
    qtbot.waitUntil(pdf.exists, timeout=120_000)

    document = pypdfium2.PdfDocument(pdf.read_bytes())
    text = " ".join(document[number].get_textpage().get_text_range() for number in range(10))
    assert all(design.label in text for design in designs)


def test_warnings_stay_in_view_and_variants_on_defaults_are_not_assessed(open_list, qtbot):
    wizard = open_list("Name,CPU (MHz),Disk (GB),Archive (GB)\napp,240,80,900\ndb,95,500,900")
    qtbot.waitUntil(wizard.next.isEnabled)

    assert wizard.warnings.isVisible()
    assert wizard.columns.questions.item(0, 0).text() == "Column “Archive (GB)”"

    assert "0\u00a0MiB" not in wizard.columns.totals.text()

    choose_data(wizard.columns.grid.cellWidget(0, 3), "disk")
    qtbot.waitUntil(lambda: "2.3\u00a0TiB of disks" in wizard.columns.totals.text())
    click(wizard.next)
    click(wizard.next)
    qtbot.waitUntil(lambda: wizard.command() is not None, timeout=20_000)

    assert [vm.disk_gib for vm in wizard.command().design.vms] == [980, 1400]
    assert "capacity are not assessed" in wizard.warnings.text()
    assert wizard.target.variants.topLevelItem(0).text(4) == "Assumed VM sizes"


def answer(wizard: ImportWizard, text: str) -> None:
    box = wizard.columns.questions.cellWidget(0, 2)
    box.setCurrentIndex(box.findText(text, Qt.MatchFlag.MatchStartsWith))
    box.activated.emit(box.currentIndex())


def test_leaving_out_a_vm_for_its_remark_settles_the_question(open_list, qtbot):
    rows = "".join(f"vm{at},2,4,50,team {at}\n" for at in range(20))
    wizard = open_list(f"Name,vCPU,RAM (GB),Disk (GB),Notes\n{rows}old,2,4,50,decommissioned")
    qtbot.waitUntil(lambda: wizard.columns.questions.rowCount() == 1)

    answer(wizard, "Leave out")

    qtbot.waitUntil(lambda: wizard.columns.questions.rowCount() == 0 and wizard.next.isEnabled())
    click(wizard.next)
    click(wizard.next)
    qtbot.waitUntil(lambda: wizard.command() is not None, timeout=20_000)
    assert sorted(vm.name for vm in wizard.command().design.vms) == sorted(f"vm{at}" for at in range(20))


def test_the_wizard_waits_for_a_missing_size_and_the_answer_can_be_changed(open_list, qtbot):
    wizard = open_list("Name,vCPU,RAM (GB),Disk (GB)\nerp,8,64,800\nsql,16,256-512,4000")
    qtbot.waitUntil(wizard.refusal.isVisible)
    assert not wizard.next.isEnabled()

    for text, memory in (("Take", "576"), ("Leave out", "64"), ("Take", "576")):
        answer(wizard, text)
        qtbot.waitUntil(lambda memory=memory: f" {memory}\u00a0GiB of memory" in wizard.columns.totals.text())
        assert wizard.next.isEnabled()

    answer(wizard, "Enter")
    prompt = wizard.findChild(TextPrompt)
    qtbot.keyClicks(prompt.line, "384 GB")
    prompt.buttons.main.click()
    qtbot.waitUntil(wizard.next.isEnabled)
    click(wizard.next)
    click(wizard.next)
    qtbot.waitUntil(lambda: wizard.command() is not None, timeout=20_000)

    assert [vm.memory.startup_mib // 1024 for vm in wizard.command().design.vms] == [64, 384]


def test_a_question_lapses_with_its_cluster(open_list, qtbot):
    wizard = open_list("Name,Cluster,RAM (GB)\nerp,Production,64\nlab,Lab,")
    qtbot.waitUntil(wizard.next.isEnabled)
    click(wizard.next)
    assert not wizard.next.isEnabled()

    tick(wizard.selection.clusters, 1)

    assert wizard.next.isEnabled()


def test_the_customer_and_site_names_reach_every_variant(open_last_step, qtbot):
    wizard = open_last_step(5)

    qtbot.keyClicks(wizard.names.customer, "Contoso")
    qtbot.keyClicks(wizard.names.primary, "Leeds")

    project = wizard.command().apply(Project())
    assert project.document.customer == "Contoso"
    assert {(design.sites[0].name, design.sites[1].name) for design in project.designs} == {("Leeds", "Secondary site")}


def test_a_question_is_marked_at_its_row_and_its_answer_can_be_changed(open_list, qtbot):
    wizard = open_list(
        "Name,vCPU,RAM (GB),Disk (GB)\n" + "".join(f"vm{at},2,4,50\n" for at in range(10)) + "web01..04,2,8,60"
    )
    qtbot.waitUntil(wizard.refusal.isVisible)
    page = wizard.columns
    last = page.grid.rowCount() - 1

    assert page.questions.item(0, 0).text() == "Row 12 (web01..04)"
    assert page.grid.verticalHeaderItem(last).text() == "12"
    assert "several VMs" in page.grid.item(last, 0).toolTip()
    assert page.totals.text().startswith("11 of 11 VMs selected: 22 vCPUs")
    assert not wizard.next.isEnabled()

    for answer, totals in (
        ("Take as several VMs", "14 of 14 VMs selected: 28 vCPUs"),
        ("Leave out", "10 of 10 VMs selected: 20 vCPUs"),
    ):
        box = page.questions.cellWidget(0, 2)
        box.activated.emit(box.findText(answer))
        qtbot.waitUntil(lambda totals=totals: page.totals.text().startswith(totals))
        assert box.currentText() == answer
    click(wizard.next)
    assert not wizard.warnings.isVisible()


def test_a_clean_list_shows_its_totals_and_no_warning(open_wizard, qtbot, tmp_path):
    wizard = open_wizard(inventory(tmp_path, 5))
    qtbot.waitUntil(wizard.next.isEnabled)

    assert (
        wizard.columns.totals.text() == "5 of 5 VMs selected: 20 vCPUs, 64\u00a0GiB of memory, 1,000\u00a0GiB of disks"
    )
    assert (wizard.columns.questions.isVisible(), wizard.warnings.isVisible()) == (False, False)


def test_a_list_that_is_used_whole_has_no_table_of_what_is_not(open_list):
    assert not open_list("Name,RAM (GB)\nweb,4\n").columns.unused.isVisible()


def test_variants_with_hyper_v_replica_and_at_one_site_are_typed(open_last_step):
    wizard = open_last_step(100)

    wizard.target.counts.setText("3+1 Replica, 3+0")

    assert labels(wizard.target.variants)[-2:] == ["3+1 Replica", "3+0 single-site"]
    assert [design.label for design in wizard.command().others[-2:]] == ["3+1 Replica", "3+0 single-site"]


def test_the_variants_have_the_chosen_product_protocol_and_interval(open_last_step):
    wizard = open_last_step(5)

    set_up(wizard.target.button, "other-replication", "iSCSI")
    wizard.target.options.any_interval.setText("1 h")

    design = wizard.command().design
    assert (design.san, design.label, design.replica.interval_s) == ("iscsi", "2+1 DR", 3600)


def test_a_variant_stays_unticked_on_another_product(open_last_step):
    wizard = open_last_step(5)
    tick(wizard.target.variants, labels(wizard.target.variants).index("2+2"))

    set_up(wizard.target.button, "powerstore-metro")

    command = wizard.command()
    assert "2+2" in labels(wizard.target.variants)
    assert "2+2" not in [design.label for design in (command.design, *command.others)]
