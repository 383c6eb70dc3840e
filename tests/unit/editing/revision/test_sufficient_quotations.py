"""A quotation for an array or a repository lasts while the need is a little below it."""

import pytest

from designer.costs.price_changes import PriceChange
from designer.editing.commands.prices import SetPrices
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.revise import revise
from designer.model.backup import BackupPolicy
from designer.model.prices import Price
from designer.model.project import Project
from tests.support.estates import estate
from tests.support.prices import enter, row

QUOTED = Price(once=90_000, yearly=9_000)


def growing(project, percent):
    return revise(project, SetFact(project.designs[0].id, "growth", percent)).project


@pytest.fixture(params=["array", "repository"])
def product(request):
    return request.param


@pytest.fixture
def quoted(product):
    design = estate("active-active", (2, 2), 200)
    project = revise(Project(designs=(design,)), SetFact(design.id, "backup", BackupPolicy(retention_days=60))).project
    return enter(growing(project, 20), product, QUOTED.once, QUOTED.yearly)


def test_a_slightly_smaller_need_keeps_the_price_also_on_the_way_back(quoted, product):
    smaller = growing(quoted, 17)
    between = growing(smaller, 19)

    assert row(smaller, product).kind != row(quoted, product).kind
    assert row(smaller, product).price == row(between, product).price == QUOTED


@pytest.mark.parametrize("percent", [0, 30])
def test_a_much_smaller_or_a_larger_need_is_estimated(quoted, product, percent):
    assert not row(growing(quoted, percent), product).price.is_entered


def test_small_steps_do_not_add_up(quoted, product):
    project = growing(growing(growing(quoted, 13), 6), 0)

    assert not row(project, product).price.is_entered


def test_a_kept_price_can_be_deleted(quoted, product):
    smaller = growing(quoted, 17)

    cleared = revise(smaller, SetPrices((PriceChange(row(smaller, product).kind, Price()),))).project

    assert not row(cleared, product).price.is_entered
