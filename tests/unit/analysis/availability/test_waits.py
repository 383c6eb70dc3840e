"""Annual downtime follows the wait for lost nodes and the pause of VMs on CSVs."""

import pytest

from designer.assets.reliability import reliability
from designer.model.array import ReplicationTechnology
from designer.model.era import Era
from tests.support.designs import changed_all, with_settings
from tests.support.scripts import with_share
from tests.support.whole_runs import assess
from tests.unit.analysis.availability.logic.test_structure import (
    assert_agrees_up_to,
)


def minutes(design, **resiliency):
    return assess(with_settings(design, "resiliency", **resiliency), reliability()).solution.minutes


def on_csvs(**numbers):
    design = with_share(2, 2, era=Era.W2022, **numbers)
    return changed_all(design, "luns", csv=True, technology=ReplicationTechnology.STORAGE_REPLICA)


@pytest.mark.every_case
def test_restarts_cost_in_proportion_to_their_rto():
    """One VM: 10 missed heartbeats, regroup 2 s, 66 s to start; with the wait 240 s more."""
    design = with_settings(with_share(2, 2, era=Era.W2022, vms=1), "heartbeat", same_subnet_threshold=10)

    assert minutes(design).restart / minutes(design, period_s=0).restart == pytest.approx(318 / 78, rel=0.05)


@pytest.mark.every_case
def test_a_pause_saves_the_boot_of_a_failover_but_no_repair_time():
    paused, failed = minutes(on_csvs()), minutes(on_csvs(), storage_timeout_s=0)

    assert 0 < paused.failover < failed.failover
    assert paused.repair == pytest.approx(failed.repair)


@pytest.mark.slow
@pytest.mark.parametrize(
    "design",
    [on_csvs(), on_csvs(secondary_memory_mib=4096), changed_all(on_csvs(), "groups", failover_threshold=0)],
    ids=["plain", "no memory at the other site", "no failover allowed"],
)
def test_the_structure_agrees_with_the_evaluator_about_paused_vms(design):
    assert_agrees_up_to(design, depth=1, random_count=20)
