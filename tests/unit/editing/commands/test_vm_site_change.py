"""A VM that comes to the other site keeps running: what hosts write to comes with it."""

import pytest

from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.placement import MoveIntoSite
from designer.editing.commands.properties import MoveVms
from designer.editing.fixes import fix_for
from designer.model.array import ConsistencyGroup, LunPair, PairState, ReplicationTechnology
from designer.model.design import Design
from designer.model.project import Project
from designer.model.set_values import with_set
from designer.model.value_kind import ValueKind
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.condition import at_start
from tests.support.designs import changed, changed_all

D = "two-plus-two"


def drawn() -> Design:
    """VM-01 and VM-03 start on P1, VM-02 and VM-04 on P2; all of them write to Array P."""
    return build(Blueprint(2, 2, vms=4))


def after(command, design: Design | None = None) -> Design:
    return command.apply(Project(designs=(design or drawn(),))).design(D)


def sides(lun: LunPair) -> tuple[str, ...]:
    return tuple(copy.array for copy in lun.copies)


def test_a_vm_placed_at_the_other_site_has_its_r1_there():
    moved = after(MoveVms(D, ("vm-01",), "s1"))

    assert (moved.vm("vm-01").node, moved.group_of("vm-01").preferred_owners[0]) == ("s1", "s1")
    assert sides(moved.lun("lun-01")) == ("array-s", "array-p")
    assert sides(moved.lun("lun-02")) == ("array-p", "array-s")
    assert not at_start(moved).idle


def test_moving_back_leaves_the_design_as_it_was_but_with_the_node_set():
    back = after(MoveVms(D, ("vm-01",), "p1"), after(MoveVms(D, ("vm-01",), "s1")))

    assert back == with_set(drawn(), [("vm-01", ValueKind.NODE)])


def test_neighbours_at_the_new_site_are_preferred_before_those_at_the_old_one():
    assert after(MoveVms(D, ("vm-01",), "s2")).group_of("vm-01").preferred_owners == ("s2", "s1", "p1", "p2")


@pytest.mark.parametrize(
    "command",
    [MoveIntoSite(D, ("p2",), "site-s"), RemoveElements(D, ("p1", "p2")), RemoveElements(D, ("site-p",))],
    ids=["server moved", "servers removed", "site removed"],
)
def test_vms_run_on_whatever_becomes_of_their_node(command):
    assert not at_start(after(command)).idle


@pytest.mark.parametrize(
    "changes",
    [{"state": PairState.SUSPENDED}, {"csv": True}, {"technology": ReplicationTechnology.SRDF_METRO}],
    ids=["copies differ", "shared volume", "written to at both sites"],
)
def test_a_pair_that_cannot_or_need_not_follow_stays(changes):
    design = changed(drawn(), "luns", "lun-01", **changes)

    assert after(MoveVms(D, ("vm-01",), "s1"), design).luns == design.luns


def test_a_consistency_group_follows_whole_or_not_at_all():
    group = ConsistencyGroup(id="cg", name="CG")
    design = changed_all(drawn().evolve(consistency_groups=(group,)), "luns", consistency_group="cg")

    assert after(MoveVms(D, ("vm-01",), "s1"), design).luns == design.luns
    everybody = after(MoveVms(D, ("vm-01", "vm-02", "vm-03", "vm-04"), "s1"), design)
    assert {sides(lun) for lun in everybody.luns} == {("array-s", "array-p")}


def test_a_vm_that_a_file_draws_away_from_its_storage_is_mended_by_one_edit():
    project = Project(designs=(changed(drawn(), "vms", "vm-01", node="s1"),))

    fix = fix_for(project, D, "ST35", ("vm-01",))

    assert fix is not None
    assert not at_start(fix.apply(project).design(D)).idle
