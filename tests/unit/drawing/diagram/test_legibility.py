"""A diagram composed for a scale: nothing is too small to read, and what does not fit is summarised."""

from itertools import combinations

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.diagram.legibility import (
    PAPER_TEXT,
    SCREEN_TEXT,
    SIMPLE_TEXT,
    fitting_scale,
    least_text_in,
    legible_scene,
)
from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.model.era import Era
from designer.model.products import product_named
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.designs import changed
from tests.support.plain_texts import words

RULER = BundledRuler()
ROOMS = {"window": (962, 572, SCREEN_TEXT, 11), "page": (757, 380, PAPER_TEXT, 7), "summary": (475, 230, PAPER_TEXT, 7)}


def _design(product, primary, secondary, *, volumes=2):
    storage = StorageChoice(product_named(product), volumes=volumes)
    era, vms = Era.W2008R2SP1 if product == "srdf-ce" else Era.W2025, 7 * (primary + secondary)
    return built(Blueprint(primary, secondary, WitnessPlace.THIRD, vms=vms, era=era, storage=storage, spread=True))


def _scene(design, least_text, *, legend=True):
    return compose(design, RULER, ENGLISH, options=PictureOptions(legend=legend, least_text=least_text))


@pytest.mark.parametrize("room", [(5000, 5000), (475, 230)], ids=str)
def test_a_legible_scene_is_composed_once_for_each_size_and_never_in_full_detail(room):
    design, sizes = _design("activecluster", 2, 1), []

    def compose_with(least_text):
        sizes.append(least_text)
        return _scene(design, least_text)

    scene = legible_scene(compose_with, *room, PAPER_TEXT)

    assert sizes == sorted(set(sizes))
    assert sizes[0] == SIMPLE_TEXT
    assert scene.bounds == _scene(design, sizes[-1]).bounds


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("nodes", [(1, 1), (2, 1), (3, 3), (4, 4), (16, 16)], ids=str)
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-campus", "srdf-ce"])
def test_a_fitted_diagram_is_readable(product, nodes):
    design = _design(product, *nodes)
    for name, (width, height, wanted, smallest) in ROOMS.items():
        legend = name != "summary"
        least = least_text_in(lambda size, on=legend: _scene(design, size, legend=on).bounds, width, height, wanted)
        scene = _scene(design, least, legend=legend)
        scale, texts = fitting_scale(scene.bounds, width, height), list(texts_of(scene.marks))
        assert min(text.size * transform.a for text, transform in texts) * scale >= smallest, name
        assert all(any(words(item)) for item in scene.items if item.title or item.part_of in design.node_ids), name
        boxes = [(text.text, transform.apply_to_rect(text_bounds(text))) for text, transform in texts]
        assert [(a, b) for (a, box), (b, other) in combinations(boxes, 2) if box.overlaps(other, -2)] == [], name


def test_vms_that_do_not_fit_are_counted():
    design = _design("activecluster", 1, 1)
    assert words(_scene(design, 24).by_key[f"{design.nodes[0].id}:more"]) == ["7 VMs"]


@pytest.mark.every_case
def test_a_large_site_is_a_grid_of_fronts_until_the_view_comes_closer():
    design = _design("activecluster", 16, 16)
    last, far = design.nodes[15], _scene(design, 26)
    size = f"{last.sockets * last.cores_per_socket} cores · {last.memory_mib // 1024} GiB"
    assert words(far.by_key[last.id]) == ["P16"]
    assert words(far.by_key[last.site]) == ["Primary site", f"16 × {size} · 112 VMs"]
    assert words(_scene(design, 14).by_key[last.id]) == ["P16", size]


@pytest.mark.every_case
def test_a_large_site_does_not_call_unequal_nodes_equal():
    design = _design("activecluster", 16, 16)
    odd = design.nodes[5]
    scene = _scene(changed(design, "nodes", odd.id, memory_mib=2 * odd.memory_mib), 26)
    assert words(scene.by_key[odd.site]) == ["Primary site", "16 servers · 16 votes"]


def test_storage_replica_joins_the_arrays_and_is_named():
    design = _design("storage-replica", 2, 2)
    scene, link, cards = _scene(design, 0), design.replication_links[0], places_of(design).cards
    line = scene.by_key[link.id].outline.bounds()
    assert (line.x, line.right) == (cards[link.a].right, cards[link.b].x)
    assert {"Storage Replica · sync"} == set(words(scene.by_key[f"{link.id}:label"]))


@pytest.mark.parametrize("nodes", [(2, 2), (3, 1)], ids=str)
def test_a_racks_volumes_stay_inside_it(nodes):
    design = _design("s2d-campus", *nodes, volumes=4)
    tiles = [item for item in _scene(design, 0).items if item.part_of == design.pool.id]
    assert tiles
    assert all(places_of(design).sites[tile.key.partition("@")[2]].contains(tile.bounds) for tile in tiles)
