"""A typed price stands in the bill once, in its own row."""

import pytest

from designer.assets.translations import translator
from designer.costs.price_changes import PriceChange
from designer.costs.price_rows import price_rows
from designer.editing.commands.prices import SetPrices
from designer.model.prices import Price
from designer.model.project import Project
from designer.report.sections.inventory.materials import bill_list
from tests.support import pool_designs, replica, unstretched

DESIGNS = {
    "single host on standby": lambda: unstretched.replicated(2, 1, vms=2),
    "active-active": lambda: replica.replicated(2, 2, vms=2, product="activecluster"),
    "campus": lambda: pool_designs.campus(2),
}
PURCHASE_COLUMN = 7


def purchases(project):
    """The purchase of each row, and then the total."""
    rows = bill_list(project.designs[0], project.prices).rows
    texts = (translator("en").render(row[PURCHASE_COLUMN].text) for row in rows)
    return [int("".join(filter(str.isdigit, text))) for text in texts]


@pytest.mark.parametrize("name", DESIGNS)
def test_the_rows_add_up_to_the_total_whichever_part_is_priced(name):
    project = Project(designs=(DESIGNS[name](),))
    for row in price_rows(project):
        priced = SetPrices((PriceChange(row.kind, Price(once=1000)),)).apply(project)

        *rows, total = purchases(priced)

        assert total % 1000 == 0 < total, row.kind
        assert sum(rows) == total, row.kind
