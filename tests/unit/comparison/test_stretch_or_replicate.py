"""The same VMs stretched, replicated and at one site, side by side."""

from functools import cache

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.compare import compare
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.ranking.order import is_clearly_cheaper, standing
from designer.comparison.summary.key_rows import detail_rows, key_rows
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.era import Era
from designer.model.policy import RecoveryTargets
from designer.model.project import Project
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.labels import distinguished
from designer.planning.storage_choice import usual_choice
from designer.planning.structure.local_vms import with_confined
from tests.support.designs import with_settings
from tests.support.tiers import TEST, tiered
from tests.support.unstretched import replicated, single_site

pytestmark = pytest.mark.every_case

COMPONENT = RecoveryTargets(900, 0, is_automatic=True)


def stretched(primary=3, secondary=3):
    storage = usual_choice(ACTIVECLUSTER, primary, secondary)
    return build(advised(Blueprint(primary, secondary, WitnessPlace.THIRD, vms=12, era=Era.W2025, storage=storage)))


@cache
def compared(site, *, with_stretched=True):
    designs = (single_site(3), replicated(3, 2), *([stretched()] if with_stretched else ()))
    targeted = (design.evolve(cluster=design.cluster.with_recovery_targets(COMPONENT, site)) for design in designs)
    return compare(Project(designs=tuple(targeted)))


def cells(comparison, topic):
    return next(
        row.answers for row in (*key_rows(comparison), *detail_rows(comparison.assessments)) if row.topic == topic
    )


RELAXED = RecoveryTargets(4 * 3600, 900, is_automatic=False)


def test_the_replica_wins_where_a_manual_failover_and_some_data_loss_are_accepted():
    assert compared(RELAXED).recommendation.design == "three-plus-two"


def test_the_stretched_cluster_wins_where_no_data_may_be_lost():
    assert compared(RecoveryTargets(4 * 3600, 0, is_automatic=False)).recommendation.design == "three-plus-three"


def test_a_standby_ranks_above_one_site_although_neither_recovers_automatically():
    comparison = compared(RecoveryTargets(None, None, is_automatic=True), with_stretched=False)

    assert comparison.recommendation.design == "three-plus-two"


def test_the_loss_of_a_site_reads_differently_in_each():
    one_site, replica, both = cells(compared(RELAXED), OverviewTopic.SITE)

    assert "stay off" in str(one_site.text)
    assert "administrator" in str(replica.text)
    assert "automatically" in str(both.note)
    assert "min of data lost" in str(replica.note)


def test_the_planned_switch_and_the_link_tell_the_architectures_apart():
    switch, link = (cells(compared(RELAXED), topic) for topic in (OverviewTopic.SITE_SWITCH, OverviewTopic.CIRCUITS))

    assert [
        words in str(cell.text) for words, cell in zip(("one site", "shut down", "keeps running"), switch, strict=True)
    ] == [True] * 3
    # 12 disks of 80 GiB change by 51.5 GB a day, which is 4.8 Mbit/s; × 3 ÷ 0.8, rounded up.
    assert "18\u00a0Mbit/s" in str(cells(compared(RELAXED), "bandwidth")[1].text)
    assert str(link[1].text) == "1 × 100\u00a0Mbit/s"


def test_the_planned_switch_counts_the_vms_that_it_leaves_behind():
    confined = with_confined(stretched(), {"vm-01", "vm-02", "vm-03"})
    confined = confined.evolve(vms=tuple(vm.evolve(node="p1") for vm in confined.vms))
    partly_replicated = tiered(replicated(3, 2), (TEST, slice(0, 2)))

    live, planned = cells(compare(Project(designs=(confined, partly_replicated))), OverviewTopic.SITE_SWITCH)

    assert str(live.note).endswith("; 3 of the VMs cannot move")
    assert str(planned.note).endswith("; 2 of the VMs cannot move")


def test_one_site_is_not_said_to_have_memory_after_a_lost_site():
    one_site, replica, _ = cells(compared(RELAXED), OverviewTopic.HEADROOM)

    assert "full memory" in str(replica.text)
    assert "full memory" not in str(one_site.text)


def test_what_the_replica_gives_up_is_the_automatic_failover():
    found = compared(RELAXED).recommendation

    assert "an administrator restarts" in str(found.gives_up[0])
    assert "it fails over automatically when a site is lost" in str(found.step_up.text)
    assert "does not meet the targets for recovery after a lost site" in str(found.step_down.text)


def test_a_new_project_demands_automatic_failover_only_if_a_variant_can_have_it():
    def meets_targets(*designs):
        return Assessment(distinguished(designs, ENGLISH_NAMES)[0]).meets_targets

    assert meets_targets(replicated(3, 2), single_site(3))
    assert meets_targets(replicated(1, 1))
    assert meets_targets(single_site(3))
    assert not meets_targets(single_site(3), replicated(3, 2))
    assert not meets_targets(replicated(3, 2), stretched())


def test_vms_without_a_replica_stand_beside_the_failover_and_do_not_hide_it():
    design = replicated(3, 2)
    vms = (design.vms[0].evolve(node="s1", luns=()), design.vms[1].evolve(replicated=False), *design.vms[2:])
    design = design.evolve(vms=vms, cluster=design.cluster.with_recovery_targets(COMPONENT, RELAXED))
    comparison = compare(Project(designs=(design,)))
    (site,), (node,) = cells(comparison, OverviewTopic.SITE), cells(comparison, OverviewTopic.NODE)

    assert comparison.assessments[0].meets_targets
    assert str(node.text).endswith("at the same site")
    assert "in 38\u00a0min" in str(site.note)  # 30 min, 10 VMs of 10 s, a boot and 5 min for the addresses
    assert "1 VM without a replica stays off" in str(site.note)


def test_an_array_is_not_taken_to_be_cheaper_than_the_own_disks_that_it_replaces():
    designs = (replicated(1, 1, vms=4), replicated(2, 1, vms=4))
    relaxed = (with_settings(design, "targets", automatic_recovery=False, restart_on_site=False) for design in designs)
    small, large = compare(Project(designs=tuple(relaxed))).assessments

    assert standing(small) == standing(large)
    assert is_clearly_cheaper(small, large)
