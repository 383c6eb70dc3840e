"""What is typed stays, in every field that generating can write."""

from functools import cache
from operator import attrgetter

import pytest

from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment
from designer.editing.requirements.tier_commands import SetTier
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.model.set_values import kind_at
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from tests.support.client_facts import GIB, edited, server
from tests.support.estates import estate
from tests.support.findings import found

ID = "typed"


@cache
def plain(product="storage-replica"):
    return Project(designs=(estate(product, (3, 3), 8, distance_km=30, spread=True).evolve(id=ID),))


def pooled():
    return plain("s2d-campus")


@cache
def with_owned_server():
    return edited(plain(), SetOwnedEquipment(ID, (server(),)))


@cache
def with_local_vm(product="storage-replica"):
    tier = SetTier(ID, Tier(name="Test", from_backup=True))
    project = edited(plain(product), tier, SetProperty(ID, "vm-01", "tier", "Test"))
    assert project.design(ID).vm("vm-01").kept_local
    return project


def two_clusters():
    return with_local_vm("hyper-v-replica")


CASES = [
    (plain, "p1", "memory_mib", 200 * GIB),
    (plain, "p1", "sockets", 1),
    (plain, "p1", "cores_per_socket", 10),
    (plain, "p1", "votes", 0),
    (plain, "p1", "cpu_family", "Xeon Platinum 8400"),
    (plain, "p1", "cpu_family", "Xeon Gold 6526Y"),
    (with_owned_server, "p2", "processor_compatibility", False),
    (pooled, "p1", "drives", 11),
    (pooled, "p1", "drive_gib", 900),
    (pooled, "p1", "pool_reserve_mib", 7 * GIB),
    (plain, "lun-01", "r1.size_gib", 777),
    (plain, "lun-01", "r2.size_gib", 777),
    (plain, "lun-01", "writable", "array-s"),
    (plain, "link-lan", "rate_mbit", 3000),
    (plain, "link-lan", "distance_km", 44),
    (plain, "link-lan", "rtt_us", 1234),
    (plain, "link-replication", "rate_mbit", 3000),
    (plain, "vm-01", "node", "s2"),
    (plain, "vm-01", "luns", ("lun-02",)),
    (plain, "group-01", "preferred_owners", ("p3", "s1")),
    (plain, "group-01", "possible_owners", ("p3", "s1")),
    (with_local_vm, "group-01", "possible_owners", ("p2", "p3")),
    (with_local_vm, "group-01", "possible_owners", ("p1", "s1")),
    (with_local_vm, "group-01", "preferred_owners", ("p3", "s1")),
    (with_local_vm, "vm-01", "node", "s2"),
    (with_local_vm, "vm-01", "luns", ("lun-01",)),
    (with_local_vm, "vm-02", "luns", ("lun-local-01",)),
    (with_local_vm, "lun-local-01", "r1.size_gib", 777),
    (two_clusters, "vm-01", "replicated", True),
    (two_clusters, "vm-02", "replicated", False),
]


@pytest.mark.parametrize(("start", "element_id", "path", "value"), CASES)
def test_it_stays_through_that_edit_and_the_next(start, element_id, path, value):
    command = MoveVms(ID, (element_id,), value) if path == "node" else SetProperty(ID, element_id, path, value)

    design = edited(start(), command, SetFact(ID, "growth", 35)).design(ID)

    assert attrgetter(path)(design.find(element_id)) == value
    assert generate(design) is design


def test_the_interval_stays_through_that_edit_and_the_next():
    command = SetClusterSetting(ID, "replica.interval_s", 900)

    design = edited(two_clusters(), command, SetFact(ID, "growth", 35)).design(ID)

    assert design.replica.interval_s == 900
    assert generate(design) is design


def test_the_cases_cover_every_kind_of_value():
    kinds = {kind_at(start().design(ID).find(element_id), path) for start, element_id, path, _ in CASES}
    kinds.add(kind_at(two_clusters().design(ID).replica, "interval_s"))

    assert kinds >= set(ValueKind)


def test_the_vms_follow_the_direction_of_their_volume():
    design = edited(plain(), SetProperty(ID, "lun-01", "writable", "array-s")).design(ID)

    assert {design.node(vm.node).site for vm in design.vms if "lun-01" in vm.luns} == {"site-s"}
    assert not found(design, "ST35")


@pytest.mark.parametrize(("path", "value"), [("cpu_family", "EPYC 9354"), ("processor_compatibility", True)])
def test_a_cpu_setting_can_be_made_automatic_again(path, value):
    kind = kind_at(plain().design(ID).node("p1"), path)

    assert edited(plain(), SetProperty(ID, "p1", path, value), MakeAutomatic(ID, (("p1", kind),))) == plain()
