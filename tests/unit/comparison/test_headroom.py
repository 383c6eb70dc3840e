"""Memory headroom after the worst loss: the figure, its finding, and its part in the recommendation."""

import pytest

from designer.analysis.headroom import worst_headroom
from designer.analysis.run import analyse
from designer.assessment.outcome_words import Judgement
from designer.comparison.compare import compare
from designer.comparison.criterion import HEADROOM
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed, changed_all, with_settings

VM_MIB = 4096 + 56
"""4 GiB with the overhead of 32 MiB for the first GiB and 8 MiB for each further one."""


def cluster(nodes, available_mib, witness=WitnessPlace.THIRD):
    """Twelve VMs on so many nodes a site; each secondary node has so much memory for VMs, a primary one plenty."""
    design = build(Blueprint(nodes, nodes, vms=12, witness=witness, node_memory_mib=131_072))
    for node in design.nodes_in("site-s"):
        design = changed(design, "nodes", node.id, memory_mib=available_mib + 2048, reserve_mib=2048)
    return design


def findings(design):
    return [finding for finding in analyse(design) if finding.rule == "ME11"]


def test_headroom_is_the_free_share_of_the_surviving_site():
    room = worst_headroom(cluster(2, 8 * VM_MIB))

    assert (room.lost, room.pool.nodes, room.percent) == ("site-p", ("s1", "s2"), 25.0)  # 12 of 16 places are taken


@pytest.mark.every_case
def test_the_finding_follows_the_target():
    design = cluster(2, 8 * VM_MIB)
    counts = [len(findings(with_settings(design, "targets", headroom_percent=target))) for target in (25, 26, None)]

    assert counts == [0, 1, 0]


def test_memory_of_nodes_that_may_not_host_the_vms_is_no_headroom():
    design = changed_all(cluster(2, 15 * VM_MIB), "groups", possible_owners=("p1", "p2", "s1"), preferred_owners=())

    assert worst_headroom(design).percent == 20.0  # 12 of the 15 places of S1


@pytest.mark.slow
def test_a_nearly_full_site_is_not_green():
    found = compare(Project(designs=(cluster(2, 6 * VM_MIB + 100),)))

    assert found.criterion(HEADROOM).cells[0].judgement is Judgement.BAD
    assert found.criterion("memory-after-site-loss").cells[0].judgement is Judgement.DOUBTFUL


def test_reduced_dynamic_memory_buffers_are_no_free_memory():
    """Demand takes five sixths of the site, and the buffers of 25 % would take more than the rest."""
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=4096, maximum_mib=8192, buffer_percent=25)
    design = changed_all(cluster(1, 12 * VM_MIB * 6 // 5), "vms", memory=memory)

    (finding,) = findings(design)
    assert "only because Dynamic Memory reduces their buffers" in str(finding.message)


@pytest.mark.slow
def test_more_servers_are_recommended_where_fewer_miss_the_target():
    tight, roomy = cluster(2, 6 * VM_MIB + 100), cluster(3, 6 * VM_MIB + 100)
    found = compare(Project(designs=(tight, roomy)))

    assert found.recommendation.design == roomy.id
    assert (
        str(found.recommendation.deciding)
        == "Of those compared, only 3+3 meets every target: it alone keeps the required memory headroom."
    )


@pytest.mark.slow
def test_better_failure_outcomes_come_before_headroom_which_is_then_a_trade_off():
    tight, roomy = cluster(2, 6 * VM_MIB + 100), cluster(3, 6 * VM_MIB, WitnessPlace.NONE)
    found = compare(Project(designs=(roomy, tight))).recommendation

    assert found.design == tight.id
    assert str(found.price[0]) == "If a site is lost, only 0.3\u00a0% of memory stays free."  # 200 of 50,024 MiB


@pytest.mark.slow
def test_the_recommendation_admits_a_target_that_every_variant_misses():
    found = compare(Project(designs=(cluster(2, 6 * VM_MIB + 100), cluster(3, 4 * VM_MIB + 100)))).recommendation

    assert str(found.deciding).startswith("No variant meets every target")
    assert "only 0.3\u00a0% of memory stays free" in str(found.paragraph)
    assert not any("keeps the required" in str(text) for text in found.price)
