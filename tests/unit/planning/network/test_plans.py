"""The addresses, cables and SAN zones that follow from a design."""

from designer.base.texts import ENGLISH
from designer.model.storage.catalogue import S2D_CAMPUS, STORAGE_REPLICA
from designer.planning.network.addresses import address_plan
from designer.planning.network.cables import CableUse, cables_of, ports_used
from designer.planning.network.fabrics import san_ports, zones_of
from designer.planning.network.routing import Router, planned_networks, router_of
from designer.runbook.provisioning.addressing import routing_step
from tests.support.networked import networked
from tests.support.switched import on_own_circuits, switched


def test_addresses_are_proposed_from_the_vlan() -> None:
    plan = address_plan(networked())
    assert str(plan.subnets["net-migration", "site-s"].subnet) == "10.0.30.0/24"
    planned = [plan.addresses["net-migration", node] for node in ("p1", "p2", "s1", "s2")]
    assert [str(entry.address) for entry in planned] == [f"10.0.30.{host}" for host in (11, 12, 13, 14)]
    assert all(entry.is_proposed for entry in planned)


def test_a_routed_network_has_a_subnet_at_each_site() -> None:
    design = networked()
    plan = address_plan(design.evolve(networks=tuple(network.evolve(stretched=False) for network in design.networks)))
    assert [str(plan.addresses["net-client", node].address) for node in ("p1", "s1")] == ["10.0.10.11", "10.1.10.11"]


def test_an_entered_address_is_kept_and_not_proposed_again() -> None:
    design = networked()
    *others, last = design.nodes
    last = last.evolve(nics=(last.nics[0].evolve(address="192.168.5.11"), *last.nics[1:]))
    plan = address_plan(design.evolve(nodes=(*others, last)))
    assert not plan.addresses["net-client", "s2"].is_proposed
    assert [str(plan.addresses["net-client", node].address) for node in ("p1", "s2")] == [
        "192.168.5.12",
        "192.168.5.11",
    ]


def test_no_port_has_two_cables() -> None:
    design = networked(S2D_CAMPUS)
    ends = [(end.element, end.port) for cable in cables_of(design) for end in (cable.a, cable.b) if end.port]
    assert len(set(ends)) == len(ends) == 2 * (4 * 4 + 2 * 2 + 2) + 4  # an uplink has no port at the core's end
    assert set(ports_used(design).values()) == {2 * 2 + 2 + 1 + 1}


def test_a_cable_carries_the_networks_of_its_port() -> None:
    cables = [cable for cable in cables_of(networked(S2D_CAMPUS)) if cable.use is CableUse.HOST]
    carried = {cable.a.port: set(cable.networks) for cable in cables if cable.a.element == "p1"}
    assert carried["NIC1"] == {"net-client", "net-heartbeat", "net-migration", "net-vms"}
    assert carried["NIC4"] == {"net-storage-b"}


def test_a_zone_holds_one_host_adapter_and_the_targets_on_its_fabric() -> None:
    zones = zones_of(networked(STORAGE_REPLICA))
    assert len(zones) == 4 * 2
    for zone in zones:
        assert {(port.site, port.fabric) for port in zone.targets} == {(zone.initiator.site, zone.initiator.fabric)}


def test_a_pool_has_no_san() -> None:
    assert san_ports(networked(S2D_CAMPUS)) == ()


def vlans_on(design, use: CableUse) -> set[tuple[int, ...]]:
    vlans = {network.id: network.vlan for network in planned_networks(design)}
    return {tuple(sorted(map(vlans.get, cable.networks))) for cable in cables_of(design) if cable.use is use}


def test_routed_replication_crosses_its_own_circuits_on_a_transit_vlan_of_its_own() -> None:
    design = on_own_circuits(switched("s2d-stretch"))
    points = [ENGLISH.render(point) for step in routing_step(design) for point in step.points]

    assert {router_of(design, network) for network in design.networks if network.vlan in {40, 41}} == {Router.SWITCHES}
    assert vlans_on(design, CableUse.REPLICATION) == {(91,)}
    assert vlans_on(design, CableUse.ROUTE) == vlans_on(design, CableUse.UPLINK) == {(90, 100)}
    assert [point for point in points if "10.1.40.0" in point] == [
        "Switch P-A + Switch P-B: route 10.1.40.0/24 and 10.1.41.0/24 through 10.0.91.12."
    ]


def test_the_uplinks_carry_the_transit_vlan_whenever_the_core_has_a_router_on_it() -> None:
    design = switched("storage-replica")
    design = design.evolve(networks=tuple(network.evolve(stretched=network.vlan != 40) for network in design.networks))
    apart = on_own_circuits(design)

    assert vlans_on(design, CableUse.UPLINK) == {(10, 90, 100)}
    assert (vlans_on(apart, CableUse.UPLINK), vlans_on(apart, CableUse.REPLICATION)) == ({(10, 100)}, {(90,)})
    assert not any("default route" in ENGLISH.render(point) for step in routing_step(apart) for point in step.points)
