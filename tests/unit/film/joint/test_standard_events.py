"""A standard scenario in all variants."""

from designer.base.errors import UnknownElement
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_standard
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.networked import networked
from tests.support.refusals import refused_with


def test_a_variant_with_one_route_plays_the_cut_of_the_lan_beside_one_with_two():
    two_routes, one_route = networked().evolve(id="two-routes"), built(Blueprint(2, 1, vms=1))
    assert (len(two_routes.network_links), len(one_route.network_links)) == (2, 1)
    designs = (two_routes, one_route)

    first, second = joint_courses(designs, joint_standard(designs, "lan-cut")).courses

    assert first.counts
    assert second.counts
    assert first.cause is None
    assert one_route.network_links[0].name in str(second.cause)


def test_a_scenario_that_applies_to_no_variant_is_refused():
    with refused_with("scenario-not-applicable", UnknownElement):
        joint_standard((built(Blueprint(2, 1, vms=1)),), "witness-loss")
