"""The loss of a site before or after another failure.

Every node is evaluated, even among equal ones. The recovery time depends on the longest start queue, and so on where
the placement puts each VM. The node that runs most VMs need not be the one whose loss takes longest, and a risk's
expected harm adds up the times of all nodes.
"""

from collections.abc import Iterable

from designer.analysis.renaming import memoize_across_names
from designer.analysis.single_verdicts import rows_of
from designer.assessment.effect import Effect
from designer.assessment.effects import Evaluation, FailureKind, evaluation_of, single_evaluations, site_evaluations
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Instant, failing, format_target
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.evaluation.verdict import evaluate, evaluate_next

_BEFORE_SITE_LOSS = frozenset({FailureKind.NODE, FailureKind.ARBITER, FailureKind.LINK})


@memoize_across_names
def site_then_node_evaluations(design: Design) -> tuple[Evaluation, ...]:
    """Evaluate the loss of each of the two sites, followed by that of each node that it leaves."""
    if len({node.site for node in design.nodes}) < 2:
        return ()
    sequences = []
    for site in site_evaluations(design):
        left = (node for node in design.nodes if node.site != _lost_id(site))
        sequences += [(site, failing((node,))) for node in left]
    return _evaluate_all(design, sequences)


def site_then_node(design: Design) -> Effect | None:
    """Return the loss of a site and then a node that leaves most protected VMs off; None without nodes at both."""
    effects = (evaluation.effect for evaluation in site_then_node_evaluations(design))
    return max(effects, key=lambda effect: (effect.protected_off_count, *effect.gravity), default=None)


def failure_then_site_evaluations(design: Design) -> tuple[Evaluation, ...]:
    """Evaluate the loss of each site while a node elsewhere, an arbiter, its link or a link between sites is down."""
    witness_paths = {path.id for path in design.witness_paths}
    sites, sequences = site_evaluations(design), []
    for kind, earlier in single_evaluations(design):
        lost = _lost_id(earlier)
        if kind not in _BEFORE_SITE_LOSS and lost not in witness_paths:
            continue
        home = design.node(lost).site if kind is FailureKind.NODE else None
        elsewhere = (site for site in sites if _lost_id(site) != home)
        sequences += [(earlier, site.instants[0]) for site in elsewhere]
    return _evaluate_all(design, sequences)


def _lost_id(single: Evaluation) -> str:
    return single.instants[0][0].id


def _evaluate_all(design: Design, sequences: Iterable[tuple[Evaluation, Instant]]) -> tuple[Evaluation, ...]:
    """Continue each earlier failure with its next one. A sequence that is a row of the matrix shares its verdict."""
    in_matrix = frozenset(events_of(design))
    evaluations = []
    for earlier, instant in sequences:
        instants = (*earlier.instants, instant)
        event = format_target(instants)
        if event in in_matrix:
            verdict = rows_of(design)(event).verdict
        elif earlier.effect.is_race:  # either ending can be the worse start for the next failure
            verdict = evaluate(design, instants)
        else:
            verdict = evaluate_next(design, earlier.verdict, instant)
        evaluations.append(evaluation_of(design, instants, verdict))
    return tuple(evaluations)
