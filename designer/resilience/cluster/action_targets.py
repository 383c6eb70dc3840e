"""Which elements of a design an action can name. The targets of failures are in ``fault_syntax``."""

from designer.base.errors import UnknownElement
from designer.base.texts import msg
from designer.model.design import Design, Element
from designer.model.scenario import EVERY_MOVEMENT, FAULT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind, parse_target

_BETWEEN_CLUSTERS = frozenset({ActionKind.PLANNED_FAILOVER, ActionKind.FAILOVER, ActionKind.REVERSE})


def targets_of(design: Design, kind: ActionKind) -> tuple[Element, ...]:
    """Return the elements whose id an action of this kind can have as its target."""
    match kind:
        case ActionKind.MIGRATE | ActionKind.QUICK | ActionKind.MOVE | ActionKind.CANCEL:
            return design.vms
        case ActionKind.MOVE_VOLUME:
            return design.luns
        case ActionKind.PREFER:
            return design.arrays
        case ActionKind.DRAIN | ActionKind.VOTE:
            return design.nodes
        case ActionKind.EVACUATE:
            return design.sites
        case ActionKind.RESUME:
            return *design.nodes, *design.sites
        case ActionKind.SHUTDOWN | ActionKind.START:
            return *design.nodes, *design.sites, *design.vms
        case _:
            return ()


def check_targets(design: Design, action: Action) -> None:
    """Raise ``UnknownElement`` unless the design has everything that the action names."""
    if action.kind in FAULT_KINDS:
        parse_target(action.target, design)
        return
    if action.kind in _BETWEEN_CLUSTERS:
        parse_target(LossKind.FAILOVER, design)
    is_named = action.target and (action.kind, action.target) != (ActionKind.CANCEL, EVERY_MOVEMENT)
    if is_named and not any(element.id == action.target for element in targets_of(design, action.kind)):
        text = msg(
            "“{action}”: the design {design} has no “{id}” for this action.",
            action=action.command,
            design=design.label,
            id=action.target,
        )
        raise UnknownElement("action-target-unknown", text, subjects=(action.target,))
    if action.to is not None:
        design.node(action.to)
