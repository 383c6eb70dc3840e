"""How each tier comes back after a failure. The times are sums of the defaults in docs/model/timings.md."""

from math import inf

import pytest

from designer.assessment.effects import evaluated
from designer.assessment.failure_lines import lines_of_tiers
from designer.assessment.recovery import Certainty, LostData, Means, Recovery
from designer.assessment.recovery_texts import loss_cell, outage_cell, recovery_clause
from designer.assessment.worst_case import WorstCase
from designer.model.backup import CopyPlace
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.cluster.fault_syntax import parse_target
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.restores import DAY, two_tiers
from tests.support.storage_findings import on
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site

DECISION_AND_BOOT_S = 1800 + 60


def recovery_after(design, event, tier=None):
    effect = evaluated(design, parse_target(event, design))
    (line,) = lines_of_tiers(design, WorstCase((effect,)), [tier])
    return line.recovery


def stretched():
    """ERP runs on P1, and Standard on P2."""
    design = built(Blueprint(2, 2, WitnessPlace.THIRD, vms=2, era=Era.W2008R2SP1))
    return tiered(design, (ERP, slice(1)), (STANDARD, slice(1, 2)))


def two_clusters():
    return tiered(replicated(2, 2, vms=6), (ERP, slice(2)), (STANDARD, slice(2, 5)), (TEST, slice(5, 6)))


def test_a_failed_server_stops_only_the_tier_that_it_runs():
    """Five heartbeats, 2 s to regroup and 66 s to start. Three of five votes need no witness."""
    assert recovery_after(stretched(), "node:p1", "ERP") == Recovery(Means.ON_SITE, 1, 73)
    assert recovery_after(stretched(), "node:p1", "Standard") == Recovery(Means.UNAFFECTED, 0, 0)


def test_a_mirror_fails_over_automatically_without_loss():
    """The manual gives 95 s for the first VM, and a second for each further group."""
    assert recovery_after(stretched(), "site:site-p", "ERP") == Recovery(Means.FAILOVER, 1, 95)
    assert recovery_after(stretched(), "site:site-p") == Recovery(Means.FAILOVER, 2, 96)


@pytest.mark.parametrize(("tier", "count", "started"), [("ERP", 2, 2), ("Standard", 3, 5)])
def test_replicas_are_started_by_hand_tier_after_tier(tier, count, started):
    """Each VM so far takes 10 s, and the addresses 5 min. One interval of 5 min is lost, with its transfer."""
    recovery = recovery_after(two_clusters(), "site:site-p", tier)

    assert (recovery.means, recovery.count, recovery.certainty) == (Means.MANUAL, count, Certainty.ESTIMATE)
    assert recovery.time_s == DECISION_AND_BOOT_S + 10 * started + 300
    assert recovery.loss is LostData.TIMED
    assert 300 < recovery.loss_s < 600


def test_the_last_tier_stays_off_where_memory_is_short():
    """The server that is left has room for three of the four VMs of 4 GiB."""
    design = changed_all(single_site(2, vms=4), "nodes", memory_mib=14 * 1024, reserve_mib=1024)
    design = tiered(design, (ERP, slice(2)), (STANDARD, slice(2, 4)))

    assert recovery_after(design, "node:p1", "ERP").means is Means.ON_SITE
    assert recovery_after(design, "node:p1", "Standard") == Recovery(Means.OUTAGE, 1, inf, LostData.NONE)


@pytest.mark.parametrize(("wait_s", "certainty"), [(DAY, Certainty.ESTIMATE), (None, Certainty.AFTER_DELIVERY)])
@pytest.mark.parametrize(("tier", "count", "transfer_s"), [("First", 1, 4000), ("", 1, 20_000), (None, 2, 20_000)])
def test_a_restore_includes_the_wait_for_hardware_if_it_is_stated(tier, count, transfer_s, wait_s, certainty):
    """2,000 GB and then 8,000 GB at 500 MB/s. The daily job takes 1,000 s for 5 % of them."""
    recovery = recovery_after(two_tiers(replacement_wait_s=wait_s), "array:array-p", tier)

    assert (recovery.means, recovery.count, recovery.certainty) == (Means.RESTORE, count, certainty)
    assert recovery.time_s == pytest.approx((wait_s or 0) + DECISION_AND_BOOT_S + transfer_s, abs=2)
    assert (recovery.loss, recovery.loss_s) == (LostData.TIMED, pytest.approx(DAY + 1000, abs=2))


def test_a_restore_has_no_figures_without_a_backup_policy():
    recovery = recovery_after(two_clusters(), "site:site-p", "Test")

    assert recovery == Recovery(Means.RESTORE, 1, inf, LostData.SINCE_BACKUP, inf)


@pytest.mark.parametrize(("tier", "count"), [("First", 1), (None, 2)])
def test_vms_are_lost_with_the_site_that_holds_their_only_backup(tier, count):
    recovery = recovery_after(two_tiers(copy_place=CopyPlace.NONE), "site:site-p", tier)

    assert recovery == Recovery(Means.LOST, count, inf, LostData.ALL, inf)


def test_harm_in_one_ending_of_a_race_is_not_certain():
    """Both sites reach the witness. If the primary site wins it, its VMs keep running."""
    design = tiered(on("storage-replica"), (ERP, slice(1)))
    cut = "+".join(f"link:{link.id}" for link in (*design.network_links, *design.replication_links))

    assert recovery_after(design, cut, "ERP").certainty is Certainty.ONLY_IF_RACE_IS_LOST
    assert recovery_after(design, "site:site-p", "ERP").certainty is Certainty.ESTIMATE


@pytest.mark.parametrize(
    ("recovery", "outage", "loss", "clause"),
    [
        (Recovery(Means.FAILOVER, 3, 120), "2 min", "none", "3 VMs run again automatically after 2 min"),
        (
            Recovery(Means.MANUAL, 3, 2400, LostData.TIMED, 300),
            "40 min",
            "5 min",
            "an administrator restarts 3 VMs in about 40 min, and up to 5 min of data is lost",
        ),
        (Recovery(Means.OUTAGE, 1), "until repair", "none", "1 VM stays off until the repair"),
        (
            Recovery(Means.RESTORE, 2, 10_800, LostData.TIMED, DAY, Certainty.AFTER_DELIVERY),
            "hardware delivery + 3 h",
            "24 h",
            "2 VMs are restored from backup about 3 h after new hardware arrives, and up to 24 h of data is lost",
        ),
        (Recovery(Means.LOST, 2, inf, LostData.ALL, inf), "until rebuilt", "all", "2 VMs are lost with every backup"),
    ],
)
def test_the_cells_and_the_clause_say_the_same(recovery, outage, loss, clause):
    texts = outage_cell(recovery), loss_cell(recovery), recovery_clause(recovery)

    assert [str(text).replace("\u00a0", " ") for text in texts] == [outage, loss, clause]
