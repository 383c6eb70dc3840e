"""Pools at one site and the drives of single hosts: capacities, sizes and what cannot be built."""

from copy import replace

import pytest

from designer.infrastructure.storage.capacity.pool_capacity import capacity_of
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.era import Era
from designer.model.products import product_named
from designer.planning.advice import advised
from designer.planning.arithmetic.packing import drives_for, mirrored_drives_for
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.generate import generate
from designer.planning.storage_choice import usual_choice
from designer.planning.structure.storage_change import with_storage
from tests.support.commands import in_process

TB = 1e12 / 2**30


def made(product, primary, secondary, *, vms=4, memory_mib=4096, **options):
    storage = replace(usual_choice(product_named(product), primary, secondary), **options)
    blueprint = Blueprint(primary, secondary, WitnessPlace.CLOUD, vms=vms, vm_memory_mib=memory_mib, era=Era.W2025)
    return build(advised(replace(blueprint, storage=storage)))


@pytest.mark.parametrize(
    ("nodes", "drives", "drive_tb", "copies", "usable_tb"),
    [(2, 4, 3.84, 2, 11.52), (2, 4, 3.84, 4, 5.76), (3, 6, 3.84, 3, 19.2), (4, 16, 2, 3, 40), (6, 8, 7.68, 3, 112.64)],
)
def test_the_capacity_is_that_of_the_odin_calculator(nodes, drives, drive_tb, copies, usable_tb):
    design = made("none-s2d", nodes, 0, copies=copies)
    fitted = tuple(node.evolve(drives=drives, drive_gib=round(drive_tb * TB)) for node in design.nodes)

    capacity = capacity_of(design.evolve(nodes=fitted), design.pools[0])
    assert capacity.usable_gib / TB == pytest.approx(usable_tb, rel=1e-3)


def test_drives_are_the_fewest_that_hold_the_volumes():
    assert drives_for(30_000, 3, 4) == (8, 3576)  # seven give (28 - 4) × 3,576 ÷ 3 = 28,608
    assert drives_for(26_000, 3, 8) == (6, 1788)  # (48 - 4) × 1,788 ÷ 3 = 26,224
    assert mirrored_drives_for(11_000) == (8, 3576)  # six pairs of 1,788 give only 10,728


@pytest.mark.sweep(every=3)
@pytest.mark.parametrize(
    ("product", "shape", "copies", "arrays"),
    [
        ("hyper-v-replica-s2d", (3, 2), [3, 2], []),
        ("hyper-v-replica-s2d", (2, 4), [2, 3], []),
        ("other-replication-s2d", (3, 1), [3], []),
        ("other-replication-s2d-primary", (3, 2), [3], ["site-s"]),
        ("hyper-v-replica-s2d-secondary", (3, 2), [2], ["site-p"]),
    ],
)
def test_each_cluster_has_its_own_storage_with_room_for_its_volumes(product, shape, copies, arrays):
    design = made(product, *shape, vms=80)
    pools = [capacity_of(cluster, cluster.pools[0]) for cluster in each_cluster(design) if cluster.pools]

    assert ([pool.copies for pool in design.pools], [array.site for array in design.arrays]) == (copies, arrays)
    assert all(8000 <= pool.volumes_gib <= pool.usable_gib for pool in pools)
    assert all(bool(node.drives) == (node.site not in arrays) for node in design.nodes)
    assert generate(design) == design


def test_nodes_with_a_pool_get_memory_for_it():
    """216 GiB with 10 % headroom fit into the 248.1 GiB that 256 leave, but not into 16 fewer."""
    nodes = [made(product, 2, 0, vms=12, memory_mib=18 * 1024).nodes[0] for product in ("none", "none-s2d")]

    assert [node.memory_mib // 1024 for node in nodes] == [256, 384]
    assert nodes[1].kept_by_parent_mib == 384 + 30 * 384 + 16 * 1024


@pytest.mark.parametrize(
    ("options", "reason"),
    [
        ("1+0", "2 to 16 servers"),
        ("17+0", "2 to 16 servers"),
        ("3+17 --storage other-replication", "2 to 16 servers"),
        ("3+0 --era 2012r2", "2016 or later"),
        ("2+0 --era 2016 --copies 4", "2019 or later"),
        ("3+0 --copies 4", "exactly two servers"),
        ("2+0 --copies 3", "at least three servers"),
        ("3+0 --witness disk", "no disk witness"),
        ("2+2 --storage activecluster", "needs --storage none"),
        ("2+2 --storage hyper-v-replica --replica-interval 86400", "another product"),
        ("2+2 --storage hyper-v-replica --product-name Veeam", "--product-name does not apply"),
    ],
)
def test_what_cannot_exist_is_refused_with_its_reason(tmp_path, options, reason):
    result = in_process("new", tmp_path / "x.geocluster", "--site-storage", "s2d", "--nodes", *options.split())

    assert result.returncode == 2
    assert reason in " ".join(result.stderr.decode().split())


@pytest.mark.parametrize("product", ["s2d-campus", "s2d-stretch"])
def test_two_pools_that_are_stretched_get_the_larger_ones_drives(product):
    design = made("hyper-v-replica-s2d", 2, 2)
    design = design.evolve(nodes=tuple(node.evolve(drives=6 if node.site == "site-p" else 4) for node in design.nodes))

    assert {node.drives for node in with_storage(design, usual_choice(product_named(product), 2, 2)).nodes} == {6}
