"""Variants with different storage products, side by side."""

import re

import pytest

from designer.comparison.compare import compare
from designer.model.project import Project
from tests.support.storage_findings import on

SRDF_WORDS = re.compile(r"SRDF|\bR[12]\b|swap|Cluster Enabler")
PRODUCTS = ("storage-replica", "activecluster", "s2d-campus")


@pytest.fixture(scope="module")
def compared():
    designs = tuple(on(product).evolve(id=product, label=product) for product in PRODUCTS)
    return compare(Project(title="Products", designs=designs))


@pytest.mark.slow
def test_only_storage_replica_needs_a_storage_failover_after_a_site_failure(compared):
    site = next(criterion for criterion in compared.criteria if str(criterion.title).startswith("Site failure"))

    assert [cell.value for cell in site.cells] == ["T", "L", "L"]


@pytest.mark.slow
def test_every_figure_is_explained_without_srdf_words(compared):
    cells = [cell for criterion in compared.criteria if not criterion.id.endswith("cost") for cell in criterion.cells]

    assert None not in [cell.value for cell in cells]
    assert [str(cell.reason) for cell in cells if SRDF_WORDS.search(str(cell.reason))] == []
