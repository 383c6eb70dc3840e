"""The tabs of the variants."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from designer.app.bars.variant_tabs import VariantTabs
from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.window.main_window import MainWindow
from designer.editing.commands.elements import RenameElement
from designer.model.design import Design
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

pytestmark = pytest.mark.slow


def test_the_tabs_are_as_wide_as_their_texts_whatever_was_open_before(
    open_window: Callable[[Project], MainWindow],
) -> None:
    two = build(Blueprint(2, 1))
    three = tuple(two.evolve(id=name, label=f"A long label {name}") for name in ("a", "b", "c"))
    open_window(Project(title="Three", designs=three, recommended="b"))
    window = open_window(Project(title="One", designs=(two.evolve(label="Design"),)))
    QApplication.processEvents()
    tabs = window.findChild(VariantTabs)
    assert tabs is not None
    bar = tabs.bar
    assert bar.width() == bar.tabRect(0).right() + 1


def test_each_variant_is_seen_as_it_was_left(open_window: Callable[[Project], MainWindow]) -> None:
    one, two = build(Blueprint(1, 1)), build(Blueprint(2, 2))
    window = open_window(Project(title="Two", designs=(one, two)))
    view, controller = window.canvas.view, window._controller
    whole = view.current_scale
    view.zoom_to(2.0)
    view.pan_by(-60, -40)
    seen = view.middle()

    controller.show_design(two.id)
    assert view.seen().contains(window.canvas.picture.bounds), "a variant is shown whole at first"

    controller.show_design(one.id)
    assert view.current_scale == pytest.approx(2.0)
    assert (view.middle().x, view.middle().y) == pytest.approx((seen.x, seen.y), abs=2)

    controller.adopt(Project(title="Again", designs=(one, two)), None)
    assert view.current_scale == pytest.approx(whole)


@pytest.mark.qt_log_ignore("This plugin does not support")  # the offscreen platform raises and grabs nothing
def test_the_plus_beside_the_tabs_adds_variants(
    open_window: Callable[[Project], MainWindow],
) -> None:
    window = open_window(Project(title="One", designs=(build(Blueprint(2, 1)),)))
    controller = window._controller

    QTest.mouseClick(window.variants.more, Qt.MouseButton.LeftButton)
    window.findChild(AddVariantsDialog).confirm.click()

    assert [design.label for design in controller.project.designs] == ["2+1", "1+1", "2+2"]


def test_a_node_cut_out_of_one_variant_brings_its_vms_into_another(
    open_window: Callable[[Project], MainWindow],
) -> None:
    full, bare = build(Blueprint(2, 1, vms=6)), build(Blueprint(1, 1, vms=0))
    small = tuple(array.evolve(usable_gib=250) for array in bare.arrays)
    window = open_window(Project(title="Two", designs=(full, bare.evolve(arrays=small))))
    controller = window._controller
    controller.select(("p1",))

    window.actions_set.trigger("edit.cut")
    assert "3 VMs were cut" in str(window.strip.notice.message)
    controller.show_design(bare.id)
    window.actions_set.trigger("edit.paste")

    assert len(controller.project.design(full.id).vms) == 3
    assert [vm.node for vm in controller.design.vms] == ["p1", "p2"]  # their nodes are automatic
    assert str(window.strip.notice.message).startswith("1 VM was not pasted")


def test_the_sites_swap_in_one_step_once_they_can_be_told_apart(open_window: Callable[[Project], MainWindow]) -> None:
    window = open_window(Project(title="One", designs=(build(Blueprint(2, 1, vms=6)),)))
    controller, reported = window._controller, []
    controller.noticed.connect(lambda notice: reported.append(str(notice.message)))
    window.actions_set.trigger("variant.swap_sites")
    assert reported == ["The two sites do not differ yet. Give them names first."]
    controller.run(RenameElement(controller.design_id, "site-s", "Brno"))
    before = controller.project

    controller.select(("site-s",))
    QTest.mouseClick(window.each.inspector.form.findChild(QPushButton, "swapSites"), Qt.MouseButton.LeftButton)

    design = controller.design
    assert (design.name_of("site-p"), design.nodes, design.vms) == (
        "Brno",
        before.designs[0].nodes,
        before.designs[0].vms,
    )
    controller.undo()
    assert controller.project == before

    controller.adopt(Project(designs=(Design(id="empty", label="Empty"),)), None)
    assert not window.actions_set.action("variant.swap_sites").isEnabled()


def test_two_renamings_are_two_steps(window: MainWindow) -> None:
    for label in ("First", "Second"):
        window._variant._rename(label)
    window.actions_set.trigger("edit.undo")

    assert window.canvas.design.label == "First"
