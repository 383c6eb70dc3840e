"""Two variants by lineage: what is new, what is gone, what is otherwise, with both values."""

import pytest

from designer.comparison.diff.change_texts import altered_texts, element_text, value_text
from designer.comparison.diff.difference import CLUSTER, difference
from designer.model.design import Design
from designer.model.prices import Price
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed
from tests.support.surroundings import BACKUP, COPY, FIREWALL, USERS, surrounded


@pytest.fixture
def design() -> Design:
    return build(Blueprint(2, 1))


def test_equal_variants_differ_in_nothing(design):
    assert difference(design, design.evolve(label="other", layout=design.layout.evolve(places=()))).is_empty


def test_what_one_variant_has_more_is_added_and_the_other_way_removed(design):
    larger = build(Blueprint(2, 2))

    assert "s2" in difference(design, larger).added
    assert "s2" in difference(larger, design).removed


def test_a_changed_property_shows_both_values(design):
    node = design.node("p2")
    other = changed(design, "nodes", "p2", votes=0, memory_mib=2 * node.memory_mib)
    found = {one.path: (one.old, one.new) for one in difference(design, other).altered}

    assert found == {("votes",): (1, 0), ("memory_mib",): (node.memory_mib, 2 * node.memory_mib)}
    assert difference(design, other).changed == ("p2",)


def test_a_property_inside_a_property_is_shown_by_its_path(design):
    vm = design.vms[0]
    memory = vm.memory.evolve(startup_mib=vm.memory.startup_mib + 512)
    other = changed(design, "vms", vm.id, memory=memory)
    (one,) = difference(design, other).altered

    assert one.path == ("memory", "startup_mib")
    assert one.field == "startup_mib"


def test_settings_of_the_cluster_count(design):
    other = build(Blueprint(2, 1, witness=WitnessPlace.THIRD))
    found = difference(design, other)

    assert {one.path for one in found.altered if one.element == CLUSTER} >= {("quorum", "mode")}
    assert other.witness.id in found.added


def test_the_other_way_round_swaps_everything(design):
    other = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))
    there, back = difference(design, other), difference(other, design)

    assert set(there.added) == set(back.removed)
    assert set(there.removed) == set(back.added)
    assert {(one.element, one.path) for one in there.altered} == {(one.element, one.path) for one in back.altered}


def test_an_empty_text_is_shown_by_a_dash(design):
    assert value_text(design, "preset", "") == "–"


def test_boxes_and_arrows_differ_as_they_are_shown_and_are_named_in_words():
    before = surrounded(build(Blueprint(1, 1)))
    after = before.evolve(boxes=(USERS, FIREWALL, BACKUP.evolve(price=Price(once=800)), COPY.evolve(site="absent")))

    found = difference(before, after)

    assert [str(element_text(before, key)) for key in found.removed] == [
        "Backup copy",
        "arrow Backup server → Backup copy (nightly)",
    ]
    assert list(map(str, altered_texts(found, before, after))) == ["Backup server: Purchase price 9,000 → 800"]


def test_a_vlan_has_no_thousands_separator(design):
    assert value_text(design, "vlan", 1210) == "1210"


def test_elements_that_changed_alike_share_a_line():
    before = build(Blueprint(1, 1, vms=3))
    after = before.evolve(vms=tuple(vm.evolve(tier="ERP") for vm in before.vms))

    (line,) = altered_texts(difference(before, after), before, after)

    assert str(line) == "VM-01, VM-02, and VM-03: Tier – → ERP"


def test_a_link_without_a_name_is_shown_by_its_ends(design):
    assert str(value_text(design, "carried_by", design.san_links[0].id)).startswith("P1 – ")
