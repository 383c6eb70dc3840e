"""A figure that claims a worst case is the worst over all nodes, sites and VMs, in whatever order they are listed."""

from copy import replace
from random import Random
from types import SimpleNamespace

import pytest

from designer.assessment.effects import FailureKind, single_effects
from designer.assessment.failure_answers import failure_answer
from designer.assessment.outcome_words import Judgement
from designer.assessment.targets import exceeds_rto
from designer.assessment.worst_case import WorstCase
from designer.base.units import seconds
from designer.comparison.compare import compare, figures
from designer.model.policy import FailureCase
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.matrix import row
from tests.support.designs import changed, with_settings

GIB = 1024
THIRD = WitnessPlace.THIRD
_SWAPPED = {SiteRole.PRIMARY: SiteRole.SECONDARY, SiteRole.SECONDARY: SiteRole.PRIMARY}


def cell(design, criterion):
    return figures(design, (criterion,))[0].cells[0]


def outage_s(design, event):
    return seconds(row(design, event).verdict.outage_us)


def mirrored(design):
    """The same cluster, with the site where the VMs run called the secondary one."""
    return design.evolve(sites=tuple(site.evolve(role=_SWAPPED.get(site.role, site.role)) for site in design.sites))


def crowded(node_id):
    """2+2 with one VM on P1 and nineteen on another node."""
    design = build(Blueprint(2, 2, vms=20, witness=THIRD))
    return design.evolve(vms=(design.vms[0], *(vm.evolve(node=node_id) for vm in design.vms[1:])))


@pytest.mark.parametrize(("over_us", "is_missed"), [(-1, False), (0, False), (1, True)])
def test_an_rto_exactly_at_its_target_meets_it(over_us, is_missed):
    design = with_settings(crowded("p2"), "targets", recovery_s=120)
    effect = SimpleNamespace(case=FailureCase.COMPONENT, judged_rto_s=seconds(120_000_000 + over_us), by_tier=())

    assert exceeds_rto(design, effect) is is_missed


def test_the_rto_of_a_node_loss_is_that_of_the_slowest_node_and_decides_the_target():
    design = crowded("p2")
    first, slowest = outage_s(design, "node:p1"), outage_s(design, "node:p2")
    design = with_settings(design, "targets", recovery_s=round(first) + 1)

    found = cell(design, "rto-node-s")
    assert slowest > first + 1
    assert (found.value, found.is_met) == (slowest, False)
    assert "P2" in str(cell(design, "node-loss").reason)


def test_the_worst_node_failure_has_the_count_and_the_time_of_one_node():
    design = crowded("p2")
    one, nineteen, *_ = single_effects(design).of(FailureKind.NODE)

    node = failure_answer(design, FailureKind.NODE, WorstCase((replace(one, rto_s=600, final_rto_s=600), nineteen)))

    assert (str(node.text), str(node.note), node.event) == (
        "1 VM restarts at its site",
        "downtime: 10\u00a0min",
        "node:p1",
    )


def test_the_rto_of_a_site_loss_is_that_of_the_slower_site():
    """Either loss takes quorum, and only one of them needs a storage failover too."""
    design = mirrored(build(Blueprint(2, 2)))

    assert cell(design, "rto-site-s").value == outage_s(design, "site:site-p") > outage_s(design, "site:site-s")


def test_votes_and_memory_are_each_taken_from_the_site_loss_that_is_worst_for_them():
    """The loss of the larger site takes quorum; the loss of P1 leaves its six VMs two small nodes."""
    design = build(Blueprint(1, 2, vms=6, secondary_memory_mib=12 * GIB))

    assert cell(design, "votes-left-after-site-loss").value == 1
    assert cell(design, "not-started-after-site-loss").value == 2  # two VMs of 4 GiB fit on each node of 12 GiB
    assert cell(design, "memory-after-site-loss").judgement is Judgement.BAD


def test_a_vm_that_stays_off_misses_any_rto_target():
    design = build(Blueprint(1, 1, vms=6, witness=THIRD, secondary_memory_mib=16 * GIB))
    design = with_settings(design, "targets", recovery_s=86_400)

    assert cell(design, "rto-site-s").is_met is False
    assert exceeds_rto(design, single_effects(design).worst(FailureKind.SITE))


def test_memory_after_the_site_loss_is_that_of_the_whole_site_in_every_variant():
    """Six VMs of 4 GiB with overhead, on one or two nodes of 92.8 GiB."""
    texts = [str(cell(build(Blueprint(2, nodes)), "memory-after-site-loss").display_text) for nodes in (1, 2)]

    assert texts == ["24.3 of 92.8\u00a0GiB", "24.3 of 185.6\u00a0GiB"]


def test_the_blackout_is_that_of_the_vm_that_pauses_longest_not_of_the_one_that_writes_most():
    """Every further LUN lengthens the storage failover."""
    design = build(Blueprint(2, 1, vms=3))
    first, second, third = design.vms
    design = design.evolve(
        vms=(first.evolve(dirty_mib_s=11.0), second.evolve(luns=(*second.luns, *third.luns))),
        groups=design.groups[:2],
        layout=design.layout.evolve(places=()),
    )

    assert str(cell(design, "blackout-s").reason).startswith(second.name)


def uneven(seed):
    """Nodes and VMs of different sizes, so that memory runs short in some of the losses."""
    random = Random(seed)
    design = build(Blueprint(random.choice((2, 3)), 2, vms=9, witness=THIRD))
    for node in design.nodes:
        design = changed(design, "nodes", node.id, memory_mib=random.choice((24, 32, 64)) * GIB)
    for vm in design.vms:
        size = random.choice((2, 4, 8, 12)) * GIB
        dynamic = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=GIB, demand_mib=size, maximum_mib=16 * GIB)
        memory = random.choice((dynamic, VmMemory(startup_mib=size)))
        design = changed(design, "vms", vm.id, memory=memory, node=random.choice(design.nodes_in("site-p")).id)
    return design


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_reordering_nodes_and_vms_changes_no_criterion(seed):
    design = uneven(seed)
    reordered = design.evolve(id="reordered", nodes=design.nodes[::-1], vms=design.vms[::-1])

    for criterion in compare(Project(designs=(design, reordered))).criteria:
        before, after = criterion.cells
        assert after.value == pytest.approx(before.value), criterion.id
        assert (after.display_text, after.judgement) == (before.display_text, before.judgement), criterion.id
