"""Runs with Hyper-V Replica. Times follow by arithmetic from the default settings."""

import pytest

from designer.base.errors import DesignerError
from designer.base.texts import ENGLISH
from designer.engine.kernel.state import ReplicaStatus, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import iterate, run
from designer.engine.scripted_failover import with_failover
from designer.engine.serialize import run_json
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.replica import ReplicaSettings
from designer.model.scenario import Movement, MovementKind
from designer.planning.blueprint import WitnessPlace
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.evaluation.verdict import evaluate
from tests.support.unstretched import PLANNED, replicated, script, single_site, ten_terabytes, with_link

S = 1_000_000


def played(design, *events):
    timeline = run(design, script(*events))
    assert timeline.violations == ()
    return timeline


def places(timeline):
    return {vm.id: vm.node if vm.condition is VmCondition.RUNNING else None for vm in timeline.end.vms}


def texts(timeline, kind):
    return [ENGLISH.render(step.text) for step in timeline.steps if step.kind is kind]


def half_replicated(design):
    return design.evolve(vms=tuple(vm.evolve(replicated=at % 2 == 0) for at, vm in enumerate(design.vms)))


def with_small_standby():
    design = replicated(3, 1, vms=6)
    large = (vm.evolve(memory=vm.memory.evolve(startup_mib=design.node("s1").available_mib // 4)) for vm in design.vms)
    return design.evolve(vms=tuple(large))


DESIGNS = {
    "3+2": lambda: replicated(vms=6),
    "3+1": lambda: replicated(3, 1, vms=4),
    "1+1": lambda: replicated(1, 1, vms=2),
    "share": lambda: half_replicated(replicated(2, 2, vms=4, witness=WitnessPlace.THIRD)),
    "small": with_small_standby,
}


def test_a_planned_failover_takes_each_vm_through_its_stages_and_loses_nothing():
    timeline = played(replicated(vms=3), PLANNED)
    own = [(step.kind.value, step.time_us / S) for step in timeline.steps if step.subject == "vm-02"]
    last_s = own[2][1] - own[1][1]

    assert own == [
        ("vm-shut-down", pytest.approx(40 + last_s)),
        ("pending-writes-sent", pytest.approx(70 + last_s)),
        ("replication-reversed", pytest.approx(70 + 2 * last_s)),
        ("vm-booting", pytest.approx(80 + 2 * last_s)),
        ("vm-running", pytest.approx(140 + 2 * last_s)),
        ("vm-reconnected", pytest.approx(440 + 2 * last_s)),
    ]
    assert timeline.outcome is RunOutcome.COMPLETED
    assert set(places(timeline).values()) == {"s1", "s2"}
    assert run_json(timeline, ENGLISH)["replica"] == {
        "state": "reversed",
        "behind": [],
        "resync_due": [],
        "backlog_gb": 0,
        "lost_s": 0,
    }


@pytest.mark.parametrize(
    ("fault", "reason"),
    [
        ("link:link-lan", "the link to the standby site is down"),
        ("site:site-s", "the standby site cannot start the replicas"),
        ("array:array-s", "the standby site cannot start the replicas"),
        ("node:p1", "must be resynchronized first"),
    ],
)
def test_a_planned_failover_is_refused_unless_every_replica_is_current(fault, reason):
    timeline = played(replicated(vms=3), PLANNED, fault)

    assert timeline.outcome is RunOutcome.REFUSED
    assert reason in texts(timeline, StepKind.MOVE_REFUSED)[0]
    assert set(places(timeline).values()) <= {"p1", "p2", "p3"}


def test_a_link_that_fails_during_a_planned_failover_leaves_the_other_vms_running_at_the_primary():
    timeline = played(with_link(replicated(vms=6), 10_000), PLANNED, "link:link-lan@35")

    assert timeline.outcome is RunOutcome.FAILED
    assert [node[0] for node in places(timeline).values()] == list("sppppp")
    assert timeline.end.replica.resync_due == ()


def test_cancelling_a_planned_failover_spares_the_vms_whose_turn_has_not_come():
    timeline = played(replicated(vms=4), PLANNED, "!movement@50")

    assert [node[0] for node in places(timeline).values()] == list("sspp")


def test_after_the_loss_of_the_primary_nothing_starts_and_nobody_is_told_to_force_quorum():
    timeline = played(replicated(vms=3), "site:site-p")

    assert set(places(timeline).values()) == {None}
    assert [step.kind.value for step in timeline.steps] == ["fault", *["vm-down"] * 3, "failover-needed"]


def test_the_failover_takes_decision_one_turn_for_each_vm_boot_and_new_addresses():
    timeline = played(ten_terabytes(), "site:site-p", "+failover@1800")

    assert timeline.blackout_us == (1800 + 4 * 10 + 60 + 300) * S
    assert timeline.outcome is RunOutcome.STOPPED
    assert not timeline.still_down
    # The interval, and its log at three times 46.3 Mbit/s over 240 Mbit/s.
    assert timeline.end.replica.most_lost_us / S == pytest.approx(300 + 300 * 138.9 / 240, abs=1)


@pytest.mark.parametrize(("first", "stale"), [("link:link-lan", 4), ("node:p1", 2)])
def test_a_failover_loses_everything_since_the_replica_stood_still(first, stale):
    timeline = played(ten_terabytes(), first, "site:site-p@7200", "+failover@9000")

    lost_s = sorted(round(lost_us / S) for _, lost_us in timeline.end.replica.lost)
    assert lost_s == [474] * (4 - stale) + [7200 + 474] * stale


def test_a_link_that_never_keeps_up_has_no_bound_on_the_loss():
    design = ten_terabytes(rate_mbit=50)

    assert run_json(played(design, "site:site-p", "+failover"), ENGLISH)["replica"]["lost_s"] is None
    assert played(design, PLANNED).outcome is RunOutcome.REFUSED
    assert played(design, "link:link-lan", "+link:link-lan@60").end.replica.behind


def test_a_failover_leaves_running_vms_alone():
    timeline = played(replicated(vms=3), "link:link-lan", "+failover@60")

    (rejection,) = texts(timeline, StepKind.OPERATION_REJECTED)
    assert rejection.startswith("Nothing is failed over: the VMs still run, cut off from their replicas")
    assert not timeline.blackout_us


@pytest.mark.parametrize("repaired_s", [1815, 9000])
def test_a_primary_that_returns_starts_only_the_vms_that_were_not_failed_over(repaired_s):
    design = half_replicated(replicated(vms=4))
    timeline = played(design, "site:site-p", "+failover@1800", f"+site:site-p@{repaired_s}")

    assert [node[0] for node in places(timeline).values()] == list("spsp")
    assert len(texts(timeline, StepKind.VM_BOOTING)) == 4
    assert texts(timeline, StepKind.OLD_COPIES_KEPT_OFF) == ["2 old copies are kept off at the primary site"]


def test_after_a_failover_the_standby_cluster_protects_the_vms():
    timeline = played(replicated(vms=4), "site:site-p", "+failover@1800", "node:s1@9000")

    assert set(places(timeline).values()) == {"s2"}


def test_a_backlog_of_four_hours_is_sent_in_57_minutes():
    timeline = played(ten_terabytes(), "link:link-lan", "+link:link-lan@14400")
    (sent,) = (step for step in timeline.steps if step.kind is StepKind.REPLICA_CATCHING_UP)

    assert sent.state.replica.backlog_mb[0] == pytest.approx(500_000 / 6, rel=0.001)
    assert round(sent.duration_us / S / 60) == 57
    assert timeline.outcome is RunOutcome.UNAFFECTED
    assert timeline.end.replica == timeline.start.replica


def test_past_the_log_limit_of_ten_days_the_replicas_are_resynchronized():
    timeline = played(ten_terabytes(), "link:link-lan", f"+link:link-lan@{11 * 86_400}")
    kinds = {step.kind: step.time_us for step in timeline.steps}

    assert kinds[StepKind.REPLICA_LOG_FULL] == 10 * 86_400 * S
    assert StepKind.REPLICA_RESYNC_STARTED in kinds
    assert StepKind.REPLICA_CATCHING_UP not in kinds
    assert timeline.end.replica.status is ReplicaStatus.REPLICATING


@pytest.mark.parametrize(("fault", "due"), [("node:p1", ("vm-01", "vm-04")), ("vm:vm-01", ()), ("node:s1", ())])
def test_only_the_crash_of_its_host_leaves_a_vm_unprotected(fault, due):
    assert played(replicated(vms=4), fault).end.replica.resync_due == due


def test_a_single_host_has_no_quorum_to_talk_about_and_starts_its_vms_when_it_returns():
    timeline = played(replicated(1, 1, vms=2), "node:p1", "+node:p1@600")

    assert all(step.subject != "cluster" for step in timeline.steps)
    assert set(places(timeline).values()) == {"p1"}
    assert timeline.end.replica.resync_due == ("vm-01", "vm-02")


@pytest.mark.parametrize(
    "movement", [Movement(kind=MovementKind.LIVE, vm="vm-01", to="p2"), Movement(kind=MovementKind.DRAIN, node="p1")]
)
def test_moves_within_a_cluster_are_those_of_that_cluster_alone(movement):
    design = replicated(vms=4)
    joined, alone = played(design, movement), played(clusters_of(design).primary, movement)

    assert [(step.time_us, step.text) for step in joined.steps] == [(step.time_us, step.text) for step in alone.steps]
    assert joined.outcome is RunOutcome.COMPLETED
    assert joined.end.replica.status is ReplicaStatus.REPLICATING


def test_a_migration_to_the_other_site_is_refused_and_names_the_planned_failover():
    timeline = played(replicated(vms=2), Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))

    assert timeline.outcome is RunOutcome.REFUSED
    assert "planned failover" in texts(timeline, StepKind.MOVE_REFUSED)[0]


@pytest.mark.parametrize("event", [PLANNED, "+failover"])
def test_a_failover_needs_two_clusters(event):
    with pytest.raises(DesignerError, match="has no standby cluster"):
        run(single_site(vms=2), script(event))


def test_a_run_is_repeatable_and_can_be_read_lazily():
    design, scenario = replicated(vms=3, settings=ReplicaSettings(changes_addresses=False)), script(PLANNED)

    assert tuple(iterate(design, scenario)) == run(design, scenario).steps
    assert run(design, scenario).fingerprint == run(design, scenario).fingerprint


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNS)
def test_every_single_failure_ends_as_the_evaluator_says(name):
    design = DESIGNS[name]()
    standby = clusters_of(design).standby
    for event in (event for event in events_of(design) if "+" not in event and ">" not in event):
        verdict, alone = evaluate(design, parse_target(event, design)), played(design, event)
        timeline = run(design, with_failover(design, script(event)))

        assert standby.node_ids.isdisjoint(places(alone).values()), event
        if event.partition(":")[2] in {"link-lan", *standby.by_id}:
            assert not alone.blackout_us, event
        if all(not vm.outcome.startswith("Q") for vm in verdict.vms):
            assert places(timeline) == dict(verdict.after.vms), event
            assert timeline.end.replica.resync_due == verdict.resync_due, event
        if timeline.end.replica.lost:
            moved = {vm.vm: vm.rto_us for vm in verdict.vms if vm.node in standby.node_ids}
            assert {vm_id: timeline.end.vm(vm_id).outage_us for vm_id in moved} == moved, event
