"""The equivalence classes of VMs and nodes."""

import pytest

from designer.model.array import ConsistencyGroup, LunCopy, PairState
from designer.model.design import Design
from designer.model.workload import StartPriority, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed
from tests.support.mixed_workloads import on_volumes

FOUR = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=4))


def in_sets(*names: str) -> Design:
    return FOUR.evolve(
        consistency_groups=tuple(ConsistencyGroup(id=name, name=name) for name in dict.fromkeys(names)),
        luns=tuple(lun.evolve(consistency_group=name) for lun, name in zip(FOUR.luns, names, strict=True)),
    )


def test_the_first_vm_of_each_node_stays_with_its_group_and_its_lun():
    found = build(Blueprint(2, 1, vms=5))

    assert list(found.classes.vms.of.values()) == ["vm-01", "vm-02", "vm-01", "vm-02", "vm-01"]
    assert found.classes.vms.counts == {"vm-01": 3, "vm-02": 2}
    assert [one.id for one in (*found.reduced.groups, *found.reduced.luns)] == [
        "group-01",
        "group-02",
        "lun-01",
        "lun-02",
    ]


def test_size_and_load_make_no_difference():
    design = changed(FOUR, "vms", "vm-02", memory=VmMemory(startup_mib=512), vcpus=8, dirty_mib_s=99.0)
    design = changed(design, "luns", "lun-03", r1=LunCopy(array="array-p", size_gib=9), write_mib_s=5.0)

    assert design.classes.vms.counts == {"vm-01": 4}


@pytest.mark.parametrize(
    ("collection", "element", "changes"),
    [
        ("vms", "vm-03", {"priority": StartPriority.LOW}),
        ("groups", "group-03", {"failover_threshold": 0}),
        ("luns", "lun-03", {"domino": True}),
        ("luns", "lun-03", {"r2": None}),
    ],
)
def test_a_setting_of_the_vm_its_group_or_its_lun_sets_it_apart(collection, element, changes):
    assert changed(FOUR, collection, element, **changes).classes.vms.counts == {"vm-01": 3, "vm-03": 1}


def test_vms_on_one_lun_are_a_class_of_their_own_and_a_lun_that_nobody_uses_stays():
    found = changed(FOUR, "vms", "vm-04", luns=("lun-03",))

    assert found.classes.vms.counts == {"vm-01": 2, "vm-03": 2}
    assert [lun.id for lun in found.reduced.luns] == ["lun-01", "lun-03", "lun-04"]


def test_vms_on_equal_shared_volumes_are_one_class_for_each_node():
    design = on_volumes(build(Blueprint(2, 1, vms=30)), 5)

    assert design.classes.vms.counts == {"vm-01": 15, "vm-02": 15}
    assert [lun.id for lun in design.reduced.luns] == ["lun-01", "lun-02"]


@pytest.mark.parametrize(
    "changes", [{"writable": "array-s"}, {"state": PairState.SUSPENDED}, {"csv": False}, {"consistency_group": "a"}]
)
def test_a_shared_volume_in_another_state_sets_its_vms_apart(changes):
    design = on_volumes(FOUR, 2).evolve(consistency_groups=(ConsistencyGroup(id="a", name="a"),))

    assert changed(design, "luns", "lun-02", **changes).classes.vms.counts == {"vm-01": 2, "vm-02": 2}


def test_a_vm_outside_the_cluster_ties_the_others_on_its_shared_volume():
    design = on_volumes(FOUR, 2)
    design = design.evolve(groups=design.groups[:3])

    assert design.classes.vms.counts == {"vm-01": 2, "vm-02": 1, "vm-04": 1}


def test_a_vm_with_a_plain_disk_ties_the_others_on_its_shared_volume():
    design = on_volumes(FOUR, 2)
    design = design.evolve(luns=(*design.luns, FOUR.lun("lun-04")))
    design = changed(design, "vms", "vm-04", luns=("lun-02", "lun-04"))

    assert design.classes.vms.counts == {"vm-01": 2, "vm-02": 1, "vm-04": 1}


def test_consistency_groups_of_their_own_leave_vms_alike_and_shared_ones_part_them():
    assert in_sets("a", "b", "c", "d").classes.vms.counts == {"vm-01": 4}
    assert in_sets("a", "a", "b", "b").classes.vms.counts == {"vm-01": 2, "vm-03": 2}


def test_the_vm_that_holds_the_witness_stands_for_itself():
    design = FOUR.evolve(witness=FOUR.witness.evolve(hosted_by="vm-04"))

    assert design.classes.vms.counts == {"vm-01": 3, "vm-04": 1}


def test_nodes_are_grouped_by_site_whatever_vms_they_run():
    nodes = build(Blueprint(3, 2, vms=2)).classes.nodes

    assert nodes.members == {"p1": ("p1", "p2", "p3"), "s1": ("s1", "s2")}


@pytest.mark.parametrize(
    ("collection", "element", "changes"),
    [
        ("nodes", "p2", {"votes": 0}),
        ("groups", "group-01", {"possible_owners": ("p1", "p3", "s1")}),
    ],
)
def test_a_setting_or_a_possible_owner_list_sets_a_node_apart(collection, element, changes):
    design = changed(build(Blueprint(3, 1, vms=2)), collection, element, **changes)

    assert design.classes.nodes.members == {"p1": ("p1", "p3"), "p2": ("p2",), "s1": ("s1",)}
