"""The storage view: what it says, what it selects, and that nothing in it overlaps."""

from itertools import combinations
from types import SimpleNamespace

import pytest

from designer.assets.translations import translator
from designer.base.texts import msg
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, flattened
from designer.drawing.overlays.badges import badges_of
from designer.drawing.views.frame import PAPER_WIDTH
from designer.drawing.views.view import compose_view
from designer.model.array import LunCopy, LunPair, PairState
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import SanLink
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import HostPaths
from designer.model.view import View
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.planning.storage_plans import plan_for
from tests.support.designs import changed_all
from tests.support.pictures import RULER, line_crosses, texts_in, words_of
from tests.support.plain_texts import words
from tests.support.switched import SWITCHED, on_iscsi, switched
from tests.support.unstretched import replicated

PRODUCTS = {product.id: product for product in OFFERED}
KINDS = ("srdf-ce", "storage-replica", "activecluster", "s2d-campus", "s2d-stretch")


def design_on(product, nodes=2, vms=8, **options):
    storage = StorageChoice(PRODUCTS[product], **options)
    era = PRODUCTS[product].usual_era
    return build(Blueprint(nodes, nodes, era=era, vms=vms, storage=storage, spread=True))


def drawn(design, *, is_compact=False, language="en"):
    options = PictureOptions(least_text=20 if is_compact else 0)
    return compose_view(design, View.STORAGE, RULER, translator(language), options=options)


def arrowheads(scene, lun_id):
    """Return the sides, -1 for left and 1 for right, to which the volume's arrow points."""
    item = scene.by_key[f"{lun_id}:arrow"]
    heads = (mark.curve.bounds() for mark in item.marks if isinstance(mark, Path) and mark.fill)
    return {1 if head.x > item.bounds.centre.x else -1 for head in heads}


def assert_tidy(design, scene):
    texts = [(text.text, box) for item in scene.items for text, box in texts_in(item)]
    assert [(a, b) for (a, one), (b, other) in combinations(texts, 2) if one.overlaps(other)] == []
    assert [text for text, _ in texts if "…" in text.replace(" … ", "")] == []
    assert len(scene.by_key) == len(scene.items)
    assert {item.element_id for item in scene.items} <= {"", *design.by_id}
    assert all(scene.symbol_of(one.id) for one in (*design.nodes, *design.luns, *design.arrays, *design.pools))
    tiles = [item for item in scene.items if item.part_of]
    assert all(scene.by_key[tile.part_of].bounds.contains(tile.bounds) for tile in tiles)
    lines = [item.outline.flattened()[0] for item in scene.items if item.is_line]
    assert not any(line_crosses(line, tile.bounds.grown(-2)) for line in lines for tile in tiles)


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("nodes", [1, 3, 16])
@pytest.mark.parametrize("product", KINDS)
def test_nothing_overlaps_and_the_compact_view_fits_a_page(product, nodes):
    allowed = plan_for(PRODUCTS[product]).site_nodes(Era.W2025)
    design = design_on(product, min(max(nodes, allowed[0]), allowed[-1]), vms=120 if nodes > 3 else 6)

    compact = drawn(design, is_compact=True, language="cs")

    assert_tidy(design, drawn(design))
    assert_tidy(design, compact)
    assert compact.bounds.width <= PAPER_WIDTH
    assert compact.bounds.height <= PAPER_WIDTH


def test_a_replicated_volume_points_away_from_its_source():
    design = design_on("storage-replica", volumes=2)
    scene = drawn(design)
    east, west = (lun for lun in design.luns if lun.csv)

    assert (arrowheads(scene, east.id), arrowheads(scene, west.id)) == ({1}, {-1})
    size = f"{east.r1.size_gib:,} GiB"
    assert words(scene, f"{east.id}@array-p") == [east.name, "Source", f"{size} · 4 VMs · owner at this site"]
    assert words(scene, f"{east.id}@array-s") == [east.name, "Destination", size]
    assert words(scene, "log-p-01@array-p")[1:] == ["Log", "2 × 10 GiB"]


@pytest.mark.parametrize("product", ["activecluster", "s2d-campus"])
def test_a_volume_that_both_sides_write_points_both_ways(product):
    design = design_on(product)
    assert arrowheads(drawn(design), design.luns[0].id) == {-1, 1}


def test_a_volume_with_standby_paths_shows_its_vms_and_owner_where_they_run():
    design = design_on("peer-persistence", volumes=2)
    scene, away = drawn(design), design.luns[1]

    assert arrowheads(scene, away.id) == {1}
    assert words(scene, f"{away.id}@array-s")[-1].endswith("4 VMs · owner S1")


def test_equal_luns_and_nodes_are_drawn_once_and_an_odd_one_apart():
    design = build(Blueprint(16, 16, vms=120))
    odd = design.luns[-1].evolve(state=PairState.SUSPENDED)
    scene = drawn(design.evolve(luns=(*design.luns[:-1], odd)))

    assert words(scene, f"{design.luns[0].id}@array-p")[-1] == "119 × 100 GiB · 119 VMs · owners P1–P16"
    assert words(scene, f"{odd.id}:arrow:label") != words(scene, f"{design.luns[0].id}:arrow:label") == ["sync"]
    assert words(scene, "site-p:fabric-A") == ["FC P-A", "18 of 24 ports"]  # 16 nodes and 2 of the array's 4 ports


@pytest.mark.parametrize(("paths", "lines"), [(HostPaths.UNIFORM, 2), (HostPaths.LOCAL, 0)])
def test_fabrics_cross_the_sites_only_with_uniform_access(paths, lines):
    design = design_on("activecluster", paths=paths)
    scene = drawn(design)

    assert sum(text.startswith("cross-site") for text in words_of(scene)) == lines
    assert all(scene.symbol_of(link.id) for link in design.san_links)
    assert len([item for item in scene.items_of("mediator") if item.is_line]) == 2


def test_a_second_array_with_an_unreplicated_lun_stands_below_the_first():
    design = build(Blueprint(2, 2, vms=2))
    design = design.evolve(
        arrays=(*design.arrays, design.arrays[0].evolve(id="spare", name="Spare")),
        luns=(*design.luns, LunPair(id="scratch", name="Scratch", r1=LunCopy(array="spare", size_gib=50))),
        san_links=(*design.san_links, SanLink(id="to-spare", node="p1", array="spare")),
    )
    scene = drawn(design)

    assert_tidy(design, scene)
    assert words(scene, "scratch@spare") == ["Scratch", "Not replicated", "50 GiB"]
    assert scene.by_key["spare"].bounds.y > scene.by_key["array-p"].bounds.bottom


def test_a_design_without_storage_keeps_its_nodes_inside_their_sites():
    whole = build(Blueprint(2, 1))
    nodes = tuple(node.evolve(nics=(), ports=()) for node in whole.nodes)
    scene = drawn(Design(id="bare", label="Bare", sites=whole.sites, nodes=nodes))

    assert scene.by_key["site-p"].bounds.contains(scene.by_key["p1"].bounds)
    assert words(scene, "p1") == ["P1", "no host paths"]
    assert drawn(Design(id="empty", label="Empty")).items == ()


def test_a_finding_on_a_lun_is_marked_on_its_row():
    design = build(Blueprint(2, 2, vms=20))
    finding = SimpleNamespace(severity="error", subjects=(design.luns[7].id,), message=msg("Storage"), waived=False)

    assert [badge.key for badge in badges_of(design, drawn(design), [finding])] == [f"{design.luns[0].id}@array-p"]


@pytest.mark.parametrize(("product", "arrays"), [("srdf-ce", ["array-p"]), ("activecluster", ["array-p", "array-s"])])
def test_a_disk_witness_is_a_tile_of_each_array_that_holds_it(product, arrays):
    storage = StorageChoice(PRODUCTS[product])
    design = build(Blueprint(2, 2, WitnessPlace.DISK, era=PRODUCTS[product].usual_era, storage=storage))
    scene = drawn(design)

    assert [item.part_of for item in scene.items if item.element_id == "witness"] == arrays
    assert_tidy(design, scene)


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize("name", SWITCHED)
def test_nothing_overlaps_in_a_design_with_switches(name):
    design = SWITCHED[name]()
    for language in ("en", "cs"):
        assert_tidy(design, drawn(design, language=language))
        compact = drawn(design, is_compact=True, language=language)
        assert_tidy(design, compact)
        assert compact.bounds.width <= PAPER_WIDTH


def test_a_fibre_channel_switch_counts_hosts_replication_and_its_inter_switch_link():
    scene = drawn(changed_all(switched(), "replication_links", rate_mbit=64_000, paths=4))

    assert words(scene, "site-s:fabric-B") == ["FC S-B", "8 of 16 ports"]  # 2 nodes, 2 + 2 of the array, 2 ISLs
    assert words(scene, "link-replication@across-A") == ["ISL A · 2 × 16 Gbit/s"]
    assert [words(scene, f"array-p:A{at}") for at in (0, 1)] == [["2× host"], ["2× repl."]]


def test_iscsi_is_drawn_on_the_ethernet_switches_and_crosses_on_the_routes():
    scene = drawn(on_iscsi())

    assert words(scene, "switch-s-b") == ["Switch S-B", "iSCSI B"]
    assert words(scene, "p1:A") == ["NIC3"]
    assert words(scene, "link-lan-b@across-B")[0].startswith("LAN B")
    assert not any("HBA" in text or "ISL" in text for text in words_of(scene))


def test_replication_on_the_routes_shows_their_bandwidth():
    scene = drawn(changed_all(on_iscsi("storage-replica"), "network_links", rate_mbit=1000))

    assert words(scene, "link-replication")[:2] == ["over the LAN", "SMB · 2 Gbit/s"]
    assert not any("across" in key for key in scene.by_key)


def fills(scene, key):
    return [mark.fill for mark, _ in flattened(scene.by_key[key].marks) if isinstance(mark, Path)]


@pytest.mark.parametrize("is_compact", [False, True])
def test_servers_switches_and_arrays_have_their_pictograms(is_compact):
    scene = drawn(design_on("srdf-ce", nodes=8, vms=1), is_compact=is_compact)

    assert Role.BAY in fills(scene, "p1")
    assert Role.ON_CHASSIS in fills(scene, "site-p:fabric-A")
    assert Role.REPLICATION in fills(scene, "array-p")
    assert Role.REPLICATION not in fills(scene, "array-s")


def test_only_paper_has_a_legend_and_it_names_only_what_is_drawn():
    design = design_on("s2d-campus")
    on_screen = compose_view(design, View.STORAGE, RULER, translator("en"), options=PictureOptions(is_on_screen=True))

    assert words(drawn(design), "legend") == ["drives in the pool", "replication"]
    assert words(drawn(design_on("srdf-ce", vms=1)), "legend")[-2:] == ["read/write", "copy"]
    assert "legend" not in on_screen.by_key


def test_a_pool_keeps_its_whole_name_on_paper():
    design = design_on("s2d-campus")
    (pool,) = design.pools

    assert words(drawn(design, is_compact=True), f"{pool.id}@site-p")[0] == pool.name


def test_a_standby_cluster_that_runs_no_vm_has_an_outlined_drum():
    scene = drawn(replicated(2, 2))

    assert Role.REPLICATION in fills(scene, "array-p")
    assert Role.REPLICATION not in fills(scene, "array-s")
