"""The lookups that follow a run give the same answers as a scan of each state, in whatever order states come."""

from collections import Counter
from copy import replace
from functools import partial
from itertools import pairwise
from random import Random

import pytest

from designer.engine.kernel import queries
from designer.engine.kernel.compile import Plan, down_of
from designer.engine.kernel.fingerprint import state_digest, state_digests
from designer.engine.kernel.safety import INVARIANTS, StateChange, violations
from designer.engine.kernel.state import ON_A_NODE, ClusterState, ProcedureKind, VmCondition
from designer.engine.kernel.tracking import rope
from designer.engine.kernel.tracking.differences import exchanged
from designer.engine.kernel.tracking.procedures import MOVING_NO_VM
from designer.engine.kernel.tracking.rope import spliced
from designer.engine.kernel.tracking.storage import judged
from designer.engine.transfer.resync import ends_of, written_kib_s
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.resilience.cluster.admission import can_receive, held_at_least_mib
from designer.resilience.cluster.condition import Case, Condition
from designer.resilience.failover.options import keeps_storage
from tests.support.scripts import fails, ran, repairs


def estate(product, vms=4):
    return build(Blueprint(2, 2, vms=vms, era=Era.W2025, witness=WitnessPlace.THIRD, storage=StorageChoice(product)))


@pytest.fixture(scope="module", params=OFFERED)
def history(request) -> tuple[Plan, list[ClusterState]]:
    design = estate(request.param)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(rope, "CHUNK_LENGTH", 2)  # so that a small estate has ropes
        timeline = ran(design, None, fails("site:site-p"), repairs("site:site-p", 900), fails("node:s1", 2000))
    return Plan(design), [timeline.start, *(step.state for step in timeline.steps)]


def test_the_kept_sum_of_replicated_writes_agrees_with_a_scan(history):
    plan, states = history
    for state in (*states, *Random(1).choices(states, k=50)):
        rate_of = partial(written_kib_s, plan, state)
        scanned = Counter()
        for pair in state.pairs:
            if pair.state in REPLICATING_STATES:
                scanned[ends_of(pair)] += rate_of(pair)

        assert plan.replicated_writes.by_arrays(state, plan.down(state), rate_of) == scanned


@pytest.mark.sweep(every=5)
def test_lookups_agree_with_a_scan_forwards_and_at_random(history):
    plan, states = history
    for state in (*states, *Random(1).choices(states, k=15)):
        condition = Condition(
            down=down_of(state),
            votes=queries.votes_of(state),
            pairs=tuple(map(judged, state.pairs)),
            vms=tuple((vm.id, vm.node if vm.condition in ON_A_NODE else None) for vm in state.vms),
        )
        case = Case(plan.design, condition, condition.down)
        running = [vm for vm in state.vms if vm.condition is VmCondition.RUNNING]
        index = plan.procedures
        arriving = {move.subject: move.target for move in state.procedures if move.kind not in MOVING_NO_VM}

        assert queries.case_of(plan, state) == case
        assert index.of_kind(state, *ProcedureKind) == list(state.procedures)
        assert plan.down(state) == condition.down
        assert plan.residents.unattended(state) == [
            vm for vm in state.vms if vm.condition not in ON_A_NODE and state.procedure_of(vm.id) is None
        ]
        assert plan.residents.paused(state) == [vm for vm in state.vms if vm.condition is VmCondition.PAUSED_CRITICAL]
        assert all(index.of(state, vm.id) is state.procedure_of(vm.id) for vm in state.vms)
        assert queries.without_storage(plan, state) == tuple(
            vm.id for vm in running if not keeps_storage(case, plan.vms[vm.id], plan.nodes[vm.node])
        )
        for node in plan.design.nodes:
            there = [
                plan.vms[vm.id]
                for vm in state.vms
                if (vm.node == node.id and vm.condition in ON_A_NODE) or arriving.get(vm.id) == node.id
            ]
            first = plan.design.vms[0]
            others = [vm for vm in there if vm is not first]
            residents = [plan.vms[vm.id] for vm in state.vms if vm.node == node.id and vm.condition in ON_A_NODE]
            assert plan.residents.held_mib(state, node.id) == held_at_least_mib(residents, node.os)
            assert list(queries.vms_on(plan, state, node.id)) == there
            assert queries.can_start_on(plan, state, first.id, node.id) == can_receive(
                node, others, first, first.memory.startup_mib
            )
            assert queries.has_storage(plan, state, first.id, node.id) == keeps_storage(case, first, node)


def test_hashing_only_the_differences_gives_each_states_own_hash(history):
    _, states = history

    assert list(state_digests(states))[::5] == [state_digest(state) for state in states[::5]]


def full_check(plan: Plan, before: ClusterState, after: ClusterState) -> set[tuple[str, str]]:
    """Every invariant on copies of all parts with fresh lookups, so that nothing counts as unchanged."""
    names = ("nodes", "pairs", "writes", "groups", "vms", "procedures")
    copied = replace(after, **{name: tuple(replace(part) for part in getattr(after, name)) for name in names})
    change = StateChange(Plan(plan.design), before, copied)
    return {found for check in INVARIANTS for found in check(change)}


def damaged(state: ClusterState, random: Random) -> list[ClusterState]:
    place, node = random.randrange(len(state.vms)), random.choice(state.nodes).id
    vm, account = state.vms[place], state.writes[0]
    return [
        replace(state, vms=spliced(state.vms, place, 1, replace(vm, node=node, condition=VmCondition.STARTING))),
        replace(state, vms=spliced(state.vms, place, 1, replace(vm, condition=VmCondition.RUNNING))),
        replace(state, writes=spliced(state.writes, 0, 1, replace(account, acknowledged=account.acknowledged + 1))),
        *(
            replace(state, procedures=spliced(state.procedures, 1, 0, replace(procedure, serial=state.next_serial)))
            for procedure in state.procedures[:1]
        ),
    ]


@pytest.mark.sweep(every=5)
def test_the_incremental_safety_check_finds_what_the_full_check_finds(history):
    plan, states = history
    random, promises = Random(2), set()
    for before, after in list(pairwise(states))[::3]:
        if full_check(plan, before, after):
            continue  # a state in the middle of a node's failure
        for wrong in damaged(after, random):
            found = {(violation.promise, violation.subject) for violation in violations(plan, before, wrong, 1)}
            assert found == full_check(plan, before, wrong)
            promises |= {promise for promise, _ in found}

    assert {"a-vm-runs-once", "acknowledged-writes-are-on-both-sides"} <= promises


def test_exchanged_procedures_are_those_that_only_one_of_two_states_holds(history):
    _, states = history
    for first, second in (*pairwise(states), *pairwise(Random(3).choices(states, k=30))):
        before, after = first.procedures, second.procedures

        assert exchanged(before, after) == (
            [old for old in before if not any(old is new for new in after)],
            [new for new in after if not any(old is new for old in before)],
        )
