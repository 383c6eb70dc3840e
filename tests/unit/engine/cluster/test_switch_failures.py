"""Failures of switches and routes, in the evaluator and the engine."""

import pytest

from designer.analysis.availability.assess import Study
from designer.assets.reliability import reliability
from designer.engine.verify.explore import single_faults
from designer.infrastructure.storage.access import replication_up
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.model.era import Era
from designer.model.switch import NetworkLayout
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.layouts import with_network
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from designer.resilience.network.migration_path import path_between
from tests.support.agreement import differences
from tests.support.designs import with_settings
from tests.support.scripts import changes, design, fails, moves, ran, repairs, running_on
from tests.support.storage_findings import on
from tests.support.switched import (
    SWITCHED,
    crosswise,
    on_one_switch,
    replicating_over_route_a,
    switched,
    without_peer_links,
)

SWITCHES = ("switch-p-a", "switch-p-b", "switch-s-a", "switch-s-b")
SINGLE = (*(f"switch:{switch}" for switch in SWITCHES), "link:link-lan", "link:link-lan-b")
PRIMARY, SECONDARY = "+".join(SINGLE[:2]), "+".join(SINGLE[2:4])
LAN = "link:link-lan+link:link-lan-b"


def without(*switches):
    return Down(switches=frozenset(switches))


@pytest.mark.slow
def test_rows_of_switches_and_routes_follow_the_others():
    events = events_of(switched())

    assert events[-8:] == (*SINGLE, PRIMARY, SECONDARY)
    assert len(events) == len(events_of(on("activecluster", witness=WitnessPlace.THIRD))) + 8
    assert LAN in events
    assert set(SINGLE) <= set(single_faults(switched()))


@pytest.mark.parametrize("layout", NetworkLayout)
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-campus"])
def test_one_switch_or_route_of_two_stops_no_vm_replication_or_live_migration(product, layout):
    cluster = switched(product, layout)
    downs = (*map(without, SWITCHES), *(Down(links=frozenset({link.id})) for link in cluster.routes))

    assert {row(cluster, event).verdict.outcome for event in SINGLE} == {Outcome.N}
    for down in downs:
        assert all(replication_up(cluster, down, lun) for lun in cluster.luns if lun.r2)
        assert all(path_between(cluster, down, None, ends=(cluster.nodes[0], to)) for to in cluster.nodes[1:])


def test_a_node_cabled_to_one_switch_is_lost_with_it():
    cluster = on_one_switch(switched(), "p1", "switch-p-a")

    assert partitions(cluster, without("switch-p-a")) == (("p1",), ("p2", "s1", "s2"))
    assert row(cluster, "switch:switch-p-a").verdict.outcome is Outcome.L
    assert row(cluster, "switch:switch-p-b").verdict.outcome is Outcome.N
    assert cluster.classes.nodes.of["p2"] == "p2"
    assert switched().classes.nodes.of["p2"] == "p1"


def test_both_switches_of_a_site_isolate_its_nodes():
    assert partitions(switched(), without(*SWITCHES[:2])) == (("p1",), ("p2",), ("s1", "s2"))
    assert set(running_on(ran(switched(), None, fails(PRIMARY))).values()) <= {"s1", "s2"}


def test_opposite_switches_cut_both_routes():
    assert partitions(switched(), without("switch-p-a", "switch-s-b")) == (("p1", "p2"), ("s1", "s2"))


def test_the_peer_link_leads_to_the_other_route():
    cluster, down = crosswise(switched()), Down(links=frozenset({"link-lan"}))

    assert partitions(cluster, down) == (("p1", "p2", "s1", "s2"),)
    assert partitions(without_peer_links(cluster), down) == (("p1",), ("p2", "s1", "s2"))


def test_replication_adapters_carry_replication_but_no_heartbeat():
    cluster = switched("storage-replica", NetworkLayout.SEPARATE_STORAGE, (1, 1))
    own = {nic.network: cluster.network(nic.network).is_clustered for nic in cluster.node("p1").nics}
    clustered, replication = (
        Down(nics=frozenset(("p1", network) for network in own if own[network] is wanted)) for wanted in (True, False)
    )

    assert partitions(cluster, clustered) == (("p1",), ("s1",))
    assert partitions(cluster, replication) == (("p1", "s1"),)
    assert not replication_up(cluster, replication, cluster.luns[0])


def test_replication_over_a_route_ends_with_its_switch():
    cluster = replicating_over_route_a(switched())

    assert not replication_up(cluster, without("switch-s-a"), cluster.luns[0])
    assert replication_up(cluster, without("switch-s-b"), cluster.luns[0])


def test_a_live_migration_continues_over_the_other_route_at_the_bandwidth_of_one():
    cluster = switched()
    ends = cluster.node("p1"), cluster.node("s1")
    before, after = (path_between(cluster, down, None, ends=ends) for down in (Down(), without("switch-p-a")))

    assert (before.line.id, after.line.id) == ("link-lan", "link-lan-b")
    assert before.rate_mbit == after.rate_mbit <= before.line.rate_mbit
    assert running_on(ran(cluster, moves(), fails("switch:switch-p-a", 2)))["vm-01"] == "s1"


def test_the_cluster_network_stands_in_for_a_migration_port_whose_switch_has_failed():
    cluster = switched(layout=NetworkLayout.SEPARATE_STORAGE)
    ends = cluster.node("p1"), cluster.node("s1")
    ways = (path_between(cluster, down, None, ends=ends) for down in (Down(), without("switch-p-b")))

    assert [way.network.id for way in ways] == ["net-migration", "net-heartbeat"]
    assert running_on(ran(cluster, moves(), fails("switch:switch-p-b", 0.5)))["vm-01"] == "s1"  # not yet connected
    assert running_on(ran(cluster, moves(), fails("switch:switch-p-b", 2)))["vm-01"] == "p1"


@pytest.mark.slow
def test_a_node_on_one_switch_adds_downtime():
    def minutes(cluster):
        return Study(cluster, reliability()).solve().minutes.total

    assert minutes(on_one_switch(switched(), "p1", "switch-p-a")) > minutes(switched())


@pytest.mark.slow
@pytest.mark.parametrize("name", SWITCHED)
def test_engine_and_evaluator_agree(name):
    cluster = SWITCHED[name]()
    more = ("switch:switch-p-a+switch:switch-s-b", "switch:switch-p-a>switch:switch-p-b", f"{PRIMARY}+{SECONDARY}")

    found = {event: differences(cluster, event) for event in (*events_of(cluster), *more)}

    assert {event: lines for event, lines in found.items() if lines} == {}


# --- Reported outages. None was a two-site cluster and none names its witness; a file share stands in. ---


def outage(era, nodes, target, seconds, **resiliency):
    cluster = with_network(design(*nodes, witness=WitnessPlace.THIRD, era=era), NetworkLayout.CONVERGED)
    cluster = with_settings(cluster, "resiliency", **resiliency)
    timeline = ran(cluster, None, fails(target), repairs(target, seconds))
    lost_quorum = any(not step.state.quorum.active_members for step in timeline.steps)
    return timeline, lost_quorum, {vm.id for vm in cluster.vms if changes(timeline, vm.id)}


def test_all_vms_fail_when_the_switches_lose_power_for_15_minutes():
    timeline, lost_quorum, stopped = outage(Era.W2008R2, (1, 1), f"{PRIMARY}+{SECONDARY}", 15 * 60)
    during = [step.state for step in timeline.steps if step.state.switches_down][-1]

    assert lost_quorum
    assert during.quorum.partitions == (("p1",), ("s1",))
    assert stopped == {"vm-01", "vm-02"}
    assert all(vm.condition.value != "running" for vm in during.vms)


@pytest.mark.parametrize(("period_s", "restarts"), [(60, True), (240, False)])
def test_a_90_s_outage_of_the_core_on_2016_takes_quorum_and_the_vms_storage(period_s, restarts):
    """The reported VMs restarted. The model agrees only if the resiliency period, which is not reported, ends first."""
    timeline, lost_quorum, stopped = outage(Era.W2016, (2, 2), f"{LAN}+witness", 90, period_s=period_s)

    assert lost_quorum
    assert stopped == running_on(timeline).keys() == {"vm-01", "vm-02"}
    assert ("starting" in changes(timeline, "vm-01")) is restarts


@pytest.mark.parametrize(("seconds", "is_too_long"), [(3, False), (30, True), (60, True)])
def test_2012_loses_quorum_when_both_networks_are_cut_for_more_than_5_s(seconds, is_too_long):
    timeline, lost_quorum, stopped = outage(Era.W2012, (8, 7), f"{PRIMARY}+{SECONDARY}", seconds)

    assert lost_quorum is is_too_long
    assert stopped == ({"vm-01", "vm-02"} if is_too_long else set())
    assert running_on(timeline).keys() == {"vm-01", "vm-02"}
