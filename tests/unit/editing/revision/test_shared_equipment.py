"""What the client owns is stated once, reaches every variant, and is lost by none."""

from functools import cache
from random import Random

import pytest

from designer.comparison.summary.caveats import design_caveats
from designer.costs.parts import parts_of
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddDesign
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment, SwapSites, UseEverywhere
from designer.editing.requirements.equipment_texts import equipment_text, owned_items, unused_equipment_text
from designer.editing.requirements.tier_commands import AssignTier, SetTier
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.array import ArrayFamily
from designer.model.era import Era
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.planning.advice import todays_blueprint
from tests.support.client_facts import GIB, LINE, RESIZE, difference_texts, edited, in_brno, plain, server
from tests.support.old_files import migrated


def tick(design_id, element_id, *, owned=True):
    return SetProperty(design_id, element_id, "fabrics_owned" if element_id.startswith("site") else "owned", owned)


def owned_nodes(design):
    return [node.id for node in design.nodes if node.owned]


@cache
def with_two_servers():
    return edited(in_brno(), SetOwnedEquipment("stretched", (server(), server(), LINE)))


@pytest.mark.parametrize("element_id", ["p2", "array-p", "switch-p-b", "site-p"])
def test_tick_reaches_the_same_element_of_every_variant_and_can_be_cleared_anywhere(element_id):
    revision = revise(in_brno(), tick("stretched", element_id))

    assert (revision.reached, difference_texts(revision.project)) == (("replica", "single"), [])
    for design in revision.project.designs:
        element = design.by_id[element_id]
        assert element.fabrics_owned if element_id == "site-p" else element.owned
    assert edited(revision.project, tick("single", element_id, owned=False)) == in_brno()


@pytest.mark.every_case
def test_specification_reaches_the_others_and_leaves_with_the_tick():
    typed = edited(in_brno(), SetProperty("replica", "p1", "memory_mib", 2048 * GIB))

    owned = edited(typed, tick("single", "p1"), SetProperty("single", "p1", "memory_mib", 192 * GIB))

    assert {design.node("p1").memory_mib for design in owned.designs} == {192 * GIB}
    assert edited(owned, tick("stretched", "p1", owned=False)) == typed


def test_it_is_listed_and_left_out_of_every_bill():
    project = with_two_servers()

    assert plain(equipment_text(owned_items(project.designs[0]), project.designs)) == (
        "2 servers at Brno (2 × 12 cores, 384 GiB); 1 inter-site link (1 Gbit/s)"
    )
    bought = [{key for part in parts_of(design) for key in part.subjects} for design in project.designs]
    assert all(ids.isdisjoint({"p1", "p2", "link-lan"}) and "p3" in ids for ids in bought)
    assert any("exclude what the client already owns" in plain(note) for note in design_caveats(project.designs))


def test_array_that_the_product_cannot_use_is_named():
    project = edited(in_brno(), SetProperty("single", "array-p", "model", "ME5024"), tick("single", "array-p"))
    stretched = project.design("stretched")

    assert (stretched.array("array-p").family, stretched.array("array-p").owned) == (ArrayFamily.FLASHARRAY, False)
    assert plain(unused_equipment_text(stretched)) == "Owned, but not usable in this variant: 1 array at Brno (ME5024)."
    assert (project.design("replica").array("array-p").model, difference_texts(project)) == ("ME5024", [])


def test_deleted_node_takes_no_server_from_the_client():
    smaller = edited(with_two_servers(), RemoveElements("single", ("p2", "p3")))
    regrown = edited(smaller, AddElement("single", ElementKind.NODE, inside="site-p", wired=True))

    assert (smaller.designs[:2], difference_texts(smaller)) == (with_two_servers().designs[:2], [])
    assert [owned_nodes(project.design("single")) for project in (smaller, regrown)] == [["p1"], ["p1", "p2"]]


@pytest.mark.parametrize(
    ("command", "nodes"),
    [
        (AddVariant("single", 1, 1, storage="hyper-v-replica"), ["p1"]),
        (AddVariant("single", 4, 4, storage="storage-replica"), ["p1", "p2"]),
        (AddDesign(todays_blueprint()), ["p1", "p2"]),
    ],
    ids=["smaller", "larger", "wizard"],
)
def test_new_variant_inherits_it(command, nodes):
    project = edited(with_two_servers(), command)
    added = project.designs[-1]

    assert (owned_nodes(added), difference_texts(project)) == (nodes, [])
    assert (added.network_links[0].owned, added.network_links[0].rate_mbit) == (True, 1000)


@pytest.mark.every_case
def test_difference_is_reported_and_ended():
    apart = revise(in_brno(), SetOwnedEquipment("replica", (server(),))).unshared()

    assert difference_texts(apart) == [
        "Owned equipment (Primary): none in “stretched” and “single”; 1 server (2 × 12 cores, 384 GiB) in “replica”."
    ]
    assert difference_texts(edited(apart, UseEverywhere("replica", "owned", "server:primary"))) == []


def test_single_site_of_an_earlier_release_does_not_differ_by_a_line_that_it_could_not_list():
    stretched = edited(in_brno(), tick("stretched", "link-lan")).design("stretched")
    old = migrated(Project(designs=(stretched, in_brno().design("single"))), records_set_values=False)

    assert (
        difference_texts(old)
        == difference_texts(edited(old, SetProperty("single", "p1", "memory_mib", 768 * GIB)))
        == []
    )


@pytest.mark.every_case
def test_available_bandwidth_caps_every_variant_after_resize():
    project = edited(in_brno(), SetFact("single", "max-link", 500), RESIZE, AddDesign(todays_blueprint()))

    assert max(link.rate_mbit for design in project.designs for link in design.network_links) == 500


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_order_of_the_facts_does_not_matter_after_resize(seed):
    """Owning comes before the swap, because the equipment is stated by the role of its site."""
    owning, swap = SetOwnedEquipment("replica", (server(), server(), server(), LINE)), SwapSites("single")
    tiers = SetTier("stretched", Tier(name="Test", from_backup=True)), AssignTier("stretched", "VM-01", "Test")
    edits = [
        (SetFact("single", "era", Era.W2016),),
        (SetFact("replica", "max-link", 2000),),
        (SetFact("stretched", "growth", 900),),
        (SetFact("stretched", "distance", 60),),
        (SetProperty("replica", "vm-02", "memory.startup_mib", 96 * GIB),),
        (SetProperty("stretched", "link-replication", "rate_mbit", 8000),),
        tiers,
        (RESIZE,),
        (owning,),
        (swap,),
    ]

    def result(steps):
        project = edited(in_brno(), *(command for step in steps for command in step), RESIZE)
        assert difference_texts(project) == []
        return [
            (design.nodes, sorted((part.kind, part.count) for part in parts_of(design))) for design in project.designs
        ]

    shuffled = Random(seed).sample(edits, len(edits))
    first, second = sorted(map(shuffled.index, ((owning,), (swap,))))
    shuffled[first], shuffled[second] = (owning,), (swap,)

    assert result(shuffled) == result(edits)
