"""A job or a restore is no faster than the slowest link or mirror on its way. Four VMs hold 10,000 GB."""

from math import inf

import pytest

from designer.infrastructure.backup.encryption import encryption_of
from designer.infrastructure.backup.plan import backup_plan
from designer.infrastructure.backup.restore import largest_vm_restore
from designer.model.array import ReplicationMode
from designer.model.backup import CopyPlace, RepositoryPlace
from designer.model.era import Era
from designer.model.storage.catalogue import ACTIVE_ACTIVE, S2D_CAMPUS, S2D_STRETCH, STORAGE_REPLICA
from designer.planning.blueprint import Blueprint
from designer.planning.storage_choice import StorageChoice
from designer.runbook.acceptance.timed_restore import timed_restores
from tests.support.blueprints import built
from tests.support.designs import with_settings
from tests.support.findings import found
from tests.support.restores import with_policy

DATA_MB = 10_000_000
HEAVY_JOB = {"copy_place": CopyPlace.OUTSIDE, "change_percent": 40, "reduction": 1}


def on_slow_links(product, *, far_count=0, **policy):
    """The mirror has 2 Gbit/s, and the only route 1 Gbit/s."""
    design = built(Blueprint(2, 2, era=Era.W2025, vms=4, storage=StorageChoice(product)))
    nodes = ["s1"] * far_count + ["p1"] * (4 - far_count)
    design = design.evolve(
        vms=tuple(vm.evolve(used_disk_gib=2328, node=node) for vm, node in zip(design.vms, nodes, strict=True)),
        replication_links=tuple(link.evolve(rate_mbit=2000) for link in design.replication_links),
        network_links=(design.network_links[0].evolve(rate_mbit=1000, networks=()),),
    )
    return with_policy(with_settings(design, "requirements", workload_growth_percent=0), **policy)


def whole_restore_s(design):
    return pytest.approx(encryption_of(design).restore.last.transfer_s, rel=0.001)


@pytest.mark.parametrize("product", [ACTIVE_ACTIVE, STORAGE_REPLICA, S2D_STRETCH])
def test_every_restore_waits_for_the_mirror(product):
    design = on_slow_links(product)

    assert whole_restore_s(design) == DATA_MB / 250
    assert largest_vm_restore(design, backup_plan(design)).transfer_s == pytest.approx(10_000, rel=0.001)
    assert {str(test.expected) for test in timed_restores(design)} == {"the transfer takes about 2.8\u00a0h"}


@pytest.mark.parametrize(("copies", "rate_mb_s"), [(2, 125), (4, 62.5)])
def test_a_campus_pool_sends_each_copy_to_the_other_rack(copies, rate_mb_s):
    design = on_slow_links(S2D_CAMPUS, repository_immutable_days=14)
    design = design.evolve(pools=(design.pool.evolve(copies=copies),))

    assert whole_restore_s(design) == DATA_MB / rate_mb_s


def test_no_write_waits_for_an_asynchronous_copy():
    design = on_slow_links(STORAGE_REPLICA)
    design = design.evolve(luns=tuple(lun.evolve(mode=ReplicationMode.ASYNC) for lun in design.luns))

    assert whole_restore_s(design) == DATA_MB / 500


@pytest.mark.parametrize(
    ("place", "far_count", "job_s"),
    [(RepositoryPlace.SECONDARY, 0, 40_000), (RepositoryPlace.PRIMARY, 3, 30_000), (RepositoryPlace.PRIMARY, 0, 8000)],
)
def test_the_job_sends_the_other_sites_changes_over_the_route(place, far_count, job_s):
    """Each VM changes 1,000 GB, and the route carries 100 MB/s."""
    design = on_slow_links(ACTIVE_ACTIVE, far_count=far_count, repository_place=place, **HEAVY_JOB)

    assert backup_plan(design).job_s == pytest.approx(job_s, rel=0.001)
    assert any("between the sites" in str(finding.remedy) for finding in found(design, "BK02")) is (job_s > 8 * 3600)


def test_a_job_without_a_route_never_ends():
    design = on_slow_links(ACTIVE_ACTIVE, far_count=1, offline_days=7, **HEAVY_JOB).evolve(network_links=())

    assert encryption_of(design).rpo_s == inf
    assert "No bandwidth" in str(found(design, "BK02")[0].message)
