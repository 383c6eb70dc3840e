"""A clustered VM without a LUN: its disks are in its node, so it runs there or nowhere."""

import pytest

from designer.model.design import Design
from designer.model.era import Era
from tests.support.designs import changed
from tests.support.scripts import design, fails, moves, ran, repairs, running_on, with_share
from tests.unit.engine.test_agreement import same_end


def own_disks(of: Design) -> Design:
    """The design in which VM-01 has no LUN."""
    return changed(of, "vms", "vm-01", luns=())


def test_it_starts_on_its_node_once_that_is_repaired():
    of = own_disks(design())

    assert running_on(ran(of, None, fails("node:p1"))) == {"vm-02": "p2"}
    assert running_on(ran(of, None, fails("node:p1"), repairs("node:p1", 600))) == {"vm-01": "p1", "vm-02": "p2"}


def test_it_starts_again_after_an_outage_of_the_whole_cluster():
    every = "node:p1+node:p2+node:s1"
    timeline = ran(own_disks(design()), None, fails(every), repairs(every, 600))

    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p2"}


@pytest.mark.parametrize("to", ["p2", "s1"])
def test_it_is_not_moved_away_from_its_disks(to):
    timeline = ran(own_disks(design()), moves(to=to))

    assert timeline.outcome.value == "cancelled"
    assert running_on(timeline)["vm-01"] == "p1"
    assert "it has no LUN" in str(timeline.steps[-1].text)


@pytest.mark.slow
@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2016])
def test_it_is_judged_as_it_is_played(era):
    same_end(own_disks(with_share(era=era)))
