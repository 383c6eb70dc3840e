"""Findings, figures and the price of two clusters with a product other than Hyper-V Replica."""

import re

import pytest

from designer.analysis.caveats import caveats
from designer.assessment.sizing_table import line_sizes
from designer.costs.bill import costs
from designer.costs.parts import product_parts
from designer.model.prices import Price, PriceList, TypedPrice
from designer.model.replica import ReplicaProduct
from tests.support.designs import changed, with_settings
from tests.support.findings import found
from tests.support.replica_findings import REPLICA_CASES, ten_terabytes
from tests.support.unstretched import replicated

OF_REPLICA = re.compile(r"Hyper-V Replica|[Bb]roker|Kerberos|\b[Ll]ogs?\b|S27\d")


def other(design, **settings):
    return with_settings(design, "replica", product=ReplicaProduct.OTHER, **settings)


@pytest.mark.parametrize("rule", REPLICA_CASES)
def test_only_the_shared_rules_apply_and_none_speaks_of_replica(rule):
    findings = found(other(REPLICA_CASES[rule][0]()), rule)

    assert bool(findings) == (rule not in {"HR06", "HR09", "HR13", "HR15", "HR16", "HR17", "HR19"})
    assert not any(OF_REPLICA.search(f"{finding.message} {finding.remedy} {finding.source}") for finding in findings)


def test_figures_and_caveats_do_not_speak_of_replica():
    design = other(replicated())

    assert not any(OF_REPLICA.search(f"{row.title} {row.reason}") for row in line_sizes(design))
    assert {caveat.id for caveat in caveats(design)} & {"replica-times", "other-replication"} == {"other-replication"}


@pytest.mark.parametrize(("mbit", "expected"), [(50, ["error"]), (100, [])])
def test_a_days_changes_must_be_sent_within_the_day(mbit, expected):
    """500 GB take 27.8 h at 80 % of 50 Mbit/s."""
    assert [finding.severity for finding in found(other(ten_terabytes(mbit), interval_s=86_400), "HR02")] == expected


@pytest.mark.parametrize("schedule", [{"replica_interval_s": 3600}, {"replica_history_h": 25}])
def test_only_hyper_v_limits_a_vms_own_schedule(schedule):
    design = changed(replicated(), "vms", "vm-01", **schedule)

    assert [finding.subjects for finding in found(design, "HR09")] == [("vm-01",)]
    assert not found(other(design), "HR09")


@pytest.mark.parametrize("names", [("", "A/B"), ("A", "B"), ("A", "")])
def test_a_price_stays_with_the_name_that_it_was_typed_for(names):
    old, new = (other(replicated(), product_name=name) for name in names)
    (part,) = product_parts(old)
    prices = PriceList(items=(TypedPrice(kind=part.kind, price=Price(once=9000)),))

    assert (costs(new, prices), costs(old, prices).total) == (None, 9000)
