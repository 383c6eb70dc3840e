"""A changed part keeps its price, marked until it is confirmed."""

import pytest

from designer.assessment.assess import assess
from designer.comparison.recommend import recommendation_of
from designer.costs.kind_texts import former_text
from designer.costs.quotations import with_kept_quotations
from designer.editing.commands.prices import ConfirmPrices
from designer.editing.commands.variants import RemoveDesign
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.project_data.part_kinds import server_kind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.structure.volumes import resized
from designer.report.sections.hld.purchase import purchase_section
from designer.report.sections.inventory.materials import bill_list
from designer.requirements.revision import revise
from tests.support.designs import changed_all
from tests.support.prices import enter, row, totals

GIB = 1024


def edited(project, collection, at=0, **changes):
    return with_kept_quotations(project, project.with_design(changed_all(project.designs[at], collection, **changes)))


def four_servers(**fields):
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2022, vms=2))
    size = {"memory_mib": 256 * GIB, "sockets": 2, "cores_per_socket": 12, "edition": Edition.DATACENTER}
    return Project(designs=(changed_all(design, "nodes", **size, **fields),))


def mark(project, kind):
    return str(row(project, kind).to_check or "").replace("\u00a0", " ")


@pytest.mark.parametrize(
    ("kind", "collection", "field", "values", "said"),
    [
        ("server", "nodes", "memory_mib", (256 * GIB, 384 * GIB, 512 * GIB), "256 GiB"),
        ("array", "arrays", "model", ("A/1", "B", "C"), "A/1"),
        ("network-link", "network_links", "distance_km", (30, 31, 32), "30 km"),
        ("replication-link", "replication_links", "rate_mbit", (4000, 8000, 16_000), "4 Gbit/s"),
        ("licence/Windows", "nodes", "os", (Era.W2019, Era.W2022, Era.W2025), "2019"),
    ],
)
def test_a_price_follows_its_part_and_is_confirmed_again_on_the_way_back(kind, collection, field, values, said):
    project = start = enter(edited(four_servers(), collection, **{field: values[0]}), kind, 100.0, 10.0)
    for value in values[1:]:
        project = edited(project, collection, **{field: value})

        assert (totals(project), len(project.prices.items)) == (totals(start), 2)
        assert said in mark(project, kind)
    assert edited(project, collection, **{field: values[0]}) == start


@pytest.mark.parametrize("cost", [100.0, None])
def test_a_price_stored_on_the_element_is_kept_and_marked_even_if_the_edit_clears_it(cost):
    project = edited(four_servers(cost=100.0), "nodes", sockets=4, cost=cost)
    confirmed = ConfirmPrices((row(project, "server").kind,)).apply(project)

    assert "2 × 12 cores" in mark(project, "server")
    for settled in (confirmed, enter(project, "server", 100.0), edited(project, "nodes", sockets=2)):
        assert (totals(settled), mark(settled, "server")) == ([400], "")


def test_an_array_is_marked_while_its_volumes_have_another_size():
    start = enter(four_servers(), "array", 100.0)
    design = start.designs[0]

    grown = with_kept_quotations(
        start, start.with_design(design.evolve(luns=tuple(resized(it, 900) for it in design.luns)))
    )

    assert (totals(grown), mark(grown, "array")) == ([200], "To be checked: the price was for 200 GiB.")
    assert with_kept_quotations(grown, grown.with_design(design)) == start


def test_kinds_that_become_one_in_two_edits_take_the_higher_price():
    project = with_second_variant(four_servers())
    for design, amount in zip(project.designs, (100.0, 200.0), strict=True):
        kind = server_kind(design, design.nodes[0])
        project = project.evolve(prices=project.prices.with_price(kind, Price(once=amount)))

    for at in (0, 1):
        project = edited(project, "nodes", at, memory_mib=1024 * GIB)

    assert totals(project) == [800, 800]


def test_a_licence_in_another_unit_keeps_its_total():
    project = enter(four_servers(), "licence/Windows", 800.0)

    assert totals(edited(project, "nodes", os=Era.W2012R2)) == [4 * 12 * 800]


def with_second_variant(project):
    other = changed_all(project.designs[0], "nodes", memory_mib=512 * GIB).evolve(id="large", label="Large")
    return with_kept_quotations(project, project.evolve(designs=(*project.designs, other)))


def test_a_new_variant_takes_prices_that_go_with_it():
    start = enter(four_servers(), "server", 100.0)
    project = with_second_variant(start)

    assert totals(project) == [400, 400]
    assert revise(project, RemoveDesign("large")).project == start


def test_both_bills_mark_the_price():
    project = edited(enter(four_servers(), "server", 100.0), "nodes", sockets=4)
    (design,) = project.designs

    assert "price to be checked" in str(bill_list(design, project.prices).rows[0][1])
    assert "price to be checked" in str(purchase_section(assess(design, project)).blocks[0].rows[0][0])


@pytest.mark.slow
def test_the_recommendation_names_only_the_prices_that_could_decide():
    project = with_second_variant(enter(enter(four_servers(), "server", 100.0), "array", 50.0))
    project = edited(edited(project, "arrays", model="B"), "arrays", 1, model="B")

    warning = recommendation_of([assess(design, project) for design in project.designs]).price_warning

    assert str(warning) == "The prices of the servers are to be checked, and could change the ranking."


@pytest.mark.parametrize("kind", ["x", "server/a/b/c/d/e/f", "licence/x/y", "network-link//"])
def test_a_misspelled_kind_is_still_described(kind):
    assert "another specification" in str(former_text(kind, "other"))
