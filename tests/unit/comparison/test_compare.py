"""Comparison against what the article's variants are known to do, worked out by hand.

See docs/model/quorum.md, docs/model/failures.md.
"""

from functools import cache

import pytest

from designer.base.errors import UnknownElement
from designer.comparison.compare import compare
from designer.model.policy import FailoverPolicy, Targets
from designer.model.project import Project
from designer.model.workload import MemoryKind, VmMemory
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built

pytestmark = pytest.mark.every_case

ARTICLE = Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 2)), built(Blueprint(2, 1))))
SHARED = Project(
    designs=(
        built(Blueprint(1, 1, witness=WitnessPlace.THIRD)).evolve(id="one"),
        built(Blueprint(2, 1, witness=WitnessPlace.THIRD)).evolve(id="default"),
        built(Blueprint(2, 1, witness=WitnessPlace.THIRD, no_votes=("p2",))).evolve(id="adjusted"),
        built(Blueprint(2, 2, witness=WitnessPlace.THIRD)).evolve(id="two"),
    )
)

compared = cache(compare)


def values(comparison, criterion):
    return [cell.value for cell in comparison.criterion(criterion).cells]


def test_without_a_witness_no_variant_survives_the_primary_site():
    comparison = compared(ARTICLE)

    assert values(comparison, "site-loss") == ["QT", "QT", "QT"]
    assert values(comparison, "node-loss") == ["QX", "L", "L"]
    assert values(comparison, "lan-cut") == ["Q", "Q", "N"]
    assert values(comparison, "votes-left-after-site-loss") == [1, 2, 1]
    assert values(comparison, "nodes") == [2, 4, 3]


def test_with_a_share_default_votes_make_two_plus_one_the_worst():
    comparison = compared(SHARED)

    assert values(comparison, "node-loss") == ["X", "L", "L", "L"]
    assert values(comparison, "site-loss") == ["T", "QT", "T", "T"]
    assert values(comparison, "lan-cut") == ["R", "N", "R", "R"]
    # A lost site fails over in 1.7 min, but its array alone in 3.5.
    assert values(comparison, "rto-site-s") == [211.0, 3691.0, 211.0, 211.0]


def test_the_compromise_is_recommended_with_reasons_and_its_price():
    first, second = compared(ARTICLE).recommendation, compared(SHARED).recommendation

    assert first is not None
    assert second is not None
    assert first.design == "two-plus-one"
    assert second.design == "adjusted"  # the cheapest that fails over by itself
    assert len(first.reasons) == 1
    assert str(first.price[0]).startswith("If a site is lost, an administrator restarts")


def test_an_event_that_a_design_cannot_have_is_empty_in_its_column():
    lines = {line.event: line for line in compared(ARTICLE).failures}

    assert [verdict and verdict.outcome.value for verdict in lines["node:p2"].verdicts] == [None, "L", "L"]


def test_events_of_all_designs_keep_the_order_of_the_contract():
    events = [line.event for line in compared(ARTICLE).failures]

    assert events[:4] == ["node:p1", "node:p2", "node:s1", "node:s2"]
    assert events[-1] == "link:link-replication>site:site-p"


def test_blackout_is_seconds_and_not_tens_of_seconds():
    """0.3 final state + 1 disk off + 5 role change + 2 disk on + 0.5 resume, and less than 0.1 s of last pages."""
    for value in values(compared(ARTICLE), "blackout-s"):
        assert 8.8 <= value < 8.9


def test_single_points_of_one_plus_one_without_witness():
    """Each node, each site, and the LAN: five single things that stop the cluster."""
    assert values(compare(ARTICLE, ["one-plus-one"]), "single-points") == [5]


def test_a_restricted_policy_makes_a_lost_array_a_single_point():
    design = built(Blueprint(2, 2, witness=WitnessPlace.THIRD, policy=FailoverPolicy.RESTRICT))
    comparison = compare(Project(designs=(design,)))

    # Array P, the primary site, and the LAN if the secondary site wins the witness; two fabrics do not fail as one.
    assert values(comparison, "single-points") == [3]


def test_with_a_share_default_votes_make_two_plus_one_stand_still_longest():
    """And the adjusted 2+1 does nearly as well as 2+2: far nearer to it than to the default one."""
    one, default, adjusted, two = values(compared(SHARED), "minutes-per-year")

    assert two < adjusted < one < default
    assert adjusted - two < (default - two) / 10


def test_half_built_designs_have_no_figures_but_do_not_fail():
    empty = built(Blueprint(1, 1)).evolve(
        id="empty",
        nodes=(),
        vms=(),
        groups=(),
        san_links=(),
        luns=(),
        layout=built(Blueprint(1, 1)).layout.evolve(places=()),
    )

    comparison = compare(Project(designs=(empty,)))

    assert values(comparison, "node-loss") == [None]
    assert values(comparison, "nodes") == [0]


def test_an_unknown_design_is_named():
    with pytest.raises(UnknownElement):
        compare(ARTICLE, ["three-plus-three"])


def test_a_node_that_gives_less_memory_than_wanted_is_said_to_rely_on_dynamic_memory():
    memory = VmMemory(kind=MemoryKind.DYNAMIC, startup_mib=1024, demand_mib=8192, maximum_mib=16_384)
    design = built(Blueprint(2, 1, vms=4, node_memory_mib=65_536, secondary_memory_mib=32_768))
    squeezed = design.evolve(vms=tuple(vm.evolve(memory=memory) for vm in design.vms))

    reason = str(compare(Project(designs=(squeezed,))).criterion("memory-after-site-loss").cells[0].reason)
    assert "S1 relies on Dynamic Memory" in reason


def test_a_variant_whose_vms_cannot_even_start_is_not_recommended():
    """Without the LAN no side has a majority from the start: then no loss makes anything worse."""
    broken = built(Blueprint(2, 2)).evolve(id="broken", network_links=())
    found = compare(Project(designs=(broken, built(Blueprint(1, 1))))).recommendation

    assert found.design == "one-plus-one"
    assert str(found.deciding).endswith("1+1 ranks first because VMs of the other variants cannot run.")
    assert not any("2+2" in str(sentence) for sentence in found.gives_up)


def test_a_promise_comes_before_everything_else():
    """With a share the loss of a site takes 100 s in 1+1 and needs a person in the default 2+1."""
    targets = Targets(recovery_s=600, restart_on_site=False)
    one, default = (built(Blueprint(nodes, 1, witness=WitnessPlace.THIRD)) for nodes in (1, 2))
    promising = tuple(one.evolve(cluster=one.cluster.evolve(targets=targets)) for one in (default, one))
    found = compare(Project(designs=promising)).recommendation

    assert found.design == "one-plus-one"
    assert (
        str(found.reasons[0]) == "Of those compared, only 1+1 meets every target: "
        "it alone recovers all VMs from a lost site without an administrator."
    )


def test_both_parts_of_the_work_report_how_far_they_are():
    judged, counted = [], []

    compare(
        Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 1)))),
        progress=judged.append,
        counting=counted.append,
    )

    assert (judged[-1], counted) == (1.0, [0.0, 0.5, 1.0])
