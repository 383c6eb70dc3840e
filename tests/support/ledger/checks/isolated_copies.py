"""The sentences on a test failover. A copy is read from the state, as its VM, its node and its condition."""

from designer.engine.kernel.state import ClusterState
from tests.support.ledger.claims import AT_THE_END, IN_CAPTIONS, IN_RESULTS, Claim, Place, checks
from tests.support.ledger.ledger import Ledger
from tests.support.ledger.phrases import expect

_NARRATED = (*IN_CAPTIONS, *IN_RESULTS)


def copies_in(state: ClusterState, *conditions: str) -> dict[str, str]:
    """Return the node of each test copy that is in one of these conditions, or in any."""
    copies = state.replica.test_copies if state.replica else ()
    return {copy.vm: copy.node for copy in copies if not conditions or copy.condition in conditions}


def breaks_of_test_us(ledger: Ledger, first: int, last: int) -> set[int]:
    """Return the times at which the last copies that had yet to run are lost or deleted."""
    times_us = set()
    for index in range(first + 1, last + 1):
        before, after = ledger.states[index - 1], ledger.states[index]
        pending = copies_in(before, "waiting", "starting")
        if pending and pending.keys().isdisjoint(copies_in(after, "waiting", "starting", "running")):
            times_us.add(ledger.times_us[index])
    return times_us


def _beginning(ledger: Ledger, index: int) -> int:
    """Return the first state of the test that runs in this one."""
    while copies_in(ledger.states[index - 1]):
        index -= 1
    return index


def _indices(claim: Claim) -> range:
    return range(claim.passage.first + 1, claim.last + 1)


def _beginnings(claim: Claim) -> list[int]:
    states = claim.ledger.states
    return [index for index in _indices(claim) if copies_in(states[index]) and not copies_in(states[index - 1])]


def _completions(ledger: Ledger, first: int, last: int) -> list[int]:
    """Return the states in which the last copy of a test has begun to run."""
    found = []
    for index in range(max(first, 1), last + 1):
        before, after = ledger.states[index - 1], ledger.states[index]
        has_one_more = len(copies_in(after, "running")) > len(copies_in(before, "running"))
        if has_one_more and not copies_in(after, "waiting", "starting"):
            found.append(index)
    return found


def _expect_site(claim: Claim, copies: dict[str, str]) -> None:
    design = claim.ledger.design
    sites = {design.node(node_id).site for node_id in copies.values() if node_id}
    claim.expect_names("site", "sites", sites)


@checks(IN_CAPTIONS, "An administrator tests the recovery of {n} VM at {site}")
def begins(claim: Claim) -> None:
    expect(_beginnings(claim), "no test begins")
    ledger, index = claim.ledger, _beginnings(claim)[0]
    copies = copies_in(ledger.states[index])
    claim.expect_count(copies)
    _expect_site(claim, copies)
    before, after = ([(vm.node, vm.condition) for vm in state.vms] for state in ledger.states[index - 1 : index + 1])
    expect(after == before, "it changes the real VMs")
    expect(all(ledger.design.vm(vm_id).replicated for vm_id in copies), "not all of them have a replica")


@checks(_NARRATED, "{n} test copy does not start: {reason}")
def do_not_start(claim: Claim) -> None:
    steps = claim.steps("test-copies-not-started")
    expect(steps, "all copies start")
    ledger = claim.ledger
    index = _beginning(ledger, steps[0])
    without_node = [vm_id for vm_id, node_id in copies_in(ledger.states[index]).items() if not node_id]
    reasons = [later for later in ledger.rest_of_instant(index) if ledger.kinds[later] == "test-copies-not-started"]
    if len(reasons) == 1:
        claim.expect_count(without_node)
    expect(0 < claim["n"] <= len(without_node), f"they are {without_node}")
    claim.check_reason(claim["reason"], "", index)


@checks(_NARRATED, "{n} test copy runs at {site} after {time}")
def are_ready(claim: Claim) -> None:
    ledger = claim.ledger
    completions = _completions(ledger, claim.passage.first, claim.last)
    expect(completions, "no test finishes starting")
    index = completions[-1]
    running = copies_in(ledger.states[index], "running")
    claim.expect_count(running)
    _expect_site(claim, running)
    claim.expect_time(ledger.times_us[index] - ledger.times_us[_beginning(ledger, index)])


@checks(_NARRATED, "The test loses {n} copy on {nodes}")
def are_lost(claim: Claim) -> None:
    states, nodes = claim.ledger.states, claim.listed("nodes", "nodes")
    losses = []
    for index in _indices(claim):
        off_before = copies_in(states[index - 1], "off")
        off = copies_in(states[index], "off")
        losses.append([node_id for vm_id, node_id in off.items() if node_id and vm_id not in off_before])
    expect(any(len(lost) == claim["n"] and nodes.is_exactly(set(lost)) for lost in losses), "no such copies are lost")


@checks(_NARRATED, "The test ends, and its copies are deleted", "The test is broken off for the real failover")
def ends(claim: Claim) -> None:
    ledger = claim.ledger
    states = ledger.states
    endings = [index for index in _indices(claim) if copies_in(states[index - 1]) and not copies_in(states[index])]
    expect(endings, "no test ends")
    if "real failover" in claim.message.text:
        following = {ledger.kinds[later] for index in endings for later in ledger.rest_of_instant(index)}
        expect("failover-started" in following, "no failover follows")


@checks(AT_THE_END, "A test failover is in progress, with {count} of {n} test copy running.")
def is_in_progress(claim: Claim) -> None:
    claim.expect_count(copies_in(claim.state))
    running = copies_in(claim.state, "running")
    expect(claim["count"] == len(running), f"{sorted(running)} run")
    expect(all(claim.state.node(node_id).condition == "up" for node_id in running.values()), "a host is not up")


@checks((Place.ENDING,), "In the test failover, {count} of {n} VM started within {time}.")
def has_shown(claim: Claim) -> None:
    ledger = claim.ledger
    completions = _completions(ledger, 0, ledger.last)
    expect(completions, "no test has finished starting")
    index = completions[-1]
    claim.expect_count(copies_in(ledger.states[index]))
    running = copies_in(ledger.states[index], "running")
    expect(claim["count"] == len(running), f"{sorted(running)} did")
    claim.expect_time(ledger.times_us[index] - ledger.times_us[_beginning(ledger, index)])


_REASONS = {
    "no test failover is running": lambda _, state: not copies_in(state),
    "a test failover is running, and must be ended first": lambda _, state: copies_in(state),
    "only Hyper-V Replica's test is simulated; for this product, follow “Test failover” in the runbook": (
        lambda design, _: design.replica is not None and design.replica.product != "hyper-v-replica"
    ),
    "a stretched cluster has no replicas to start as test copies; its test is a planned move and failback, as in "
    "the runbook": lambda design, state: state.replica is None and len({node.site for node in design.nodes}) > 1,
    "no second site has a copy of the VMs; the runbook's acceptance tests cover the failures that the design "
    "survives": lambda design, state: state.replica is None and all(lun.r2 is None for lun in design.luns),
}


@checks((Place.REASON,), *_REASONS)
def holds(claim: Claim) -> None:
    states = (claim.ledger.states[index] for index in claim.moments)
    is_true = any(_REASONS[claim.message.text](claim.ledger.design, state) for state in states)
    expect(is_true, f"“{claim.message}” does not hold then")
