"""The overview sums up what a client need not see, and shows it where it is revealed or fails."""

from itertools import combinations, pairwise

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.arbiter_box import moved_as_one
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, flattened
from designer.drawing.symbols.display_state import DisplayState, Health
from designer.drawing.views.view import exported_view
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.view import View
from designer.planning.blueprint import WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from tests.support.designs import changed
from tests.support.pictures import RULER, drawn
from tests.support.plain_texts import words
from tests.support.product_designs import design_on
from tests.support.switched import switched

DESIGN = switched("activecluster")
FAR = [link.id for link in DESIGN.san_links if link.carried_by]


def labels(scene):
    return [item.element_id for item in scene.items if item.key.endswith(":label")]


def failing(*keys):
    return drawn(DESIGN, condition=DisplayState(health=dict.fromkeys(keys, Health.DOWN)))


def revealing(*keys):
    return drawn(DESIGN, options=PictureOptions(revealed=frozenset(keys)))


@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-stretch"])
def test_there_is_one_label_for_the_lan_and_one_for_replication(product):
    scene = drawn(switched(product))

    assert labels(scene) == ["link-lan", "link-replication"]
    assert "LAN 2 × 1 Gbit/s" in words(scene)
    assert scene.symbol_of("link-lan-b") is scene.by_key["link-lan"]


def test_unequal_routes_are_not_drawn_as_one_link_of_their_sum():
    design = changed(DESIGN, "network_links", "link-lan-b", rate_mbit=40_000)

    shown = words(drawn(design))

    assert {"LAN · 1 Gbit/s, 40 Gbit/s", "2 routes"} & set(shown)
    assert not [word for word in shown if "41" in word]


def test_the_routes_part_when_one_is_revealed_or_fails():
    assert labels(revealing("link-lan-b"))[:2] == ["link-lan", "link-lan-b"]
    assert {"LAN A · 1 Gbit/s", "LAN B · cut"} <= set(words(failing("link-lan-b")))
    assert "LAN · cut" in words(failing("link-lan", "link-lan-b"))


def test_paths_to_the_far_array_show_when_they_are_all_that_is_left():
    assert drawn(DESIGN).by_key.keys().isdisjoint(FAR)
    assert set(FAR) & failing("array-p").by_key.keys() == {"san-p1-remote", "san-p2-remote"}
    assert "san-s1-remote" in revealing("san-s1-remote").by_key


def test_mediator_paths_show_when_revealed_or_cut():
    assert "mediator:array-p" not in drawn(DESIGN).by_key
    assert "mediator:array-p" in revealing("mediator").by_key
    assert "mediator:array-p" in failing("mediator:array-p").by_key


@pytest.mark.parametrize("place", ["third", "cloud"])
def test_witness_and_mediator_share_a_box_and_each_name_selects_its_own(place):
    design = design_on(ACTIVECLUSTER, witness=WitnessPlace(place), mediator=MediatorPlace(place))
    scene = drawn(design)
    witness, mediator = (scene.by_key[key].outline.bounds() for key in ("witness", "mediator"))

    assert witness.contains(mediator)
    assert scene.items.index(scene.by_key["witness"]) < scene.items.index(scene.by_key["mediator"])
    assert {"Witness and", "mediator"} <= set(words(scene))
    whole = (design.witness.site,) if place == "third" else ("witness", "mediator")
    assert moved_as_one(design, ["mediator", "p1"]) == (*whole, "p1")


@pytest.mark.parametrize("nodes", [2, 3, 9])
def test_no_two_pieces_of_the_san_bus_lie_on_each_other(nodes):
    design = design_on(ACTIVECLUSTER, nodes=nodes)
    scene = drawn(design)
    paths = [mark for link in design.san_links for item in scene.items_of(link.id) for mark in item.marks]
    pieces = [sorted(piece) for path in paths for piece in pairwise(path.curve.flattened()[0])]

    assert len(paths) == 2 * nodes
    assert all(a.x == b.x or a.y == b.y for a, b in pieces)
    for (a, b), (c, d) in combinations(pieces, 2):
        if a.x == b.x == c.x == d.x or a.y == b.y == c.y == d.y:
            assert b <= c or d <= a


def test_a_lost_site_is_red():
    frame = next(mark for mark, _ in flattened(failing("site-p").by_key["site-p"].marks) if isinstance(mark, Path))

    assert (frame.fill, frame.stroke.role) == (Role.FAILED_TINT, Role.FAILED)


def test_an_exported_picture_has_the_simple_form():
    shown = words(exported_view(DESIGN, View.OVERVIEW, RULER, ENGLISH))

    assert "16 cores · 256 GiB" in shown
    assert not any(" of " in word for word in shown)
