"""The sizing formulas against cases worked by hand (docs/storage/hyper-v-replica.md)."""

from math import inf

import pytest

from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_load
from designer.model.replica import ReplicaSettings
from designer.model.switch import NetworkLayout
from designer.planning.network.addresses import address_plan
from tests.support.replica_findings import ten_terabytes, with_second_link
from tests.support.unstretched import replicated

TEN_TB = ReplicaLoad(data_gb=10_000, change_percent=5, link_mbit=300, growth_percent=30)


def test_the_mean_rate():
    assert TEN_TB.mean_mbit == pytest.approx(46.3, abs=0.05)


def test_the_link_with_peak_growth_and_usable_share():
    assert TEN_TB.needed_mbit == 226


def test_the_first_copy():
    assert TEN_TB.first_copy_s / 86_400 == pytest.approx(4.8, abs=0.05)


def test_catching_up_after_four_hours():
    assert TEN_TB.catch_up_s(4 * 3600) / 60 == pytest.approx(57, abs=0.5)


def test_the_log_limit_of_a_vm_of_100_gb_that_writes_2_mb_a_second():
    daily_gb = 0.002 * 86_400

    assert ReplicaLoad(100, daily_gb, link_mbit=0).log_limit_s / 3600 == pytest.approx(6.9, abs=0.05)


def test_the_rpo_is_the_interval_and_the_transfer_of_its_log_at_the_peak():
    # 138.9 Mbit/s for 300 s take 174 s at 240 Mbit/s.
    assert TEN_TB.rpo_s == 474


def test_a_link_below_the_peak_adds_a_backlog():
    # At half the peak, sending starts at 300 s and takes two hours. Until then the replica is that of 3,300 s.
    assert ReplicaLoad(10_000, 5, link_mbit=138.89 / 2 / 0.8).rpo_s == pytest.approx(300 + 7200 - 3300, abs=1)


def test_a_link_below_the_mean_never_catches_up():
    load = ReplicaLoad(10_000, 5, link_mbit=57)  # 45.6 Mbit/s are usable

    assert (load.keeps_up, load.rpo_s, load.first_copy_s) == (False, inf, inf)


@pytest.mark.parametrize(
    ("rate_mbit", "networks", "counted"),
    [(1000, ("net-client",), 1000), (2, ("net-client",), 300), (1000, (), 1000), (1000, ("net-heartbeat",), 300)],
)
def test_the_fastest_link_that_carries_the_management_network_counts(rate_mbit, networks, counted):
    assert replica_load(with_second_link(ten_terabytes(300), rate_mbit, networks=networks)).link_mbit == counted


def test_only_replicated_vms_load_the_link():
    design = replicated(vms=12, settings=ReplicaSettings(change_percent=10))
    vms = tuple(vm.evolve(disk_gib=100, replicated=number < 4) for number, vm in enumerate(design.vms))
    load = replica_load(design.evolve(vms=vms))

    assert (load.data_gb, load.change_percent) == (pytest.approx(400 * 1.073741824), 10)


@pytest.mark.parametrize(("changes_addresses", "count"), [(True, 2), (False, 1)])
def test_guests_that_keep_their_addresses_have_one_subnet(changes_addresses, count):
    settings = ReplicaSettings(changes_addresses=changes_addresses)
    subnets = address_plan(replicated(settings=settings, network=NetworkLayout.CONVERGED)).subnets

    assert len({planned for (network, _), planned in subnets.items() if network == "net-vms"}) == count
