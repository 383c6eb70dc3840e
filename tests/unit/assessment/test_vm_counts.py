"""A sentence counts only the VMs that do what it says."""

import pytest

from designer.assessment.effects import FailureKind, evaluated
from designer.assessment.failure_answers import failure_answer
from designer.assessment.failure_classes import FailureClass
from designer.assessment.failure_lines import TierLine
from designer.assessment.risk_texts import consequence, what_happens
from designer.assessment.worst_case import WorstCase
from designer.engine.run import run
from designer.model.link import SanProtocol
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.layouts import with_san
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all
from tests.support.storage_findings import on
from tests.support.switched import switched
from tests.support.unstretched import script, single_site

BOTH = "switch:switch-p-a+switch:switch-p-b"
ROOM_FOR_THREE = {"memory_mib": 14 * 1024, "reserve_mib": 1024}  # VMs of 4 GiB


def worst(design, event):
    return WorstCase((evaluated(design, parse_target(event, design)),))


def tight_site(nodes):
    return changed_all(single_site(nodes, vms=2 * nodes, network=NetworkLayout.CONVERGED), "nodes", **ROOM_FOR_THREE)


@pytest.mark.every_case
@pytest.mark.parametrize("san", SanProtocol)
def test_without_switches_and_quorum_all_vms_wait_for_a_switch(san):
    design = with_san(tight_site(4), san)
    verdict = row(design, BOTH).verdict

    assert (verdict.outcome, verdict.not_started) == ("O", ())
    assert "8 VMs are down until the network is repaired" in str(verdict.reason)
    assert str(consequence(design, TierLine((), worst(design, BOTH)))) == "8 VMs stay off until the repair."
    assert differences(design, BOTH) == []
    repaired = run(design, script(BOTH, "+switch:switch-p-b@600"))
    assert any("No server has a network" in str(step.text) for step in repaired.steps)
    assert not repaired.still_down


def test_vms_on_a_node_that_keeps_the_witness_disk_wait_for_no_administrator():
    design = tight_site(2)

    assert str(consequence(design, TierLine((), worst(design, BOTH)))) == (
        "1 VM stays off until the repair. 3 VMs are unreachable. "
        "Either side may win the witness's vote. We describe the worse of the two cases."
    )


def test_quorum_is_forced_at_the_site_that_has_switches():
    verdict = row(switched(witness=WitnessPlace.PRIMARY), BOTH).verdict

    assert verdict.is_manual
    assert {vm.node for vm in verdict.vms} <= {"s1", "s2"}


def test_vms_of_one_node_are_counted_at_the_site_where_each_restarts():
    design = changed_all(on("activecluster", (2, 2), WitnessPlace.THIRD), "vms", node="p1")
    design = changed_all(design, "groups", preferred_owners=("p1", "p2"))
    design = changed(design, "groups", design.groups[0].id, preferred_owners=("p1", "s1"))
    lost, count = worst(design, "node:p1"), len(design.vms)
    said = str(what_happens(design, FailureClass((), lost.gravest.title, lost, None, (), None)))

    assert said == f"In all, {count} VMs restart, 1 of them at the other site."
    assert str(failure_answer(design, FailureKind.NODE, lost).note).startswith(f"1 of {count} VMs")
