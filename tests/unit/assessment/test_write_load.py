"""The write load's precedence, peaks and findings. 40 VMs of 80 GiB have 3,276,800 MiB of disks."""

from copy import replace
from functools import cache

import pytest

from designer.analysis.rules.write_load import RULES
from designer.assessment.demand import demand_of
from designer.comparison.summary.caveats import differences_note
from designer.editing.requirements.vms import with_workload_of
from designer.infrastructure.two_clusters.sizing import replica_load, replica_writes
from designer.model.storage.catalogue import ACTIVECLUSTER, CHOICES, HYPER_V_REPLICA, STORAGE_REPLICA
from designer.model.write_load import WriteOrigin, write_load
from designer.planning.generate import generate
from designer.planning.reshape import shape_of
from designer.planning.storage_choice import StorageChoice
from designer.planning.structure.storage_change import with_storage
from designer.planning.variants import variant_of
from designer.resilience.failover.replica_logs import seconds_until_full
from tests.support.write_loads import designed, with_settings, with_vms

_ONE_PERCENT = 32_768 / 86_400
_MEASURED = {"measured_write_mib_s": 1.0, "measured_peak_mib_s": 50.0}


@cache
def _plain(product):
    return designed(product, 40)


def _design(product, vms=(), luns=(), settings=()):
    """On four CSVs."""
    design = with_settings(with_vms(_plain(product), **dict(vms)), **dict(settings))
    return design.evolve(luns=tuple(lun.evolve(**dict(luns)) if lun.csv else lun for lun in design.luns))


def _fired(design):
    return [rule.id for rule in RULES for _ in rule.check(design)]


_both = pytest.mark.parametrize("product", [ACTIVECLUSTER, HYPER_V_REPLICA], ids=lambda product: product.id)


@_both
@pytest.mark.parametrize(
    ("figures", "average", "origin"),
    [
        ((), 5 * _ONE_PERCENT, WriteOrigin.ASSUMED),
        ((_MEASURED,), 40, WriteOrigin.MEASURED),
        ((_MEASURED, {}, {"change_percent": 20.0}), 20 * _ONE_PERCENT, WriteOrigin.CHANGE_RATE),
        ((_MEASURED, {"write_mib_s": 3.0}, {"change_percent": 20.0}), 12, WriteOrigin.ENTERED),
    ],
)
def test_the_average_is_entered_else_measured_else_assumed(product, figures, average, origin):
    design = _design(product, *figures)
    writes = replica_writes(design) if design.replica else demand_of(design).writes

    assert (writes.average_mib_s, writes.origins) == (pytest.approx(average), (origin,))


def test_unmeasured_vms_add_the_assumption():
    design = _plain(ACTIVECLUSTER)
    rate = write_load(design.evolve(vms=(*with_vms(design, **_MEASURED).vms[:8], *design.vms[8:]))).whole

    assert rate.average_mib_s == pytest.approx(8 + 4 * _ONE_PERCENT)
    assert "partly measured, otherwise from an assumed change rate" in str(rate.text)


@pytest.mark.parametrize(
    ("vms", "host_peak", "burst", "hour"),
    [
        ({}, 500.0, 200, 120),
        ({}, 150.0, 150, 120),
        ({}, 10.0, 50, 40),
        ({"measured_peak_mib_s": 900.0}, 1000.0, 900, 120),
        ({"measured_peak_mib_s": 2.0}, None, 80, 80),
        ({"peak_write_mib_s": 10.0}, 150.0, 400, 400 * 120 / 150),
    ],
)
def test_a_peak_is_a_bounded_multiple_of_the_average_unless_entered(vms, host_peak, burst, hour):
    figures = _MEASURED | vms, {}, {"host_peak_mib_s": host_peak}

    assert demand_of(_design(STORAGE_REPLICA, *figures)).links[0].peak_mbit == pytest.approx(burst * 8.388608)
    assert replica_load(_design(HYPER_V_REPLICA, *figures)).peak_mbit == pytest.approx(hour * 8.388608)


@_both
@pytest.mark.parametrize(
    ("figures", "rules"),
    [
        ((_MEASURED, {"write_mib_s": 12.0}, {"change_percent": 100.0, "host_peak_mib_s": 500.0}), []),
        (({"write_mib_s": 500.0},), ["ST52"]),
        (({}, {"write_mib_s": 10.0}, {"change_percent": 5.0}), ["ST53"]),
        ((_MEASURED, {}, {"change_percent": 5.0}), ["ST53"]),
        (({"write_mib_s": 5.0}, {"write_mib_s": 10.0}), ["ST53"]),
        (({}, {"write_mib_s": 10.0, "peak_write_mib_s": 9.0}), ["ST53"]),
        ((_MEASURED, {}, {"host_peak_mib_s": 39.0}), ["ST53"]),
        (({}, {"write_mib_s": 1.0, "peak_write_mib_s": 50.0}), ["ST54"]),
    ],
)
def test_implausible_figures_are_findings(product, figures, rules):
    assert _fired(_design(product, *figures)) == rules


@pytest.mark.parametrize(("rate_mbit", "rules"), [(128_000, []), (128_001, ["ST52"])])
def test_four_hbas_of_32_gbit_fill_128(rate_mbit, rules):
    design = _plain(ACTIVECLUSTER)

    assert _fired(design.evolve(replication_links=(design.replication_links[0].evolve(rate_mbit=rate_mbit),))) == rules


@pytest.mark.parametrize("product", [p for p in CHOICES if not p.is_for_one_site], ids=lambda product: product.id)
def test_the_smallest_generated_design_fills_its_link(product):
    assert _fired(designed(product, nodes=1)) == []


def test_variants_with_different_writes_are_named_and_can_be_aligned():
    source, other = _design(ACTIVECLUSTER, {}, {"write_mib_s": 10.0}), _plain(HYPER_V_REPLICA)
    aligned = with_workload_of(other, source)

    assert "Average writes" in str(differences_note([source, other.evolve(id="other")]))
    assert differences_note([source, aligned.evolve(id="other")]) is None
    assert generate(aligned).network_links[0].rate_mbit == 2000  # 336 Mbit/s × 3 ÷ 0.8 = 1,260
    assert with_workload_of(aligned, source) == aligned


@pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)
def test_the_change_rate_of_an_older_file_follows_to_any_product(product):
    design = _plain(HYPER_V_REPLICA)
    design = with_settings(design, replica=design.replica.evolve(change_percent=12.0))

    assert write_load(with_storage(design, StorageChoice(product))).whole.average_mib_s == pytest.approx(
        12 * _ONE_PERCENT
    )


@_both
@pytest.mark.parametrize("nodes", [1, 3])
def test_a_new_variant_writes_the_same(product, nodes):
    design = _design(product, {}, {"write_mib_s": 10.0})
    variant = variant_of(design, replace(shape_of(design), primary=nodes, secondary=nodes))

    assert write_load(variant).whole == write_load(design).whole


def test_the_busy_volume_is_the_one_that_its_logs_fill():
    design = _plain(HYPER_V_REPLICA)
    design = design.evolve(luns=(design.luns[0].evolve(write_mib_s=10.0), *design.luns[1:]))

    assert seconds_until_full(design)["lun-01"] == pytest.approx((1000 - 800) * 1024 / 10)
