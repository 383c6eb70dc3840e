"""How a film shows which action of a scenario is playing: a line above the diagram, and a colour on the ruler."""

from bisect import bisect_right
from collections.abc import Sequence

from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.scene import FLOW_Z, SceneItem
from designer.engine.narration.lines import Harm, ScenarioLine
from designer.film.beat import FilmAct
from designer.model.scenario import ActionKind

_STYLE = Style(15, Face.SEMIBOLD, Role.PRIMARY)
_LEADING = 1.5
_INDENT = 8.0


def act_role(line: ScenarioLine) -> Role:
    """Return the colour of a scenario's line on the ruler."""
    kind = line.result.action.kind
    if kind is ActionKind.WAIT:
        return Role.OFFLINE
    if kind is ActionKind.FAIL:
        return Role.FAILED
    return Role.PRIMARY if line.harm is Harm.NONE else Role.PENDING


def heading_rect(diagram: Rect, lettering: Lettering) -> Rect:
    height = _LEADING * lettering.size(_STYLE)
    return Rect(diagram.x, diagram.y - height, diagram.width, height)


def act_heading(acts: Sequence[FilmAct], step: int, diagram: Rect, lettering: Lettering) -> SceneItem:
    """Build the line above the diagram that names the latest act to have begun by the step with this index."""
    number = max(1, bisect_right(acts, step, key=lambda act: act.line.result.steps.start))
    text = msg(
        "Action {number} of {total} · {title}", number=number, total=len(acts), title=acts[number - 1].line.title
    )
    rect = heading_rect(diagram, lettering)
    at = Point(rect.x + _INDENT, rect.y + 1.1 * lettering.size(_STYLE))
    line = lettering.line(text, at, _STYLE, room=rect.width - 2 * _INDENT)
    return SceneItem("act", "", FLOW_Z, (line,), rectangle(rect), rect)
