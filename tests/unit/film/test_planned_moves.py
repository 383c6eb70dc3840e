"""A planned move is narrated without the phases of a failure, ends on its result, and offers the volume's move."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.engine.status.ending import ending_of
from designer.film.lateral import compare_with_lateral
from designer.film.next_action import next_action
from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.model.scenario import Movement, MovementKind, action_of
from designer.model.witness import WitnessKind
from tests.support.designs import changed_all
from tests.support.film_beats import narrated_phases
from tests.support.replica import replicated
from tests.support.scripts import fails, moves, phases, ran, script

OF_A_FAILURE = {
    "detect",
    "regroup",
    "arbitrate",
    "restart",
    "retry",
    "manual",
    "failure",
    "detection",
    "quorum",
    "recovery",
}
VOLUME_MOVE = Movement(kind=MovementKind.MOVE_VOLUME, lun="lun-01", to="s1")
VM_MOVES = [moves(), moves(MovementKind.QUICK), moves(MovementKind.MOVE), Movement(kind=MovementKind.DRAIN, node="p1")]


def offered(design, movement):
    return next_action(design, script(movement), ran(design, movement))


@pytest.mark.parametrize("product", ["storage-replica", "s2d-stretch", "s2d-campus", "activecluster", "srdf-ce"])
@pytest.mark.parametrize("movement", [*VM_MOVES, VOLUME_MOVE], ids=lambda movement: movement.kind)
def test_no_phase_of_a_failure_appears_even_if_the_vm_hosts_the_witness(product, movement):
    design = replicated(1, 1, product=product)
    witness = design.witness.evolve(kind=WitnessKind.FILE_SHARE, site="site-p", hosted_by="vm-01")

    design = design.evolve(witness=witness)
    timeline = ran(design, movement)

    assert not OF_A_FAILURE & {*phases(timeline), *narrated_phases(design, timeline)}


def test_a_migration_that_leaves_its_volume_behind_ends_on_its_result():
    design = replicated()
    timeline = ran(design, moves())
    title, detail = ending_of(design, timeline)

    assert phases(timeline) == [
        "pre-check",
        "setup",
        "memory",
        "stop-and-copy",
        "offline",
        "online",
        "resume",
        "clean-up",
    ]
    assert timeline.steps[-1].kind is StepKind.MOVE_COMPLETED
    assert str(title).endswith("is now on S1")
    assert "redirected through P1" in str(detail)
    assert compare_with_lateral(design, timeline) is None


def test_redirection_after_a_fault_belongs_to_its_detection():
    timeline = ran(replicated(), None, fails("array:array-p"))

    assert {step.phase for step in timeline.steps if step.kind is StepKind.IO_REDIRECTED} == {"detect"}


@pytest.mark.parametrize("movement", VM_MOVES[:-1], ids=lambda movement: movement.kind)
def test_the_move_of_the_volume_comes_next(movement):
    assert offered(replicated(1, 1), movement).actions == (action_of(VOLUME_MOVE),)


def test_after_a_drain_the_way_home_comes_next():
    assert [action.command for action in offered(replicated(1, 1), VM_MOVES[-1]).actions] == ["resume p1"]


def test_nothing_comes_next_if_the_vm_has_its_volume():
    assert offered(replicated(), moves(to="p2")) is None
    assert offered(replicated(), VOLUME_MOVE) is None
    assert offered(replicated(product="activecluster"), moves()) is None


def test_a_move_that_the_cluster_would_refuse_is_not_offered():
    design = changed_all(changed_all(replicated(), "luns", mode=ReplicationMode.ASYNC), "nodes", os=Era.W2016)

    assert ran(design, moves()).end.vm("vm-01").through == "p1"
    assert offered(design, moves()) is None
