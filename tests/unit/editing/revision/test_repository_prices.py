"""A price that is typed for a listed repository lasts as long as that model serves it."""

import pytest

from designer.costs.lost_prices import lost_prices
from designer.costs.parts import backup_parts
from designer.costs.price_changes import PriceChange
from designer.costs.price_rows import unused_price_rows
from designer.costs.pricing import Pricing
from designer.editing.commands.prices import SetPrices
from designer.editing.requirements.commands import SetFact
from designer.editing.revision.revise import revise
from designer.model.backup import BackupPolicy
from designer.model.prices import Price
from designer.model.product_size import ProductKind
from designer.model.project import Project
from tests.support.estates import estate
from tests.support.price_lists import product, with_list

QUOTED, SMALL, LARGE = 9000, 12_000, 30_000


def stating(project, fact, value):
    return revise(project, SetFact(project.designs[0].id, fact, value))


def grown(project, *percentages):
    for percent in percentages:
        project = stating(project, "growth", percent).project
    return project


def repository(project):
    return next(backup_parts(project.designs[0]))


def purchase(project, at=0):
    design = project.designs[at]
    return Pricing(design, project.prices).cost_of(next(backup_parts(design))).price.once


@pytest.fixture(scope="module")
def quoted():
    """The list has one model of twice the need without growth, and one of eight times that need."""
    project = grown(Project(designs=(estate("active-active", (2, 2), 40),)), 0)
    project = stating(project, "backup", BackupPolicy(retention_days=60)).project
    need_gib = 1024 * int(repository(project).kind.split("/")[1])
    project = with_list(
        project,
        product(ProductKind.REPOSITORY, SMALL, 0, capacity_gib=2 * need_gib),
        product(ProductKind.REPOSITORY, LARGE, 0, capacity_gib=8 * need_gib),
    )
    return revise(project, SetPrices((PriceChange(repository(project).kind, Price(once=QUOTED)),))).project


@pytest.mark.every_case
def test_it_stays_when_the_need_grows_within_the_model(quoted):
    project = grown(quoted, 50)

    assert repository(project).kind != repository(quoted).kind
    assert purchase(project) == QUOTED
    assert unused_price_rows(project) == ()
    assert lost_prices(quoted, project, project.designs[0].id) == []


@pytest.mark.every_case
def test_it_lapses_with_the_model_and_returns_with_it(quoted):
    outgrown = grown(quoted, 50, 300)

    assert purchase(outgrown) == LARGE
    assert grown(outgrown, 0).prices == quoted.prices


def test_it_does_not_cover_offline_media_that_were_not_quoted(quoted):
    assert purchase(stating(quoted, "backup", BackupPolicy(retention_days=60, offline_days=7)).project) == SMALL


@pytest.mark.every_case
def test_a_variant_that_does_not_grow_keeps_it_too(quoted):
    (design,) = quoted.designs
    both = quoted.evolve(designs=(design, design.evolve(id="other", label="Other")))

    project = stating(both, "growth", 50).unshared()

    assert [purchase(project, 0), purchase(project, 1)] == [QUOTED, QUOTED]
    assert len(project.prices.items) == 2
