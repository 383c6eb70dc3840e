"""A link's latency follows its distance: 10 µs for each km and 100 µs for the equipment."""

import pytest

from designer.editing.commands.connections import Connect
from designer.editing.commands.distance import SetDistance
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.model.link import NetworkLink
from designer.model.project import Project
from designer.planning.advice import advised
from designer.planning.blueprint import LAN, REPLICATION, Blueprint, WitnessPlace, build
from designer.planning.extent import inter_site_links
from tests.support.edits import revised

D = "two-plus-one"


def _figures(design):
    return {link.id: (link.distance_km, link.rtt_us) for link in inter_site_links(design)}


def _at(distance_km):
    return build(advised(Blueprint(2, 1, distance_km=distance_km)))


@pytest.mark.parametrize(
    ("old_km", "new_km", "new_us"), [(20, 300, 3_100), (300, 20, 300), (0, 60, 700), (20, 0, 100), (20, None, 1000)]
)
def test_an_automatic_latency_follows_the_distance(old_km: int, new_km: int | None, new_us: int) -> None:
    after = revised(_at(old_km), SetDistance(D, new_km))

    assert set(_figures(after).values()) == {(new_km or 0, new_us)}


@pytest.mark.parametrize("order", [1, -1])
def test_a_set_latency_and_a_longer_route_stay_in_either_order(order: int) -> None:
    edits = (SetProperty(D, REPLICATION, "rtt_us", 2_000), SetProperty(D, LAN, "distance_km", 90), SetDistance(D, 60))

    assert _figures(revised(_at(20), *edits[::order])) == {REPLICATION: (60, 2_000), LAN: (90, 1_000)}


def test_while_no_distance_is_stated_a_typed_link_stands_for_it() -> None:
    edits = (SetProperty(D, LAN, "distance_km", 90), SetProperty(D, LAN, "distance_km", 40))

    assert set(_figures(revised(_at(0), *edits)).values()) == {(40, 500)}


def test_links_that_are_drawn_again_get_the_figures_that_they_had() -> None:
    design = _at(1200)
    redrawn = (RemoveElements(D, (REPLICATION, LAN)), Connect(D, "array-p", "array-s"), Connect(D, "site-p", "site-s"))

    after = revised(design, *redrawn)

    assert set(_figures(after).values()) == {(1200, 12_100)}
    assert [link.rate_mbit for link in inter_site_links(after)] == [link.rate_mbit for link in inter_site_links(design)]


def test_the_distance_between_the_sites_leaves_a_link_to_the_third_site_alone() -> None:
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, vms=2))
    far = NetworkLink(id="link-far", name="Far", a="site-p", b=design.witness.site, distance_km=5)
    design = design.evolve(network_links=(*design.network_links, far))

    after = SetDistance(design.id, 300).apply(Project(designs=(design,))).design(design.id)

    *between, last = (*after.replication_links, *after.network_links)
    assert ({link.distance_km for link in between}, last) == ({300}, far)
