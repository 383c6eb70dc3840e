"""Say what a saved scenario lacks in a design.

An edit never removes a scenario, even if it deletes an element that the scenario names. Undo, or adding the element
again, makes it playable again.
"""

from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg, msg_n
from designer.model.design import Design
from designer.model.scenario import Scenario
from designer.resilience.cluster.action_targets import check_targets

_MOST_NAMED = 5
_MISSING_BY_ERROR = {
    "witness-none": msg("the witness"),
    "mediator-none": msg("the mediator"),
    "replica-none": msg("the standby cluster"),
}


def why_not_playable(scenario: Scenario, design: Design) -> Message | None:
    """Return a sentence that says what the scenario needs and the design lacks, or None if it lacks nothing."""
    try:
        actions = dict.fromkeys(scenario.every_action())
    except UnknownElement as error:
        return error.message
    missing: dict[Message, None] = {}
    for action in actions:
        try:
            check_targets(design, action)
        except UnknownElement as error:
            if error.code in _MISSING_BY_ERROR:
                missing[_MISSING_BY_ERROR[error.code]] = None
            elif error.subjects:
                missing[msg("“{name}”", name=error.subjects[0])] = None
            else:  # a target that was mistyped in the file
                return error.message
    if not missing:
        return None
    named = list(missing)
    if len(named) > _MOST_NAMED:
        named[_MOST_NAMED:] = [msg_n("{n} more", "{n} more", len(named) - _MOST_NAMED)]
    return msg(
        "The scenario “{name}” needs what the design {design} does not have: {missing}.",
        name=scenario.name,
        design=design.label,
        missing=tuple(named),
    )
