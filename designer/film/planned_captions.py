"""Captions for planned work: requests, switching off and on, and VMs that are shut down."""

from collections.abc import Callable

from designer.base.texts import msg, msg_n, sentences
from designer.engine.kernel.step_kind import StepKind
from designer.film.topics import Caption, Passage, Topic
from designer.help.role_texts import counted
from designer.model.design import Design


def _own_step(_design: Design, passage: Passage) -> Caption:
    """Nodes that start at the same instant are named together."""
    first, *others = passage.steps
    if not others:
        return first.text, first.why
    if all(step.kind is StepKind.VM_START_REQUESTED for step in passage.steps):
        who = counted(len(passage.steps), roles=passage.has_roles)
        return msg("An administrator starts {who}", who=who), None
    also = msg("At the same time: {events}.", events=tuple(step.text for step in others))
    return first.text, sentences(first.why, also)


def _guests_stop(design: Design, passage: Passage) -> Caption:
    first = passage.steps[0]
    count = len({step.subject for step in passage.steps})
    if count == 1:
        return first.text, first.why
    who = counted(count, roles=passage.has_roles)
    title = msg_n("{who} shuts down", "{who} shut down", count, who=who)
    nodes = dict.fromkeys(passage.before.vm(step.subject).node for step in passage.steps)
    return title, msg("They were running on {nodes}.", nodes=tuple(map(design.name_of, nodes)))


PLANNED_TELLERS: dict[Topic, Callable[[Design, Passage], Caption]] = {
    Topic.REQUEST: _own_step,
    Topic.OPERATION: _own_step,
    Topic.WAIT: _own_step,
    Topic.POWER_OFF: _own_step,
    Topic.POWER_ON: _own_step,
    Topic.GUESTS_STOP: _guests_stop,
}
