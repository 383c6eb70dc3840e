"""The rows of a comparison as the rows of a table."""

from designer.app.modes.compare.parts.compare_parts import RATING_STYLES
from designer.app.modes.compare.parts.key_cells import PLAYABLE
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell
from designer.assessment.failure_answers import OverviewAnswer
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Role


def title_cell(context: AppContext, title: Message) -> FactCell:
    name = context.text(title)
    return FactCell(name, bold=True, hint=name, wraps=True)


def answer_cell(context: AppContext, answer: OverviewAnswer, *, is_playable: bool = False) -> FactCell:
    """Return the cell with its mark. Its tooltip has the explanation."""
    text, note = context.text(answer.text), context.text(answer.note or "")
    sign, role = ("", Role.TEXT) if answer.tone is None else RATING_STYLES[answer.tone]
    click = context.text(msg("Click to play it in Simulate.")) if is_playable else ""
    hint = "\n".join(filter(None, (context.text(answer.reason), click)))
    return FactCell(text, role, hint=hint, letter=sign, note=note, key=PLAYABLE if is_playable else "", wraps=True)
