"""Preferences are stored by OK; About shows version and licences."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QAbstractSpinBox, QLabel, QLineEdit, QWidget

from designer import __version__
from designer.app.dialogs.about import PARTS, AboutDialog
from designer.app.dialogs.preferences import PreferencesDialog
from designer.app.services.preferences import Theme
from designer.app.widgets.choice_box import choose
from tests.support.setups import set_up
from tests.support.widgets import choose_data


@pytest.mark.every_case
def test_choices_are_kept(qtbot, context, preferences):
    dialog = PreferencesDialog(context)
    qtbot.addWidget(dialog)
    choose_data(dialog.language, "cs")
    choose_data(dialog.theme, "dark")
    for box in (dialog.motion, dialog.snap):
        qtbot.mouseClick(box, Qt.MouseButton.LeftButton, pos=QPoint(8, box.height() // 2))
    qtbot.keyClicks(dialog.author, "Jana")
    qtbot.keyClick(dialog.author, Qt.Key.Key_Tab)
    dialog.buttons.main.click()

    assert preferences.language == "cs"
    assert preferences.theme is Theme.DARK
    assert preferences.reduced_motion
    assert not preferences.snap
    assert preferences.author == "Jana"


@pytest.mark.every_case
def test_the_wizard_asks_five_things_and_the_rest_under_more(new_cluster):
    def asked() -> list[QWidget]:
        return [label.buddy() for label in new_cluster.findChildren(QLabel) if label.buddy() and label.isVisible()]

    new_cluster.show()
    assert set(asked()) == {new_cluster.era, new_cluster.counts, new_cluster.distance, new_cluster.vms}
    assert new_cluster.storage.button.isVisible()

    new_cluster.more.click()

    assert {new_cluster.witness, new_cluster.mix, new_cluster.node_memory, new_cluster.names.customer} < set(asked())


@pytest.mark.every_case
def test_about_shows_version_and_every_licence(qtbot, context):
    dialog = AboutDialog(context)
    qtbot.addWidget(dialog)

    assert __version__ in dialog.version.text()
    assert [row.cells[0].text for row in dialog.parts.facts.rows] == [name for name, _ in PARTS]


@pytest.mark.every_case
def test_text_keeps_off_the_edge_in_every_spin_box(new_cluster):

    boxes = new_cluster.findChildren(QAbstractSpinBox)
    assert len(boxes) > 8
    assert all(box.lineEdit().textMargins().left() >= 4 for box in boxes)


@pytest.mark.every_case
def test_the_first_number_typed_replaces_the_one_proposed(new_cluster, qtbot) -> None:
    with qtbot.waitActive(new_cluster):
        new_cluster.show()

    qtbot.keyClicks(new_cluster.focusWidget(), "4+2")

    assert new_cluster.counts.text() == "4+2"


@pytest.mark.every_case
def test_the_wizard_names_the_customer_and_the_sites_and_titles_the_document(new_cluster) -> None:
    new_cluster.counts.setText("3+3, 2+2")
    for field, name in zip(new_cluster.names.findChildren(QLineEdit), ("Contoso", " Leeds ", "York"), strict=True):
        field.setText(name)

    project = new_cluster.project()

    assert (project.document.title, project.document.customer) == ("Hyper-V failover cluster", "Contoso")
    assert [[site.name for site in design.sites[:2]] for design in project.designs] == [["Leeds", "York"]] * 2


@pytest.mark.every_case
def test_the_wizards_network_layout_suits_the_product_until_another_is_chosen(new_cluster) -> None:

    for product, layout in (("s2d-stretch", "separate-storage"), ("srdf-metro", "converged")):
        set_up(new_cluster.storage.button, product)
        assert new_cluster.project().designs[0].network_layout == layout

    set_up(new_cluster.storage.button, "", "Fibre")  # iSCSI needs switches
    choose(new_cluster.network.box, "")
    set_up(new_cluster.storage.button, "storage-replica")
    assert new_cluster.project().designs[0].switches == ()
    assert "not part of the design" in new_cluster.network.meaning.text()


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize(
    ("name", "typed", "value"),
    [
        ("link", "5 Gbit/s", 5000),
        ("link", "2.5G", 2500),
        ("link", "300 Mbit/s", 300),
        ("link", "1200", 1200),
        ("migration", "0.5 Gbps", 500),
        ("node_memory", "1.5 TiB", 1536),
        ("vm_memory", "512 MiB", 0.5),
        ("rtt", "1500 us", 1.5),
    ],
)
def test_the_wizard_honours_a_typed_unit(new_cluster, qtbot, name, typed, value) -> None:
    new_cluster.show_classic()  # which has a replication link of its own
    field = getattr(new_cluster, name)

    field.selectAll()
    qtbot.keyClicks(field, typed)
    field.interpretText()

    assert field.value() == value
