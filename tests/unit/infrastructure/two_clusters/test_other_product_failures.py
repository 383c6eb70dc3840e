"""The failure table of two clusters with another product. It is derived, and no vendor's."""

from math import inf

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.effects import evaluated
from designer.comparison.diff.change_texts import altered_texts
from designer.comparison.diff.difference import difference
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary.key_rows import detail_rows, rows_before_downtime
from designer.costs.licences import licence_counts
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.infrastructure.two_clusters.sizing import ReplicaLoad
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.workload import StartPriority
from designer.resilience.cluster.fault_syntax import parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from designer.resilience.failover.replica_failover import planned_failovers
from designer.resilience.failover.replica_logs import seconds_until_full
from designer.resilience.network.ports import needed_ports
from tests.support.agreement import two_cluster_differences
from tests.support.designs import changed, changed_all
from tests.support.unstretched import replicated

RPO_H = 24 + 500 * 8000 / 240 / 3600
"""A day, and its 500 GB at 80 % of 300 Mbit/s."""


def daily(vms=4, **settings):
    """9,312 GiB are 10,000 GB, of which 5 % change in a day."""
    product = ReplicaSettings(product=ReplicaProduct.OTHER, product_name="Acme", interval_s=86_400, **settings)
    design = changed_all(replicated(vms=vms, settings=product), "vms", disk_gib=9312 // vms)
    return changed_all(design, "network_links", rate_mbit=300)


@pytest.mark.parametrize(
    ("event", "outcome", "is_unprotected", "lost_h"),
    [
        ("node:p1", Outcome.L, False, 0),
        ("link:link-lan", Outcome.N, True, 0),
        ("site:site-s", Outcome.N, True, 0),
        ("site:site-p", Outcome.M_T, True, RPO_H),
        ("array:array-p", Outcome.M_T, True, RPO_H),
        ("node:p1>site:site-p", Outcome.M_T, True, RPO_H),
        ("link:link-lan>site:site-p", Outcome.M_T, True, inf),
    ],
)
def test_the_failure_table(event, outcome, is_unprotected, lost_h):
    design = daily()
    verdict = row(design, event).verdict

    assert (verdict.outcome, verdict.unprotected, verdict.resync_due) == (outcome, is_unprotected, ())
    assert evaluated(design, parse_target(event, design)).rpo_s / 3600 == pytest.approx(lost_h, abs=0.01)
    assert two_cluster_differences(design, event) == []


@pytest.mark.parametrize(
    ("vms", "typed_ms", "seconds"),
    [(1, None, [220]), (12, None, [220] * 10 + [320] * 2), (1, 600_000, [600]), (12, 600_000, [600] * 12)],
)
def test_vms_fail_over_in_waves_unless_one_time_is_entered(vms, typed_ms, seconds):
    """The plan starts in 120 s, and ten VMs take 100 s. The decision takes 30 min, the boot 1 and the addresses 5."""
    design = daily(vms, product_failover_ms=typed_ms)
    moves = planned_failovers(clusters_of(design)).values()

    assert row(design, "site:site-p").verdict.rto_us == (36 * 60 + seconds[-1]) * 1_000_000
    assert [(move.turn_us, move.reversal_us) for move in moves] == [(0, time * 1_000_000) for time in seconds]
    assert two_cluster_differences(design, "site:site-p") == []


def test_the_first_wave_takes_the_vms_that_start_first():
    design = changed(daily(12), "vms", "vm-12", priority=StartPriority.HIGH)
    moves = planned_failovers(clusters_of(design))

    assert [vm_id for vm_id, move in moves.items() if move.reversal_us > 220_000_000] == ["vm-10", "vm-11"]


def test_both_products_take_equally_long_for_a_further_hundred_vms():
    both = (ReplicaSettings(product=product) for product in ReplicaProduct)

    assert {settings.failover_time_ms(250) - settings.failover_time_ms(150) for settings in both} == {1_000_000}


@pytest.mark.parametrize("product", ReplicaProduct)
def test_the_licence_count_names_the_condition_of_the_rights(product):
    design = replicated(settings=ReplicaSettings(product=product, has_recovery_rights=True))

    assert ("only if the Hyper-V role" in str(licence_counts(design)[0].reason)) == (product is ReplicaProduct.OTHER)


def test_a_planned_failover_sends_what_was_written_during_one_more_run():
    """500 GB take 4.63 h at 240 Mbit/s. Meanwhile 96.5 GB change, which take 53.6 min."""
    moves = planned_failovers(clusters_of(daily(3)), ReplicaLoad(10_000, 5, 300, 86_400)).values()

    assert [round(move.last_changes_us / 60e6, 1) for move in moves] == [53.6] * 3


@pytest.mark.every_case
def test_it_has_none_of_replicas_logs_ports_and_terms():
    variant = Assessment(design := changed_all(daily(), "vms", disk_gib=200))
    texts = *(line.verdict.reason for line in variant.matrix()), *(risk.sentence for risk in variant.risks)

    assert (seconds_until_full(design), needed_ports(design, design.network_links[0])) == ({}, ())
    assert not [text for text in map(str, texts) if any(word in text for word in ("Hyper-V", " log", "resync"))]


@pytest.mark.every_case
def test_compare_tells_the_products_apart():
    designs = replicated(vms=4), daily()
    rows = {line.topic: line.answers for line in rows_before_downtime(list(map(Assessment, designs)))}

    assert [str(cell.note).split("; ")[-1] for cell in rows[OverviewTopic.HARDWARE]] == ["Hyper-V Replica", "Acme"]
    details = detail_rows(list(map(Assessment, designs)), with_evacuation=False)
    circuits = next(line for line in details if line.topic is OverviewTopic.CIRCUITS)
    assert [cell.note and str(cell.note) for cell in circuits.answers] == ["no latency limit", None]
    assert "Hyper-V Replica → Third-party replication" in str(altered_texts(difference(*designs), *designs)[-1])


@pytest.mark.parametrize(
    ("event", "outcome", "is_unprotected", "loses_data"),
    [
        ("node:p1+node:p2", Outcome.M_T, True, False),
        ("fabric:site-p", Outcome.M_T, True, False),
        ("fabric:site-s", Outcome.N, False, False),
        ("node:s1+node:s2", Outcome.N, False, False),
        ("array:array-s", Outcome.N, True, False),
        ("link:link-lan", Outcome.N, True, False),
        ("array:array-p", Outcome.M_T, True, True),
        ("site:site-p", Outcome.M_T, True, True),
        ("link:link-lan+node:p1+node:p2", Outcome.M_T, True, True),
    ],
)
def test_arrays_replicate_without_their_hosts(event, outcome, is_unprotected, loses_data):
    design = replicated(
        2, 2, vms=2, settings=ReplicaSettings(product=ReplicaProduct.OTHER, by_arrays=True, interval_s=10)
    )
    verdict = row(design, event).verdict

    assert (verdict.outcome, verdict.unprotected) == (outcome, is_unprotected)
    assert (evaluated(design, parse_target(event, design)).rpo_s > 0) == loses_data
    assert two_cluster_differences(design, event) == []
