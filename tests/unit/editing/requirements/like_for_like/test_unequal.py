"""Unequal equipment among the variants of one product, and the commands that end it."""

from functools import cache

import pytest

from designer.assets.loader import sample_names
from designer.editing.commands.network import SetNetworkLayout, SetReplicationCarrier, SetSan
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.like_for_like.unequal import unequal_equipment, unequal_note
from designer.editing.revision.regenerate import KeepValues
from designer.editing.revision.revise import revise
from designer.model.link import SanProtocol
from designer.model.node import Edition
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.switch import NetworkLayout
from designer.report.handover.checklist import checklist
from designer.report.subject import find_subject
from tests.support.client_facts import edited, plain, unnamed
from tests.support.designs import changed
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow
TIB = 1024


@cache
def three() -> Project:
    """The variants 1+1, 2+1 and 2+2 on Storage Replica, with arrays of 10 TiB and servers of 384 GiB."""
    return sample_project("three-variants")


def typed(project: Project, collection: str, path: str, value: object, variant: int = 1) -> Project:
    design = project.designs[variant]
    return edited(project, SetProperty(design.id, getattr(design, collection)[0].id, path, value))


def texts(project: Project) -> list[str]:
    return [plain(unequal.text) for unequal in unequal_equipment(project.designs)]


def remedied(project: Project) -> Project:
    (unequal,) = unequal_equipment(project.designs)
    after = edited(project, unequal.remedy)
    assert texts(after) == []
    return after


@pytest.mark.every_case
@pytest.mark.parametrize("name", sample_names())
def test_no_sample_has_unequal_equipment(name):
    assert texts(sample_project(name)) == []


def test_a_typed_capacity_is_named_and_given_to_the_same_array_of_the_others():
    project = typed(three(), "arrays", "usable_gib", 50 * TIB)

    assert texts(project) == ["Array capacity (Praha): 10 TiB in “1+1” and “2+2”; 50 TiB in “2+1”."]
    for design in remedied(project).designs:
        assert [array.usable_gib for array in design.arrays] == [50 * TIB, None]


def test_a_typed_capacity_that_the_others_have_anyway_is_no_difference():
    assert texts(typed(three(), "arrays", "usable_gib", 10 * TIB)) == []


@pytest.mark.every_case
@pytest.mark.parametrize("collection", ["arrays", "switches"])
def test_a_typed_model_is_given_to_the_others(collection):
    after = remedied(typed(three(), collection, "model", "X200"))

    assert [getattr(design, collection)[0].model for design in after.designs] == ["X200"] * 3


def test_another_san_protocol_is_named_before_a_set_server():
    project = edited(three(), SetSan("two-plus-two", SanProtocol.FC))

    assert texts(project) == ["SAN protocol: iSCSI in “1+1” and “2+1”; Fibre Channel in “2+2”."]
    assert {design.san for design in remedied(project).designs} == {SanProtocol.FC}
    note = plain(unequal_note(typed(project, "nodes", "memory_mib", 2048 * 1024).designs))
    assert note.index("SAN protocol") < note.index("2,048 GiB")


def test_another_network_layout_is_named():
    other = next(layout for layout in NetworkLayout if layout is not three().designs[0].network_layout)
    project = edited(three(), SetNetworkLayout("two-plus-two", other))

    assert len({design.network_layout for design in remedied(project).designs}) == 1


def test_another_edition_is_named():
    project = typed(three(), "nodes", "edition", Edition.STANDARD, variant=0)
    project = edited(project, SetProperty("one-plus-one", "s1", "edition", Edition.STANDARD))

    assert texts(project) == ["Edition: Standard in “1+1”; Datacenter in “2+1” and “2+2”."]
    assert {node.edition for design in remedied(project).designs for node in design.nodes} == {Edition.STANDARD}


def test_equal_witnesses_stand_at_the_third_site():
    design = three().designs[0]
    project = edited(three(), SetProperty(design.id, design.witness.id, "site", design.nodes[0].site))

    for variant in remedied(project).designs:
        assert variant.site(variant.witness.site).role is SiteRole.THIRD
        assert variant.witness.name == design.witness.name


def test_equal_mediators_stand_at_the_third_site():
    design = sample_project("active-active").designs[0]
    move = SetProperty(design.id, design.mediator.id, "site", design.nodes[0].site)

    after = remedied(edited(sample_project("active-active"), move))

    assert after.designs[0].mediator.site == design.mediator.site


def test_a_dedicated_circuit_is_named():
    design = three().designs[1]
    project = edited(three(), SetReplicationCarrier(design.id, design.replication_links[0].id, on_routes=False))

    assert texts(project) == [
        "Replication link: the routes between the sites in “1+1” and “2+2”; dedicated circuits in “2+1”."
    ]
    remedied(project)


def test_a_bandwidth_that_was_kept_to_one_variant_is_named():
    design = three().designs[1]
    project = revise(three(), SetProperty(design.id, design.network_links[0].id, "rate_mbit", 40_000)).unshared()

    assert [variant.network_links[0].rate_mbit for variant in remedied(project).designs] == [40_000] * 3


def test_a_set_server_is_made_automatic_and_not_copied():
    project = typed(three(), "nodes", "memory_mib", 2048 * 1024)

    assert texts(project) == ["Memory (P1) in “2+1”: 2,048 GiB, where the sizing gives 384 GiB."]
    assert {node.memory_mib for design in remedied(project).designs for node in design.nodes} == {384 * 1024}


def test_make_automatic_leaves_out_a_server_that_the_client_owns():
    project = typed(three(), "nodes", "memory_mib", 2048 * 1024)
    rival, design, _ = project.designs
    with_owned = changed(design, "nodes", "p2", owned=True, set_values=design.node("p1").set_values)

    [unequal] = unequal_equipment((rival, with_owned))

    assert [node_id for node_id, _ in unequal.remedy.values] == ["p1"]


def test_sizes_that_are_kept_as_they_were_generated_are_no_difference():
    project = sample_project("active-active")

    assert texts(edited(project, KeepValues((project.designs[1].id,), sets_all=True))) == []


@pytest.mark.every_case
@pytest.mark.parametrize(("collection", "path"), [("arrays", "usable_gib"), ("nodes", "memory_mib")])
def test_a_copy_with_the_same_node_counts_exists_to_differ(collection, path):
    copy = three().designs[2].evolve(id="copy", label="Copy")
    project = three().evolve(designs=(*three().designs, copy))

    assert texts(typed(project, collection, path, 1024 * 1024, variant=3)) == []


def test_other_products_are_not_compared():
    assert texts(typed(unnamed(), "arrays", "usable_gib", 50 * TIB, variant=0)) == []


def test_export_lists_the_difference():
    subject = find_subject(typed(three(), "arrays", "usable_gib", 50 * TIB), with_comparison=False)

    assert any("50 TiB in “2+1”" in plain(item.text) for item in checklist(subject))
