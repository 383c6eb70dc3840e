"""The procedures give the results that the evaluator, the engine and the comparison state."""

import pytest

from designer.assessment.site_link import site_switch
from designer.base.texts import ENGLISH
from designer.engine.run import run
from designer.infrastructure.two_clusters.clusters import clusters_of
from designer.model.link import SanProtocol
from designer.model.products import product_named
from designer.model.replica import ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.resilience.evaluation.matrix import row
from designer.runbook.assemble import assemble
from designer.runbook.dialect import Dialect
from designer.runbook.procedures.building import build
from designer.runbook.recovery import recovery_procedures
from designer.runbook.two_clusters.setup import copies_at_once, replication_procedure
from tests.support import replica
from tests.support.designs import changed, changed_all
from tests.support.product_designs import design_on
from tests.support.unstretched import PLANNED, replicated, script, single_site

KEPT = ReplicaSettings(changes_addresses=False, move_subnet_ms=600_000)


def tight(nodes, settings=None):
    """Each primary node has room for two of the VMs."""
    design = replicated(nodes, 2, vms=4, settings=settings, vm_memory_mib=65_536)
    for node in design.nodes_in("site-p"):
        design = changed(design, "nodes", node.id, memory_mib=163_840)
    return design


def test_the_subnet_moves_once_after_the_last_boot():
    design = replicated(vms=3, settings=KEPT)
    expected_us = (1800 + 3 * 10 + 60 + 600) * 10**6

    assert {vm.rto_us for vm in row(design, "site:site-p").verdict.vms} == {expected_us}
    assert {vm.outage_us for vm in run(design, script("site:site-p", "+failover@1800")).end.vms} == {expected_us}


def test_a_stretched_subnet_is_not_moved():
    design = changed_all(replicated(vms=3, settings=KEPT), "networks", stretched=True)
    design = changed_all(design, "network_links", networks=tuple(network.id for network in design.networks))

    assert row(design, "site:site-p").verdict.rto_us == (1800 + 3 * 10 + 60) * 10**6


def test_a_subnet_is_not_taken_from_vms_that_still_run():
    design = tight(2, KEPT)

    assert len(row(design, "node:p1").verdict.not_started) == 2
    assert not run(design, script("node:p1", "+failover@1800")).end.replica.lost


@pytest.mark.slow
def test_the_standbys_gateway_is_down_until_a_procedure_moves_the_subnet():
    design = replicated(vms=2, settings=KEPT, network=NetworkLayout.CONVERGED)
    steps = {it.word: it.steps for it in assemble(design).procedures}
    for word, is_down in (("Build", False), ("BuildStandby", True)):
        points = (ENGLISH.render(point) for step in steps[word] for point in step.points)
        assert ["shut down" in point for point in points if "10.0.100.1/24" in point] == [is_down]
    for word, site in (("Move", "Secondary"), ("Loss", "Secondary"), ("Return", "Primary")):
        times = {ENGLISH.render(step.title): step.time_us for step in steps[word]}
        assert times[f"Move the VMs' subnet to the {site.lower()} site"] == 600 * 10**6


@pytest.mark.every_case
@pytest.mark.parametrize(("settings", "each_s", "total_s"), [(None, 400, 480), (KEPT, 780, 780)])
def test_a_planned_failover_takes_as_long_everywhere(settings, each_s, total_s):
    """Three times 30 s to shut down and 10 s to fail over, one boot of 60 s, then DNS or the subnet."""
    design = replicated(vms=3, settings=settings, link_mbit=10_000)
    switch, timeline = site_switch(design), run(design, script(PLANNED))
    move = next(it for it in assemble(design).procedures if it.word == "Move")
    totals_us = [switch.total_s * 1e6, timeline.total_us, move.time_us, sum(it.time_us or 0 for it in move.steps)]

    assert totals_us == pytest.approx([total_s * 1e6] * 4, abs=1e6)
    assert [switch.downtime_s, timeline.blackout_us / 1e6] == pytest.approx([each_s] * 2, abs=1)


@pytest.mark.parametrize(
    ("design", "event", "expected"),
    [
        (lambda: tight(3), "node:p1+node:p2", ["Force quorum", "Partial failover"]),
        (lambda: tight(3, KEPT), "node:p1+node:p2", ["Force quorum"]),
        (lambda: tight(3), "node:p1>node:p2", ["Partial failover"]),
        (lambda: tight(3), "node:p1>site:site-p", ["Unplanned failover"]),
        (lambda: tight(3), "site:site-p+node:s1+witness", ["Force quorum (HVSTANDBY)", "Unplanned failover"]),
        (replica.replicated, "site:site-p+witness", ["Force quorum", "Recover storage and VMs manually"]),
    ],
)
def test_a_manual_recovery_names_every_procedure_in_order(design, event, expected):
    built = design()

    assert list(map(ENGLISH.render, recovery_procedures(built, row(built, event).verdict))) == expected


@pytest.mark.every_case
def test_only_one_acceptance_test_needs_a_full_copy():
    steps = [ENGLISH.render(test.title) for test in assemble(replicated(vms=2)).trials]

    assert [step.splitlines()[0] for step in steps if "protect the VMs again" in step] == ["Primary site"]


@pytest.mark.parametrize(("link_mbit", "expected"), [(20, 3), (1000, None)])
def test_a_batch_ends_in_half_the_time_that_its_logs_may_grow(link_mbit, expected):
    """Ten VMs of 150 GB at 5 % a day leave 16 - 7 Mbit/s, so each takes 37 h. Three fit into half of 240 h."""
    design = changed_all(replicated(1, 1, vms=10, link_mbit=link_mbit), "vms", disk_gib=140)

    assert copies_at_once(clusters_of(design)) == expected


def test_replication_is_set_up_with_its_ports_and_a_resynchronization_window():
    connect, _, enable, *_ = replication_procedure(clusters_of(replicated(vms=2)), Dialect.W2016).steps

    assert "TCP 5985, TCP 135, and TCP 49152–65535" in ENGLISH.render(connect.points[-1])
    assert "IntervalStart '18:30:00' -AutoResynchronizeIntervalEnd '06:00:00'" in enable.commands[0].text


@pytest.mark.parametrize(
    ("design", "count"),
    [
        (single_site, 1),
        (lambda: single_site(san=SanProtocol.ISCSI), 1),
        (replica.replicated, 1),
        (lambda: replica.replicated(product="activecluster"), 1),
        (lambda: replica.replicated(product="s2d-campus"), 0),
    ],
)
def test_mpio_is_installed_once_before_an_arrays_luns_are_formatted(design, count):
    text = "".join(command.text for step in build(design(), Dialect.W2016).steps for command in step.commands)

    assert text.count("Multipath-IO") == text.partition("Format-Volume")[0].count("Multipath-IO") == count


@pytest.mark.every_case
@pytest.mark.parametrize(("product", "loses_writes"), [("storage-replica", True), ("s2d-campus", False)])
def test_the_link_procedure_warns_of_writes_that_the_other_winner_of_the_race_loses(product, loses_writes):
    """All VMs run at the primary site, so its win affects none. One pool over both sites loses no write either way."""
    procedures = assemble(design_on(product_named(product))).procedures
    first_step = next(procedure for procedure in procedures if procedure.word == "Cut").steps[0]

    assert any("seconds of writes may be lost" in str(note) for note in first_step.notes) is loses_writes
