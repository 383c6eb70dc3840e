"""Failures that the VMs cannot tell apart are evaluated once. ``assert_agrees`` checks the shared results."""

from unittest.mock import Mock

import pytest

from designer.analysis.availability import dynamic_votes
from designer.analysis.availability.assess import Study
from designer.analysis.availability.logic.states import StateEvaluator
from designer.assets.reliability import reliability
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import Loss, LossKind

DESIGN = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))


def test_a_harmless_further_failure_is_not_evaluated():
    judge, (first, second) = StateEvaluator(DESIGN), (Loss(LossKind.NODE, node.id) for node in DESIGN.nodes[:2])

    assert judge.outcomes((first, Loss(LossKind.WITNESS))) is judge.outcomes((first,))
    assert judge.outcomes((first, second)) != judge.outcomes((first,))


@pytest.mark.slow
def test_the_markov_chain_is_the_same_with_half_the_evaluations(monkeypatch):
    study = Study(DESIGN, reliability())
    monkeypatch.setattr(dynamic_votes, "recover_vms", evaluator := Mock(wraps=dynamic_votes.recover_vms))
    shared, few = dynamic_votes.solve_markov(study, DESIGN), evaluator.call_count
    evaluator.reset_mock()
    monkeypatch.setattr(dynamic_votes, "survivors_key", lambda *_: object())

    assert dynamic_votes.solve_markov(study, DESIGN) == shared
    assert few < evaluator.call_count / 2
