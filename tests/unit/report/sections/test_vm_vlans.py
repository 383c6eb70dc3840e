"""Every output shows the VLANs that the VMs use, and the default VLAN 100 only while something uses it."""

import re

import pytest

from designer.model.switch import NetworkLayout
from designer.model.vlans import guest_networks, vlan_tags
from designer.planning.network.addresses import addressed_clusters
from designer.planning.network.layouts import with_network
from designer.planning.network.switch_ports import switch_ports
from designer.report.sections.hld.core_network import client_topics
from designer.report.sections.inventory.address_list import address_list
from designer.runbook.dialect import dialect_of
from designer.runbook.provisioning.prerequisites import prerequisite_steps
from tests.support.cabled_designs import network_view
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.pool_designs import on_site_pools
from tests.support.scene_dump import dump
from tests.support.switched import switched


def imported(design, networks="Servers=21, DMZ=51"):
    return changed_all(design, "vms", networks=networks)


def tags_of_vms(design):
    return vlan_tags(design, guest_networks(design)[0])


def test_the_figure_and_its_table_show_the_vlans_of_the_vms():
    drawn = dump(network_view(imported(switched())))

    for shown in ("Servers", "VLAN 21", "DMZ", "VLAN 51", "from the client"):
        assert shown in drawn
    assert "VLAN 100" not in drawn
    assert "10.0.100.0" not in drawn


def test_the_figure_counts_many_networks():
    networks = ", ".join(f"Net{vlan}={vlan}" for vlan in range(301, 308))

    assert "7 networks" in dump(network_view(imported(switched(), networks)))


def test_trunks_gateways_and_addresses_agree_with_the_figure():
    design = imported(switched())

    trunked = {vlan for ports in switch_ports(design) for vlan in ports.needs.vlans}
    assert trunked & {21, 51, 100} == {21, 51}
    assert {row[5] for row in address_list(design).rows} & {"21", "51", "100"} == {"21", "51"}
    assert any("VMs (VLAN\u00a021, 51)" in str(text) for _, text in client_topics(design))


def test_the_default_vlan_stays_for_a_vm_without_a_network():
    design = imported(switched())

    assert tags_of_vms(changed(design, "vms", design.vms[0].id, networks="")) == [21, 51, 100]


def test_the_default_vlan_stays_once_it_has_a_subnet():
    design = imported(switched())

    assert tags_of_vms(changed(design, "networks", guest_networks(design)[0].id, subnet="10.9.0.0/24")) == [21, 51, 100]


def test_the_other_subnets_are_still_checked():
    design = imported(switched())

    assert found(changed(design, "networks", design.networks[0].id, subnet="10.9.0.0/30"), "NE27")


@pytest.mark.parametrize("changes_addresses", [False, True])
def test_both_of_two_clusters_are_built_with_the_vlans_of_the_vms(changes_addresses):
    design = imported(with_network(on_site_pools(2, 2), NetworkLayout.CONVERGED))
    design = design.evolve(
        cluster=design.cluster.evolve(replica=design.replica.evolve(changes_addresses=changes_addresses))
    )

    for cluster in addressed_clusters(design):
        steps = prerequisite_steps(cluster, dialect_of(cluster), design)
        points = "\n".join(str(point) for step in steps for point in step.points)
        assert "own VLANs (21, 51)" in points
        assert not re.search(r"VLAN.*\b100\b|\.100\.", points)
