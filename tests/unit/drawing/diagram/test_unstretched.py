"""The pictures of two clusters with Hyper-V Replica, and of a single site."""

import re
from itertools import combinations

import pytest

from designer.base.texts import ENGLISH, msg
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.sketch import variant_sketch
from designer.drawing.diagram.thumbnail import thumbnail
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Path, bounds_of
from designer.drawing.symbols.display_state import DisplayState, Health, ReplicaArrow, VmDisplayState, standby_key
from designer.drawing.views.view import compose_view
from designer.model.layout import Layout
from designer.model.view import View
from designer.planning.blueprint import WitnessPlace
from designer.report.diagram.outline import outline
from tests.support.designs import changed
from tests.support.pictures import RULER, drawn, texts_in
from tests.support.plain_texts import words
from tests.support.unstretched import replicated, single_site

DESIGN = changed(replicated(3, 2, vms=120), "network_links", "link-lan", rate_mbit=1000)
LETTERING = Lettering(RULER, ENGLISH)
WITNESS = DESIGN.witness.id


def viewed(design, view):
    return compose_view(design, view, RULER, ENGLISH)


def heads(scene):
    """The sites that the arrow points at."""
    tips = [bounds_of((mark,)) for mark in scene.by_key["link-lan"].marks if mark.fill]
    return [key for key in ("site-p", "site-s") for tip in tips if scene.by_key[key].bounds.overlaps(tip, 2)]


def test_each_site_has_its_caption_and_its_cluster():
    scene = drawn(DESIGN)

    assert words(scene, "site-p")[1:] == ["production"]
    assert words(scene, "site-s")[1:] == ["standby"]
    assert words(scene, "cluster-outline:p1:name") == ["Cluster HVCLUSTER · 3 servers and a witness"]
    assert words(scene, "cluster-outline:s1:name") == ["Cluster HVSTANDBY · 2 servers and a witness"]
    assert words(scene, "s1:replicas", "s2:replicas") == ["60 replicas, off"] * 2
    assert words(scene).count("SAN · 4 CSVs") == 2


def test_the_arrow_is_the_link_and_says_what_it_needs():
    """120 disks of 75 GiB change by 5 % a day: 44.7 Mbit/s, times 3 at the peak, over 0.8 are 168."""
    design = DESIGN.evolve(vms=tuple(vm.evolve(disk_gib=75) for vm in DESIGN.vms))
    scene = drawn(design)

    assert words(scene, "link-lan:label") == [
        "every 5 min",
        "Hyper-V Replica · 120 VMs",
        "WAN 1 Gbit/s · needs 170 Mbit/s",
    ]
    assert heads(scene) == ["site-s"]


def test_each_witness_votes_in_its_own_cluster_and_fails_alone():
    keys = WITNESS, standby_key(WITNESS)
    failed = drawn(DESIGN, condition=DisplayState(health={keys[1]: Health.DOWN}))

    assert words(drawn(DESIGN), *keys)[1::2] == ["disk · no vote now", "disk · 1 vote"]
    assert words(failed, *keys)[1::2] == ["disk · no vote now", "disk · failed"]
    assert "one per cluster" in words(drawn(replicated(witness=WitnessPlace.CLOUD)))


def test_single_hosts_have_own_disks_and_no_cluster():
    shown = words(drawn(replicated(1, 1, vms=4)))

    assert sum(text.startswith("own disks · ") for text in shown) == 2
    assert not re.search("HVCLUSTER|HVSTANDBY|vote|witness", " ".join(shown))


def test_only_replicated_vms_are_counted_and_the_standby_keeps_its_own():
    design = changed(replicated(2, 1, vms=6), "vms", "vm-01", replicated=False)
    design = changed(design, "vms", "vm-02", node="s1", luns=())

    assert words(drawn(design), "s1:replicas") == ["4 replicas, off"]
    assert "vm-02" in drawn(design).by_key
    assert words(drawn(design, options=PictureOptions(least_text=13)), "s1:replicas") == ["1 VM + 4 replicas, off"]


def test_a_cut_link_shows_its_backlog():
    arrow = ReplicaArrow(note=msg("{name}", name="12 GB"))
    scene = drawn(DESIGN, condition=DisplayState(health={"link-lan": Health.DOWN}, replica=arrow))

    assert words(scene, "link-lan:label")[0] == "12 GB"
    assert scene.by_key["link-lan"].is_alarming
    assert heads(scene) == []


def test_after_a_planned_failover_the_primary_holds_the_replicas():
    moved = {vm.id: VmDisplayState("s1") for vm in DESIGN.vms}
    scene = drawn(DESIGN, condition=DisplayState(vms=moved, replica=ReplicaArrow(is_reversed=True)))

    assert words(scene, "p1:replicas") == ["40 replicas, off"]
    assert "s2:replicas" not in scene.by_key
    assert heads(scene) == ["site-p"]


@pytest.mark.parametrize(("shape", "least"), [((3, 2), 18), ((3, 2), 26), ((1, 1), 14), ((5, 6), 30), ((4, 4), 34)])
def test_no_texts_overlap_on_a_small_screen_or_on_paper(shape, least):
    scene = drawn(replicated(*shape, vms=120), options=PictureOptions(least_text=least))
    boxes = [box for item in scene.items for _, box in texts_in(item)]

    assert not any(a.overlaps(b) for a, b in combinations(boxes, 2))


def test_the_views_show_the_standby_s_volumes_and_what_crosses_the_wan():
    storage, network = words(viewed(DESIGN, View.STORAGE)), words(viewed(DESIGN, View.NETWORK))

    assert {"CSV-01", "CSV-01-Replica", "Hyper-V Replica"} <= set(storage)
    assert storage.count("Witness disk") == 2
    assert "Not replicated" not in storage
    assert [word for word in network if word in {"routed", "not connected"}] == ["routed", *["not connected"] * 2]


@pytest.mark.parametrize("view", View)
@pytest.mark.parametrize("nodes", [1, 3])
def test_a_single_site_says_nothing_of_another(nodes, view):
    assert not re.search(
        "replica|stretch|sites|this site|standby", " ".join(words(viewed(single_site(nodes), view))), re.IGNORECASE
    )


def test_a_thumbnail_joins_two_clusters_by_a_dashed_arrow_and_gives_each_its_witness():
    marks = thumbnail(DESIGN, LETTERING, 200)
    dashed = [mark for mark in marks if isinstance(mark, Path) and mark.stroke and mark.stroke.dash]
    witnesses = [bounds_of((mark,)).centre.x for mark in marks if isinstance(mark, Group)]

    assert [path.stroke.role for path in dashed] == [Role.REPLICATION]
    assert [x // 50 for x in witnesses] == [0, 3]


def test_a_sketch_has_a_witness_for_each_cluster():
    counts = [
        words(variant_sketch(one, LETTERING)).count("Witness") for one in (DESIGN, replicated(3, 1), single_site())
    ]

    assert counts == [2, 1, 1]


@pytest.mark.parametrize(
    ("names", "labels"),
    [
        ("PRG-HV01 PRG-HV02 PRG-HV03 P4", "PRG-HV01 PRG-HV02 PRG-HV03 P4"),
        ("HYPERVPRAGUE011 HYPERVPRAGUE012 HYPERVPRAGUE013", ""),
        ("hv1.corp.example hv2.corp.example", "hv1 hv2"),
        ("P1 HYPERVPRAGUE012", ""),
    ],
)
def test_a_sketch_names_its_nodes_in_full_or_not_at_all(names, labels):
    design = single_site(len(names.split()))
    nodes = tuple(node.evolve(name=name) for node, name in zip(design.nodes, names.split(), strict=True))

    _site, *shown, _witness = words(variant_sketch(design.evolve(nodes=nodes), LETTERING))

    assert shown == labels.split()


def test_an_exported_diagram_has_both_clusters():
    diagram = outline(DESIGN)
    labels = [shape.label for shape in diagram.shapes]

    assert {"HVCLUSTER", "HVSTANDBY", "CSV-01-Replica"} <= set(labels)
    assert labels.count("Witness disk") == 2
    assert "Hyper-V Replica" in [line.label for line in diagram.connections]


def _half_drawn():
    bare = DESIGN.evolve(vms=(), groups=(), luns=(), san_links=(), layout=Layout())
    empty = bare.evolve(nodes=(), arrays=(), witness=None, witness_paths=(), network_links=())
    second = DESIGN.network_links[0].evolve(id="link-b", a="site-s", b="site-p")
    yield from (bare, empty, empty.evolve(sites=DESIGN.sites[1:]), empty.evolve(sites=()))
    yield from (bare.evolve(nodes=nodes) for nodes in (DESIGN.nodes[:3], DESIGN.nodes[3:], DESIGN.nodes[2:], ()))
    yield bare.evolve(arrays=DESIGN.arrays[:1])
    yield from (DESIGN.evolve(network_links=links) for links in ((), (*DESIGN.network_links, second)))
    yield from (replicated(1, 3, witness=place) for place in WitnessPlace)


@pytest.mark.parametrize("design", list(_half_drawn()))
def test_unusual_and_unfinished_designs_are_drawn_and_select_only_elements(design):
    for view in View:
        scene = viewed(design, view)
        assert len(scene.by_key) == len(scene.items)
        assert {item.element_id for item in scene.items} <= {"", *design.by_id}
    assert variant_sketch(design, LETTERING).items
    assert outline(design).facts
