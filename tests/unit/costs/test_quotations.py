"""A price stays with the specification that it was typed for; a changed part is estimated from it."""

import pytest

from designer.costs.bill import costs
from designer.costs.kind_texts import quoted_details
from designer.costs.lost_prices import lost_prices, quoted_in_other_size
from designer.costs.price_rows import price_rows, unused_price_rows
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.prices import Price
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.structure.volumes import resized
from tests.support.designs import changed, changed_all
from tests.support.prices import enter

GIB = 1024


def edited(project, collection, **changes):
    return project.with_design(changed_all(project.designs[0], collection, **changes))


def four_servers():
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2022, vms=2))
    size = {"memory_mib": 256 * GIB, "sockets": 2, "cores_per_socket": 12, "edition": Edition.DATACENTER}
    return Project(designs=(changed_all(design, "nodes", **size),))


def plain(*texts):
    return " ".join(map(str, texts)).replace("\u00a0", " ")


def bill(project):
    return costs(project.designs[0], project.prices)


@pytest.mark.parametrize(
    ("kind", "collection", "field", "values", "said"),
    [
        ("server", "nodes", "memory_mib", (256 * GIB, 384 * GIB), "256 GiB"),
        ("array", "arrays", "model", ("A/1", "B"), "A/1"),
        ("network-link", "network_links", "distance_km", (30, 31), "30 km"),
        ("replication-link", "replication_links", "rate_mbit", (4000, 8000), "4 Gbit/s"),
        ("licence/Windows", "nodes", "os", (Era.W2019, Era.W2022), "2019"),
    ],
)
def test_a_changed_part_leaves_the_bill_and_has_its_price_again_on_the_way_back(kind, collection, field, values, said):
    start = enter(edited(four_servers(), collection, **{field: values[0]}), kind, 100.0, 10.0)

    project = edited(start, collection, **{field: values[1]})

    (part,) = quoted_in_other_size(project, project.designs[0])
    (unused,) = unused_price_rows(project)
    assert (bill(project), project.prices) == (None, start.prices)
    assert unused.price == Price(once=100.0, yearly=10.0)
    assert said in plain(unused.title)
    assert [lost.part.group for lost in lost_prices(start, project, project.designs[0].id)] == [part.group]
    assert edited(project, collection, **{field: values[0]}) == start


def test_a_part_that_never_had_a_price_loses_none():
    design = changed(four_servers().designs[0], "nodes", "s2", memory_mib=512 * GIB)
    start = enter(Project(designs=(design,)), "server", 100.0)

    project = start.with_design(changed(design, "nodes", "s2", memory_mib=768 * GIB))

    assert not lost_prices(start, project, design.id)


def test_two_capacities_are_two_rows_that_name_them():
    """Two volumes of 1,000 GiB round up to 2 TiB."""
    (design,) = four_servers().designs
    small = design.evolve(luns=tuple(resized(lun, 1000) for lun in design.luns))
    large = small.evolve(id="large", label="Large", luns=tuple(resized(lun, 2000) for lun in small.luns))

    arrays = [found for found in price_rows(Project(designs=(small, large))) if found.kind.startswith("array")]

    assert [(plain(found.title).partition("at least ")[2][:9], found.counts) for found in arrays] == [
        ("2,048 GiB", (2, 0)),
        ("4,096 GiB", (0, 2)),
    ]


@pytest.mark.parametrize("kind", ["x", "server/a/b/c/d/e/f", "licence/x/y", "network-link//"])
def test_a_misspelled_kind_is_still_described(kind):
    assert "another specification" in plain(*quoted_details(kind, kind))
