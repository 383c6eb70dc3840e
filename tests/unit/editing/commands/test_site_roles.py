"""Production belongs to the primary site: what goes there when the roles of the sites are swapped, and what stays."""

import pytest
from designer.compat.site_roles import SwapSiteRoles

from designer.analysis.run import analyse
from designer.base.errors import EditRefused
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.model.site import SiteRole
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of

D = "two-plus-two"
SWAP = SwapSiteRoles(D)


def _project(*before):
    project = project_of(build(Blueprint(2, 2, vms=4)))
    for command in before:
        project = command.apply(project)
    return project


def _swapped(*before):
    return SWAP.apply(_project(*before)).design(D)


def _homes(design):
    return {vm.id: vm.node for vm in design.vms}


def test_the_other_site_becomes_the_primary_one_and_takes_the_name_of_the_role():
    design = _swapped()

    assert (design.site("site-s").role, design.site("site-p").role) == (SiteRole.PRIMARY, SiteRole.SECONDARY)
    assert (design.site("site-s").name, design.site("site-p").name) == ("Primary site", "Secondary site")


def test_a_name_that_a_person_gave_stays_with_its_place():
    design = _swapped(SetProperty(D, "site-p", "name", "Praha"))

    assert (design.site("site-p").name, design.site("site-s").name) == ("Praha", "Secondary site")


def test_production_goes_along_with_r1_and_prefers_the_nodes_beside_it():
    before = _project().design(D)
    assert {node[0] for node in _homes(before).values()} == {"p"}

    design = _swapped()

    assert _homes(design) == {vm: node.replace("p", "s") for vm, node in _homes(before).items()}
    for vm in design.vms:
        assert all(design.lun(lun).r1.array == "array-s" for lun in vm.luns)
        owners = design.group_of(vm.id).preferred_owners
        assert owners[0] == vm.node
        assert [design.node(owner).site for owner in owners] == ["site-s", "site-s", "site-p", "site-p"]
    assert {finding.rule for finding in analyse(design)} == {finding.rule for finding in analyse(before)}


def test_the_site_that_wins_an_even_split_is_again_the_primary_one():
    project = _project(SetClusterSetting(D, "quorum.core_group_site", "site-p"))

    assert SWAP.apply(project).design(D).cluster.quorum.core_group_site == "site-s"


def test_two_swaps_leave_everything_as_it_was():
    project = _project()

    assert SWAP.apply(SWAP.apply(project)) == project


def test_where_production_runs_at_the_other_site_already_nothing_moves():
    moved = MoveVms(D, ("vm-01", "vm-02", "vm-03"), "s1")
    before = _project(moved).design(D)

    design = _swapped(moved)

    assert _homes(design) == _homes(before)
    assert design.luns == before.luns


def test_a_vm_without_a_copy_at_the_other_site_stays_and_so_do_those_that_share_its_disk():
    alone = SetProperty(D, "lun-01", "r2", None)
    shared = SetProperty(D, "vm-02", "luns", ("lun-01", "lun-02"))
    before = _project().design(D)

    design = _swapped(alone, shared)

    assert [_homes(design)[vm] == _homes(before)[vm] for vm in ("vm-01", "vm-02", "vm-03", "vm-04")] == [
        True,
        True,
        False,
        False,
    ]
    assert [lun.r1.array for lun in design.luns] == ["array-p", "array-p", "array-s", "array-s"]


def test_without_a_second_site_there_is_nothing_to_swap():
    project = _project(RemoveElements(D, ("site-s",)))

    with pytest.raises(EditRefused) as refused:
        SWAP.apply(project)

    assert refused.value.code == "sites-missing"
