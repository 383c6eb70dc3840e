"""Findings, downtime, memory and the bill of single sites and of two clusters with Hyper-V Replica."""

import re

import pytest

from designer.analysis.availability.approximations import approximations
from designer.analysis.availability.assess import Study
from designer.analysis.availability.dynamic_votes import is_tractable, solve_markov
from designer.analysis.availability.monte_carlo import estimate
from designer.analysis.availability.uncertainty import uncertainty
from designer.analysis.figures.memory import memory_figures
from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.headroom import worst_headroom
from designer.analysis.run import analyse
from designer.assessment.sizing_table import line_sizes
from designer.assets.reliability import reliability
from designer.base.errors import DesignerError
from designer.costs.bom_item import PartGroup
from designer.costs.licences import licence_counts, recovery_rights_text
from designer.costs.parts import own_disks_text, parts_of
from designer.infrastructure.two_clusters.own_disks import own_disks_gib
from designer.model.layout import Layout
from designer.model.node import Edition
from designer.model.replica import ReplicaSettings
from designer.planning.blueprint import WitnessPlace
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed, changed_all, with_settings
from tests.support.replica_findings import standby_memory, ten_terabytes, with_own_vm
from tests.support.unstretched import replicated, single_site
from tests.support.whole_runs import assess


def manual(design):
    design = with_settings(design, "quorum", automatic_failover_wanted=False)
    return with_settings(design, "targets", automatic_recovery=False)


def serious(design):
    return [finding.rule for finding in analyse(design) if finding.severity != "info"]


def on_own_disks(design):
    design = changed_all(design, "vms", luns=(), disk_gib=100)
    return design.evolve(luns=(), arrays=(), san_links=(), witness=None, layout=Layout())


# --- Findings


@pytest.mark.parametrize("nodes", [(3, 2), (3, 1), (1, 1), (3, 0), (1, 0)])
def test_only_a_missed_target_is_held_against_the_shape(nodes):
    design = replicated(*nodes, vms=4) if nodes[1] else single_site(nodes[0], vms=4)

    assert serious(manual(design)) == []
    assert "SF02" in serious(design)
    assert "error" not in {finding.severity for finding in analyse(design)}


def test_a_single_site_is_checked_without_a_word_about_another():
    design = changed(changed_all(single_site(2), "nodes", memory_mib=40_960), "vms", "vm-01", luns=())
    texts = " ".join(
        f"{finding.message} {finding.remedy}" for finding in analyse(design.evolve(witness=None, layout=Layout()))
    )

    assert not re.search("(other|second|third|both|every|each) site|replica|stretch|between sites", texts)


def test_a_finding_of_both_clusters_is_given_once_with_the_nodes_of_both():
    design = with_settings(replicated(2, 2, witness=WitnessPlace.NONE), "quorum", dynamic=False)

    (even,) = [finding for finding in analyse(design) if finding.rule == "QU11"]

    assert even.subjects == ("p1", "p2", "s1", "s2")


@pytest.mark.every_case
def test_the_primary_must_survive_a_node_but_the_standby_need_not():
    small = {"memory_mib": 34 * 1024, "reserve_mib": 4096}  # twelve VMs of 4 GiB fit on two such nodes, not on one

    assert serious(changed_all(manual(replicated(3, 2)), "nodes", **small)) == []
    assert "ME01" in serious(changed_all(manual(replicated(2, 2)), "nodes", **small))


@pytest.mark.every_case
def test_a_fault_is_named_by_its_own_rule():
    design = manual(replicated())

    assert serious(manual(standby_memory(40))) == ["HR04"]
    assert serious(changed(design, "vms", "vm-01", replicated=False)) == ["HR07"]
    assert serious(design.evolve(network_links=())) == ["HR01"]
    assert "HR05" in serious(design.evolve(san_links=design.san_links[:3]))
    assert "ST05" not in serious(changed(design, "vms", "vm-01", node="s1"))


# --- Annual downtime


def minutes_of(design, part_id):
    return next(one for one in assess(design, reliability()).solution.parts if one.part.id == part_id)


@pytest.mark.every_case
def test_a_single_site_waits_for_the_repair_of_its_site():
    disaster = minutes_of(single_site(), "site-p-disaster")

    assert disaster.minutes_per_year == pytest.approx(525_600 * disaster.part.unavailability, rel=0.01)


@pytest.mark.every_case
def test_a_disaster_costs_the_failover_or_the_repair_while_the_standby_is_down():
    design = replicated()
    parts = {part.id: part for part in Study(design, reliability()).wiring.parts}
    rto_h = sum(vm.rto_us for vm in row(design, "site:site-p").verdict.vms) / 12 / 3.6e9
    standby_down = sum(parts[key].unavailability for key in ("site-s", "site-s-disaster", "array-s"))
    disaster = minutes_of(design, "site-p-disaster")

    hours = rto_h + standby_down * disaster.mttr_h

    assert disaster.minutes_per_year == pytest.approx(8760 / disaster.mttf_h * hours * 60, rel=0.01)


@pytest.mark.slow
def test_only_replicated_vms_gain():
    def total(design):
        return assess(design, reliability()).solution.minutes.total

    design = replicated(vms=2)
    alone, both = total(single_site(vms=2)), total(design)

    assert total(changed_all(design, "vms", replicated=False)) == pytest.approx(alone)
    assert total(design.evolve(network_links=())) == pytest.approx(alone)
    assert total(changed(design, "vms", "vm-02", replicated=False)) == pytest.approx((alone + both) / 2, rel=0.001)


@pytest.mark.slow
def test_the_readers_of_the_downtime_agree_or_refuse():
    found = assess(replicated(), reliability())
    minutes, spread, played = found.solution.minutes, uncertainty(found.study), estimate(found.study, events=200_000)

    assert approximations(found)[0].id == "replica-failover"
    assert sum(part.minutes_per_year for part in found.solution.parts) == pytest.approx(minutes.total - minutes.planned)
    assert spread.low_minutes < minutes.total < spread.high_minutes
    assert played.ci_low <= found.solution.exact <= played.ci_high
    assert {cause.outcome for cause in found.single_points} == {"M-T"}
    assert not is_tractable(found.study)
    with pytest.raises(DesignerError):
        solve_markov(found.study)


# --- The bill


def core_packs(design):
    return sum(licence.count for licence in licence_counts(design))


def test_both_sites_are_licensed_unless_rights_are_stated():
    rights = replicated(settings=ReplicaSettings(has_recovery_rights=True))

    assert [core_packs(design) for design in (replicated(), rights, with_own_vm(rights))] == [5 * 8, 3 * 8, 4 * 8]
    assert "licensing partner" in str(recovery_rights_text(rights))
    assert recovery_rights_text(single_site()) is None


def test_a_standby_host_with_standard_edition_is_licensed_for_its_replicas():
    design = changed_all(replicated(1, 1, vms=6), "nodes", edition=Edition.STANDARD)

    assert core_packs(design) == 2 * 3 * 8  # each host three times, for two VMs each


def test_single_hosts_buy_disks_and_no_witness():
    design = on_own_disks(replicated(1, 1, vms=4, settings=ReplicaSettings(history_h=24)))

    assert own_disks_gib(design) == {"p1": 750, "s1": 530}  # 400 GiB with 50 % of logs, or 5 % of history; 80 % full
    assert [part.subjects for part in parts_of(design) if part.group is PartGroup.ARRAYS] == [("p1",), ("s1",)]
    assert ["logs" in str(own_disks_text(design, host)) for host in ("p1", "s1")] == [True, False]
    assert serious(manual(design)) == []


@pytest.mark.parametrize(("standby", "witnesses"), [(2, 2), (1, 1)])
def test_each_cluster_has_a_witness(standby, witnesses):
    parts = parts_of(replicated(3, standby, witness=WitnessPlace.CLOUD))

    assert [part.count for part in parts if part.subjects == ("witness",)] == [witnesses]


# --- Figures


def test_the_link_is_sized_as_in_the_worked_example():
    values = [str(size.value).replace("\u00a0", " ") for size in line_sizes(ten_terabytes())]

    assert values[:3] == ["230 Mbit/s", "110 h", "57 min"]  # 226 Mbit/s and 4.8 days, to two digits


def test_after_a_site_loss_the_standby_holds_the_replicas():
    design = standby_memory(60)
    after = next(state for state in memory_figures(design) if state.lost == "site-p")
    room = worst_headroom(design)

    assert [(node.node, len(node.shares)) for node in after.nodes] == [("s1", 12)]
    assert (room.lost, room.pool.nodes) == ("site-p", ("s1",))
    assert (room.pool.available_mib, room.pool.wanted_mib) == (
        60 * 1024,
        12 * (4096 + design.vms[0].memory.overhead_mib),
    )


def test_no_migration_between_the_sites_is_estimated():
    design = replicated()
    design = changed_all(design, "groups", possible_owners=tuple(sorted(design.node_ids)))

    assert moves_of(design).across(design.vms[0]) is None
