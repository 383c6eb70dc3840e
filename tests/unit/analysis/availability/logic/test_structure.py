"""The diagrams say what the evaluator says, state by state: all small ones of what ships, and any of other designs."""

import os
from copy import replace
from itertools import combinations
from random import Random

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.analysis.availability.logic.components import wire
from designer.analysis.availability.logic.frequencies import base_unavailabilities
from designer.analysis.availability.logic.limits import MOVED
from designer.analysis.availability.logic.states import STOPPED, Level, StateEvaluator, instants_of, level_of
from designer.analysis.availability.logic.structure import structure_in
from designer.analysis.availability.logic.weighted_bdd import WeightedBdd
from designer.assets.reliability import reliability
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.era import Era
from designer.model.link import NetworkLink
from designer.model.node import Nic
from designer.model.policy import FailoverPolicy
from designer.planning.blueprint import LAN, REPLICATION, Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import parse_target
from tests.support.designs import changed, changed_all, with_settings
from tests.support.scripts import with_share
from tests.support.shipped import sample_designs

SHIPPED = [pytest.param(each_cluster(design)[0], id=name) for name, design in sample_designs().items()]
DEPTH = 3 if os.environ.get("HYPOTHESIS_PROFILE") == "thorough" else 2


def structure_of(design):
    wiring = wire(design, reliability())
    return structure_in(WeightedBdd(base_unavailabilities(wiring)), StateEvaluator(design), wiring)


def timed(vms):
    return [(level_of(vm), vm.rto_us) for vm in vms]


def assert_agrees(derived, states):
    """In each of the states, which are sets of variables that are down.

    Where limits can be reached, the enumeration is continued to the cells of these states. It evaluates a cell in its
    likeliest state, so the others test that a cell is uniform. The error's bound needs that only moving VMs change.
    """
    asked, derived, states = {}, replace(derived), list(states)
    for cell in () if derived.derivation.is_unconstrained else map(derived.limits.judge, map(frozenset, states)):
        assert {cell.unlimited[vm] for vm in cell.changed} <= MOVED
    for state in states:
        losses = derived.losses(state.__contains__)
        if losses not in asked:
            asked[losses] = derived.judge.verdict(losses)
            assert timed(derived.judge.outcomes(losses)) == timed(asked[losses].vms), losses
        verdict = asked[losses]
        levels = derived.judge.levels(verdict)
        stopped = bool(STOPPED & set(levels.values()))
        named = [str(loss) for loss in losses]
        value = derived.diagram.value
        found = {vm: value(root, state.__contains__) for root, vms in derived.levels for vm in vms}
        assert found == levels, named
        assert value(derived.stopped, state.__contains__) == stopped == derived.judge.is_stopped(losses), named


def small_states(count, depth):
    return [frozenset(combination) for size in range(depth + 1) for combination in combinations(range(count), size)]


def random_states(count, many, seed=1):
    chance = Random(seed)
    return [frozenset(chance.sample(range(count), chance.randint(1, count))) for _ in range(many)]


def assert_agrees_up_to(design, *, depth, random_count, seed=1):
    """In all states with at most ``depth`` variables down, and in some random ones."""
    derived = structure_of(design)
    count = len(derived.wiring.variables)
    assert_agrees(derived, small_states(count, depth) + random_states(count, random_count, seed))


@pytest.mark.slow
@pytest.mark.parametrize("design", SHIPPED)
def test_every_shipped_design_is_followed_in_all_small_states_and_in_random_ones(design):
    assert_agrees_up_to(design, depth=DEPTH, random_count=60)


@pytest.mark.release
def test_a_small_design_is_followed_in_every_state():
    design = build(Blueprint(1, 1, witness=WitnessPlace.DISK, vms=1))
    design = changed_all(design, "nodes", nics=(), hbas=0)
    derived = structure_of(design)
    events = list({one.event: at for at, one in enumerate(derived.wiring.variables)}.values())

    assert len(events) == 12
    assert_agrees(
        derived,
        [frozenset(at for bit, at in enumerate(events) if bits >> bit & 1) for bits in range(1 << len(events))],
    )


def one_adapter(design):
    return changed_all(design, "nodes", nics=(Nic(network="net-client"),))


def networks_apart(design):
    """The last node is on another network than the rest."""
    last = design.nodes[-1].id
    return changed(one_adapter(design), "nodes", last, nics=(Nic(network="net-heartbeat"),))


def second_line(design):
    line = NetworkLink(id="second", name="Second", a="site-p", b="site-s", networks=("net-heartbeat",))
    return design.evolve(network_links=(*design.network_links, line))


def on_one_route(design):
    design = changed(design, "network_links", LAN, route="Duct")
    return changed(design, "replication_links", REPLICATION, route="Duct")


def host_across(design):
    """The first node also reaches the other site's array."""
    link = design.san_links[0].evolve(id="across", array="array-s")
    return design.evolve(san_links=(*design.san_links, link))


def short_of_memory(design):
    return changed_all(design, "nodes", memory_mib=12_288)


def failing_over(times):
    return lambda design: changed_all(design, "groups", failover_threshold=times)


def one_pair_alone(design):
    return changed(design, "luns", design.luns[0].id, r2=None) if design.luns else design


CHANGES = {
    "nothing": lambda design: design,
    "no LAN": lambda design: design.evolve(network_links=()),
    "no replication": lambda design: design.evolve(replication_links=()),
    "one adapter": one_adapter,
    "networks apart": networks_apart,
    "second line": second_line,
    "one route": on_one_route,
    "host across": host_across,
    "one path": lambda design: changed_all(design, "san_links", paths=1),
    "one fabric": lambda design: changed_all(design, "sites", fabrics=1),
    "shared fabric": lambda design: changed_all(design, "replication_links", shares_host_fabric=True),
    "memory": short_of_memory,
    "no failover": failing_over(0),
    "one failover": failing_over(1),
    "domino": lambda design: changed_all(design, "luns", domino=True),
    "asynchronous": lambda design: changed_all(design, "luns", mode=ReplicationMode.ASYNC, state=PairState.CONSISTENT),
    "both sides write": lambda design: changed_all(design, "luns", technology=ReplicationTechnology.SRDF_METRO),
    "witnessed": lambda design: design.evolve(cluster=design.cluster.evolve(metro_witness=True)),
    "both sides write, witnessed": lambda design: CHANGES["witnessed"](CHANGES["both sides write"](design)),
    "alone": one_pair_alone,
    "not clustered": lambda design: design.evolve(groups=design.groups[1:]),
    "no witness paths": lambda design: design.evolve(witness_paths=()),
    "core group away": lambda design: with_settings(design, "quorum", core_group_site="site-s"),
}

blueprints = st.builds(
    Blueprint,
    primary=st.integers(1, 3),
    secondary=st.integers(1, 2),
    witness=st.sampled_from(WitnessPlace),
    no_votes=st.sampled_from([(), ("p1",), ("s1",)]),
    vms=st.integers(0, 4),
    era=st.sampled_from([Era.W2008R2SP1, Era.W2012R2, Era.W2022]),
    policy=st.sampled_from(FailoverPolicy),
)


@pytest.mark.release
@settings(max_examples=60 if DEPTH == 2 else 200)
@given(blueprints, st.lists(st.sampled_from(sorted(CHANGES)), max_size=2, unique=True), st.integers(0, 1000))
def test_any_design_is_followed(blueprint, changes, seed):
    design = build(blueprint)
    for change in changes:
        design = CHANGES[change](design)
    assert_agrees_up_to(design, depth=1, random_count=25, seed=seed)


@pytest.mark.slow
def test_a_machine_outside_the_cluster_runs_where_the_cluster_does_not():
    """Memory is short, so ways of being left are judged together; a dead node and one that is cut off are two."""
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD, vms=3))
    derived = structure_of(CHANGES["memory"](CHANGES["not clustered"](design)))

    assert_agrees(derived, small_states(len(derived.wiring.variables), 2))


@pytest.mark.slow
@pytest.mark.parametrize("change", sorted(CHANGES))
def test_every_change_is_followed(change):
    assert_agrees_up_to(
        CHANGES[change](build(Blueprint(2, 1, witness=WitnessPlace.THIRD, vms=3))), depth=1, random_count=60
    )


def test_a_vm_without_a_lun_hangs_on_its_node():
    """It is lost with its node, and starts there again when a person forces quorum on what is left."""
    design = changed(build(Blueprint(2, 1, vms=3)), "vms", "vm-01", luns=())
    derived = structure_of(design)
    others = frozenset(at for at, one in enumerate(derived.wiring.variables) if one.id in {"p2", "s1"})

    assert_agrees(derived, [*small_states(len(derived.wiring.variables), 1), others])
    assert Level.MANUAL in {derived.diagram.value(root, others.__contains__) for root, _ in derived.levels}


def test_a_cut_line_makes_the_other_copy_unusable_but_a_dead_array_does_not():
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))

    def levels(target):
        (losses,) = parse_target(target, design)
        judge = StateEvaluator(design)
        return set(judge.levels(judge.verdict(losses)).values())

    assert levels("array:array-p") == {Level.AWAY}
    assert levels("link:link-replication") == {Level.RUNS}
    assert levels("link:link-replication+array:array-p") == {Level.MANUAL}


def test_lines_are_cut_before_all_else():
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD))
    (losses,) = parse_target("node:p1+link:link-replication+link:link-lan", design)

    first, rest = instants_of(design, losses)

    assert [str(loss) for loss in first] == ["link:link-replication"]
    assert [str(loss) for loss in rest] == ["node:p1", "link:link-lan"]


@pytest.mark.parametrize("witness", [WitnessPlace.NONE, WitnessPlace.THIRD])
def test_one_witness_never_serves_two_sides(witness):
    """With the LAN cut both sides reach the share; one goes on, and no VM runs twice or nowhere for it."""
    design = build(Blueprint(1, 1, witness=witness))
    derived = structure_of(design)
    lan = next(at for at, one in enumerate(derived.wiring.variables) if one.id == LAN)

    levels = {derived.diagram.value(root, {lan}.__contains__) for root, _ in derived.levels}

    assert levels == ({Level.RUNS} if witness is WitnessPlace.THIRD else {Level.MANUAL})


def test_nodes_without_votes_never_make_a_majority():
    """Zero of zero is none: no VM runs as such a design is drawn, so none counts."""
    silent = StateEvaluator(build(Blueprint(1, 1, no_votes=("p1", "s1"), vms=1)))

    assert silent.vms == ()
    assert not silent.is_stopped(())


def test_votes_count_as_configured_whatever_the_membership():
    """Dynamic votes would keep the second of two nodes alive; the exact figure is of static ones."""
    design = build(Blueprint(2, 1, era=Era.W2022))
    derived = structure_of(design)
    names = [variable.id for variable in derived.wiring.variables]
    two = {names.index("p1"), names.index("s1")}

    assert derived.diagram.value(derived.stopped, two.__contains__) == 1


@pytest.mark.slow
def test_memory_after_forced_quorum_is_followed():
    assert_agrees_up_to(short_of_memory(build(Blueprint(2, 1, vms=4))), depth=2, random_count=100)


@pytest.mark.every_case
def test_a_vm_is_out_where_another_keeps_their_lun_from_its_only_other_owner():
    of = changed_all(with_share(2, 2), "vms", luns=("lun-01",))
    found = structure_of(changed(of, "groups", "group-01", possible_owners=("p1", "s1")))
    p1 = frozenset(at for at, variable in enumerate(found.wiring.variables) if variable.id == "p1")

    assert found.limits.changed_in(p1) == {"vm-01": Level.OUT}
    assert_agrees(found, small_states(len(found.wiring.variables), 1))
