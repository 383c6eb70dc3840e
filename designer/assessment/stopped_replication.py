"""A failure that stops replication may harm no VM, but it changes what the loss of a site then costs.

For example, with Storage Replica a 2+1 replicates through S1 alone. While S1 is down, the primary site has the only
current copy.
"""

from collections.abc import Iterable

from designer.assessment.by_architecture import REPLICAS_LAG, REPLICATION_STOPS
from designer.assessment.effect import Effect
from designer.assessment.effects import evaluated
from designer.base.texts import Message, msg_n
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import LossKind, parse_target


def lone_replicators(design: Design, effects: Iterable[Effect]) -> tuple[str, ...]:
    """Return the names of the nodes whose failure, among these, stops replication."""
    stopping = {effect.event for effect in effects if effect.protection_note in {REPLICATION_STOPS, REPLICAS_LAG}}
    return tuple(node.name for node in design.nodes if f"{LossKind.NODE}:{node.id}" in stopping)


def lone_replicators_text(design: Design, effects: Iterable[Effect]) -> Message | None:
    """Say whose failure stops replication; None if no node's does."""
    names = lone_replicators(design, effects)
    if not names:
        return None
    return msg_n(
        "Replication stops whenever {nodes} is down, even for patching.",
        "Replication stops whenever one of {nodes} is down, even for patching.",
        len(names),
        nodes=names,
    )


def strands_current_copy(design: Design, effect: Effect) -> bool:
    """Whether VMs wait for a site that was lost after replication had stopped, and so has their only current data."""
    *earlier, last = parse_target(effect.event, design)
    ends_with_site = any(loss.kind is LossKind.SITE for loss in last)
    if not (earlier and ends_with_site and effect.left_off):
        return False
    return evaluated(design, tuple(earlier)).protection_note == REPLICATION_STOPS
