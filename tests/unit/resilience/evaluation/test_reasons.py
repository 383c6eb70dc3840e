"""The reason of an outcome says its rule in words; no reader knows the rows of a table by their codes."""

import re

import pytest

from designer.model.array import ReplicationTechnology
from designer.model.design import Design
from designer.model.policy import EnablerProduct, FailoverPolicy
from designer.model.workload import RestartAction
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import matrix, row
from tests.support.designs import changed, changed_all, with_settings

THIRD = WitnessPlace.THIRD


@pytest.mark.parametrize(
    "blueprint",
    [
        Blueprint(1, 1),
        Blueprint(2, 1),
        Blueprint(2, 2, witness=THIRD),
        Blueprint(2, 2, witness=THIRD, policy=FailoverPolicy.RESTRICT),
    ],
)
def test_no_reason_holds_a_code(blueprint):
    reasons = [str(row.verdict.reason) for row in matrix(build(blueprint))]

    assert not [reason for reason in reasons if re.search(r"\bD\d", reason)]


@pytest.mark.parametrize(
    ("blueprint", "event", "text"),
    [
        (Blueprint(2, 1, vms=2), "node:p1", "1 VM restarts on P2; no storage failover is needed."),
        (
            Blueprint(2, 2, vms=3, witness=THIRD),
            "nodes:site-p",
            "3 VMs restart on S1 and S2 after the R1/R2 roles are swapped.",
        ),
        (
            Blueprint(2, 2, vms=1, witness=THIRD),
            "site:site-p",
            (
                "1 VM restarts on S1: the other array is unreachable, so the local copy, which was in sync, is made "
                "writable."
            ),
        ),
        (
            Blueprint(2, 2, vms=1, witness=THIRD, policy=FailoverPolicy.RESTRICT),
            "site:site-p",
            "1 VM could run on S1, but the group policy requires manual failover between sites.",
        ),
        (
            Blueprint(2, 2, vms=2, witness=THIRD),
            "link:link-replication>site:site-p",
            "2 VMs could run on S1 and S2, but their copies are stale because replication stopped earlier",
        ),
    ],
)
def test_the_reason_says_the_rule_in_words(blueprint, event, text):
    assert text in str(row(build(blueprint), event).verdict.reason)


def test_memory_that_does_not_suffice_is_named_with_its_vms():
    """16 GiB leave 16,384 - 384 - 480 = 15,520 MiB: three VMs of 4,096 + 56 each."""
    blueprint = Blueprint(2, 1, vms=4, secondary_memory_mib=16 * 1024, witness=THIRD, no_votes=("p2",))

    reason = str(row(build(blueprint), "nodes:site-p").verdict.reason)

    assert "1 VM does not fit into memory: VM-04." in reason


def test_a_reason_counts_as_restarted_only_what_finds_memory():
    """S1 has 20,480 − 384 − 30 × 20 = 19,496 MiB for VMs of 4,096 + 56 MiB: four of six fit."""
    design = build(Blueprint(1, 1, witness=THIRD, secondary_memory_mib=20_480))

    reason = str(row(design, "node:p1").verdict.reason)

    assert "4 VMs restart on S1" in reason
    assert "2 VMs do not fit into memory" in reason


def test_vms_that_fare_better_than_the_worst_are_reported_too():
    """Two VMs on P1: the owners of one are tried over at the other site first, the second goes to the neighbour."""
    design = changed(build(Blueprint(2, 2, vms=3, witness=THIRD)), "groups", "group-01", preferred_owners=("p1", "s1"))

    reason = str(row(design, "node:p1").verdict.reason)

    assert "1 VM restarts on S1 after the R1/R2 roles are swapped. 1 VM restarts on P2; no storage failover" in reason


def test_nobody_restarts_where_no_vm_finds_memory():
    """S1 has 4,096 − 384 − 30 × 4 = 3,592 MiB and each VM wants 4,096 + 56."""
    verdict = row(build(Blueprint(1, 1, vms=2, witness=THIRD, secondary_memory_mib=4096)), "site:site-p").verdict

    assert verdict.rto_us is None
    assert "restart" not in str(verdict.reason)
    assert "2 VMs do not fit into memory: VM-01 and VM-02." in str(verdict.reason)


def without_enabler() -> Design:
    design = changed_all(
        build(Blueprint(2, 2, vms=1, witness=THIRD)), "luns", technology=ReplicationTechnology.RECOVERPOINT
    )
    return with_settings(design, "enabler", product=EnablerProduct.NONE)


def without_lonely_takeover() -> Design:
    return with_settings(build(Blueprint(2, 2, vms=1, witness=THIRD)), "enabler", takeover_link_down=False)


def without_restart_elsewhere() -> Design:
    design = build(Blueprint(2, 2, vms=1, witness=THIRD))
    disk = design.groups[0].disk_resource.evolve(restart_action=RestartAction.RESTART)
    return changed_all(design, "groups", disk_resource=disk)


@pytest.mark.parametrize(
    ("design", "event", "text"),
    [
        (without_enabler, "site:site-p", "nothing fails the storage over automatically"),
        (without_lonely_takeover, "site:site-p", "set to manual failover in that case"),
        (without_restart_elsewhere, "fabric:site-p", "restart action of its resources does not allow failover"),
    ],
)
def test_a_person_is_asked_for_the_reason_that_holds(design, event, text):
    reason = str(row(design(), event).verdict.reason)

    assert text in reason
    assert "policy" not in reason


def test_domino_is_named_where_it_stops_the_vms():
    design = changed_all(build(Blueprint(2, 1, vms=2)), "luns", domino=True)

    assert "domino mode blocks it at both sites" in str(row(design, "link:link-replication").verdict.reason)
