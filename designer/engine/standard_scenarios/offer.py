"""A standard scenario as one design plays it, and the parameters that the user can change in it."""

from collections.abc import Mapping
from enum import StrEnum

from msgspec import Struct

from designer.base.errors import UnknownElement
from designer.base.texts import Message, as_message, msg
from designer.engine.sequence.timed_form import actions_in_order
from designer.model.design import Design
from designer.model.scenario import ActionKind, Scenario

AD_HOC_ID = "run"
"""The id of a scenario that is not saved."""
VM_MOVES = (ActionKind.MIGRATE, ActionKind.QUICK, ActionKind.MOVE)


class ScenarioParameter(StrEnum):
    """What the user can change in a standard scenario."""

    VM = "vm"
    VOLUME = "lun"
    NODE = "node"
    ARRAY = "array"
    DRIVE = "drive"
    SWITCH = "switch"
    ROUTE = "link"
    RACE_WINNER = "race"
    TO = "to"
    KIND = "kind"


class ParameterChoice(Struct, frozen=True):
    """The values of a parameter with their names, and the value in use."""

    parameter: ScenarioParameter
    options: Mapping[str, Message | str]
    value: str


class Offer(Struct, frozen=True):
    """A scenario with its title in a menu. ``lack`` says why a saved scenario cannot be played."""

    title: Message | str
    scenario: Scenario
    choices: tuple[ParameterChoice, ...] = ()
    lack: Message | None = None


def not_applicable(reason: Message) -> UnknownElement:
    """Return the error by which a standard scenario says what the design lacks."""
    return UnknownElement("scenario-not-applicable", reason)


def choose(
    parameter: ScenarioParameter,
    options: Mapping[str, Message | str],
    wanted: Mapping[str, str],
    default: str | None = None,
) -> ParameterChoice:
    """Choose the wanted value if it is among the options, or else the default, or else the first option."""
    value = next(value for value in (wanted.get(parameter), default, *options) if value and value in options)
    return ParameterChoice(parameter, options, value)


def node_names(design: Design, *, without: str = "") -> dict[str, Message]:
    """Return the nodes' names by id, each with its site if the nodes are at several."""
    return {
        node.id: as_message(node.name)
        if len(design.nodes_in(node.site)) == len(design.nodes)
        else msg("{node} · {site}", node=node.name, site=design.site(node.site).name)
        for node in design.nodes
        if node.id != without
    }


def parameters_of(scenario: Scenario) -> dict[str, str]:
    """Return the parameter values with which a standard scenario would equal this one."""
    parameters: dict[str, str] = {}
    for action in actions_in_order(scenario):
        if action.kind in VM_MOVES:
            return {
                ScenarioParameter.KIND: action.kind.value,
                ScenarioParameter.VM: action.target,
                ScenarioParameter.TO: action.to or "",
            }
        if action.kind is ActionKind.MOVE_VOLUME:
            return {ScenarioParameter.VOLUME: action.target, ScenarioParameter.TO: action.to or ""}
        if action.kind is ActionKind.DRAIN:
            return {ScenarioParameter.NODE: action.target}
        for loss in action.target.split("+"):
            kind, _, element_id = loss.partition(":")
            parameters.setdefault(kind, element_id)
    parameters.setdefault(ScenarioParameter.RACE_WINNER, "")  # the usual winner is not written in a scenario
    return parameters
