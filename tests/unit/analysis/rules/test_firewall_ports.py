"""The firewall ports, against Microsoft's tables (S160, S161)."""

import pytest

from designer.analysis.rules.network import ports_closed
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import PortUse
from designer.model.products import product_named
from designer.model.reference.limits import PORTS
from designer.planning.blueprint import Blueprint, build
from designer.planning.storage_choice import StorageChoice
from designer.report.sections.inventory.infrastructure import network_tables
from designer.resilience.network.ports import PURPOSES, needed_ports
from designer.runbook.assemble import assemble
from tests.support.designs import changed_all

CLUSTER = {"UDP 3343", "TCP 3343", "TCP 135", "UDP 137", "TCP 445", "ICMP", "TCP 49152–65535", "UDP 49152–65535"}


def on(product: str) -> Design:
    return build(Blueprint(2, 2, era=Era.W2025, vms=2, storage=StorageChoice(product_named(product))))


def test_every_port_has_a_number_and_a_purpose():
    assert list(PORTS) == list(PURPOSES) == list(PortUse)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("product", "further"), [("srdf-ce", set()), ("storage-replica", {"TCP 5985"}), ("s2d-campus", {"TCP 5985"})]
)
def test_document_and_runbook_list_the_ports_that_the_design_uses(product, further):
    design, expected = on(product), CLUSTER | {"TCP 6600"} | further
    points = (str(point) for step in assemble(design).procedures[0].steps for point in step.points)
    sentence = next(point for point in points if point.startswith("Allow between"))

    assert {PORTS[use][1].value for use in needed_ports(design)} == expected
    assert {row[0].text for row in network_tables(design)[-1].rows} == expected
    assert {port.value for _, port in PORTS.values() if port.value in sentence} == expected
    assert ("TCP 5445" in sentence) == bool(further)


def test_a_firewall_with_the_ports_of_an_older_file_blocks_a_joining_node():
    stored = ("heartbeat", "rpc", "netbios", "dynamic", "smb", "live-migration")
    design = changed_all(on("srdf-ce"), "network_links", firewalled=True, open_ports=tuple(map(PortUse, stored)))

    text = str(next(ports_closed(design)).message)

    assert "blocks TCP 3343 (Cluster Service), UDP 49152–65535 (Cluster Service), and ICMP (Ping)." in text
