"""What speaks for and against the variant that comes first, when memory is short and when reasons are refused."""

import pytest

from designer.assessment.outcome_words import Judgement
from designer.comparison.compare import compare, with_priorities
from designer.model.blueprint import Blueprint, build
from designer.model.policy import Targets
from designer.model.priorities import Priorities
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory

ASKING = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=8192, maximum_mib=16_384)


def of_memory(secondary_gib, label="2+1"):
    """Two servers and one, with four VMs that ask for 8 GiB each: 32 GiB of demand and a little overhead."""
    design = build(Blueprint(2, 1, vms=4, node_memory_mib=65_536, secondary_memory_mib=secondary_gib * 1024))
    return design.evolve(
        id=f"of-{secondary_gib}", label=label, vms=tuple(vm.evolve(memory=ASKING) for vm in design.vms)
    )


@pytest.mark.parametrize(
    ("gib", "judged", "is_argument"),
    [(64, Judgement.GOOD, True), (33, Judgement.DOUBTFUL, False), (16, Judgement.BAD, False)],
)
def test_memory_is_an_argument_only_where_every_vm_has_what_it_asks_for(gib, judged, is_argument):
    found = compare(Project(designs=(of_memory(gib),)))
    (cell,) = found.criterion("memory-after-site-loss").cells

    assert cell.judgement is judged
    assert any("All VMs fit" in str(reason) for reason in found.recommendation.reasons) is is_argument
    assert any("Memory is insufficient" in str(one) for one in found.recommendation.price) is not is_argument


def test_who_has_enough_memory_comes_before_who_is_squeezed():
    short, enough = of_memory(16, "short"), of_memory(64, "enough")

    found = compare(Project(designs=(short, enough))).recommendation
    assert found.design == enough.id
    assert "in short some do not" in " ".join(map(str, found.reasons))


def test_more_votes_that_do_not_suffice_are_no_better():
    """Half of four votes stops a cluster as surely as one of three."""
    designs = build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1))
    votes = compare(Project(designs=designs)).criterion("votes-left-after-site-loss")

    assert [str(cell.told) for cell in votes.cells] == ["1 left, 2 needed", "2 left, 3 needed", "1 left, 2 needed"]
    assert votes.best == ()


def test_what_a_variant_is_clearly_worst_in_is_its_price_whatever_is_refused():
    """Without the two reasons the smallest variant comes first, and stands still several times as long."""
    designs = build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1))
    found = with_priorities(compare(Project(designs=designs)), Priorities(dismissed=("node-loss", "lan-cut")))

    price = [str(one) for one in found.recommendation.price]
    assert found.recommendation.design == "one-plus-one"
    assert any(one.startswith("Annual downtime per VM: 79\u00a0min, but") for one in price)
    assert any(one.startswith("RTO after node failure") for one in price)
    assert any(one.startswith("Inter-site LAN failure: no quorum, but no impact in 2+1") for one in price)


def test_the_promised_recovery_holds_for_the_loss_of_a_server_too():
    """1+1 needs a person for some half an hour, the others 75 s."""
    targets = Targets(recovery_s=120)
    designs = (build(Blueprint(nodes, 1)) for nodes in (1, 2))
    promising = tuple(design.evolve(cluster=design.cluster.evolve(targets=targets)) for design in designs)

    assert [cell.is_met for cell in compare(Project(designs=promising)).criterion("rto-node-s").cells] == [False, True]
