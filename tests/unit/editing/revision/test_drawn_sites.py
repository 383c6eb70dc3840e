"""The VMs of a drawn design stay at their sites in every variant, unless Spread VMs is ticked."""

from collections import Counter

import pytest

from designer.comparison.proposal.start import product_of, search_start
from designer.editing.commands.elements import AddElement, ElementKind
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.properties import MoveVms, SetClusterSetting
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.quick_fixes import missing_parts
from designer.editing.unfinished import finished
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.planning.generate import generate
from tests.support.edits import edited

pytestmark = pytest.mark.slow

ID = "design-1"
OTHER_COUNTS = (AddVariant(ID, 1, 1), AddVariant(ID, 2, 2))


def drawn(storage="activecluster"):
    """A 2+1 with six VMs at the primary site."""
    empty = AddEmptyDesign(platform=Platform(storage=storage)).apply(Project()).designs[0]
    second_node = AddElement(ID, ElementKind.NODE, inside="site-p", wired=True)
    return edited(Project(designs=(generate(finished(empty)),)), second_node, *missing_parts.vms(empty, 5))


def counts(design):
    by_site = Counter(design.node(vm.node).site for vm in design.vms)
    return by_site["site-p"], by_site["site-s"]


def sites_by_name(design):
    return {vm.name: design.node(vm.node).site for vm in design.vms}


@pytest.mark.parametrize("storage", ["activecluster", "storage-replica"])
def test_new_variants_keep_the_vms_where_they_were_drawn(storage):
    project = edited(drawn(storage), *OTHER_COUNTS, AddVariant(ID, 1, 2), AddVariant(ID, 2, 2, storage="s2d-campus"))

    assert [counts(design) for design in project.designs] == [(6, 0)] * 5


def test_a_further_node_at_the_other_site_takes_no_vms():
    project = edited(drawn(), AddElement(ID, ElementKind.NODE, inside="site-s", wired=True))

    assert counts(project.designs[0]) == (6, 0)


@pytest.mark.parametrize(("site_id", "expected"), [("site-s", (6, 1)), ("site-p", (7, 0))])
def test_a_vm_gets_the_same_site_before_and_after_the_variants_are_added(site_id, expected):
    add_vm = AddElement(ID, ElementKind.VM, inside=site_id, wired=True)

    early, late = edited(drawn(), add_vm, *OTHER_COUNTS), edited(drawn(), *OTHER_COUNTS, add_vm)

    assert [counts(design) for design in late.designs] == [expected] * 3
    assert list(map(sites_by_name, early.designs)) == list(map(sites_by_name, late.designs))


def test_a_vm_that_was_dragged_to_the_lone_standby_stays_at_that_site():
    project = edited(drawn(), MoveVms(ID, ("vm-01",), "s1"), AddVariant(ID, 3, 1), *OTHER_COUNTS)

    assert [counts(design) for design in project.designs] == [(5, 1)] * 4


@pytest.mark.parametrize("storage", ["activecluster", "storage-replica"])
def test_ticking_spreads_the_vms_and_unticking_brings_them_back(storage):
    ticked = edited(drawn(storage), SetClusterSetting(ID, "spreads_vms", True), AddVariant(ID, 2, 2))
    unticked = edited(ticked, SetClusterSetting("two-plus-two", "spreads_vms", False)).designs[1]
    never_ticked = edited(drawn(storage), AddVariant(ID, 2, 2)).designs[1]

    assert counts(ticked.designs[1]) == (3, 3)
    assert unticked.vms == never_ticked.vms
    assert unticked.nodes == never_ticked.nodes


def test_unticking_moves_no_vm_of_two_clusters():
    ticked = edited(
        drawn(), SetClusterSetting(ID, "spreads_vms", True), AddVariant(ID, 2, 2, storage="hyper-v-replica")
    )

    unticked = edited(ticked, SetClusterSetting("two-plus-two", "spreads_vms", False))

    assert unticked.designs[1].vms == ticked.designs[1].vms


def test_a_proposal_spreads_the_vms_unless_the_tick_was_removed():
    def is_spread(project):
        return search_start(project.designs, product_of(project.designs[0]), ENGLISH_NAMES).cluster.spreads_vms

    assert is_spread(drawn())
    assert not is_spread(edited(drawn(), SetClusterSetting(ID, "spreads_vms", False)))


@pytest.mark.parametrize("storage", ["activecluster", "storage-replica"])
def test_an_array_that_is_dragged_away_and_back_has_its_host_paths_again(storage):
    def paths(project):
        return {(link.node, link.array, link.carried_by, link.paths) for link in project.designs[0].san_links}

    start = drawn(storage)
    back = edited(start, MoveIntoSite(ID, ("array-p",), "site-s"), MoveIntoSite(ID, ("array-p",), "site-p"))
    assert paths(back) == paths(start)
