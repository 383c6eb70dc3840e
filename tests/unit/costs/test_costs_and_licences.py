"""Costs are what somebody entered and nothing else; licences and processors are counted by hand."""

import pytest

from designer.costs.bill import cost_reason, costs
from designer.costs.licences import Metric, licence_counts, processor_count
from designer.model.array import ReplicationMode
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Edition
from designer.model.policy import EnablerProduct
from designer.model.prices import Price, PriceList
from designer.planning.blueprint import Blueprint, build
from tests.support.designs import changed, changed_all, sound, with_settings
from tests.support.prices import prices_for


def test_without_a_price_there_is_no_cost():
    assert costs(sound()) is None
    assert str(cost_reason(sound(), None)) == "The design is not priced."


def prices() -> PriceList:
    by_kind = {
        "server": Price(once=10_000, yearly=0),
        "array": Price(once=50_000, yearly=0),
        "replication-link": Price(once=1000, yearly=12_000),
        "licence": Price(once=0),
        "licence/MirrorView/CE": Price(once=5000),
    }
    return prices_for(sound(), by_kind).evolve(currency="EUR", years=3)


def test_sum_holds_every_price_and_the_years_of_yearly_ones():
    """4 × 10,000 + 2 × 50,000 + 1,000 + 3 × 12,000 + 4 × 5,000."""
    figure = costs(sound(), prices())

    assert figure.total == 197_000
    assert [line.amount for line in figure.lines] == [40_000, 100_000, 37_000, 20_000]
    assert figure.currency == "EUR"


def test_elements_without_a_price_are_named():
    figure = costs(changed(sound(), "nodes", "s1", sockets=1), prices())

    assert figure.unpriced == ("s1", "link-lan", "fabric", "witness", "path-p", "path-s")
    assert "S1, LAN, storage fabrics, witness, and links to the witness" in str(cost_reason(sound(), figure))


def test_a_price_of_nothing_is_a_price():
    assert costs(sound(), prices_for(sound(), {"server": Price(once=0)})).total == 0


def windows(era: Era, edition: Edition, sockets: int, cores: int) -> tuple[Metric, int]:
    design = build(Blueprint(2, 1, vms=0, era=era))
    design = changed_all(design, "nodes", edition=edition, sockets=sockets, cores_per_socket=cores)
    found = licence_counts(design)[0]
    assert found.product.startswith("Windows Server")
    return found.metric, found.count


@pytest.mark.parametrize(
    ("era", "edition", "sockets", "cores", "expected"),
    [
        (Era.W2008R2SP1, Edition.ENTERPRISE, 2, 6, (Metric.SERVER, 3)),
        (Era.W2008R2SP1, Edition.DATACENTER, 2, 6, (Metric.PROCESSOR, 6)),
        (Era.W2008R2SP1, Edition.DATACENTER, 1, 6, (Metric.PROCESSOR, 6)),
        (Era.W2012R2, Edition.DATACENTER, 2, 6, (Metric.PROCESSOR_PAIR, 3)),
        (Era.W2012R2, Edition.STANDARD, 4, 6, (Metric.PROCESSOR_PAIR, 6)),
        # 2 × 6 cores count as 2 × 8 = 16: 8 packs a server; 2 × 12 are 24: 12 packs; 1 × 8 counts as 16.
        (Era.W2016, Edition.DATACENTER, 2, 6, (Metric.CORE_PACK, 24)),
        (Era.W2022, Edition.DATACENTER, 2, 12, (Metric.CORE_PACK, 36)),
        (Era.W2025, Edition.DATACENTER, 1, 8, (Metric.CORE_PACK, 24)),
    ],
)
def test_windows_is_counted_as_its_generation_was_sold(era, edition, sockets, cores, expected):
    assert windows(era, edition, sockets, cores) == expected


def test_enabler_and_replication_are_counted_by_node_and_array():
    found = {count.product: (count.metric, count.count) for count in licence_counts(sound())}

    assert found["MirrorView/CE"] == (Metric.SERVER, 4)
    assert found["MirrorView/S"] == (Metric.ARRAY, 2)
    assert "MirrorView/A" not in found


def test_both_modes_need_both_features():
    found = {count.product for count in licence_counts(changed(sound(), "luns", "lun-01", mode=ReplicationMode.ASYNC))}

    assert {"MirrorView/S", "MirrorView/A"} <= found


def test_free_hypervisor_and_no_enabler_need_nothing():
    design = changed_all(
        with_settings(sound(), "enabler", product=EnablerProduct.NONE), "nodes", edition=Edition.HYPERV
    )

    assert [count.product for count in licence_counts(design)] == ["MirrorView/S"]


def test_processors_are_summed_and_the_fullest_survivor_found():
    """2+1 with 3 VMs of 2: after the loss of the primary site 6 virtual processors share 24 logical ones."""
    found = processor_count(build(Blueprint(2, 1, vms=3)))

    assert (found.sockets, found.cores, found.logical_processors, found.vcpus) == (6, 36, 72, 6)
    assert found.worst_ratio == pytest.approx(0.25)


def test_empty_design_counts_nothing():
    empty = Design(id="empty", label="Empty")

    assert licence_counts(empty) == ()
    assert processor_count(empty).worst_node is None


def hosting(era: Era, edition: Edition, vms: int, **options: int) -> Design:
    """Three nodes with two CPUs of six cores, and VMs of 4 GiB."""
    design = build(Blueprint(2, 1, vms=vms, era=era, **options))
    return changed_all(design, "nodes", edition=edition, sockets=2, cores_per_socket=6)


@pytest.mark.parametrize(
    ("era", "edition", "vms", "expected"),
    [
        (Era.W2008R2SP1, Edition.ENTERPRISE, 4, 3),
        (Era.W2008R2SP1, Edition.ENTERPRISE, 5, 3 * 2),
        (Era.W2008R2SP1, Edition.STANDARD, 5, 3 * 5),
        (Era.W2008R2SP1, Edition.DATACENTER, 20, 3 * 2),
        (Era.W2012R2, Edition.STANDARD, 5, 3 * 3),
        (Era.W2025, Edition.STANDARD, 2, 3 * 8),
        (Era.W2025, Edition.STANDARD, 3, 3 * 8 * 2),
        (Era.W2025, Edition.DATACENTER, 20, 3 * 8),
    ],
)
def test_every_node_is_licensed_for_all_windows_guests(era, edition, vms, expected):
    assert licence_counts(hosting(era, edition, vms))[0].count == expected


@pytest.mark.parametrize(("guest", "expected"), [("Ubuntu 24.04", 3), ("Windows 11", 3), ("", 6), ("Windows 2019", 6)])
def test_only_windows_server_guests_need_licences(guest, expected):
    design = changed_all(hosting(Era.W2008R2SP1, Edition.ENTERPRISE, 6), "vms", guest_os=guest)

    assert licence_counts(design)[0].count == expected


@pytest.mark.parametrize(("guest", "is_said"), [("Win2019", False), ("unknown", True), ("", True)])
def test_a_guest_that_is_not_recognised_is_licensed_and_counted(guest, is_said):
    """Enterprise covers four guests, so each of three nodes needs two licences for six."""
    windows = licence_counts(changed_all(hosting(Era.W2008R2SP1, Edition.ENTERPRISE, 6), "vms", guest_os=guest))[0]

    assert windows.count == 3 * 2
    assert ("6 VMs have no recognised guest OS" in str(windows.reason)) is is_said


def test_a_node_is_not_licensed_for_guests_that_it_cannot_run():
    small = hosting(Era.W2008R2SP1, Edition.ENTERPRISE, 6, secondary_memory_mib=16 * 1024)
    barred = changed_all(hosting(Era.W2008R2SP1, Edition.ENTERPRISE, 6), "groups", possible_owners=("p1", "p2"))

    assert licence_counts(small)[0].count == licence_counts(barred)[0].count == 2 + 2 + 1


def test_a_total_of_example_prices_says_so():
    example = prices_for(sound(), {"": Price(once=0, yearly=0), "server": Price(once=10_000, yearly=0)})

    marked = costs(sound(), example.evolve(is_example=True))

    assert str(marked.text) == "40,000\u00a0EUR (example prices)"
    assert "example" not in str(costs(sound(), prices()).text)
