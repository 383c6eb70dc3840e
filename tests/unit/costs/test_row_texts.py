"""The short names of the price table's rows, and the origins of their prices."""

import pytest

from designer.costs.price_origins import origin_text
from designer.costs.price_rows import price_rows
from designer.costs.short_names import short_names
from designer.model.prices import NamedCost, Price, PriceList, TypedPrice
from designer.model.project import Project
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.price_lists import server, with_list
from tests.support.shipped import sample_project


def project_of(**fields: object) -> Project:
    """Two servers with 32 cores and 512 GiB."""
    design = built(Blueprint(1, 1, vms=2))
    design = changed_all(design, "nodes", sockets=2, cores_per_socket=16, memory_mib=512 * 1024)
    return Project(designs=(design,), prices=PriceList(**fields))


def names(project: Project) -> list[str]:
    labels = [design.label for design in project.designs]
    return [str(name).replace("\u00a0", " ") for name in short_names(price_rows(project), labels)]


def server_origin(project: Project) -> str:
    return str(origin_text(price_rows(project)[0], project.prices))


def test_a_listed_server_has_the_name_of_its_model():
    listed = with_list(project_of(), server(32, 512, 18_000, name="Model 32L"), follows=False)

    assert names(project_of())[0] == "Server · 32 cores, 512 GiB"
    assert names(listed)[0] == "Model 32L · 32 cores, 512 GiB"


def test_rows_of_one_size_get_what_tells_them_apart():
    shown = names(sample_project("stretch-or-replicate"))

    assert {"Backup repository, 31 TiB", "Backup repository, 31 TiB, with immutable storage"} <= set(shown)
    assert len(set(shown)) == len(shown)


def test_costs_of_one_name_are_numbered():
    assert names(project_of(named_costs=(NamedCost(name="Rack"),) * 2))[-2:] == ["Rack", "Rack (2)"]


@pytest.mark.parametrize(
    ("product", "origin"),
    [
        (server(32, 512, 18_000, 1800, number="S"), "price list · S"),
        (server(32, 512, 18_000, number=""), "price list; per year: estimated"),
        (server(32, 512, 18_000, 1800, number="S", currency="USD"), "price list · S, converted at an assumed rate"),
        (server(32, 512), "estimated"),
        (server(16, 128, 9000, 900), "not listed, estimated"),
    ],
)
def test_the_origin_says_what_the_list_gives(product, origin):
    assert server_origin(with_list(project_of(currency="EUR"), product, follows=False)) == origin


@pytest.mark.parametrize(("is_from_template", "origin"), [(False, "typed"), (True, "from a template")])
def test_a_template_price_is_distinguished_from_a_typed_one(is_from_template, origin):
    kind = price_rows(project_of())[0].kind
    item = TypedPrice(kind=kind, price=Price(once=18_000, yearly=0), is_from_template=is_from_template)

    assert server_origin(project_of(items=(item,))) == origin
