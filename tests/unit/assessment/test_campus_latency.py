"""Microsoft's limit of 1 ms (S87) is for the links between the racks, and not for the way to the witness."""

import pytest

from designer.assessment.assess import assess
from designer.model.link import NetworkLink
from designer.model.project import Project
from tests.support.pool_designs import campus


def meets_limit(design):
    return assess(design, Project(designs=(design,))).target("latency-limit").is_met


@pytest.mark.every_case
def test_a_slow_link_between_the_racks_misses_the_limit():
    assert meets_limit(campus(link={"rtt_us": 1100})) is False


@pytest.mark.every_case
def test_a_slow_link_to_the_third_site_does_not():
    design = campus()
    to_witness = NetworkLink(id="link-w", name="To the witness", a="site-p", b="site-w", rate_mbit=100, rtt_us=5000)

    assert meets_limit(design.evolve(network_links=(*design.network_links, to_witness))) is True
