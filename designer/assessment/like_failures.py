"""The other failures of the same class as a given one, so that the worst of the class can be found.

The failure matrix has "the witness, then P1" as its example of "the witness, then a server". But it can be worse to
lose one site's path to the witness, and then another server. So each part of the example is replaced by every part of
its class.
"""

from collections.abc import Iterator, Mapping
from itertools import product

from designer.assessment.effects import single_losses
from designer.assessment.failure_names import Event, PartClass, Parts, part_of, parts_of
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Instant, Loss, LossKind, parse_target
from designer.resilience.evaluation.matrix import events_of
from designer.resilience.evaluation.standard_events import node_pairs

MOST_COMBINED_NODES = 8
"""With more nodes their combinations take too long, and the example stands for its class."""
_OF_NODES = frozenset({PartClass.SERVER, PartClass.DRIVE})
_EXCHANGEABLE = _OF_NODES | {PartClass.SITE, PartClass.ARRAY, PartClass.ARBITER}
_ALL_EVALUATED = frozenset({((PartClass.SITE,), (PartClass.SERVER,)), ((PartClass.SERVER,), (PartClass.SITE,))})


def like_failures(design: Design, examples: Mapping[Parts, Event]) -> Iterator[Event]:
    """Yield the events of these classes, each of which is given with an example. Some can repeat."""
    # The matrix has events that no replacement gives, such as the loss of all switches at the other site.
    pairs = node_pairs(design) if len(design.nodes) > MOST_COMBINED_NODES else ()
    for expression in events_of(design):
        event = None if expression in pairs else parse_target(expression, design)
        # A shared fabric is a what-if of the matrix, which counts only where it is evaluated already.
        if event and event[0][0].kind is not LossKind.FABRIC_SHARED and parts_of(design, event) in examples:
            yield event
    for example in examples.values():
        yield from _with_parts_replaced(design, example)


def _with_parts_replaced(design: Design, example: Event) -> Iterator[Event]:
    if _is_evaluated_in_full(design, example) or is_only_example(design, example):
        return
    choices = [product(*(_like_losses(design, loss) for loss in instant)) for instant in example]
    parts = parts_of(design, example)
    for event in product(*choices):
        if _has_separate_parts(design, event) and parts_of(design, event) == parts:
            yield event


def is_only_example(design: Design, event: Event) -> bool:
    """Whether the design has too many nodes to evaluate all events of this one's class."""
    if len(design.nodes) <= MOST_COMBINED_NODES or _is_evaluated_in_full(design, event):
        return False
    return any(part_of(design, loss) in _OF_NODES for instant in event for loss in instant)


def _is_evaluated_in_full(design: Design, event: Event) -> bool:
    parts = parts_of(design, event)
    is_single = sum(map(len, event)) == 1
    return is_single or parts in _ALL_EVALUATED or (design.is_stretched and parts == ((PartClass.SERVERS,),))


def _like_losses(design: Design, loss: Loss) -> list[Loss]:
    part = part_of(design, loss)
    if part not in _EXCHANGEABLE:
        return [loss]
    return [other for other in single_losses(design) if part_of(design, other) is part]


def _has_separate_parts(design: Design, event: tuple[Instant, ...]) -> bool:
    """Whether no part fails twice, as a node would that fails together with its site."""
    losses = [loss for instant in event for loss in instant]
    sites = {loss.id for loss in losses if loss.kind is LossKind.SITE}
    is_in_lost_site = any(loss.kind is LossKind.NODE and design.node(loss.id).site in sites for loss in losses)
    return len(set(losses)) == len(losses) and not is_in_lost_site
