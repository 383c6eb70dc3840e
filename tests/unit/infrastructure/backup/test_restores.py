"""Restores: their times, the failures that need them, the rules, and what they do to the ranking."""

import json
from math import inf

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.fit import fit_of
from designer.assessment.outcome_words import Judgement
from designer.assessment.recovery_texts import outage_cell
from designer.comparison.proposal.propose import ProposalScope, propose
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.ranking.order import first_ranked
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.comparison.summary.key_rows import rows_before_downtime
from designer.infrastructure.backup.encryption import encryption_of
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import largest_vm_restore
from designer.model.backup import CopyPlace
from designer.model.project import Project
from designer.model.storage.catalogue import NO_REPLICATION
from designer.persistence.files import save
from designer.planning.arithmetic.packing import memory_need_mib
from designer.planning.generate import generate
from designer.report.sections.by_architecture.lookup import writer_of
from tests.support.commands import in_process
from tests.support.findings import found
from tests.support.judging import effect_of
from tests.support.plain_texts import plain
from tests.support.restores import DAY, accepting, two_tiers, with_policy
from tests.support.tiers import TEST, tiered
from tests.support.unstretched import replicated, single_site

HOUR = 3600
DECISION_AND_BOOT_S = 1800 + 60
JOB_S = 1000  # 5 % of 10,000 GB at 500 MB/s
COPY_S = 8333  # half of that over 80 % of 300 Mbit/s


def with_backup_tier(*, usable_gib=1_000_000, vms_per_node=2, **changes):
    """Two clusters whose first VM has no replica, with a standby of this size."""
    design = tiered(accepting(replicated(2, 2, vms=3)), (TEST, slice(1)))
    memory_mib = 4096 + int((vms_per_node + 0.2) * memory_need_mib(design.vms[0]))
    design = design.evolve(
        vms=(design.vms[0].evolve(replicated=False, used_disk_gib=1863), *design.vms[1:]),
        arrays=(design.arrays[0], design.arrays[1].evolve(usable_gib=usable_gib)),
        nodes=tuple(
            node.evolve(memory_mib=memory_mib, reserve_mib=4096) if node.site == "site-s" else node
            for node in design.nodes
        ),
    )
    return with_policy(design, **changes)


@pytest.mark.parametrize(
    ("event", "hours", "rpo_s"),
    [("array:array-p", [1.11, 5.56], DAY + JOB_S), ("site:site-p", [9.26, 46.3], DAY + JOB_S + COPY_S)],
)
def test_tiers_are_restored_in_order_from_the_best_surviving_repository(event, hours, rpo_s):
    tiers = effect_of(two_tiers(replacement_wait_s=DAY), event).restore.tiers

    assert [tier.transfer_s / HOUR for tier in tiers] == pytest.approx(hours, rel=0.002)
    assert [tier.rto_s - tier.transfer_s for tier in tiers] == pytest.approx([DAY + DECISION_AND_BOOT_S] * 2)
    assert [tier.rpo_s for tier in tiers] == pytest.approx([rpo_s] * 2, abs=2)


def test_without_a_stated_wait_the_time_is_open():
    effect = effect_of(two_tiers(), "array:array-p")

    assert (plain(outage_cell(effect.recovery)), effect.final_rto_s) == ("hardware delivery + 6.1 h", inf)


@pytest.mark.parametrize(("rto_s", "remark"), [(7 * DAY, "RTO not proven"), (DAY, "misses the RTO")])
def test_an_open_time_misses_the_rto_for_certain_only_if_the_transfer_does(rto_s, remark):
    site = if_this_fails(accepting(two_tiers(), rto_s))[1]

    assert plain(site.note) == f"hardware delivery + 47 h; 27 h of data lost; {remark}"


def test_a_deleted_vm_is_timed_by_the_largest():
    design = two_tiers()
    restore = largest_vm_restore(design, backup_plan(design))

    assert (restore.rto_s, restore.rpo_s) == pytest.approx((16_000 + DECISION_AND_BOOT_S, DAY + JOB_S), abs=2)


def test_a_lost_link_or_copy_needs_no_restore():
    design = with_backup_tier()
    effects = *Assessment(design).singles.of(FailureKind.LINK, FailureKind.NODE), effect_of(design, "site:site-s")

    assert not any(effect.restore for effect in effects)


@pytest.mark.parametrize(("standby", "wait_s"), [({}, 0), ({"usable_gib": 1800}, inf), ({"vms_per_node": 1}, inf)])
def test_only_vms_without_a_replica_are_restored_and_they_need_memory_and_disk(standby, wait_s):
    restore = effect_of(with_backup_tier(**standby), "site:site-p").restore

    assert (restore.vms, restore.source.site, restore.last.wait_s) == (("vm-01",), "site-s", wait_s)


@pytest.mark.parametrize("make", [two_tiers, with_backup_tier])
def test_a_site_can_take_every_backup_with_it(make):
    site = if_this_fails(make(copy_place=CopyPlace.NONE))[1]

    assert site.tone is Judgement.BAD
    assert "every backup" in plain(site.note)


def test_an_immutable_copy_survives_ransomware():
    design = two_tiers(clean_up_wait_s=DAY)

    assert plain(if_this_fails(design)[4].note) == "at least 71 h; backups go back 14 days"  # 24 + 46.3 + 0.5
    assert Assessment(design).attack.recovery.loss_s == pytest.approx(DAY + JOB_S + COPY_S, abs=2)


@pytest.mark.parametrize("place", [CopyPlace.OUTSIDE, CopyPlace.NONE])
def test_an_offline_backup_is_older_by_its_rotation(place):
    encryption = encryption_of(two_tiers(immutable_days=0, offline_days=7, copy_place=place))

    assert encryption.rpo_s == pytest.approx(8 * DAY + JOB_S, abs=2)
    assert encryption.days_back == 14
    assert encryption.restore.last.transfer_s == pytest.approx(10_000_000 / 500, rel=0.01)  # over no link


@pytest.mark.parametrize(("place", "lost_s"), [(CopyPlace.OUTSIDE, DAY + COPY_S), (CopyPlace.NONE, 8 * DAY)])
def test_after_a_lost_site_offline_media_yield_to_a_copy_that_meets_the_rpo(place, lost_s):
    restore = Assessment(two_tiers(immutable_days=0, offline_days=7, copy_place=place)).singles.worst_case().restore

    assert restore.last.rpo_s == pytest.approx(lost_s + JOB_S, abs=2)


def test_without_an_rpo_a_slow_copy_does_not_lengthen_the_restore_of_a_lost_site():
    restore = Assessment(accepting(two_tiers(offline_days=7), rpo_s=None)).singles.worst_case().restore

    assert restore.last.transfer_s == pytest.approx(10_000_000 / 500, rel=0.01)


@pytest.mark.parametrize("copy_mbit", [10, 300])
@pytest.mark.parametrize("near", [{"offline_days": 7}, {"repository_immutable_days": 14}])
@pytest.mark.parametrize("immutable_days", [0, 180])
def test_an_immutable_copy_never_lengthens_the_restore_after_ransomware(copy_mbit, near, immutable_days):
    encryption = encryption_of(two_tiers(copy_mbit=copy_mbit, immutable_days=immutable_days, **near))

    assert encryption.least_s == pytest.approx(10_000_000 / 500 + DECISION_AND_BOOT_S, rel=0.001)
    # At 10 Mbit/s, a day's copy takes three days.
    assert encryption.days_back == (180 if (copy_mbit, immutable_days) == (300, 180) else 14)


def test_beside_offline_media_the_more_recent_backup_is_named():
    explanation = Assessment(two_tiers(offline_days=7)).attack.explanation

    assert "cuts the data loss to 27 h, but takes at least 47 h" in plain(explanation)


def test_nothing_is_assured_without_a_protected_backup():
    assert if_this_fails(two_tiers(immutable_days=0))[4].tone is Judgement.BAD


@pytest.mark.every_case
def test_compare_gives_scripts_the_transfer_times(tmp_path):
    path = tmp_path / "plan.geocluster"
    save(Project(designs=(two_tiers(),)), path)
    (backup,) = json.loads(in_process("compare", path, "--json").stdout)["backup"].values()

    assert (backup["restore_s"], backup["restore_from_copy_s"]) == pytest.approx((20_000, 166_667), rel=0.001)
    assert backup["survives_ransomware"] is True


def test_only_a_policy_gives_the_row():
    for design, has_row in ((single_site(2, vms=2), False), (two_tiers(), True)):
        topics = [row.topic for row in rows_before_downtime([Assessment(design)])]
        assert (OverviewTopic.ENCRYPTION in topics) is has_row


@pytest.mark.parametrize(
    ("rule", "changes", "severity"),
    [
        ("BK01", {"copy_place": CopyPlace.NONE}, Severity.ERROR),
        ("BK02", {"restore_mb_s": 5}, Severity.ERROR),  # 28 h
        ("BK02", {"restore_mb_s": 15}, Severity.WARNING),  # 9.3 h
        ("BK02", {"copy_mbit": 25}, Severity.ERROR),  # 28 h
        ("BK02", {"copy_mbit": 75}, Severity.WARNING),  # 9.3 h
        ("BK03", {"copy_place": CopyPlace.NONE}, Severity.WARNING),
        ("BK04", {"immutable_days": 0}, Severity.WARNING),
        ("BK05", {"replacement_wait_s": 6 * DAY}, Severity.WARNING),
        ("BK05", {"immutable_days": 0, "offline_days": 7, "copy_place": CopyPlace.NONE}, Severity.WARNING),
        ("BK06", {"replacement_wait_s": None}, Severity.WARNING),
    ],
)
def test_a_rule_follows_a_changed_policy(rule, changes, severity):
    policy = {"copy_mbit": 300, "change_percent": 5, "replacement_wait_s": DAY}
    sound = two_tiers(**policy)
    changed = with_policy(sound, **policy | changes)

    assert not [finding for finding in analyse(sound) if finding.rule.startswith(("BK", "SF"))]
    assert {finding.severity for finding in analyse(changed) if finding.rule == rule} == {severity}


@pytest.mark.parametrize("disk", [{"has_raw_disk": True}, {"shared_disks": "Data=10"}])
def test_a_host_backup_skips_some_disks(disk):
    design = single_site(2, vms=2)
    design = design.evolve(vms=(design.vms[0].evolve(**disk), design.vms[1]))

    assert not found(design, "BK07")
    assert found(with_policy(design), "BK07")[0].subjects == ("vm-01",)


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("wait_s", "targets", "wins"),
    [
        (3 * DAY, {}, True),
        (None, {}, False),
        (None, {"rto_s": None, "rpo_s": None}, False),
        (3 * DAY, {"rto_s": 2 * DAY}, False),
        (3 * DAY, {"rpo_s": HOUR}, False),
        (3 * DAY, {"rto_s": 60}, False),  # the replicas miss these too, but by less
        (3 * DAY, {"is_automatic": True}, False),
    ],
)
def test_a_single_site_wins_where_days_are_accepted_and_the_wait_is_stated(wait_s, targets, wins):
    designs = single_site(2, vms=3), replicated(2, 2, vms=3)
    single, two = (
        Assessment(generate(with_policy(accepting(design, **targets), replacement_wait_s=wait_s))) for design in designs
    )

    assert (first_ranked([two, single]) is single) is wins
    assert single.meets_targets is wins
    assert if_this_fails(single.design)[1].tone is (Judgement.DOUBTFUL if wins else Judgement.BAD)
    assert any(finding.rule.startswith(("BK", "SF")) for finding in analyse(single.design)) is not wins


@pytest.mark.every_case
def test_a_proposed_single_site_can_meet_the_targets():
    design = generate(with_policy(accepting(replicated(2, 2, vms=3)), replacement_wait_s=DAY))
    (proposed,) = propose(Project(designs=(design,)), ProposalScope(products=(NO_REPLICATION,)))

    assert proposed.design is not None
    assert proposed.reason is None


@pytest.mark.every_case
def test_a_policy_changes_the_targets_but_no_verdict_or_downtime():
    def verdicts(variant):
        return [(row.verdict.outcome, row.verdict.vms) for row in variant.matrix()]

    before = Assessment(accepting(single_site(2, vms=2)))
    assert not before.meets_targets
    edited = before.carried_over(with_policy(before.design, replacement_wait_s=DAY), before.prices)

    assert edited.meets_targets
    assert (verdicts(edited), edited.downtime) == (verdicts(before), before.downtime)


@pytest.mark.parametrize(("offline_days", "is_all_lost"), [(0, True), (7, False)])
def test_a_document_says_that_every_backup_is_lost_only_without_offline_media(offline_days, is_all_lost):
    design = two_tiers(copy_place=CopyPlace.NONE, offline_days=offline_days)

    assert ("every backup" in str(writer_of(design).phrases(design).extent)) == is_all_lost


@pytest.mark.parametrize(
    ("rto_s", "time"), [(HOUR, "71 h"), (2 * DAY, "71 h")], ids=["both tiers miss", "the last tier misses"]
)
def test_the_card_of_a_single_site_states_its_restore_once(rto_s, time):
    """With a day's wait, the tiers are back after 34 h and 71 h. The card quotes the rows that miss."""
    design = accepting(two_tiers(replacement_wait_s=DAY), rto_s)

    card = " ".join(map(plain, fit_of(Assessment(design)).lines))

    assert card.count(time) == 1
