"""Which elements of a design an action can name. The targets of failures are in ``fault_syntax``."""

from designer.base.errors import UnknownElement
from designer.base.texts import msg
from designer.model.design import Design, Element
from designer.model.scenario import EVERY_MOVEMENT, EVERY_VM, FAULT_KINDS, Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind, parse_target
from designer.resilience.cluster.votes import has_movable_witness

RANSOMWARE_ATTACK = Action(kind=ActionKind.FAIL, target=LossKind.RANSOMWARE.value)
RESTORE_ALL = Action(kind=ActionKind.RESTORE, target=EVERY_VM)
_BETWEEN_CLUSTERS = frozenset({ActionKind.PLANNED_FAILOVER, ActionKind.FAILOVER, ActionKind.REVERSE})
_ABOUT_ALL = frozenset({(ActionKind.CANCEL, EVERY_MOVEMENT), (ActionKind.RESTORE, EVERY_VM)})


def targets_of(design: Design, kind: ActionKind) -> tuple[Element, ...]:
    """Return the elements whose id an action of this kind can have as its target."""
    if kind is ActionKind.MOVE_WITNESS:
        return (*design.sites, design.witness) if design.witness and has_movable_witness(design) else ()
    if kind in {ActionKind.SHUTDOWN, ActionKind.START}:
        return *design.nodes, *design.sites, *design.vms
    targets: dict[ActionKind, tuple[Element, ...]] = {
        ActionKind.MIGRATE: design.vms,
        ActionKind.QUICK: design.vms,
        ActionKind.MOVE: design.vms,
        ActionKind.CANCEL: design.vms,
        ActionKind.RESTORE: design.vms,
        ActionKind.MOVE_VOLUME: design.luns,
        ActionKind.PREFER: design.arrays,
        ActionKind.DRAIN: design.nodes,
        ActionKind.VOTE: design.nodes,
        ActionKind.CLEAR_QUARANTINE: design.nodes,
        ActionKind.EVACUATE: design.sites,
        ActionKind.RESUME: (*design.nodes, *design.sites),
    }
    return targets.get(kind, ())


def check_targets(design: Design, action: Action) -> None:
    """Raise ``UnknownElement`` unless the design has everything that the action names."""
    if action.kind in FAULT_KINDS:
        parse_target(action.target, design)
        return
    if action.kind in _BETWEEN_CLUSTERS:
        parse_target(LossKind.FAILOVER, design)
    is_named = action.target and (action.kind, action.target) not in _ABOUT_ALL
    element = design.find(action.target)
    if is_named and not any(target is element for target in targets_of(design, action.kind)):
        text = msg(
            "“{action}”: the design {design} has no “{id}” for this action.",
            action=action.command,
            design=design.label,
            id=action.target,
        )
        raise UnknownElement("action-target-unknown", text, subjects=(action.target,))
    if action.to is not None:
        design.node(action.to)
