"""What limits Hyper-V Replica besides the WAN: uplinks, the network that it takes, and the room for its logs."""

import re

import pytest

from designer.analysis.run import analyse
from designer.assessment.sizing_table import replica_sizes
from designer.base.texts import ENGLISH
from designer.costs.materials import local_cables
from designer.model.era import Era
from designer.model.link import NetworkRole
from designer.model.replica import ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.planning.network.cables import CableUse, cables_of
from designer.planning.network.routing import carried_roles
from designer.resilience.failover.replica_logs import seconds_until_full
from designer.runbook.assemble import assemble
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.replica_findings import free_space, with_replication_network
from tests.support.unstretched import replicated, single_site


def _with_ports(design, **fields):
    nodes = (node.evolve(ports=tuple(port.evolve(**fields) for port in node.ports)) for node in design.nodes)
    return design.evolve(nodes=tuple(nodes))


@pytest.mark.parametrize(("wan", "uplink"), [(200, 1000), (1000, 1000), (5000, 10_000), (20_000, 25_000)])
def test_an_uplink_has_the_standard_speed_that_fills_the_wan(wan, uplink):
    design = _with_ports(replicated(network=NetworkLayout.CONVERGED), rate_mbit=1000)
    design = changed(design, "network_links", "link-lan", rate_mbit=wan)

    assert [cable.rate_mbit for cable in cables_of(design) if cable.use is CableUse.UPLINK] == [uplink] * 4
    assert uplink in {lot.rate_mbit for lot in local_cables(design)}


def test_only_the_management_network_carries_replication():
    design = with_replication_network()
    both = design.networks[0].evolve(roles=(NetworkRole.MANAGEMENT, NetworkRole.REPLICATION))

    assert carried_roles(design, design.network("net-rep")) == ()
    assert carried_roles(design.evolve(networks=(both, *design.networks[1:])), both) == both.roles


def _log_row(design):
    return ENGLISH.render(next(row.reason for row in replica_sizes(design) if "Log space" in str(row.title)))


def test_the_log_space_says_when_a_volume_is_full_before_the_limit():
    """1,000 GiB log 50 GiB a day, up to 500 GiB."""
    assert list(seconds_until_full(free_space(200)).values()) == [4 * 86_400]
    assert "after only about 96" in _log_row(free_space(200))
    assert "fill" not in _log_row(free_space(500))


@pytest.mark.parametrize("make", [lambda **more: replicated(1, 1, **more), lambda **more: single_site(1, **more)])
def test_findings_about_single_hosts_name_no_cluster(make):
    design = changed_all(_with_ports(make(network=NetworkLayout.CONVERGED), card=1), "vms", name="Same")
    said = {finding.rule: ENGLISH.render(finding.message) for finding in analyse(design)}

    assert {"NE06", "CL22"} <= said.keys()
    assert [text for text in said.values() if "cluster" in text.lower()] == []


@pytest.mark.parametrize(
    ("era", "usual", "own", "named", "built"),
    [
        (Era.W2012, 24, 4, 1, {4, 15}),
        (Era.W2012, 0, 16, 1, {0, 15}),
        (Era.W2012, 15, None, 0, {15}),
        (Era.W2012R2, 24, None, 0, {24}),
    ],
)
def test_windows_server_2012_keeps_15_recovery_points_besides_the_latest(era, usual, own, named, built):
    design = replicated(1, 1, vms=2, era=era, settings=ReplicaSettings(history_h=usual))
    design = changed(design, "vms", "vm-01", replica_history_h=own)
    script = repr(assemble(design).procedures)

    assert sum(subject.startswith("vm") for finding in found(design, "HR09") for subject in finding.subjects) == named
    assert set(map(int, re.findall(r"-RecoveryHistory (\d+) -AutoResynchronizeEnabled \$true", script))) == built


def test_one_busy_vm_fills_its_own_volume_and_its_own_adapter():
    """512 MiB/s fill 100 GiB in 200 s, and need 16.1 Gbit/s at the peak."""
    design = changed_all(replicated(vms=3), "vms", disk_gib=1000, write_mib_s=0)
    own = design.luns[0].evolve(id="own", name="Own", r1=design.luns[0].r1.evolve(size_gib=1100))
    design = changed(design.evolve(luns=(*design.luns, own)), "vms", "vm-01", write_mib_s=512, luns=("own",))
    design = changed(design, "nodes", "p1", nics=tuple(nic.evolve(rate_mbit=16_000) for nic in design.node("p1").nics))

    assert seconds_until_full(design) == {"own": 200}
    assert {"p1", "p2", "p3"}.intersection(found(design, "HR15")[0].subjects) == {"p1"}


def test_the_first_copy_is_called_a_lower_bound():
    assert "lower bound" in ENGLISH.render(replica_sizes(replicated())[1].reason)
