"""A link's latency follows its distance: 10 µs for each km and 100 µs for the equipment."""

import pytest

from designer.editing.commands.distance import SetDistance
from designer.editing.commands.properties import SetProperty
from designer.model.link import NetworkLink
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed, sound


@pytest.mark.parametrize(
    ("old_km", "old_us", "new_km", "new_us"),
    [
        pytest.param(20, 300, 300, 3_100, id="derived, longer"),
        pytest.param(300, 3_100, 20, 300, id="derived, shorter"),
        pytest.param(60, 600, 20, 300, id="the fibre alone, shorter"),
        pytest.param(20, 2_000, 200, 2_000, id="entered and still possible"),
        pytest.param(20, 2_000, 201, 2_110, id="entered and now impossible"),
        pytest.param(0, 1_000, 60, 700, id="the default of an unknown distance"),
        pytest.param(20, 300, 0, 300, id="distance no longer known"),
    ],
)
def test_the_latency_follows_the_distance(old_km: int, old_us: int, new_km: int, new_us: int) -> None:
    design = changed(sound(), "replication_links", "link-replication", distance_km=old_km, rtt_us=old_us)

    after = SetProperty(design.id, "link-replication", "distance_km", new_km).apply(Project(designs=(design,)))

    assert after.design(design.id).find("link-replication").rtt_us == new_us


def test_the_distance_between_the_sites_leaves_a_link_to_the_third_site_alone() -> None:
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=2))
    far = NetworkLink(id="link-far", name="Far", a="site-p", b=design.witness.site, distance_km=5)
    design = design.evolve(network_links=(*design.network_links, far))

    after = SetDistance(design.id, 300).apply(Project(designs=(design,))).design(design.id)

    *between, last = (*after.replication_links, *after.network_links)
    assert ({link.distance_km for link in between}, last) == ({300}, far)
