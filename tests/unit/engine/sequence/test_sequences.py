"""A scenario as one list of actions: when each begins, its own result, and the outcome of the whole."""

import pytest
from pydantic import ValidationError

from designer.base.errors import IntegrityBroken, UnknownElement
from designer.engine.kernel.state import ProcedureKind
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.engine.sequence.timed_form import as_sequence
from designer.engine.simulation import Simulation, rules_for
from designer.model.era import Era
from designer.model.scenario import MOST_ACTIONS, Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import WitnessPlace
from tests.support.designs import changed_all, with_settings
from tests.support.ledger.designs import design_named
from tests.support.operating import do, played, sequence
from tests.support.scripts import moves, with_share
from tests.support.unstretched import replicated, single_site

S = 1_000_000
OUT = moves()


def gist(timeline):
    return [(step.time_us, step.duration_us, step.kind, step.subject) for step in timeline.steps]


def test_a_single_migration_has_the_same_steps_in_both_forms():
    older = run(with_share(), Scenario(id="old", name="old", movement=OUT))

    timeline = played(with_share(), "migrate vm-01 s1")

    assert (gist(timeline), timeline.total_us) == (gist(older), older.total_us)
    assert timeline.actions == older.actions


def test_each_action_begins_when_the_one_before_has_settled_and_has_its_own_outage():
    # Across sites the arrays swap roles; within a site they do not.
    across, within, back = played(with_share(), "migrate vm-01 s1", "migrate vm-01 s2", "migrate vm-01 p1").actions

    assert (across.start_us, within.start_us, back.start_us) == (0, across.end_us, within.end_us)
    assert within.outage_us < across.outage_us == back.outage_us
    assert [result.moved for result in (across, within, back)] == [("vm-01",)] * 3


def test_a_stated_time_counts_from_the_start_of_the_action_before():
    timeline = played(with_share(), "wait 100", "migrate vm-01 s1", "fail link:link-lan@20", "repair link:link-lan@1")

    assert [result.start_us for result in timeline.actions] == [0, 100 * S, 120 * S, 121 * S]
    assert (timeline.actions[1].stayed, timeline.outcome) == (("vm-01",), RunOutcome.CANCELLED)


def test_a_planned_failover_does_not_last_until_an_action_that_is_timed_for_later():
    design = replicated(2, 2, vms=2)
    [alone] = played(design, "planned-failover").actions

    failover, _ = played(design, "planned-failover", "fail node:s1@3600").actions

    assert failover == alone


def test_an_evacuation_and_its_resume_report_what_they_moved():
    evacuation, resume = played(with_share(), "evacuate site-p", "resume site-p").actions

    for result in (evacuation, resume):
        assert {"vm-01", "vm-02"} <= set(result.moved)
        assert result.outcome is RunOutcome.COMPLETED


def test_a_volume_move_reports_the_volume():
    design = single_site(2, vms=2)
    lun_id = design.vms[0].luns[0]

    moves = played(design, f"move-volume {lun_id} p2", f"move-volume {lun_id} p1").actions

    assert [result.moved for result in moves] == [(lun_id,), (lun_id,)]


def test_a_migration_whose_guest_crashes_has_failed_and_says_so():
    migration, _ = played(with_share(), "migrate vm-01 p2", "fail vm:vm-01@1").actions

    assert migration.outcome is RunOutcome.FAILED
    assert str(migration.why_stayed[0]).startswith("The migration of VM-01 has failed")


def test_a_move_that_fails_while_its_vm_is_paused_has_not_taken_the_time_of_the_restart():
    """A guest boots for a minute."""
    move, crash = played(with_share(), "quick vm-01 p2", "fail vm:vm-01@5").actions

    assert move.busy_us < 60 * S < crash.busy_us


def test_the_drain_of_a_single_host_leaves_its_vms_behind():
    [drain] = played(single_site(1, vms=2), "drain p1").actions

    assert (drain.moved, drain.stayed) == ((), ("vm-01", "vm-02"))


def test_an_outage_that_lasts_counts_from_its_beginning_and_only_for_its_cause():
    lines = "wait 100", "fail site:site-p+site:site-s", "wait 1@1", "wait 600"

    _, failure, meanwhile, later = played(with_share(), *lines).actions

    assert (failure.outage_us, meanwhile.outage_us) == (failure.end_us - 100 * S, 0)
    assert later.outage_us == later.protected_outage_us == later.end_us - 100 * S


def test_an_evacuation_has_failed_if_one_of_the_vms_that_it_left_behind_is_down():
    lines = "fail fabric:site-s", "evacuate site-p@0", "shutdown p1@0.25"

    evacuation = played(design_named("srdf-async"), *lines).actions[1]

    assert set(evacuation.stayed) & set(evacuation.vms_down)
    assert evacuation.outcome is RunOutcome.FAILED


def test_the_time_off_as_planned_is_that_of_the_vm_that_returns_last():
    design = design_named("backup-tier")

    timeline = played(design, "fail site:site-p", "failover", "repair site:site-p")

    repair = timeline.actions[-1]
    outages_us = [timeline.end.vm(vm_id).outage_us for vm_id in repair.back_from_planned_off]
    assert min(outages_us) < max(outages_us) == repair.planned_off_us


def test_a_vm_that_fails_again_before_it_has_booted_has_not_restarted():
    first, second = played(with_share(), "fail vm:vm-01", "fail site:site-p+site:site-s@30").actions

    assert (first.restarted, second.restarted, second.vms_down) == ((), (), ("vm-01", "vm-02"))


def test_a_second_try_makes_the_run_completed():
    lines = "migrate vm-01 s1", "fail link:link-lan@20", "repair link:link-lan", "migrate vm-01 s1"

    timeline = played(with_share(), *lines)

    assert (timeline.end.vm("vm-01").node, timeline.outcome) == ("s1", RunOutcome.COMPLETED)


def test_a_refused_action_changes_nothing_and_the_scenario_goes_on():
    timeline = played(with_share(), "resume p1", "migrate vm-01 p2")

    refused, migrated = timeline.actions
    assert str(timeline.steps[0].text) == "“Resume P1” is refused: it is not paused"
    assert (timeline.steps[0].state, refused.end_us, migrated.moved) == (timeline.start, 0, ("vm-01",))
    assert timeline.outcome is RunOutcome.REFUSED


def test_a_vm_that_is_down_at_the_end_outweighs_a_completed_move_and_a_refusal():
    timeline = played(with_share(), "migrate vm-01 p2", "resume p1", "fail site:site-p+site:site-s")

    assert timeline.outcome is RunOutcome.STOPPED
    assert [result.vms_down for result in timeline.actions] == [(), (), ("vm-01", "vm-02")]


def test_a_vm_that_was_shut_down_is_down_as_planned():
    timeline = played(with_share(), "shutdown vm-01", "wait 600")

    assert (timeline.outcome, timeline.shut_down, timeline.blackout_us) == (RunOutcome.COMPLETED, ("vm-01",), 0)


def test_a_quarantine_holds_nothing_up_and_runs_on_during_a_wait():
    crashes = ["fail node:s2", "repair node:s2"] * 3

    before, after = (played(with_share(era=Era.W2022), *crashes, *more) for more in ((), ("wait 7200",)))

    assert before.total_us < 600 * S
    assert [procedure.kind for procedure in before.end.procedures] == [ProcedureKind.QUARANTINE]
    assert "s2" not in before.end.quorum.active_members
    assert "s2" in after.end.quorum.active_members


def test_a_retry_in_an_hour_holds_nothing_up_and_comes_during_a_wait():
    """Four nodes allow one restart and three failovers. After the fifth crash the cluster gives up for an hour."""
    crashes = ["fail vm:vm-01"] * 5

    given_up, retried = (played(with_share(), *crashes, *more) for more in ((), ("wait 3700",)))

    assert (given_up.still_down, retried.still_down) == (("vm-01",), ())
    assert given_up.total_us < 600 * S


def test_a_failback_window_holds_nothing_up():
    design = with_settings(with_share(), "enabler", delay_failback=False)
    design = changed_all(design, "groups", auto_failback=True, failback_start_h=22, failback_end_h=23)

    waiting = played(design, "fail node:p1", "repair node:p1")
    at_night = played(design, "fail node:p1", "repair node:p1", f"wait {14 * 3600}")

    assert (waiting.end.vm("vm-01").node, at_night.end.vm("vm-01").node) == ("p2", "p1")
    assert waiting.total_us < 600 * S


def test_data_loss_belongs_to_the_action_that_causes_it():
    lines = "fail link:link-replication", "wait 600", "fail site:site-p", "repair promote:lun-01/array-s"

    results = played(with_share(vms=1), *lines).actions

    assert [result.lost_us for result in results[:3]] == [0, 0, 0]
    assert results[3].lost_us == results[2].start_us  # all that was written since the link failed


@pytest.mark.parametrize("later", ["repair node:p1", "repair node:p1@3600", "repair node:p1@2", "drain p2@0"])
def test_continuing_equals_replaying(later):
    simulation = Simulation(with_share())
    simulation.play(do("fail node:p1"))

    simulation.play(do(later))

    assert simulation.timeline() == played(with_share(), "fail node:p1", later)


def test_a_settled_run_is_continued_and_not_played_again():
    simulation = Simulation(with_share())
    simulation.play(do("drain p1"))
    first = simulation.timeline().steps[0]

    simulation.play(do("resume p1"))

    assert simulation.timeline().steps[0] is first


def test_an_older_scenario_becomes_a_sequence_with_the_same_steps():
    actions = (
        Action(kind=ActionKind.REPAIR, target="site:site-p", at_ms=900_000),
        Action(kind=ActionKind.FAIL, target="site:site-p", at_ms=10_000),
    )
    older = Scenario(id="old", name="old", movement=Movement(kind=MovementKind.FAILBACK), actions=actions)
    timeline = run(with_share(), older)

    converted = as_sequence(older, timeline.actions)

    assert converted.sequence == tuple(map(do, ("fail site:site-p@10", "repair site:site-p@890", "failback")))
    assert gist(run(with_share(), converted)) == gist(timeline)


def test_the_offers_of_a_node_follow_its_state():
    rules, timeline = rules_for(with_share()), played(with_share(), "drain p1", "shutdown p1")

    def allowed(state):
        return [offer.action.command for offer in rules.offers(state, "p1") if offer.refusal is None]

    assert allowed(timeline.start) == ["drain p1", "shutdown p1", "vote p1 0", "fail node:p1"]
    assert allowed(timeline.end) == ["start p1", "vote p1 0"]


def test_a_node_that_cannot_take_a_vm_says_why():
    design = with_share(secondary_memory_mib=4096)
    end = played(design, "drain p2").end

    offers = rules_for(design).offers(end, "vm-01")

    assert {it.action.to: str(it.refusal) for it in offers if it.action.kind is ActionKind.MIGRATE} == {
        "p1": "it is already running on P1",
        "p2": "the destination, P2, is paused",
        "s1": "S1 does not have 4\u00a0GiB available for it",
        "s2": "S2 does not have 4\u00a0GiB available for it",
    }


def test_a_migration_that_would_fail_its_checks_is_refused_at_once():
    timeline = played(with_share(secondary_memory_mib=4096), "migrate vm-01 s1")

    assert [step.kind for step in timeline.steps] == [StepKind.ACTION_REFUSED]


@pytest.mark.parametrize("line", ["drain vm-01", "migrate vm-01 site-s", "start nothing", "reverse", "prefer p1"])
def test_an_action_that_names_nothing_suitable_is_an_error(line):
    with pytest.raises(UnknownElement):
        run(with_share(), sequence("drain p1", line))


@pytest.mark.parametrize("fields", [{"kind": ActionKind.DRAIN}, {"kind": ActionKind.FAILBACK, "target": "p1"}])
def test_an_action_has_exactly_its_arguments(fields):
    with pytest.raises(IntegrityBroken, match="target"):
        Action(**fields)


@pytest.mark.parametrize("fields", [{"actions": (do("drain p1"),)}, {"movement": OUT, "sequence": (do("drain p1"),)}])
def test_the_two_forms_do_not_mix(fields):
    with pytest.raises(IntegrityBroken, match="sequence"):
        Scenario(id="mixed", name="mixed", **fields)


def test_the_number_of_actions_is_limited():
    with pytest.raises(ValidationError, match="2000"):
        Scenario(id="long", name="long", sequence=(do("failback"),) * (MOST_ACTIONS + 1))


def test_a_cluster_without_quorum_starts_when_its_witness_can_be_reached_again():
    design = single_site(2, vms=2, witness=WitnessPlace.THIRD)

    failed, repaired = played(design, "fail link:path-p+node:p1", "repair link:path-p").actions

    assert (failed.vms_down, repaired.vms_down) == (("vm-01", "vm-02"), ())


def test_a_vm_has_restarted_even_if_it_is_down_again_when_the_action_ends():
    """VM-01 and VM-03 start one after the other. All fails once only the first is back."""
    design = design_named("active-active")
    back_us = played(design, "fail node:p1").end.vm("vm-01").outage_us

    failure, _ = played(design, "fail node:p1", f"fail site:site-p+site:site-s@{back_us / S + 0.5}").actions

    assert "vm-01" in failure.vms_down
    assert failure.restarted == ("vm-01",)


def test_the_pause_of_a_migration_is_no_time_of_a_restart():
    [migration] = played(with_share(), "migrate vm-01 p2").actions

    assert (migration.restart_outage_us, migration.vm_pause_us) == (0, migration.outage_us)
    assert migration.outage_us > 0


def test_the_time_off_as_planned_is_no_time_of_a_restart():
    repair = played(design_named("backup-tier"), "fail site:site-p", "failover", "repair site:site-p").actions[-1]

    assert repair.restarted == repair.back_from_planned_off != ()
    assert repair.restart_outage_us == 0


def test_an_action_comes_before_a_step_of_a_failover_that_is_due_at_the_same_instant():
    design, lines = design_named("hyper-v-replica"), ("fail site:site-p", "failover")
    alone = played(design, *lines)
    booted_us = next(step.time_us + step.duration_us for step in alone.steps if step.kind is StepKind.VM_BOOTING)

    timeline = played(design, *lines, f"fail witness@{(booted_us - alone.actions[1].start_us) / S}")

    at_that_instant = [step.action for step in timeline.steps if step.time_us == booted_us]
    assert at_that_instant[0] == 2
    assert 1 in at_that_instant


def test_the_first_action_waits_until_a_cluster_that_starts_with_its_vms_off_has_settled():
    """Only two of the ten VMs run at first. The others need their volumes copied, and then start."""
    timeline = played(design_named("operated:489"), "fail node:p1")

    boots_us = [step.time_us for step in timeline.steps if step.kind is StepKind.VM_BOOTING]
    assert 0 < min(boots_us) < timeline.actions[0].start_us


def test_a_failure_reports_the_restart_of_a_vm_that_it_crashes_in_the_middle_of_its_boot():
    _, second = played(with_share(), "fail vm:vm-01", "fail node:p1@30").actions

    assert "vm-01" in second.restarted


def test_a_failure_does_not_report_the_restart_of_a_vm_that_was_already_down():
    first, second = played(with_share(), "fail node:p1", "fail node:s2@5").actions

    assert (first.restarted, second.restarted) == (("vm-01",), ())


def test_a_failover_reports_the_outage_that_it_ends_while_the_failure_is_still_under_way():
    _, failover = played(replicated(2, 2, vms=2), "fail site:site-p", "failover@1").actions

    assert failover.restarted == ("vm-01", "vm-02")


@pytest.mark.parametrize(
    ("crashed", "reason"), [("node:p1", "VM-01 goes down with P1"), ("vm:vm-01", "The guest OS of VM-01 crashes")]
)
def test_a_planned_failover_that_is_given_up_names_the_crash_as_the_reason(crashed, reason):
    given_up = played(replicated(2, 2, vms=2), "planned-failover", f"fail {crashed}@10", "failover@1").actions[0]

    assert list(map(str, given_up.why_stayed)) == [reason]
