"""A file share witness on a node or VM of the design fails with its host."""

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.monte_carlo import estimate
from designer.assets.reliability import reliability
from designer.engine.kernel.step_kind import StepKind
from designer.model.design import Design
from designer.model.scenario import Movement, MovementKind
from designer.model.witness import WitnessKind
from designer.planning.blueprint import WitnessPlace
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, rto_bound_us, two_cluster_differences
from tests.support.scripts import fails, ran, running_on, with_share
from tests.support.storage_findings import on
from tests.support.unstretched import replicated
from tests.unit.analysis.availability.logic.test_structure import assert_agrees, small_states, structure_of


def hosted(design: Design, host: str) -> Design:
    return design.evolve(witness=design.witness.evolve(kind=WitnessKind.FILE_SHARE, hosted_by=host))


@pytest.mark.parametrize(
    ("nodes", "host", "event", "votes"),
    [
        (1, "p1", "node:p1", 1),
        (1, "vm-01", "node:p1", 1),
        (1, "vm-01", "node:s1", 2),
        (1, "vm-01", "node:s1+array:array-p", 1),
        (1, "p1", "node:s1+array:array-p", 2),
        (1, "vm-01", "node:s1>vm:vm-01", 1),
        # VM-01 restarts on P2 or at the other site, and takes the share along.
        (2, "vm-01", "node:p1>node:s1", 3),
        (2, "vm-01", "node:p1>node:p2", 2),
        (2, "p1", "node:p1>node:s1", 2),
        (2, "vm-01", "array:array-p>site:site-p", 3),
    ],
)
def test_the_witness_votes_only_while_its_host_serves_it(nodes, host, event, votes):
    design = hosted(with_share(nodes, nodes, vms=1), host)

    quorum = row(design, event).verdict.quorum

    assert (quorum.gathered, quorum.total) == (votes, 2 * nodes + 1)
    assert differences(design, event, bound_us=rto_bound_us(design)) == []


def test_only_the_partition_of_the_host_gets_the_vote():
    assert row(hosted(with_share(1, 1), "s1"), "link:link-lan").verdict.quorum.winners == (("s1",),)


def test_matrix_and_simulation_name_the_host():
    design = hosted(with_share(2, 2, vms=1), "vm-01")

    kinds = [step.kind for step in ran(design, None, fails("node:p1")).steps]

    assert "The witness is down with its host, VM-01." in str(row(design, "node:p1").verdict.reason)
    assert kinds.index(StepKind.WITNESS_HOST_DOWN) < kinds.index(StepKind.WITNESS_HOST_BACK)


def test_the_share_follows_a_drain():
    design = hosted(with_share(1, 1, vms=1), "vm-01")
    drain = Movement(kind=MovementKind.DRAIN, node="p1")

    assert StepKind.WITNESS_HOST_DOWN not in [step.kind for step in ran(design, drain).steps]
    assert running_on(ran(design, drain, fails("node:p1", 3600))) == {"vm-01": "s1"}
    assert not ran(design, drain, fails("node:s1", 3600)).end.quorum.active_members


def test_a_standby_host_takes_the_primary_witness_down():
    design = replicated(2, 1, vms=2)
    first, _, standby = (node.id for node in design.nodes)
    design = hosted(design, standby)
    both = f"node:{first}+node:{standby}"

    assert row(design, f"node:{first}").verdict.quorum.gathered == 2
    assert row(design, both).verdict.quorum.gathered == 1
    assert not ran(design, None, fails(both)).end.quorum.active_members
    assert two_cluster_differences(design, f"node:{standby}") == []


@pytest.mark.slow
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "s2d-campus"])
def test_the_bdd_agrees_with_the_evaluator(product):
    derived = structure_of(hosted(on(product, (1, 1), WitnessPlace.THIRD), "vm-02"))

    assert_agrees(derived, small_states(len(derived.wiring.variables), 2))


@pytest.mark.slow
def test_the_host_counts_in_the_availability():
    outside = with_share(1, 1, vms=1)
    study = Study(hosted(outside, "vm-01"), reliability())

    found = estimate(study, events=100_000)

    assert Study(outside, reliability()).exact()[0] < found.ci_low <= study.exact()[0] <= found.ci_high
