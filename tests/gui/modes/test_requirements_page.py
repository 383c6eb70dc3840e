"""The Requirements page states each fact once for all variants."""

import pytest
from PySide6.QtCore import QEvent, Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QMenu

from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.modes.requirements.backup_dialog import BackupDialog
from designer.app.modes.requirements.fit_cards import FitCards
from designer.app.modes.requirements.owned_dialog import OwnedDialog
from designer.app.modes.requirements.requirements_page import RequirementsPage
from designer.app.panels.properties.inspector_form import sections_for
from designer.app.panels.tables.cell_grid import CellGrid
from designer.app.panels.tables.cell_model import CellModel
from designer.app.panels.tables.table_cells import Rows
from designer.app.services.context import build_context
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.differences import differences
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import estimate_text, largest_vm_restore
from designer.model.backup import SOUND_POLICY, BackupPolicy, CopyPlace
from designer.model.equipment import EquipmentKind
from designer.model.era import Era
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.site import SiteRole
from designer.model.write_load import write_load
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint
from designer.planning.owned_equipment import LotKey
from tests.support.blueprints import built
from tests.support.widgets import choose_data, exposed, paste_into
from tests.support.windows import activated, one_undo_step

pytestmark = pytest.mark.slow


def pair(**second) -> Project:
    usual = {"vms": 2, "distance_km": 30}
    return Project(designs=(built(Blueprint(1, 1, **usual)), built(Blueprint(2, 1, **usual | second))))


@pytest.fixture
def project():
    return pair()


@pytest.fixture
def page(qtbot, controller, context, monkeypatch):
    monkeypatch.setattr(FitCards, "_update", lambda _cards: None)  # they have their own tests
    return activated(qtbot, RequirementsPage(controller, context), 1366, 660)


def enter(page, name, text, end=Qt.Key.Key_Return):
    page.focus_field(name)
    editor = page.editors[name]
    editor.input.selectAll()
    QTest.keyClicks(editor.input, text)
    if end:
        QTest.keyClick(editor.input, end)
    return editor


def paste(page, text):
    paste_into(page.networks, text)


@pytest.mark.parametrize(
    ("name", "text", "read", "value"),
    [
        ("growth", "30", lambda design: design.cluster.requirements.workload_growth_percent, 30),
        ("writes", "40", lambda design: write_load(design).whole.average_mib_s, 40),
        ("distance", "0", lambda design: design.cluster.requirements.one_location, True),
        ("evacuation", "4 h", lambda design: design.cluster.requirements.evacuation_s, 14_400),
        ("vm-traffic", "25", lambda design: design.cluster.requirements.vm_traffic_mbit, 25),
        ("distance", "60 km", lambda design: design.network_links[0].distance_km, 60),
        ("site-name:secondary", "Brno", lambda design: design.name_of("site-s"), "Brno"),
        ("host-name:primary", "PRG-HV01", lambda design: design.name_of("p1"), "PRG-HV01"),
        ("domain", "corp.example", lambda design: design.cluster.requirements.domain, "corp.example"),
        ("change-rate", "2.5", lambda design: design.cluster.change_percent, 2.5),
        ("blackout", "2 s", lambda design: design.cluster.targets.blackout_ms, 2000),
    ],
)
def test_one_typed_value_reaches_all_variants_in_one_step(page, controller, name, text, read, value):
    with one_undo_step(controller):
        assert enter(page, name, text).input.hasFocus()
        assert [read(design) for design in controller.project.designs] == [value, value]


def test_each_case_has_its_own_targets_and_tab_goes_on(page, controller):
    enter(page, "rto", "15 min", Qt.Key.Key_Tab)
    assert page.editors["site-rto"].input.hasFocus()
    assert enter(page, "site-rpo", "0").input.text() == "0\u00a0s"
    page.editors["automatic-site-recovery"].input.click()

    cluster = controller.project.designs[1].cluster
    assert cluster.recovery_targets(FailureCase.COMPONENT) == RecoveryTargets(900, None, is_automatic=True)
    assert cluster.recovery_targets(FailureCase.SITE) == RecoveryTargets(None, 0, is_automatic=False)


def test_typing_an_assumed_value_confirms_it(page):
    for name in ("headroom", "writes", "peak-writes"):
        assert page.editors[name].mark.text() == "assumed"
        assert not enter(page, name, "10").mark.text()


@pytest.mark.parametrize(
    ("name", "text", "said"), [("rto", "soon", "5\u00a0min"), ("headroom", "95", "90"), ("dns-servers", "10.1", "IP")]
)
def test_refused_text_stays_with_its_reason_until_escape(page, controller, name, text, said):
    before, editor = controller.project, enter(page, name, text)
    assert controller.project is before
    enter(page, "growth", "5")
    assert editor.input.text() == text
    assert said in editor.error.text()

    QTest.keyClick(editor.input, Qt.Key.Key_Escape)
    assert editor.error.isHidden()


def test_a_variant_that_differs_is_named_and_follows_on_request(page, controller):
    controller.adopt(pair(distance_km=200), None)
    note = enter(page, "distance", "60").note
    assert "2+1: 200\u00a0km" in note.text()

    note.linkActivated.emit("0")
    assert controller.project.designs[1].network_links[0].distance_km == 60
    assert note.isHidden()


@pytest.mark.every_case
@pytest.mark.parametrize(("link", "count"), [("0", 2), ("1", 5)])
def test_the_user_chooses_whose_vms_win_and_sees_the_effect(page, controller, link, count):
    controller.adopt(pair(vms=5), None)
    assert "“1+1” in all variants (deletes 3 VMs)" in page.vm_note.text()
    assert "“2+1” in all variants (adds 3 VMs)" in page.vm_note.text()

    page.vm_note.linkActivated.emit(link)
    assert [len(design.vms) for design in controller.project.designs] == [count, count]


@pytest.mark.parametrize(
    "sheet",
    [
        "110\t10.1.0.0/24\t10.1.0.1",
        "Printers\t9\n{name}\t110\t10.1.0.0/24\t10.1.0.1",
        "Network\tGateway\tSubnet\tVLAN\r\n{name}\t10.1.0.1\t10.1.0.0/24\t110\r\n",
    ],
)
def test_pasted_vlans_reach_all_variants_in_one_step(page, controller, project, sheet):
    paste(page, sheet.format(name=controller.design.networks[0].name))

    for network in (design.networks[0] for design in controller.project.designs):
        assert (network.vlan, network.subnet, network.gateway_address) == (110, "10.1.0.0/24", "10.1.0.1")
    controller.undo()
    assert controller.project == project


@pytest.mark.parametrize("sheet", ["110\n9999", "110\t10.1"])
def test_a_bad_cell_refuses_the_whole_paste(qtbot, page, controller, project, sheet):
    with qtbot.waitSignal(controller.noticed):
        paste(page, sheet)
    assert controller.project == project


def test_facts_of_an_empty_project_reach_its_first_cluster(page, controller, context):
    controller.adopt(Project(), None)
    assert page.import_vms.isVisible()
    enter(page, "growth", "35")
    controller.run(NewClusterDialog(context, page, controller).addition())

    assert [design.cluster.requirements.workload_growth_percent for design in controller.project.designs] == [35]


def test_the_wizard_takes_the_facts_of_the_project_and_sizes_for_them(page, controller, context):
    controller.adopt(Project(designs=pair(vm_memory_mib=400 * 1024).designs[1:]), None)
    wizard = NewClusterDialog(context, page, controller)
    assert wizard.vms.isHidden()
    assert wizard.distance.isHidden()

    controller.run(wizard.addition())
    assert not differences(controller.project.designs)
    assert min(node.memory_mib for node in controller.project.designs[1].nodes) > 400 * 1024


def test_search_finds_a_field_and_saving_takes_what_is_being_typed(open_window, workspace, project, tmp_path):
    window, path = open_window(project), tmp_path / "facts.geocluster"
    workspace.controller.saved_as(path)
    assert not window.pages.has("requirements")

    next(entry for entry in window.search.finder.entries() if entry.text == "Domain").run()
    QTest.keyClicks(window.focusWidget(), "corp.example")
    window.actions_set.trigger("file.save")
    assert load(path).designs[1].cluster.requirements.domain == "corp.example"

    window.pages.requirements.edit_vms.click()
    assert window.pages.vm_sheet.isVisible()
    window.actions_set.trigger("mode.requirements")
    assert window.pages.requirements.isVisible()


def opened(button):
    QTest.keyClick(button, Qt.Key.Key_Return)
    return QApplication.activeModalWidget()


def add_erp(page, controller):
    dialog = opened(page.tiers.add)
    for line, text in ((dialog.name, "ERP"), (dialog.pattern, "*1"), (dialog.site.rpo, "0")):
        QTest.keyClicks(line, text)
    assert dialog.count.text() == f"1 VM matches: {controller.design.vms[0].name}"
    dialog.buttons.main.click()


def test_one_form_adds_a_tier_to_all_variants_and_its_table_replaces_the_fields(page, controller):
    before = controller.project
    add_erp(page, controller)
    for design in controller.project.designs:
        assert design.cluster.requirements.tiers == (Tier(name="ERP", site=TierTargets(rpo_s=0, is_automatic=True)),)
        assert [vm.tier for vm in design.vms] == ["ERP", ""]
    assert [cells[0].text() for cells in page.tiers.cells if cells[0].isVisible()] == ["ERP", "Other VMs"]
    assert [cell.text().endswith("(assumed)") for cell in page.tiers.cells[0][2:]] == [True, False]
    assert page.editors["site-rpo"].isHidden()
    controller.undo()
    assert (controller.project, page.tiers.isHidden(), page.editors["site-rpo"].isHidden()) == (before, True, False)


def test_the_other_vms_have_the_designs_targets_and_a_wrong_time_is_refused(page, controller):
    add_erp(page, controller)
    dialog = opened(page.tiers.cells[1][3])
    for text in ("soon", "99999 h", "4 h"):
        assert dialog.isVisible()
        QTest.keyClicks(dialog.focusWidget(), text)
        dialog.buttons.main.click()
    assert [controller.design.cluster.recovery_targets(case).rto_s for case in FailureCase] == [None, 14_400]


def test_an_rto_of_hours_allows_manual_recovery_in_one_undo_step(page, controller):
    with one_undo_step(controller):
        enter(page, "site-rto", "8 h")
        targets = [design.cluster.recovery_targets(FailureCase.SITE) for design in controller.project.designs]
        assert targets == [RecoveryTargets(28_800, None, is_automatic=False)] * 2


@pytest.mark.every_case
@pytest.mark.parametrize("line", [0, 1], ids=["tier", "other VMs"])
@pytest.mark.parametrize("ticks_again", [False, True])
def test_an_rto_of_hours_clears_the_dialogs_tick_which_can_be_set_again(page, controller, line, ticks_again):
    add_erp(page, controller)
    dialog = opened(page.tiers.cells[line][3])
    QTest.keyClicks(dialog.site.rto, "8 h")
    assert not dialog.site.automatic.isChecked()
    if ticks_again:
        dialog.site.automatic.click()
    dialog.buttons.main.click()
    cluster = controller.design.cluster
    targets = (cluster.requirements.tiers[0].site, cluster.recovery_targets(FailureCase.SITE))[line]
    assert (targets.rto_s, targets.is_automatic) == (28_800, ticks_again)


def test_a_tick_that_was_set_beside_an_rto_of_hours_survives_another_rto(page, controller):
    add_erp(page, controller)
    for rto in ("8 h", "1 h"):
        dialog = opened(page.tiers.cells[0][3])
        dialog.site.rto.clear()
        QTest.keyClicks(dialog.site.rto, rto)
        if rto == "8 h":
            dialog.site.automatic.click()
        dialog.buttons.main.click()
        QApplication.sendPostedEvents(None, QEvent.Type.DeferredDelete)

    targets = controller.design.cluster.requirements.tiers[0].site
    assert (targets.rto_s, targets.is_automatic) == (3600, True)


def test_a_tier_is_moved_and_deleted_from_its_name(page, controller, monkeypatch):
    menus = []
    monkeypatch.setattr(QMenu, "popup", lambda menu, _at: menus.append(menu))
    add_erp(page, controller)
    for line, action, order in ((0, 2, ["", "ERP"]), (1, 3, [""])):
        page.tiers.cells[line][0].click()
        menus.pop().actions()[action].trigger()
        assert [list(design.cluster.requirements.tier_ranks) for design in controller.project.designs] == [order] * 2


def test_the_vm_table_and_the_inspector_show_the_tiers_priority(page, controller, context, qtbot):
    add_erp(page, controller)
    cells = CellModel(controller, context)
    cells.rows = Rows.VMS
    cells.take(controller.design)
    paths = [spec.path for spec in cells.columns]
    at = paths.index("tier")
    priority = paths.index("priority")
    assert cells.setData(cells.index(1, at), "erp")
    cells.take(design := controller.design)
    assert [cells.text_at(1, at), cells.text_at(1, priority)] == ["ERP", "High"]
    assert not cells.setData(cells.index(1, priority), "Low")
    entries = {spec.path: dict(spec.entries) for part in sections_for(design, design.vms) for spec in part.fields}
    assert (list(entries["tier"]), str(entries["priority"]["medium"])) == (["ERP", ""], "High, set by the tier")
    qtbot.addWidget(table := CellGrid(cells))
    table.show()
    table.scrollTo(cells.index(1, len(paths) - 1))
    assert cells.headerData(1, Qt.Orientation.Vertical) == design.vms[1].name
    assert table.viewport().rect().contains(table.visualRect(cells.index(1, len(paths) - 1)))


@pytest.mark.parametrize("project", [Project()])
def test_an_empty_project_takes_a_tier_that_is_restored_from_backup(page, controller):
    dialog = opened(page.tiers.add)
    QTest.keyClicks(dialog.name, "Test")
    dialog.site.exempt.click()
    assert not dialog.site.follows.isChecked()
    dialog.buttons.main.click()
    assert controller.design.cluster.requirements.tiers == (Tier(name="Test", from_backup=True, after_others=True),)


def test_version_and_swap_reach_every_variant(page, controller):
    enter(page, "site-name:primary", "Brno")
    enter(page, "site-name:secondary", "Vyskov")
    version = page.editors["era"].input

    choose_data(version, "2012r2")
    page.swap.click()

    for design in controller.project.designs:
        assert (design.eras, design.name_of("site-p")) == ({Era.W2012R2}, "Vyskov")


def test_owned_equipment_is_stated_in_one_dialog_and_listed(page, controller, qtbot):
    page.owned.button.click()
    dialog = page.findChild(OwnedDialog)
    servers, link = dialog.lots[LotKey(EquipmentKind.SERVER, SiteRole.PRIMARY)], dialog.lots[LotKey(EquipmentKind.LINK)]

    for field, value in ((servers.count, 2), (servers.cores, 16), (servers.memory, 512), (link.count, 1)):
        field.setValue(value)
    dialog.buttons.main.click()

    assert [[node.id for node in it.nodes if node.owned] for it in controller.project.designs] == [["p1"], ["p1", "p2"]]
    assert controller.design.node("p1").cpu_family == ""  # nobody named the CPUs
    listed = "2 servers at the primary site (2 × 16 cores, 512\u00a0GiB); 1 inter-site link (1\u00a0Gbit/s)"
    qtbot.waitUntil(lambda: page.owned.text.text() == listed)


def policies(controller):
    return [design.cluster.requirements.backup for design in controller.project.designs]


def add_backup(page, qtbot):
    page.focus_field("backup")
    QTest.keyClick(page.focusWidget(), Qt.Key.Key_Space)
    qtbot.waitUntil(page.backup.remove.isVisible)


def test_one_key_states_a_sound_backup_policy_and_one_removes_it(page, controller, qtbot):
    add_backup(page, qtbot)
    assert policies(controller) == [SOUND_POLICY] * 2
    assert "immutable for 14 days" in page.backup.text.text()

    QTest.keyClick(page.focusWidget(), Qt.Key.Key_Backtab)
    QTest.keyClick(page.focusWidget(), Qt.Key.Key_Space)
    assert policies(controller) == [None] * 2
    assert page.backup.button.hasFocus()
    controller.undo()
    assert policies(controller) == [SOUND_POLICY] * 2


def test_a_backup_policy_can_precede_the_first_variant(page, controller, qtbot):
    controller.adopt(Project(), None)
    qtbot.waitUntil(page.import_vms.isVisible)
    add_backup(page, qtbot)

    assert policies(controller) == [SOUND_POLICY]


def test_without_a_copy_the_dialog_shows_the_lock_as_the_repositorys(page, controller, qtbot):
    policy = BackupPolicy(copy_place=CopyPlace.NONE, immutable_days=30)
    controller.run(SetFact(controller.project.designs[0].id, "backup", policy))
    qtbot.waitUntil(page.backup.remove.isVisible)
    page.backup.button.click()
    dialog = page.findChild(BackupDialog)
    assert dialog.lines["repository_immutable_days"].text().startswith("30")
    assert not dialog.lines["immutable_days"].isEnabled()

    dialog.lines["repository_immutable_days"].clear()
    dialog.buttons.main.click()
    assert policies(controller) == [BackupPolicy(copy_place=CopyPlace.NONE)] * 2


def test_the_backup_dialog_folds_its_assumptions_and_shows_their_result(page, controller, context, qtbot):
    add_backup(page, qtbot)
    page.backup.button.click()
    dialog = page.findChild(BackupDialog)
    plan = backup_plan(controller.design)
    before = dialog.outcome.text()

    assert not dialog.lines["restore_mb_s"].isVisible()
    assert f"needs {plan.ordered_tib(plan.repository)}\u00a0TiB" in before
    assert context.text(estimate_text(largest_vm_restore(controller.design, plan).rto_s)) in before

    dialog.lines["restore_mb_s"].setText("10")
    assert dialog.outcome.text() != before
    assert policies(controller) == [SOUND_POLICY] * 2


def test_czech_labels_and_choices_are_whole_on_a_narrow_page(qtbot, controller, preferences, tasks):
    preferences.language = "cs"
    page = exposed(qtbot, RequirementsPage(controller, build_context(preferences, tasks)), 1280, 660)
    QApplication.processEvents()

    for name in ("era", "accepted-storage", "restart-on-site"):
        field = page.editors[name].input
        assert field.width() >= field.sizeHint().width(), name


def test_a_sizing_choice_is_made_for_all_variants_or_for_one(page, controller):
    tick, scope = page.sizing.ticks["same_servers"], page.sizing.scope

    def choices() -> list[bool]:
        return [design.cluster.same_servers for design in controller.project.designs]

    tick.click()
    assert choices() == [True, True]

    QTest.keyClick(scope, Qt.Key.Key_Down)
    tick.click()
    assert choices() == [False, True]

    QTest.keyClick(scope, Qt.Key.Key_Up)
    assert tick.checkState() is Qt.CheckState.PartiallyChecked
    assert page.sizing.note.text() == "Same server size at both sites: only in 2+1."
    tick.click()
    assert choices() == [True, True]
    tick.click()
    assert choices() == [False, False]


def test_requirements_and_risks_open_from_the_page_and_are_counted(window):
    window.actions_set.trigger("document.registers")
    dialog = QApplication.activeModalWidget()
    dialog.add.click()
    dialog.buttons.main.click()

    assert window.pages.requirements.registers.text.text() == "Requirements 1"


def test_the_backup_dialog_refuses_an_impossible_value_and_is_one_step(page, controller, qtbot):
    add_backup(page, qtbot)
    page.backup.button.click()
    dialog = page.findChild(BackupDialog)
    assert {*dialog.lines, *dialog.places, *dialog.ticks} == set(BackupPolicy.model_fields)

    for name, text in {"retention_days": "30", "immutable_days": "", "replacement_wait_s": "3 days"}.items():
        dialog.lines[name].setText(text)
    dialog.ticks["owned"].click()
    QTest.keyClick(dialog.places["copy_place"], Qt.Key.Key_Down)
    dialog.lines["restore_mb_s"].setText("0")
    dialog.buttons.main.click()
    assert dialog.lines["restore_mb_s"].isVisible()
    assert dialog.error.text() == "Backup and restore rate: must be at least 1\u00a0MB/s"
    assert policies(controller) == [SOUND_POLICY] * 2

    dialog.lines["restore_mb_s"].clear()
    dialog.buttons.main.click()
    stated = BackupPolicy(retention_days=30, replacement_wait_s=259_200, owned=True, copy_place=CopyPlace.OUTSIDE)
    assert policies(controller) == [stated.evolve(repository_immutable_days=14)] * 2
    controller.undo()
    assert policies(controller) == [SOUND_POLICY] * 2


def test_a_data_reduction_is_confirmed_beside_its_field(page, controller, qtbot):
    tick = page.editors["confirmed:data-reduction"]
    assert tick.isHidden()
    assert not enter(page, "reduction-ratio", "0.5").error.isHidden()

    enter(page, "reduction-ratio", "2,5:1")
    qtbot.waitUntil(tick.isVisible)
    tick.input.click()

    requirements = [design.cluster.requirements for design in controller.project.designs]
    assert [(stated.data_reduction, stated.confirmed) for stated in requirements] == [(2.5, ("data-reduction",))] * 2
