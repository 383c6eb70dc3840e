"""At every zoom and on paper, lines take the same routes, and the symbols of stored layouts do not overlap."""

from itertools import pairwise
from pathlib import Path

import pytest

from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.graphics.geometry import corners_of, distance
from designer.model.surroundings import Arrow
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.pictures import drawn, overlapping_symbols, sample_designs
from tests.support.surroundings import BACKUP, COPY, USERS, surrounded

TEXT_SIZES = (12, 16, 22, 32, 48)
STORED = sorted((Path(__file__).parents[3] / "golden" / "files").glob("*.geocluster"))


def with_winding_arrows(design):
    """Add boxes, and arrows that must find a way round the cluster."""
    design = surrounded(design)
    ends = [(USERS.id, design.nodes[-1].id), (BACKUP.id, design.nodes[0].id)]
    ends += [(USERS.id, design.witness.id)] if design.witness else []
    ends += [(COPY.id, design.nodes[0].id)] if COPY in design.shown_boxes else []
    arrows = (Arrow(id=f"winding-{n}", name="a longer label", a=a, b=b) for n, (a, b) in enumerate(ends))
    return design.evolve(arrows=(*design.arrows, *arrows))


def routes(design, **options):
    scene = drawn(design, options=PictureOptions(**options))
    return {item.key: corners_of(item.outline) for item in scene.items if item.is_line}


def follows(route, whole):
    """Whether every corner lies on the whole route. An enlarged symbol may hide an end of it."""
    stretches = list(pairwise(whole))
    return all(any(distance(a, at) + distance(at, b) < distance(a, b) + 0.01 for a, b in stretches) for at in route)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("design", sample_designs().values(), ids=sample_designs())
def test_zooming_reroutes_nothing(design):
    design = with_winding_arrows(design)
    on_paper = routes(design)
    for least_text in TEXT_SIZES:
        zoomed = routes(design, least_text=least_text, is_on_screen=True)
        assert zoomed.keys() == on_paper.keys()
        assert [key for key, route in zoomed.items() if not follows(route, on_paper[key])] == []


@pytest.mark.every_case
def test_arrows_stay_when_nodes_are_grouped_or_a_link_is_selected():
    design = with_winding_arrows(build(Blueprint(8, 8, vms=4, witness=WitnessPlace.THIRD)))
    selected = frozenset(link.id for link in design.network_links)
    on_paper = routes(design)
    for shown in (routes(design, least_text=24), routes(design, revealed=selected)):
        assert all(follows(shown[arrow.id], on_paper[arrow.id]) for arrow in design.shown_arrows)


@pytest.mark.every_case
@pytest.mark.parametrize("path", STORED[::-1], ids=lambda path: path.stem)
def test_a_stored_layout_opens_without_overlaps(path):
    for design in load(path).designs:
        for least_text in (0, *TEXT_SIZES):
            assert overlapping_symbols(design, least_text) == [], (design.id, least_text)


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("design", sample_designs().values(), ids=sample_designs())
def test_nothing_in_a_sample_overlaps_in_large_text(design):
    assert overlapping_symbols(with_winding_arrows(design), 48) == []


def test_the_labels_of_two_routes_do_not_cover_each_other_or_a_node():
    design = build(Blueprint(2, 2, vms=4))
    first = design.network_links[0]
    design = design.evolve(network_links=(first, first.evolve(id="link-lan-2")))
    scene = drawn(design, options=PictureOptions(least_text=32, revealed=frozenset({first.id})))
    labels = [item.outline.bounds() for item in scene.upper]
    others = [*labels, *(scene.by_key[key].outline.bounds() for key in design.node_ids)]
    assert all(sum(map(label.overlaps, others)) == 1 for label in labels)
