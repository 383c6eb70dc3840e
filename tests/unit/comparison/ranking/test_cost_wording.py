"""A difference in cost names its cause, and a sum is stated, only where that is the whole truth."""

import pytest

from designer.assessment.assess import assess
from designer.comparison.ranking.cost_wording import explained_difference
from designer.costs.parts import WITNESS_LINK
from designer.model.project import Project
from designer.planning.blueprint import WitnessPlace
from designer.report.sections.hld.purchase import purchase_section
from tests.support.client_facts import plain
from tests.support.estates import estate
from tests.support.prices import enter

pytestmark = pytest.mark.every_case


def test_links_to_a_witness_are_not_named_as_circuits():
    places = WitnessPlace.THIRD, WitnessPlace.PRIMARY
    designs = (estate("storage-replica", (2, 2), 12, witness=place).evolve(id=place.value) for place in places)
    project = enter(Project(designs=tuple(designs)), WITNESS_LINK, 10_000)
    with_links, without = (assess(design, project) for design in project.designs)

    assert plain(explained_difference(with_links, without)).endswith("more by our estimate")


def test_the_bill_does_not_open_with_the_sum_of_a_few_prices():
    project = enter(Project(designs=(estate("storage-replica", (2, 2), 12),)), WITNESS_LINK, 10_000)

    assert "20,000" not in plain(purchase_section(assess(project.designs[0], project)).blocks[0].text)
