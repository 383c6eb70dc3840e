"""The network layout through edits, the clipboard, salvage and diffs."""

import json

import pytest

from designer.base.texts import ENGLISH
from designer.comparison.diff.difference import difference
from designer.editing.commands.drawing import SetPlatform
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.network import SetNetworkLayout
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.copying.duplicate import PasteProperties
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.design_platform import Platform
from designer.model.era import Era
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.site import SiteRole
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_CAMPUS, STORAGE_REPLICA
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout
from designer.persistence.codec import encode
from designer.persistence.salvage import salvage
from designer.planning.blueprint import Blueprint, build
from designer.planning.network.layouts import with_san
from designer.planning.network.san import usual_san
from tests.support.edits import applied
from tests.support.networked import cabling, networked

ID = "two-plus-two"
AT_P, AT_S = ["switch-p-a", "switch-p-b"], ["switch-s-a", "switch-s-b"]


def routes(design: Design) -> list[tuple[str, ...]]:
    return sorted(tuple(sorted(link.switches)) for link in design.network_links)


def test_a_moved_node_takes_the_switches_of_its_new_site() -> None:
    assert cabling(applied(networked(), MoveIntoSite(ID, ("p2",), "site-s")), "p2") == AT_S


@pytest.mark.parametrize("source", [networked(), networked(S2D_CAMPUS), build(Blueprint(1, 1))])
def test_a_pasted_node_is_cabled_like_the_others(source: Design) -> None:
    design = applied(networked(), Paste(ID, copy(source, ["p1"]), inside="site-s"))
    assert cabling(design, "s3") == AT_S
    assert [nic.network for nic in design.node("s3").nics] == [nic.network for nic in design.node("s1").nics]


def test_a_node_pasted_into_a_design_without_a_layout_has_no_ports() -> None:
    assert cabling(applied(build(Blueprint(2, 2)), Paste(ID, copy(networked(), ["p1"]))), "p3") == []


def test_pasted_properties_leave_the_cables() -> None:
    design = networked()
    assert cabling(applied(design, PasteProperties(ID, ("s1",), copy(design, ["p1"]))), "s1") == AT_S


def test_a_deleted_switch_leaves_ports_without_cables_and_hands_over_its_route() -> None:
    design = applied(networked(), RemoveElements(ID, ("switch-p-a",)))
    assert cabling(design, "p1") == [None, "switch-p-b"]
    assert design.switch("switch-p-b").peer is None
    assert routes(design) == [("switch-p-b", "switch-s-a"), ("switch-p-b", "switch-s-b")]


def test_setting_the_layout_again_restores_a_switch_and_its_cables() -> None:
    design = networked()
    again = applied(design, RemoveElements(ID, ("switch-p-a",)), SetNetworkLayout(ID, NetworkLayout.CONVERGED))
    assert (again.switches, again.nodes, routes(again)) == (design.switches, design.nodes, routes(design))


def test_the_layout_goes_with_the_last_switch() -> None:
    design = applied(networked(), RemoveElements(ID, (*AT_P, *AT_S)))
    assert (design.network_layout, cabling(design, "p1")) == (None, [])


def test_a_site_that_is_drawn_again_gets_switches_and_two_routes() -> None:
    design = applied(
        networked(),
        RemoveElements(ID, ("site-s",)),
        AddElement(ID, ElementKind.SITE, role=SiteRole.SECONDARY, wired=True),
        AddElement(ID, ElementKind.NODE, inside="site-s", wired=True),
    )
    assert cabling(design, "s1") == AT_S
    assert routes(design) == routes(networked())


@pytest.mark.slow
@pytest.mark.parametrize("product", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS], ids=lambda product: product.id)
def test_a_drawn_node_has_the_wizards_ports_on_any_platform(product: StorageProduct) -> None:
    empty = AddEmptyDesign(platform=Platform(era=Era.W2019, storage=STORAGE_REPLICA.id)).apply(Project()).designs[0]
    design = applied(
        empty,
        AddElement(empty.id, ElementKind.SITE, role=SiteRole.PRIMARY, wired=True),
        AddElement(empty.id, ElementKind.NODE, inside="site-p", wired=True),
        SetPlatform(empty.id, Platform(era=Era.W2025, storage=product.id)),
    )
    wizards = with_san(networked(product), usual_san(product)).nodes[0]
    assert (design.nodes[0].ports, design.nodes[0].nics) == (wizards.ports, wizards.nics)


def test_salvage_keeps_the_ports_of_a_lost_switch() -> None:
    document = json.loads(encode(Project(designs=(networked(),))))
    del document["designs"][0]["switches"][0]
    saved = salvage(json.dumps(document).encode(), "damaged")
    design = saved.project.designs[0]
    assert cabling(design, "p1") == [None, "switch-p-b"]
    assert (len(design.switches), len(design.network_links)) == (3, 2)
    assert all(map(ENGLISH.render, saved.dropped))


def test_a_diff_names_the_switches_and_the_route_that_a_layout_adds() -> None:
    plain = build(Blueprint(2, 2))
    added = difference(plain, applied(plain, SetNetworkLayout(ID, NetworkLayout.CONVERGED))).added
    assert set(added) == {*AT_P, *AT_S, "net-vms", "link-lan-b"}


def test_a_cluster_pasted_into_an_empty_design_keeps_its_layout() -> None:
    source = networked()
    design = applied(Design(id=ID, label="Empty"), Paste(ID, copy(source, [site.id for site in source.sites])))

    assert design.network_layout is source.network_layout
    assert (cabling(design, "p1"), cabling(design, "s2")) == (AT_P, AT_S)
    assert (design.networks, routes(design)) == (source.networks, routes(source))


def with_scenario(target: str, *designs: Design) -> Project:
    scenario = Scenario(id="cut", name="Cut", actions=(Action(kind=ActionKind.FAIL, target=target),))
    return Project(designs=designs, scenarios=(scenario,))


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("link:link-lan", "link:link-lan+link:link-lan-b"),
        ("node:p1>link:link-lan~loss=2", "node:p1>link:link-lan~loss=2+link:link-lan-b~loss=2"),
        ("node:p1 then node:p2", "node:p1 then node:p2"),
    ],
)
def test_a_saved_fault_of_the_lan_strikes_both_routes_of_a_new_layout(old: str, new: str) -> None:
    project = SetNetworkLayout(ID, NetworkLayout.CONVERGED).apply(with_scenario(old, build(Blueprint(2, 2))))
    assert [(scenario.design, scenario.actions[0].target) for scenario in project.scenarios] == [(None, new)]


def test_a_cut_of_the_lan_in_a_sequence_strikes_both_routes_too() -> None:
    drain, cut = Action(kind=ActionKind.DRAIN, target="p1"), Action(kind=ActionKind.FAIL, target="link:link-lan")
    project = Project(designs=(build(Blueprint(2, 2)),), scenarios=(Scenario(id="s", name="S", sequence=(drain, cut)),))

    (scenario,) = SetNetworkLayout(ID, NetworkLayout.CONVERGED).apply(project).scenarios

    assert [action.command for action in scenario.sequence] == ["drain p1", "fail link:link-lan+link:link-lan-b"]


def test_a_variant_without_the_layout_keeps_its_own_copy_of_a_shared_lan_cut() -> None:
    other = build(Blueprint(1, 1))
    project = with_scenario("link:link-lan", build(Blueprint(2, 2)), other)

    scenarios = SetNetworkLayout(ID, NetworkLayout.CONVERGED).apply(project).scenarios

    targets = {scenario.design: scenario.actions[0].target for scenario in scenarios}
    assert targets == {ID: "link:link-lan+link:link-lan-b", other.id: "link:link-lan"}
