"""A server, storage, a site and a witness are recognised at every size, and their state without colour."""

import pytest

from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.level_of_detail import far_marks
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Path, flattened
from designer.drawing.symbols.display_state import AS_DESIGNED, DisplayState, Health, VmDisplayState
from designer.drawing.symbols.icons import building_icon, scales_icon
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.pictures import RULER, drawn, sample_designs, texts_in
from tests.support.plain_texts import words

DESIGN = build(Blueprint(2, 1, WitnessPlace.THIRD, no_votes=("p2",), vms=14))
every_size = pytest.mark.parametrize("least", [0, 12, 18, 22, 28, 36, 48])


def _items(least, design=DESIGN, condition=AS_DESIGNED):
    return drawn(design, options=PictureOptions(least_text=least), condition=condition).by_key


def _paths(marks):
    return [mark for mark, _ in flattened(marks) if isinstance(mark, Path)]


def _fills(item):
    return {path.fill for path in _paths(item.marks)}


@every_size
def test_the_pictograms_stay_at_every_size(least):
    items = _items(least)

    assert Role.CHASSIS in _fills(items["p1"])
    assert Role.REPLICATION in _fills(items["array-p"])
    assert Role.REPLICATION not in _fills(items["array-s"])
    assert building_icon(Role.PRIMARY)[0] in _paths(items["site-p"].marks)
    assert scales_icon(Role.THIRD)[0] in _paths(items["site-w"].marks)


@pytest.mark.parametrize("least", [0, 12, 18, 22, 28])
def test_a_node_without_a_vote_says_so_in_the_colour_of_the_witness(least):
    items = _items(least)

    assert [text.role for text, _ in texts_in(items["p2"]) if text.text == "no vote"] == [Role.THIRD]
    assert "no vote" not in words(items["p1"])
    assert {Role.CHASSIS, Role.LAMP} <= _fills(items["p2"])


@every_size
def test_a_failed_node_of_a_large_site_is_hollow(least):
    items = _items(least, build(Blueprint(8, 8)), DisplayState(health={"p5": Health.DOWN}))

    assert [key for key in ("p4", "p5", "p6") if Role.CHASSIS not in _fills(items[key])] == ["p5"]


@pytest.mark.parametrize("scale", [0.5, 0.2, 0.1])
@pytest.mark.parametrize("least", [0, 48])
def test_the_far_zoom_keeps_the_pictograms(least, scale):
    items = _items(least)

    for key, fill in (("p1", Role.CHASSIS), ("array-p", Role.REPLICATION)):
        assert fill in {path.fill for path in _paths(far_marks(items[key], items[key].marks, scale, RULER))}


def test_an_empty_node_says_so():
    assert "no VMs" in words(_items(12)["s1"])
    assert "no VMs" not in words(_items(12)["p1"])


def test_the_storage_of_a_standby_cluster_is_a_copy_until_a_vm_runs_there():
    design = sample_designs()["stretch-or-replicate-three-plus-two"]
    failed_over = DisplayState(vms={design.vms[0].id: VmDisplayState("s1")})

    assert "copy" in words(_items(12, design)["array-s"])
    assert "read/write" in words(_items(12, design, failed_over)["array-s"])
