"""The prices of older files become typed prices and named costs, and each bill keeps its sums."""

import json

import pytest

from designer.assessment.assess import assess
from designer.base.errors import ProjectUnreadable
from designer.costs.bill import costs
from designer.costs.parts import array_parts, parts_of
from designer.costs.price_rows import unused_price_rows
from designer.model.era import Era
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.model.storage.catalogue import HYPER_V_REPLICA
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import usual_choice
from designer.report.subject import find_subject
from designer.report.versions.change_lines import change_lines
from designer.report.versions.issuing import issue_command
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, with_settings
from tests.support.old_files import growth_sentence, with_sentences
from tests.support.price_lists import list_of, server
from tests.support.prices import row
from tests.support.switched import switched

FREE = Price(once=0, yearly=0)


def variant(nodes):
    """Servers of 2 × 12 cores, which need 12 core packs each."""
    design = built(Blueprint(nodes, nodes, WitnessPlace.THIRD, era=Era.W2022, vms=2))
    return changed_all(design, "nodes", sockets=2, cores_per_socket=12).evolve(id=f"with-{2 * nodes}")


def project_of(*designs, unpriced=(), **prices):
    """Return a project in which all is free, except the kinds that start with one of the ``unpriced`` words."""
    typed = PriceList(**prices)
    for design in designs:
        for part in parts_of(design):
            if not part.kind.startswith(unpriced):
                typed = typed.with_price(part.kind, FREE)
    return Project(designs=designs, prices=typed)


def file_of(project, schema=15):
    return json.loads(encode(project)) | {"schema": schema}


def store(design, collection, *amounts, key="cost"):
    for element, amount in zip(design[collection], amounts, strict=True):
        element[key] = amount


def opened(document):
    project = decode(json.dumps(document).encode(), "old.geocluster")
    assert decode(encode(project), "new.geocluster") == project
    return project


def bills(project):
    """Return each variant's purchase, its yearly cost, and whether its bill is complete."""
    figures = [costs(design, project.prices) for design in project.designs]
    return [(figure.purchase, figure.yearly, figure.is_complete) for figure in figures]


def named(costs):
    return [(cost.name, cost.count, cost.price.once) for cost in costs]


def own_costs(project):
    return [named(design.cluster.costs.named_costs) for design in project.designs]


def test_equal_stored_prices_become_one_typed_price_without_estimated_support():
    document = file_of(project_of(variant(1), unpriced=("server",)))
    store(document["designs"][0], "nodes", 9000, 9000)

    project = opened(document)

    assert bills(project) == [(18_000, 0, True)]
    assert row(project, "server").price == Price(once=9000, yearly=0)
    assert own_costs(project) == [[]]


def test_unequal_prices_of_equal_parts_become_the_lowest_and_a_surcharge():
    document = file_of(project_of(variant(1), variant(2), unpriced=("server",)))
    store(document["designs"][0], "nodes", 10_000, 10_000)
    store(document["designs"][1], "nodes", 9000, 9000, 9000, 9500)

    project = opened(document)

    assert bills(project) == [(20_000, 0, True), (36_500, 0, True)]
    assert own_costs(project) == [[("Surcharge for P1 and S1", 2, 1000)], [("Surcharge for S2", 1, 500)]]
    assert project.document.own_words("cs")["Surcharge for S2"] == "Příplatek: S2"


def test_links_keep_their_purchase_and_their_yearly_cost():
    document = file_of(project_of(variant(1), variant(2), unpriced=("replication-link",)))
    store(document["designs"][0], "replication_links", 1000)
    store(document["designs"][0], "replication_links", 12_000, key="cost_per_year")
    store(document["designs"][1], "replication_links", 15_000, key="cost_per_year")

    assert bills(opened(document)) == [(1000, 12_000, True), (0, 15_000, True)]


def test_a_link_that_runs_over_others_keeps_its_price():
    document = file_of(project_of(switched("storage-replica")))
    store(document["designs"][0], "replication_links", 700)

    assert bills(opened(document)) == [(700, 0, True)]


def test_a_stored_price_takes_nothing_from_the_price_list_and_another_variant_keeps_its_row():
    designs = [changed_all(variant(nodes), "nodes", memory_mib=512 * 1024) for nodes in (1, 2)]
    document = file_of(project_of(*designs, unpriced=("server",), product_list=list_of(server(24, 512, 18_000, 1800))))
    store(document["designs"][0], "nodes", 15_000, 15_000)

    assert bills(opened(document)) == [(30_000, 0, True), (72_000, 7200, True)]


def test_a_part_without_a_price_takes_that_of_its_equals_and_its_variant_says_so():
    document = file_of(project_of(variant(1), variant(2), unpriced=("server",)))
    store(document["designs"][0], "nodes", 9000, 9000)

    project = opened(document)

    assert bills(project) == [(18_000, 0, True), (36_000, 0, True)]
    assert own_costs(project) == [[], [("Prices to be checked: servers", 1, 0)]]


def test_amounts_in_two_currencies_are_not_subtracted():
    document = file_of(project_of(variant(1), variant(2), unpriced=("server",)))
    for design, currency, amount in zip(document["designs"], ("EUR", "CZK"), (9000, 225_000), strict=True):
        design["cluster"]["costs"]["currency"] = currency
        store(design, "nodes", *[amount] * len(design["nodes"]))

    project = opened(document)

    assert [cost[1:] for (cost,) in own_costs(project)] == [(2, 9000), (4, 225_000)]


def test_the_price_of_an_owned_server_is_kept_but_not_counted():
    design = changed(variant(1), "nodes", "p1", owned=True, memory_mib=65_536)
    document = file_of(project_of(design))
    store(document["designs"][0], "nodes", 4000, None)

    project = opened(document)

    assert bills(project) == [(0, 0, True)]
    assert [unused.price.once for unused in unused_price_rows(project)] == [4000]


def test_a_sum_stays_whole_and_goes_to_the_project_if_all_variants_have_it():
    document = file_of(project_of(variant(1), variant(2), unpriced=("licence",)))
    for design, licences in zip(document["designs"], (5000, 7000), strict=True):
        design["cluster"]["costs"] |= {"licences": licences, "other": 300}

    project = opened(document)

    assert bills(project) == [(5300, 0, True), (7300, 0, True)]
    assert own_costs(project) == [[("Lump sum for licences", 1, 5000)], [("Lump sum for licences", 1, 7000)]]
    assert named(project.prices.named_costs) == [("Lump sum for other costs", 1, 300)]


def test_a_variants_sum_for_other_costs_comes_before_the_typed_one():
    project = project_of(variant(1), variant(2))
    document = file_of(project.evolve(prices=project.prices.with_price("other", Price(once=500, yearly=20))))
    document["designs"][0]["cluster"]["costs"]["other"] = 300

    assert bills(opened(document)) == [(300, 0, True), (500, 20, True)]


@pytest.mark.parametrize("licence_sum", [0, 1000, 100_000])
def test_a_sum_for_licences_and_another_variants_unit_price_both_keep_their_totals(licence_sum):
    project = project_of(variant(1), variant(2))
    prices = project.prices.with_price(row(project, "licence/Windows").kind, Price(once=800))
    document = file_of(project.evolve(prices=prices))
    document["designs"][0]["cluster"]["costs"]["licences"] = licence_sum

    assert bills(opened(document)) == [(licence_sum, 0, True), (48 * 800, 0, True)]


def test_a_sum_for_licences_does_not_make_those_of_another_variant_free():
    document = file_of(project_of(variant(1), variant(2), unpriced=("licence",)))
    document["designs"][0]["cluster"]["costs"]["licences"] = 50_001

    (with_sum, *_), (without_sum, *_) = bills(opened(document))

    assert with_sum == 50_001
    assert without_sum > 50_001


def test_a_price_for_an_array_of_any_capacity_goes_to_the_capacity_in_use():
    project = project_of(variant(1), unpriced=("array",))
    kind = row(project, "array").kind
    unsized_kind = "/".join(kind.split("/")[:3]) + "/"
    prices = project.prices.with_price(unsized_kind, Price(once=100, yearly=10))

    project = opened(file_of(project.evolve(prices=prices)))

    assert bills(project) == [(200, 20, True)]
    assert [item.kind for item in project.prices.items if item.kind.startswith("array")] == [kind]


def test_a_growth_that_the_file_states_as_a_sentence_does_not_change_the_bill():
    """As a fact, it would enlarge the standby's volumes at once, and so the capacity to order."""
    design = built(Blueprint(2, 2, era=Era.W2022, vms=12, storage=usual_choice(HYPER_V_REPLICA, 2, 2)))
    design = with_settings(changed_all(design, "arrays", planned_gib=0), "requirements", workload_growth_percent=None)
    kinds = [part.kind for part in array_parts(design)]
    unsized_kind = "/".join(kinds[0].split("/")[:3]) + "/"
    prices = project_of(design, unpriced=("array",)).prices.with_price(unsized_kind, Price(once=100, yearly=10))

    project = opened(file_of(with_sentences(design, growth_sentence(100)).evolve(prices=prices)))

    assert [part.kind for part in array_parts(project.designs[0])] == kinds
    assert bills(project) == [(200, 20, True)]


def test_a_carried_price_counts_and_is_named_as_one_to_check():
    document = file_of(project_of(variant(1)))
    (item,) = (item for item in document["prices"]["items"] if item["kind"].startswith("server"))
    item |= {"price": {"once": 100, "yearly": 0}, "carried_from": item["kind"].replace("2x12", "1x12")}

    project = opened(document)

    assert bills(project) == [(200, 0, True)]
    assert named(project.prices.named_costs) == [("Prices to be checked: servers", 1, 0)]


def test_what_was_outside_the_bill_is_free_and_named():
    project = project_of(variant(1), unpriced=("server", "witness"))
    document = file_of(project.evolve(prices=project.prices.with_price(row(project, "server").kind, Price(once=100))))
    document["prices"]["outside_bill"] = ["server/yearly", "witness", "witness-link"]

    project = opened(document)

    assert bills(project) == [(200, 0, True)]
    assert named(project.prices.named_costs) == [
        ("Not priced, and counted as 0: witness and links to the witness", 1, 0)
    ]
    summary = project.document.text_of("summary").markdown
    assert "witness and links to the witness" in summary
    assert "linky k witnessu" in project.document.own_words("cs")[summary].replace("\u00a0", " ")


def test_only_the_variant_that_had_no_price_for_its_licences_says_so():
    document = file_of(project_of(variant(1), variant(2), unpriced=("licence",)), schema=7)
    document["designs"][0]["cluster"]["costs"]["licences"] = 5000

    project = opened(document)

    assert own_costs(project) == [
        [("Lump sum for licences", 1, 5000)],
        [("Not priced, and counted as 0: licences", 1, 0)],
    ]
    assert project.prices.named_costs == ()


@pytest.mark.slow
def test_a_version_keeps_its_cost_and_a_cheaper_variant_added_since_is_no_change_of_it():
    project = project_of(variant(1), unpriced=("server",))
    issuing = issue_command(find_subject(project, with_comparison=False), "1.0", "2026-05-01", ())
    document = file_of(issuing.apply(project).evolve(designs=(variant(1), variant(2))))
    version = document["kept_baselines"][0]
    printed = {"currency": "", "years": 5, "once": 20_000.0, "yearly": 0.0, "total": 20_000.0, "is_complete": True}
    version["issued"] |= {"cost": printed, "release": ""}
    store(version["designs"][0], "nodes", 10_000, 10_000)
    store(document["designs"][0], "nodes", 10_000, 10_000)
    store(document["designs"][1], "nodes", 9000, 9000, 9000, 9000)

    project = opened(document)

    assert project.kept_baselines[0].issued.cost.total == assess(project.designs[0], project).total.amount == 20_000
    (only_line,) = change_lines(find_subject(project, "with-2", with_comparison=False))
    assert "another release" in str(only_line)


@pytest.mark.parametrize("amount", [-1, "9000", True, 1e13])
def test_a_stored_price_that_is_no_amount_is_refused_with_its_place(amount):
    document = file_of(project_of(variant(1)))
    store(document["designs"][0], "nodes", amount, None)

    with pytest.raises(ProjectUnreadable, match=r"P1.*cost"):
        opened(document)
