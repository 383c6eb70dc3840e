"""Say what a saved scenario lacks in a design.

An edit never removes a scenario, even if it deletes an element that the scenario names. Undo, or adding the element
again, makes it playable again.
"""

from collections.abc import Sequence

from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg, msg_n
from designer.model.design import Design
from designer.model.scenario import Scenario, ScenarioName
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.second_site import copies_any_data

_MOST_NAMED = 5
_MISSING_BY_ERROR = {
    "witness-none": msg("the witness"),
    "mediator-none": msg("the mediator"),
    "replica-none": msg("the standby cluster"),
}


def why_not_playable(scenario: Scenario, design: Design) -> Message | None:
    """Return a sentence that says what the scenario needs and the design lacks, or None if it lacks nothing."""
    if scenario.from_runbook is not None and (lacking := _missing_for_generated(scenario, design)):
        return _needs_text(scenario, design, lacking)
    added = (action for addition in scenario.additions for action in (addition.action, addition.step) if action)
    try:
        actions = dict.fromkeys((*scenario.every_action(), *added))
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
    return _needs_text(scenario, design, list(missing))


def _missing_for_generated(scenario: Scenario, design: Design) -> list[Message]:
    if not design.vms:
        return [msg("VMs")]
    if scenario.from_runbook is ScenarioName.PATCH_NIGHT:
        return []
    sites_with_nodes = {node.site for node in design.nodes}
    if len(sites_with_nodes) <= 1 or not copies_any_data(design):
        return [msg("servers and a copy of the VMs at a second site")]
    if scenario.site is None or scenario.site in sites_with_nodes:
        return []
    return [
        msg(
            "servers at “{site}”",
            site=design.name_of(scenario.site) if scenario.site in design.by_id else scenario.site,
        )
    ]


def _needs_text(scenario: Scenario, design: Design, missing: Sequence[Message]) -> Message | None:
    if not missing:
        return None
    named = list(missing)
    if len(named) > _MOST_NAMED:
        named[_MOST_NAMED:] = [msg_n("{n} more", "{n} more", len(named) - _MOST_NAMED)]
    return msg(
        "The scenario “{name}” cannot run, because the variant {design} lacks the following: {missing}.",
        name=scenario.name,
        design=design.label,
        missing=tuple(named),
    )
