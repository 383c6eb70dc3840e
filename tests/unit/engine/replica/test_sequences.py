"""Sequences on two clusters, out and back.

``LARGE`` has 10,000 GB on 300 Mbit/s, as in the manual. They change by 500 GB a day, or 46.3 Mbit/s, and 240 Mbit/s are
usable. A failover loses the interval and its log at three times that rate: 300 s + 300 s × 138.9 / 240 = 474 s.
"""

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.state import CLUSTER, PartHealth, ReplicaStatus
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.engine.simulation import rules_for
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.witness import WitnessKind
from designer.planning.blueprint import WitnessPlace
from tests.support.operating import do, played
from tests.support.timelines import steps_of
from tests.support.unstretched import PLANNED, replicated, script, ten_terabytes

S = 1_000_000
LARGE = ten_terabytes()
HOSTS = replicated(1, 1, vms=2)
OTHER = replicated(vms=4, settings=ReplicaSettings(product=ReplicaProduct.OTHER))
DISASTER = ("fail site:site-p", "failover", "repair site:site-p")

pytestmark = pytest.mark.every_case


def sites(state):
    """The first letter of each VM's node, or a dash while it is down."""
    return "".join(vm.node[0] if vm.down_since_us is None else "-" for vm in state.vms)


def refusal(timeline):
    reason = timeline.actions[-1].refusal
    return reason and ENGLISH.render(reason)


def is_home_and_protected(timeline):
    start, end = timeline.start, timeline.end
    is_home = [vm.node for vm in end.vms] == [vm.node for vm in start.vms]
    return is_home and end.replica.status is ReplicaStatus.REPLICATING and timeline.outcome is RunOutcome.COMPLETED


@pytest.mark.parametrize("design", [LARGE, HOSTS, OTHER])
def test_planned_failovers_go_out_and_back_without_a_loss(design):
    timeline = played(design, *["planned-failover"] * 4)
    ends = [timeline.steps[result.steps[-1]].state for result in timeline.actions]

    assert [set(sites(state)) for state in ends] == [{"s"}, {"p"}] * 2
    assert [state.replica.status for state in ends] == [ReplicaStatus.REVERSED, ReplicaStatus.REPLICATING] * 2
    assert [(len(result.moved), result.lost_us) for result in timeline.actions] == [(len(design.vms), 0)] * 4
    assert len(timeline.end.moved) == len(design.vms)
    assert is_home_and_protected(timeline)


@pytest.mark.parametrize("design", [LARGE, HOSTS, OTHER])
def test_a_disaster_and_the_return_can_be_repeated(design):
    timeline = played(design, *(*DISASTER, "reverse", "planned-failover") * 2)

    assert [bool(result.lost_us) for result in timeline.actions] == [False, True, False, False, False] * 2
    assert len(steps_of(timeline, StepKind.OLD_COPIES_KEPT_OFF)) == 2
    assert is_home_and_protected(timeline)


def test_the_initial_replication_sends_the_whole_disks_beside_the_new_writes():
    reverse = played(LARGE, *DISASTER, "reverse").actions[-1]

    assert (reverse.end_us - reverse.start_us) / S == pytest.approx(10_000 * 8000 / (240 - 46.3), rel=0.001)


def test_an_interrupted_initial_replication_goes_on_where_it_stopped():
    timeline = played(LARGE, *DISASTER, "reverse", "fail link:link-lan@100000", "wait 600", "repair link:link-lan")
    first, second = steps_of(timeline, StepKind.REPLICA_COPY_STARTED)

    assert first.duration_us == 100_000 * S
    assert second.duration_us / S == pytest.approx(413_000 - 100_000, rel=0.001)
    assert timeline.end.replica.status is ReplicaStatus.REVERSED


def test_an_annual_drill_loses_each_site_in_turn():
    second_half = ("fail site:site-s", "failover", "repair site:site-s", "reverse")
    timeline = played(LARGE, *DISASTER, "reverse", *second_half)

    assert [round(result.lost_us / S) for result in timeline.actions] == [0, 474, 0, 0, 0, 474, 0, 0]
    assert is_home_and_protected(timeline)


def test_the_older_flags_also_fail_over_to_the_primary():
    timeline = run(LARGE, script(PLANNED, "site:site-s@7200", "+failover@9000"))

    assert sites(timeline.end) == "pppp"
    assert round(timeline.end.replica.most_lost_us / S) == 474
    assert timeline.blackout_us == (1800 + 4 * 10 + 60 + 300) * S


def test_a_backlog_grows_towards_the_primary_and_is_lost_with_the_standby():
    timeline = played(LARGE, "planned-failover", "fail link:link-lan", "wait 7200", "fail site:site-s", "failover")

    assert round(timeline.actions[-1].lost_us / S) == 7200 + 474


def test_a_backlog_of_four_hours_is_sent_to_the_primary_in_57_minutes():
    timeline = played(LARGE, "planned-failover", "fail link:link-lan", "wait 14400", "repair link:link-lan")
    repair = timeline.actions[-1]

    assert round((repair.end_us - repair.start_us) / S / 60) == 57
    assert timeline.end.replica.status is ReplicaStatus.REVERSED


@pytest.mark.parametrize(("waits_h", "backlog_gb"), [((), 0), ((24,), 500), ((24, 48), 1500), ((300,), 5000)])
def test_a_backlog_grows_only_while_time_passes_and_up_to_the_log_limit(waits_h, backlog_gb):
    timeline = played(LARGE, "fail link:link-lan", *(f"wait {hours * 3600}" for hours in waits_h))

    assert timeline.total_us == sum(waits_h) * 3600 * S
    assert max(step.end_us for step in timeline.steps) == timeline.total_us
    assert timeline.end.replica.backlog_mb[1] / 1000 == pytest.approx(backlog_gb, rel=0.001)


def test_a_crashed_vm_is_resynchronized_when_the_window_opens():
    timeline = played(LARGE, "fail node:p1", "planned-failover", "wait 36000", "planned-failover")
    (resync,) = steps_of(timeline, StepKind.REPLICA_RESYNC_STARTED)

    assert "resynchronized first" in ENGLISH.render(timeline.actions[1].refusal)
    # From 09:00 to 18:30, two of the four VMs have written at 23.15 Mbit/s.
    assert resync.time_us == 9.5 * 3600 * S
    assert resync.duration_us / S == pytest.approx(9.5 * 3600 * 23.15 / (240 - 23.15), rel=0.001)
    assert sites(timeline.end) == "ssss"


@pytest.mark.parametrize("design", [LARGE, HOSTS])
@pytest.mark.parametrize("target", ["vm-01", "p1", "site-p", "s1", "site-s"])
def test_a_clean_shutdown_needs_no_resynchronization(design, target):
    timeline = played(design, f"shutdown {target}", "wait 600", f"start {target}")

    assert set(sites(timeline.end)) == {"p"}
    assert timeline.end.replica.status is ReplicaStatus.REPLICATING
    assert not any(step.state.replica.resync_due for step in timeline.steps)


@pytest.mark.parametrize("closing", [("drain s1", "planned-failover"), ("planned-failover", "drain s1@1")])
def test_no_replica_starts_on_a_paused_node(closing):
    assert {vm.node for vm in played(LARGE, *closing).end.vms} == {"s2"}


def test_a_failover_takes_over_from_a_planned_one_whose_site_is_lost():
    timeline = played(LARGE, "planned-failover", "fail site:site-p@10", "failover@5")

    assert sites(timeline.end) == "ssss"
    assert len(steps_of(timeline, StepKind.VM_BOOTING)) == len(timeline.end.replica.unreversed) == 4


def test_a_failback_acts_within_the_standby_cluster():
    before = played(LARGE, "planned-failover").end
    timeline = played(LARGE, "planned-failover", "migrate vm-01 s2", "failback")

    assert before.vm("vm-01").node == "s1"
    assert timeline.actions[-1].moved == ("vm-01",)


def test_a_planned_failover_completes_a_return():
    timeline = played(LARGE, "planned-failover", "cancel vm-04@1", "planned-failover")

    assert timeline.actions[0].stayed == ("vm-04",)
    assert timeline.actions[2].moved == ("vm-01", "vm-02", "vm-03")
    assert sites(timeline.end) == "pppp"


@pytest.mark.parametrize("design", [LARGE, HOSTS, OTHER])
def test_a_planned_failover_takes_a_vm_that_is_shut_down_out_and_back(design):
    out = played(design, "shutdown vm-01", "planned-failover")
    back = played(design, "planned-failover", "shutdown vm-01", "planned-failover")

    assert sites(out.end) == "s" * len(design.vms)
    assert out.actions[1].lost_us == 0
    assert is_home_and_protected(back)


@pytest.mark.parametrize("product", list(ReplicaProduct))
def test_the_failover_of_a_vm_that_is_off_saves_only_its_shutdown(product):
    design = replicated(vms=1, settings=ReplicaSettings(product=product))

    by_hand = played(design, "shutdown vm-01", "planned-failover")

    assert by_hand.outcome is RunOutcome.COMPLETED
    assert by_hand.total_us == played(design, "planned-failover").total_us


def test_a_vm_that_is_off_on_a_host_that_is_off_holds_up_no_other():
    host = LARGE.vm("vm-01").node
    result = played(LARGE, "shutdown vm-01", f"shutdown {host}", "planned-failover").actions[2]

    assert (result.stayed, len(result.moved)) == (("vm-01",), 3)
    assert "needs its host and its disks" in str(result.why_stayed[0])


@pytest.mark.parametrize("design", [LARGE, HOSTS])
def test_a_vm_that_was_shut_down_stays_off_if_its_last_changes_do_not_arrive(design):
    timeline = played(design, "shutdown vm-01", "planned-failover", "fail link:link-lan@0.001")

    assert timeline.end.vm("vm-01").is_shut_down
    assert (timeline.end.vm("vm-01").node, timeline.end.replica.switching) == ("p1", ())


@pytest.mark.parametrize(("host", "target"), [(None, "site-s"), ("s1", "s1"), ("s1", "site-s")])
def test_the_primarys_share_goes_off_and_on_with_its_host_at_the_standby(host, target):
    design = replicated(2, 2, vms=2, witness=WitnessPlace.SECONDARY)
    design = design.evolve(witness=design.witness.evolve(kind=WitnessKind.FILE_SHARE, hosted_by=host))
    timeline = played(design, f"shutdown {target}", f"start {target}")
    off = timeline.steps[timeline.actions[0].steps[-1]].state

    assert (off.witness.health, timeline.end.witness.health) == (PartHealth.DOWN, PartHealth.UP)
    assert [site.id for site in off.sites if site.is_switched_off] == [target] * (target == "site-s")
    assert [step.subject for step in steps_of(timeline, StepKind.SWITCHED_OFF)].count(target) == 1
    assert not timeline.blackout_us


@pytest.mark.parametrize(
    ("lines", "reason"),
    [
        (("evacuate site-p",), "only a planned failover"),
        (("migrate vm-01 s1",), "only a planned failover"),
        (("planned-failover", "migrate vm-01 p1"), "only a planned failover"),
        (("planned-failover", "failback"), "only a planned failover"),
        (("reverse",), "no VM has failed over"),
        (("planned-failover", "planned-failover@5"), "a failover is in progress"),
        (("planned-failover", "shutdown site-p", "planned-failover"), "the primary site cannot start the replicas"),
        (("drain s1", "drain s2", "planned-failover"), "S1 is paused and S2 is paused"),
        (("fail site:site-p", "planned-failover"), "some replicated VMs are down"),
        (("failover",), "no replicated VM is down"),
        (("repair failover",), "no replicated VM is down"),
        (("fail link:link-lan", "failover"), "that split brain is not simulated"),
        (("planned-failover", "fail link:link-lan", "failover"), "that split brain is not simulated"),
        (("fail site:site-s", "failover"), "no replicated VM is down"),
        (("shutdown vm-01", "failover"), "no replicated VM is down"),
        (("fail site:site-p", "failover", "reverse"), "the primary site cannot receive the replicas"),
        ((*DISASTER, "planned-failover"), "until replication is reversed"),
        ((*DISASTER, "fail site:site-s", "failover"), "until replication is reversed"),
        ((*DISASTER, "reverse", "fail site:site-s@60", "failover"), "the initial replication has not finished"),
    ],
)
def test_a_refusal_gives_its_reason(lines, reason):
    assert reason in refusal(played(LARGE, *lines))


def test_a_refusal_changes_nothing():
    timeline = played(HOSTS, "drain p1", "vote s1 0", "reverse", "failover")

    assert all(result.refusal for result in timeline.actions)
    assert all(step.state == timeline.start for step in timeline.steps)


def test_the_offers_follow_the_state_of_any_step():
    timeline, rules = played(LARGE, *DISASTER), rules_for(LARGE)
    states = (timeline.start, *(timeline.steps[result.steps[-1]].state for result in timeline.actions))

    def allowed(state, element_id):
        return [offer.action.command for offer in rules.offers(state, element_id) if offer.refusal is None]

    assert [allowed(state, CLUSTER)[0] for state in states] == ["planned-failover", "failover", "wait 20min", "reverse"]
    assert [line for line in allowed(timeline.end, "vm-01") if line.startswith("migrate")] == ["migrate vm-01 s2"]
    assert do("drain p1") not in [offer.action for offer in rules_for(HOSTS).offers(played(HOSTS, "wait 1").end, "p1")]
