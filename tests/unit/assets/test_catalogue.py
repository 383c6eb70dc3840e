"""The presets that ship: they read into the model's types, apply to elements, and agree with the rules' limits."""

import pytest

from designer.assets.catalogue import catalogue
from designer.base.errors import UnknownElement
from designer.model.array import MIRRORVIEW_FAMILIES, SRDF_FAMILIES
from designer.model.era import Era
from designer.model.reference.limits import ARRAY_LIMITS, Standing
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import sound
from tests.support.judging import error_rules
from tests.support.refusals import refused_with


def test_usual_server_has_two_sockets_of_six_cores_and_96_gib():
    preset = catalogue().node("2 × 6 cores, 96 GiB")

    assert (preset.sockets, preset.cores_per_socket, preset.memory_mib) == (2, 6, 98_304)


def test_array_of_the_article_is_marked_as_to_be_verified():
    preset = catalogue().array("CLARiiON CX4-240")

    assert (preset.model, preset.drives, preset.cache_gib) == ("CX4-240", 240, 8)
    assert preset.standing.name == "TO_VERIFY"


def test_published_figures_name_their_source_and_others_none():
    for preset in catalogue().arrays:
        assert bool(preset.source) == (preset.standing is Standing.PUBLISHED)


def test_symmetrix_presets_carry_srdf_clariion_mirrorview_and_the_others_no_licence():
    for preset in catalogue().arrays:
        expected = ["mirrorview-s"] if preset.family in MIRRORVIEW_FAMILIES else []
        assert list(preset.licences) == (["srdf-s"] if preset.family in SRDF_FAMILIES else expected)


def test_every_offered_product_has_a_model_to_choose():
    presets = {preset.family for preset in catalogue().arrays}

    assert {product.array[0] for product in OFFERED if product.array} <= presets


def test_node_preset_clears_the_year_of_the_old_cpu():
    node = sound().node("p1").evolve(cpu_year=2010)

    assert catalogue().nodes[-1].applied_to(node).cpu_year is None


def test_every_limit_of_the_rules_belongs_to_a_preset():
    assert set(ARRAY_LIMITS) <= {preset.model for preset in catalogue().arrays}


def test_presets_apply_to_elements_and_leave_names_and_places():
    design = sound()
    array = catalogue().array("CLARiiON CX4-480").applied_to(design.array("array-p"))
    node = catalogue().node("4 × 8 cores, 256 GiB").applied_to(design.node("p1"))

    assert (array.id, array.name, array.site, array.model) == ("array-p", "Array P", "site-p", "CX4-480")
    assert (node.id, node.name, node.logical_processors, node.memory_mib) == ("p1", "P1", 64, 262_144)


@pytest.mark.sweep(every=4)
@pytest.mark.parametrize("preset", catalogue().nodes, ids=lambda preset: preset.name)
def test_no_server_preset_breaks_a_rule_by_itself(preset):
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025)) if preset.cpu_family in preset.name else sound()
    design = design.evolve(nodes=tuple(preset.applied_to(node) for node in design.nodes))

    assert not error_rules(design)


def test_names_are_unique():
    presets = catalogue()
    for kind in (presets.arrays, presets.nodes):
        assert len({preset.name for preset in kind}) == len(kind)


@pytest.mark.parametrize("find", [catalogue().array, catalogue().node])
def test_unknown_preset_is_refused_with_the_known_ones(find):
    with refused_with("preset-unknown", UnknownElement):
        find("nothing")


def test_firmer_figures_belong_to_fields_and_name_a_source():
    for preset in (*catalogue().nodes, *catalogue().arrays):
        assert all(hasattr(preset, name) and source for name, source in preset.published.items())


def test_cores_of_a_processor_are_published_though_the_size_of_the_server_is_an_example():
    preset = catalogue().node("2 × 6 cores, 96 GiB")

    assert preset.standing is Standing.JUDGEMENT
    assert preset.published["cores_per_socket"] == "Intel: Xeon 5600"
