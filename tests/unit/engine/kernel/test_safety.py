"""Each promise notices a state that breaks it."""

from collections.abc import Callable
from copy import replace

import pytest
from msgspec.structs import fields

from designer.engine.kernel.compile import compile_design
from designer.engine.kernel.safety import _LOOKS_AT, INVARIANTS, StateChange, violations
from designer.engine.kernel.state import (
    Access,
    Act,
    ClusterState,
    NodeStatus,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceStatus,
    Stage,
    VmCondition,
)
from designer.engine.run import run
from designer.model.array import PairState
from designer.model.era import Era
from tests.support.designs import changed_all
from tests.support.scripts import design, fails, script, with_share

PLAN, START = compile_design(changed_all(design(), "groups", preferred_owners=("p1",), possible_owners=("p1", "p2")))


def first(parts, **changes):
    return (replace(parts[0], **changes), *parts[1:])


def with_resource(index: int, status: ResourceStatus) -> ClusterState:
    group = START.groups[0]
    resources = tuple(replace(one, status=status) if n == index else one for n, one in enumerate(group.resources))
    return replace(START, groups=first(START.groups, resources=resources))


def moved(node: str) -> ClusterState:
    return replace(START, vms=first(START.vms, node=node), groups=first(START.groups, owner=node))


BROKEN: dict[str, Callable[[], ClusterState]] = {
    "a-vm-runs-once": lambda: replace(START, nodes=first(START.nodes, condition=NodeStatus.DOWN)),
    "one-side-writes": lambda: replace(START, pairs=first(START.pairs, target_access=Access.READ_WRITE)),
    "acknowledged-writes-are-on-both-sides": lambda: replace(START, pairs=first(START.pairs, stale_since_us=5)),
    "one-partition-has-quorum": lambda: replace(START, quorum=replace(START.quorum, votes_held=1)),
    "providers-are-online": lambda: with_resource(3, ResourceStatus.OFFLINE),
    "groups-stay-with-possible-owners": lambda: moved("s1"),
    "a-running-vm-has-its-resource-online": lambda: with_resource(0, ResourceStatus.OFFLINE),
}


@pytest.mark.parametrize("promise", BROKEN)
def test_a_broken_promise_is_noticed(promise):
    found = violations(PLAN, START, BROKEN[promise](), step=7)

    assert promise in {one.promise for one in found}
    assert all(one.step == 7 for one in found)


def test_memory_that_is_given_away_twice_is_noticed():
    plan, start = compile_design(design(secondary_memory_mib=4096))
    crowded = replace(start, vms=first(start.vms, node="s1"), groups=first(start.groups, owner="s1"))

    assert "memory-is-not-overcommitted" in {
        violation.promise for violation in violations(plan, start, crowded, step=1)
    }


def test_a_guest_that_boots_away_from_its_storage_is_noticed():
    booting = {"condition": VmCondition.STARTING}
    away = replace(START, vms=first(START.vms, node="s1", **booting), groups=first(START.groups, owner="s1"))
    at_home = replace(START, vms=first(START.vms, **booting))

    assert "a-vm-starts-on-its-storage" in {violation.promise for violation in violations(PLAN, START, away, step=1)}
    assert violations(PLAN, START, at_home, step=1) == ()


def test_a_node_at_work_outside_the_partition_that_lives_is_noticed():
    beside = replace(START, quorum=replace(START.quorum, active_members=("p1", "p2"), votes_held=2))

    assert ("one-partition-has-quorum", "s1") in {
        (violation.promise, violation.subject) for violation in violations(PLAN, START, beside, step=1)
    }


def test_a_dynamic_witness_that_votes_without_being_held_is_noticed():
    plan, start = compile_design(with_share(era=Era.W2016))
    alone = replace(start, quorum=replace(start.quorum, witness_holder=None))

    assert [violation.subject for violation in violations(plan, start, alone, step=1)] == ["witness"]


def test_copies_that_are_called_equal_without_copying_are_noticed():
    """5 GiB at one side only: nothing has sent them, or something that had a second for them (4,000 Mbit/s)."""
    lacks = 5 * 1024 * 1024 * 1_000_000
    apart = replace(START, writes=first(START.writes, acknowledged=lacks, at_second=lacks))
    equal = first(START.writes, acknowledged=lacks, at_first=lacks, at_second=lacks, common=lacks)
    pair = START.pairs[0].id

    def found(seconds: int | None) -> list[str]:
        stages = (Stage(Phase.ROLE_CHANGE, Act.DRAIN, (seconds or 0) * 1_000_000, pair=pair),)
        copying = Procedure(1, ProcedureKind.QUICK, "vm-01", "s1", "p1", stages, index=0)
        before = replace(apart, procedures=() if seconds is None else (copying,))
        return [violation.promise for violation in violations(PLAN, before, replace(before, writes=equal), step=1)]

    assert found(None) == found(1) == ["copies-become-equal-by-copying"]
    assert found(11) == []


def test_a_clustered_vm_on_a_node_that_has_left_is_noticed():
    left = replace(
        START,
        nodes=first(START.nodes, condition=NodeStatus.STOPPED),
        quorum=replace(START.quorum, active_members=("p2", "s1"), votes_held=2),
    )
    unsettled = replace(left, quorum=replace(left.quorum, settled=False))

    assert ("a-vm-runs-once", "vm-01") in {
        (violation.promise, violation.subject) for violation in violations(PLAN, START, left, step=1)
    }
    assert violations(PLAN, START, unsettled, step=1) == ()


@pytest.mark.parametrize("check", INVARIANTS)
def test_a_promise_is_looked_at_whenever_something_it_reads_has_changed(check):
    """Parts that are equal but other objects make every promise look; the list of what it reads must be whole."""
    read = set()

    class Watched:
        def __init__(self, state):
            self._state = state

        def __getattr__(self, name):
            read.add(name)
            return getattr(self._state, name)

    again = {field.name: (*getattr(START, field.name),) for field in fields(START) if field.name in {"vms", "nodes"}}
    change = StateChange(PLAN, Watched(START), Watched(replace(START, **again)))
    read.clear()
    list(check(Watched(change)))
    if "vm_changes" in read:
        read.add("vms")

    assert read & {field.name for field in fields(START)} <= set(_LOOKS_AT[check])


def test_a_vm_apart_from_its_group_is_noticed():
    apart = replace(START, vms=first(START.vms, node="p2"))

    assert "a-vm-runs-once" in {violation.promise for violation in violations(PLAN, START, apart, step=1)}


def test_a_split_pair_may_be_writable_at_both_sides():
    split = replace(
        START,
        pairs=first(START.pairs, state=PairState.SPLIT, target_access=Access.READ_WRITE, stale_since_us=5),
    )

    assert violations(PLAN, START, split, step=1) == ()


def test_nothing_is_wrong_at_the_start_and_when_a_vm_is_off():
    off = with_resource(0, ResourceStatus.OFFLINE)
    resting = replace(off, vms=first(off.vms, condition=VmCondition.OFF))

    assert violations(PLAN, START, START, step=1) == ()
    assert violations(PLAN, START, resting, step=1) == ()


def test_a_node_drawn_with_too_much_may_hold_it_again_but_nothing_more():
    """Five VMs of 4,128 MiB are drawn on a node with 13,192 MiB: a finding, and no promise the engine could keep."""
    crowded = design(1, 1, vms=5, node_memory_mib=14_000, secondary_memory_mib=98_304)

    assert run(crowded, script(None, fails("vm:vm-01"))).violations == ()
