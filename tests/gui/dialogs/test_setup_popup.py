"""The popup for architecture, product and storage, on the canvas and in the dialogs."""

from copy import replace

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.cluster_setup.by_architecture import ClusterSetup
from designer.app.cluster_setup.popup import SetupButton
from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.dialogs.variants.platform_button import PlatformButton
from designer.app.widgets.choice_box import choose
from designer.model.design import Design
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from tests.support.setups import choose_setup, edit_of, set_up
from tests.support.unstretched import replicated, single_site

S2D = "Storage Spaces Direct"


@pytest.fixture
def button(qtbot, context):
    qtbot.addWidget(made := SetupButton(context))
    return made


@pytest.fixture
def wizard(new_cluster):
    new_cluster.vms.setValue(4)
    return new_cluster


@pytest.mark.parametrize(
    ("era", "product", "enabled", "reason"),
    [
        (Era.W2025, "vplex-metro", [True, False, False], "Fibre Channel only"),
        (Era.W2025, "activecluster", [True, True, False], "campus or stretch"),
        (Era.W2025, "s2d-campus", [False, False, True], "has no arrays"),
        (Era.W2012R2, "none", [True, True, False], "needs Windows Server 2016"),
        (Era.W2016, "hyper-v-replica", [True, True, True], "standby"),
    ],
)
def test_storage_that_cannot_exist_is_disabled_with_its_reason(button, era, product, enabled, reason):
    button.show_setup(ClusterSetup(era, product_named(product)))
    popup = button.new_popup()

    assert [option.isEnabled() for option in popup.storage["primary"].buttons] == enabled
    assert reason in popup.hint.text()
    popup.reject()


@pytest.mark.parametrize(
    ("last", "text"),
    [(Qt.Key.Key_Return, "One site · S2D"), (Qt.Key.Key_Escape, "Stretched · Generic active-active · iSCSI")],
)
@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_the_keyboard_chooses_or_discards(button, last, text):
    QTest.keyClick(button, Qt.Key.Key_Space)
    popup = QApplication.activePopupWidget()

    for key in (Qt.Key.Key_Left, Qt.Key.Key_Tab, Qt.Key.Key_Right, last):
        QTest.keyClick(popup.focusWidget(), key)

    assert button.text() == text


def test_an_older_version_keeps_the_architecture_without_the_pool(button):
    set_up(button, "hyper-v-replica", S2D, "iSCSI")
    assert button.text() == "Two clusters · Hyper-V Replica · S2D + iSCSI"

    button.follow(Era.W2012R2)

    assert button.text() == "Two clusters · Hyper-V Replica · iSCSI"


@pytest.mark.sweep
@pytest.mark.parametrize("make", [replicated, lambda: Design(id="empty", label="Empty")])
def test_product_and_protocol_are_one_undo_step_on_the_canvas(qtbot, controller, context, make):
    controller.adopt(before := Project(designs=(make(),)), None)
    qtbot.addWidget(button := PlatformButton(controller, context))

    set_up(button, "other-replication", S2D, "iSCSI")
    assert button.text().endswith("Third-party replication · S2D + iSCSI")

    controller.undo()
    assert controller.project == before


@pytest.mark.slow
def test_node_counts_follow_the_architecture(wizard):
    wizard.counts.setText("3+3")

    for product, counts in (("none", "3"), ("hyper-v-replica", "3+2"), ("activecluster", "3+3")):
        set_up(wizard.storage.button, product)
        assert (wizard.counts.text(), wizard.confirm.isEnabled()) == (counts, True)


@pytest.mark.slow
def test_the_wizard_makes_a_pool_with_a_daily_copy_on_one_host(wizard):
    set_up(wizard.storage.button, "other-replication", S2D)
    wizard.counts.setText("3+1")
    for wrong in ("", "0", "31 d", "daily"):
        wizard.storage.options.any_interval.setText(wrong)
        assert not wizard.confirm.isEnabled()
    wizard.storage.options.any_interval.setText("24 h")

    (design,) = wizard.project().designs
    assert (design.replica.interval_s, [pool.copies for pool in design.pools], design.arrays) == (86_400, [3], ())


@pytest.mark.slow
def test_a_new_variant_takes_name_interval_and_protocol_in_one_undo_step(qtbot, controller, context):
    controller.adopt(before := Project(designs=(single_site(),)), None)
    qtbot.addWidget(dialog := AddVariantsDialog(controller, context))

    set_up(dialog.counts.button, "other-replication", "iSCSI")
    dialog.counts.options.name.setText("Pure ActiveDR")
    dialog.counts.options.any_interval.setText("10 s")
    dialog.accept()

    design = controller.design
    assert (design.label, design.replica.title, design.replica.interval_s) == ("4+3 DR", "Pure ActiveDR", 10)
    assert design.uses_iscsi
    controller.undo()
    assert controller.project == before


@pytest.mark.every_case
def test_the_popup_above_the_canvas_asks_for_the_copies_of_a_pool(qtbot, controller, context):
    controller.adopt(Project(designs=(single_site(),)), None)
    edit = edit_of(qtbot, controller, context)

    choose_setup(edit.popup, "none", S2D)
    choose(edit.storage.options.copies, "4")
    assert not edit.popup.buttons.main.isEnabled()
    choose(edit.storage.options.copies, "2")
    edit.popup.accept()

    assert [pool.copies for pool in controller.design.pools] == [2]


@pytest.mark.every_case
def test_version_product_and_options_are_one_undo_step(qtbot, controller, context):
    controller.adopt(before := Project(designs=(build(replace(todays_blueprint(), vms=4)),)), None)
    edit = edit_of(qtbot, controller, context)

    choose_setup(edit.popup, "powerstore-metro", era=Era.W2022)
    edit.storage.volumes.setValue(6)
    choose(edit.storage.mediator, "none")
    choose_setup(edit.popup, "", "Fibre")
    edit.popup.accept()

    design = controller.design
    assert (design.nodes[0].os, design.san, design.mediator) == (Era.W2022, "fc", None)
    assert sum(lun.csv for lun in design.luns) == 6
    controller.undo()
    assert controller.project == before


@pytest.mark.slow
def test_single_hosts_are_neither_asked_for_a_san_nor_shown_with_one(qtbot, context, controller):
    controller.adopt(Project(designs=(build(replace(todays_blueprint(), primary=1, secondary=1, vms=4)),)), None)
    edit = edit_of(qtbot, controller, context)

    choose_setup(edit.popup, "hyper-v-replica")

    assert edit.storage.volumes.isHidden()
    assert all(options.isHidden() for options in edit.popup.storage.values())
    edit.popup.accept()
    assert edit.button.text().endswith("own disks")
