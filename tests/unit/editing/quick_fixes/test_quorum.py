"""Quick fixes for heartbeat thresholds, the tie-break and a witness beside nodes."""

from designer.editing.fixes import fix_for
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import QuorumMode
from designer.model.storage.catalogue import STORAGE_REPLICA
from designer.model.witness import WitnessKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.builders import project_of
from tests.support.designs import changed, sound, with_settings
from tests.support.today import with_today


def fixed(design: Design, rule: str) -> Design:
    project = project_of(design)
    return fix_for(project, design.id, rule).apply(project).design(design.id)


def thresholds(design: Design) -> tuple[int, int]:
    return design.cluster.heartbeat.same_subnet_threshold, design.cluster.heartbeat.cross_subnet_threshold


def test_thresholds_are_brought_into_the_range_of_2008_r2():
    design = with_settings(sound(), "heartbeat", same_subnet_threshold=40, cross_subnet_threshold=40)

    assert thresholds(fixed(design, "QU13")) == (10, 20)


def test_only_the_lowered_threshold_returns_to_its_default():
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2019))
    design = with_settings(design, "heartbeat", same_subnet_threshold=10, cross_subnet_threshold=40)

    assert thresholds(fixed(design, "QU16")) == (20, 40)


def test_a_tie_left_to_chance_goes_to_the_primary_site():
    assert fixed(build(Blueprint(2, 2, era=Era.W2012R2)), "QU18").cluster.quorum.preferred_site == "site-p"


def test_no_fix_moves_the_witness_to_the_third_site_where_it_is_lost_with_nodes():
    design = changed(changed(sound(), "nodes", "p2", site="site-w"), "nodes", "s2", site="site-w")

    assert fix_for(project_of(design), design.id, "QU02", ("witness", "site-w")) is None


def test_in_a_cluster_that_exists_a_lost_vote_returns_and_the_witness_goes_to_the_cloud():
    today = with_today(STORAGE_REPLICA).today
    share = today.witness.evolve(kind=WitnessKind.FILE_SHARE, site="site-p", hosted_by=today.vms_on("p1")[0].id)
    today = with_settings(today.evolve(witness=share), "quorum", mode=QuorumMode.NODE_AND_FILE_SHARE)
    today = changed(today, "nodes", "s2", votes=0)

    cured = fixed(fixed(today, "QU02"), "QU04")

    assert [node.votes for node in cured.nodes] == [1, 1, 1, 1]
    assert (cured.witness.kind, cured.witness.site, cured.witness.hosted_by) == (WitnessKind.CLOUD, None, None)
    assert len(cured.sites) == 2
