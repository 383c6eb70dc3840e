"""The loss of a site before or after another failure."""

from designer.analysis.renaming import memoize_across_names
from designer.assessment.effect import Effect
from designer.assessment.effects import Evaluation, FailureKind, evaluation_of, single_evaluations
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Instant, failing
from designer.resilience.evaluation.verdict import can_lose_data, evaluate_next


@memoize_across_names
def site_then_node_evaluations(design: Design) -> tuple[Evaluation, ...]:
    """Evaluate the loss of each of the two sites, followed by that of each node that it leaves."""
    return tuple(
        _followed_by(design, site, failing((node,)))
        for site in _site_losses(design)
        for node in design.nodes
        if node.site != site.instants[0][0].id
    )


def site_then_node(design: Design) -> Effect | None:
    """Return the loss of a site and then a node that leaves most protected VMs off; None without two sites."""
    effects = (evaluation.effect for evaluation in site_then_node_evaluations(design))
    return max(effects, key=_off_counts, default=None)


def _off_counts(effect: Effect) -> tuple[float, ...]:
    return effect.protected_off_count, effect.backup_off_count, effect.planned_off_count, *effect.gravity


def failure_then_site_evaluations(design: Design) -> tuple[Evaluation, ...]:
    """Evaluate the loss of each site while a node elsewhere, an arbiter, its link or a link between sites is down.

    A sequence is left out if one of its failures is harmful alone and the other cannot add data loss to that.
    """
    witness_paths = {path.id for path in design.witness_paths}
    sites, evaluations = _site_losses(design), []
    for kind, earlier in single_evaluations(design):
        lost = earlier.instants[0][0].id
        if kind in {FailureKind.NODE, FailureKind.ARBITER, FailureKind.LINK} or lost in witness_paths:
            home = design.node(lost).site if kind is FailureKind.NODE else None
            evaluations += [
                _followed_by(design, earlier, site.instants[0])
                for site in sites
                if site.instants[0][0].id != home and _can_add_harm(design, earlier, site)
            ]
    return tuple(evaluations)


def _site_losses(design: Design) -> list[Evaluation]:
    return [evaluation for kind, evaluation in single_evaluations(design) if kind is FailureKind.SITE]


def _followed_by(design: Design, earlier: Evaluation, instant: Instant) -> Evaluation:
    return evaluation_of(design, (*earlier.instants, instant), evaluate_next(design, earlier.verdict, instant))


def _can_add_harm(design: Design, earlier: Evaluation, site: Evaluation) -> bool:
    if earlier.effect.loses_data or site.effect.loses_data:
        return False
    is_harmful = earlier.effect.is_harmful or site.effect.is_harmful
    return not is_harmful or can_lose_data(design, earlier.verdict.after, site.instants[0])
