"""A run says where Windows would have acted otherwise, and only if it reaches that situation."""

import pytest

from designer.engine.status.ending import ending_of
from designer.engine.status.simplifications import simplification_texts
from designer.model.era import Era
from designer.model.scenario import Movement, MovementKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed
from tests.support.operating import played
from tests.support.scripts import fails, ran
from tests.support.storage_designs import on_storage
from tests.support.unstretched import replicated

FOLLOWS = "Windows would have migrated VM-01 to the site of its CSV, which is not shown"
DRAINS = "Windows may drain it instead"
SAVES = "Windows saves and restores them"
CUT = ("fail link:link-lan", "repair link:link-lan@40")


def cluster(product="storage-replica"):
    return on_storage(product)


def detail(design, *lines):
    return str(ending_of(design, played(design, *lines))[1])


@pytest.mark.parametrize("product", ["storage-replica", "active-active"])
def test_a_wait_names_the_vm_that_windows_would_take_back_to_its_csv(product):
    assert FOLLOWS in detail(cluster(product), "migrate vm-01 s1", "wait 3600")


def test_a_scenario_with_absolute_times_has_the_note_too():
    design = cluster()
    timeline = ran(design, Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"), fails("witness", 3600))

    assert FOLLOWS in str(ending_of(design, timeline)[1])


@pytest.mark.parametrize(
    ("product", "lines"),
    [
        ("storage-replica", ("migrate vm-01 s1", "wait 30")),
        ("storage-replica", ("migrate vm-01 p2", "wait 3600")),
        ("storage-replica", ("migrate vm-01 s1", "shutdown vm-01", "wait 3600")),
        ("storage-replica", ("drain p1", "drain p2", "wait 3600")),
        ("storage-replica", ("fail site:site-p", "repair site:site-p", "wait 3600")),
        ("active-active", ("fail site:site-p", "repair site:site-p", "wait 3600")),
        ("s2d-campus", ("migrate vm-01 s1", "wait 3600")),
    ],
)
def test_no_note_where_windows_would_leave_the_vm_too(product, lines):
    design = cluster(product)

    assert list(simplification_texts(design, played(design, *lines))) == []


def test_no_vm_follows_an_active_active_csv_that_was_moved_to_its_site():
    design = cluster("active-active")
    (lun_id,) = design.vm("vm-01").luns

    assert FOLLOWS not in detail(design, f"move-volume {lun_id} s1", "migrate vm-01 s1", "wait 3600")


def test_no_vm_follows_its_csv_to_nodes_without_room():
    design = cluster()
    design = changed(design, "vms", "vm-01", node="s1")
    small = changed(design, "vms", "vm-02", node="s2")
    for node_id in ("p1", "p2"):
        small = changed(small, "nodes", node_id, memory_mib=4096)

    assert "Windows would have migrated VM-01" in detail(design, "wait 3600")
    assert "Windows would have migrated" not in detail(small, "wait 3600")


def test_the_restart_at_a_quarantine_is_called_an_assumption():
    design = built(Blueprint(2, 2, WitnessPlace.CLOUD, vms=4, era=Era.W2022, spread=True))

    assert DRAINS in detail(design, *CUT * 3)
    assert DRAINS not in detail(design, *CUT * 2)


def test_the_vms_of_a_failed_node_restart_without_that_assumption():
    crash = ("fail node:p1", "repair node:p1", "failback")

    assert DRAINS not in detail(cluster(), *crash * 3)


def test_the_shutdown_of_vms_that_cannot_leave_is_called_an_assumption():
    design = built(Blueprint(2, 0, WitnessPlace.CLOUD, vms=2, era=Era.W2025))

    assert SAVES in detail(design, "shutdown p2", "shutdown p1", "start p1")
    assert SAVES not in detail(design, "shutdown p2", "shutdown vm-01", "shutdown vm-02", "shutdown p1")


def test_a_planned_failover_does_shut_its_vms_down():
    assert SAVES not in detail(replicated(2, 2, vms=2), "planned-failover", "wait 60")
