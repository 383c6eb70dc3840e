"""The cheapest variant that meets the targets ranks first, and one sentence says why."""

import re
from copy import replace
from functools import cache

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.targets import TargetCheck
from designer.base.texts import msg
from designer.comparison.compare import compare
from designer.comparison.ranking.conditions import conditions_text
from designer.comparison.ranking.measures import SERVERS, OverviewTopic, has_third_site
from designer.comparison.ranking.order import can_be_ranked, ranked, standing
from designer.comparison.recommend import architects_choice, recommendation_of
from designer.comparison.summary.key_rows import key_rows
from designer.costs.bom_item import PartGroup
from designer.costs.parts import parts_of
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.policy import EnablerProduct, RecoveryTargets
from designer.model.prices import Price, PriceList
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.site import SiteRole
from designer.model.workload import VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.reshape import Shape, with_quorum
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, with_settings
from tests.support.estates import estate
from tests.support.improvements import best_improvement

GIB = 1024
HUGE = VmMemory(startup_mib=300 * GIB)
THIRD = WitnessPlace.THIRD
assessed = cache(Assessment)


@cache
def servers(per_site, cores, gib, name=None):
    """A Windows Server 2025 Datacenter cluster with active-active arrays, a witness and 12 small VMs."""
    storage = StorageChoice(product_named("activecluster"))
    design = built(Blueprint(per_site, per_site, witness=THIRD, vms=12, era=Era.W2025, storage=storage))
    return changed_all(design, "nodes", **sized(cores, gib)).evolve(id=name or design.id, label=name or design.label)


def priced(*offers, licence=None):
    """A price list with a price for the servers of each of these designs, and perhaps for a two-core pack."""
    prices = PriceList()
    for design, once in offers:
        for part in parts_of(design):
            if part.group is PartGroup.SERVERS:
                prices = prices.with_price(part.kind, Price(once=once, yearly=0))
            elif "Windows" in part.kind:
                prices = prices.with_price(part.kind, Price(once=licence))
    return prices


def about_targets(recommendation):
    return [question.assumptions for question in recommendation.questions if question.topic == "targets"]


def recommended(*designs, prices=None):
    return recommendation_of([assessed(it).carried_over(it, prices) if prices else assessed(it) for it in designs])


def plain(*texts):
    return " ".join(map(str, texts)).replace("\u00a0", " ")


@pytest.mark.every_case
def test_a_missed_recovery_target_is_worse_than_restart_on_site_and_that_is_worse_than_headroom():
    """1+1 restarts at the other site, 2+1 loses quorum with its primary site, and no design keeps 90 % free."""
    component = built(Blueprint(1, 1, witness=THIRD))
    site = built(Blueprint(2, 1, witness=THIRD))
    headroom = with_settings(built(Blueprint(2, 2, witness=THIRD)), "targets", headroom_percent=90)
    order = ranked([Assessment(design) for design in (component, site, headroom)])

    assert [[check.id for check in variant.missed_targets] for variant in order] == [
        ["headroom"],
        ["restart-on-site"],
        ["automatic-recovery"],
    ]


@pytest.mark.every_case
def test_fresh_variants_without_a_witness_all_miss_a_target():
    found = recommended(*(built(Blueprint(*nodes)) for nodes in ((1, 1), (2, 2), (2, 1))))

    assert plain(found.deciding) == (
        "No variant meets every target; 2+1 is the only one that recovers from every failed component without an "
        "administrator."
    )
    assert plain(found.price[0]) == "If a site is lost, an administrator restarts 6 VMs in about 62 min."
    assert found.price_request is None


@pytest.mark.every_case
def test_an_error_that_the_rival_does_not_have_outweighs_the_price():
    small, large = (built(Blueprint(nodes, nodes, witness=THIRD)) for nodes in (2, 3))
    project = Project(designs=(with_settings(small, "enabler", product=EnablerProduct.SRDF_CE), large))
    found = compare(project)

    assert found.recommendation.design == large.id
    assert "3+3 does not have the error" in plain(found.recommendation.deciding)
    assert OverviewTopic.WARNINGS in [row.topic for row in key_rows(found)]


@pytest.mark.every_case
def test_typed_prices_give_the_difference_as_an_amount_although_the_shared_parts_are_estimated():
    """4 × 30,000 against 6 × 18,000. Both have 192 cores to license, two arrays and the same links."""
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    found = recommended(large, small, prices=priced((large, 30_000), (small, 18_000)))

    assert plain(found.deciding) == "Of those compared, 3+3 is the least costly variant that meets every target."
    assert (
        plain(found.runner_up.text)
        == "It costs 12,000 EUR more, mainly for servers, yet does not recover noticeably better."
    )
    assert found.step_up is None
    assert (found.tied_with, found.price_request, found.step_down) == ((), None, None)


@pytest.mark.every_case
def test_totals_within_three_per_cent_of_the_differing_parts_are_tied_and_fewer_servers_win():
    """120,000 against 117,000. A restart that is some seconds sooner is no reason for two more servers."""
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    found = recommended(small, large, prices=priced((large, 30_000), (small, 19_500)))

    assert plain(found.deciding) == (
        "2+2 and 3+3 both meet every target and are close in cost; "
        "2+2 wins because it has fewer servers (4 instead of 6)."
    )
    assert (
        plain(found.price_request)
        == "3+3 costs 3,000 EUR less, mainly for servers. A final offer could change the ranking."
    )
    assert (found.tied_with, found.steps) == ((small.id,), ())


@pytest.mark.every_case
def test_without_prices_ten_more_servers_do_not_pay_for_fewer_licences():
    found = recommended(servers(7, 16, 768), servers(2, 64, 1024))

    assert plain(found.deciding) == (
        "Of those compared, 2+2 is the least costly variant that meets every target (costs are estimated)."
    )
    assert plain(found.runner_up.text).startswith("It has 10 servers more and costs about ")
    assert "by our estimate" in plain(found.runner_up.text)


@pytest.mark.every_case
def test_an_estimate_that_could_change_the_order_makes_a_tie_and_is_named():
    """Over five years the six servers cost 225,360 and the four 179,040, but those need 64 more packs, for 51,200."""
    found = recommended(servers(3, 32, 512), servers(2, 80, 392))

    assert found.tied_with == ("three-plus-three",)
    assert plain(found.price_request).endswith(
        "mainly for licences. Quotations for the Windows Server licences and servers could change the ranking."
    )


@pytest.mark.every_case
def test_a_larger_server_does_not_get_the_price_of_a_smaller_one():
    small, large = servers(2, 32, 512, "small"), servers(2, 32, 1536, "large")

    assert recommended(large, small, prices=priced((small, 20_000))).design == "small"


@pytest.mark.every_case
def test_variants_with_the_same_parts_and_outcomes_are_called_tied():
    found = recommended(servers(2, 32, 512, "a"), servers(2, 32, 512, "b"))

    assert plain(found.deciding) == (
        "a and b both meet every target and cost the same; they recover about equally well, "
        "and a wins only because it is listed first."
    )
    assert (found.tied_with, found.price_request) == (("b",), None)


@pytest.mark.every_case
def test_a_witness_without_a_price_is_not_free():
    plain_one = with_settings(built(Blueprint(2, 1)), "quorum", automatic_failover_wanted=False)
    witnessed = with_quorum(plain_one, Shape(2, 1, THIRD, silent_primary=1)).evolve(id="witnessed", label="W")
    found = recommended(witnessed, plain_one)

    assert (found.design, found.step_up.design) == (plain_one.id, "witnessed")
    assert "fails over automatically when a site is lost." in plain(found.step_up.text)
    assert "But the cheaper variant keeps all VMs running when a link" in plain(found.step_up.text)
    assert best_improvement(witnessed, plain_one) is None  # a variant has automatic failover already


@pytest.mark.every_case
def test_a_total_with_estimates_is_shown_as_a_share_and_never_as_an_amount():
    known, unknown = servers(2, 48, 768), servers(3, 48, 512)
    project = Project(designs=(known, unknown), prices=priced((known, 30_000), licence=800))
    (cost,) = (row for row in key_rows(compare(project)) if row.topic is OverviewTopic.COST)

    assert plain(cost.answers[0].text) == "100 %"
    assert re.fullmatch(r"About \d+ % more", plain(cost.answers[1].text))
    assert all(plain(cell.note).endswith("partly estimated") for cell in cost.answers)
    assert not any(re.search(r"\d,\d{3}", plain(cell.reason)) for cell in cost.answers)


@pytest.mark.every_case
def test_an_amount_never_stands_beside_a_share_of_another_variant():
    small, large, estimated = servers(2, 32, 256, "small"), servers(2, 32, 512, "large"), servers(2, 32, 768, "other")
    prices = PriceList()
    for part in (*parts_of(large), *parts_of(small)):
        prices = prices.with_price(part.kind, Price(once=part.kind.count("524288") * 9000 + 1000, yearly=0))
    project = Project(designs=(small, large, estimated), prices=prices)
    (cost,) = (row for row in key_rows(compare(project)) if row.topic is OverviewTopic.COST)

    assert "baseline" in plain(cost.answers[0].note)
    assert [plain(cell.text).endswith("% more") for cell in cost.answers] == [False, True, True]


@pytest.mark.every_case
def test_prices_in_another_currency_that_convert_no_estimate_come_with_a_warning():
    prices = PriceList(currency="KES").with_price("fabric", Price(once=500_000))
    designs = servers(2, 48, 768), servers(3, 32, 512)

    assert "Estimates alone rank" in plain(recommended(*designs, prices=prices).price_warning)


@pytest.mark.slow
def test_the_step_up_names_the_vms_that_no_longer_stay_off():
    """Twelve VMs of 4 GiB fit on two nodes of 40 GiB, but only nine on one."""
    designs = [servers(nodes, 16, 40) for nodes in (2, 3)]
    for node_id in ("p1", "p2"):
        designs = [changed(design, "nodes", node_id, memory_mib=128 * GIB) for design in designs]
    found = recommended(*designs)

    assert (
        "In return, it leaves fewer VMs down if a server fails after a site is lost (0 VMs instead of 3 VMs)."
        in plain(found.step_up.text)
    )


@pytest.mark.every_case
def test_a_variant_that_cannot_start_a_vm_ranks_last_however_cheap_it_is():
    small, large = (changed(servers(2, 16, gib, f"g{gib}"), "vms", "vm-01", memory=HUGE) for gib in (256, 512))

    assert recommended(small, large).design == large.id


@pytest.mark.every_case
def test_a_vm_that_cannot_start_is_worse_than_an_error():
    idle, faulty = Assessment(servers(2, 16, 256)), Assessment(servers(2, 16, 512))
    idle.idle_count, idle.stated_targets, idle.errors = 1, (), ()
    faulty.idle_count, faulty.stated_targets, faulty.errors = 0, (), (msg("An error"),)

    assert ranked([idle, faulty]) == (faulty, idle)


def missing(*target_ids, **conclusions):
    """Return a sound variant that misses only these targets, and has these other conclusions."""
    variant = Assessment(servers(2, 16, 256))
    text = msg("Targets")
    variant.stated_targets = tuple(TargetCheck(key, text, text, text, is_met=False, covers=text) for key in target_ids)
    variant.errors = ()
    vars(variant).update(conclusions)
    return variant


@pytest.mark.parametrize("target_id", ["bandwidth", "available-bandwidth"])
def test_too_little_bandwidth_is_worse_than_no_restart_on_site(target_id):
    assert standing(missing("restart-on-site")) < standing(missing(target_id))


def test_a_link_that_cannot_carry_the_mirror_is_worse_than_any_missed_targets():
    missing_much = standing(missing("bandwidth", "restart-on-site", "headroom"))

    assert missing_much < standing(missing(cannot_mirror=True))
    assert missing_much < standing(missing("latency-limit"))


@pytest.mark.parametrize(
    "fault",
    [
        {"has_no_results": True},
        {"idle_count": 1},
        {"is_ruled_out": True},
        {"missed_counts": (0, 0, 0, 1)},
        {"lacks_local_node": True},
        {"error_count": 1},
    ],
    ids=str,
)
def test_any_one_fault_keeps_a_variant_from_being_faultless(fault):
    sound = standing(missing())

    assert sound.is_faultless
    assert not replace(sound, **fault).is_faultless


def test_a_variant_without_a_primary_site_is_not_ranked():
    design = built(Blueprint(1, 1, vms=1))

    assert can_be_ranked(Assessment(design))
    assert not can_be_ranked(Assessment(changed(design, "sites", "site-p", role=SiteRole.THIRD)))


@pytest.mark.parametrize(("witness", "needs_it"), [(WitnessPlace.THIRD, True), (WitnessPlace.PRIMARY, False)])
def test_a_variant_needs_a_third_site_only_if_something_stands_there(witness, needs_it):
    assert has_third_site(Assessment(built(Blueprint(1, 1, witness, vms=1)))) is needs_it


def test_a_variant_without_vms_is_not_ranked():
    assert not can_be_ranked(Assessment(built(Blueprint(1, 1, vms=0))))


def three_with_a_witness():
    compromise = with_quorum(built(Blueprint(2, 1)), Shape(2, 1, THIRD, silent_primary=1))
    return built(Blueprint(1, 1, witness=THIRD)), built(Blueprint(2, 2, witness=THIRD)), compromise


@pytest.mark.every_case
def test_the_recommendation_gives_its_neighbours_by_cost_and_what_it_depends_on():
    found = recommended(*three_with_a_witness())

    assert [found.step_down.design, found.design, found.step_up.design] == [
        "one-plus-one",
        "two-plus-one",
        "two-plus-two",
    ]
    assert plain(found.step_down.text).startswith("It has one server fewer and costs about ")
    assert ", but does not meet the target for restart on site." in plain(found.step_down.text)
    assert plain(found.depends_on) == "The design depends on a witness at a third site and P2 having no quorum vote."
    assert about_targets(found) == [("restart-on-site",)]


@pytest.mark.every_case
def test_a_target_that_the_client_has_confirmed_is_no_default():
    designs = (with_settings(it, "requirements", confirmed=("restart-on-site",)) for it in three_with_a_witness())

    assert about_targets(recommended(*designs)) == []


@pytest.mark.every_case
def test_a_target_that_only_an_array_misses_is_put_down_to_the_array():
    """A lost site fails over in 1.7 min, a lost array in 3.5."""
    design = built(Blueprint(2, 2, witness=THIRD))
    cases = RecoveryTargets(None, None, is_automatic=True), RecoveryTargets(120, None, is_automatic=True)
    found = compare(Project(designs=(design.evolve(cluster=design.cluster.with_recovery_targets(*cases)),)))

    (site,) = (row for row in key_rows(found) if row.topic is OverviewTopic.SITE)
    assert site.answers[0].event.startswith("array:")
    assert plain(*found.recommendation.price).startswith("If an array fails, recovery takes longer than the RTO")


@pytest.mark.every_case
def test_equal_variants_keep_the_order_of_the_project_however_they_are_shown():
    project = Project(designs=(servers(2, 32, 512, "a"), servers(2, 32, 512, "b")))

    assert compare(project, ["b", "a"]).recommendation.design == "a"


@pytest.mark.every_case
def test_another_choice_is_set_beside_the_first():
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    prices = priced((large, 30_000), (small, 18_000))
    project = Project(designs=(large, small), prices=prices, recommended=large.id, recommendation_reason="Full racks.")
    comparison = compare(project)
    choice = architects_choice(project, comparison)

    assert (choice.design, choice.reason) == (large.id, "Full racks.")
    assert plain(*choice.worse).startswith("Compared with “2+2”, “3+3” costs 12,000 EUR less")
    assert plain(*choice.better) == "Compared with “3+3”, “2+2” has fewer servers (4 instead of 6)."
    assert architects_choice(project.evolve(recommended=small.id), comparison) is None


@pytest.mark.every_case
def test_too_little_memory_to_restart_on_site_is_better_than_no_second_node():
    """Six VMs of 16 GiB do not fit into one node of 80 GiB."""
    single, tight = (
        changed_all(
            built(Blueprint(nodes, nodes, witness=THIRD, vm_memory_mib=16 * GIB)), "nodes", memory_mib=gib * GIB
        )
        for nodes, gib in ((1, 128), (2, 80))
    )

    assert "but 2+2 has a second local server" in plain(recommended(single, tight).deciding)


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["activecluster", "srdf-ce"])
def test_synchronous_replication_over_1500_km_loses_even_to_a_manual_failover(product):
    stretched, replica = (
        built(Blueprint(2, 2, witness=THIRD, vms=2, era=Era.W2022, storage=StorageChoice(product_named(name))))
        for name in (product, "hyper-v-replica")
    )
    far = changed_all(stretched, "replication_links", distance_km=1500, rtt_us=15_000).evolve(id="far", label="Far")

    recommendation = recommended(far, replica)

    assert recommendation.design == replica.id
    assert "Far cannot work" in plain(recommendation.deciding)


@pytest.mark.slow
@pytest.mark.parametrize("demand", [{"workload_growth_percent": 200}, {"vcpus_per_core": 0.5}])
def test_a_variant_does_not_win_by_leaving_out_the_growth_or_the_vcpu_ratio(demand):
    """Tripled, 48 GiB of VMs exceed a site of 2 × 64 GiB; its 32 cores carry only 16 of 48 vCPUs at 0.5 each."""
    small, large = servers(2, 16, 64, "small"), servers(2, 128, 512, "large")
    small, large = (changed_all(design, "vms", disk_gib=1, vcpus=4) for design in (small, large))

    assert recommended(small, large).design == "small"
    assert recommended(small, with_settings(large, "requirements", **demand)).design == "large"


@pytest.mark.slow
def test_the_cheapest_of_undersized_variants_comes_with_a_warning():
    designs = (with_settings(servers(count, 4, 64), "requirements", vcpus_per_core=0.5) for count in (2, 3))

    assert "2+2 is too small" in plain(recommended(*designs).price_warning)


@pytest.mark.every_case
@pytest.mark.parametrize(("own", "is_default"), [(None, True), (TierTargets(is_automatic=True), False)])
def test_a_tier_without_targets_of_its_own_rests_on_the_defaults(own, is_default):
    designs = built(Blueprint(2, 1)), built(Blueprint(2, 2, witness=THIRD))
    tiered = (with_settings(design, "requirements", tiers=(Tier(name="Gold", site=own),)) for design in designs)
    found = recommended(*(changed_all(design, "vms", tier="Gold") for design in tiered))

    assert (("automatic-site-recovery",) in about_targets(found)) is is_default


@pytest.mark.every_case
def test_a_race_that_every_variant_has_is_not_given_up():
    """With equal votes, 1+1 and 2+2 race for the witness too. With a majority at one site, nobody does."""
    designs = three_with_a_witness()
    majority = built(Blueprint(2, 1)).evolve(id="majority")

    assert recommended(*designs).gives_up == ()
    assert "race for the witness" in plain(*recommended(*designs, majority).gives_up)


@pytest.mark.every_case
def test_a_manual_failover_that_every_variant_needs_is_accepted_but_not_given_up():
    found = recommended(built(Blueprint(1, 1)), built(Blueprint(2, 1)))

    assert "an administrator restarts" in plain(*found.price)
    assert found.gives_up == ()


@pytest.mark.every_case
def test_a_winner_without_a_network_layout_is_said_to_lack_its_parts():
    bare = estate("storage-replica", (2, 2), 12, network=None).evolve(id="bare", label="Bare")
    cabled = estate("storage-replica", (3, 3), 12)

    assert plain(recommended(bare, cabled).price_warning).startswith("Bare has no network layout, so its cost can lack")
    assert recommended(cabled, cabled.evolve(id="twin")).price_warning is None


@pytest.mark.every_case
@pytest.mark.parametrize(("price", "winner"), [(16_600, "3+3"), (16_800, "2+2")])
def test_a_quicker_restart_does_not_justify_more_servers_at_a_higher_total(price, winner):
    """Four servers cost 120,000, and six need 20,000 more for fabric ports. They restart 20 VMs instead of 30."""
    four, six = (
        changed_all(estate("activecluster", (count, count), 120, spread=True), "nodes", **size).evolve(label=label)
        for label, count, size in (("2+2", 2, sized(96, 1536)), ("3+3", 3, sized(64, 1024)))
    )
    found = recommended(four, six, prices=priced((four, 30_000), (six, price)))

    assert found.design == {"2+2": four.id, "3+3": six.id}[winner]
    assert ("has fewer servers (4 instead of 6)" if winner == "2+2" else "recovers sooner") in plain(found.deciding)


def sized(cores, gib):
    return {"sockets": 2, "cores_per_socket": cores // 2, "memory_mib": gib * GIB, "edition": Edition.DATACENTER}


@pytest.mark.every_case
def test_the_winner_of_a_tie_is_named_even_if_its_label_is_long():
    large, small = servers(2, 48, 768, "four-large-servers"), servers(3, 32, 512)
    found = recommended(small, large, prices=priced((large, 30_000), (small, 19_500)))

    assert f"; {large.label} wins because" in plain(found.deciding)


@pytest.mark.every_case
def test_the_step_up_passes_over_a_dearer_variant_that_buys_nothing():
    _, larger, first = three_with_a_witness()
    padded = changed(first, "nodes", "p1", memory_mib=first.nodes[0].memory_mib + 128 * GIB).evolve(id="padded")
    found = recommended(first, padded, larger)

    assert (found.runner_up.design, found.step_up.design) == ("padded", larger.id)


@pytest.mark.every_case
def test_a_target_that_all_variants_miss_is_not_asked_about():
    found = recommended(*(with_settings(design, "targets", headroom_percent=90) for design in three_with_a_witness()))

    assert about_targets(found) == [("restart-on-site",)]


@pytest.mark.every_case
def test_a_server_fewer_is_no_advantage_if_it_takes_two_arrays():
    three_on_arrays = Assessment(estate("storage-replica", (2, 1), 4))

    assert SERVERS.is_ahead(three_on_arrays, Assessment(estate("storage-replica", (2, 2), 4)))
    assert not SERVERS.is_ahead(three_on_arrays, Assessment(estate("s2d-stretch", (2, 2), 4)))


@pytest.mark.every_case
@pytest.mark.parametrize(("distance_km", "is_condition"), [(20, False), (300, True)])
def test_a_latency_near_its_limit_is_a_condition(distance_km, is_condition):
    variant = Assessment(estate("storage-replica", (2, 2), 4, distance_km=distance_km))

    assert ("a latency of at most" in str(conditions_text(variant))) == is_condition
