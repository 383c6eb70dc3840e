"""Presets: placed and chosen in one step, each value says that it is the preset's, and one's own stand beside them."""

from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMenu

from designer.app.bars.palette_rail import PaletteRail
from designer.app.commands.actions import ActionSet
from designer.app.panels.properties.inspector import Inspector
from designer.app.services.presets import PresetLibrary
from designer.costs.parts import array_parts
from designer.costs.pricing import Pricing
from designer.editing.commands.prices import SetPriceList
from designer.editing.support.new_elements import ElementKind
from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.persistence.user_presets import UserPreset, load_user_presets, save_user_presets
from designer.planning.blueprint import Blueprint, build
from tests.support.estates import estate
from tests.support.price_lists import array, list_of, server
from tests.support.widgets import choose_data, exposed
from tests.support.windows import one_undo_step

pytestmark = pytest.mark.every_case


@pytest.fixture
def inspector(controller, context, qtbot) -> Inspector:
    made = exposed(qtbot, Inspector(controller, context))
    controller.select(("p1",))
    return made


def _use(inspector: Inspector, name: str) -> None:
    choose_data(inspector.form.preset_bar.choice, name)


def test_choosing_a_preset_is_one_step_and_its_values_say_so(inspector, controller) -> None:
    with one_undo_step(controller):
        _use(inspector, "4 × 8 cores, 256 GiB")

        node = controller.design.node("p1")
        assert (node.sockets, node.cores_per_socket, node.memory_mib) == (4, 8, 256 * 1024)
        assert inspector.row("threads_per_core").origin == "preset"
        assert [inspector.row(path).origin for path in ("memory_mib", "sockets")] == ["set", "set"]
        assert inspector.row("name").origin == "set"


def test_choosing_none_keeps_the_values_and_lets_go_of_the_preset(inspector, controller) -> None:
    _use(inspector, "4 × 8 cores, 256 GiB")

    _use(inspector, "")

    node = controller.design.node("p1")
    assert (node.preset, node.sockets) == ("", 4)
    assert inspector.row("memory_mib").origin == "set"


def test_arrays_that_are_selected_together_take_a_preset_in_one_step(inspector, controller) -> None:
    with one_undo_step(controller):
        controller.select(("array-p", "array-s"))
        name = inspector.form.preset_bar.choice.itemData(2)

        _use(inspector, name)

        assert {array.preset for array in controller.design.arrays} == {name}


def test_a_value_typed_over_the_preset_goes_back_to_it(inspector, controller) -> None:
    _use(inspector, "4 × 8 cores, 256 GiB")
    row, threads = inspector.row("threads_per_core"), controller.design.node("p1").threads_per_core
    assert row.reset.isHidden()

    row.committed.emit("threads_per_core", 4)
    assert row.origin == "entered"
    assert not row.reset.isHidden()
    QTest.mouseClick(row.reset, Qt.MouseButton.LeftButton)

    assert controller.design.node("p1").threads_per_core == threads
    assert row.origin == "preset"
    assert row.reset.isHidden()


def test_ones_own_preset_is_kept_for_other_projects_and_forgotten_again(
    inspector, controller, context, tmp_path
) -> None:
    inspector.row("memory_mib").committed.emit("memory_mib", 384 * 1024)

    inspector.form.preset_bar.save_as_preset("Our blade")

    assert controller.design.node("p1").preset == "Our blade"
    again = PresetLibrary(Path(context.preferences.folder) / "presets.json").of(ElementKind.NODE)[-1]
    assert (again.name, again.value("memory_mib"), again.is_own) == ("Our blade", 384 * 1024, True)
    inspector.form.preset_bar.forget()
    assert load_user_presets(Path(context.preferences.folder) / "presets.json") == ()
    assert controller.design.node("p1").memory_mib == 384 * 1024


def test_the_palette_offers_every_preset_with_its_source_and_grade(context, qtbot) -> None:
    palette = PaletteRail(context, ActionSet(context))
    qtbot.addWidget(palette)
    palette.more.aboutToShow.emit()

    offered = [entry for menu in palette.more.findChildren(QMenu) for entry in menu.actions()]

    assert {(entry.text(), entry.toolTip()) for entry in offered} == {
        (context.text(preset.title), context.text(preset.source_text)) for preset in context.presets.all()
    }


def test_an_assumption_of_the_program_says_so(inspector, controller) -> None:
    controller.select(("vm-01",))

    assert inspector.row("dirty_mib_s").origin == "assumed"


@pytest.mark.parametrize(
    "content", ["", "[]", "{}", '{"format": "geocluster/presets/1", "presets": [3, {"kind": "vm"}]}']
)
def test_a_damaged_file_of_presets_offers_nothing_and_harms_nothing(tmp_path: Path, content: str) -> None:
    path = tmp_path / "presets.json"
    path.write_text(content, "utf-8")

    assert load_user_presets(path) == ()
    for name in ("first", "second"):
        save_user_presets(path, (UserPreset("node", name, ()),))
    assert (tmp_path / "presets.json.bak").read_text("utf-8") == content


def test_a_preset_of_the_catalogue_is_read_in_the_language_of_the_window_and_kept_under_its_own_name() -> None:
    preset = next(one for one in PresetLibrary().of(ElementKind.NODE) if one.name == "2 × 12 cores, 128 GiB")

    assert preset.title.text == "{sockets} × {n} core, {ram}"
    assert dict(preset.title.params)["n"] == 12
    assert dict(preset.whole)["preset"] == "2 × 12 cores, 128 GiB"


def test_an_own_preset_cannot_hide_behind_the_name_of_a_shipped_one(inspector, controller, context) -> None:
    before = context.presets.of(ElementKind.NODE)
    controller.select(("p1",))

    inspector.save_preset(before[0].name)

    assert context.presets.of(ElementKind.NODE) == before


def test_several_elements_go_back_to_their_preset_in_one_step(inspector, controller) -> None:
    controller.select(("p1", "p2"))
    _use(inspector, "4 × 8 cores, 256 GiB")
    row, threads = inspector.row("threads_per_core"), controller.design.node("p1").threads_per_core
    row.committed.emit("threads_per_core", 4)
    row.left.emit()
    typed = controller.project

    assert not row.reset.isHidden()
    QTest.mouseClick(row.reset, Qt.MouseButton.LeftButton)

    assert [controller.design.node(key).threads_per_core for key in ("p1", "p2")] == [threads] * 2
    controller.undo()
    assert controller.project is typed


@pytest.mark.parametrize(("entry", "count"), [(0, 2), (1, 3), (2, 5)])
def test_a_server_model_reaches_a_site_a_variant_or_all_in_one_step(inspector, controller, entry, count) -> None:
    controller.adopt(Project(designs=(build(Blueprint(2, 1)), build(Blueprint(1, 1)))), None)
    controller.select(("p1",))
    _use(inspector, "4 × 8 cores, 256 GiB")
    before = controller.project

    inspector.form.preset_bar.spread.menu().actions()[entry].trigger()

    old, new = ([node for design in each.designs for node in design.nodes] for each in (before, controller.project))
    assert sum((node.sockets, node.memory_mib) == (4, 256 * 1024) for node in new) == count
    assert [(node.name, node.nics) for node in new] == [(node.name, node.nics) for node in old]
    controller.undo()
    assert controller.project is before


def test_the_servers_of_the_price_list_are_offered_first_until_it_goes(workspace) -> None:
    window, controller = workspace.window, workspace.controller
    window.files.new_from(Project(designs=(build(Blueprint(1, 1, vms=1)),)))
    listed = server(40, 640, 20_000, name="Model 40", number="M-40")
    controller.run(SetPriceList(list_of(server(16, 128, 5000), listed)))
    controller.select(("p1",))
    inspector = window.each.inspector

    assert inspector.form.preset_bar.choice.itemText(2) == "Model 40: 2 × 20 cores, 640\u00a0GiB"
    assert window.canvas.placer.find(f"preset:node:{listed.preset_name}") is not None
    _use(inspector, listed.preset_name)
    assert (controller.design.node("p1").cores_per_socket, controller.design.node("p1").memory_mib) == (20, 640 * 1024)

    controller.undo()
    controller.undo()
    assert window.canvas.placer.find(f"preset:node:{listed.preset_name}") is None


def test_a_listed_array_far_above_the_need_can_be_picked_and_has_its_own_price(workspace) -> None:
    window, controller = workspace.window, workspace.controller
    window.files.new_from(Project(designs=(estate("storage-replica", (1, 1), 2),)))
    wanted = array(51_200, 70_000, name="Flash 50", number="F-50")
    mirrored = array(61_440, 90_000, kind=ProductKind.ACTIVE_ACTIVE_ARRAY)
    controller.run(SetPriceList(list_of(wanted, array(51_200, 40_000), mirrored)))
    controller.select(("array-p", "array-s"))
    inspector = window.each.inspector

    assert inspector.form.preset_bar.choice.itemText(1) == "Flash 50: 51,200\u00a0GiB"
    assert inspector.form.preset_bar.choice.findData(mirrored.preset_name) == 3
    _use(inspector, wanted.preset_name)

    (part,) = array_parts(controller.design)
    cost = Pricing(controller.design, controller.project.prices).cost_of(part)
    assert (cost.listing.part_number, cost.purchase) == ("F-50", 2 * 70_000)
