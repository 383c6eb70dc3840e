"""Edit VMs opens the table of VMs as a page, with a filter, totals and one tier for several rows."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.document.document_controller import Mode
from designer.app.panels.tables.service_dialog import ServiceDialog
from designer.app.panels.tables.vm_sheet import VmSheet
from designer.app.services.notices import Notice
from designer.base.texts import msg
from designer.model.project import Project
from designer.model.services import services_of
from designer.model.workload import ServiceKind
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.widgets import paste_into
from tests.support.windows import one_undo_step

pytestmark = pytest.mark.every_case

CTRL = Qt.KeyboardModifier.ControlModifier


@pytest.fixture
def window(open_window):
    return open_window(Project(designs=(built(Blueprint(2, 1, vms=12)), built(Blueprint(1, 1, vms=12)))))


@pytest.fixture
def controller(window, workspace):
    return workspace.controller


@pytest.fixture
def sheet(window) -> VmSheet:
    window.pages.vms_asked.emit()
    return window.pages.vm_sheet


def choose_tier(sheet: VmSheet, title: str) -> None:
    sheet.tier_menu.aboutToShow.emit()
    next(action for action in sheet.tier_menu.actions() if action.text() == title).trigger()


def test_escape_leaves_the_open_cell_then_the_filter_and_then_the_page(sheet, window, controller):
    table = sheet.editor.table
    assert window.focusWidget() is table
    assert [spec.path for spec in sheet.editor.model.columns[:5]] == [
        *("name", "tier", "vcpus", "memory.startup_mib", "disk_gib")
    ]
    table.choose(0)
    QTest.keyClick(table, Qt.Key.Key_X)
    QTest.keyClick(window.focusWidget(), Qt.Key.Key_Escape)
    QTest.keyClick(table, Qt.Key.Key_F, CTRL)
    QTest.keyClicks(window.focusWidget(), "vm-1")
    assert len(sheet.editor.model.elements) == 3
    QTest.keyClick(sheet.filter, Qt.Key.Key_Escape)
    assert (sheet.isVisible(), len(sheet.editor.model.elements), controller.is_clean) == (True, 12, True)

    QTest.keyClick(table, Qt.Key.Key_Escape)

    assert (sheet.isVisible(), controller.mode) == (False, Mode.DESIGN)


def test_the_totals_follow_the_filter_and_an_edit(sheet):
    assert sheet.totals.text().startswith("12 VMs · 24 vCPUs")

    sheet.filter.setText("vm-1")
    assert sheet.totals.text().replace("\u00a0", " ") == "3 of 12 VMs · 6 vCPUs · 12 GiB of memory · 240 GiB of disks"

    model = sheet.editor.model
    model.setData(model.index(0, 2), "10")
    model.setData(model.index(0, 0), "stays in view")
    assert sheet.totals.text().startswith("3 of 12 VMs · 14 vCPUs")


def test_the_filtered_vms_get_one_tier_in_all_variants_and_one_step(sheet, controller):
    with one_undo_step(controller):
        sheet.filter.setText("vm-1")
        QTest.keyClick(sheet.editor.table, Qt.Key.Key_A, CTRL)

        choose_tier(sheet, "New tier…")
        prompt = QApplication.activeModalWidget()
        QTest.keyClicks(prompt.line, "Gold")
        QTest.keyClick(prompt.line, Qt.Key.Key_Return)

        for design in controller.project.designs:
            assert list(design.cluster.requirements.tier_by_name) == ["Gold"]
            assert [vm.name for vm in design.vms if vm.tier == "Gold"] == ["VM-10", "VM-11", "VM-12"]


def test_a_tier_needs_selected_rows(sheet, window, controller):
    choose_tier(sheet, "New tier…")

    assert "Select the VMs first" in str(window.strip.notice.message)
    assert controller.is_clean


def test_pasting_and_clearing_leave_the_hidden_rows_alone(sheet, controller):
    table = sheet.editor.table
    QGuiApplication.clipboard().setText("Name\tTier\nVM-01\tGold\nVM-10\tGold\n")
    sheet.editor.paste()
    sheet.filter.setText("vm-1")

    table.choose(0, 2)
    paste_into(table, "8\n6\n")
    table.choose(0, 1)
    QTest.keyClick(table, Qt.Key.Key_Delete)

    assert [vm.vcpus for vm in controller.design.vms] == [*[2] * 9, 8, 6, 2]
    assert [vm.name for vm in controller.design.vms if vm.tier] == ["VM-01"]


def test_a_new_row_appears_in_spite_of_the_filter(sheet):
    sheet.filter.setText("nothing")

    sheet.add.click()

    assert sheet.totals.text().startswith("1 of 13 VMs")


def test_an_edit_can_be_kept_to_the_shown_variant(sheet, window):
    sheet.editor.model.setData(sheet.editor.model.index(0, 2), "4")

    assert str(window.strip.notice.action_text) == "Change only this variant"


def test_a_long_notice_stays_below_the_table(sheet, window, controller):
    controller.notify(Notice(msg("{value}", value="A sentence that goes on. " * 12)))

    table = sheet.editor.table
    assert window.strip.show_all.isVisible()
    assert table.mapTo(window, QPoint(0, table.height())).y() <= window.strip.y()


def test_selected_vms_become_one_service_in_every_variant(sheet, window, controller):
    sheet.editor.table.choose(0)
    QTest.keyClick(sheet.editor.table, Qt.Key.Key_Down, Qt.KeyboardModifier.ShiftModifier)
    with one_undo_step(controller):
        sheet.mark_service.click()
        dialog = window.findChild(ServiceDialog)
        dialog.name.setText("Orders")
        dialog.kinds[ServiceKind.SYNC_GROUP].click()
        dialog.buttons.main.click()

        marks = [[(it.name, len(it.members)) for it in services_of(design)] for design in controller.project.designs]
        assert marks == [[("Orders", 2)]] * 2
