"""The scenario that Simulate plays for a failure that was clicked elsewhere in the window."""

from contextlib import suppress

from designer.analysis.single_verdicts import verdicts_of
from designer.base.errors import DesignerError
from designer.engine.scripted_failover import with_failover
from designer.engine.standard_scenarios.failures import failure
from designer.model.design import Design
from designer.model.scenario import Scenario
from designer.resilience.cluster.fault_syntax import format_target, parse_target
from designer.resilience.evaluation.single_failures import with_worse_winner
from designer.resilience.evaluation.verdict import evaluate_in_turn


def assessed_failure(design: Design, target: str) -> Scenario:
    """Return the scenario that a card or a risk describes. Of a race for the witness, that is the worse ending."""
    with suppress(DesignerError):  # the run reports a target that the design no longer has
        instants = parse_target(target, design)
        verdict = evaluate_in_turn(design, instants, verdicts_of(design))
        target = format_target(with_worse_winner(design, instants, verdict))
    return with_failover(design, failure(target))
