"""RPO = the interval + the time to send its changes, for 10,000 GB of which 5 % change in a day."""

from math import inf

import pytest

from designer.infrastructure.two_clusters.sizing import ReplicaLoad, history_share
from designer.model.replica import ReplicaProduct
from tests.support.unstretched import replicated


@pytest.mark.parametrize(
    ("interval_s", "link_mbit", "rpo_s"),
    [
        (300, 300, 7.9 * 60),
        (3600, 300, 94.7 * 60),
        (86_400, 300, 28.6 * 3600),
        (86_400, 100, 37.9 * 3600),
        (86_400, 50, inf),
        (4 * 3600, 300, 4 * 3600 + (62.5 + 3 * 437.5 / 23) * 8000 / 240),  # the peak hour, and three of the other 23
        (7 * 86_400, 300, 7 * 28.63 * 3600),
    ],
)
def test_the_rpo(interval_s, link_mbit, rpo_s):
    assert ReplicaLoad(10_000, 5, link_mbit, interval_s).rpo_s == pytest.approx(rpo_s, rel=2e-3)


def test_a_week_of_recovery_points_takes_seven_days_changes():
    design = replicated(2, 2)
    settings = design.replica.evolve(product=ReplicaProduct.OTHER, interval_s=86_400, history_h=7 * 24)
    design = design.evolve(cluster=design.cluster.evolve(replica=settings))

    assert 10_000 * (1 + history_share(design, design.vms[0])) == pytest.approx(13_500)
