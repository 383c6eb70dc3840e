"""A cell is typed, or else comes from the firm's price list, or else is estimated."""

import pytest

from designer.base.texts import msg
from designer.costs.bill import billed_costs
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.parts import parts_of
from designer.costs.price_changes import PriceChange
from designer.costs.price_rows import price_rows
from designer.costs.pricing import Pricing, part_costs
from designer.costs.total import total_of
from designer.editing.commands.prices import SetCurrency, SetExchangeRate, SetPrices
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.templates import LoadTemplate
from designer.editing.revision.revise import revise
from designer.editing.undo.macro import MacroCommand
from designer.model.prices import EditedRate, ListExchangeRate, Price, PriceColumn, PriceList, Rate, TypedPrice
from designer.model.product_size import ProductKind
from designer.model.project import Project
from designer.model.project_data.company_template import PRICE_LIST_KEY, CompanyTemplate
from designer.model.switch import NetworkLayout
from designer.persistence.template_file import load_company_template, save_template
from designer.planning.network.fabrics import fabric_switches
from designer.report.templates.contents import template_conflicts, template_of
from tests.support.estates import estate
from tests.support.price_lists import array, drive, product, server, with_list
from tests.support.unstretched import single_site


def project_on(storage="active-active", nodes=(2, 2)):
    return Project(designs=(estate(storage, nodes, 40, distance_km=30),))


def edited(project, *commands):
    return revise(project, MacroCommand(commands, "edit")).project


def cost_of(project, group=PartGroup.SERVERS):
    design = project.designs[0]
    part = next(part for part in parts_of(design) if part.group is group)
    return Pricing(design, project.prices).cost_of(part)


def cells(cost):
    """Return the known cells and then the estimated ones."""
    estimate = (round(cost.estimate.once), round(cost.estimate.yearly)) if cost.estimate else None
    return cost.price.once, cost.price.yearly, estimate


def typed(project, **price):
    return edited(project, SetPrices((PriceChange(cost_of(project).part.kind, Price(**price)),)))


@pytest.mark.every_case
def test_a_listed_server_has_its_rows_price_name_and_number():
    cost = cost_of(with_list(project_on(), server(32, 512, 18_000, 1800, name="Model 32L", number="00123")))

    assert cells(cost) == (18_000, 1800, None)
    assert (cost.listing.name, cost.listing.part_number) == ("Model 32L", "00123")
    assert cost.amount == 4 * (18_000 + 5 * 1800)


def test_a_typed_cell_comes_first_and_leaves_the_other_to_the_list():
    project = typed(with_list(project_on(), server(32, 512, 18_000, 1800)), once=15_000.0)

    assert cells(cost_of(project)) == (15_000, 1800, None)
    assert (price_rows(project)[0].price, price_rows(project)[0].listed_price) == (
        Price(once=15_000.0),
        Price(yearly=1800.0),
    )


def test_empty_support_follows_the_listed_purchase():
    """10 % of 18,000, and 1,200 for running it."""
    assert cells(cost_of(with_list(project_on(), server(32, 512, 18_000)))) == (18_000, None, (0, 3000))


def test_empty_support_follows_a_typed_purchase_rather_than_the_listed_one():
    """10 % of 15,000, and 1,200 for running it."""
    project = typed(with_list(project_on(), server(32, 512, 18_000)), once=15_000.0)

    assert cells(cost_of(project)) == (15_000, None, (0, 2700))


@pytest.mark.parametrize(("once", "is_odd"), [(4207, True), (4208, False), (105_200, False), (105_201, True)])
def test_a_typed_price_is_queried_under_a_fifth_or_over_five_times_the_rates(once, is_odd):
    """The rates give 6,000 + 32 × 150 + 512 × 20 = 21,040."""
    project = project_on()

    assert Pricing(project.designs[0], project.prices).is_odd("server//2x16/524288///", Price(once=once)) is is_odd


def test_a_price_is_not_queried_where_no_rate_compares_with_it():
    project = project_on()
    in_gold = edited(project, SetCurrency("XAU"))

    assert not Pricing(project.designs[0], project.prices).is_odd("network-link/1000/30", Price(once=500))
    assert not Pricing(in_gold.designs[0], in_gold.prices).is_odd("server//2x16/524288///", Price(once=5))


def test_a_row_without_a_price_above_zero_is_estimated_and_still_named():
    """6,000 + 32 × 150 + 512 × 20 = 21,040."""
    cost = cost_of(with_list(project_on(), server(32, 512, 0, 0)))

    assert cells(cost) == (None, None, (21_040, 3304))
    assert cost.listing.name == "Model 32/512"


def test_an_unlisted_server_follows_the_listed_prices_and_says_so():
    """The rates give 10,960 for the small row, and 18,480 for 32 cores with 384 GiB: 5,000 and the extra 7,520."""
    cost = cost_of(with_list(project_on(), server(16, 128, 5000)))

    assert cost.estimate.once == pytest.approx(12_520)
    assert str(cost.unlisted_text) == "not in the price list"


@pytest.mark.every_case
def test_a_pools_server_is_its_row_plus_its_drives_whose_support_it_covers():
    cost = cost_of(with_list(project_on("s2d-stretch"), server(32, 512, 18_000, 1800), drive(20_480, 4000)))

    assert cells(cost) == (18_000 + 4 * 4000, 1800, None)
    assert cost.listing.part_number == "SRV-32-512 + 4 × NV-20480"


def test_a_listed_server_with_unlisted_drives_is_its_row_plus_their_estimate():
    project = with_list(project_on("s2d-stretch"), server(32, 512, 18_000, 1800))
    node = project.designs[0].nodes[0]
    drives_amount = node.drives * (200 + 350 * node.drive_gib / 1024)

    assert cells(cost_of(project)) == (None, None, (round(18_000 + drives_amount), round(1800 + drives_amount / 10)))


def test_a_listed_server_with_unlisted_drives_follows_a_quotation_for_a_whole_one():
    """The quoted server has 64 GiB less, which the rates put at 1,280."""
    project = with_list(project_on("s2d-stretch"), server(32, 512, 18_000, 1800))
    smaller = cost_of(project).part.kind.replace(str(512 * 1024), str(448 * 1024))

    quoted = project.evolve(prices=project.prices.with_price(smaller, Price(once=12_000.0)))

    assert cost_of(quoted).estimate.once == pytest.approx(13_280)


@pytest.mark.every_case
def test_a_single_hosts_disks_are_its_listed_drives():
    project = with_list(project_on("hyper-v-replica", (1, 1)), server(64, 1024, 30_000, 0), drive(50_000, 4000))

    assert cells(cost_of(project, PartGroup.ARRAYS)) == (8000, 0, None)


@pytest.mark.every_case
def test_a_preset_picks_the_dearer_of_two_rows_of_one_size():
    dear = server(32, 512, 25_000, 0, name="Dear", number="D")
    project = with_list(project_on(), server(32, 512, 18_000, 0), dear)
    design = project.designs[0]

    picked = edited(project, *(SetProperty(design.id, node.id, "preset", dear.preset_name) for node in design.nodes))

    assert (cost_of(project).price.once, cost_of(picked).price.once) == (18_000, 25_000)


def test_a_switch_must_have_the_ports_and_the_speed():
    ports = project_on().designs[0].switches[0].ports
    slow = product(ProductKind.SWITCH, 300, 0, ports=ports, rate_mbit=1000)
    right = product(ProductKind.SWITCH, 9000, 0, ports=ports, rate_mbit=25_000)

    assert cells(cost_of(with_list(project_on(), slow, right), PartGroup.SWITCHES)) == (9000, 0, None)
    assert cells(cost_of(with_list(project_on(), slow), PartGroup.SWITCHES)) == (None, None, (2400 + 200 * ports, 0))


@pytest.mark.parametrize("rate_mbit", [0, 25_000])
def test_an_unlisted_switch_follows_a_listed_one_that_is_not_slower_than_the_nodes(rate_mbit):
    """The nodes have 25 Gbit/s, and 0 is a speed that the list does not give. Each further port is rated at 200."""
    small = product(ProductKind.SWITCH, 1600, 0, ports=4, rate_mbit=rate_mbit)
    ports = project_on().designs[0].switches[0].ports

    assert cost_of(with_list(project_on(), small), PartGroup.SWITCHES).estimate.once == 1600 + 200 * (ports - 4)


@pytest.mark.parametrize(
    ("storage", "rows", "once"),
    [
        ("storage-replica", [("Flash", True, 42_000)], 42_000),
        ("storage-replica", [("Flash", True, 57_000), ("Flash", False, 42_000)], 42_000),
        ("active-active", [("Dell PowerStore 500T", False, 42_000)], 42_000),
        ("active-active", [("PowerStore 500T", False, 42_000), ("PowerStore 500T Metro", True, 57_000)], 57_000),
        ("active-active", [("Flash", False, 42_000), ("Dell Unity 380", False, 42_000)], None),
    ],
)
def test_a_listed_array_serves_every_design_that_it_can(storage, rows, once):
    kinds = {True: ProductKind.ACTIVE_ACTIVE_ARRAY, False: ProductKind.ARRAY}
    listed = [array(90_000, price, name=name, kind=kinds[is_active]) for name, is_active, price in rows]

    assert cost_of(with_list(project_on(storage), *listed), PartGroup.ARRAYS).price.once == once


def test_a_listed_circuit_is_taken_to_be_as_long_as_the_link_that_follows_it():
    """By the rates, 2 Gbit/s more cost 2,400 a year, and 7.5 % more over 30 km."""
    project = with_list(project_on(), product(ProductKind.CIRCUIT, None, 4200, rate_mbit=2000))
    link = BomItem("network-link/4000/30", PartGroup.LINKS, msg("Link"), 1)

    assert Pricing(project.designs[0], project.prices).cost_of(link).yearly == pytest.approx(4200 + 2580)


def test_a_link_costs_a_circuit_of_its_speed_for_each_path():
    [link] = project_on().designs[0].replication_links
    circuit = product(ProductKind.CIRCUIT, 500, 7000, rate_mbit=link.rate_mbit // 2)

    assert link.paths == 2
    assert cells(cost_of(with_list(project_on(), circuit), PartGroup.LINKS)) == (1000, 14_000, None)


@pytest.mark.parametrize(
    ("name", "once"),
    [
        ("Windows Server 2025 Datacenter", 700),
        ("WS Datacenter", 700),
        ("Windows Server 2016 Datacenter", None),
        ("Standard", None),
    ],
)
def test_a_licence_must_be_of_the_edition_and_no_older(name, once):
    project = with_list(project_on(), product(ProductKind.LICENCE, 700, name=name, cores=2))

    assert cost_of(project, PartGroup.LICENCES).price.once == once


def test_the_mark_up_is_added_to_both_cells():
    project = with_list(project_on(), server(32, 512, 18_000, 1800), markup_percent=12.5)

    assert cells(cost_of(project)) == (20_250, 2025, None)


def test_the_bill_and_the_total_have_the_same_listed_amounts():
    project = with_list(project_on(), server(32, 512, 18_000, 1800))
    design = project.designs[0]

    assert billed_costs(design, project.prices).total == total_of(design, project.prices).typed_amount == 108_000


def test_a_listed_circuit_prices_a_link_even_if_no_distance_is_known():
    project = with_list(
        Project(designs=(single_site(2, vms=2),)), product(ProductKind.CIRCUIT, None, 4200, rate_mbit=2000)
    )
    link = BomItem("network-link/2000/0", PartGroup.LINKS, msg("Link"), 1)

    assert Pricing(project.designs[0], project.prices).cost_of(link).yearly == pytest.approx(4200)


def test_a_part_whose_rates_are_zero_stays_in_the_bill():
    design = project_on().designs[0]
    free = PriceList(rates=tuple(EditedRate(rate=rate, amount=0) for rate in Rate))

    servers = [cost for cost in part_costs(design, free) if cost.part.group is PartGroup.SERVERS]

    assert [(cost.part.count, cost.amount) for cost in servers] == [(4, 0)]


def test_no_cell_of_a_listed_server_with_support_is_marked_as_estimated():
    cost = cost_of(with_list(project_on(), server(32, 512, 18_000, 1800)))

    assert not any(cost.is_estimated(column) for column in PriceColumn)


def test_a_server_with_unlisted_drives_starts_from_its_own_row_and_not_from_a_dearer_one_of_its_size():
    """Its drives cost less than the 22,000 between the rows. Support is 10 %, and 1,200 for running it."""
    rows = server(32, 512, 18_000), server(32, 512, 40_000, number="DEAR")

    estimate = cost_of(with_list(project_on("s2d-stretch"), *rows)).estimate

    assert 18_000 < estimate.once < 40_000
    assert estimate.yearly == pytest.approx(estimate.once / 10 + 1200)


class TestCurrency:
    KORUNAS = server(32, 512, 450_000, 45_000, currency="Kč")

    def test_a_typed_purchase_leaves_the_support_of_a_server_and_its_drives_to_their_rows(self):
        in_euros = edited(project_on("s2d-stretch"), SetCurrency("EUR"))
        project = with_list(in_euros, self.KORUNAS, drive(20_480, 100_000, 10_000, currency="Kč"))

        assert cells(cost_of(typed(project, once=15_000.0))) == (15_000, None, (0, 1800 + 4 * 400))

    def test_without_an_exchange_rate_the_cheaper_row_is_chosen_and_its_support_is_the_plain_estimate(self):
        """10 % of the 21,040 that the rates give, and 1,200 for running it."""
        project = with_list(
            project_on(), server(32, 512, 9, currency="XAU", number="DEAR"), server(32, 512, 5, currency="XAU")
        )

        assert cells(cost_of(project)) == (5, None, (0, 3304))

    def test_a_project_without_prices_takes_the_lists(self):
        project = with_list(project_on(), self.KORUNAS)

        assert project.prices.currency == "CZK"
        assert cells(cost_of(project)) == (450_000, 45_000, None)

    def test_an_assumed_rate_makes_an_estimate_and_an_entered_one_a_price(self):
        in_euros = edited(project_on(), SetCurrency("EUR"))
        rates = (ListExchangeRate(currency="CZK", per_euro=22.5),)

        assert cells(cost_of(with_list(in_euros, self.KORUNAS))) == (None, None, (18_000, 1800))
        assert cells(cost_of(with_list(in_euros, self.KORUNAS, exchange_rates=rates))) == (20_000, 2000, None)

    def test_a_row_at_an_assumed_rate_still_estimates_its_own_part_beside_typed_prices(self):
        project = with_list(edited(project_on(), SetCurrency("EUR")), self.KORUNAS)
        beside_another = project.evolve(prices=project.prices.with_price("server//2x4/65536///", Price(once=30_000.0)))

        assert cells(cost_of(beside_another)) == (None, None, (18_000, 1800))
        assert cells(cost_of(typed(project, once=15_000.0))) == (15_000, None, (0, 1800))

    def test_an_unlisted_server_follows_the_list_in_its_currency(self):
        """As in euros, 5,000 and the extra 7,520, at the assumed 25 CZK."""
        project = with_list(project_on(), server(16, 128, 125_000, currency="CZK"))

        assert cost_of(project).estimate.once == pytest.approx(25 * 12_520)

    def test_without_an_exchange_rate_the_total_is_of_plain_estimates_in_euros(self):
        project = with_list(project_on(), server(32, 512, 5, currency="XAU"))

        total = total_of(project.designs[0], project.prices)

        assert (total.currency, cells(total.parts[0])) == ("EUR", (None, None, (21_040, 3304)))

    def test_naming_another_currency_converts_the_list(self):
        project = with_list(project_on(), server(32, 512, 18_000, 1800, currency="EUR"))

        assert cells(cost_of(edited(project, SetCurrency("CZK"), SetExchangeRate(24.0)))) == (432_000, 43_200, None)

    def test_a_price_that_cannot_be_converted_is_left_out(self):
        project = with_list(edited(project_on(), SetCurrency("EUR")), server(32, 512, 5, 1, currency="XAU"))

        assert cells(cost_of(project)) == (None, None, (21_040, 3304))


class TestTemplate:
    def test_its_typed_prices_give_way_to_the_list_until_they_are_typed_here(self):
        project = with_list(project_on(), server(32, 512, 18_000))
        price = TypedPrice(kind=cost_of(project).part.kind, price=Price(once=9000.0, yearly=500.0))

        loaded = edited(project, LoadTemplate(CompanyTemplate(prices=(price,))))

        assert cells(cost_of(loaded)) == (18_000, 500, None)
        assert cells(cost_of(typed(loaded, once=9000.0, yearly=500.0))) == (9000, 500, None)

    @pytest.mark.every_case
    def test_it_carries_the_list_with_its_mark_up_and_currency(self, tmp_path):
        source = with_list(edited(project_on(), SetCurrency("CZK")), server(40, 640, 500_000, 0), markup_percent=10.0)
        save_template(template_of(source, {PRICE_LIST_KEY}), tmp_path / "firm.json")
        loading = LoadTemplate(load_company_template(tmp_path / "firm.json"))

        in_euros = edited(project_on(), SetCurrency("EUR"), loading)

        assert cells(cost_of(edited(project_on(), loading))) == (550_000, 0, None)
        assert cells(cost_of(in_euros)) == (None, None, (22_000, 0))
        assert template_of(source, ()).product_list is None

    @pytest.mark.every_case
    def test_the_projects_own_list_stays_unless_it_is_ticked(self):
        project = with_list(project_on(), server(32, 512, 18_000, 0))
        template = template_of(with_list(project_on(), server(32, 512, 17_000, 0)), {PRICE_LIST_KEY})

        assert [entry.key for entry in template_conflicts(project, template)] == [PRICE_LIST_KEY]
        assert cost_of(edited(project, LoadTemplate(template))).price.once == 18_000
        assert cost_of(edited(project, LoadTemplate(template, frozenset({PRICE_LIST_KEY})))).price.once == 17_000


@pytest.mark.parametrize(
    ("offered", "chosen"),
    [
        ({20_000: 7000, 30_000: 9000, 56_000: 13_000}, 30_000),
        ({20_000: 7000, 99_000: 40_000}, 99_000),
        ({20_000: 7000}, None),
    ],
)
def test_a_repository_takes_the_cheapest_row_that_is_large_enough(offered, chosen):
    rows = [
        product(ProductKind.REPOSITORY, price, 0, number=str(gib), capacity_gib=gib) for gib, price in offered.items()
    ]
    project = with_list(project_on(), *rows)
    part = BomItem("repository/23", PartGroup.OTHER, msg("Repository"), 1)

    cost = Pricing(project.designs[0], project.prices).cost_of(part)

    assert (cost.listing.part_number, cost.price.once) == (str(chosen or ""), offered.get(chosen))
    assert (cost.unlisted_text is None) == (chosen is not None)


def test_a_repository_without_a_price_does_not_give_way_to_a_larger_one():
    on_request = product(ProductKind.REPOSITORY, None, None, number="small", capacity_gib=30_000)
    project = with_list(project_on(), on_request, product(ProductKind.REPOSITORY, 13_000, 0, capacity_gib=56_000))
    part = BomItem("repository/23", PartGroup.OTHER, msg("Repository"), 1)

    assert Pricing(project.designs[0], project.prices).cost_of(part).listing.part_number == "small"


@pytest.mark.parametrize("network", [None, NetworkLayout.CONVERGED])
def test_automatic_switches_get_the_ports_of_the_cheapest_listed_one_that_suffices(network):
    before = Project(designs=(estate("active-active", (2, 2), 40, network=network).evolve(orders_by_need=True),))
    offered = {4: 500, 28: 5000, 36: 4000, 512: 100}
    rows = [product(ProductKind.SWITCH, price, 0, ports=ports) for ports, price in offered.items()]

    cost = cost_of(with_list(before, *rows), PartGroup.SWITCHES)

    assert (cost.price.once, str(cost.part.title).startswith("Ethernet switch with 36 ports")) == (4000, True)


def test_a_listed_fibre_channel_switch_gives_the_fabric_its_ports():
    design = project_on().designs[0]
    listed = with_list(Project(designs=(design,)), product(ProductKind.FC_SWITCH, 9000, 0, ports=20)).designs[0]
    assert {switch.ports for switch in fabric_switches(listed)} == {20} != {it.ports for it in fabric_switches(design)}


@pytest.mark.every_case
@pytest.mark.parametrize(
    "rival",
    [
        pytest.param(server(32, 512, 20_000, 3000, name="Rival"), id="cheaper to buy, but 35,000 in five years"),
        pytest.param(server(32, 512, 30_000, name="Rival"), id="without a price for support"),
        pytest.param(server(32, 2048, 0, 4500, name="Rival"), id="larger, with its purchase on request"),
    ],
)
def test_the_row_that_costs_least_over_the_period_is_billed(rival):
    cost = cost_of(with_list(project_on(), rival, server(32, 512, 22_000, 2200, name="Model M")))

    assert (cost.listing.name, cost.amount) == ("Model M", 4 * 33_000)


def test_a_purchase_of_0_beside_paid_support_is_estimated():
    """The rates give 6,000 + 32 × 150 + 512 × 20."""
    assert cells(cost_of(with_list(project_on(), server(32, 512, 0, 4500)))) == (None, 4500, (21_040, 0))
