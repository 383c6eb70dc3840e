"""The loss of a site before or after another failure: what is evaluated, and how often."""

from collections import Counter

import pytest

from designer.assessment import sequences
from designer.assessment.effects import evaluated
from designer.assessment.failure_classes import failure_classes
from designer.assessment.sequences import failure_then_site_evaluations
from designer.model.site import Site, SiteRole
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import format_target
from designer.resilience.evaluation import matrix


@pytest.mark.every_case
def test_no_node_stands_for_its_equals_because_the_start_queues_differ():
    """The standby nodes are equal and empty, yet each leaves its neighbours another share of the VMs."""
    design = build(Blueprint(4, 4, vms=50, witness=WitnessPlace.THIRD))

    found = [each for each in failure_then_site_evaluations(design) if each.effect.event.startswith("node:s")]

    played = [evaluated(design, each.instants).rto_s for each in found]
    assert [each.effect.rto_s for each in found] == played
    assert len(played) == 4
    assert len(set(played)) > 1


@pytest.mark.every_case
def test_the_classes_of_failures_evaluate_no_event_twice_and_no_what_if(monkeypatch):
    design = build(Blueprint(2, 2, vms=11, witness=WitnessPlace.THIRD))
    rows, continued = Counter[str](), []
    evaluate_in_turn, evaluate_next, evaluate = matrix.evaluate_in_turn, sequences.evaluate_next, sequences.evaluate

    def counted_row(design, instants, verdict_of):
        rows[format_target(instants)] += 1
        return evaluate_in_turn(design, instants, verdict_of)

    def counted_next(design, earlier, instant):
        continued.append(instant)
        return evaluate_next(design, earlier, instant)

    def counted_race(design, instants):
        continued.append(instants)
        return evaluate(design, instants)

    monkeypatch.setattr(matrix, "evaluate_in_turn", counted_row)
    monkeypatch.setattr(sequences, "evaluate", counted_race)
    monkeypatch.setattr(sequences, "evaluate_next", counted_next)
    events = {each.effect.event for each in failure_then_site_evaluations(design)}
    in_matrix = events.intersection(matrix.events_of(design))

    assert "witness>site:site-p" in in_matrix
    assert len(continued) == len(events - in_matrix)

    failure_classes(design)

    assert set(rows.values()) == {1}
    assert "fabric-shared:site-p" not in rows


def test_a_site_and_then_a_node_does_not_apply_while_only_one_site_has_nodes():
    design = build(Blueprint(2, 0, vms=2))
    design = design.evolve(sites=(design.sites[0], Site(id="site-s", name="Brno", role=SiteRole.SECONDARY)))

    assert sequences.site_then_node(design) is None
