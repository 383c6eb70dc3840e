"""Keep the summary on one page without smaller type.

If the page is too short, the paragraphs first move closer together. Then the picture goes; the chapter on the
architecture has it too. A summary that is still too long runs on to a second page.
"""

from collections.abc import Callable

from designer.base.replace import replace
from designer.report.content import Figure, Look, Section
from designer.report.typesetting.styles import LOOKS

CLOSE_LOOKS = LOOKS | {
    Look.BODY: LOOKS[Look.BODY].clone("close-body", spaceAfter=4),
    Look.LEAD: LOOKS[Look.LEAD].clone("close-lead", spaceBefore=8, spaceAfter=3),
}


def fitted_to_page(summary: Section, height_of: Callable[[Section], float], page_height: float) -> Section:
    """Return the summary without its dispensable figures, if it is otherwise too high for the page.

    ``height_of`` measures a summary whose paragraphs stand close.
    """
    needed = tuple(block for block in summary.blocks if not (isinstance(block, Figure) and block.is_dispensable))
    if len(needed) == len(summary.blocks) or height_of(summary) <= page_height:
        return summary
    return replace(summary, blocks=needed)
