"""Quick fixes for heartbeat thresholds, the tie-break and a witness beside nodes."""

from designer.editing.fixes import fix_for
from designer.model.design import Design
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.builders import project_of
from tests.support.designs import changed, sound, with_settings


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
