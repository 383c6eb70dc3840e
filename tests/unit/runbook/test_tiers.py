"""The procedures follow the tiers, and leave alone the VMs that are restored from backup."""

import re
from functools import cache

import pytest

from designer.model.requirements import Tier, TierTargets
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.evaluation.matrix import row
from designer.runbook.acceptance.fault_injection import fault_method
from designer.runbook.acceptance.plan import plan_tests
from designer.runbook.by_architecture.choice import procedures_of
from designer.runbook.dialect import Dialect, dialect_of
from designer.runbook.provisioning.groups import group_step, start_step
from tests.support.designs import changed
from tests.support.product_designs import design_on
from tests.support.runbook_texts import commands
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated


def reversed_tiers(design, first=ERP):
    """Of six VMs, the last starts first, and the first two are restored from backup."""
    return tiered(design, (first, slice(5, 6)), (STANDARD, slice(2, 5)), (TEST, slice(2)))


def steps_of(design):
    return {it.word: it.steps for it in procedures_of(design, dialect_of(design)).operating()}


@cache
def stretched_steps():
    design = reversed_tiers(design_on(ACTIVECLUSTER))
    local = (it.evolve(possible_owners=("p1", "p2"), preferred_owners=()) for it in design.groups[:2])
    return steps_of(design.evolve(groups=(*local, *design.groups[2:])))


def vms_in(*steps):
    return list(dict.fromkeys(map(int, re.findall(r"VM-(\d+)", commands(*steps)))))


def test_build_sets_the_priorities_of_the_tiers_and_starts_in_their_order():
    design = reversed_tiers(design_on(ACTIVECLUSTER))
    priorities = re.findall(r"'VM-\d+', (\d+)", commands(group_step(design, Dialect.W2016)))

    assert priorities == ["1000", "1000", "2000", "2000", "2000", "3000"]
    assert vms_in(start_step(design)) == [6, 3, 4, 5, 1, 2]


@pytest.mark.parametrize("word", ["Move", "Loss", "Storage", "Return"])
def test_a_stretched_cluster_acts_tier_by_tier_and_not_on_vms_that_stay(word):
    assert vms_in(*stretched_steps()[word]) == [6, 3, 4, 5]


@pytest.mark.every_case
def test_a_takeover_does_not_start_the_volume_that_was_lost_with_its_site():
    design = changed(design_on(ACTIVECLUSTER, volumes=2), "luns", "lun-02", r2=None, writable=None)
    steps = steps_of(tiered(design, (TEST, slice(1, 6, 2))))

    for word in ("Loss", "Storage"):
        assert "@('CSV-02') -notcontains $_.Name } | Start-ClusterResource" in commands(*steps[word])
        assert vms_in(*steps[word]) == [1, 3, 5]


def test_nodes_whose_vms_cannot_leave_are_paused_without_a_drain():
    pausing = stretched_steps()["Move"][-1]

    assert commands(pausing) == "Suspend-ClusterNode -Name 'P1'\nSuspend-ClusterNode -Name 'P2'"
    assert "Not moved, as planned: VM-01, VM-02." in str(pausing.notes[0])


def test_a_lost_site_ends_with_a_restore_that_has_no_command_and_no_time():
    for steps in (stretched_steps(), steps_of(reversed_tiers(replicated(vms=6)))):
        last = steps["Loss"][-1]

        assert (str(last.title), last.commands, last.time_us) == ("Restore 2 VMs from backup if needed", (), None)


@pytest.mark.slow
@pytest.mark.parametrize(("rto_s", "said"), [(60, "cannot be met"), (7200, "declare the disaster within 88")])
def test_the_tightest_tier_sets_the_deadline_of_the_decision(rto_s, said):
    """Of 120 min, checking the copies takes 30, and the failover and boot about 2."""
    design = reversed_tiers(build(Blueprint(2, 1)), Tier(name="ERP", site=TierTargets(rto_s=rto_s)))

    assert said in str(steps_of(design)["Loss"][0].notes[-1])


def test_each_tier_passes_by_its_own_targets_and_loses_no_more_than_expected():
    design = reversed_tiers(replicated(vms=6))
    *_, site = plan_tests(design, [row(design, "site:site-p")], None)
    lag = re.search(r"Standard: .*?([\d.]+ min) of data lost", " ".join(str(site.expected).split()))[1]

    assert "2 VMs stay off as planned" in " ".join(str(site.expected).split())
    assert " ".join(str(site.limit).split()) == (
        "ERP: All VMs run within 15 min. No write is lost. "
        f"Standard: All VMs run within 4 h. At most {lag} of writes are lost. "
        "Test: The VMs may stay off until the repair. "
        "The design is expected to miss this limit."
    )


@pytest.mark.parametrize("site", ["site-p", "site-s"])
def test_the_fabric_test_leaves_the_array_connected_for_the_other_site(site):
    """Three nodes take ports 1 to 3, and the array 4 and 5."""
    design = sample_project("stretch-or-replicate").design("three-plus-three")

    method = " ".join(str(fault_method(design, *parse_target(f"fabric:{site}", design))).split())

    assert re.findall(r"ports (\S+)", method) == ["1–3", "1–3"]
