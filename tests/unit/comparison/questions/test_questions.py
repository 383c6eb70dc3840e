"""The recommendation asks what could change it, says what would then win, and stops asking once it is answered."""

import json

import pytest

from designer.assessment.assess import assess
from designer.assessment.target_texts import targets_text
from designer.costs.price_rows import price_rows
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import ConfirmAssumptions, SetFact
from designer.editing.requirements.differences import WRITES
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.requirements import Tier
from designer.persistence.files import save
from designer.planning.generate import generate
from designer.planning.sizing.distance import with_site_distance
from tests.support.client_facts import edited, plain
from tests.support.commands import in_process
from tests.support.designs import changed_all
from tests.support.open_questions import (
    pool_or_arrays,
    project_of,
    stated_price,
    stretch_or_replicate,
    supported,
    variant_on,
    with_dear_routes,
)
from tests.support.prices import enter
from tests.support.recommendations import advice_on
from tests.support.tiers import STANDARD, tiered


def asked(project):
    """Return the first question on each topic."""
    return {question.topic: question for question in reversed(advice_on(project).questions)}


def totals(project):
    return [assess(design, project).total.amount for design in project.designs]


@pytest.mark.every_case
def test_the_smallest_concession_is_asked_for_and_names_the_variant_that_then_wins():
    project = stretch_or_replicate()
    question = asked(project)["targets"]

    assert "an administrator restarts 12 VMs" in plain(question.text)
    eased = edited(project, SetFact("storage-replica", question.field, value=False))
    assert advice_on(eased).design == "hyper-v-replica"
    # Who accepts manual recovery wants one, so a single site is no option. Two single hosts still are.
    assert [question.field for question in advice_on(eased).questions if question.topic == "targets"] == [
        "automatic-recovery"
    ]


@pytest.mark.every_case
def test_confirming_a_target_ends_its_question_in_all_variants():
    project = stretch_or_replicate()
    project = project.evolve(designs=tuple(design.evolve(is_proposal=True) for design in project.designs))

    confirmed = edited(project, ConfirmAssumptions("storage-replica", asked(project)["targets"].assumptions))

    assert asked(confirmed)["targets"].assumptions == ("restart-on-site",)  # the next one
    assert ["(defaults)" in plain(targets_text(it.designs[0])) for it in (project, confirmed)] == [True, False]
    assert all(design.is_proposal for design in confirmed.designs)
    assert all("automatic-site-recovery" in design.cluster.requirements.confirmed for design in confirmed.designs)


@pytest.mark.every_case
def test_automatic_recovery_is_not_asked_about_where_a_stated_target_rules_the_variant_out_too():
    project = edited(stretch_or_replicate(), SetFact("storage-replica", "site-rpo", 0))

    assert asked(project)["targets"].assumptions == ("restart-on-site",)


def one_or_two_sites():
    return project_of(variant_on("storage-replica", distance_km=0), variant_on("none", (2, 0), distance_km=0))


@pytest.mark.slow
@pytest.mark.parametrize(("distance_km", "assumptions"), [(15, [("restart-on-site",)]), (0, [])])
def test_one_site_is_not_offered_once_a_distance_is_stated(distance_km, assumptions):
    project = edited(one_or_two_sites(), SetFact("storage-replica", "distance", distance_km))

    assert [question.assumptions for question in advice_on(project).questions] == assumptions


@pytest.mark.slow
def test_two_targets_that_each_rule_out_a_variant_are_both_asked_about_the_larger_saving_first():
    single = variant_on("storage-replica", (1, 1)).evolve(id="single", label="single")
    project = project_of(variant_on("storage-replica"), variant_on("hyper-v-replica", (2, 1)), single)
    first, of_replica, of_single = totals(project)
    savings = {"automatic-site-recovery": first - of_replica, "restart-on-site": first - of_single}

    questions = advice_on(project).questions

    assert [question.field for question in questions] == sorted(savings, key=savings.get, reverse=True)
    assert {question.field: question.amount for question in questions} == pytest.approx(savings)


@pytest.mark.every_case
def test_confirming_that_a_site_loss_counts_does_not_confirm_automatic_recovery():
    question = asked(one_or_two_sites())["targets"]

    assert (plain(question.title), question.assumptions) == ("Must the VMs survive the loss of a site?", ("site-loss",))


@pytest.mark.every_case
def test_restart_on_site_is_asked_about_where_one_server_at_each_site_would_hold_the_vms():
    project = project_of(variant_on("storage-replica"))
    question = asked(project)["targets"]

    assert "one server at each site" in plain(question.text)
    assert totals(project_of(variant_on("storage-replica", (1, 1))))[0] < 0.9 * totals(project)[0]
    assert "targets" not in asked(edited(project, ConfirmAssumptions("storage-replica", question.assumptions)))
    assert "targets" not in asked(project_of(variant_on("storage-replica", vms=250)))
    assert "targets" not in asked(project_of(variant_on("s2d-stretch")))  # each of its pools needs two nodes


@pytest.mark.every_case
@pytest.mark.parametrize(("mirror", "is_asked"), [("s2d-campus", True), ("storage-replica", False)])
def test_restart_on_site_is_asked_about_where_it_lets_replica_win_against_a_mirror(mirror, is_asked):
    def variant(product, nodes):
        """The target is assumed only for more than 20 VMs."""
        return generate(with_site_distance(variant_on(product, nodes, vms=21), 0))

    project = project_of(variant(mirror, (2, 2)), variant("hyper-v-replica", (2, 1)), drive=3000)
    project = edited(project, SetFact(mirror, "automatic-site-recovery", value=False))
    (single,) = totals(project_of(variant(mirror, (1, 1)), drive=3000))

    assert advice_on(project).design == "hyper-v-replica"
    assert ("targets" in asked(project), single < totals(project)[1]) == (is_asked, is_asked)


@pytest.mark.every_case
def test_a_route_that_the_vms_own_traffic_would_fill_is_asked_about():
    project = project_of(variant_on("storage-replica"))
    assert "routes" not in asked(project)
    rate_mbit = project.designs[0].routes[0].rate_mbit
    limited = edited(project, SetFact("storage-replica", "max-link", rate_mbit))

    question = asked(edited(limited, SetFact("storage-replica", "vm-traffic", rate_mbit // 12)))["routes"]

    assert "to carry the load alone" in plain(question.text)


@pytest.mark.every_case
def test_the_price_of_an_array_at_which_the_winner_changes_is_given():
    project = pool_or_arrays()
    with_pool, without_arrays = totals(enter(project, "array", 0))
    # Two arrays, each with five years of support at a tenth of its price. In this tie, the lower total wins.
    price = (with_pool - without_arrays) / 2 / 1.5

    question = asked(project)["storage"]

    assert plain(question.text).startswith(f"storage-replica wins at or below {price // 1000:.0f},000 EUR per array.")


@pytest.mark.every_case
def test_a_pool_that_costs_a_fifth_more_is_not_tied_with_arrays():
    """Its drives make the servers' estimate so large that a third of it alone would close the gap."""
    project = pool_or_arrays(drive_tib=2800)
    with_pool, with_arrays = totals(project)

    assert 1.15 < with_pool / with_arrays < 1.3
    assert (advice_on(project).design, advice_on(project).tied_with) == ("storage-replica", ())
    assert plain(asked(project)["storage"].text).startswith("s2d-stretch wins at or above")


@pytest.mark.every_case
def test_the_pool_is_asked_for_after_the_arrays_and_then_nothing():
    project = pool_or_arrays()
    project = enter(project, asked(project)["storage"].part_kind, 20_000)
    question = asked(project)["storage"]

    assert plain(question.title) == "What do servers with drives cost?"
    assert "storage" not in asked(enter(project, question.part_kind, 25_000))


@pytest.mark.every_case
def test_no_price_is_asked_for_that_could_not_change_the_order():
    """With free drives, the pool is cheaper than arrays at any plausible price."""
    assert "storage" not in asked(pool_or_arrays(drive_tib=0))


@pytest.mark.slow
def test_a_tie_asks_for_the_estimate_that_makes_it_until_its_parts_have_prices():
    small = changed_all(variant_on("storage-replica", (3, 3)), "nodes", memory_mib=128 * 1024, cores_per_socket=8)
    large = changed_all(variant_on("storage-replica"), "nodes", memory_mib=480 * 1024, cores_per_socket=12)
    project = project_of(small.evolve(id="small", label="small"), large)

    for price in (17_000, 26_000):
        question = asked(project)["prices"]
        label, winning, losing = stated_price(question)
        winners = [advice_on(enter(project, question.part_kind, typed)).design for typed in (winning, losing)]
        assert plain(question.title) == "Is there a quotation for the servers?"
        assert label == winners[0] != winners[1] == advice_on(project).design
        project = enter(project, question.part_kind, price)

    assert "prices" not in asked(project)


@pytest.mark.every_case
@pytest.mark.parametrize(("distance_km", "can_be_confirmed"), [(0, False), (20, True)])
def test_the_distance_is_asked_for_until_it_is_stated(distance_km, can_be_confirmed):
    designs = (variant_on(name, distance_km=distance_km) for name in ("storage-replica", "hyper-v-replica"))
    project = project_of(*designs)
    question = asked(project)["distance"]

    assert plain(question.text).endswith(
        "too far apart for a synchronous mirror, hyper-v-replica comes closest to the targets."
    )
    assert bool(question.assumptions) is can_be_confirmed
    assert "distance" not in asked(edited(project, SetFact("storage-replica", "distance", 20)))
    assert advice_on(edited(project, SetFact("storage-replica", "distance", 900))).design == "hyper-v-replica"


@pytest.mark.every_case
def test_an_asynchronous_copy_needs_no_distance():
    assert asked(Project(designs=(variant_on("hyper-v-replica", distance_km=0),))) == {}


@pytest.mark.every_case
@pytest.mark.parametrize(("is_busy", "cause"), [(False, "to empty a site"), (True, "migrate between")])
def test_the_routes_are_asked_about_where_their_rate_decides(is_busy, cause):
    project = with_dear_routes(is_busy=is_busy)
    question = asked(project)["routes"]
    slower = question.slower_routes
    edits = [SetProperty(slower.design, route_id, "rate_mbit", slower.rate_mbit) for route_id in slower.route_ids]

    assert cause in plain(question.text)
    assert plain(question.text).endswith("needs only 1 Gbit/s, at which storage-replica would rank first.")
    slowed = edited(project, *edits)
    assert (advice_on(project).design, advice_on(slowed).design) == ("hyper-v-replica", "storage-replica")
    assert "routes" not in asked(slowed)

    busier = SetFact("storage-replica", "vm-traffic", 10)  # 100 VMs then fill 1 Gbit/s without any storage traffic
    assert "routes" not in asked(edited(project, busier))
    assert plain(asked(edited(slowed, busier))["routes"].title) == "Is 1 Gbit/s between the sites enough?"
    assert "routes" not in asked(edited(project, ConfirmAssumptions("hyper-v-replica", question.assumptions)))


@pytest.mark.every_case
@pytest.mark.parametrize("product", ["storage-replica", "hyper-v-replica"])
def test_assumed_writes_are_asked_about_while_they_set_the_rate_of_the_routes(product):
    """12 VMs of 20 TiB, of which an assumed 5 % change a day, write over 1 Gbit/s even on average."""
    project = project_of(generate(changed_all(variant_on(product), "vms", disk_gib=20_480)))

    question = asked(project)["routes"]

    assert (plain(question.title), question.field) == ("How much do the VMs write?", WRITES)
    assert "routes" not in asked(project_of(generate(changed_all(project.designs[0], "vms", write_mib_s=12.0))))
    assert "routes" not in asked(project_of(variant_on(product)))


@pytest.mark.every_case
def test_assumed_writes_are_asked_about_where_they_need_more_than_can_be_had():
    """The same 12 VMs of 20 TiB, with at most 1 Gbit/s. An entered 1 MiB/s each is about 100 Mbit/s in all."""

    def limited(**sizes):
        products = ("storage-replica", "hyper-v-replica")
        designs = (generate(changed_all(variant_on(name), "vms", disk_gib=20_480, **sizes)) for name in products)
        return edited(project_of(*designs), SetFact("storage-replica", "max-link", 1000))

    def about_writes(project):
        return [plain(question.text) for question in advice_on(project).questions if question.field == WRITES]

    (text,) = about_writes(limited())

    assert text.startswith("At the write rate that we assumed, ")
    assert "storage-replica" in text
    assert text.endswith("would need more than the available 1 Gbit/s.")
    assert about_writes(limited(write_mib_s=1.0)) == []


@pytest.mark.every_case
def test_typing_our_estimate_of_a_server_with_drives_changes_no_total():
    """The plain server is quoted with cheap support, which the other must go on following."""
    project = pool_or_arrays()
    plain_server, pool_server = (assess(design, project).total.parts[0] for design in reversed(project.designs))
    quoted = project.evolve(prices=project.prices.with_price(plain_server.part.kind, Price(once=30_000, yearly=500)))
    estimate = assess(quoted.designs[0], quoted).total.parts[0].estimate

    typed = quoted.evolve(prices=quoted.prices.with_price(pool_server.part.kind, Price(once=estimate.once)))

    assert totals(typed) == pytest.approx(totals(quoted))


@pytest.mark.every_case
def test_three_questions_at_most_come_with_the_largest_amount_first(tmp_path):
    products = {"s2d-stretch": (2, 2), "storage-replica": (2, 2), "hyper-v-replica": (2, 1), "none": (2, 0)}
    project = project_of(
        *(supported(variant_on(name, nodes, vms=100, distance_km=0)) for name, nodes in products.items()),
        drive_tib=1500,
    )
    save(project, tmp_path / "p.geocluster")

    printed = json.loads(in_process("compare", tmp_path / "p.geocluster", "--json").stdout)["recommendation"]
    questions = advice_on(project).questions

    assert [question.amount for question in questions] == sorted(question.amount for question in questions)[::-1]
    assert printed["open_questions"] == [{"id": it.topic.value, "text": str(it.paragraph)} for it in questions]
    assert {it["id"] for it in printed["open_questions"]} == {"targets", "storage", "distance"}


@pytest.mark.slow
def test_the_winner_stays_when_links_that_were_quoted_without_rent_get_another_rate():
    """Every part costs 1,000, except a server with drives. Rent for its faster links would sink the arrays."""
    project = project_of(variant_on("storage-replica"), variant_on("s2d-stretch"))
    for row in price_rows(project):
        project = enter(project, row.kind, 1000, 0)
    project = enter(project, assess(project.designs[1], project).total.parts[0].part.kind, 5000, 0)
    on_arrays = project.designs[0]
    edits = [SetProperty(on_arrays.id, route.id, "rate_mbit", 2 * route.rate_mbit) for route in on_arrays.routes]

    faster = edited(project, *edits)

    assert advice_on(project).design == advice_on(faster).design == "storage-replica"
    assert assess(faster.designs[0], faster).total.yearly == 0


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("members", "scope"),
    [
        ([(STANDARD, slice(9))], " for the 3 VMs without a tier"),
        ([(STANDARD, slice(9)), (Tier(name="Office"), slice(9, 11))], " for Office and the 1 VM without a tier"),
        ([(Tier(name="Office"), slice(9))], ""),
    ],
)
def test_the_question_names_the_vms_whose_tiers_have_not_answered_it(members, scope):
    project = project_of(*(generate(tiered(design, *members)) for design in stretch_or_replicate().designs))

    assert plain(asked(project)["targets"].title) == f"Must recovery from a lost site be automatic{scope}?"
