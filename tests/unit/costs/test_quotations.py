"""A price stays with the specification that it was typed for; a changed part is estimated from it."""

import pytest

from designer.assessment.assess import assess
from designer.costs.bill import costs
from designer.costs.kind_texts import former_text
from designer.costs.lost_prices import lost_prices, quoted_in_other_size
from designer.costs.older_prices.converting import with_kept_quotations
from designer.costs.price_rows import price_rows, unused_price_rows
from designer.editing.commands.prices import ConfirmPrices
from designer.editing.commands.properties import SetProperty
from designer.editing.revision.revise import revise
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.prices import Price, PriceList, TypedPrice
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.structure.volumes import resized
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.inventory.materials import bill_list
from tests.support.designs import changed, changed_all
from tests.support.old_files import migrated
from tests.support.prices import enter, row, totals

GIB = 1024


def edited(project, collection, **changes):
    return with_kept_quotations(project, project.with_design(changed_all(project.designs[0], collection, **changes)))


def four_servers(**fields):
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2022, vms=2))
    size = {"memory_mib": 256 * GIB, "sockets": 2, "cores_per_socket": 12, "edition": Edition.DATACENTER}
    return Project(designs=(changed_all(design, "nodes", **size, **fields),))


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


def test_a_price_stored_on_the_element_is_listed_under_the_size_that_it_was_for():
    project = edited(four_servers(cost=100.0), "nodes", sockets=4)

    assert bill(project) is None
    assert [unused.price for unused in unused_price_rows(project)] == [Price(once=100.0)]
    assert totals(edited(project, "nodes", sockets=2)) == [400]


def with_array_of_any_capacity():
    """Two volumes of 1,000 GiB round up to 2 TiB."""
    design = four_servers().designs[0]
    design = design.evolve(luns=tuple(resized(lun, 1000) for lun in design.luns))
    kind = row(Project(designs=(design,)), "array").kind.removesuffix("2048")
    return Project(designs=(design,), prices=PriceList().with_price(kind, Price(once=100.0)))


def test_an_older_files_price_for_an_array_of_any_capacity_stays_with_the_present_one():
    start = migrated(with_array_of_any_capacity())
    design = start.designs[0]

    grown = revise(start, SetProperty(design.id, design.luns[0].id, "r1.size_gib", 3000)).project

    assert totals(start) == [200]
    assert not row(grown, "array").price.is_entered
    assert [item.kind.rpartition("/")[2] for item in grown.prices.items] == ["2048"]


def test_two_capacities_are_two_rows_that_name_them():
    small = with_array_of_any_capacity().designs[0]
    large = small.evolve(id="large", label="Large", luns=tuple(resized(lun, 2000) for lun in small.luns))

    arrays = [found for found in price_rows(Project(designs=(small, large))) if found.kind.startswith("array")]

    assert [(plain(found.title).partition("at least ")[2][:9], found.counts) for found in arrays] == [
        ("2,048 GiB", (2, 0)),
        ("4,096 GiB", (0, 2)),
    ]


def with_marked_servers():
    """As older files have it: the servers had one CPU when their price was typed."""
    project = four_servers()
    kind = row(project, "server").kind
    marked = TypedPrice(kind=kind, price=Price(once=100.0), carried_from=kind.replace("2x12", "1x12"))
    return project.evolve(prices=PriceList(items=(marked,)))


def test_a_stored_mark_stays_until_it_is_confirmed():
    project = edited(with_marked_servers(), "arrays", model="B")
    confirmed = ConfirmPrices((row(project, "server").kind,)).apply(project)

    assert plain(row(project, "server").to_check) == "To be checked: the price was for 1 × 12 cores."
    assert totals(project) == totals(confirmed) == [400]
    assert row(confirmed, "server").to_check is None


def test_both_bills_print_a_stored_mark():
    project = with_marked_servers()
    (design,) = project.designs

    assert "price to be checked" in str(bill_list(design, project.prices).rows[0][1])
    assert "price to be checked" in str(purchase_section(assess(design, project)).blocks[1].rows[1][0])


@pytest.mark.parametrize("kind", ["x", "server/a/b/c/d/e/f", "licence/x/y", "network-link//"])
def test_a_misspelled_kind_is_still_described(kind):
    assert "another specification" in str(former_text(kind, kind))
