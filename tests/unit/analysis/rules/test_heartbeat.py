"""Heartbeat defaults and ranges by Windows version, against Microsoft's tables (S47, S74)."""

import pytest

from designer.analysis.version_change import in_era
from designer.model.defaults.heartbeat import is_published_default
from designer.model.design import Design
from designer.model.era import Era
from designer.model.reference.limits import Standing
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.runbook.cmdlets import set_heartbeat
from designer.runbook.dialect import dialect_of
from tests.support.designs import changed, with_settings
from tests.support.findings import found

DEFAULTS = {
    Era.W2008R2: (5, 5),
    Era.W2008R2SP1: (5, 5),
    Era.W2012: (5, 5),
    Era.W2012R2: (10, 20),
    Era.W2016: (10, 20),
    Era.W2019: (20, 20),
    Era.W2022: (20, 20),
    Era.W2025: (20, 20),
}


def cluster(era: Era, **heartbeat: int) -> Design:
    return with_settings(build(Blueprint(2, 2, WitnessPlace.THIRD, vms=1, era=era)), "heartbeat", **heartbeat)


def thresholds(design: Design) -> tuple[int, int]:
    return design.cluster.heartbeat.same_subnet_threshold, design.cluster.heartbeat.cross_subnet_threshold


@pytest.mark.parametrize("era", Era)
def test_a_new_design_and_its_runbook_have_the_defaults_of_the_version(era):
    design = cluster(era)

    assert thresholds(design) == DEFAULTS[era]
    assert f"SameSubnetThreshold = {DEFAULTS[era][0]}\n" in set_heartbeat(design, dialect_of(design)).text
    assert not found(design, "QU13") + found(design, "QU16")


@pytest.mark.parametrize("old", Era)
def test_a_change_of_version_replaces_the_defaults(old):
    design = cluster(old)

    assert {era: thresholds(in_era(design, era)[0]) for era in Era} == DEFAULTS


def test_a_change_of_version_keeps_a_typed_threshold():
    assert thresholds(in_era(cluster(Era.W2016, same_subnet_threshold=15), Era.W2019)[0]) == (15, 20)


@pytest.mark.parametrize(
    ("era", "same", "cross", "outside"),
    [
        (Era.W2008R2, 10, 20, 0),
        (Era.W2008R2, 11, 20, 1),
        (Era.W2008R2SP1, 10, 21, 1),
        (Era.W2008R2SP1, 40, 40, 2),
        (Era.W2012, 120, 120, 0),
        (Era.W2025, 121, 120, 1),
    ],
)
def test_thresholds_are_checked_against_the_range_of_the_version(era, same, cross, outside):
    assert len(found(cluster(era, same_subnet_threshold=same, cross_subnet_threshold=cross), "QU13")) == outside


def test_the_oldest_node_sets_the_range():
    design = changed(cluster(Era.W2012, same_subnet_threshold=11), "nodes", "s2", os=Era.W2008R2)

    assert "3 to 10" in str(found(design, "QU13")[0].message)


@pytest.mark.parametrize(("era", "standing"), [(Era.W2019, Standing.PUBLISHED), (Era.W2022, Standing.TO_VERIFY)])
def test_a_threshold_below_the_default_is_reported_with_both_times(era, standing):
    (finding,) = found(cluster(era, same_subnet_threshold=10), "QU16")

    assert "after 10\u00a0s instead of 20\u00a0s" in str(finding.message)
    assert finding.standing is standing


@pytest.mark.parametrize(
    ("design", "is_published"),
    [
        (cluster(Era.W2008R2), True),
        (cluster(Era.W2019), True),
        (cluster(Era.W2019, same_subnet_threshold=10), False),
        (cluster(Era.W2019, same_subnet_delay_ms=500), False),
        (cluster(Era.W2022), False),
    ],
)
def test_only_an_unchanged_default_up_to_2019_is_a_published_figure(design, is_published):
    assert is_published_default(design, "same_subnet_threshold") is is_published


def test_a_longer_delay_makes_up_for_a_lower_threshold():
    assert not found(cluster(Era.W2019, same_subnet_threshold=10, same_subnet_delay_ms=2000), "QU16")


@pytest.mark.parametrize(("era", "count"), [(Era.W2012R2, 0), (Era.W2016, 1)])
def test_the_cross_site_threshold_counts_from_2016(era, count):
    assert len(found(cluster(era, cross_site_threshold=5), "QU16")) == count
