"""When totals are tied, and which differences in outcome then decide."""

from copy import replace
from itertools import permutations
from math import inf

import pytest

from designer.analysis.availability.outages import Minutes
from designer.assessment import targets
from designer.assessment.assess import Assessment
from designer.assessment.downtime import SHIPPED
from designer.assessment.effects import SingleEffects
from designer.assessment.memory_left import Fit
from designer.base.texts import msg
from designer.comparison.criterion import Criterion, CriterionValue
from designer.comparison.ranking.measures import (
    DOWNTIME,
    OUTCOMES,
    OverviewTopic,
    is_noticeably_shorter,
    memory_fit,
    time_text,
)
from designer.comparison.ranking.order import (
    are_tied,
    deciding_measure,
    difference_of,
    is_cheaper_and_better,
    ranked,
    recovers_better,
    winner_with_support,
)
from designer.comparison.recommend import recommendation_of
from designer.comparison.ties import tied
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.difference import cost_difference
from designer.costs.estimates import EstimateKind, PriceEstimate
from designer.costs.parts import parts_of
from designer.costs.pricing import PartCost
from designer.costs.total import TotalCost
from designer.model.prices import Price, PriceList
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed, with_settings

DESIGN = build(Blueprint(1, 1, vms=3))


def down_for(minutes, error):
    variant = Assessment(DESIGN)
    variant.downtime = Minutes(repair=minutes, unjudged=error)
    return variant


def quoted(server_price, off_count=3, design=DESIGN, currency=None):
    """Two servers at this price; all other parts are the same. A double failure leaves ``off_count`` VMs off."""
    prices = PriceList(currency=currency)
    for part in parts_of(design):
        prices = prices.with_price(part.kind, Price(once=1000, yearly=0))
    variant = Assessment(design, prices=prices.with_price(parts_of(design)[0].kind, Price(once=server_price, yearly=0)))
    variant.site_then_node = replace(variant.site_then_node, left_off=tuple(vm.id for vm in design.vms[:off_count]))
    return variant


@pytest.mark.parametrize(("price", "is_tie"), [(10_299, True), (10_300, False)])
def test_totals_are_tied_below_three_per_cent_of_the_differing_parts_of_both(price, is_tie):
    """10,300 and 9,700 differ by 600, which is 3 % of 20,000."""
    dear, cheap = quoted(price).total, quoted(9_700).total

    assert cost_difference(dear, cheap).is_tie is is_tie
    assert cost_difference(cheap, dear).is_tie is is_tie


def part(amount, kind=EstimateKind.SERVERS, *, is_estimated=True):
    item = BomItem(f"{kind}/{amount}", PartGroup.OTHER, msg("Repository"), 1)
    if is_estimated:
        return PartCost(item, 5, estimate=PriceEstimate(kind, amount), kind=kind)
    return PartCost(item, 5, Price(once=amount), kind=kind)


def difference(parts, reference_parts):
    return cost_difference(TotalCost("EUR", 5, tuple(parts)), TotalCost("EUR", 5, tuple(reference_parts)))


@pytest.mark.parametrize(("price", "is_tie"), [(39_999, True), (40_000, False), (20_001, True), (20_000, False)])
def test_totals_are_tied_if_an_estimate_that_is_a_third_off_would_change_their_order(price, is_tie):
    circuit, server = part(30_000, EstimateKind.CIRCUITS), part(price, is_estimated=False)

    assert difference([circuit], [server]).is_tie is is_tie
    assert difference([server], [circuit]).is_tie is is_tie


@pytest.mark.parametrize(
    ("kind", "is_tie"), [(EstimateKind.ARRAYS, False), (EstimateKind.LOCAL_DISKS, False), (EstimateKind.FABRICS, True)]
)
def test_the_estimates_of_servers_and_storage_are_off_together(kind, is_tie):
    """90,000 against 80,000. Alone, a third of 60,000 would change the order; a third of the 10,000 cannot."""
    assert difference([part(30_000), part(60_000, kind)], [part(80_000)]).is_tie is is_tie


@pytest.mark.parametrize(("shared_amount", "is_tie"), [(600_000, True), (400_000, False)])
def test_between_nearly_equal_totals_all_estimates_may_be_off_at_once(shared_amount, is_tie):
    """The gap of 17,000 is more than a third of 48,000, and less than a third of 79,000. It is 2.6 % or 3.8 %."""
    shared = part(shared_amount, EstimateKind.FABRICS, is_estimated=False)
    dear, cheap = [shared, part(48_000, EstimateKind.CIRCUITS)], [shared, part(31_000)]

    assert difference(dear, cheap).is_tie is is_tie
    assert difference(cheap, dear).is_tie is is_tie


def test_beside_a_quotation_of_its_kind_only_the_difference_is_uncertain():
    assert not difference([part(110_000)], [part(100_000, is_estimated=False)]).is_tie


def test_the_same_parts_cancel_out_and_are_tied():
    same = difference([part(30_000)], [part(30_000)])

    assert (same.added, same.omitted, same.is_tie) == ((), (), True)


@pytest.mark.parametrize(
    ("amount", "is_estimated", "is_close"),
    [(10_499, True, True), (10_500, True, False), (10_600, False, True), (10_700, False, False)],
)
def test_a_tie_that_rests_on_an_estimate_is_called_similar_only_below_five_per_cent(amount, is_estimated, is_close):
    """Without an estimate, 600 is under 3 % of 20,600, and 700 is over 3 % of 20,700."""
    circuit = part(amount, EstimateKind.CIRCUITS, is_estimated=is_estimated)

    assert difference([circuit], [part(10_000, is_estimated=False)]).is_close is is_close


@pytest.mark.parametrize(
    ("amount", "text"),
    [(10_000, "the same"), (10_040, "under 1\u00a0% more"), (9300, "about 7\u00a0% less")],
)
def test_a_difference_in_per_cent_is_rounded_but_never_to_nothing(amount, text):
    assert str(difference([part(amount)], [part(10_000)]).percent_text) == text


@pytest.mark.every_case
def test_a_chain_of_ties_lets_no_clearly_dearer_variant_win_in_any_order():
    """Neighbours are 2.4 % apart, and the ends 4.8 %. Each dearer variant leaves one VM fewer off."""
    cheap, middle, dear = quoted(10_000, off_count=3), quoted(10_500, off_count=2), quoted(11_000, off_count=1)

    for variants in permutations((cheap, middle, dear)):
        assert ranked(variants) == (middle, cheap, dear)


@pytest.mark.parametrize(
    ("price", "off_count", "wins"), [(10_100, 15, False), (10_100, 14, False), (10_100, 13, True), (10_000, 15, True)]
)
def test_more_vms_that_run_are_worth_money_from_a_tenth_of_all(price, off_count, wins):
    """The rival costs 10,000 a server, and leaves 16 of 30 VMs off after a double failure."""
    design = build(Blueprint(1, 1, vms=30, vm_memory_mib=1024))
    better, rival = quoted(price, off_count, design), quoted(10_000, 16, design)

    for variants in permutations((better, rival)):
        assert (ranked(variants)[0] is better) is wins


@pytest.mark.parametrize(("error", "decides"), [(1.4, True), (1.5, False), (1.6, False)])
def test_less_downtime_breaks_no_tie_and_is_marked_only_beyond_both_errors(error, decides):
    worse, better = down_for(8, error), down_for(5, error)
    cells = tuple(CriterionValue(minutes, msg("Availability"), error=error) for minutes in (8, 5))

    assert ranked((worse, better))[0] is worse
    assert DOWNTIME.is_ahead(better, worse) is decides
    assert Criterion("minutes-per-year", msg("Availability"), "min", "lower", cells).best == ((1,) if decides else ())


@pytest.mark.parametrize(
    ("time_s", "other_s", "is_noticed"),
    [
        (126, 144, False),
        (20, 75, False),
        (20, 80, False),
        (3000, 3600, False),
        (120, 200, True),
        (7200, inf, True),
        (inf, inf, False),
    ],
)
def test_a_time_counts_if_it_is_shorter_by_a_quarter_and_by_a_minute(time_s, other_s, is_noticed):
    assert is_noticeably_shorter(time_s, other_s) is is_noticed


def test_ties_are_transitive_in_any_order():
    keys = {(1, 3): 1, (2, 5): 1, (4, 4.5): 1, (5, 6): 1, (7, 8): 7}

    for intervals in permutations(keys):
        assert tied(intervals) == [keys[interval] for interval in intervals]


@pytest.mark.parametrize(("error", "is_met"), [(0.25, True), (0.26, False)])
def test_a_target_is_met_only_with_the_whole_error(monkeypatch, error, is_met):
    """Five nines allow 5.256 minutes."""
    monkeypatch.setattr(targets, "annual_minutes", lambda *_: Minutes(repair=5, unjudged=error))
    checks = targets.check_targets(with_settings(DESIGN, "targets", availability_percent=99.999), SHIPPED)

    (check,) = (check for check in checks if check.id == "availability")

    assert check.is_met is is_met
    assert ("too close" in str(check.result)) is not is_met


def test_a_variant_that_is_slightly_cheaper_and_better_is_called_that():
    found = recommendation_of((quoted(10_100, off_count=3), quoted(10_000, off_count=2)))

    assert "is cheaper and better: it leaves fewer VMs down" in str(found.deciding)
    reason = "It costs 200\u00a0EUR more, mainly for servers, and 1+1 leaves fewer VMs down"
    assert str(found.runner_up.text).startswith(reason)
    assert (found.tied_with, found.price_request, found.step_up) == ((), None, None)


@pytest.mark.parametrize("is_slower", [False, True])
def test_a_step_up_is_worse_in_nothing(is_slower):
    """The dearer variant leaves fewer VMs off after a double failure, but its VMs may take an hour to start."""
    design = with_settings(DESIGN, "timings", vm_boot_ms=3_600_000) if is_slower else DESIGN

    found = recommendation_of((quoted(10_000), quoted(20_000, off_count=1, design=design)))

    assert (found.step_up is None) is is_slower


def test_a_variant_with_an_error_is_not_tied_with_one_of_the_same_total():
    faulty = quoted(10_000)
    faulty.errors = (*faulty.errors, msg("An error"))

    assert not are_tied(quoted(10_000), faulty)


@pytest.mark.parametrize(
    ("price", "boot_ms", "is_both"), [(9999, 60_000, True), (10_000, 60_000, False), (9999, 3_600_000, False)]
)
def test_a_variant_is_cheaper_and_better_only_if_it_costs_less_and_is_worse_in_nothing(price, boot_ms, is_both):
    variant = quoted(price, off_count=1, design=with_settings(DESIGN, "timings", vm_boot_ms=boot_ms))

    assert is_cheaper_and_better(variant, quoted(10_000)) is is_both


def test_at_the_same_total_even_a_restart_that_is_seconds_quicker_wins():
    design = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=3))
    quicker = quoted(10_000, design=with_settings(design, "timings", vm_boot_ms=30_000))

    for variants in permutations((quicker, quoted(10_000, design=design))):
        assert ranked(variants)[0] is quicker


def test_memory_is_judged_by_the_worse_of_the_two_lost_sites():
    """Three VMs of 4 GiB fit into P1, but not into an S1 of 8 GiB."""
    design = build(Blueprint(1, 1, WitnessPlace.THIRD, vms=3))

    assert memory_fit(Assessment(changed(design, "nodes", "s1", memory_mib=8192))) is Fit.OFF


def losing(loss_s):
    """Return a variant in which every single failure loses this much data."""
    variant = Assessment(DESIGN)
    effects = ((kind, replace(effect, final_rpo_s=loss_s)) for kind, effect in variant.singles.by_kind)
    variant.singles = SingleEffects(tuple(effects))
    return variant


@pytest.mark.parametrize(("loss_s", "other_loss_s", "is_better"), [(0, 30, True), (30, 60, False), (300, 900, True)])
def test_less_lost_data_counts_if_it_is_none_at_all_or_noticeably_less(loss_s, other_loss_s, is_better):
    assert recovers_better(losing(loss_s), losing(other_loss_s)) is is_better


def starting_in(boot_s, server_price, server_count=2):
    """Return a variant whose VMs boot in this time. Its total is that of two servers, however many it counts."""
    design = with_settings(build(Blueprint(1, 1, WitnessPlace.THIRD, vms=3)), "timings", vm_boot_ms=1000 * boot_s)
    variant = quoted(server_price, design=design)
    [lot] = variant.hardware.lots
    variant.hardware = replace(variant.hardware, lots=(replace(lot, count=server_count),))
    return variant


@pytest.mark.parametrize(("price", "server_count", "wins"), [(10_100, 2, True), (10_000, 3, True), (10_100, 3, False)])
def test_a_shorter_time_decides_a_tie_unless_it_takes_both_more_servers_and_more_money(price, server_count, wins):
    quick, slow = starting_in(60, price, server_count), starting_in(300, 10_000)

    measure = deciding_measure(quick, slow)

    assert (ranked((slow, quick))[0] is quick) is wins
    assert (measure and measure.topic) is (OverviewTopic.NODE if wins else None)


def test_support_is_not_asked_for_where_it_would_only_let_a_third_variant_win():
    """With its support, the cheapest would undercut the dearest, and so leave the first place to the middle one."""
    cheap, middle, dear = quoted(10_000, off_count=3), quoted(10_500, off_count=2), quoted(11_000, off_count=1)
    cheap.awaits_support = True

    assert ranked((cheap, middle, dear))[0] is dear
    assert winner_with_support((cheap, middle, dear)) is None


def test_without_an_exchange_rate_a_complete_bill_is_compared_as_typed_only_with_another():
    """Beside a variant without prices, both are estimated in euros, and the same parts cost the same."""
    in_gold = quoted(10, currency="XAU")
    unpriced = Assessment(DESIGN, prices=PriceList(currency="XAU"))

    assert difference_of(quoted(13, currency="XAU"), in_gold).amount == 2 * 3
    assert difference_of(unpriced, in_gold).amount == 0


def measure_of(topic):
    return next(measure for measure in OUTCOMES if measure.topic is topic)


@pytest.mark.parametrize(("off_count", "is_ahead"), [(2, False), (3, True)])
def test_the_tenth_of_all_vms_is_that_of_the_variant_with_more(off_count, is_ahead):
    of_thirty = quoted(10_000, off_count, build(Blueprint(1, 1, vms=30, vm_memory_mib=1024)))

    assert measure_of(OverviewTopic.SITE_THEN_NODE).is_ahead(quoted(10_000, off_count=0), of_thirty) is is_ahead


def test_only_a_lead_after_a_double_failure_is_said_to_leave_out_the_growth():
    growing = quoted(10_000, 1, with_settings(DESIGN, "requirements", workload_growth_percent=20))

    assert "at today's load" in str(measure_of(OverviewTopic.SITE_THEN_NODE).advantage(growing, quoted(10_000)))
    assert "at today's load" not in str(measure_of(OverviewTopic.SITE).advantage(growing, quoted(10_000)))


def test_a_recovery_that_never_comes_is_shown_as_lasting_until_repair():
    assert (str(time_text(inf)), str(time_text(30))) == ("until repair", "30\u00a0s")
