"""The bandwidth and capacity that a design needs follow from one write rate and from its LUNs."""

import pytest

from designer.analysis.rules.links import RULES
from designer.assessment.demand import demand_of
from designer.model.set_values import with_automatic
from designer.model.value_kind import ValueKind
from designer.planning.sizing.links import with_sized_links
from designer.resilience.failover.resync import write_rates
from tests.support.designs import changed, changed_all, sound
from tests.support.replica import replicated
from tests.support.write_loads import with_vms, writing


def test_six_vms_without_a_rate_need_about_18_mbit():
    """6 × 4 GiB a day = 0.2844 MiB/s; × 5 × 8.388608 × 1.2 ÷ 0.8 = 17.9 Mbit/s."""
    demand = demand_of(replicated(2, 2, vms=6, volumes=2))

    assert demand.writes.average_mib_s == demand.writes.assumed_mib_s == pytest.approx(0.2844, abs=1e-4)
    assert demand.links[0].required_mbit == pytest.approx(17.9, abs=0.1)


@pytest.mark.parametrize(
    ("average", "peak", "total"), [(None, None, 4), (5.0, None, 10), (None, 7.0, 14), (5.0, 7.0, 10)]
)
def test_the_simulation_writes_at_the_rate_that_the_link_is_sized_from(average, peak, total):
    """5 % of 3,375 GiB a day are 2 MiB/s."""
    design = changed_all(with_vms(sound(), disk_gib=3375), "luns", write_mib_s=average, peak_write_mib_s=peak)

    assert demand_of(design).writes.average_mib_s == total
    assert sum(write_rates(design, {vm.id for vm in design.vms}).values()) == total * 1024


def test_a_vm_on_two_luns_writes_no_more_than_on_one():
    design = changed(writing(sound()), "vms", "vm-01", luns=("lun-01", "lun-02"))

    assert demand_of(design).writes.peak_mib_s == 4


@pytest.mark.every_case
def test_a_link_sized_for_many_vms_gets_no_bandwidth_finding():
    design = writing(replicated(8, 8, vms=770, volumes=4, product="activecluster"))
    design = with_sized_links(with_automatic(design, [ValueKind.BANDWIDTH]))

    assert not [found for rule in RULES if rule.id in {"ST16", "ST18", "ST27"} for found in rule.findings(design)]


@pytest.mark.parametrize(("usable_gib", "is_short"), [(None, False), (200, False), (199, True)])
def test_an_array_needs_the_size_of_its_copies(usable_gib, is_short):
    """Two LUNs of 100 GiB, with a copy on each array."""
    storage = demand_of(changed_all(sound(), "arrays", usable_gib=usable_gib)).storage

    assert [(need.needed_gib, need.log_gib, need.is_short) for need in storage] == [(200, 0, is_short)] * 2


def test_storage_replica_needs_a_log_for_each_volume_on_each_array():
    assert [need.log_gib for need in demand_of(replicated(2, 2, vms=4, volumes=2)).storage] == [20, 20]
