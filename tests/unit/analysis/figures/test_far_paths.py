"""Host I/O to the other site's array loads the links that carry it."""

import pytest

from designer.analysis.figures.replication_link import FarLoad, link_loads
from designer.planning.network.layouts import without_network
from tests.support.client_facts import plain
from tests.support.designs import changed_all
from tests.support.switched import on_iscsi, on_own_circuits, replicating_over_route_a, switched

WRITES_MBIT = 30 * 8.388608
"""30 MiB/s on each LUN; with 70 % reads that is 100 MiB/s of I/O."""
IO_MBIT = 100 * 8.388608
MARGINS = 1.2 / 0.8


def load_of(design, node="p1"):
    design = changed_all(changed_all(design, "luns", peak_write_mib_s=30.0), "vms", node=node)
    (load,) = link_loads(design)
    return load, len({lun for vm in design.vms for lun in vm.luns})


def test_a_site_that_loses_its_array_reads_and_writes_over_the_inter_switch_links():
    load, luns = load_of(switched())

    assert (load.far.normal_mbit, load.far.is_shared, load.far.capacity_mbit) == (0, True, load.capacity_mbit)
    assert load.far.array_lost_mbit == pytest.approx(luns * IO_MBIT)
    assert load.required_mbit == pytest.approx(luns * IO_MBIT * MARGINS)
    assert load.normal_required_mbit == pytest.approx(luns * WRITES_MBIT * MARGINS)


def test_standby_paths_send_all_io_to_the_primary_volume_beside_replication():
    load, luns = load_of(switched("peer-persistence"), node="s1")

    assert load.far.normal_mbit == pytest.approx(luns * IO_MBIT)
    assert load.required_mbit == load.normal_required_mbit == pytest.approx(luns * (IO_MBIT + WRITES_MBIT) * MARGINS)


def test_iscsi_loads_the_routes_and_not_the_arrays_own_circuits():
    load, luns = load_of(changed_all(on_own_circuits(on_iscsi()), "network_links", rate_mbit=500))

    assert (load.far.capacity_mbit, load.far.is_shared, load.far.is_short) == (1000, False, True)
    assert load.required_mbit == pytest.approx(luns * WRITES_MBIT * MARGINS)
    assert load_of(replicating_over_route_a(on_iscsi()))[0].far.is_shared


def test_local_paths_have_no_such_load():
    assert load_of(switched("storage-replica"))[0].far is None


def test_without_switches_it_loads_the_replication_link_alike():
    assert load_of(without_network(switched()))[0].far == load_of(switched())[0].far


def test_the_reason_leads_from_the_io_to_the_need():
    """One LUN's 100 MiB/s are 839 Mbit/s, and 1,258 with the margins."""
    far = FarLoad(0, IO_MBIT, IO_MBIT * MARGINS, 1000, is_shared=True)

    assert plain(far.reason) == (
        "After an array failure, the servers' I/O to the other site's array peaks at 840 Mbit/s, assuming 70 % reads. "
        "With margins, the links need 1.3 Gbit/s and have 1 Gbit/s."
    )
