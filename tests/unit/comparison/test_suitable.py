"""A suitable variant comes before a cheap one."""

import pytest

from designer.assessment.assess import Assessment
from designer.comparison.recommend import recommendation_of
from designer.model.era import Era
from designer.planning.storage_choice import excluded_storage
from designer.requirements.table import ACCEPTED_STORAGE
from tests.support.designs import changed_all, with_settings
from tests.support.storage_findings import on


def variant(product, accepted="any", era=Era.W2025):
    design = ACCEPTED_STORAGE.write(changed_all(on(product), "nodes", os=era), {"": accepted})
    return Assessment(design.evolve(id=product, label=product))


@pytest.mark.parametrize(
    ("facts", "winner", "reason"),
    [
        ({"accepted": "arrays"}, "storage-replica", "The requirements exclude the storage of s2d-stretch."),
        ({"accepted": "s2d"}, "s2d-stretch", "The requirements exclude the storage of storage-replica."),
        ({"era": Era.W2022}, "storage-replica", "The Windows version rules out s2d-stretch."),
    ],
)
def test_unsuitable_storage_is_ruled_out_and_is_no_step(facts, winner, reason):
    advice = recommendation_of([variant("s2d-stretch", **facts), variant("storage-replica", **facts)])

    assert (advice.design, advice.steps) == (winner, ())
    assert str(advice.deciding).startswith(reason)


def test_excluded_storage_is_named_even_without_an_alternative():
    advice = recommendation_of([variant("s2d-stretch", "arrays")])

    assert "exclude the storage of s2d-stretch" in str(advice.deciding)


@pytest.mark.parametrize("accepted", ["arrays", "s2d"])
def test_the_own_disks_of_single_hosts_are_always_accepted(accepted):
    assert excluded_storage(ACCEPTED_STORAGE.write(on("hyper-v-replica", (1, 1)), {"": accepted})) is None
