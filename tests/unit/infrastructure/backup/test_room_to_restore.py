"""A standby with room needs no delivery. It holds two replicas of 1,000 GiB, and a third VM is restored beside them."""

from math import inf

import pytest

from designer.assessment.assess import Assessment
from designer.planning.generate import generate
from tests.support.designs import with_settings
from tests.support.restores import accepting, with_policy
from tests.support.tiers import TEST, tiered
from tests.support.unstretched import replicated


def with_standby(node_count, restored_gib):
    design = tiered(accepting(replicated(2, node_count, vms=3)), (TEST, slice(1)))
    first, *others = (vm.evolve(disk_gib=1000) for vm in design.vms)
    design = design.evolve(vms=(first.evolve(replicated=False, used_disk_gib=restored_gib), *others))
    design = generate(with_policy(with_settings(design, "requirements", workload_growth_percent=0)))
    return design.evolve(nodes=tuple(node.evolve(memory_mib=512 * 1024) for node in design.nodes))


@pytest.mark.every_case
@pytest.mark.parametrize(("drive_gib", "wait_s"), [(1400, inf), (1500, 0)])
def test_a_single_host_has_the_rest_of_its_mirrored_drives(drive_gib, wait_s):
    design = with_standby(1, restored_gib=900)
    host = design.node("s1").evolve(drives=4, drive_gib=drive_gib)
    design = design.evolve(nodes=(*design.nodes_in("site-p"), host))

    assert Assessment(design).singles.worst_case().restore.last.wait_s == wait_s


@pytest.mark.every_case
@pytest.mark.parametrize(("restored_gib", "wait_s"), [(650, inf), (550, 0)])
def test_free_space_counts_inside_the_volumes_too(restored_gib, wait_s):
    design = with_standby(2, restored_gib)
    design = design.evolve(arrays=(design.arrays[0], design.arrays[1].evolve(usable_gib=2600)))

    assert Assessment(design).singles.worst_case().restore.last.wait_s == wait_s
