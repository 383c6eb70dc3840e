"""Rules, evaluator, engine and runbook give one answer to whether a host can run a VM."""

from random import Random

import pytest

from designer.analysis.figures.survivors import after_losses, losses
from designer.analysis.finding import Severity
from designer.analysis.headroom import worst_headroom
from designer.analysis.run import analyse
from designer.engine.kernel.state import VmCondition, Waiting
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.era import Era
from designer.model.scenario import Movement, MovementKind
from designer.model.workload import StartPriority, VmMemory
from designer.planning.sizing.nodes import Margins
from designer.resilience.cluster.host_fit import Misfit, lowered_version, misfit
from designer.resilience.evaluation.matrix import row
from designer.resilience.evaluation.verdict import evaluate
from designer.runbook.dialect import Dialect
from designer.runbook.provisioning.vms import vm_steps
from tests.support.agreement import differences, rto_bound_us
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.replica import replicated as stretched
from tests.support.unstretched import replicated, script, single_site


def narrow(design, *node_ids, vm="vm-01", vcpus=9):
    """Give the nodes 1 × 4 × 2 = 8 logical processors."""
    for node_id in node_ids:
        design = changed(design, "nodes", node_id, sockets=1, cores_per_socket=4, threads_per_core=2)
    return changed(design, "vms", vm, vcpus=vcpus)


def of_eras(primary, standby):
    return changed(changed_all(replicated(2, 1, vms=2), "nodes", os=primary), "nodes", "s1", os=standby)


@pytest.mark.parametrize(("vcpus", "reason"), [(8, None), (9, Misfit.PROCESSORS)])
def test_a_host_needs_a_logical_processor_for_each_vcpu(vcpus, reason):
    design = narrow(stretched(), "s1", vcpus=vcpus)

    assert misfit(design, design.node("s1"), design.vm("vm-01")) is reason


@pytest.mark.every_case
@pytest.mark.parametrize("make", [stretched, replicated])
def test_a_vm_too_wide_for_the_other_site_stays_off_and_memory_is_not_blamed(make):
    design = narrow(make(2, 2, vms=6), "s1", "s2", vm="vm-05")
    verdict = row(design, "site:site-p").verdict
    errors = [finding for finding in analyse(design) if finding.severity is Severity.ERROR]

    assert verdict.not_started == ("vm-05",)
    assert "too few logical processors" in str(verdict.reason)
    assert "memory" not in str(verdict.reason)
    assert [(error.rule, error.subjects) for error in errors] == [("ME12", ("s1", "s2", "vm-05"))]
    assert worst_headroom(design).meets(10)


def test_one_narrow_node_is_passed_over_with_a_warning():
    design = narrow(single_site(vms=3), "p2")
    drained = run(design, script(Movement(kind=MovementKind.DRAIN, node="p1")))

    assert row(design, "node:p1").verdict.after.node_of("vm-01") == drained.end.vm("vm-01").node == "p3"
    assert [finding.severity for finding in found(design, "ME12")] == [Severity.WARNING]


@pytest.mark.parametrize("kind", [MovementKind.LIVE, MovementKind.QUICK, MovementKind.MOVE])
def test_a_migration_to_a_narrow_node_is_cancelled(kind):
    timeline = run(narrow(single_site(vms=3), "p2"), script(Movement(kind=kind, vm="vm-01", to="p2")))

    assert (timeline.outcome, timeline.blackout_us, timeline.end.vm("vm-01").node) == (RunOutcome.CANCELLED, 0, "p1")


def test_neither_failover_starts_a_replica_on_a_narrow_standby():
    design = narrow(replicated(2, 1, vms=2), "s1")
    unplanned = run(design, script("site:site-p", "+failover@1800")).end
    planned = run(design, script(Movement(kind=MovementKind.PLANNED_FAILOVER))).end

    assert [vm.waits_for for vm in unplanned.vms] == [Waiting.PROCESSORS, None]
    assert [(vm.node, vm.condition) for vm in planned.vms] == [("p1", VmCondition.RUNNING), ("s1", VmCondition.RUNNING)]


@pytest.mark.parametrize(
    ("size", "rule"), [({"vcpus": 64}, "ME12"), ({"memory": VmMemory(startup_mib=1 << 19)}, "ME01")]
)
def test_a_vm_larger_than_every_node_never_runs(size, rule):
    design = changed(single_site(vms=6), "vms", "vm-01", **size)
    timeline = run(design, script("node:p3"))

    assert timeline.start.vm("vm-01").condition is timeline.end.vm("vm-01").condition is VmCondition.OFF
    assert [vm.vm for vm in row(design, "witness").verdict.vms if not vm.started] == ["vm-01"]
    assert row(design, "witness").verdict.rto_us == 0
    assert row(design, "node:p1").verdict.not_started == ("vm-01",)
    assert differences(design, "node:p1") == []
    assert [finding.severity for finding in found(design, rule)] == [Severity.ERROR]


def test_an_overcommitted_node_runs_the_vms_of_higher_priority():
    design = changed(single_site(2, vms=4), "nodes", "p1", memory_mib=8192)
    start = run(changed(design, "vms", "vm-03", priority=StartPriority.HIGH), script("witness")).start

    assert [vm.id for vm in start.vms if vm.condition is VmCondition.OFF] == ["vm-01"]


@pytest.mark.parametrize(
    ("primary", "standby", "version", "starts"),
    [
        (Era.W2025, Era.W2022, "10.0", True),
        (Era.W2025, Era.W2019, "9.0", True),
        (Era.W2022, Era.W2016, "8.0", True),
        (Era.W2019, Era.W2012R2, "5.0", True),
        (Era.W2016, Era.W2025, None, True),
        (Era.W2022, Era.W2012R2, None, False),
        (Era.W2012R2, Era.W2025, None, False),
    ],
)
def test_the_configuration_version_follows_microsofts_table(primary, standby, version, starts):
    design = of_eras(primary, standby)

    assert lowered_version(design, design.vm("vm-01")) == version
    assert row(design, "site:site-p").verdict.misfits == (() if starts else (Misfit.VERSION,) * 2)
    assert (bool(found(design, "ME12")), bool(found(design, "ME13"))) == (not starts, bool(version))


def test_a_vm_without_a_replica_keeps_the_default_version():
    design = changed(of_eras(Era.W2025, Era.W2019), "vms", "vm-01", replicated=False)

    assert [lowered_version(design, vm) for vm in design.vms] == [None, "9.0"]


def test_the_runbook_creates_vms_that_the_older_standby_accepts():
    design = of_eras(Era.W2025, Era.W2019)
    creation = next(vm_steps(clusters_of(design).primary, Dialect.W2016, design))

    assert "-Version 9.0" in creation.commands[0].text.replace("'", "")


def test_generated_nodes_can_run_the_widest_vm():
    vms = changed(single_site(vms=3), "vms", "vm-01", vcpus=160).vms

    assert Margins(0, 10, 4).need(vms, 8).size(Era.W2025).cores >= 80


@pytest.mark.sweep(every=5)
@pytest.mark.parametrize("seed", range(6))
def test_rules_evaluator_and_engine_agree_on_unequal_hosts(seed):
    chance, design = Random(seed), stretched(vms=6)
    nodes = (
        node.evolve(cores_per_socket=chance.choice((1, 2, 4)), memory_mib=chance.choice((12, 24, 64)) * 1024)
        for node in design.nodes
    )
    vms = (vm.evolve(vcpus=chance.choice((2, 2, 8, 16))) for vm in design.vms)
    design = design.evolve(nodes=tuple(nodes), vms=tuple(vms))

    for (_, _, instant), placement in zip(losses(design), after_losses(design), strict=True):
        verdict = evaluate(design, (instant,))
        places = {vm.id: node.id for node, load in placement.loads for vm in load}
        assert places == {vm.vm: vm.node for vm in verdict.vms if vm.started}
        assert {vm.id for vm in placement.left_out} == set(verdict.not_started)
    for event in ("node:p1", "site:site-p"):
        assert differences(design, event, bound_us=rto_bound_us(design)) == []
