"""What speaks for and against the variant that comes first, when memory is short and when reasons are refused."""

import pytest

from designer.assessment.outcome_words import Judgement
from designer.comparison.compare import compare, with_priorities
from designer.comparison.recommend import architects_choice
from designer.compat.criteria_ranking import recommend
from designer.model.era import Era
from designer.model.policy import Targets
from designer.model.project import Project
from designer.model.project_data.priorities import Priorities
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace, build

ASKING = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=8192, maximum_mib=16_384)


def of_memory(secondary_gib, label="2+1"):
    """Two servers and one, with four VMs that ask for 8 GiB each: 32 GiB of demand and a little overhead."""
    design = build(Blueprint(2, 1, vms=4, node_memory_mib=65_536, secondary_memory_mib=secondary_gib * 1024))
    return design.evolve(
        id=f"of-{secondary_gib}", label=label, vms=tuple(vm.evolve(memory=ASKING) for vm in design.vms)
    )


@pytest.mark.parametrize(
    ("gib", "judged", "is_enough"),
    [(64, Judgement.GOOD, True), (33, Judgement.DOUBTFUL, False), (16, Judgement.BAD, False)],
)
def test_the_paragraph_admits_a_shortage_of_memory(gib, judged, is_enough):
    found = compare(Project(designs=(of_memory(gib),)))
    (cell,) = found.criterion("memory-after-site-loss").cells

    assert cell.judgement is judged
    assert ("less memory than the VMs demand" in str(found.recommendation.paragraph)) is not is_enough


def test_who_has_enough_memory_comes_before_who_is_squeezed():
    short, enough = of_memory(16, "short"), of_memory(64, "enough")

    found = compare(Project(designs=(short, enough))).recommendation
    assert found.design == enough.id
    assert "Compared with short, it has more memory" in " ".join(map(str, found.reasons))


def test_more_votes_that_do_not_suffice_are_no_better():
    """Half of four votes stops a cluster as surely as one of three."""
    designs = build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1))
    votes = compare(Project(designs=designs)).criterion("votes-left-after-site-loss")

    assert [str(cell.told) for cell in votes.cells] == ["1 left, 2 needed", "2 left, 3 needed", "1 left, 2 needed"]
    assert votes.best == ()


def test_the_promised_recovery_holds_for_the_loss_of_a_server_too():
    """1+1 needs a person for some half an hour, the others 75 s."""
    targets = Targets(recovery_s=120)
    designs = (build(Blueprint(nodes, 1)) for nodes in (1, 2))
    promising = tuple(design.evolve(cluster=design.cluster.evolve(targets=targets)) for design in designs)

    assert [cell.is_met for cell in compare(Project(designs=promising)).criterion("rto-node-s").cells] == [False, True]


def servers(per_site, cores, gib, price=None):
    """A Windows Server 2025 cluster with a witness and 12 small VMs."""
    design = build(Blueprint(per_site, per_site, witness=WitnessPlace.THIRD, vms=12, era=Era.W2025))
    size = {"sockets": 2, "cores_per_socket": cores // 2, "memory_mib": gib * 1024, "cost": price}
    return design.evolve(nodes=tuple(node.evolve(**size) for node in design.nodes))


def plain(*texts):
    return " ".join(map(str, texts)).replace("\u00a0", " ")


def test_with_prices_the_cheaper_variant_ranks_first_although_it_has_more_servers():
    """4 × 30,000 against 6 × 19,500: 3,000 less, which is within 5 %."""
    large, small = servers(2, 48, 768, 30_000), servers(3, 32, 512, 19_500)
    project = Project(designs=(large, small), recommended=large.id, recommendation_reason="The racks are full.")
    comparison = compare(project)
    found, choice = comparison.recommendation, architects_choice(project, comparison)

    assert (found.design, found.close_call) == (small.id, (large.id,))
    assert "Compared with 2+2, it costs 3,000 less" in plain(found.paragraph)
    assert "2+2 has fewer but larger servers to house and patch (4 against 6)" in plain(*found.price)
    assert (choice.design, choice.reason) == (large.id, "The racks are full.")
    assert "stops fewer VMs when a node fails (4 against 6)" in plain(*choice.worse)
    assert architects_choice(project.evolve(recommended=small.id), comparison) is None


def test_without_prices_licensed_cores_come_before_the_server_count():
    """4 × 64 against 6 × 32 cores: a third more is no close call."""
    large, small = servers(2, 64, 512), servers(3, 32, 512)
    found = compare(Project(designs=(large, small))).recommendation

    assert (found.design, found.close_call) == (small.id, ())
    assert "needs licences for fewer cores (192 against 256)" in plain(found.paragraph)
    assert "2+2 requires less memory" in plain(*found.price)


def test_a_price_that_only_one_variant_has_does_not_decide():
    found = compare(Project(designs=(servers(3, 32, 512), servers(2, 32, 512, 30_000)))).recommendation

    assert found.design == "two-plus-two"
    assert "costs" not in plain(found.paragraph, *found.price)


def test_a_dismissed_question_does_not_rank_but_its_row_is_still_named():
    """2+1 wins by the cut link. Next come the warning of a site with one node, and then the hardware."""
    article = compare(Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1)))))
    by_warning = with_priorities(article, Priorities(dismissed=("lan-cut",))).recommendation
    smallest = recommend([(c.design, c.rows) for c in article.columns], {"node-loss", "lan-cut", "warnings"})

    assert {ground.question: ground.instead for ground in article.recommendation.grounds}["lan-cut"] == "two-plus-two"
    assert by_warning.design == "two-plus-two"
    assert "Compared with 2+1, it avoids the finding “Site with a single node”" in plain(by_warning.paragraph)
    assert smallest.design == "one-plus-one"
    assert [ground.question for ground in smallest.grounds] == ["nodes"]
    assert "2+1 restarts the VMs on site when a node fails and keeps all VMs running" in plain(*smallest.price)
