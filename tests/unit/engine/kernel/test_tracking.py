"""The lookups that follow a run give the same answers as a scan of each state, in whatever order states come."""

from dataclasses import replace
from itertools import pairwise
from random import Random

import pytest

from designer.engine.kernel import queries
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.fingerprint import state_digest, state_digests
from designer.engine.kernel.safety import INVARIANTS, Change, violations
from designer.engine.kernel.state import ON_A_NODE, ClusterState, VmCondition
from designer.engine.kernel.tracking import storage
from designer.engine.kernel.tracking.differences import changed_places, exchanged, spliced
from designer.model.era import Era
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.storage_choice import StorageChoice
from designer.resilience.cluster.admission import can_start
from designer.resilience.cluster.condition import Case
from designer.resilience.failover.options import keeps_storage
from tests.support.scripts import fails, ran, repairs


def estate(product, vms=4):
    return build(Blueprint(2, 2, vms=vms, era=Era.W2025, witness=WitnessPlace.THIRD, storage=StorageChoice(product)))


@pytest.fixture(scope="module", params=OFFERED)
def history(request) -> tuple[Plan, list[ClusterState]]:
    design = estate(request.param)
    timeline = ran(design, None, fails("site:site-p"), repairs("site:site-p", 900), fails("node:s1", 2000))
    return Plan(design), [timeline.start, *(step.state for step in timeline.steps)]


def test_lookups_agree_with_a_scan_forwards_and_at_random(history):
    plan, states = history
    for state in (*states, *Random(1).choices(states, k=15)):
        condition = queries.condition_of(state)
        case = Case(plan.design, condition, condition.down)
        running = [vm for vm in state.vms if vm.condition is VmCondition.RUNNING]
        index, arriving = plan.procedures_in(state), queries.arrivals(state)

        assert queries.case_of(plan, state) == case
        assert index.by_serial == {procedure.serial: procedure for procedure in state.procedures}
        assert all(index.of(vm.id) is state.procedure_of(vm.id) for vm in state.vms)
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
            assert list(queries.vms_on(plan, state, node.id)) == there
            assert queries.can_start_on(plan, state, first.id, node.id) == can_start(node, others, first)
            assert queries.has_storage(plan, state, first.id, node.id) == keeps_storage(case, first, node)


def test_hashing_only_the_differences_gives_each_states_own_hash(history):
    _, states = history

    assert list(state_digests(states))[::5] == [state_digest(state) for state in states[::5]]


def full_check(plan: Plan, before: ClusterState, after: ClusterState) -> set[tuple[str, str]]:
    """Every invariant on copies of all parts with fresh lookups, so that nothing counts as unchanged."""
    names = ("nodes", "pairs", "writes", "groups", "vms", "procedures")
    copied = replace(after, **{name: tuple(replace(part) for part in getattr(after, name)) for name in names})
    change = Change(Plan(plan.design), before, copied)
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


def test_differences_are_the_same_with_and_without_remembered_edits():
    random, before = Random(3), tuple(object() for _ in range(20))
    same_length = any_length = before
    for _ in range(300):
        same_length = spliced(same_length, random.randrange(20), 1, object())
        added = [object() for _ in range(random.randrange(3))]
        any_length = spliced(any_length, random.randrange(len(any_length) + 1), random.randrange(3), *added)

        for after in (same_length, (*same_length,)):
            assert changed_places(before, after) == [at for at in range(20) if before[at] is not after[at]]
        for after in (any_length, (*any_length,)):
            gone, come = exchanged(before, after)
            assert (set(gone), set(come)) == (set(before) - set(after), set(after) - set(before))


def test_the_work_on_pairs_grows_in_proportion_to_the_vms(monkeypatch):
    asked, judged = [], storage.judged
    monkeypatch.setattr(storage, "judged", lambda pair: asked.append(pair) or judged(pair))

    def work(vms):
        asked.clear()
        ran(build(Blueprint(2, 2, vms=vms, era=Era.W2022, witness=WitnessPlace.THIRD)), None, fails("site:site-p"))
        return len(asked)

    assert 0 < work(30) <= 12 * work(3)
