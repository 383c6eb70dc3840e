"""A host path needs a port of the array, on iSCSI and on Fibre Channel."""

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.logic.components import wire
from designer.assets.reliability import reliability
from designer.model.link import SanProtocol
from designer.model.switch import NetworkLayout
from designer.planning.network.fabrics import san_ports, zones_of
from designer.planning.network.layouts import with_san
from designer.resilience.evaluation.matrix import row
from designer.runbook.acceptance.plan import plan_tests
from tests.support.agreement import differences
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.today import grown_cluster
from tests.support.unstretched import single_site

ISCSI, FC = SanProtocol.ISCSI, SanProtocol.FC


def with_ports(san, ports):
    design = with_san(single_site(2, vms=2, network=NetworkLayout.CONVERGED), san)
    return changed_all(design, "arrays", host_ports=ports)


@pytest.mark.parametrize(
    ("san", "ports", "event", "outcome"),
    [
        (ISCSI, 1, "switch:switch-p-a", "O"),
        (ISCSI, 1, "switch:switch-p-b", "N"),
        (ISCSI, 1, "path:site-p", "O"),
        (ISCSI, 2, "switch:switch-p-a", "N"),
        (FC, 1, "path:site-p", "O"),
        (FC, 1, "switch:switch-p-a", "N"),
        (FC, 2, "path:site-p", "N"),
    ],
)
def test_the_only_port_fails_with_the_first_switch_or_fabric(san, ports, event, outcome):
    design = with_ports(san, ports)
    judged = row(design, event)

    assert judged.verdict.outcome == outcome
    assert differences(design, event) == []
    assert ("Outage" in str(plan_tests(design, [judged], None)[-1].expected)) is (outcome == "O")


def test_the_switch_of_the_only_port_is_a_single_point_of_failure():
    assert any("switch-p-a" in finding.subjects for finding in found(with_ports(ISCSI, 1), "SF02"))


@pytest.mark.parametrize("san", SanProtocol)
def test_one_port_is_a_finding(san):
    assert [finding.subjects for finding in found(with_ports(san, 1), "ST24")] == [("array-p",)]
    assert found(with_ports(san, 2), "ST24") == []


def test_a_single_path_to_the_local_array_is_reported_and_zoned_once_although_remote_paths_exist():
    design = grown_cluster()
    (local,) = (link for link in design.san_links_of("p1") if link.array == "array-p")
    design = changed(design, "san_links", local.id, paths=1)

    zones = [zone for zone in zones_of(design) if zone.initiator.element == "p1"]

    assert [finding.subjects for finding in found(design, "ST24")] == [("p1", local.id)]
    assert [{port.element for port in zone.targets} for zone in zones] == [{"array-p", "array-s"}, {"array-s"}]


def test_a_node_with_a_single_path_has_one_cable():
    design = with_ports(FC, 2)
    design = changed(design, "san_links", design.san_links_of("p1")[0].id, paths=1)

    assert [port.element for port in san_ports(design) if port.element in design.node_ids] == ["p1", "p2", "p2"]


@pytest.mark.parametrize(("san", "switch"), [(ISCSI, "switch-p-a"), (FC, "site-p-fabric-1")])
def test_one_port_adds_the_unavailability_of_one_switch(san, switch):
    one, two = (Study(with_ports(san, ports), reliability()) for ports in (1, 2))
    part = next(part for part in wire(with_ports(san, 1), reliability()).parts if part.id == switch)

    assert one.exact()[0] - two.exact()[0] == pytest.approx(part.unavailability, rel=0.02)


def too_slow(design, peak_mib_s):
    """Each of the two nodes runs one VM on a volume of its own. 1 Gbit/s is 119.2 MiB/s."""
    for vm in design.vms:
        design = changed(design, "luns", vm.luns[0], write_mib_s=1, peak_write_mib_s=peak_mib_s)
    return [finding.subjects for finding in found(design, "NE26")]


@pytest.mark.parametrize("san", SanProtocol)
@pytest.mark.parametrize("nodes", [("p1",), ("p1", "p2")])
def test_two_host_ports_of_1_gbit_carry_238_mib_s(san, nodes):
    design = with_ports(san, 4)
    for node in map(design.node, nodes):
        ports = tuple(port if port.teamed else port.evolve(rate_mbit=1000) for port in node.ports)
        design = changed(design, "nodes", node.id, ports=ports, hba_rate_mbit=1000)

    assert (too_slow(design, 238), too_slow(design, 239)) == ([], [nodes])


@pytest.mark.parametrize("san", SanProtocol)
def test_two_array_ports_of_1_gbit_carry_119_mib_s_for_each_of_two_volumes(san):
    design = changed_all(with_ports(san, 2), "san_links", rate_mbit=1000)

    assert (too_slow(design, 119), too_slow(design, 120)) == ([], [("array-p",)])
