"""A growth that was typed for a replication link becomes that of the workload."""

import pytest

from designer.persistence.migrations.v010_to_v011 import upgrade


def stored(workload_growth, *link_growths):
    return {
        "cluster": {"requirements": {"workload_growth_percent": workload_growth}},
        "replication_links": [{"growth_percent": percent} for percent in link_growths],
    }


@pytest.mark.parametrize(
    ("designs", "growths"),
    [
        ([stored(None, 50)], [50]),
        ([stored(None, 0)], [0]),
        ([stored(None, 30)], [None]),
        ([stored(20, 50)], [20]),
        ([stored(None, 10, 30, 15)], [15]),
        ([stored(None, 50), stored(None, 30), stored(None), stored(None, 40)], [50, 50, 50, 40]),
    ],
)
def test_a_typed_link_growth_is_stated_where_the_workload_had_none(designs, growths):
    upgraded = upgrade({"designs": designs})["designs"]

    assert [design["cluster"]["requirements"]["workload_growth_percent"] for design in upgraded] == growths
