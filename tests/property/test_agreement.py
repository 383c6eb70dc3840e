"""The engine and the evaluator agree on designs drawn at random, from every start, whatever is lost."""

from itertools import cycle
from random import Random

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from designer.base.errors import SimulationRefused
from designer.engine.run import run
from designer.infrastructure.topology.down import Down
from designer.model.array import PairState, ReplicationMode, ReplicationTechnology
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import FailoverPolicy, QuorumMode
from designer.model.products import product_named
from designer.model.storage.catalogue import OFFERED
from designer.model.storage.product import StorageProduct
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice, usual_choice
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.cluster.votes import count_votes, initial_votes
from designer.resilience.evaluation.matrix import events_of, matrix, row
from tests.support.agreement import differences, rto_bound_us, two_cluster_differences
from tests.support.clusters import varied
from tests.support.pool_designs import on_site_pools
from tests.support.priorities import crowded
from tests.support.product_designs import offered_designs, with_two_kinds
from tests.support.scripts import fails, script
from tests.support.switched import SWITCHED
from tests.support.unstretched import replicated, single_site

BLUEPRINTS = st.builds(
    Blueprint,
    st.integers(1, 3),
    st.integers(1, 3),
    witness=st.sampled_from(tuple(place for place in WitnessPlace if place is not WitnessPlace.CLOUD)),
    vms=st.integers(1, 4),
    era=st.sampled_from(Era),
    policy=st.sampled_from(FailoverPolicy),
    no_votes=st.sampled_from(((), (), ("p1",), ("s1",))),
)

TECHNOLOGIES = (
    *(ReplicationTechnology.ARRAY,) * 2,
    ReplicationTechnology.STORAGE_REPLICA,
    ReplicationTechnology.SRDF_METRO,
    ReplicationTechnology.VPLEX_METRO,
)


@st.composite
def cases(draw: st.DrawFn) -> tuple[Design, str]:
    """A design whose pairs start each in a state of its own, on one or two kinds of storage, and an event.

    Some VMs are drawn where they cannot run; now and then nobody has a vote.
    """
    design = draw(varied(build(draw(BLUEPRINTS))))
    if draw(st.integers(0, 9)) == 0:
        quorum = design.cluster.quorum.evolve(mode=QuorumMode.NODE_MAJORITY)
        design = design.evolve(
            nodes=tuple(node.evolve(votes=0) for node in design.nodes), cluster=design.cluster.evolve(quorum=quorum)
        )
    technologies = cycle(draw(st.lists(st.sampled_from(TECHNOLOGIES), min_size=1, max_size=2)))
    shared = draw(st.integers(0, 3)) == 0
    alone, threshold = draw(st.booleans()), draw(st.sampled_from((None, None, 0, 1)))
    luns = tuple(
        lun.evolve(
            technology=next(technologies),
            csv=shared or lun.csv,
            state=draw(st.sampled_from(PairState)),
            mode=draw(st.sampled_from(ReplicationMode)),
            writable=draw(st.sampled_from((None, "array-p", "array-s"))),
            domino=draw(st.booleans()),
            link_limbo_ms=draw(st.sampled_from((0, 0, 3_000))),
            autolink_recovery=draw(st.booleans()),
        )
        for lun in design.luns
    )
    enabler = design.cluster.enabler.evolve(takeover_link_down=alone)
    witnessed = draw(st.booleans())
    design = design.evolve(
        luns=luns,
        groups=tuple(group.evolve(failover_threshold=threshold) for group in design.groups),
        cluster=design.cluster.evolve(enabler=enabler, metro_witness=witnessed),
    )
    others = tuple(f"{kind}:{lun.id}>site:site-p" for kind in ("pair", "split") for lun in design.luns[:1])
    path = f"link:{design.san_links[0].id}"
    others += (path, f"{path}>node:p1", f"{path}>nodes:site-p", f"{path}+link:link-lan")
    return design, draw(st.sampled_from((*events_of(design), *others)))


@pytest.mark.slow
@given(cases())
def test_a_whole_matrix_says_what_each_event_alone_does(case: tuple[Design, str]) -> None:
    """Events of one matrix share what they have in common; judged from a start of its own, nothing is known yet."""
    design, _ = case

    assert matrix(design) == tuple(row(design, event) for event in events_of(design))


@pytest.mark.slow
@given(cases())
def test_the_engine_and_the_evaluator_come_to_the_same_end(case: tuple[Design, str]) -> None:
    design, event = case
    if count_votes(design, initial_votes(design), Down()).winners:
        assert differences(design, event, bound_us=rto_bound_us(design)) == []
        return
    verdict = row(design, event).verdict
    with pytest.raises(SimulationRefused):
        run(design, script(None, fails(event)))
    assert (verdict.outcome, verdict.rto_us) == (Outcome.O, None)
    assert all(vm.never_ran for vm in verdict.vms)


@pytest.mark.every_case
@given(offered_designs(), st.data())
def test_they_agree_on_every_offered_storage_product(design: Design, data: st.DataObject) -> None:
    assert differences(design, data.draw(st.sampled_from(events_of(design))), bound_us=rto_bound_us(design)) == []


@pytest.mark.every_case
@pytest.mark.slow
@pytest.mark.parametrize("spread", [False, True])
@pytest.mark.parametrize("product", OFFERED, ids=lambda product: product.id)
def test_their_times_are_equal_on_the_default_design_of_every_product(product: StorageProduct, *, spread: bool) -> None:
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, spread=spread, storage=StorageChoice(product)))

    assert {event: broken for event in events_of(design) if (broken := differences(design, event))} == {}


@pytest.mark.slow
@given(offered_designs(), st.none() | st.sampled_from(TECHNOLOGIES), st.data())
def test_they_agree_on_any_two_failures_at_once_or_in_turn(
    design: Design, second: ReplicationTechnology | None, data: st.DataObject
) -> None:
    if second is not None and design.arrays:
        design = with_two_kinds(design, second)
    singles = [event for event in events_of(design) if not {"+", ">"} & set(event)]
    both = data.draw(st.lists(st.sampled_from(singles), min_size=2, max_size=2, unique=True))

    assert differences(design, data.draw(st.sampled_from("+>")).join(both), bound_us=rto_bound_us(design)) == []


@pytest.mark.slow
@given(st.sampled_from(tuple(SWITCHED)), st.data())
def test_they_agree_on_any_two_failures_of_a_design_with_switches(name: str, data: st.DataObject) -> None:
    design = SWITCHED[name]()
    singles = [event for event in events_of(design) if not {"+", ">"} & set(event)]
    both = data.draw(st.lists(st.sampled_from(singles), min_size=2, max_size=2, unique=True))

    assert differences(design, data.draw(st.sampled_from("+>")).join(both), bound_us=rto_bound_us(design)) == []


def one_or_two_failures(design: Design) -> st.SearchStrategy[str]:
    singles = [event for event in events_of(design) if not {"+", ">"} & set(event)]
    both = st.lists(st.sampled_from(singles), min_size=2, max_size=2, unique=True)
    return st.sampled_from(events_of(design)) | st.builds(str.join, st.sampled_from("+>"), both)


@pytest.mark.slow
@given(
    st.sampled_from(((2, 2), (2, 4), (3, 2), (3, 3), (4, 3), (5, 3))),
    st.sampled_from((WitnessPlace.CLOUD, WitnessPlace.NONE)),
    st.data(),
)
def test_they_agree_on_s2d_at_one_site(size: tuple[int, int], witness: WitnessPlace, data: st.DataObject) -> None:
    design = on_site_pools(size[0], witness=witness, copies=size[1])

    assert differences(design, data.draw(one_or_two_failures(design)), bound_us=rto_bound_us(design)) == []


@pytest.mark.every_case
@given(
    st.sampled_from(("hyper-v-replica", "other-replication")),
    st.sampled_from(("", "-s2d", "-s2d-primary", "-s2d-secondary")),
    st.sampled_from(((2, 2), (3, 1), (3, 2), (4, 3))),
    st.data(),
)
def test_they_agree_on_two_clusters(product: str, pools: str, nodes: tuple[int, int], data: st.DataObject) -> None:
    assume(nodes[1] > 1 or pools != "-s2d-secondary")
    storage = usual_choice(product_named(product + pools), *nodes)
    design = build(advised(Blueprint(*nodes, WitnessPlace.CLOUD, era=Era.W2025, vms=4, storage=storage)))

    assert two_cluster_differences(design, data.draw(one_or_two_failures(design))) == []


@pytest.mark.parametrize("event", ["node:p1", "site:site-p"])
def test_a_site_that_no_line_has_ever_joined_does_not_take_over_by_itself(event: str) -> None:
    """Its nodes reach the witness, but were never members: they do not know the cluster's newest state."""
    design = build(Blueprint(2, 2, WitnessPlace.THIRD)).evolve(network_links=())

    assert row(design, event).verdict.is_manual
    assert differences(design, event) == []


def spread_on(product_id: str) -> Design:
    storage = StorageChoice(next(product for product in OFFERED if product.id == product_id))
    return build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, vms=4, spread=True, storage=storage))


@pytest.mark.parametrize(("product_id", "works_on_s"), [("s2d-campus", 0), ("activecluster", 24)])
def test_a_lan_cut_stops_a_vm_at_once_only_if_its_writes_need_the_lan(product_id: str, works_on_s: int) -> None:
    """Detection takes 20 s of missed heartbeats, 2 s of regroup and 2 s of arbitration."""
    design, event = spread_on(product_id), "link:link-lan"
    downtime_us = run(design, script(None, fails(event))).blackout_us

    assert row(design, event).verdict.rto_us - downtime_us == works_on_s * 1_000_000
    assert differences(design, event) == []


@pytest.mark.every_case
def test_the_arrays_pause_io_even_if_the_cluster_loses_quorum_later() -> None:
    design, event = spread_on("activecluster"), "link:link-replication+link:link-lan+witness"
    verdict = row(design, event).verdict

    assert (verdict.is_manual, verdict.io_pause_us) == (True, 30_000_000)
    assert differences(design, event) == []


def test_volumes_of_two_kinds_share_one_queue_after_forced_quorum() -> None:
    storage = StorageChoice(next(product for product in OFFERED if product.id == "srdf-metro"), volumes=2)
    design = build(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, vms=3, storage=storage))

    assert differences(with_two_kinds(design, ReplicationTechnology.STORAGE_REPLICA), "site:site-p+site:site-w") == []


CROWDED = {
    "one site": st.builds(single_site, st.integers(2, 4), vms=st.integers(3, 8)),
    "two clusters": st.builds(replicated, st.integers(2, 3), st.just(2), vms=st.integers(3, 8)),
    "stretched": st.builds(
        Blueprint,
        st.integers(1, 3),
        st.integers(1, 2),
        witness=st.just(WitnessPlace.THIRD),
        vms=st.integers(3, 8),
        era=st.sampled_from((Era.W2012, Era.W2022)),
        policy=st.sampled_from(FailoverPolicy),
        spread=st.just(True),
    ).map(build),
}


@pytest.mark.every_case
@pytest.mark.parametrize("architecture", CROWDED)
@settings(max_examples=15)
@given(data=st.data(), seed=st.integers(0, 999))
def test_they_agree_where_priorities_differ_and_memory_is_short(architecture, data, seed):
    design = crowded(data.draw(CROWDED[architecture]), Random(seed))
    assume(len({vm.priority for vm in design.vms}) > 1)
    node = data.draw(st.sampled_from(design.nodes))

    for event in (f"node:{node.id}", f"site:{node.site}"):
        if design.replica is not None:
            assert two_cluster_differences(design, event) == [], event
        else:
            # A VM that is saved just after its own restart has queued, and the VM that displaces it queues again.
            assert differences(design, event, bound_us=2 * rto_bound_us(design)) == [], event
