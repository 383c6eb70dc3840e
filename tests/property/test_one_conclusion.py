"""In the high-level design, the slides and Compare, each quantity has one value and each subject one status.

``tests/support/one_conclusion.py`` has the checks. If a new sentence fails, let it quote the row. Only a figure of
another quantity belongs in that file's lists.
"""

import pytest

from designer.model.storage.catalogue import CHOICES
from tests.support.client_sentences import unlisted
from tests.support.mixed_projects import FURTHER_PRODUCTS, SEEDS, first_product, mixed_project
from tests.support.one_conclusion import disagreements
from tests.support.printed_texts import printed_for


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize("seed", SEEDS)
def test_the_outputs_agree_and_print_only_listed_sentences(seed):
    printed = printed_for(mixed_project(seed))

    assert disagreements(printed) == []
    assert unlisted(printed.messages) == []


@pytest.mark.slow
@pytest.mark.every_case
@pytest.mark.parametrize(("seed", "products"), list(enumerate(FURTHER_PRODUCTS)))
def test_the_same_holds_for_the_products_that_no_seed_chooses(seed, products):
    printed = printed_for(mixed_project(seed, products))

    assert disagreements(printed) == []
    assert unlisted(printed.messages) == []


def test_the_projects_of_every_change_have_each_product_that_a_design_can_be_given():
    seeds = [seed.values[0] for seed in SEEDS if not seed.marks]
    covered = {first_product(seed) for seed in seeds}.union(*FURTHER_PRODUCTS)

    assert covered == {product.id for product in CHOICES}
