"""A test failover starts copies as a real failover would, and leaves production alone (S271)."""

import pytest

from designer.drawing.overlays.overlay import condition_in
from designer.engine.kernel.state import CopyCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.lines import Harm, lines_of
from designer.engine.narration.results import result_text
from designer.engine.status.ending import ending_of
from designer.engine.status.run_status import status_of
from designer.film.next_action import next_action
from designer.model.replica import ReplicaProduct
from designer.resilience.failover.failover_test import failover_test_actions
from tests.support.designs import changed
from tests.support.ledger.designs import design_named
from tests.support.operating import played, sequence


@pytest.fixture
def design():
    """Four VMs on P1 and P2, with their replicas on S1 and S2."""
    return design_named("hyper-v-replica")


def with_room_for_one_vm_each(design):
    """Give the standby nodes 7 GiB. Each VM has 4 GiB."""
    for node in design.nodes_in("site-s"):
        design = changed(design, "nodes", node.id, memory_mib=7 * 1024)
    return design


def running_copies(state):
    return {copy.vm: copy.node for copy in state.test_copies if copy.condition is CopyCondition.RUNNING}


def times_us(timeline, kind):
    start_us = timeline.actions[-1].start_us
    return [step.time_us - start_us for step in timeline.steps if step.kind is kind]


def test_the_copies_start_where_and_when_the_replicas_of_a_real_failover_do(design):
    test, real = played(design, "test-failover"), played(design, "fail site:site-p", "failover")

    assert running_copies(test.end) == {vm.id: vm.node for vm in real.end.vms}
    assert times_us(test, StepKind.TEST_COPY_BOOTING) == times_us(real, StepKind.VM_BOOTING)
    assert times_us(test, StepKind.TEST_COPY_RUNNING) == times_us(real, StepKind.VM_RUNNING)


def test_production_and_replication_go_on(design):
    timeline = played(design, "test-failover")

    status = status_of(design, timeline.end)
    assert all(step.state.vms == timeline.start.vms for step in timeline.steps)
    assert (status.running_count, status.vm_count, status.without_replica) == (4, 4, ())
    assert "4 of 4 test copies" in str(status.faults[0])


def test_the_end_of_the_test_restores_the_first_state_and_allows_another(design):
    ended = played(design, *(action.command.replace("1h", "3600") for action in failover_test_actions(design)))

    assert ended.end == ended.start
    assert "4 of 4 VMs started" in str(ending_of(design, ended).text)
    assert len(running_copies(played(design, "test-failover", "end-test", "test-failover").end)) == 4


def test_copies_without_memory_do_not_start_and_the_result_says_so(design):
    small = with_room_for_one_vm_each(design)

    timeline = played(small, "test-failover")

    assert sorted(running_copies(timeline.end).values()) == ["s1", "s2"]
    assert "2 test copies do not start" in str(result_text(small, timeline.actions[0]))
    assert lines_of(small, timeline)[0].harm is Harm.UNFINISHED


@pytest.mark.parametrize("line", ["fail node:s1", "shutdown s1"])
def test_the_copies_of_a_standby_node_go_down_with_it_and_do_not_restart(design, line):
    timeline = played(design, "test-failover", line)

    assert list(running_copies(timeline.end).values()) == ["s2", "s2"]
    assert {copy.node for copy in condition_in(design, timeline.end).test_copies.values()} == {"s2"}


def test_a_quarantined_node_gets_no_copy(design):
    timeline = played(design, *("fail node:s1", "repair node:s1") * 3, "test-failover")

    assert list(running_copies(timeline.end).values()) == ["s2"] * 4


def test_a_copy_gives_its_memory_to_a_real_vm(design):
    small = with_room_for_one_vm_each(changed(design, "vms", "vm-04", node="s1", replicated=False, luns=()))

    timeline = played(small, "shutdown vm-04", "test-failover", "start vm-04")

    assert sorted(running_copies(timeline.state_after(timeline.actions[1].steps[-1])).values()) == ["s1", "s2"]
    assert list(running_copies(timeline.end).values()) == ["s2"]
    assert status_of(small, timeline.end).running_count == 4


def test_a_real_failover_ends_the_test_and_takes_no_longer(design):
    disaster = ("fail site:site-p", "failover")

    tested, untested = played(design, "test-failover", *disaster), played(design, *disaster)

    assert tested.end.test_copies == ()
    assert tested.actions[-1].outage_us == untested.actions[-1].outage_us


def test_a_test_that_ends_while_its_copies_boot_is_cut_short(design):
    timeline = played(design, "test-failover", "end-test@25")

    assert (timeline.actions[0].is_cut_short, timeline.total_us) == (True, 25_000_000)


def test_after_a_planned_failover_the_copies_start_at_the_primary_site(design):
    assert set(running_copies(played(design, "planned-failover", "test-failover").end).values()) == {"p1", "p2"}


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        (("end-test",), "no test failover"),
        (("test-failover", "test-failover"), "must be ended first"),
        (("test-failover", "planned-failover"), "must be ended first"),
        (("fail site:site-s", "test-failover"), "cannot start the replicas"),
        (("fail site:site-p", "failover", "test-failover"), "no replica"),
    ],
)
def test_what_the_state_forbids_is_refused(design, lines, words):
    assert words in str(played(design, *lines).actions[-1].refusal)


@pytest.mark.parametrize(("name", "words"), [("active-active", "planned move and failback"), ("san", "no second site")])
def test_one_cluster_refuses_and_the_ending_says_what_to_do_instead(name, words):
    design = design_named(name)

    assert words in str(ending_of(design, played(design, "test-failover", "end-test")).text)
    assert failover_test_actions(design) == ()


def test_another_replication_product_refers_to_the_runbook(design):
    settings = design.replica.evolve(product=ReplicaProduct.OTHER)
    other = design.evolve(cluster=design.cluster.evolve(replica=settings))

    assert "in the runbook" in str(played(other, "test-failover").actions[0].refusal)


@pytest.mark.parametrize(("later", "command"), [((), "end-test"), (("fail site:site-p",), "failover")])
def test_the_next_action_ends_the_test_unless_vms_are_down(design, later, command):
    lines = ("test-failover", *later)

    assert next_action(design, sequence(*lines), played(design, *lines)).actions[0].command == command
