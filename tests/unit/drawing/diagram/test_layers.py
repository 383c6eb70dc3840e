"""Layers: what is hidden with what."""

import pytest

from designer.assets.translations import translator
from designer.compat.layers import Layer, elements_in_layers, layer_name, layer_of, without_layers
from designer.drawing.diagram.compose import compose
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design
from tests.support.builders import two_plus_one


@pytest.fixture(scope="module")
def design() -> Design:
    return two_plus_one()


@pytest.fixture(scope="module")
def scene(design: Design) -> Scene:
    return compose(design, BundledRuler(), translator("en"))


def test_nothing_hidden_is_the_very_same_picture(design: Design, scene: Scene) -> None:
    assert without_layers(scene, design, ()) is scene


def test_hidden_nodes_take_their_chips_along(design: Design, scene: Scene) -> None:
    left = {item.element_id for item in without_layers(scene, design, {Layer.COMPUTE}).items}

    assert "p1" not in left
    assert "vm-01" not in left, "a chip does not float where its node was"
    assert {"site-p", "array-p", "link-lan"} <= left


def test_hidden_machines_leave_their_nodes(design: Design, scene: Scene) -> None:
    left = {item.element_id for item in without_layers(scene, design, {Layer.VMS}).items}

    assert "vm-01" not in left
    assert "p1" in left


def test_a_line_goes_with_its_label(design: Design, scene: Scene) -> None:
    keys = set(without_layers(scene, design, {Layer.REPLICATION}).by_key)

    assert not keys & {"link-replication", "link-replication:label"}
    assert "link-lan:label" in keys


def test_every_kind_of_element_but_sites_is_in_a_layer(design: Design) -> None:
    everything = elements_in_layers(design, Layer)

    assert {element.id for element in design.elements()} - everything == {site.id for site in design.sites}
    assert layer_of(design.site("site-p")) is None
    assert len({str(layer_name(layer)) for layer in Layer}) == len(Layer)


@pytest.mark.parametrize(("layer", "line"), [(Layer.COMPUTE, "san-p1"), (Layer.STORAGE, "link-replication")])
def test_no_line_ends_in_the_air(design: Design, scene: Scene, layer: Layer, line: str) -> None:
    assert scene.items_of(line)
    assert not without_layers(scene, design, {layer}).items_of(line)


def test_the_lan_ends_at_the_sites_while_their_nodes_are_hidden(design: Design, scene: Scene) -> None:
    left, right = (scene.by_key[key].outline.bounds() for key in ("site-p", "site-s"))

    def stays_between(hidden: Layer) -> bool:
        drawn = bounds_of(without_layers(scene, design, {hidden}).by_key["link-lan"].marks)
        return left.right - 8 < drawn.x and drawn.right < right.x + 8

    assert stays_between(Layer.COMPUTE)
    assert not stays_between(Layer.VMS)


def test_a_pair_has_a_symbol_on_each_array_and_a_node_one(scene: Scene) -> None:
    assert [symbol.part_of for symbol in scene.symbols_of("lun-01")] == ["array-p", "array-s"]
    assert [symbol.key for symbol in scene.symbols_of("p1")] == ["p1"]
