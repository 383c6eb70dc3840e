"""Each tier is judged by its own VMs, and a missed target names it."""

import re

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.drawbacks import drawbacks
from designer.assessment.effects import evaluated
from designer.assessment.failure_lines import failure_lines
from designer.assessment.requirement_table.table import judged_table
from designer.assessment.risk_texts import line_explanation, what_happens
from designer.assessment.target_texts import result_sentence, targets_text
from designer.comparison.ranking.common_targets import have_different_targets, on_common_targets
from designer.comparison.summary import quotes
from designer.costs.bom_item import PartGroup
from designer.costs.parts import parts_of
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.model.era import Era
from designer.model.policy import FailureCase
from designer.model.prices import Price, PriceList
from designer.model.project import Project
from designer.model.requirements import Tier, TierTargets
from designer.model.tiers import start_priority
from designer.planning.blueprint import Blueprint, build
from designer.planning.generate import generate
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.cluster.fault_syntax import parse_target
from tests.support.client_facts import plain
from tests.support.designs import with_settings
from tests.support.estates import estate
from tests.support.prices import row
from tests.support.shipped import sample_project
from tests.support.tiers import ERP, STANDARD, TEST, tiered
from tests.support.unstretched import replicated, single_site


def three_tiers(design):
    return tiered(design, (TEST, slice(4)), (ERP, slice(10, 12)), (STANDARD, slice(4, 10)))


def missed(variant):
    return {(check.tier, check.id) for check in variant.missed_targets if check.case is FailureCase.SITE}


@pytest.fixture(scope="module")
def replica():
    return Assessment(three_tiers(replicated()))


def test_tiers_set_the_start_order_and_the_priorities(replica):
    design = replica.design
    order = [(vm.tier, start_priority(design, vm)) for vm in in_start_order(design, design.vms)]

    assert order == [("ERP", "high")] * 2 + [("Standard", "medium")] * 6 + [("Test", "low")] * 4


def test_a_cluster_without_priorities_has_no_order_of_tiers():
    design = three_tiers(build(Blueprint(2, 2, vms=12, era=Era.W2008R2SP1)))

    assert in_start_order(design, design.vms) == list(design.vms)


@pytest.mark.every_case
def test_a_missed_target_names_its_tier(replica):
    assert missed(replica) == {("ERP", "rto"), ("ERP", "rpo")}
    assert all("ERP" in str(result_sentence(check)) for check in replica.missed_targets)
    assert "ERP (target missed)" in str(quotes.verdict(replica, judged_table(replica)).reason)
    assert "4 VMs stay off as planned" in plain(drawbacks(replica)[-1])
    assert "targets are missed for ERP" in plain(drawbacks(replica)[-1])


@pytest.mark.every_case
def test_a_tier_that_may_stay_off_is_not_given_as_the_reason_for_another_missed_target():
    design = generate(tiered(estate("storage-replica", (2, 2), 12, distance_km=30), (TEST, slice(4))))
    limited = Assessment(with_settings(design, "requirements", max_link_mbit=10))

    first, second = map(plain, drawbacks(limited))

    assert first.startswith("It misses the target for available bandwidth")
    assert "cannot work" in second
    assert "as planned" not in first + second


@pytest.mark.every_case
def test_the_first_tier_is_back_first(replica):
    """30 min to decide, 10 s for each VM so far, 1 min to boot and 5 min for the addresses."""
    site = (check for check in replica.targets if (check.id, check.case) == ("rto", FailureCase.SITE))

    assert {check.tier: check.effect.rto_s for check in site} == {"ERP": 2160 + 20, "Standard": 2160 + 80}


@pytest.mark.every_case
def test_the_targets_name_a_tier_that_relies_on_backup(replica):
    assert "Test (restored from backup)" in str(targets_text(replica.design))


def test_one_site_misses_only_the_tiers_that_must_survive():
    assert {tier for tier, _ in missed(Assessment(three_tiers(single_site())))} == {"ERP", "Standard"}


@pytest.mark.every_case
def test_a_tier_loses_the_data_of_its_own_interval():
    design = replicated()
    design = design.evolve(vms=(design.vms[0].evolve(replica_interval_s=30), *design.vms[1:]))
    fast, slow = (Tier(name=name, site=TierTargets(rpo_s=120)) for name in ("Fast", "Slow"))

    assert missed(Assessment(tiered(design, (fast, slice(1)), (slow, slice(1, None))))) == {("Slow", "rpo")}


@pytest.mark.every_case
@pytest.mark.parametrize("eased", [ERP.evolve(from_backup=True), STANDARD])
def test_no_variant_is_ahead_because_its_tiers_ask_less(replica, eased):
    lenient = Assessment(tiered(replica.design, (eased, slice(10, 12))))

    assert not missed(lenient)
    assert have_different_targets((lenient.design, replica.design))
    assert [missed(it) for it in on_common_targets((lenient, replica))] == [{("ERP", "rto"), ("ERP", "rpo")}] * 2


@pytest.fixture(scope="module")
def stretched():
    return sample_project("stretch-or-replicate").design("three-plus-three")


@pytest.mark.parametrize("event", ["site:site-p", "nodes:site-p", "array:array-p"])
def test_vms_that_are_kept_local_stay_off_as_planned_and_the_others_recover(stretched, event):
    effect = evaluated(stretched, parse_target(event, stretched))

    assert effect.is_automatic
    assert "40 VMs stay off as planned" in plain(effect.impact.text)


@pytest.mark.slow
def test_every_class_of_failures_reports_the_vms_that_stay_off_as_planned(stretched):
    classes = [it for it in Assessment(stretched).failure_classes if it.worst.left_out_note]

    assert len(classes) > 1
    for failure in classes:
        *_, last = failure_lines(stretched, failure.worst)
        assert "40 VMs stay off as planned" in plain(line_explanation(stretched, failure, last))


@pytest.mark.slow
def test_the_counts_of_a_line_never_exceed_the_vms_of_its_tiers(stretched):
    for failure in Assessment(stretched).failure_classes:
        for line in failure_lines(stretched, failure.worst):
            said = plain(what_happens(stretched, failure.of_line(line)))
            members = [vm for vm in stretched.vms if vm.tier in line.tiers or not line.tiers]
            assert sum(map(int, re.findall(r"(\d+) (?:VM|wait)", said))) <= len(members), said


def test_the_smaller_array_of_the_second_site_is_estimated_from_the_former_price(replica):
    (both,) = (part for part in parts_of(replica.design) if part.group is PartGroup.ARRAYS)
    project = Project(designs=(replica.design,), prices=PriceList().with_price(both.kind, Price(once=900)))

    resized = revise(project, Regenerate((replica.design.id,))).project

    first, second = (part for part in parts_of(resized.designs[0]) if part.group is PartGroup.ARRAYS)
    assert (both.count, first.count, second.count) == (2, 1, 1)
    assert first.kind != second.kind
    assert not resized.prices.price_of(second.kind).is_entered
    assert 0 < row(resized, second.kind).estimate.once < 900
