"""The SMB bandwidth limit of live migration. The expected limits are those of Microsoft's table (S240)."""

import pytest

from designer.analysis.figures.migration_estimate import moves_of
from designer.model.era import Era
from designer.model.policy import MigrationTransport
from designer.model.switch import NetworkLayout
from designer.planning.network.layouts import with_network
from designer.resilience.network.smb_limit import smb_limits_mbit
from designer.runbook.dialect import Dialect
from designer.runbook.provisioning.migration_options import migration_steps
from tests.support.designs import changed, changed_all, with_settings
from tests.support.network_designs import migrating_over_smb
from tests.support.scripts import ran
from tests.support.timelines import drain
from tests.unit.runbook.by_architecture.test_unstretched import commands_of

LIMIT_MIB_S = 906_250_000 / 2**20  # 7.25 Gbit/s


@pytest.mark.parametrize(("port_mbit", "limit_mbit"), [(25_000, 7250), (40_000, 11_600), (100_000, 29_000)])
def test_the_limit_follows_the_ports(port_mbit: int, limit_mbit: int) -> None:
    assert smb_limits_mbit(migrating_over_smb(port_mbit)) == {"p1": limit_mbit, "p2": limit_mbit, "p3": limit_mbit}


def test_compression_and_separate_ports_need_no_limit() -> None:
    design = migrating_over_smb(25_000)

    assert not smb_limits_mbit(with_settings(design, "migration", transport=MigrationTransport.COMPRESSION))
    assert not smb_limits_mbit(with_network(design, NetworkLayout.SEPARATE_STORAGE))


@pytest.mark.every_case
def test_build_installs_the_feature_and_sets_the_limit_in_bytes() -> None:
    build = commands_of(migrating_over_smb(25_000))["Build"]

    assert build.index("-Name FS-SMBBW") < build.index("-Category LiveMigration -BytesPerSecond 906250000")


def test_the_clusters_own_limit_agrees_with_the_nodes_or_is_off() -> None:
    """The factor is the limit over all of a node's bandwidth, times 10,000 (S574): 7.25 of 50 or 100 Gbit/s."""
    design = migrating_over_smb(25_000)
    node = design.nodes[0]
    port = node.ports[0].evolve(name="Extra", teamed=False, rate_mbit=50_000)
    extra = {"ports": (*node.ports, port), "nics": (node.nics[0].evolve(port="Extra"), *node.nics[1:])}

    def first_command(variant) -> str:
        return list(migration_steps(variant, Dialect.W2016))[-1].commands[0].text

    assert first_command(design) == "(Get-Cluster).SMBBandwidthLimitFactor = 1450"
    assert first_command(changed_all(design, "nodes", **extra)) == "(Get-Cluster).SMBBandwidthLimitFactor = 725"
    assert first_command(changed(design, "nodes", "p1", **extra)) == "(Get-Cluster).SetSMBBandwidthLimit = 0"
    assert "Get-Cluster" not in first_command(changed_all(design, "nodes", os=Era.W2019))


def test_no_saving_lets_an_estimate_exceed_the_limit() -> None:
    design = with_settings(migrating_over_smb(25_000), "migration", smb_saving_percent=50)

    first_round = moves_of(design).inside(design.vms[0]).copied.rounds[0]

    assert first_round.sent_mib / first_round.time_s <= LIMIT_MIB_S


def test_simultaneous_migrations_share_the_limit() -> None:
    design = with_settings(migrating_over_smb(25_000), "migration", parallel=2)
    design = changed_all(design, "vms", node="p1", memory=design.vms[0].memory.evolve(startup_mib=32_768))

    assert ran(design, drain("p1")).total_us / 1e6 >= 2 * 32_768 / LIMIT_MIB_S
