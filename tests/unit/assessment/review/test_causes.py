"""The causes of a review: each finding has one, and each remedy works."""

from collections import Counter
from functools import cache
from math import ceil
from random import Random

import pytest

from designer.analysis.finding import Severity
from designer.analysis.headroom import checked_headroom, vms_to_free
from designer.analysis.outage_causes import Cause
from designer.analysis.run import analyse
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import requirement_table
from designer.assessment.review.cause import UnsizedCost
from designer.assessment.review.causes import review_causes
from designer.editing.commands.properties import MoveVms
from designer.model.array import PairState, ReplicationMode
from designer.model.node import NodeCondition
from designer.model.note import Waiver
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.model.witness import WitnessKind
from designer.model.workload import VmMemory
from designer.report.content import Section
from designer.report.sections.hld.servers import workload_table
from tests.support.designs import changed, changed_all
from tests.support.today import seeded_today, with_faults, with_today
from tests.unit.report.sections.hld.test_design_chapters import rows

SEEDS = [*range(10), *(pytest.param(seed, marks=pytest.mark.release) for seed in range(10, 100))]
PRESENT_FAULTS = {"ST61", "ST62", "CL48", "CL49", "QU22"}


def causes_of(design):
    return {cause.key: cause for cause in review_causes(Assessment(design))}


def rules_of(design):
    return {finding.rule for finding in analyse(design)}


@cache
def neglected():
    """A 2+2 whose witness is on one of its VMs, with a vote removed, a volume without a copy and one that lags."""
    today = with_today(STORAGE_REPLICA).today
    host = next(vm for vm in today.vms if vm.node == "p1")
    first, *_, last = (lun for lun in today.luns if lun.r2)
    today = changed(changed(today, "luns", first.id, mode=ReplicationMode.ASYNC), "luns", last.id, r2=None)
    witness = today.witness.evolve(kind=WitnessKind.FILE_SHARE, site="site-p", hosted_by=host.id)
    small = changed(today.evolve(witness=witness), "nodes", "s1", memory_mib=160 * 1024)
    return changed(small, "nodes", "s2", votes=0, memory_mib=160 * 1024)


def test_what_stops_the_cluster_comes_before_lost_data_and_memory():
    assert list(causes_of(neglected()))[:5] == ["witness", "votes", "no-copy", "lagging-copy", "memory"]


def test_a_witness_that_trips_several_rules_is_one_cause():
    assert {"QU02", "QU08"} <= {finding.rule for finding in causes_of(neglected())["witness"].findings}


def test_the_new_witness_is_priced_as_a_cloud_witness():
    assert causes_of(neglected())["witness"].cost.after.witness.kind is WitnessKind.CLOUD


def test_a_removed_vote_comes_back_without_a_purchase():
    votes = causes_of(neglected())["votes"]

    assert votes.cost is UnsizedCost.NO_PURCHASE
    assert neglected().name_of("s2") in str(votes.remedy)


def test_a_smaller_site_gets_the_servers_that_it_lacks():
    after = causes_of(with_today(STORAGE_REPLICA, 3, 1).today)["votes"].cost.after

    assert len(after.nodes_in("site-s")) == 3
    assert "QU04" not in rules_of(after)


def with_tied_vms(design):
    """The primary site's largest VM may not leave it, and its smallest is no clustered role."""
    at_primary = (vm for vm in design.vms if design.node(vm.node).site == "site-p")
    smallest, *_, largest = sorted(at_primary, key=lambda vm: vm.memory.startup_mib)
    owners = ("p1", "p2")
    tied = changed(design, "groups", design.group_of(largest.id).id, possible_owners=owners, preferred_owners=owners)
    return tied.evolve(groups=tuple(group for group in tied.groups if group.vm != smallest.id)), largest, smallest


def test_a_vm_that_is_tied_to_its_place_has_one_cause_which_follows_lost_data():
    today, pinned, unclustered = with_tied_vms(neglected())
    causes = causes_of(today)

    assert list(causes)[2:7] == ["no-copy", "lagging-copy", "memory", "owners", "not-clustered"]
    assert {"SF01", "SF02"}.isdisjoint(causes)
    assert causes["owners"].cost is UnsizedCost.NO_PURCHASE
    assert pinned.name in str(causes["owners"].explanation)
    assert unclustered.name in str(causes["not-clustered"].remedy)


def test_the_advised_memory_is_the_same_as_after_the_vms_are_freed():
    free = with_today(STORAGE_REPLICA).today
    tied, _, _ = with_tied_vms(free)

    assert str(causes_of(tied)["memory"].explanation) == str(causes_of(free)["memory"].explanation)
    assert causes_of(tied)["memory"].cost.after.nodes == causes_of(free)["memory"].cost.after.nodes


def test_the_summary_the_requirement_and_the_capacity_table_count_the_same_vms():
    today = changed_all(with_today(STORAGE_REPLICA).today, "nodes", memory_mib=1024 * 1024)
    today = changed(changed(today, "nodes", "s1", memory_mib=96 * 1024), "nodes", "s2", memory_mib=96 * 1024)
    tied, _, _ = with_tied_vms(today)
    needed_gib = sum(vm.memory.startup_mib + vm.memory.overhead_mib for vm in tied.vms) / 1024
    available_gib = sum(tied.node(node_id).available_mib for node_id in ("s1", "s2")) / 1024
    variant = Assessment(tied)

    capacity = list(rows(Section("", (workload_table(variant, in_detail=False),)), "Capacity").values())
    row = requirement_table(variant).overall(RowId.MEMORY)

    assert f"{needed_gib:,.1f}".removesuffix(".0") in str(causes_of(tied)["memory"].explanation)
    assert f"; {ceil(needed_gib - available_gib)}\u00a0GiB" in str(row.detail)
    assert sum(f"{needed_gib:,.1f}" in str(cells) and f"{available_gib:,.1f}" in str(cells) for cells in capacity) == 1


def test_a_vm_whose_ties_are_accepted_needs_no_memory_at_the_other_site():
    tied, pinned, unclustered = with_tied_vms(with_today(STORAGE_REPLICA).today)
    waiver = Waiver(rule="CL10", subjects=(tied.group_of(pinned.id).id,), reason="Licensed for one site")

    assert vms_to_free(tied) == {pinned.id, unclustered.id}
    assert vms_to_free(tied.evolve(waivers=(waiver,))) == {unclustered.id}


def test_a_vm_that_may_not_follow_its_disks_lacks_owners_and_not_storage():
    tied, pinned, _ = with_tied_vms(with_today(STORAGE_REPLICA).today)

    assert "CL10" in rules_of(tied)
    assert Cause.NO_STORAGE not in {finding.outage_cause for finding in analyse(tied) if pinned.id in finding.subjects}


def test_a_vm_that_is_moved_to_the_other_site_restarts_there():
    project = with_today(STORAGE_REPLICA)
    today = changed_all(project.today, "groups", preferred_owners=())
    vm = next(vm for vm in today.vms if vm.node == "p1")

    moved = MoveVms(today.id, (vm.id,), "s2").apply(project.with_design(today)).today

    assert moved.group_of(vm.id).preferred_owners == ("s2", "s1")


def test_memory_that_suffices_only_while_a_vm_is_tied_is_a_cause():
    roomy = changed_all(with_today(STORAGE_REPLICA).today, "nodes", memory_mib=1024 * 1024)
    _, largest, _ = with_tied_vms(roomy)
    huge = changed(roomy, "vms", largest.id, memory=VmMemory(startup_mib=600 * 1024))
    tied, _, _ = with_tied_vms(
        changed(changed(huge, "nodes", "s1", memory_mib=400 * 1024), "nodes", "s2", memory_mib=400 * 1024)
    )

    assert "ME01" not in rules_of(tied)
    assert "memory" in causes_of(tied)


def test_synchronous_replication_is_not_advised_beyond_its_latency():
    today = neglected()
    far = today.evolve(replication_links=tuple(link.evolve(rtt_us=40_000) for link in today.replication_links))
    far = far.evolve(network_links=tuple(link.evolve(rtt_us=40_000) for link in today.network_links))

    assert "Switch" in str(causes_of(today)["lagging-copy"].remedy)
    assert "Switch" not in str(causes_of(far)["lagging-copy"].remedy)


def test_a_second_link_has_a_price_only_once_the_distance_is_known():
    today = seeded_today(0)
    measured = today.evolve(network_links=tuple(link.evolve(distance_km=20) for link in today.network_links))

    assert causes_of(today)["QU14"].cost is UnsizedCost.NOT_ESTIMATED
    assert len(causes_of(measured)["QU14"].cost.after.network_links) == 2


def test_an_accepted_finding_is_no_cause():
    accepted = neglected().evolve(waivers=(Waiver(rule="ST05", reason="The ERP is being retired."),))

    assert "no-copy" not in causes_of(accepted)


def test_present_faults_come_first_and_leave_the_other_causes_as_they_are():
    mirrored = next(lun for lun in neglected().luns if lun.r2)
    ill = changed(neglected(), "luns", mirrored.id, state=PairState.SUSPENDED, free_gib=0)
    ill = changed(ill, "nodes", "s1", condition=NodeCondition.PAUSED)

    assert list(causes_of(ill)) == ["ST61", "ST62", "CL49", *causes_of(neglected())]


@pytest.mark.parametrize(("free_percent", "is_reported"), [(9, True), (11, False)])
def test_a_volume_is_nearly_full_below_a_tenth(free_percent, is_reported):
    today = with_today().today
    lun = today.luns[0]
    measured = changed(today, "luns", lun.id, free_gib=lun.r1.size_gib * free_percent // 100)

    assert ("ST62" in rules_of(measured)) == is_reported


@pytest.mark.parametrize(("delay_ms", "threshold", "is_reported"), [(2000, 120, True), (2000, 30, False)])
def test_heartbeats_of_more_than_a_minute_are_a_warning(delay_ms, threshold, is_reported):
    today = with_today().today
    heartbeat = today.cluster.heartbeat.evolve(same_subnet_delay_ms=delay_ms, same_subnet_threshold=threshold)

    assert ("QU23" in causes_of(today.evolve(cluster=today.cluster.evolve(heartbeat=heartbeat)))) == is_reported


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_each_open_error_and_warning_belongs_to_exactly_one_cause(seed):
    today = with_faults(seeded_today(seed), Random(seed))
    findings = [finding for finding in analyse(today) if finding.severity is not Severity.INFO]

    causes = review_causes(Assessment(today))

    assert Counter(finding for cause in causes for finding in cause.findings) == Counter(findings)
    are_present = [cause.key in PRESENT_FAULTS for cause in causes]
    assert are_present == sorted(are_present, reverse=True)
    assert len({str(cause.remedy) for cause in causes}) == len(causes)


@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_the_advised_memory_is_enough(seed):
    design = seeded_today(seed)
    for key in ("memory", "memory-on-site"):
        if cause := causes_of(seeded_today(seed)).get(key):
            for node in cause.cost.after.nodes:
                if node.memory_mib > design.node(node.id).memory_mib:
                    design = changed(design, "nodes", node.id, memory_mib=node.memory_mib)

    assert "ME01" not in rules_of(design)
    assert checked_headroom(design).meets(design.cluster.targets.headroom_percent)
