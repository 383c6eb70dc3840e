"""The captions of a close-up, which narrates the stages of one VM's move.

Each stage's words must name that VM, its two nodes and its memory rightly, and show in the states of the caption.
"""

from collections.abc import Callable
from typing import NamedTuple

from designer.engine.kernel.state import ClusterState
from designer.resilience.failover.dependencies import group_chain
from tests.support.ledger import readings
from tests.support.ledger.claims import IN_CAPTIONS, Claim, checks
from tests.support.ledger.phrases import amount_of, expect


class Move(NamedTuple):
    vm: str
    source: str
    target: str


_Shows = Callable[[ClusterState, Move], object]


def _is(condition: str, side: str) -> _Shows:
    """Test that the VM is in a condition on the move's "source" or "target"."""
    return lambda state, move: (state.vm(move.vm).condition, state.vm(move.vm).node) == (condition, getattr(move, side))


def _does(*acts: str) -> _Shows:
    """Test that the move is in one of these stages."""

    def shows(state: ClusterState, move: Move) -> bool:
        task = state.procedure_of(move.vm)
        return task is not None and task.stage is not None and task.stage.act in acts

    return shows


def _sends(*, is_first: bool) -> _Shows:
    def shows(state: ClusterState, move: Move) -> bool:
        is_sending = _does("send")(state, move) and state.vm(move.vm).condition == "running"
        return is_sending and (state.procedure_of(move.vm).stage.round == 1) == is_first

    return shows


def _is_owned_by_target(state: ClusterState, move: Move) -> bool:
    return state.group_of(move.vm).owner == move.target


_CHECKING = _does("check-state", "check-hosts", "check-memory", "check-storage")
_STAGES: dict[str, tuple[_Shows, str]] = {
    "The cluster checks that {vm} can move": (_CHECKING, ""),
    "{node} must be able to run the VM and reach its storage.": (_CHECKING, "target"),
    "{node} must be able to run the service and reach its storage.": (_CHECKING, "target"),
    "{node} makes room for {vm}": (_does("connect"), "target"),
    "Hyper-V creates an empty placeholder VM and reserves {memory} of memory for it.": (_does("connect"), ""),
    "The memory is copied to {node} while {vm} keeps running": (_sends(is_first=True), "target"),
    "The first round of copying (pre-copy) sends all {memory}.": (_sends(is_first=True), ""),
    "Memory that {vm} changed meanwhile is copied again": (_sends(is_first=False), ""),
    "{vm} pauses, and the rest of its memory is copied": (_is("paused", "source"), ""),
    "In this pause, called the blackout, the last changed memory pages are sent to {node}.": (
        _is("paused", "source"),
        "target",
    ),
    "The settings of {vm} are copied too": (_does("send-state"), ""),
    "The configuration and the CPU and device state are sent to {node}.": (_does("send-state"), "target"),
    "{vm} stops and its memory is saved": (_is("saving", "source"), ""),
    "The VM is unavailable while {memory} are written to its disk.": (_is("saving", "source"), ""),
    "{vm} shuts down": (_is("stopping", "source"), ""),
    "The service of {vm} stops": (_is("stopping", "source"), ""),
    "{node} now owns the VM's cluster group.": (_is_owned_by_target, "target"),
    "{source} hands {vm} over to {target}": (_is_owned_by_target, ""),
    "The memory of {vm} is restored on {node}": (_is("starting", "target"), "target"),
    "The VM is unavailable while {memory} are read from its disk.": (_is("starting", "target"), ""),
    "{vm} boots on {node}": (_is("starting", "target"), "target"),
    "The service of {vm} starts on {node}": (_is("starting", "target"), "target"),
    "{vm} runs again, now on {node}": (_is("running", "target"), "target"),
    "{node} cleans up": (_does("tidy"), "source"),
    "It frees the memory and removes the configuration of {vm}.": (_does("tidy"), ""),
    "It frees the memory of {vm}.": (_does("tidy"), ""),
}
"""Each sentence with what a state must show, and the side of the move that its ``{node}`` is."""


def _move(claim: Claim) -> Move:
    moves = claim.ledger.spans(readings.migrations)
    spans = [span for span in moves if span.first <= claim.last and claim.passage.first < span.end]
    expect(spans, "no VM is moving")
    _, source, target, _ = spans[-1].value
    return Move(spans[-1].subject, source, target)


@checks(IN_CAPTIONS, *_STAGES)
def stage(claim: Claim) -> None:
    move, (shows, side) = _move(claim), _STAGES[claim.message.text]
    first, times_us = claim.passage.first, claim.ledger.times_us
    is_first_shown = times_us[first] < times_us[first + 1]
    states = claim.ledger.states[first if is_first_shown else first + 1 : claim.last + 1]
    expect(any(shows(state, move) for state in states), "no state of the caption shows that")
    named = {"vm": move.vm, "source": move.source, "target": move.target, "node": getattr(move, side, "")}
    for key, element_id in named.items():
        if claim.has(key):
            claim.expect_names(key, "vms" if key == "vm" else "nodes", {element_id})
    if claim.has("memory"):
        memory_mib = claim.ledger.states[0].vm(move.vm).assigned_mib
        expect(abs(amount_of(claim["memory"]) - memory_mib) <= memory_mib / 20, f"it has {memory_mib} MiB")


_RESOURCE_CHANGES = {
    "The resource {resource} goes offline on {node}.": ("OFFLINE", None),
    "{node} stops {resource}": ("OFFLINE", None),
    "{node} takes {vm} offline": ("OFFLINE", "Virtual Machine"),
    "{node} unloads the settings of {vm}": ("OFFLINE", "Virtual Machine Configuration"),
    "{node} detaches the disk of {vm}": ("OFFLINE", "Physical Disk"),
    "{node} gives up control of the storage": ("OFFLINE", "Cluster Enabler"),
    "The resource {resource} comes online on {node}.": ("ONLINE", None),
    "{node} starts {resource}": ("ONLINE", None),
    "The storage is ready for {node}": ("ONLINE", "Cluster Enabler"),
    "{node} attaches the disk of {vm}": ("ONLINE", "Physical Disk"),
    "{node} loads the settings of {vm}": ("ONLINE", "Virtual Machine Configuration"),
    "{node} brings {vm} online": ("ONLINE", "Virtual Machine"),
}
"""Each sentence with the direction of the change, and the resource that it means if it does not name one."""


@checks(IN_CAPTIONS, *_RESOURCE_CHANGES)
def resource_changes(claim: Claim) -> None:
    move, (direction, meant) = _move(claim), _RESOURCE_CHANGES[claim.message.text]
    before, after = (state.group_of(move.vm) for state in (claim.ledger.states[claim.last - 1], claim.state))
    changed = [new for old, new in zip(before.resources, after.resources, strict=True) if old.status != new.status]
    expect(len(changed) == 1, "the caption does not end with the change of one resource")
    expect(changed[0].status.name.startswith(direction), f"it is {changed[0].status}")
    if meant is None:
        chain = group_chain(claim.ledger.design, claim.ledger.design.group_of(move.vm))
        name = str(claim["resource"]).replace("VM Configuration", "Virtual Machine Configuration")
        expect(name == chain.name_of(changed[0].kind), f"the resource is {changed[0].kind}")
    else:
        expect(changed[0].kind == meant, f"the resource is {changed[0].kind}")
    claim.expect_names("node", "nodes", {after.owner})
    if claim.has("vm"):
        claim.expect_names("vm", "vms", {move.vm})


@checks(IN_CAPTIONS, "The changed memory pages are sent in {n} more round.")
def later_rounds(claim: Claim) -> None:
    vm_id = _move(claim).vm
    states = claim.ledger.states[claim.passage.first + 1 : claim.last + 1]
    rounds = {state.procedure_of(vm_id).stage.round for state in states} - {0, 1}
    expect(claim["n"] == len(rounds), f"the rounds are {rounds}")


@checks(IN_CAPTIONS, "It was unavailable for {time}.")
def was_unavailable(claim: Claim) -> None:
    vm_id = _move(claim).vm
    outages = (outage for outage in claim.ledger.outages if outage.subject == vm_id)
    claim.expect_time(*(outage.length_us for outage in outages if claim.passage.first < outage.end <= claim.last))


@checks(
    IN_CAPTIONS,
    "{array} takes over the disks of {vm}",
    "Cluster Enabler swaps the source (R1) and the copy (R2), so {array} becomes writable and replication reverses.",
    "{array} becomes writable, and replication reverses.",
    "The storage fails over, and {array} becomes writable.",
)
def storage_changes_sides(claim: Claim) -> None:
    ledger, move = claim.ledger, _move(claim)
    begun = (span.first for span in ledger.spans(readings.migrations) if span.subject == move.vm)
    before = ledger.states[max((first for first in begun if first <= claim.last), default=0)]
    pairs = [(before.pair(key), claim.state.pair(key)) for key in ledger.design.vm(move.vm).luns]
    changed = [(old, new) for old, new in pairs if new.writable not in {None, old.writable}]
    expect(changed, "no volume of the VM has changed sides")
    if claim.has("vm"):
        claim.expect_names("vm", "vms", {move.vm})
    if claim.has("array"):
        claim.expect_names("array", "stores", {new.writable for _, new in changed})
    if "revers" in claim.message.text or "swaps" in claim.message.text:
        expect(any(new.source != old.source for old, new in changed), "the source is the same")
