"""Ransomware and restores. The tiers of ``two_tiers`` hold 2,000 and 8,000 GB, and are restored at 500 MB/s."""

import pytest

from designer.assessment.effects import FailureKind
from designer.assessment.ransomware import attack_on, ransomware_story
from designer.base.errors import SimulationRefused
from designer.drawing.graphics.ink import Role
from designer.drawing.overlays.overlay import condition_in
from designer.drawing.symbols.display_state import VmStatus
from designer.engine.backup.job import restore_obstacle
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.write_accounting import changed_kib
from designer.engine.narration import backup as narration
from designer.engine.simulation import Simulation
from designer.engine.status.run_status import status_of
from designer.film.if_fails.trial import try_failure
from designer.film.next_action import next_action
from designer.film.status_rows import status_rows
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.two_clusters.links import site_links
from designer.model.backup import CopyPlace, RepositoryPlace
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from tests.support.ledger.checker import findings_in
from tests.support.ledger.designs import design_named
from tests.support.ledger.stories import written_story
from tests.support.operating import do, played, sequence
from tests.support.restores import two_tiers, with_policy
from tests.support.shipped import sample_project
from tests.support.unstretched import single_site

ATTACK, RESTORE = "fail ransomware", "restore all"
DECISION_S, BOOT_S, DAY_S = 1800, 60, 86_400


def locked(**changes):
    return two_tiers(repository_immutable_days=14, **changes)


def downtimes_s(timeline):
    return {outage.vm: outage.length_us / 1e6 for outage in timeline.ended_outages}


def kinds(timeline):
    return [step.kind for step in timeline.steps]


@pytest.mark.parametrize("clean_up_s", [0, 7200])
def test_tiers_come_back_in_their_order_after_the_decision_and_the_clean_up(clean_up_s):
    design = locked(clean_up_wait_s=clean_up_s)

    timeline = played(design, ATTACK, RESTORE)

    fixed_s = DECISION_S + clean_up_s + BOOT_S
    assert downtimes_s(timeline) == pytest.approx({"vm-01": fixed_s + 4000, "vm-02": fixed_s + 20_000}, abs=2)
    assert downtimes_s(timeline)["vm-02"] == pytest.approx(attack_on(design).recovery.time_s)
    # A day, and the job that reads 5 % of 10,000 GB.
    assert timeline.actions[-1].lost_us / 1e6 == pytest.approx(DAY_S + 1000, abs=2)


def test_time_that_has_passed_counts_towards_the_decision():
    timeline = played(locked(), ATTACK, "wait 3600", RESTORE)

    assert downtimes_s(timeline)["vm-01"] == pytest.approx(3600 + 4000 + BOOT_S, abs=2)


def test_a_sound_vm_is_taken_back_to_its_backup_while_the_others_run():
    timeline = played(locked(), "restore vm-01")

    assert downtimes_s(timeline) == pytest.approx({"vm-01": DECISION_S + 4000 + BOOT_S}, abs=2)
    assert timeline.actions[0].lost_us > DAY_S * 1e6


@pytest.mark.parametrize(
    ("make", "lines", "reason"),
    [
        (lambda: single_site(2, vms=2), (ATTACK, RESTORE), narration.NO_BACKUP),
        (lambda: two_tiers(immutable_days=0), (ATTACK, RESTORE), narration.NO_SAFE_BACKUP),
        (locked, (RESTORE,), narration.NOTHING_TO_RESTORE),
        (locked, (ATTACK, "fail nodes:site-p", RESTORE), narration.NO_SERVER),
        (locked, ("fail site:site-p", RESTORE), narration.NO_ROOM_FOR_ALL),
        (lambda: locked(copy_place=CopyPlace.NONE), ("fail site:site-p", RESTORE), narration.BACKUPS_DOWN),
        (locked, (ATTACK, "restore vm-01", "restore vm-02@60"), narration.RESTORE_RUNS),
        (locked, (ATTACK, "start vm-01"), narration.ENCRYPTED),
        (lambda: design_named("restored-tier"), (ATTACK, "failover"), narration.REPLICAS_UNSAFE),
    ],
)
def test_what_cannot_help_is_refused_with_its_reason(make, lines, reason):
    assert played(make(), *lines).actions[-1].refusal == reason


def test_ransomware_is_not_repaired():
    with pytest.raises(SimulationRefused, match="restore all"):
        Simulation(locked()).play(do("repair ransomware"))


def test_a_node_that_returns_starts_no_encrypted_vm():
    design = locked()

    timeline = played(design, ATTACK, "fail node:p1", "repair node:p1")

    assert status_of(design, timeline.end).running_count == 0


def test_a_mirror_has_the_damage_at_once_and_a_replica_after_its_interval():
    def times_s(name, kind):
        return [step.time_us / 1e6 for step in played(design_named(name), ATTACK).steps if step.kind is kind]

    assert times_s("srdf", StepKind.MIRROR_ENCRYPTED) == [0]
    assert times_s("restored-tier", StepKind.MIRROR_ENCRYPTED) == []
    assert times_s("restored-tier", StepKind.REPLICAS_ENCRYPTED) == [300]


def test_vms_without_a_replica_are_restored_at_the_standby_site_and_stay_there_after_the_repair():
    design = design_named("restored-tier")

    timeline = played(design, "fail site:site-p", "failover", RESTORE, "repair site:site-p")

    assert timeline.still_down == ()
    assert {design.node(vm.node).site for vm in timeline.end.vms} == {"site-s"}
    assert sorted(dict(timeline.end.restore_losses)) == ["vm-03", "vm-04"]


def test_a_restore_is_broken_off_with_the_site_of_its_backup():
    design = with_policy(design_named("srdf"), repository_place=RepositoryPlace.SECONDARY, copy_place=CopyPlace.NONE)

    timeline = played(design, ATTACK, RESTORE, f"fail site:site-s@{DECISION_S + 10}")

    assert timeline.actions[1].is_cut_short
    assert StepKind.DATA_RESTORED not in kinds(timeline)
    assert {vm.data for vm in timeline.end.vms} == {"encrypted"}


@pytest.mark.parametrize("lines", [(ATTACK,), ("fail site:site-p", "failover")])
def test_the_next_action_is_the_restore(lines):
    design = design_named("restored-tier")

    assert next_action(design, sequence(*lines), played(design, *lines)).actions == (do(RESTORE),)


def test_the_picture_shows_encrypted_data_and_a_restore_under_way():
    design = locked()
    timeline = played(design, ATTACK, RESTORE)

    def shown_after(kind):
        shown = condition_in(design, timeline.steps[kinds(timeline).index(kind)].state)
        return {vm.status for vm in shown.vms.values()}, set(shown.store_notes)

    assert shown_after(StepKind.DATA_ENCRYPTED) == ({VmStatus.ENCRYPTED}, {design.arrays[0].id})
    assert shown_after(StepKind.RESTORE_STARTED) == ({VmStatus.RESTORING}, {design.arrays[0].id})
    assert not condition_in(design, timeline.end).store_notes


def test_status_calls_neither_the_second_copy_nor_the_data_sound_after_an_attack():
    design = design_named("srdf")
    end = played(design, ATTACK).end

    vms, _, second_copy, data_lost = status_rows(design, end, status_of(design, end))

    assert {vms.role, second_copy.role, data_lost.role} == {Role.FAILED}


@pytest.mark.parametrize(("site_id", "has_safe_backup"), [("site-p", False), ("site-s", True)])
def test_after_an_attack_the_site_of_the_safe_backup_has_the_only_copy(site_id, has_safe_backup):
    simulation = Simulation(design_named("srdf"))
    simulation.play(do(ATTACK))

    result, *_ = try_failure(simulation, Loss(LossKind.SITE, site_id), FailureKind.SITE)

    assert result.loses_only_copy is has_safe_backup


def test_only_a_design_with_a_backup_has_the_story():
    assert ransomware_story(locked()) == (do(ATTACK), do(RESTORE))
    assert ransomware_story(single_site(2, vms=2)) == ()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "text"),
    [
        ("restored-tier", "fail site:site-p; failover; restore all; fail node:s1; repair node:s1"),
        ("restored-tier", "planned-failover; fail ransomware@40; restore all"),
        ("restored-tier", "fail site:site-p; failover; restore all; fail ransomware; restore all; drain s1"),
        ("srdf", "migrate vm-01 s1; fail ransomware@3; restore all; fail site:site-s@2000"),
        ("s2d-stretch", "shutdown vm-01; fail ransomware; restore all; fail ransomware@1900; restore all"),
        ("s2d-campus", "fail ransomware+node:p1; restore all"),
    ],
)
def test_all_that_is_said_of_a_restore_is_true(name, text):
    assert findings_in(written_story(name, text)) == []


def after_failover(*lines):
    design = sample_project("stretch-or-replicate").design("three-plus-two")
    return design, played(design, "fail site:site-p", "failover", *lines)


@pytest.mark.slow
def test_ransomware_does_not_reach_the_disks_at_a_site_that_is_down():
    design, timeline = after_failover(ATTACK)

    encrypted = {vm.id for vm in timeline.end.vms if vm.data == "encrypted"}

    assert encrypted == {vm.id for vm in timeline.end.vms if design.node(vm.node).site == "site-s"}
    assert len(encrypted) == 80


@pytest.mark.slow
def test_no_restore_is_promised_when_every_backup_is_down():
    design, timeline = after_failover("fail site:site-s")
    simulation = Simulation(design)
    simulation.play(do("fail site:site-p"), do("failover"))

    (trial,) = try_failure(simulation, Loss(LossKind.SITE, "site-s"), FailureKind.SITE)

    assert restore_obstacle(design, timeline.end) is narration.BACKUPS_DOWN
    assert (trial.has_no_backup_left, trial.restored_count) == (True, 0)


@pytest.mark.slow
def test_one_vm_is_restored_where_its_tier_does_not_fit_and_a_failback_then_says_why_it_stays():
    design, timeline = after_failover()
    vm_id = min(timeline.planned_off)
    way_back = ("repair site:site-p", "reverse", "planned-failover")
    simulation = Simulation(design)
    simulation.play(*map(do, ("fail site:site-p", "failover", f"restore {vm_id}", *way_back)))

    assert restore_obstacle(design, timeline.end) is narration.NO_ROOM_FOR_ALL
    assert simulation.refusal(do("failback")) is narration.ONLY_NEW_VMS_AWAY


def with_backup_at_the_other_site(name):
    return with_policy(design_named(name), repository_place=RepositoryPlace.SECONDARY, copy_place=CopyPlace.NONE)


def links_cut(design):
    return "fail " + "+".join(f"link:{link.id}" for link in site_links(design))


def test_a_restore_from_the_other_site_is_no_faster_than_the_link():
    design = with_backup_at_the_other_site("hyper-v-replica")
    plan = backup_plan(design)
    sent_mbit = sum(plan.vms_gib.values()) * 1073.74 * 8 / plan.policy.reduction

    timeline = played(design, ATTACK, RESTORE)

    longest_s = max(downtimes_s(timeline).values())
    assert longest_s > DECISION_S + sent_mbit / max(link.rate_mbit for link in site_links(design))
    assert longest_s == pytest.approx(attack_on(design).recovery.time_s)


def test_a_restore_from_the_other_site_needs_a_working_link():
    design = with_backup_at_the_other_site("hyper-v-replica")
    simulation = Simulation(design)
    simulation.play(do(links_cut(design)), do(ATTACK))

    interrupted = played(design, ATTACK, RESTORE, f"{links_cut(design)}@{DECISION_S + 10}")

    assert simulation.refusal(do(RESTORE)) is narration.NO_LINK
    assert interrupted.actions[1].is_cut_short
    assert {vm.data for vm in interrupted.end.vms} == {"encrypted"}


def test_replicas_are_not_tested_after_an_attack_and_are_copied_anew_after_the_restore():
    design = design_named("restored-tier")
    simulation = Simulation(design)
    simulation.play(do(ATTACK))

    timeline = played(design, ATTACK, RESTORE)

    assert simulation.refusal(do("test-failover")) is narration.REPLICAS_UNSAFE
    copied = {vm_id for step in timeline.steps for vm_id in step.state.replica.copying}
    assert copied == {"vm-01", "vm-02"}
    assert timeline.end.replica.copying == ()


def test_a_mirror_that_was_interrupted_during_a_restore_has_to_copy_the_restored_data():
    design = design_named("srdf")

    end = played(design, "fail array:array-s", "restore vm-01").end

    (lun_id,) = design.vm("vm-01").luns
    (writes,) = (writes for writes in end.writes if writes.pair == lun_id)
    assert changed_kib(writes, design.lun(lun_id)) >= backup_plan(design).vms_gib["vm-01"] * 2**20
