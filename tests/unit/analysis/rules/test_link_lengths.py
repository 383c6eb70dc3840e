"""A link between the sites is as long as they are apart, and takes the workload's growth."""

import pytest

from designer.analysis.figures.replication_link import link_loads
from designer.analysis.finding import Severity
from designer.analysis.rules.links import RULES
from designer.editing.fixes import fix_for
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from designer.planning.sizing.distance import with_site_distance, with_stated_distance
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.write_loads import growing, writing

(ST51,) = (rule for rule in RULES if rule.id == "ST51")


def redrawn(sites_km, link_km, rtt_us):
    design = with_site_distance(built(Blueprint(2, 1, vms=2)), sites_km or None)
    return changed_all(design, "replication_links", distance_km=link_km, rtt_us=rtt_us)


@pytest.mark.parametrize(
    ("design", "severities"),
    [
        (lambda: redrawn(1200, 0, 1000), [Severity.ERROR]),
        (lambda: with_stated_distance(redrawn(1200, 0, 1000), None), [Severity.ERROR]),
        (lambda: redrawn(1200, 10, 1000), [Severity.ERROR]),
        (lambda: redrawn(20, 0, 1000), [Severity.WARNING]),
        (lambda: redrawn(60, 50, 599), [Severity.WARNING]),
        (lambda: redrawn(60, 50, 600), []),
        (lambda: with_stated_distance(redrawn(60, 50, 500), None), []),
        (lambda: redrawn(0, 0, 1000), []),
    ],
)
def test_a_link_that_is_too_short_is_an_error_where_it_hides_one(design, severities):
    """Light takes 0.01 ms for each km and back: 12 ms for 1,200 km, where a write may take 10."""
    assert [finding.severity for finding in ST51.findings(design())] == severities


def test_the_fix_gives_the_link_the_distance_of_its_sites():
    project = Project(designs=(redrawn(1200, 0, 1000),))

    fix = fix_for(project, "two-plus-one", "ST51", ["link-replication"])

    (link,) = fix.apply(project).designs[0].replication_links
    assert (link.distance_km, link.rtt_us) == (1200, 12_100)


@pytest.mark.parametrize(("growth", "factor"), [(None, 1), (0, 1), (20, 1.2)])
def test_a_link_is_sized_for_the_growth_of_the_workload(growth, factor):
    design = writing(built(Blueprint(2, 1, vms=2)), 10)

    (load,) = link_loads(growing(design, growth))

    assert load.required_mbit == pytest.approx(20 * 8.388608 * factor * 1.2 / 0.8)
