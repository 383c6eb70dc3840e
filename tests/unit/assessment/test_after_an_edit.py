"""An assessment that is carried through an edit has the conclusions of a new one."""

import inspect

import pytest

from designer.assessment.assess import Assessment
from designer.base.lazy import cached_property
from designer.base.memoize import passing_owners
from designer.model.prices import NO_PRICES, NamedCost, Price
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import with_settings
from tests.support.other_names import with_other_names
from tests.support.shipped import sample_project


def conclusions_of(variant):
    properties = inspect.getmembers(Assessment, lambda member: isinstance(member, property | cached_property))
    return {name: getattr(variant, name) for name, _ in properties}


@pytest.mark.every_case
def test_no_conclusion_goes_stale_when_the_prices_change():
    design = built(Blueprint(1, 1, vms=1))
    variant = Assessment(design)
    before = conclusions_of(variant)
    priced = with_settings(design, "costs", named_costs=(NamedCost(name="Rack", price=Price(once=900)),))
    prices = NO_PRICES.evolve(currency="CZK", years=9)

    carried = variant.carried_over(priced, prices)

    assert carried.singles is variant.singles
    assert carried.total != before["total"]
    assert conclusions_of(carried) == conclusions_of(Assessment(priced, prices=prices))


@pytest.mark.slow
@pytest.mark.parametrize("sample", ["storage-replica", "s2d-campus", "stretch-or-replicate"])
def test_no_conclusion_keeps_an_old_name(sample):
    design = sample_project(sample).designs[-1]
    variant, renamed = Assessment(design), with_other_names(design)
    conclusions_of(variant)

    carried = variant.carried_over(renamed, NO_PRICES)

    assert "singles" in vars(carried)
    with passing_owners():
        assert conclusions_of(carried) == conclusions_of(Assessment(renamed))
