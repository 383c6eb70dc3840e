"""What the left column says of each line of a scenario."""

from msgspec import Struct

from designer.base.errors import UnknownElement
from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, duration_text
from designer.drawing.graphics.ink import Role
from designer.engine.narration.actions import action_title
from designer.engine.narration.lines import Harm, ScenarioLine, brief_text
from designer.engine.narration.results import result_text
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.action_targets import check_targets

_MARKS = {
    Harm.NONE: ("circle-check", Role.ONLINE),
    Harm.UNFINISHED: ("ban", Role.PENDING),
    Harm.INTERRUPTED: ("alert-circle", Role.PENDING),
    Harm.DOWN: ("circle-x", Role.FAILED),
}


class LineRow(Struct, frozen=True):
    """What the list shows of one line of a scenario: its title, its icon, and its result in brief and in full.

    ``places`` are the indices of the line's actions, and ``action`` is the first of them.
    """

    places: range
    action: Action
    title: Message | str
    icon: str
    role: Role
    brief: Message | None = None
    result: Message | None = None

    @property
    def start(self) -> Message | None:
        """Says when the line starts, unless it waits for the cluster to settle."""
        after_ms = self.action.after_ms
        if not after_ms:
            return msg("With the previous action") if after_ms == 0 and self.places.start else None
        time = duration_text(after_ms * US_PER_MS)
        if not self.places.start:
            return msg("{time} after the start", time=time)
        return msg("{time} after the previous action", time=time)


def played_row(design: Design, line: ScenarioLine, action: Action) -> LineRow:
    icon, role = _MARKS[line.harm]
    if action.kind is ActionKind.WAIT and line.harm is Harm.NONE:
        icon, role = "clock", Role.DIM
    elif action.kind is ActionKind.FAIL and line.harm is Harm.NONE:
        icon, role = "alert-triangle", Role.PENDING  # no VM was hurt, but a part is broken
    return LineRow(
        line.places, action, line.title, icon, role, brief_text(design, line), result_text(design, line.result)
    )


def unplayed_row(design: Design, place: int, action: Action) -> LineRow:
    """Return the row of an action in a scenario that cannot be played."""
    places = range(place, place + 1)
    try:
        check_targets(design, action)
    except UnknownElement as error:
        brief = msg("Not in this design")
        title = action.command if action.target else action_title(design, action)
        return LineRow(places, action, title, "alert-triangle", Role.PENDING, brief, error.message)
    return LineRow(places, action, action_title(design, action), "circle", Role.FAINT)
