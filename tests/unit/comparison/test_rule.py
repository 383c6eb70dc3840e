"""The cheapest variant that meets the targets ranks first, and one sentence says why."""

from functools import cache

import pytest

from designer.assessment.assess import Assessment
from designer.base.texts import msg
from designer.comparison.compare import compare, with_priorities
from designer.comparison.ranking.order import ranked
from designer.comparison.recommend import architects_choice, recommendation_of
from designer.comparison.summary.key_rows import OverviewTopic, key_rows
from designer.costs.parts import PartGroup, parts_of
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.policy import EnablerProduct, RecoveryTargets
from designer.model.prices import Price, PriceList
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.project_data.priorities import Priorities
from designer.model.workload import VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.reshape import Shape, with_quorum
from designer.planning.storage_choice import StorageChoice
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all, with_settings

GIB = 1024
HUGE = VmMemory(startup_mib=300 * GIB)
THIRD = WitnessPlace.THIRD
assessed = cache(Assessment)


@cache
def servers(per_site, cores, gib, name=None):
    """A Windows Server 2025 Datacenter cluster with active-active arrays, a witness and 12 small VMs."""
    storage = StorageChoice(product_named("activecluster"))
    design = built(Blueprint(per_site, per_site, witness=THIRD, vms=12, era=Era.W2025, storage=storage))
    size = {"sockets": 2, "cores_per_socket": cores // 2, "memory_mib": gib * GIB, "edition": Edition.DATACENTER}
    return changed_all(design, "nodes", **size).evolve(id=name or design.id, label=name or design.label)


def priced(*offers, licence=None):
    """A price list with a price for the servers of each of these designs, and perhaps for a two-core pack."""
    prices = PriceList()
    for design, once in offers:
        for part in parts_of(design):
            if part.group is PartGroup.SERVERS:
                prices = prices.with_price(part.kind, Price(once=once))
            elif "Windows" in part.kind:
                prices = prices.with_price(part.kind, Price(once=licence))
    return prices


def recommended(*designs, prices=None):
    return recommendation_of([assessed(it).carried_over(it, prices) if prices else assessed(it) for it in designs])


def plain(*texts):
    return " ".join(map(str, texts)).replace("\u00a0", " ")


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


def test_fresh_variants_without_a_witness_all_miss_a_target():
    found = recommended(*(built(Blueprint(*nodes)) for nodes in ((1, 1), (2, 2), (2, 1))))

    assert plain(found.deciding) == (
        "No variant meets every target, but only 2+1 recovers from every failed component without an administrator."
    )
    assert plain(found.gives_up[0]) == "If a site is lost, recovery needs an administrator (about 62 min)."
    assert found.price_request is None


def test_an_error_that_the_rival_does_not_have_outweighs_the_price():
    small, large = (built(Blueprint(nodes, nodes, witness=THIRD)) for nodes in (2, 3))
    project = Project(designs=(with_settings(small, "enabler", product=EnablerProduct.SRDF_CE), large))
    found = compare(project)

    assert found.recommendation.design == large.id
    assert "3+3 does not have the error" in plain(found.recommendation.deciding)
    assert OverviewTopic.WARNINGS in [row.topic for row in key_rows(found)]


def test_parts_in_equal_number_need_no_price():
    """4 × 30,000 against 6 × 19,500. Both have 192 cores to license, two arrays and the same links."""
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    found = recommended(large, small, prices=priced((large, 30_000), (small, 19_500)))

    assert (
        plain(found.deciding)
        == "3+3 and 2+2 both meet every target, but 3+3 costs 3,000 less and does no worse in any failure."
    )
    assert plain(*found.gives_up) == "In favour of 2+2: it has fewer servers (4 against 6)."
    assert (found.close_call, found.price_request) == ((large.id,), None)


def test_the_cheaper_variant_wins_although_the_other_has_better_outcomes():
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    found = recommended(small, large, prices=priced((large, 20_000), (small, 19_500)))

    assert (found.design, found.close_call) == (large.id, ())
    assert plain(*found.gives_up).startswith("In favour of 3+3: it ")


def test_without_prices_equal_licences_and_memory_leave_it_to_the_outcomes_and_ask_for_a_price():
    found = recommended(servers(2, 48, 768), servers(3, 32, 512))

    assert plain(found.deciding).startswith(
        "3+3 and 2+2 both meet every target with the same Windows licences and memory, but 3+3"
    )
    assert plain(found.price_request) == "2+2 may cost less; that depends on the prices of the servers."


@pytest.mark.parametrize(
    ("rival", "reason"),
    [
        ((2, 64, 512), "needs licences for fewer cores (192 against 256)"),
        ((2, 48, 1024), "needs less memory (3,072 GiB"),
    ],
)
def test_without_prices_fewer_licences_come_first_and_then_less_memory(rival, reason):
    assert f"but 3+3 {reason}" in plain(recommended(servers(*rival), servers(3, 32, 512)).deciding)


def test_no_price_is_asked_for_where_the_first_needs_less_of_everything():
    assert recommended(servers(3, 32, 512), servers(2, 32, 256)).price_request is None


def test_licences_in_unequal_number_need_a_price():
    """4 × 30,000 + 128 packs against 6 × 21,000 + 96 packs: 6,000 less, but 32 × 800 more."""
    large, small = servers(2, 64, 512), servers(3, 32, 512)
    offers = (large, 30_000), (small, 21_000)

    assert "prices of the Windows Server 2025 Datacenter licences." in plain(
        recommended(large, small, prices=priced(*offers)).price_request
    )
    assert "3+3 costs 19,600 less" in plain(recommended(large, small, prices=priced(*offers, licence=800)).deciding)


def test_an_unpriced_third_variant_does_not_hide_that_one_of_the_others_is_cheaper():
    lean, cheap, unpriced = servers(2, 32, 512, "lean"), servers(2, 32, 768, "cheap"), servers(2, 48, 512, "unpriced")

    assert recommended(lean, cheap, unpriced, prices=priced((lean, 30_000), (cheap, 20_000))).design == "cheap"


def test_a_witness_without_a_price_is_not_free():
    plain_one = with_settings(built(Blueprint(2, 1)), "quorum", automatic_failover_wanted=False)
    witnessed = with_quorum(plain_one, Shape(2, 1, THIRD, silent_primary=1)).evolve(id="witnessed", label="W")
    found = recommended(plain_one, witnessed)

    assert plain(found.deciding) == "2+1 and W both meet every target, but 2+1 needs no third site."
    assert found.price_request is None
    assert found.takeover is None  # a variant has it already


def test_a_total_without_the_servers_is_not_shown_beside_totals_with_them():
    known, unknown = servers(2, 48, 768), servers(3, 32, 512)
    project = Project(designs=(known, unknown), prices=priced((known, 30_000), licence=800))
    (cost,) = (row for row in key_rows(compare(project)) if row.topic is OverviewTopic.COST)

    assert [plain(cell.text) for cell in cost.answers] == [
        "at least 196,800",
        "Not fully priced",
    ]  # 4 × 30,000 + 96 × 800
    assert not any(cell.is_best for cell in cost.answers)


@pytest.mark.slow
def test_vms_that_stay_off_are_given_up_before_a_minute_of_downtime():
    """Twelve VMs of 4 GiB fit on two nodes of 40 GiB, but only nine on one."""
    designs = [servers(nodes, 16, 40) for nodes in (2, 3)]
    for node_id in ("p1", "p2"):
        designs = [changed(design, "nodes", node_id, memory_mib=128 * GIB) for design in designs]
    found = recommended(*designs)

    assert plain(found.gives_up[0]) == "If a site and then a node fail, 3 VMs stay off (none in 3+3)."


def test_a_variant_that_cannot_start_a_vm_ranks_last_however_cheap_it_is():
    small, large = (changed(servers(2, 16, gib, f"g{gib}"), "vms", "vm-01", memory=HUGE) for gib in (256, 512))

    assert recommended(small, large).design == large.id


def test_a_vm_that_cannot_start_is_worse_than_an_error():
    idle, faulty = Assessment(servers(2, 16, 256)), Assessment(servers(2, 16, 512))
    idle.idle_count, idle.stated_targets, idle.errors = 1, (), ()
    faulty.idle_count, faulty.stated_targets, faulty.errors = 0, (), (msg("An error"),)

    assert ranked([idle, faulty]) == (faulty, idle)


def test_a_variant_with_a_witness_gives_up_the_vms_that_stay_off_and_needs_a_third_site():
    compromise = built(Blueprint(2, 1))
    witnessed = with_quorum(compromise, Shape(2, 1, THIRD, silent_primary=1)).evolve(id="witnessed", label="W")

    assert list(map(plain, recommended(compromise, built(Blueprint(2, 2)), witnessed).gives_up)) == [
        "If a site and then a node fail, 6 VMs stay off (none in 2+2).",
        "It needs a third site; in favour of 2+1: it keeps all VMs running when a link or switch fails.",
    ]


def test_a_target_that_only_an_array_misses_is_put_down_to_the_array():
    """A lost site fails over in 1.7 min, a lost array in 3.5."""
    design = built(Blueprint(2, 2, witness=THIRD))
    cases = RecoveryTargets(None, None, is_automatic=True), RecoveryTargets(120, None, is_automatic=True)
    found = compare(Project(designs=(design.evolve(cluster=design.cluster.with_recovery_targets(*cases)),)))

    assert plain(key_rows(found)[0].answers[0].note) == "if an array fails"
    assert plain(*found.recommendation.gives_up).startswith("If an array fails, recovery takes longer than the RTO")


def test_equal_variants_keep_the_order_of_the_project_however_they_are_shown():
    project = Project(designs=(servers(2, 32, 512, "a"), servers(2, 32, 512, "b")))

    assert compare(project, ["b", "a"]).recommendation.design == "a"


def test_another_choice_is_set_beside_the_first():
    large, small = servers(2, 48, 768), servers(3, 32, 512)
    prices = priced((large, 30_000), (small, 19_500))
    project = Project(designs=(large, small), prices=prices, recommended=large.id, recommendation_reason="Full racks.")
    comparison = compare(project)
    choice = architects_choice(project, comparison)

    assert (choice.design, choice.reason) == (large.id, "Full racks.")
    assert plain(*choice.worse).startswith("Compared with “2+2”, “3+3” costs 3,000 less")
    assert plain(*choice.better) == "Compared with “3+3”, “2+2” has fewer servers (4 against 6)."
    assert architects_choice(project.evolve(recommended=small.id), comparison) is None


def test_stored_dismissals_are_reported_and_change_nothing():
    found = compare(Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 1)))))
    dismissed = with_priorities(found, Priorities(dismissed=("targets", "node-loss"))).recommendation

    assert (dismissed.design, dismissed.dismissed) == (found.recommendation.design, ("targets", "node-loss"))


def test_too_little_memory_to_restart_on_site_is_better_than_no_second_node():
    """Six VMs of 16 GiB do not fit into one node of 80 GiB."""
    single, tight = (
        changed_all(
            built(Blueprint(nodes, nodes, witness=THIRD, vm_memory_mib=16 * GIB)), "nodes", memory_mib=gib * GIB
        )
        for nodes, gib in ((1, 128), (2, 80))
    )

    assert "but 2+2 has a second local node" in plain(recommended(single, tight).deciding)


@pytest.mark.parametrize("product", ["activecluster", "srdf-ce"])
def test_synchronous_replication_over_1500_km_loses_even_to_a_manual_failover(product):
    stretched, replica = (
        built(Blueprint(2, 2, witness=THIRD, vms=2, era=Era.W2022, storage=StorageChoice(product_named(name))))
        for name in (product, "hyper-v-replica")
    )
    far = changed_all(stretched, "replication_links", distance_km=1500, rtt_us=15_000).evolve(id="far", label="Far")

    recommendation = recommended(far, replica)

    assert recommendation.design == replica.id
    assert "rules out Far." in plain(recommendation.deciding)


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
