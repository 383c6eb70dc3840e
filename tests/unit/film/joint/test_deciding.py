"""The failure that is played in all variants must not flatter the recommended one."""

import pytest

from designer.assessment.assess import Assessment
from designer.film.joint.deciding import deciding_event
from designer.planning.generate import generate
from tests.support.designs import changed, changed_all
from tests.support.estates import estate


@pytest.mark.every_case
def test_the_failed_node_runs_vms_in_the_first_variant_too():
    """Either node of 1+1 misses restart on site, and S1 is the worse. But S1 of 2+1 runs no VM."""
    standby = generate(estate("active-active", (2, 1), 12, no_votes=("p2",)))
    small = changed_all(generate(estate("active-active", (1, 1), 12)), "vms", node="s1")
    small = changed(small, "vms", "vm-01", node="p1")
    assert not standby.vms_on("s1")

    assert deciding_event([Assessment(standby), Assessment(small)]).target == "node:p1"
