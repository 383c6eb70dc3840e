"""The outline round a cluster's nodes, and its name."""

import random
from itertools import pairwise

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.clicked_part import ClickedPart, part_at
from designer.drawing.diagram.cluster_frames import is_cluster_outline
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.drag_preview import DragPreview
from designer.drawing.graphics.geometry import crosses
from designer.drawing.graphics.scene import SYMBOL_Z
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.pictures import drawn, sample_designs, texts_in

DESIGN = build(Blueprint(2, 1, WitnessPlace.THIRD))
DESIGN = DESIGN.evolve(cluster=DESIGN.cluster.evolve(name="HVCL01"), layout=arrange(DESIGN))


def outlines(scene):
    return [item for item in scene.items if is_cluster_outline(item) and not item.spots]


def names(scene):
    return [item for item in scene.items if is_cluster_outline(item) and item.spots]


def enclosed(scene, outline, keys):
    return [key for key in keys if outline.bounds.contains(scene.by_key[key].outline.bounds())]


def moved(design, offsets):
    places = []
    for place in design.layout.places:
        dx, dy = offsets.get(place.element, (0, 0))
        places.append(place.evolve(x=place.x + dx, y=place.y + dy))
    return design.evolve(layout=design.layout.evolve(places=tuple(places)))


def crossed(scene):
    """Return the keys of the items whose card or text an outline runs through."""
    solid = [(item.key, box) for item in scene.items for _, box in texts_in(item)]
    solid += [(item.key, item.outline.bounds()) for item in scene.items if item.z == SYMBOL_Z and not item.is_line]
    runs = [run for outline in outlines(scene) for run in outline.marks[0].curve.flattened()]
    pieces = [piece for run in runs for piece in pairwise(run)]
    return {key for key, box in solid if any(crosses(start, end, box) for start, end in pieces)}


def test_a_stretched_cluster_has_one_outline_with_its_name_between_the_sites():
    scene = drawn(DESIGN)
    (outline,), (name,) = outlines(scene), names(scene)

    assert enclosed(scene, outline, ("p1", "p2", "s1", "array-p", "array-s", "witness")) == ["p1", "p2", "s1"]
    assert [text.text for text, _ in texts_in(name)] == ["Cluster HVCL01"]
    assert scene.by_key["site-p"].bounds.right < name.bounds.x < name.bounds.right < scene.by_key["site-s"].bounds.x


def test_stacked_sites_have_an_outline_each_that_leaves_out_the_storage():
    first, second = DESIGN.layout.place_of("site-p"), DESIGN.layout.place_of("site-s")
    offset = (first.x - second.x, 640)
    scene = drawn(moved(DESIGN, dict.fromkeys(("site-s", "s1", "array-s"), offset)))

    keys = ("p1", "p2", "s1", "array-p", "array-s")
    assert [enclosed(scene, outline, keys) for outline in outlines(scene)] == [["p1", "p2"], ["s1"]]
    assert len(names(scene)) == 2


@pytest.mark.parametrize(("nodes", "count"), [(1, 0), (3, 1)])
def test_one_site_has_an_outline_unless_it_is_a_single_host(nodes, count):
    scene = drawn(build(Blueprint(nodes, 0)))

    assert len(outlines(scene)) == len(names(scene)) == count


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("design", sample_designs().values(), ids=sample_designs())
def test_each_sample_names_its_clusters_and_no_outline_crosses_anything(design):
    for least_text in (0, 12, 16, 22):
        scene = drawn(design, options=PictureOptions(least_text=least_text))
        assert len(names(scene)) == len(outlines(scene)) == (2 if design.replica else 1)
        assert crossed(scene) == set()


@pytest.mark.slow
def test_no_outline_crosses_cards_that_were_moved_by_hand():
    dice = random.Random(1)
    for _ in range(30):
        keys = ("p1", "p2", "s1", "array-p", "array-s")
        offsets = {key: (dice.randrange(-160, 160), dice.randrange(-160, 160)) for key in keys}
        assert crossed(drawn(moved(DESIGN, offsets))) == set(), offsets


def test_the_name_leads_to_the_name_of_its_cluster():
    design = next(design for design in sample_designs().values() if design.replica)

    parts = [part_at(design, name, name.bounds.centre, ENGLISH.render) for name in names(drawn(design))]

    assert parts == [ClickedPart("", "name"), ClickedPart("", "replica.standby_name")]


def test_the_outline_follows_the_quick_preview_of_a_drag():
    scene = drawn(DESIGN)

    shown, _ = DragPreview.begin(scene, DESIGN, ["s1"]).at(300, 0)

    (before,), (after,) = outlines(scene), outlines(shown)
    assert (after.bounds.x, after.bounds.right) == pytest.approx((before.bounds.x, before.bounds.right + 300))
