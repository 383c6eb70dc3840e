"""The window with today's storage products: the wizard, the inspector, variants and the way to the PDF."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton

from designer.analysis.rules.active_active import preferences_differ
from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.dialogs.variants.add_variants import AddVariantsDialog
from designer.app.dialogs.variants.setup_edit import SetupEdit
from designer.app.files.welcome import WelcomePage
from designer.app.formatting.panel_names import PANELS
from designer.app.panels.fields.product_fields import unused_fields
from designer.app.panels.model_tree import ModelTree
from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.tables.table_cells import Rows
from designer.app.panels.tables.table_editor import TableEditor
from designer.app.widgets.choice_box import choose
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.fixes import fix_for
from designer.model.array import PairState
from designer.model.era import Era
from designer.model.products import products_of
from designer.model.project import Project
from designer.model.storage.catalogue import (
    ACTIVE_ACTIVE,
    ACTIVECLUSTER,
    OFFERED,
    S2D_CAMPUS,
    S2D_STRETCH,
    SNAPMIRROR_ACTIVE_SYNC,
    STORAGE_REPLICA,
)
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.exporting import save_one_file
from tests.support.plain_texts import pdf_pages
from tests.support.setups import choose_setup, edit_of, set_up
from tests.support.unstretched import replicated, single_site

pytestmark = pytest.mark.slow

TODAY = pytest.mark.parametrize(
    "product", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS, S2D_STRETCH], ids=lambda one: one.id
)


def project_on(product) -> Project:
    blueprint = Blueprint(2, 2, vms=4, era=Era.W2025, witness=WitnessPlace.CLOUD, storage=StorageChoice(product))
    return Project(designs=(built(blueprint),))


@pytest.fixture
def inspector(qtbot, controller, context) -> Inspector:
    panel = Inspector(controller, context)
    qtbot.addWidget(panel)
    return panel


def test_the_wizard_opens_on_todays_values(new_cluster):
    (blueprint,) = new_cluster.blueprints()

    assert (blueprint.era, blueprint.witness) == (Era.W2025, WitnessPlace.THIRD)
    assert blueprint.storage.product.arbitration is not None


def test_the_classic_cluster_is_one_click_away(new_cluster):
    QTest.mouseClick(new_cluster.classic, Qt.MouseButton.LeftButton)

    assert [built(blueprint) for blueprint in new_cluster.blueprints()] == [built(Blueprint(2, 1))]


def test_every_product_and_version_in_the_wizard_makes_a_design(new_cluster):
    new_cluster.vms.setValue(4)
    for product in OFFERED:
        set_up(new_cluster.storage.button, product.id)
        assert products_of(built(new_cluster.blueprints()[0])) == (product,)
    set_up(new_cluster.storage.button, ACTIVECLUSTER.id)
    for era in reversed(Era):
        choose(new_cluster.era, era.value)
        assert new_cluster.confirm.isEnabled(), new_cluster.refusal.text()


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("typed", "reason"), [("", "such as 2+2"), ("3+3, 4", "such as 2+2"), ("0+2", "not 0"), ("2+99", "not 99")]
)
def test_wrong_node_counts_are_explained(new_cluster, typed, reason):
    new_cluster.counts.setText(typed)

    assert reason in new_cluster.refusal.text()
    assert not new_cluster.confirm.isEnabled()


@TODAY
def test_every_element_is_listed_and_shown_in_its_products_words(qtbot, controller, context, inspector, product):
    controller.adopt(project_on(product), None)
    tree = ModelTree(controller, context)
    qtbot.addWidget(tree)
    labels = set()

    for element in ({type(element): element for element in controller.design.elements()} | {None: None}).values():
        controller.select(() if element is None else (element.id,))
        labels |= {context.text(row.spec.text).casefold() for row in inspector.rows}
        assert len(tree.tree.selectedItems()) == (element is not None)

    assert not [label for label in labels if any(word in label for word in ("r1", "r2", "domino", "limbo", "enabler"))]


@TODAY
def test_every_panel_and_table_shows_the_design(open_window, workspace, product):
    window = open_window(project_on(product))
    workspace.controller.select(("lun-01",))

    for side, titles in PANELS.items():
        for name in titles:
            window.panels.show_panel(side, name)
            QApplication.processEvents()
    editor = window.findChild(TableEditor)
    editor.show_rows(Rows.LUNS)

    columns = range(editor.model.columnCount())
    assert editor.model.text_at(0, 0) == "CSV-01"
    assert product.words.state(PairState.SYNCHRONIZED) in [editor.model.text_at(0, column) for column in columns]
    assert not any("R1" in editor.model.title(column) for column in columns)


def test_the_pool_shows_its_usable_capacity(controller, inspector):
    controller.adopt(project_on(S2D_CAMPUS), None)
    design = controller.design
    for node in design.nodes:
        controller.run(SetProperty(design.id, node.id, "drives", 5))
        controller.run(SetProperty(design.id, node.id, "drive_gib", 1024))
    controller.select((design.pool.id,))

    copies = inspector.row("copies").editor
    copies.activated.emit(copies.findText("4"))

    assert controller.design.pool.copies == 4
    assert inspector.row("usable").editor.text() == "4\u00a0TiB", "20 TiB less four reserve drives, in four copies"


def test_a_csv_shows_how_full_it_is(controller, inspector):
    controller.adopt(project_on(ACTIVECLUSTER), None)
    design = controller.design
    volume = design.vms[0].luns[0]
    controller.run(RemoveElements(design.id, tuple(vm.id for vm in design.vms[1:])))
    controller.run(SetProperty(design.id, design.vms[0].id, "disk_gib", 50))
    controller.run(SetProperty(design.id, volume, "r1.size_gib", 200))
    controller.run(SetProperty(design.id, volume, "r2.size_gib", 200))

    controller.select((volume,))

    assert inspector.row("used_percent").editor.text() == "25\u00a0%"
    assert inspector.row("writable").label.text() == "Preferred side"


@pytest.mark.qt_log_ignore("does not support raise", "grabbing the keyboard")
def test_the_storage_product_is_changed_in_one_undo_step(open_window, workspace):
    before = project_on(ACTIVECLUSTER)
    window = open_window(before)
    workspace.controller.select(("array-p",))
    window.findChild(QPushButton, "changeStorage").click()
    edit = window.findChild(SetupEdit)

    choose_setup(edit.popup, S2D_CAMPUS.id)
    assert "Pure ActiveCluster → Storage Spaces Direct campus" in edit.changes.text()
    assert "Third site → Rack 1 and Rack 2" in edit.changes.text()
    QTest.mouseClick(edit.popup.buttons.main, Qt.MouseButton.LeftButton)

    assert products_of(workspace.controller.design) == (S2D_CAMPUS,)
    window.actions_set.trigger("edit.undo")
    assert workspace.controller.project == before


def test_new_variants_keep_the_storage_and_follow_the_workload(open_window, workspace):
    window, controller = open_window(project_on(STORAGE_REPLICA)), workspace.controller
    window.actions_set.trigger("variant.new")
    dialog = window.findChild(AddVariantsDialog)
    dialog.counts.line.setText("3+3 4 + 2")
    QTest.mouseClick(dialog.confirm, Qt.MouseButton.LeftButton)

    assert controller.design.label == "2+2"  # beside several new ones, the open variant stays
    assert [(len(one.nodes), products_of(one)) for one in controller.project.designs] == [
        (count, (STORAGE_REPLICA,)) for count in (4, 6, 6)
    ]
    controller.run(RemoveElements(controller.design_id, (controller.design.vms[0].id,)))
    assert [len(design.vms) for design in controller.project.designs] == [3, 3, 3]


def test_an_ordinary_job_takes_few_clicks_from_the_welcome_page_to_the_pdf(qtbot, workspace, tmp_path):
    """120 VMs, 3+3 against 4+2 and 2+2, active-active arrays, four CSVs."""
    window, clicked = workspace.window, []
    workspace.context.preferences.last_folder = str(tmp_path)

    def click(widget, typed=""):
        assert widget.isVisible()
        assert widget.isEnabled()
        clicked.append(widget)
        QTest.mouseClick(widget, Qt.MouseButton.LeftButton)
        if typed:
            QTest.keyClick(widget, Qt.Key.Key_A, Qt.KeyboardModifier.ControlModifier)
            QTest.keyClicks(widget, typed)

    window.resize(1280, 800)
    with qtbot.waitExposed(window):
        window.show()
    click(window.findChild(WelcomePage).generate)
    dialog = window.findChild(NewClusterDialog)
    click(dialog.counts, "3+3, 4+2, 2+2")
    click(dialog.vms, "120")
    click(dialog.confirm)
    qtbot.waitUntil(lambda: workspace.controller.is_open)
    click(window.findChild(QPushButton, "mode:document"))
    click(window.tool_bar.export)
    save_one_file(window, tmp_path / "design.pdf")
    qtbot.waitUntil(lambda: any(tmp_path.glob("*.pdf")), timeout=10_000)

    assert len(clicked) <= 15
    assert [
        (design.label, len(design.vms), sum(lun.csv for lun in design.luns), products_of(design))
        for design in workspace.controller.project.designs
    ] == [(label, 120, 4, (ACTIVE_ACTIVE,)) for label in ("3+3", "4+2", "2+2")]
    text = " ".join(pdf_pages(next(tmp_path.glob("*.pdf"))))
    assert all(word in text for word in ("3+3", "4+2", "2+2", "Windows Server 2025", "active-active"))


def test_only_a_pod_offers_to_have_no_preferred_side():
    pure, netapp = (project_on(product).designs[0] for product in (ACTIVECLUSTER, SNAPMIRROR_ACTIVE_SYNC))

    assert "no_preference" not in unused_fields(pure, pure.luns[0])
    assert "no_preference" in unused_fields(netapp, netapp.luns[0])
    assert "writable" in unused_fields(pure, pure.luns[0].evolve(no_preference=True))


def test_the_fix_of_a_race_gives_the_pod_its_preference_back(controller, inspector):
    controller.adopt(project_on(ACTIVECLUSTER), None)
    volume = controller.design.luns[0].id
    controller.select((volume,))

    inspector.row("no_preference").editor.click()
    (finding,) = preferences_differ(controller.design)
    controller.run(fix_for(controller.project, controller.design.id, "ST39", finding.subjects))

    assert volume in finding.subjects
    assert not controller.design.lun(volume).no_preference


def test_a_product_that_needs_a_later_version_says_so_and_cannot_be_chosen(new_cluster):
    set_up(new_cluster.storage.button, S2D_CAMPUS.id)
    choose(new_cluster.era, Era.W2022.value)
    popup = new_cluster.storage.button.new_popup()
    box, row = popup.product, OFFERED.index(S2D_CAMPUS)
    assert box.itemText(row) == "Storage Spaces Direct campus (needs Windows Server 2025 or later)"
    assert not box.model().item(row).isEnabled()
    assert new_cluster.storage.chosen is not S2D_CAMPUS
    popup.reject()


def test_only_arrays_of_another_maker_are_described_in_the_inspector(controller, inspector):
    controller.adopt(project_on(ACTIVECLUSTER), None)
    paths = [row.spec.path for row in inspector.rows if row.spec.path.startswith("generic_arrays.")]
    assert paths == ["generic_arrays.max_rtt_us"]  # its assumed latency limit can be replaced

    controller.adopt(project_on(ACTIVE_ACTIVE), None)
    name = inspector.row("generic_arrays.product_name").editor
    QTest.keyClicks(name, "HyperMetro")
    QTest.keyClick(name, Qt.Key.Key_Return)
    assert [product.label for product in products_of(controller.design)] == ["HyperMetro"]

    controller.undo()
    assert products_of(controller.design) == (ACTIVE_ACTIVE,)


def test_the_wizard_offers_the_same_vms_stretched_replicated_and_at_one_site(new_cluster):
    new_cluster.counts.setText("3+3, 3+2 replica, 3+0")

    assert [design.label for design in new_cluster.project().designs] == [
        "3+3 stretched",
        "3+2 Replica",
        "3+0 single-site",
    ]

    set_up(new_cluster.storage.button, "none")
    assert [design.label for design in new_cluster.project().designs] == ["3+0 single-site", "3+2 Replica"]


def test_a_single_site_gets_variants_with_a_second_site(qtbot, controller, context):
    controller.adopt(Project(designs=(single_site(),)), None)
    dialog = AddVariantsDialog(controller, context)
    qtbot.addWidget(dialog)

    dialog.counts.line.setText("3+2 Replica, 3+3")
    set_up(dialog.counts.button, "storage-replica")
    dialog.accept()

    assert [design.label for design in controller.project.designs] == [
        "3+0 single-site",
        "3+2 Replica",
        "3+3 stretched",
    ]
    assert products_of(controller.project.designs[2]) == (STORAGE_REPLICA,)


def test_new_variants_of_a_classic_cluster_get_the_witness_that_their_votes_need(qtbot, controller, context):
    controller.adopt(Project(designs=(built(Blueprint(2, 1, vms=2)),)), None)
    dialog = AddVariantsDialog(controller, context)
    qtbot.addWidget(dialog)

    dialog.counts.line.setText("1+1, 2+2")
    assert dialog.counts.witness.currentText() == "at the primary site, if needed"
    dialog.accept()

    assert [design.witness is not None for design in controller.project.designs] == [False, True, True]


def test_the_popup_changes_the_interval_of_hyper_v_replica(qtbot, controller, context):
    controller.adopt(Project(designs=(replicated(),)), None)
    edit = edit_of(qtbot, controller, context)
    assert edit.changes.text() == "Nothing yet."

    assert edit.storage.options.interval.currentText() == "automatic"

    choose(edit.storage.options.interval, "900")
    edit.popup.accept()

    assert controller.design.replica.interval_s == 900
    assert controller.design.replica.set_values == ("interval",)
