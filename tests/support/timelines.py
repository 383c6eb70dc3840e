"""Further actions for a script, and the steps of a finished run by their kind or their words."""

from designer.model.scenario import Action, ActionKind, Movement, MovementKind


def cancels(target, at_s):
    return Action(kind=ActionKind.CANCEL, target=target, at_ms=round(at_s * 1000))


def drain(node):
    return Movement(kind=MovementKind.DRAIN, node=node)


def steps_of(timeline, kind):
    return [step for step in timeline.steps if step.kind is kind]


def subjects(timeline, kind):
    return [step.subject for step in steps_of(timeline, kind)]


def narrated(timeline, words):
    """Return the steps' texts that contain these words."""
    return [str(step.text) for step in timeline.steps if words in str(step.text)]
