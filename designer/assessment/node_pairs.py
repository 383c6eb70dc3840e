"""Whether the failure of one node at each site is a risk of its own, judged by one pair of each class."""

from collections.abc import Hashable

from designer.analysis.single_verdicts import verdicts_of
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind, single_evaluations
from designer.model.design import Design
from designer.model.node import Node
from designer.resilience.cluster.condition import at_start
from designer.resilience.cluster.fault_syntax import Instant, failing
from designer.resilience.evaluation.single_failures import does_harm, worse_ending
from designer.resilience.evaluation.standard_events import node_pairs
from designer.resilience.evaluation.verdict import can_lose_data


def can_pairs_add_harm(design: Design) -> bool:
    """If False, no pair leaves VMs down or loses data unless one of its nodes does that alone."""
    singles = (evaluation for kind, evaluation in single_evaluations(design) if kind is FailureKind.NODE)
    alone = {evaluation.instants[0][0].id: evaluation.effect for evaluation in singles}
    votes = at_start(design).votes
    class_of = {key: _class_of(design, design.node(key), votes.of((key,)), effect) for key, effect in alone.items()}
    pairs = {tuple(class_of[node.id] for node in pair): pair for pair in node_pairs(design).values()}
    return any(_can_add_harm(design, failing(pair), [alone[node.id] for node in pair]) for pair in pairs.values())


def _class_of(design: Design, node: Node, vote: int, alone: Effect) -> Hashable:
    """Nodes whose VMs restart on site do not compete for memory, so only their votes and storage tell them apart."""
    if alone.changes_site and not alone.is_harmful:
        return node.id
    storage = frozenset(design.classes.luns.of[lun_id] for vm in design.vms_on(node.id) for lun_id in vm.luns)
    return design.classes.nodes.of[node.id], vote, storage, alone.is_harmful, alone.loses_data


def _can_add_harm(design: Design, pair: Instant, alone: list[Effect]) -> bool:
    if any(effect.loses_data for effect in alone):
        return False
    if any(effect.is_harmful for effect in alone):
        return can_lose_data(design, at_start(design), pair)
    return does_harm(worse_ending(verdicts_of(design)(pair)))
