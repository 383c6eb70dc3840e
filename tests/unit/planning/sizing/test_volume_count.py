"""Generated pools keep to Microsoft's 64 volumes, or 32 on Windows Server 2016, unless one would exceed 64 TB."""

import pytest

from designer.model.era import Era
from designer.planning.sizing.csv_packing import with_packed_volumes
from tests.support.designs import changed, changed_all
from tests.support.findings import found
from tests.support.pool_designs import on_site_pools, stretch, with_nodes


def packed(design, disk_gib):
    """Without growth, the CSVs take 1.25 times the disks."""
    requirements = design.cluster.requirements.evolve(workload_growth_percent=0)
    design = design.evolve(cluster=design.cluster.evolve(automatic_csvs=True, requirements=requirements))
    return with_packed_volumes(changed_all(design, "vms", disk_gib=disk_gib))


def csv_count(design):
    return sum(lun.csv for lun in design.luns)


@pytest.mark.parametrize(
    ("nodes", "disk_gib", "expected"),
    [
        (3, 5000, 15),  # 300,000 GiB would usually take 21 CSVs, and 64 / 4 leaves 16
        (4, 5000, 16),
        (6, 5000, 12),
        (6, 15_000, 16),  # with 12 CSVs, four VMs would need 75,000 GiB
    ],
)
def test_a_stretch_cluster_gets_at_most_sixteen_csvs(nodes, disk_gib, expected):
    design = packed(stretch(nodes, vms=48, spread=True), disk_gib)

    assert csv_count(design) == expected
    assert not found(design, "SD25")
    assert with_packed_volumes(design) == design


def test_a_csv_of_the_architects_counts_too():
    design = changed(stretch(8, vms=48, spread=True, volumes=4), "luns", "lun-01", name="SQL")

    assert csv_count(packed(design, 100)) == 16


def test_more_data_than_sixteen_volumes_hold_gives_a_finding():
    assert found(packed(stretch(4, vms=48), 20_000), "SD25")  # 1,200,000 GiB against 16 × 65,536


@pytest.mark.parametrize(("era", "expected"), [(Era.W2016, 32), (Era.W2019, 40)])
def test_windows_server_2016_has_half_the_volumes(era, expected):
    design = with_nodes(on_site_pools(4), os=era)

    assert csv_count(packed(design, 128_000)) == expected  # 640,000 GiB, or 40 × 16,000
