"""A length that is typed on a link while the sites' distance is only assumed."""

import pytest

from designer.editing.commands.properties import SetProperty
from designer.editing.revision.revise import revise
from designer.planning.sizing.distance import stated_distance_km, with_site_distance
from tests.support.estates import three_architectures


def at(distance_km):
    project = three_architectures(vms=4)
    return project.evolve(designs=tuple(with_site_distance(design, distance_km) for design in project.designs))


def typing(kilometres):
    return SetProperty("stretched", "link-lan", "distance_km", kilometres)


@pytest.mark.every_case
def test_it_states_the_distance_of_all_variants_also_when_typed_digit_by_digit():
    first = revise(at(20), typing(7))
    project = revise(first.project, typing(70), continued=first).project

    assert [stated_distance_km(project.design(name)) for name in ("stretched", "replica")] == [70, 70]
    assert {link.distance_km for link in project.design("stretched").routes} == {70}


def test_a_stated_distance_stays():
    design = revise(at(30), typing(70)).project.design("stretched")
    assert (stated_distance_km(design), design.find("link-lan").distance_km) == (30, 70)
