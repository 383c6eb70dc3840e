"""The network view, and what the overview shows of routes and switches."""

from itertools import combinations

import pytest

from designer.assets.translations import translator
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import PAPER_TEXT
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import LINE_Z, SITE_Z
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.views.view import compose_view
from designer.model.design import Design
from designer.model.storage.catalogue import ACTIVECLUSTER, S2D_CAMPUS, S2D_STRETCH, STORAGE_REPLICA
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.report.paper import PORTRAIT
from tests.support.cabled_designs import cabled, network_view, on_one_switch
from tests.support.designs import changed_all
from tests.support.pictures import RULER, drawn, sample_designs, texts_in, words_of
from tests.support.plain_texts import words
from tests.support.switched import on_iscsi, on_own_circuits, switched

COMPACT = 16.0
USUAL = cabled(3, ACTIVECLUSTER)


def assert_clean(scene):
    """No symbol covers another or a text, and every text is whole and inside its item."""
    assert len(scene.by_key) == len(scene.items)
    symbols = [item for item in scene.items if item.z > LINE_Z]
    for first, second in combinations(symbols, 2):
        assert not first.outline.bounds().grown(-0.1).overlaps(second.outline.bounds()), (first.key, second.key)
    texts = [(item, text.text, box) for item in scene.items for text, box in texts_in(item)]
    for item, text, box in texts:
        assert text
        assert "…" not in text.replace(" … ", "")
        assert item.bounds.contains(box), text
    for (_, first, box), (_, second, other) in combinations(texts, 2):
        assert not box.overlaps(other), (first, second)


@pytest.mark.sweep(every=21)
@pytest.mark.parametrize("product", [ACTIVECLUSTER, STORAGE_REPLICA, S2D_CAMPUS, S2D_STRETCH], ids=lambda one: one.id)
@pytest.mark.parametrize("layout", [*NetworkLayout, None])
@pytest.mark.parametrize("nodes", [1, 3, 16])
def test_nothing_overlaps_or_is_clipped_and_the_compact_view_is_legible_on_paper(product, layout, nodes):
    design = cabled(nodes, product, layout)
    for language in ("en", "cs"):
        assert_clean(network_view(design, translator=translator(language)))
        compact = network_view(design, least=COMPACT, translator=translator(language))
        assert_clean(compact)
        smallest = min(text.size for item in compact.items for text, _ in texts_in(item))
        assert smallest * PORTRAIT.room_width / compact.bounds.width >= PAPER_TEXT


@pytest.mark.every_case
def test_every_node_switch_route_and_network_of_the_samples_can_be_selected():
    for design in (USUAL, *sample_designs().values()):
        scene = network_view(design)
        for element in (*design.nodes, *design.switches, *design.networks, *design.network_links):
            assert scene.symbol_of(element.id) is not None, element.id
        assert all(design.find(item.element_id) for item in scene.items if item.element_id)


def test_a_switch_counts_all_its_cables():
    # 3 nodes, the array's management, 2 of the peer link, the route and the uplink
    assert words(network_view(USUAL), "switch-p-a") == ["Switch P-A", "8 of 12 ports"]


def test_a_cable_runs_from_its_switch_to_the_node():
    scene = network_view(on_one_switch(USUAL, "p2"))
    cables = [item.outline.coordinates for item in scene.items_of("p2") if item.is_line]
    assert len(cables) == 2
    for x, y, *_, end_x, end_y in cables:
        assert scene.by_key["switch-p-a"].bounds.holds(Point(x, y))
        assert scene.by_key["p2"].bounds.holds(Point(end_x, end_y))


def test_ports_outside_the_team_are_listed_with_their_networks():
    shown = " ".join(words(network_view(cabled(1, STORAGE_REPLICA, NetworkLayout.SEPARATE_STORAGE)), "p1"))
    assert "vSwitch (SET) Management VLAN 10" in shown
    assert "NIC3 Replication A VLAN 40" in shown


@pytest.mark.every_case
def test_equal_nodes_are_drawn_once_and_an_oddly_cabled_one_on_its_own():
    scene = network_view(on_one_switch(cabled(16, ACTIVECLUSTER), "p3"), least=COMPACT)
    assert words(scene, "s1")[-2:] == ["S1–S16", "16 servers · 2 × 25 Gbit/s"]
    assert words(scene, "p1")[-2:] == ["P1, P2, P4–P16", "15 servers · 2 × 25 Gbit/s"]
    assert words(scene, "p3")[-2] == "P3"
    assert scene.symbol_of("s9") is scene.by_key["s1"]
    assert scene.bounds.width <= 700
    assert_clean(scene)


def test_only_a_proposed_subnet_is_marked():
    entered = USUAL.networks[0].evolve(subnet="192.0.2.0/24")
    scene = network_view(USUAL.evolve(networks=(entered, *USUAL.networks[1:])))
    assert words(scene, entered.id)[2] == "192.0.2.0/24"
    assert words(scene, "net-heartbeat")[2] == "10.0.20.0/24*"
    assert words(scene, "networks:note")[0].startswith("* Proposed")


def test_a_design_without_switches_says_so():
    shown = words_of(network_view(cabled(2, ACTIVECLUSTER, None)))
    assert shown.count("no switches designed") == 2
    assert not any("vSwitch" in word or "NIC" in word for word in shown)


def test_a_design_that_is_still_being_drawn_has_a_view():
    scene = network_view(Design(id="new", label="New", sites=USUAL.sites))
    assert [item.key for item in scene.items if item.z == SITE_Z] == [site.id for site in USUAL.sites[:2]]


def test_a_failed_switch_takes_its_cables_and_its_route_along_and_nothing_moves():
    scene = network_view(USUAL, "switch-p-b")
    dead = {item.element_id for item in scene.items if item.is_line and item.marks[0].stroke.role is Role.FAILED}
    assert dead == {"p1", "p2", "p3", "switch-p-a", "switch-p-b", "link-lan-b"}
    assert words(scene, "switch-p-b")[1] == "down"
    assert words(scene, "link-lan-b:label")[0].endswith("cut")
    assert scene.bounds == network_view(USUAL, "switch-p-b", "link-lan").bounds == network_view(USUAL).bounds


def test_a_failed_node_leaves_its_stack():
    scene = network_view(cabled(16, ACTIVECLUSTER), "p16")
    assert words(scene, "p1")[-2] == "P1–P15"
    assert [item.key for item in scene.items if item.is_alarming] == ["p16"]


def test_the_overview_joins_the_second_route_to_the_lan_of_both_sites():
    scene = drawn(USUAL, options=PictureOptions(revealed=frozenset({"link-lan-b"})))
    level = scene.by_key["link-lan"].outline.bounds().y
    tops = [bounds_of((mark,)).y for mark in scene.by_key["link-lan-b"].to_nodes]
    assert tops == pytest.approx([level, level], abs=1)


def test_the_overview_marks_a_failed_switch_at_its_site():
    assert "switch-s-a" not in drawn(USUAL).by_key
    scene = drawn(USUAL, condition=DisplayState(health={"switch-s-a": Health.DOWN}))
    assert words(scene, "switch-s-a") == ["Switch S-A · down"]
    assert scene.by_key["switch-s-a"].bounds.overlaps(scene.by_key[USUAL.switch("switch-s-a").site].bounds)


@pytest.mark.every_case
def test_only_replication_with_circuits_of_its_own_is_a_line():
    own = changed_all(on_own_circuits(on_iscsi()), "replication_links", rate_mbit=20_000)
    for language in ("en", "cs"):
        assert_clean(network_view(own, translator=translator(language)))
        assert_clean(network_view(own, least=COMPACT, translator=translator(language)))
    scene = network_view(own)

    assert sum(item.is_line for item in scene.items_of("link-replication")) == 2
    assert words(scene, "link-replication:label") == ["Replication · 10 Gbit/s"]
    assert not network_view(switched("storage-replica")).items_of("link-replication")


def test_each_switch_has_an_uplink_to_the_core_network():
    scene = network_view(USUAL)

    assert words_of(scene).count("Core network") == 2
    assert [item.element_id for item in scene.items if item.is_line and item.key.startswith("(core")] == [
        switch.id for switch in USUAL.switches
    ]


def test_a_routed_network_has_two_subnets_and_a_transit_network():
    scene = network_view(cabled(2, S2D_STRETCH))

    assert words(scene, "net-heartbeat")[2::2] == ["10.0.20.0/24*, 10.1.20.0/24*", "routed by switches"]
    assert "Transit" in words_of(scene)


def test_the_overview_describes_replication_by_what_the_routes_give_it():
    scene = drawn(changed_all(switched("storage-replica"), "network_links", rate_mbit=1000, rtt_us=3000))

    hint = translator("en").render(scene.by_key["link-replication"].hint)
    assert hint.replace("\u00a0", " ") == "sync mirror over the LAN · 2 Gbit/s · 3 ms"


@pytest.mark.parametrize(("is_on_screen", "rows"), [(True, 1), (False, 2)])
def test_only_a_page_stacks_wide_sites(is_on_screen, rows):
    design = on_iscsi("storage-replica", NetworkLayout.SEPARATE_ALL)
    options = PictureOptions(least_text=COMPACT, is_on_screen=is_on_screen)

    scene = compose_view(design, View.NETWORK, RULER, translator("en"), options=options)

    assert_clean(scene)
    assert len({item.bounds.y for item in scene.items if item.z == SITE_Z}) == rows


def test_a_route_without_switches_ends_on_the_core_networks():
    design = changed_all(USUAL, "network_links", switches=())
    scene = network_view(design)
    points = scene.by_key[design.network_links[0].id].outline.flattened()[0]
    cores = [item.bounds for item in scene.items if words(scene, item.key) == ["Core network"]]
    assert [core.holds(end) for core, end in zip(cores, (points[0], points[-1]), strict=True)] == [True, True]
