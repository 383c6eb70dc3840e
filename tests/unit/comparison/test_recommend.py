"""What speaks for and against the variant that comes first, when memory is short."""

import pytest

from designer.assessment.outcome_words import Judgement
from designer.comparison.compare import compare
from designer.model.policy import Targets
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, build

ASKING = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=8192, maximum_mib=16_384)


def of_memory(secondary_gib, label="2+1"):
    """Two servers and one, with four VMs that ask for 8 GiB each: 32 GiB of demand and a little overhead."""
    design = build(Blueprint(2, 1, vms=4, node_memory_mib=65_536, secondary_memory_mib=secondary_gib * 1024))
    return design.evolve(
        id=f"of-{secondary_gib}", label=label, vms=tuple(vm.evolve(memory=ASKING) for vm in design.vms)
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("gib", "judged", "is_enough"),
    [(64, Judgement.GOOD, True), (33, Judgement.DOUBTFUL, False), (16, Judgement.BAD, False)],
)
def test_the_paragraph_admits_a_shortage_of_memory(gib, judged, is_enough):
    found = compare(Project(designs=(of_memory(gib),)))
    (cell,) = found.criterion("memory-after-site-loss").cells

    assert cell.judgement is judged
    assert ("the VMs run with less memory" in str(found.recommendation.paragraph)) is not is_enough


@pytest.mark.every_case
def test_who_has_enough_memory_comes_before_who_is_squeezed():
    short, enough = of_memory(16, "short"), of_memory(64, "enough")

    found = compare(Project(designs=(short, enough))).recommendation
    assert found.design == enough.id
    assert "keeps the required memory headroom" in str(found.deciding)


@pytest.mark.slow
def test_more_votes_that_do_not_suffice_are_no_better():
    """Half of four votes stops a cluster as surely as one of three."""
    designs = build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1))
    votes = compare(Project(designs=designs)).criterion("votes-left-after-site-loss")

    assert [str(cell.display_text) for cell in votes.cells] == [
        "1 left, 2 needed",
        "2 left, 3 needed",
        "1 left, 2 needed",
    ]
    assert votes.best == ()


@pytest.mark.every_case
def test_the_promised_recovery_holds_for_the_loss_of_a_server_too():
    """1+1 needs a person for some half an hour, the others 75 s."""
    targets = Targets(recovery_s=120)
    designs = (build(Blueprint(nodes, 1)) for nodes in (1, 2))
    promising = tuple(design.evolve(cluster=design.cluster.evolve(targets=targets)) for design in designs)

    assert [cell.is_met for cell in compare(Project(designs=promising)).criterion("rto-node-s").cells] == [False, True]
