"""What is judged is what is cabled: replication on the routes, cable routes, and the iSCSI failure table."""

import pytest

from designer.analysis.availability.assess import assess_downtime
from designer.analysis.figures.migration_estimate import moves_of
from designer.analysis.figures.replication_link import link_loads
from designer.analysis.finding import Severity
from designer.assessment.assess import assess
from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.failure_answers import failure_answer
from designer.assets.reliability import reliability
from designer.engine.run import run
from designer.infrastructure.storage.failover_table import DataLoss
from designer.infrastructure.topology.carriers import carried_links, is_on_routes
from designer.infrastructure.topology.down import Down
from designer.model.array import PairState
from designer.model.link import SanProtocol
from designer.model.project import Project
from designer.model.switch import NetworkLayout
from designer.planning.network.layouts import with_san, without_network
from designer.resilience.cluster.condition import Case, at_start
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by, parse_target
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import events_of, row
from designer.resilience.failover.resync import links_between
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.scripts import fails, moves, script
from tests.support.switched import in_one_duct, on_iscsi, on_own_circuits, replicating_over_route_a, switched

ROUTES = "link:link-lan+link:link-lan-b"
SWITCHES = "switch:switch-p-a+switch:switch-p-b"


def replica(product="storage-replica", **routes):
    design = changed_all(switched(product, NetworkLayout.SEPARATE_STORAGE), "replication_links", rate_mbit=50_000)
    design = design.evolve(nodes=tuple(with_speed(node, 25_000) for node in design.nodes))
    return changed_all(design, "network_links", **{"rate_mbit": 25_000} | routes)


def with_speed(node, rate_mbit):
    return node.evolve(
        ports=tuple(port.evolve(rate_mbit=rate_mbit) for port in node.ports),
        nics=tuple(nic.evolve(rate_mbit=rate_mbit) for nic in node.nics),
    )


@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch"])
def test_replication_has_the_bandwidth_of_its_routes(product):
    """400 MiB/s are 3,355 Mbit/s."""
    design = changed_all(replica(product, rate_mbit=1000), "luns", write_mib_s=400.0)
    (load,) = link_loads(design)

    assert (load.capacity_mbit, load.surviving_mbit) == (2000, 1000)
    assert found(design, "ST16")[0].severity is Severity.ERROR


@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch"])
def test_a_live_migration_has_what_replication_leaves_of_its_route(product):
    """Half of the 60 MiB/s take each route. The goodput is 94 %."""
    design = changed_all(replica(product, rate_mbit=1000), "luns", write_mib_s=60.0)
    move, timeline = moves_of(design).across(design.vms[0]), run(design, script(moves(to=design.nodes[2].id)))

    assert move.rate_mib_s == pytest.approx((1e9 / 8 / 2**20 - 30) * 0.94)
    assert timeline.total_us / 1e6 == pytest.approx(move.total_s, rel=0.001)


def test_replication_has_the_latency_of_its_slowest_route():
    design = changed(replica(), "network_links", "link-lan-b", rtt_us=20_000)

    assert (found(replica(), "ST13"), len(found(design, "ST13"))) == ([], 1)


def test_the_nodes_ports_limit_replication():
    """Two nodes at a site with two replication ports of 1 Gbit/s each."""
    design = replica()
    ports = (node.evolve(ports=with_speed(node, 1000).ports) for node in design.nodes)

    assert carried_links(design.evolve(nodes=tuple(ports)))[0].rate_mbit == 4000


def test_a_resync_has_only_the_routes_that_work():
    design = replica(rate_mbit=1000)
    downs = (Down(), Down(links=frozenset({"link-lan"})), Down(switches=frozenset({"switch-s-b"})))

    assert [links_between(design, down, design.luns[0].arrays)[0].rate_mbit for down in downs] == [2000, 1000, 1000]


def test_packet_loss_on_both_routes_reaches_replication():
    def states_after(*routes):
        faults = (fails(f"link:{route}~loss=5,latency=50") for route in routes)
        return {pair.state for pair in run(replica(), script(None, *faults)).end.pairs if pair.target}

    assert states_after("link-lan") == {PairState.SYNCHRONIZED}
    assert PairState.SYNCHRONIZED not in states_after("link-lan", "link-lan-b")


def test_a_replication_network_that_no_route_carries_has_circuits_of_its_own():
    design = on_own_circuits(replica(rate_mbit=1000))

    assert not is_on_routes(design, design.replication_links[0])
    assert link_loads(design)[0].capacity_mbit == 50_000
    assert not row(design, "switch:switch-p-a").verdict.unprotected


def test_links_in_one_duct_fail_together_as_a_single_failure():
    design = in_one_duct(switched("active-active"))
    worst = single_effects(design).worst(FailureKind.LINK)

    assert events_of(design)[-1] == worst.event == "route:A"
    assert (worst.is_automatic, worst.outcome) == (False, Outcome.M_T)
    assert (
        str(failure_answer(design, FailureKind.LINK, single_effects(design).worst_case(FailureKind.LINK)).text)
        == "Manual failover"
    )
    assert "cable route A" in str(found(design, "SF02")[0].message)
    assert differences(design, "route:A") == []
    assert "route:A" not in events_of(switched("active-active"))


@pytest.mark.slow
@pytest.mark.parametrize("product", ["active-active", "s2d-stretch"])
def test_matrix_simulation_availability_and_risks_agree_on_one_duct(product):
    """The arrays need an administrator if the other site wins. Storage Replica fails over, and may lose writes."""
    design = in_one_duct(switched(product))
    worst, points = single_effects(design).worst(FailureKind.LINK), assess_downtime(design, reliability()).single_points
    is_manual = product == "active-active"

    assert (worst.event, worst.is_automatic, worst.loses_data) == ("route:A", not is_manual, True)
    assert "cable route A" in str(found(design, "SF02" if is_manual else "SF03")[0].message)
    assert ["cable route A" in str(point.title) for point in points] == [True] * is_manual
    assert [differences(design, f"route:A+race:{site}") for site in ("site-p", "site-s")] == [[], []]
    risks = [risk for risk in assess(design, Project(designs=(design,))).risks if risk.effect]
    assert ["separate routes" in str(risk.remedy) for risk in risks if risk.effect.event == "route:A"] == [True]
    assert not [risk for risk in risks if ROUTES in risk.effect.event and "link-replication" in risk.effect.event]


@pytest.mark.parametrize("name", ["A+B", "north > south", "up then down", " 100% ~fibre@5 ", "Dálnice D1/x"])
def test_any_name_of_a_route_survives_as_an_expression(name):
    design, loss = changed_all(switched(), "network_links", route=name), Loss(LossKind.ROUTE, name)

    assert parse_target(str(loss), design) == ((loss,),)
    assert down_by(design, (loss,)).links == {"link-lan", "link-lan-b"}


def test_both_fibre_channel_switches_of_a_site_take_the_inter_switch_links_along():
    assert row(switched(), "path:site-p+path:site-p").verdict.unprotected
    assert not row(switched(), "path:site-p").verdict.unprotected


def arrays_reached(design, event, node_id):
    (instant,) = parse_target(event, design)
    return set(Case(design, at_start(design), down_by(design, instant)).arrays_reached(node_id))


@pytest.mark.parametrize(
    ("event", "reached", "same_as"),
    [
        pytest.param("nic:p1/net-iscsi-a", {"array-p", "array-s"}, None, id="I1 one port"),
        pytest.param("switch:switch-s-b", {"array-p", "array-s"}, None, id="I1 one switch at the far array"),
        pytest.param("link:link-lan", {"array-p", "array-s"}, None, id="I1 one route"),
        pytest.param("path:site-p", {"array-p", "array-s"}, None, id="I2 one controller"),
        pytest.param("nic:p1/net-iscsi-a+nic:p1/net-iscsi-b", set(), None, id="I3 redirected"),
        pytest.param("switch:switch-p-a", {"array-p", "array-s"}, None, id="I5 one switch"),
        pytest.param(SWITCHES, set(), "site:site-p", id="I6 both switches"),
        pytest.param(f"{ROUTES}+race:site-p", {"array-p"}, None, id="I7 both routes"),
    ],
)
def test_the_iscsi_failure_table(event, reached, same_as):
    """No VM is affected, unless the table says that the event is the same as another."""
    design = on_iscsi()
    verdict = row(design, event).verdict

    assert arrays_reached(design, event, "p1") == reached
    assert verdict.outcome is (row(design, same_as).verdict.outcome if same_as else Outcome.N)
    assert (verdict.data_loss, verdict.rto_us) == (DataLoss.NONE, row(design, same_as).verdict.rto_us if same_as else 0)
    assert {vm.through for vm in verdict.vms} - {""} == ({"p2"} if not (reached or same_as) else set())
    assert differences(design, event) == []


def test_both_routes_take_iscsi_replication_along_only_if_they_carry_it():
    """Row I7."""
    event, own = f"{ROUTES}+race:site-p", on_own_circuits(on_iscsi())

    assert [row(design, event).verdict.unprotected for design in (own, replicating_over_route_a(own))] == [False, True]
    assert differences(replicating_over_route_a(own), event) == []


def test_with_fibre_channel_a_site_keeps_its_storage_without_its_ethernet_switches():
    assert arrays_reached(switched(), SWITCHES, "p1") == {"array-p", "array-s"}


def test_all_iscsi_paths_of_a_site_are_the_loss_of_its_array():
    """Row I4, with Storage Replica, where a node sees only its own site's array."""
    design = on_iscsi("storage-replica")
    ports = "+".join(f"nic:{node}/net-iscsi-{side}" for node in ("p1", "p2") for side in "ab")

    assert row(design, ports).verdict.outcome is row(design, "array:array-p").verdict.outcome is Outcome.T
    assert arrays_reached(design, ROUTES, "p1") == {"array-p"}


def test_iscsi_carries_no_heartbeats():
    design = on_iscsi()
    clustered = "+".join(f"nic:p1/{network.id}" for network in design.networks if network.is_clustered)

    assert "p1" not in row(design, clustered).verdict.quorum.active_members


@pytest.mark.parametrize("product", ["activecluster", "srdf-metro", "storage-replica", "snapmirror-active-sync"])
def test_going_back_to_fibre_channel_restores_the_design(product):
    design = switched(product)

    assert with_san(on_iscsi(product), SanProtocol.FC) == design
    assert without_network(on_iscsi(product)) == without_network(design)


def test_replication_on_the_routes_has_one_row_of_its_own_and_repeats_none():
    with_replication = [event for event in events_of(replica()) if "link-replication" in event]

    assert with_replication == ["link:link-replication", "link:link-replication>site:site-p"]
    assert f"link:link-replication+{ROUTES}" in events_of(on_own_circuits(replica()))


@pytest.mark.slow
def test_no_remedy_asks_for_a_route_that_the_design_has():
    def asks(design):
        return any("separate route" in str(risk.remedy) for risk in assess(design, Project(designs=(design,))).risks)

    assert (asks(replica()), asks(in_one_duct(replica()))) == (False, True)
