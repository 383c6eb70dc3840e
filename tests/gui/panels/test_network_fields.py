"""Switches, ports, VLANs and the layout in the inspector, the tables, the tree and the guide."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtWidgets import QPushButton

from designer.app.action_handlers.action_context import action_state_of
from designer.app.commands.actions import needs_failable
from designer.app.dialogs.variants.platform_button import PlatformButton
from designer.app.document.document_controller import DocumentController
from designer.app.formatting.descriptions import spoken
from designer.app.panels.fields.field_table import sections_of
from designer.app.panels.guide.guide_panel import GuidePanel
from designer.app.panels.model_tree import ModelTree
from designer.app.panels.properties.inspector import Inspector
from designer.app.panels.tables.sheet_paste import plan_paste
from designer.app.panels.tables.table_cells import Rows
from designer.app.panels.tables.table_editor import TableEditor
from designer.app.widgets.choice_box import choose
from designer.editing.commands.network import SetNetworkLayout, SetSan
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.model.era import Era
from designer.model.link import NetworkRole, Rdma, SanProtocol
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.blueprint import Blueprint
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.setups import set_up
from tests.support.widgets import enter_text, exposed


def _project(product="storage-replica", network=NetworkLayout.CONVERGED, era=Era.W2022) -> Project:
    storage = StorageChoice(product_named(product))
    return Project(designs=(built(Blueprint(2, 2, era=era, storage=storage, network=network)),))


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(_project())


@pytest.fixture
def inspector(qtbot, controller, context) -> Inspector:
    return exposed(qtbot, Inspector(controller, context), 340, 900)


@pytest.fixture
def tables(qtbot, controller, context) -> TableEditor:
    return exposed(qtbot, TableEditor(controller, context))


def _type(inspector, path, text) -> None:
    enter_text(inspector.row(path).editor, text)


def _choose(box, text) -> None:
    assert box.findText(text) >= 0
    box.setCurrentIndex(box.findText(text))
    box.activated.emit(box.currentIndex())


def _paths(inspector) -> set[str]:
    return {row.spec.path for row in inspector.rows}


def test_a_switch_is_described_like_any_element(controller, context):
    design = controller.design

    texts = spoken(context, design, design.switch("switch-p-a"), controller.judgement)

    assert texts.startswith("Switch P-A, switch, Primary site, 12 ports, MTU 9216")


def test_several_switches_are_set_in_one_step(inspector, controller):
    controller.select(("switch-p-a", "switch-s-a"))
    assert _paths(inspector) == {"model", "owned", "speed", "ports", "automatic_ports", "mtu", "pfc"}

    _type(inspector, "mtu", "1500")

    assert [switch.mtu for switch in controller.design.switches] == [1500, 9216, 1500, 9216]
    controller.undo()
    assert {switch.mtu for switch in controller.design.switches} == {9216}


def test_a_peer_link_is_removed_and_made_at_both_ends(inspector, controller):
    controller.select(("switch-p-a",))

    _choose(inspector.row("peer").editor, "none")
    assert controller.design.peer_links == (("switch-s-a", "switch-s-b"),)

    _choose(inspector.row("peer").editor, "Switch P-B")
    assert controller.design.switch("switch-p-b").peer == "switch-p-a"


def _cell(tables, row, title):
    titles = [tables.model.title(column) for column in range(tables.model.columnCount())]
    return tables.model.index(row, titles.index(title))


def test_adapters_run_at_the_speed_of_their_slowest_port(tables, controller):
    tables.show_rows(Rows.PORTS)

    assert tables.model.setData(_cell(tables, 0, "Port 1 speed"), "10 Gbit/s")

    assert {nic.rate_mbit for nic in controller.design.node("p1").nics} == {10_000}


@pytest.mark.every_case
def test_an_empty_address_shows_the_proposal_of_its_node(tables):
    tables.show_rows(Rows.ADAPTERS)

    addresses = [_cell(tables, row, "IP address: Management").data() for row in (0, 1)]

    assert addresses == ["proposed: 10.0.10.11", "proposed: 10.0.10.12"]


@pytest.mark.every_case
def test_a_column_of_adapters_is_one_network_whatever_adapters_a_node_has(tables, controller):
    management, *others = controller.design.node("p2").nics
    controller.run(SetProperty(controller.design_id, "p2", "nics", (*others[1:], management)))
    tables.show_rows(Rows.ADAPTERS)
    QGuiApplication.clipboard().setText("Name\tIP address: Management\tAdapter: Management\nP2\t10.9.9.2\tNIC2\n")

    tables.paste()

    assert controller.design.node("p2").nics[-1] == management.evolve(address="10.9.9.2", port="NIC2")
    missing = _cell(tables, 1, f"IP address: {controller.design.name_of(others[0].network)}")
    assert missing.data() == ""
    assert not tables.model.setData(missing, "10.9.9.3")


@pytest.mark.every_case
def test_the_team_and_without_ports_the_speed_of_an_adapter_are_in_the_table(tables, controller):
    tables.show_rows(Rows.ADAPTERS)
    assert [spec.path for spec in tables.model.columns[-2:]] == ["virtual_switch", "teaming"]
    tip = tables.model.headerData(
        tables.model.columnCount() - 1, Qt.Orientation.Horizontal, Qt.ItemDataRole.ToolTipRole
    )
    assert "SET" in tip

    controller.run(SetNetworkLayout(controller.design_id, None))
    assert tables.model.setData(_cell(tables, 0, "Speed: Management"), "1 Gbit/s")

    assert controller.design.node("p1").nics[0].rate_mbit == 1000


def test_a_route_is_moved_to_other_switches(inspector, controller):
    route = next(link for link in controller.design.network_links if link.switches == ("switch-p-a", "switch-s-a"))
    controller.select((route.id,))
    box = inspector.row("switches").editor
    assert box.currentText() == "Switch P-A – Switch S-A"

    _choose(box, "Switch P-B – Switch S-A")

    assert controller.design.by_id[route.id].switches == ("switch-p-b", "switch-s-a")


@pytest.mark.every_case
def test_wwpns_are_entered_as_a_list(inspector, controller):
    controller.select(("p1",))

    _type(inspector, "wwpns", "10000000C9123456, 10:00:00:00:c9:12:34:57")

    assert controller.design.node("p1").wwpns == ("10:00:00:00:c9:12:34:56", "10:00:00:00:c9:12:34:57")


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(
    ("element", "path", "text", "reason"),
    [
        ("p1", "wwpns", "10:00", "16 hexadecimal digits"),
        ("net-client", "vlan", "4095", "VLAN must be at most 4"),
        ("net-client", "subnet", "10.0.300.0/24", "such as 10.0.20.0/24"),
        ("net-client", "mtu", "jumbo", "such as 9000"),
        ("switch-p-a", "ports", "0", "Ports must be at least 1"),
    ],
)
def test_bad_input_is_explained_and_changes_nothing(inspector, controller, element, path, text, reason):
    before = controller.project
    controller.select((element,))

    _type(inspector, path, text)

    assert reason in inspector.row(path).refusal.text()
    assert controller.project == before


def test_the_layout_is_a_setting_of_the_cluster(inspector, controller):
    choice = inspector.form.layout_choice

    _choose(choice.box, "Separate for storage")
    assert {len(node.ports) for node in controller.design.nodes} == {4}

    _choose(choice.box, "No switches")
    assert controller.design.switches == ()
    assert "not part of the design" in choice.meaning.text()

    controller.undo()
    assert choice.box.currentText() == "Separate for storage"


def test_networks_are_pasted_from_a_sheet(controller):
    sheet = "Name\tVLAN\tMTU\tRDMA\tRoles\nCluster\t2020\t1500\tiWARP\tHeartbeat\nBackup\t50\t9000\tNone\tVMs, CSV\n"

    plan = plan_paste(controller.project, controller.design_id, Rows.NETWORKS, sheet)

    networks = {network.name: network for network in plan.command.apply(controller.project).designs[0].networks}
    assert (networks["Cluster"].vlan, networks["Cluster"].mtu, networks["Cluster"].rdma) == (2020, 1500, Rdma.IWARP)
    assert (networks["Backup"].vlan, networks["Backup"].roles) == (50, (NetworkRole.VM, NetworkRole.CSV))


def test_the_ports_of_all_nodes_are_edited_in_a_table(tables, controller):
    tables.show_rows(Rows.PORTS)
    assert [tables.model.text_at(2, column) for column in (0, 1, 5)] == ["S1", "Switch S-A", "Switch S-B"]
    assert tables.model.choices(1, 2) == ("Switch S-A", "Switch S-B")
    assert not tables.model.setData(tables.model.index(2, 1), "Switch P-A")

    QGuiApplication.clipboard().setText("Name\tPort 2 speed\nP2\t100 Gbit/s\n")
    tables.paste()

    assert controller.design.node("p2").ports[1].rate_mbit == 100_000


@pytest.mark.every_case
def test_the_table_of_ports_follows_the_layout(tables, controller):
    tables.show_rows(Rows.PORTS)
    assert tables.model.columnCount() == 1 + 2 * 4

    controller.run(SetNetworkLayout(controller.design_id, NetworkLayout.SEPARATE_STORAGE))
    assert tables.model.columnCount() == 1 + 4 * 4

    controller.run(SetNetworkLayout(controller.design_id, None))
    assert tables.model.rows is Rows.NODES
    assert not tables.kinds.isTabVisible(tables.kinds.count() - 1)


@pytest.mark.slow
def test_the_guide_offers_a_layout_to_a_design_without_switches(open_window, qtbot):
    window = open_window(_project(network=None))
    offer = window.findChild(GuidePanel).add_network
    qtbot.waitUntil(offer.isVisible)

    offer.click()

    assert window._controller.design.network_layout is NetworkLayout.CONVERGED
    window._controller.undo()
    assert window._controller.design.switches == ()


@pytest.mark.slow
def test_the_settings_stay_open_when_an_unfinished_design_gets_a_layout(open_window, qtbot):
    window = open_window(_project(network=None))
    guide, inspector = window.findChild(GuidePanel), window.findChild(Inspector)
    qtbot.waitUntil(guide.settings.isVisible)
    guide.settings.click()

    _choose(inspector.form.layout_choice.box, "Converged")
    assert inspector.isVisible()

    window._controller.select(("switch-p-a",))
    assert inspector.row("pfc").isVisible()


@pytest.mark.slow
def test_a_switch_is_found_in_the_tree_and_its_failure_can_be_simulated(open_window, controller, context, qtbot):
    tree = ModelTree(controller, context)
    qtbot.addWidget(tree)
    (section,) = tree.tree.findItems("Switches", Qt.MatchFlag.MatchStartsWith)
    assert section.childCount() == 4
    window = open_window(_project())
    window._controller.select(("switch-s-b",))

    assert (
        needs_failable(
            action_state_of(window._controller, window._controller.history_state(), View.OVERVIEW, plays_jointly=False)
        )
        is None
    )


@pytest.mark.every_case
def test_a_proposed_subnet_is_shown_but_not_edited(tables, controller):
    tables.show_rows(Rows.NETWORKS)
    row = [network.id for network in controller.design.networks].index("net-client")
    cell = tables.model.index(row, 2)

    assert (cell.data(), cell.data(Qt.ItemDataRole.EditRole)) == ("proposed: 10.0.10.0/24", "")
    assert not tables.model.setData(cell, "10.0.10")


@pytest.mark.slow
def test_a_design_on_pools_shows_nothing_about_arrays(open_window):
    project = _project("s2d-stretch")
    design = project.designs[0]

    window = open_window(project)

    elements = (design.sites[0], design.pools[0], design.nodes[0])
    paths = {spec.path for element in elements for part in sections_of(design, element) for spec in part.fields}
    assert paths.isdisjoint({"fabrics", "platform", "wwpns"})
    assert window.rail.buttons["node"].isVisible()
    assert not window.rail.buttons["array"].isVisible()
    assert not window.actions_set.action("insert.array").isEnabled()


@pytest.mark.slow
def test_iscsi_is_a_setting_of_the_cluster_and_hides_fibre_channel(inspector, controller, tables):
    fibre = {"p1": {"hbas", "hba_rate_mbit", "wwpns"}, "array-p": {"wwpns"}, "site-p": {"fabrics"}}
    assert "hbas" in [spec.path for spec in tables.model.columns]

    _choose(inspector.form.layout_choice.san, "iSCSI")

    assert "hbas" not in [spec.path for spec in tables.model.columns]
    for element, paths in fibre.items():
        controller.select((element,))
        assert _paths(inspector).isdisjoint(paths)
    controller.undo()
    for element, paths in fibre.items():
        controller.select((element,))
        assert _paths(inspector) >= paths


@pytest.mark.every_case
def test_a_product_without_iscsi_says_so_and_removes_the_choice(inspector, controller, context, qtbot):
    controller.run(SetSan(controller.design_id, SanProtocol.ISCSI))
    button = PlatformButton(controller, context)
    qtbot.addWidget(button)

    with qtbot.waitSignal(controller.noticed) as noticed:
        set_up(button, "vplex-metro")

    assert context.text(noticed.args[0].message).endswith("Fibre Channel only. The design now uses Fibre Channel.")
    assert inspector.form.layout_choice.san.isHidden()


@pytest.mark.slow
def test_the_wizard_offers_iscsi_where_the_product_has_it(new_cluster):
    choose(new_cluster.network.box, "")

    set_up(new_cluster.storage.button, "", "iSCSI")
    assert new_cluster.project().designs[0].uses_iscsi
    assert new_cluster.network.chosen is NetworkLayout.CONVERGED

    new_cluster.link.setValue(1000)
    set_up(new_cluster.storage.button, "s2d-stretch")
    assert new_cluster.storage.button.text().endswith("S2D")
    assert new_cluster.project().designs[0].san is SanProtocol.FC
    assert (new_cluster.link.isHidden(), new_cluster.link.value()) == (True, 0)


@pytest.mark.every_case
def test_replication_on_the_routes_shows_their_figures_and_can_leave_them(inspector, controller, qtbot):
    for route in controller.design.network_links:
        controller.run(SetProperty(controller.design_id, route.id, "rate_mbit", 1000))
    controller.select(("link-replication",))
    assert inspector.row("carried.rate_mbit").editor.text().replace("\u00a0", " ") == "2 Gbit/s"
    assert _paths(inspector).isdisjoint({"rtt_us", "distance_km", "paths", "route"})

    for offer, has_own_figures in (("Use dedicated circuits", True), ("Use the routes between the sites", False)):
        qtbot.wait(1)
        (button,) = (one for one in inspector.form.findChildren(QPushButton, "otherCarrier") if not one.isHidden())
        assert button.text().replace("\n", " ") == offer
        button.click()
        assert ("paths" in _paths(inspector)) is has_own_figures


@pytest.mark.every_case
def test_a_network_that_is_not_stretched_has_a_subnet_for_each_site(inspector, controller):
    controller.select(("net-client",))
    assert "secondary_subnet" not in _paths(inspector)

    controller.run(SetProperty(controller.design_id, "net-client", "stretched", value=False))
    assert inspector.row("secondary_subnet").editor.placeholderText() == "proposed: 10.1.10.0/24"
    _type(inspector, "secondary_subnet", "192.0.2.0/24")

    assert controller.design.network("net-client").secondary_subnet == "192.0.2.0/24"
    assert inspector.row("subnet").editor.placeholderText() == "proposed: 10.0.10.0/24"


@pytest.mark.every_case
def test_an_array_shows_its_proposed_address_until_one_is_entered(inspector, controller):
    controller.select(("array-p",))
    assert inspector.row("address").editor.placeholderText().startswith("proposed: 10.0.10.")

    _type(inspector, "address", "10.0.10.200")

    assert controller.design.array("array-p").address == "10.0.10.200"


def test_typing_a_bandwidth_changes_both_routes_in_one_step(inspector, controller):
    before = controller.design
    controller.select(("link-lan",))
    editor = inspector.reveal_field("rate_mbit").editor
    enter_text(editor, "40 Gbit/s")
    assert [link.rate_mbit for link in controller.design.network_links] == [40_000, 40_000]
    controller.undo()
    assert controller.design == before


def _mode_offer(qtbot, inspector) -> QPushButton:
    qtbot.wait(1)
    (button,) = (offer for offer in inspector.form.findChildren(QPushButton, "otherMode") if not offer.isHidden())
    return button


@pytest.mark.slow
def test_the_replication_link_offers_the_other_mode_for_all_its_volumes(inspector, controller, qtbot):
    controller.select(("link-replication",))

    for offer, mode in (("Replicate asynchronously", "async"), ("Replicate synchronously", "sync")):
        button = _mode_offer(qtbot, inspector)
        assert button.text() == offer
        button.click()
        assert {lun.mode.value for lun in controller.design.luns if lun.r2} == {mode}


@pytest.mark.slow
def test_the_replication_link_offers_both_modes_while_the_mode_is_unknown(inspector, controller, qtbot):
    controller.run(SetClusterSetting(controller.design.id, "is_replication_mode_unknown", value=True))
    controller.select(("link-replication",))
    qtbot.wait(1)
    offers = {it.text(): it for it in inspector.form.findChildren(QPushButton, "otherMode") if not it.isHidden()}
    assert set(offers) == {"Replicate synchronously", "Replicate asynchronously"}

    offers["Replicate synchronously"].click()

    assert not controller.design.cluster.is_replication_mode_unknown
    assert _mode_offer(qtbot, inspector).text() == "Replicate asynchronously"


@pytest.mark.slow
def test_active_active_arrays_offer_another_product_for_asynchronous_replication(qtbot, context):
    controller = DocumentController(_project("activecluster"))
    inspector = exposed(qtbot, Inspector(controller, context))
    controller.select(("link-replication",))

    with qtbot.waitSignal(inspector.storage_asked):
        _mode_offer(qtbot, inspector).click()
