"""Hardware totals, and licences in the units that each version is sold in."""

import pytest

from designer.assessment.assess import Assessment
from designer.assessment.hardware import hardware_of
from designer.comparison import metrics
from designer.model.design import Design
from designer.model.era import Era
from designer.model.node import Edition
from designer.planning.blueprint import Blueprint, build
from tests.support.designs import changed, changed_all


def cluster(per_site: int, cores_per_cpu: int, gib: int = 512, era: Era = Era.W2025) -> Design:
    design = build(Blueprint(per_site, per_site, vms=0, era=era))
    return changed_all(design, "nodes", sockets=2, cores_per_socket=cores_per_cpu, memory_mib=gib * 1024)


@pytest.mark.parametrize(("per_site", "cores_per_cpu", "cores", "packs"), [(4, 32, 512, 256), (7, 16, 448, 224)])
def test_more_servers_can_need_fewer_licences(per_site, cores_per_cpu, cores, packs):
    design = cluster(per_site, cores_per_cpu)

    assert (metrics.cores(Assessment(design)).value, metrics.licences(design).value) == (cores, packs)
    assert metrics.memory_gib(Assessment(design)).value == 2 * per_site * 512


def test_small_servers_are_licensed_for_sixteen_cores():
    hardware = hardware_of(cluster(1, 4))

    assert (hardware.cores, hardware.licences) == (16, 16)  # two servers of 16 cores, in two-core packs


def test_older_versions_are_not_licensed_by_core():
    design = cluster(2, 6, era=Era.W2008R2SP1)

    assert str(hardware_of(design).quantity_text) == "4 server licences"
    assert hardware_of(changed_all(design, "nodes", edition=Edition.HYPERV)).licences == 0


def test_equal_nodes_are_described_by_size_and_unequal_ones_by_totals():
    design = cluster(2, 24, 768)

    assert str(hardware_of(design).size_text) == "4 servers × 48 cores, 768\u00a0GiB"
    smaller = changed(design, "nodes", "s1", memory_mib=512 * 1024)
    assert str(hardware_of(smaller).size_text) == "4 servers with a total of 192 cores, 2,816\u00a0GiB"
