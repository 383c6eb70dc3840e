"""Where memory is short, VMs of lower priority are saved for those of higher priority (S520, S521, S522)."""

import pytest

from designer.analysis.availability.assess import assess_downtime
from designer.assets.reliability import reliability
from designer.base.texts import ENGLISH
from designer.engine.kernel.state import VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.run import run
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from designer.model.workload import StartPriority
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, rto_bound_us
from tests.support.film_beats import beats_of
from tests.support.findings import found
from tests.support.priorities import sized_vm, with_free_memory
from tests.support.scripts import fails, repairs, script
from tests.support.tiers import ERP, TEST, tiered
from tests.support.unstretched import single_site

HIGH, MEDIUM, LOW = StartPriority.HIGH, StartPriority.MEDIUM, StartPriority.LOW
SAVE_4_GIB_US = 40_960_000
"""4,096 MiB at the default save rate of 100 MiB/s."""


def cluster(*vms, free=(0, 0), base=None):
    """``vms`` are the node, GiB and priority of vm-01, vm-02 and so on. ``free`` is the GiB that each node has left."""
    design = base or single_site(len(free), vms=len(vms))
    sized = (sized_vm(vm, gib, rank).evolve(node=node) for vm, (node, gib, rank) in zip(design.vms, vms, strict=True))
    design = design.evolve(vms=tuple(sized))
    nodes = (with_free_memory(design, node, gib) for node, gib in zip(design.nodes, free, strict=True))
    return design.evolve(nodes=tuple(nodes))


def after(design, event="node:p1"):
    """Where each VM runs after the event, on which the evaluator and the engine must agree."""
    assert differences(design, event, bound_us=rto_bound_us(design)) == []
    return [vm.node if vm.started else None for vm in row(design, event).verdict.vms]


def one_for_one():
    return cluster(("p1", 4, HIGH), ("p2", 4, LOW))


def test_the_first_tier_displaces_the_last():
    # 16 GiB are free on P2, so one of the four ERP VMs fits, and each of the other three needs a Test VM's memory.
    design = cluster(*[("p1", 16, MEDIUM)] * 4, *[("p2", 16, MEDIUM)] * 4, free=(0, 16))
    design = tiered(design, (ERP, slice(0, 4)), (TEST, slice(4, 8)))

    assert after(design) == ["p2"] * 5 + [None] * 3
    assert row(design, "node:p1").verdict.not_started == ("vm-06", "vm-07", "vm-08")


@pytest.mark.parametrize(
    ("vms", "places"),
    [
        pytest.param([(4, HIGH), (4, HIGH)], [None, "p2"], id="equal priorities do not displace each other"),
        pytest.param([(4, LOW), (4, HIGH)], [None, "p2"], id="a lower priority displaces nothing"),
        pytest.param([(4, LOW), (4, StartPriority.NONE)], ["p2", None], id="no auto start is the lowest"),
        pytest.param([(4, HIGH), (4, LOW), (4, MEDIUM)], ["p2", None, "p2"], id="the lowest priority goes first"),
        pytest.param([(8, HIGH), (4, LOW), (4, HIGH)], [None, "p2", "p2"], id="nothing is saved in vain"),
        pytest.param([(8, HIGH), (8, MEDIUM), (2, LOW)], ["p2", None, "p2"], id="a VM that does not help stays"),
        pytest.param([(8, HIGH), (4, LOW), (4, LOW), (4, LOW)], ["p2", "p2", None, None], id="two for one"),
    ],
)
def test_who_gives_way(vms, places):
    failing, *surviving = vms

    assert after(cluster(("p1", *failing), *(("p2", *vm) for vm in surviving))) == places


def test_a_vm_is_spared_if_a_later_preemption_frees_enough():
    # 2 + 4 GiB start in the 8 GiB of vm-03, so vm-04 keeps its 2 GiB.
    design = cluster(("p1", 2, HIGH), ("p1", 4, HIGH), ("p2", 8, LOW), ("p2", 2, LOW))

    assert after(design) == ["p2", "p2", None, "p2"]
    assert row(design, "node:p1").verdict.vms[3].outcome is Outcome.N


def test_free_memory_on_another_node_comes_first():
    assert after(cluster(("p1", 4, HIGH), ("p2", 4, LOW), free=(0, 0, 4))) == ["p3", "p2"]


def test_a_displaced_vm_is_restored_where_there_is_room_and_displaces_in_turn():
    design = cluster(("p1", 8, HIGH), ("p2", 4, MEDIUM), ("p3", 4, LOW), free=(0, 4, 0))

    assert after(design) == ["p2", "p3", None]
    assert not run(design, script(None, fails("node:p1"))).end.vm("vm-02").restarted


def test_there_is_no_preemption_before_2012():
    base = build(Blueprint(2, 1, WitnessPlace.THIRD, vms=2, era=Era.W2008R2SP1))

    assert after(cluster(("p1", 4, HIGH), ("p2", 4, LOW), free=(0, 0, 0), base=base)) == [None, "p2"]


def test_the_start_waits_for_the_save():
    roomy = cluster(("p1", 4, HIGH), ("p2", 4, LOW), free=(0, 4))

    assert row(one_for_one(), "node:p1").verdict.rto_us == row(roomy, "node:p1").verdict.rto_us + SAVE_4_GIB_US


def test_a_manual_failover_displaces_only_when_the_administrator_acts():
    base = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=2, era=Era.W2022, policy=FailoverPolicy.RESTRICT, spread=True))
    design = cluster(("p1", 4, HIGH), ("s1", 4, LOW), base=base)

    assert after(design, "site:site-p") == ["s1", None]
    assert row(design, "site:site-p").verdict.after.node_of("vm-02") == "s1"


def test_a_saved_vm_is_restored_after_the_repair():
    timeline = run(one_for_one(), script(None, fails("node:p1"), repairs("node:p1", 600)))

    assert [(vm.node, vm.condition) for vm in timeline.end.vms] == [
        ("p2", VmCondition.RUNNING),
        ("p1", VmCondition.RUNNING),
    ]
    assert [step.subject for step in timeline.steps if step.kind is StepKind.VM_RESTORED] == ["vm-02"]


@pytest.mark.parametrize("target", ["node:p2", "node:p3", "vm:vm-02", "array:array-p"])
def test_a_fault_during_the_save_leaves_nothing_unfinished(target):
    design = cluster(("p1", 8, HIGH), ("p2", 4, LOW), free=(0, 4, 4, 0))
    steps = run(design, script(None, fails("node:p1"))).steps
    saving_s = next(step.time_us for step in steps if step.kind is StepKind.VM_PREEMPTED) // 1_000_000 + 5

    timeline = run(design, script(None, fails("node:p1"), fails(target, saving_s)))

    assert (timeline.violations, tuple(timeline.end.procedures)) == ((), ())
    assert VmCondition.SAVING not in {vm.condition for vm in timeline.end.vms}


def test_the_matrix_the_finding_and_the_film_name_the_saved_vm():
    design = one_for_one()
    beats = beats_of(design, run(design, script(None, fails("node:p1"))))
    findings = [ENGLISH.render(finding.message) for finding in found(design, "ME01")]

    assert "saved to free memory, and stays off: VM-02." in ENGLISH.render(row(design, "node:p1").verdict.reason)
    assert any("The cluster saves VM-02 to make room" in finding for finding in findings)
    assert "VM-02 is put to sleep to free memory on P2" in [ENGLISH.render(beat.title) for beat in beats]


def annual_minutes(design):
    return assess_downtime(design, reliability()).solution.minutes


@pytest.mark.every_case
def test_the_annual_downtime_counts_the_vms_that_stay_saved():
    # Without priorities, a failure of P1 leaves one VM off and one of P2 two. With them, either leaves two off.
    ranked = annual_minutes(cluster(("p1", 8, HIGH), ("p2", 4, LOW), ("p2", 4, LOW)))
    equal = annual_minutes(cluster(("p1", 8, LOW), ("p2", 4, LOW), ("p2", 4, LOW)))
    roomy = annual_minutes(cluster(("p1", 8, LOW), ("p2", 4, LOW), ("p2", 4, LOW), free=(8, 8)))

    assert ranked.repair - roomy.repair == pytest.approx((equal.repair - roomy.repair) * 4 / 3, rel=0.01)


@pytest.mark.every_case
def test_the_annual_downtime_counts_the_vms_that_are_restored():
    # With 8 GiB free on P2, vm-02 keeps running when P1 fails. With 4 GiB it is saved, and restored on P3.
    design = cluster(("p1", 8, HIGH), ("p2", 4, LOW), free=(4, 4, 4))
    roomy = cluster(("p1", 8, HIGH), ("p2", 4, LOW), free=(4, 8, 4))
    own_us, moved_us = (vm.rto_us for vm in row(design, "node:p1").verdict.vms)
    plain_us = row(roomy, "node:p1").verdict.rto_us

    # Each node fails as often, so the restart times add up: those after P1's failure, and vm-02's after P2's.
    expected = (own_us + moved_us + plain_us) / (plain_us + plain_us)
    assert annual_minutes(design).restart / annual_minutes(roomy).restart == pytest.approx(expected, rel=0.03)
