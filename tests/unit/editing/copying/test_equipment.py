"""Copies of sites, nodes and arrays are drawn as dragged ones are."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.elements import AddElement, RenameElement
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.copying.duplicate import CopyElements
from designer.editing.layout.bounds import boxes
from designer.editing.quick_fixes import missing_parts
from designer.editing.support.new_elements import ElementKind
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.storage.catalogue import OFFERED
from designer.model.value_kind import ValueKind
from designer.resilience.evaluation.matrix import matrix
from tests.support.drawn_variants import with_outlined_parts
from tests.support.edits import edited

pytestmark = pytest.mark.slow

ID = "design-1"


def add(kind, inside=None):
    return AddElement(ID, kind, inside=inside, wired=True)


def equipment(site_id, platform):
    arrays = [add(ElementKind.ARRAY, site_id)] if platform.product.array is not None else []
    return [add(ElementKind.SITE), add(ElementKind.NODE, site_id), add(ElementKind.NODE, site_id), *arrays]


def one_site_on(platform):
    empty = AddEmptyDesign(platform=platform).apply(Project())
    return edited(empty, *equipment("site-p", platform), *missing_parts.vms(empty.design(ID), 4, "site-p"))


def duplicated(project, element_id, inside=None):
    return edited(project, Paste(ID, copy(project.design(ID), [element_id]), inside=inside))


@pytest.fixture(scope="module")
def one_site():
    """P1, P2 and Array P, with four VMs."""
    return one_site_on(Platform())


def test_the_copy_of_the_only_site_is_the_second_site_and_fails_over(one_site):
    design = edited(with_outlined_parts(duplicated(one_site, "site-p")), add(ElementKind.WITNESS)).design(ID)

    second = design.site_with_role(SiteRole.SECONDARY)
    names = [card.name for card in (*design.nodes_in(second.id), *design.arrays_in(second.id))]
    assert (design.label, names, len(design.vms)) == ("2+2", ["S1", "S2", "Array S"], 4)
    assert {len(group.possible_owners) for group in design.groups} == {4}
    found = boxes(design)
    assert [found[key].y for key in ("site-s", "s1", "array-s")] == [
        found[key].y for key in ("site-p", "p1", "array-p")
    ]
    site_loss = next(row.verdict for row in matrix(design) if row.event == "site:site-p")
    assert not site_loss.not_started
    assert site_loss.rto_us < 300_000_000


@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_the_copy_of_a_site_equals_the_dragged_site(product):
    platform = Platform(era=product.usual_era, storage=product.id)
    project = one_site_on(platform)

    copied = duplicated(project, "site-p").design(ID)

    dragged = edited(project, *equipment("site-s", platform)).design(ID)
    for collection in ("sites", "nodes", "arrays", "pools", "switches", "san_links", "replication_links", "mediators"):
        assert getattr(copied, collection) == getattr(dragged, collection)
    assert boxes(copied) == boxes(dragged)


def test_a_site_goes_into_the_empty_second_site_or_to_the_usual_place_wherever_it_is_dropped(one_site):
    expected = duplicated(one_site, "site-p").design(ID)
    with_empty_site = edited(one_site, add(ElementKind.SITE))

    assert duplicated(with_empty_site, "site-p", inside="site-s").design(ID) == expected
    assert duplicated(with_empty_site, "site-p").design(ID) == expected
    assert edited(one_site, CopyElements(ID, ("site-p",), 731, 57)).design(ID) == expected


def test_a_node_that_is_copied_onto_the_outline_of_the_second_site_creates_it(one_site):
    dragged = edited(one_site, add(ElementKind.SITE))
    rects = boxes(dragged.design(ID))
    across = rects["site-s"].x - rects["site-p"].x

    design = edited(one_site, CopyElements(ID, ("p1",), across, 0)).design(ID)

    assert [node.name for node in design.nodes_in("site-s")] == ["S1"]
    assert boxes(design)["s1"].y == rects["p1"].y


def test_a_third_site_with_nodes_is_refused(one_site):
    with pytest.raises(EditRefused, match="at most two sites with servers"):
        duplicated(duplicated(one_site, "site-p"), "site-p")


def test_what_was_set_is_copied_and_the_rest_stays_automatic(one_site):
    project = edited(
        one_site,
        SetProperty(ID, "p2", "memory_mib", 786_432),
        SetProperty(ID, "array-p", "usable_gib", 51_200),
        SetProperty(ID, "array-p", "address", "10.0.0.50"),
    )

    design = duplicated(project, "site-p").design(ID)

    assert design.node("s1").set_values == ()
    assert (design.node("s2").set_values, design.node("s2").memory_mib) == ((ValueKind.MEMORY,), 786_432)
    assert (design.array("array-s").usable_gib, design.array("array-s").address) == (51_200, "")


def test_a_dragged_array_does_not_take_the_address_of_the_first(one_site):
    addressed = SetProperty(ID, "array-p", "address", "10.0.0.50")

    design = edited(one_site, addressed, add(ElementKind.SITE), add(ElementKind.ARRAY, "site-s")).design(ID)

    assert [array.address for array in design.arrays] == ["10.0.0.50", ""]


def test_a_box_comes_with_its_site(one_site):
    project = edited(one_site, add(ElementKind.BOX, "site-p"), RenameElement(ID, "box-1", "Firewall"))

    design = duplicated(project, "site-p").design(ID)

    assert [(box.name, box.site) for box in design.boxes] == [("Firewall", "site-p"), ("Firewall", "site-s")]
    found = boxes(design)
    assert found["site-s"].around(found[design.boxes[1].id]) == found["site-s"]


def test_a_vm_that_was_copied_before_the_second_site_came_may_run_there(one_site):
    text = copy(one_site.design(ID), ["vm-01"])

    design = edited(duplicated(one_site, "site-p"), Paste(ID, text)).design(ID)

    assert set(design.group_of(design.vms[-1].id).possible_owners) == {"p1", "p2", "s1", "s2"}


def test_a_vm_that_is_pasted_into_the_other_site_belongs_to_it_as_a_dropped_one(one_site):
    two_sites = with_outlined_parts(duplicated(one_site, "site-p"))

    pasted = duplicated(two_sites, "vm-01", inside="site-s").design(ID).vms[-1]

    assert (pasted.node, pasted.home_site, pasted.set_values) == ("s1", SiteRole.SECONDARY, ())
    assert pasted == edited(two_sites, add(ElementKind.VM, "site-s")).design(ID).vms[-1]
