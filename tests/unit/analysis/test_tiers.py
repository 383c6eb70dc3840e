"""Headroom, rules, licences and availability of designs with recovery tiers."""

import pytest

from designer.analysis.finding import Severity
from designer.analysis.headroom import worst_cpu_load, worst_headroom
from designer.analysis.headroom_texts import headroom_text
from designer.analysis.run import analyse
from designer.assessment.downtime import annual_minutes, downtime_of
from designer.costs.licences import windows_licences
from designer.editing.requirements.tiers import with_tier
from designer.model.array import ReplicationMode
from designer.model.node import Edition
from designer.model.requirements import Tier, TierTargets
from designer.model.workload import ServiceRole
from designer.planning.blueprint import Blueprint, build
from tests.support.designs import changed, changed_all, with_settings
from tests.support.findings import found
from tests.support.replica import replicated as stretched
from tests.support.replica_findings import standby_memory, with_own_vm
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site

FIRST, REST, ALL = slice(4), slice(4, None), slice(None)


def small_second_site():
    """24 GiB for twelve VMs of 4 GiB."""
    design = stretched(3, 1, vms=12)
    return changed(design, "nodes", "s1", memory_mib=28 * 1024, reserve_mib=4096, sockets=1, cores_per_socket=2)


def confined(design):
    groups = (group.evolve(possible_owners=("p1", "p2"), preferred_owners=()) for group in design.groups)
    return design.evolve(groups=tuple(groups))


def complaints(design):
    return {finding.rule for finding in analyse(design) if finding.severity is not Severity.INFO}


def tiers_in(design, rule_id):
    return [str(finding.message).partition(":")[0] for finding in found(design, rule_id)]


def test_a_lost_site_is_judged_without_its_backup_vms():
    design = tiered(changed_all(small_second_site(), "vms", vcpus=2), (TEST, REST))
    room = worst_headroom(design)
    assert room.pool.needed_mib == 4 * (4096 + design.vms[0].memory.overhead_mib)
    assert "excludes 8 VMs" in str(headroom_text(design, room))
    assert worst_cpu_load(design).pool.vcpus_per_core == 4 * 2 / 2


def test_the_only_node_of_a_stretched_site_is_a_component():
    design = build(Blueprint(1, 1, secondary_memory_mib=8192))
    assert found(tiered(design, (TEST, ALL)), "ME01")


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("make", "rule", "off"), [(small_second_site, "ME01", 7), (lambda: standby_memory(24), "HR04", 8)]
)
def test_a_small_second_site_is_a_note_until_the_tier_changes(make, rule, off):
    design = tiered(make(), (TEST, REST))
    assert not complaints(design) & {rule, "ME02", "ME04", "ME11", "SF01"}
    assert f"{off} VMs stay off as planned" in str(*(it.message for it in found(design, "SF04")))
    assert rule in complaints(with_tier(design, Tier(name="Test")))
    assert rule in complaints(changed_all(design, "vms", tier=""))


def test_backup_vms_that_start_first_are_named_as_the_cause():
    design = with_tier(tiered(small_second_site(), (Tier(name="Test"), REST)), TEST)
    assert "start earlier" in str(found(design, "ME01")[0].remedy)


@pytest.mark.every_case
def test_backup_vms_need_neither_owners_nor_a_mirror_at_the_other_site():
    for design, rule in ((confined(stretched()), "CL10"), (changed_all(stretched(), "luns", r2=None), "ST05")):
        assert rule in complaints(design)
        assert not complaints(tiered(design, (TEST, ALL))) & {rule, "SF01"}


def test_vms_that_sizing_confined_ask_for_automatic_values_once_they_must_survive():
    assert "automatic values" in str(
        found(changed_all(confined(stretched()), "vms", kept_local=True), "CL10")[0].remedy
    )


def test_only_vms_that_must_survive_need_a_replica():
    design = tiered(changed_all(replicated(), "vms", replicated=False), (ERP, slice(1)), (TEST, slice(2, None)))
    assert [it.subjects for it in found(design, "HR07")] == [("vm-01",), ("vm-02",)]
    assert tiers_in(design, "HR07") == ["ERP", "Other VMs"]


def test_the_rpo_of_a_tier_follows_its_own_intervals():
    quick = Tier(name="Quick", site=TierTargets(rpo_s=120))
    design = tiered(replicated(), (STANDARD, ALL), (quick, slice(1)))
    assert tiers_in(design, "HR12") == ["Quick"]
    assert not found(changed(design, "vms", "vm-01", replica_interval_s=30), "HR12")


def test_an_asynchronous_lun_is_judged_by_the_tiers_on_it():
    design = changed_all(build(Blueprint(2, 2)), "luns", mode=ReplicationMode.ASYNC, cycle_s=30)
    design = tiered(design, (STANDARD, FIRST), (ERP, slice(1)), (TEST, REST))
    assert tiers_in(design, "ST12") == ["ERP"]
    assert found(design, "ST12")[0].subjects == design.vms[0].luns


def test_one_site_misses_only_the_targets_of_tiers_that_must_survive():
    assert tiers_in(tiered(single_site(), (ERP, FIRST), (TEST, REST)), "SF02") == ["ERP"]


def test_a_manual_start_after_a_lost_site_is_reported_only_for_vms_that_must_survive():
    design = tiered(build(Blueprint(2, 1)), (STANDARD, slice(1)), (TEST, slice(1, None)))
    assert any("site stops VM-01, with" in str(it.message) for it in found(design, "SF02"))


def test_one_tier_can_demand_automatic_failover():
    design = with_settings(build(Blueprint(2, 2)), "quorum", automatic_failover_wanted=False)
    assert found(tiered(design, (Tier(name="Auto", site=TierTargets(is_automatic=True)), FIRST)), "QU01")
    assert not found(tiered(build(Blueprint(2, 2)), (STANDARD, ALL)), "QU01")


def test_a_domain_controller_is_excused_only_if_another_survives():
    role = ServiceRole.DOMAIN_CONTROLLER
    design = tiered(changed(replicated(), "vms", "vm-01", service_role=role), (TEST, FIRST))
    assert found(design, "SF05")[0].subjects == ("vm-01",)
    assert not found(with_own_vm(design, service_role=role), "SF05")


def test_the_standby_is_licensed_for_the_vms_that_start_there():
    """16 cores are 8 packs for every two VMs: twelve VMs on each of three nodes, and four on the standby."""
    sizes = {"sockets": 2, "cores_per_socket": 8, "memory_mib": 131_072}
    design = changed_all(replicated(3, 1), "nodes", edition=Edition.STANDARD, **sizes)
    assert windows_licences(tiered(design, (TEST, REST)))[0].count == 8 * (3 * 6 + 2)


@pytest.mark.slow
@pytest.mark.parametrize("make", [replicated, single_site, small_second_site])
def test_easing_a_tier_adds_no_downtime_that_a_target_counts(make):
    design = tiered(make(), (STANDARD, FIRST), (Tier(name="Test"), REST))
    before, after = annual_minutes(design), annual_minutes(with_tier(design, TEST))
    assert before.excused == 0
    assert 0 < after.total - after.excused < before.total <= after.total + 1e-9


@pytest.mark.every_case
def test_a_site_of_backup_vms_is_no_single_point_of_failure():
    design = confined(stretched())
    before, after = downtime_of(design), downtime_of(tiered(design, (TEST, ALL)))
    assert len(after.single_points) < len(before.single_points)
    minutes = after.solution.minutes
    assert minutes.repair <= minutes.excused <= minutes.repair + minutes.planned
