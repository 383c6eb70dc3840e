"""No variant wins because less is asked of it, and the reason is true of the winner."""

import json

import pytest
from pypdf import PdfReader

from designer.assessment.assess import Assessment
from designer.comparison.compare import compare
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.order import ranked
from designer.comparison.ranking.wording import advantages
from designer.comparison.recommend import recommendation_of
from designer.model.policy import Targets
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.commands import in_process
from tests.support.designs import changed, with_settings
from tests.support.tiers import tiered
from tests.support.unstretched import replicated, single_site

SOUND = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=2))
EMPTY = build(Blueprint(1, 1, vms=0))


def asked(design, *, automatic=True, **targets):
    design = with_settings(design, "quorum", automatic_failover_wanted=automatic)
    return Assessment(design.evolve(cluster=design.cluster.evolve(targets=Targets(**targets))))


@pytest.mark.every_case
def test_replica_is_not_said_to_recover_without_an_administrator():
    replica, one_site = asked(replicated(2, 2, vms=2), automatic=False), asked(single_site(vms=2))

    recommendation = recommendation_of((one_site, replica))

    assert recommendation.design == replica.design.id
    for reason in map(str, (recommendation.deciding, *advantages(replica, one_site))):
        assert "can restart all VMs after a lost site" in reason
        assert "without an administrator" not in reason


@pytest.mark.parametrize("laxer", [{"automatic": False}, {"covers_site_loss": False}])
def test_a_cheaper_variant_does_not_win_by_laxer_targets(laxer):
    """2+1 loses quorum with its primary site."""
    cheap, sound = asked(build(Blueprint(2, 1, vms=2)), **laxer), asked(SOUND)

    assert cheap.meets_targets
    assert ranked((cheap, sound))[0] is sound


def is_missed_by_each(*designs):
    return [bool(variant.missed_targets) for variant in on_common_targets([Assessment(design) for design in designs])]


def test_the_lowest_available_bandwidth_holds_for_all_variants():
    narrow = with_settings(SOUND, "requirements", max_link_mbit=1)

    assert is_missed_by_each(SOUND) == [False]
    assert is_missed_by_each(narrow, SOUND) == [True, True]


def test_a_tier_that_only_one_variant_has_holds_for_all():
    strict = tiered(SOUND, (Tier(name="Gold", site=TierTargets(rto_s=1, is_automatic=True)), slice(1)))

    assert is_missed_by_each(strict, SOUND) == [True, True]


def test_a_vm_has_its_stricter_tier_even_where_all_settings_are_the_same():
    a_day = TierTargets(rto_s=86_400)
    gold = Tier(name="Gold", component=a_day, site=TierTargets(rto_s=1))
    base = tiered(SOUND, (gold, slice(0)), (Tier(name="Bronze", component=a_day, site=a_day), slice(None)))
    in_gold = changed(base, "vms", "vm-01", tier="Gold")

    assert is_missed_by_each(base, in_gold) == [True, True]


def test_a_tier_relies_on_backup_only_if_it_does_in_all_variants():
    strict = tiered(SOUND, (Tier(name="Gold", site=TierTargets(rto_s=1)), slice(None)))
    lax = tiered(SOUND, (Tier(name="Gold", from_backup=True), slice(None)))

    assert is_missed_by_each(lax, strict) == [True, True]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("strict", "lax"),
    [
        (TierTargets(rto_s=1), TierTargets(rto_s=86_400)),
        (TierTargets(rpo_s=1), TierTargets(rpo_s=86_400)),
        (TierTargets(is_automatic=True), TierTargets(rpo_s=86_400)),
    ],
    ids=["RTO", "RPO", "automatic"],
)
def test_a_vm_has_the_strictest_of_its_tiers_in_all_variants(strict, lax):
    """Replicas lose minutes of changes, and wait for an administrator. Both variants have both tiers."""
    gold, bronze = Tier(name="Gold", site=strict), Tier(name="Bronze", site=lax)
    base = tiered(replicated(2, 2, vms=2), (gold, slice(0)), (bronze, slice(None)))
    in_gold = tiered(base, (gold, slice(1)))

    assert is_missed_by_each(base) == [False]
    assert is_missed_by_each(base, in_gold) == [True, True]


@pytest.mark.slow
@pytest.mark.parametrize(
    "target", [{"recovery_s": 1}, {"availability_percent": 100}, {"blackout_ms": 1}, {"write_ms": 0}]
)
def test_a_target_that_neither_twin_reaches_does_not_part_them(target):
    strict, lax = asked(SOUND, **target), asked(SOUND.evolve(id="twin"))

    assert not strict.meets_targets
    assert ranked((strict, lax))[0] is strict
    assert advantages(lax, strict) == ()


@pytest.mark.every_case
def test_a_stretched_cluster_that_leaves_vms_off_is_not_said_to_restart_all():
    short = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=4, secondary_memory_mib=8192))

    assert "restart all" not in " ".join(map(str, advantages(asked(short), asked(single_site(vms=4)))))


@pytest.mark.every_case
def test_a_vm_that_cannot_run_is_worse_than_any_missed_target():
    """Nothing happens to a VM that never ran, whereas 1+1 without a witness survives no failure of a node."""
    huge = SOUND.vms[0].memory.evolve(startup_mib=2**20)
    idle, fragile = asked(changed(SOUND, "vms", "vm-01", memory=huge)), asked(build(Blueprint(1, 1, vms=2)))

    assert len(idle.missed_targets) < len(fragile.missed_targets)
    assert ranked((idle, fragile))[0] is fragile


@pytest.mark.every_case
def test_an_empty_variant_does_not_beat_one_that_misses_a_target():
    flawed = build(Blueprint(2, 1, vms=2))

    assert compare(Project(designs=(EMPTY, flawed))).recommendation.design == flawed.id


@pytest.mark.every_case
def test_an_empty_design_gets_no_verdict(tmp_path):
    save(Project(designs=(EMPTY, EMPTY.evolve(id="twin"))), tmp_path / "a.geocluster")
    in_process("report", "a.geocluster", "-o", "a.pdf", cwd=tmp_path)
    text = " ".join(page.extract_text() for page in PdfReader(tmp_path / "a.pdf").pages)
    text += in_process("compare", "a.geocluster", cwd=tmp_path).stdout.decode()

    verdicts = ("every target", "All met", "ranks first", "recommend", "Approve variant", "No impact")
    assert [verdict for verdict in verdicts if verdict in text] == []
    assert json.loads(in_process("compare", "a.geocluster", "--json", cwd=tmp_path).stdout)["recommendation"] is None
