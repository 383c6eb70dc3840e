"""The choice of iSCSI through edits, and moving replication between the routes and circuits of its own."""

import pytest

from designer.analysis.run import analyse
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement
from designer.editing.commands.network import SetNetworkLayout, SetReplicationCarrier, SetSan
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.next_steps import next_steps
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.command import Command, EditRefused
from designer.infrastructure.topology.carriers import carried_links, is_on_routes
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.link import NetworkRole, SanProtocol
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.network.cables import CableUse, cables_of
from designer.planning.storage_choice import usual_choice
from tests.support.storage_findings import on
from tests.support.switched import on_iscsi, on_own_circuits, switched

ID, LINK = switched().id, "link-replication"


def edited(design: Design, *commands: Command) -> Design:
    project = Project(designs=(design,))
    for command in commands:
        project = command.apply(project)
    return project.designs[-1]


def assert_on_iscsi(design: Design) -> None:
    networks = {network.id for network in design.networks if NetworkRole.ISCSI in network.roles}
    assert design.uses_iscsi
    assert len(networks) == 2
    assert design.nodes
    for node in design.nodes:
        assert node.hbas == 0
        assert networks <= {nic.network for nic in node.nics}
        assert {link.rate_mbit for link in design.san_links_of(node.id)} == {node.ports[0].rate_mbit}
    assert not any(cable.use in {CableUse.FABRIC, CableUse.ISL} for cable in cables_of(design))


def assert_on_fibre_channel(design: Design) -> None:
    assert design.san is SanProtocol.FC
    assert {node.hbas for node in design.nodes} == {2}
    assert not any(NetworkRole.ISCSI in network.roles for network in design.networks)


@pytest.mark.parametrize("product", ["activecluster", "storage-replica"])
def test_the_san_changes_there_and_back(product):
    there = edited(switched(product), SetSan(ID, SanProtocol.ISCSI))
    assert_on_iscsi(there)
    assert edited(there, SetSan(ID, SanProtocol.FC)) == switched(product).evolve(has_chosen_fibre_channel=True)


def test_iscsi_brings_switches_and_goes_with_them():
    design = edited(on("activecluster"), SetSan(ID, SanProtocol.ISCSI))
    assert_on_iscsi(design)
    assert_on_fibre_channel(edited(design, SetNetworkLayout(ID, None)))


@pytest.mark.parametrize("product", ["vplex-metro", "s2d-campus"])
def test_iscsi_is_refused_for_a_product_without_it(product):
    with pytest.raises(EditRefused) as refusal:
        edited(switched(product), SetSan(ID, SanProtocol.ISCSI))
    assert refusal.value.code == "storage-misfit"


@pytest.mark.parametrize(
    "command",
    [
        AddElement(ID, ElementKind.NODE, inside="site-s"),
        AddVariant(ID, 3, 3, None),
        Paste(ID, copy(on_iscsi(), ["p1"]), inside="site-s"),
        Paste(ID, copy(switched(), ["p1"]), inside="site-s"),
        ChangeStorage(ID, usual_choice(product_named("storage-replica"), 2, 2)),
        SetPlatform(ID, Platform(storage="powerstore-metro")),
    ],
    ids=lambda command: type(command).__name__,
)
def test_iscsi_survives_an_edit(command):
    assert_on_iscsi(edited(on_iscsi(), command))


def test_a_product_without_iscsi_returns_to_fibre_channel():
    assert_on_fibre_channel(edited(on_iscsi(), ChangeStorage(ID, usual_choice(product_named("vplex-metro"), 2, 2))))


def test_a_node_from_an_iscsi_design_gets_host_adapters_on_fibre_channel():
    assert_on_fibre_channel(edited(switched(), Paste(ID, copy(on_iscsi(), ["p1"]), inside="site-s")))


def test_a_whole_design_pasted_into_an_empty_variant_stays_on_iscsi():
    design = on_iscsi()
    empty = edited(design, AddEmptyDesign("Empty"))
    assert_on_iscsi(edited(empty, Paste(empty.id, copy(design, [site.id for site in design.sites]))))


@pytest.mark.slow
@pytest.mark.parametrize("product", ["activecluster", "storage-replica"])
def test_iscsi_chosen_on_an_empty_canvas_applies_to_what_the_guide_adds(product):
    design = edited(on_iscsi(), AddEmptyDesign("Empty"))
    design = edited(design, SetPlatform(design.id, Platform(storage=product)), SetSan(design.id, SanProtocol.ISCSI))
    while step := next((step for step in next_steps(design, ENGLISH_NAMES) if step.is_due and step.command), None):
        design = edited(design, step.command)

    assert_on_iscsi(design)
    assert {link.protocol for link in design.replication_links} == {on_iscsi(product).by_id[LINK].protocol}
    assert [finding.rule for finding in analyse(design) if finding.severity != "info"] == ["CL06"]  # 1+1 nodes


def circuits(design: Design) -> list[int]:
    return [cable.rate_mbit for cable in cables_of(design) if cable.use is CableUse.REPLICATION]


@pytest.mark.every_case
def test_storage_replica_leaves_slow_routes_for_its_own_circuits_and_returns():
    slow = edited(
        switched("storage-replica"), *(SetProperty(ID, key, "rate_mbit", 1000) for key in ("link-lan", "link-lan-b"))
    )
    assert (carried_links(slow)[0].rate_mbit, circuits(slow)) == (2000, [])

    own = edited(slow, SetReplicationCarrier(ID, LINK, on_routes=False), SetProperty(ID, LINK, "rate_mbit", 20_000))
    assert (carried_links(own)[0].rate_mbit, circuits(own)) == (20_000, [10_000, 10_000])
    assert {finding.rule for finding in analyse(own)} <= {finding.rule for finding in analyse(slow)}

    back = edited(own, SetReplicationCarrier(ID, LINK, on_routes=True))
    assert (carried_links(back)[0].rate_mbit, circuits(back)) == (2000, [])


def test_arrays_replicate_over_both_routes_and_return_to_their_circuits():
    design = on_own_circuits(on_iscsi())
    shared = edited(design, SetReplicationCarrier(ID, LINK, on_routes=True))
    assert is_on_routes(shared, shared.by_id[LINK])
    assert (carried_links(shared)[0].paths, circuits(shared)) == (2, [])
    assert_on_iscsi(edited(shared, AddElement(ID, ElementKind.NODE, inside="site-s")))

    assert circuits(edited(shared, SetReplicationCarrier(ID, LINK, on_routes=False))) == circuits(design)


@pytest.mark.parametrize("design", [switched(), on("storage-replica")], ids=["Fibre Channel", "no switches"])
def test_a_link_that_cannot_use_the_routes_is_refused(design):
    with pytest.raises(EditRefused):
        edited(design, SetReplicationCarrier(ID, LINK, on_routes=True))
