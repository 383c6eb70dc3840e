"""Keep the summary on one page without smaller type.

If the page is too short, the paragraphs first move closer together. Then the picture goes; the chapter on the
architecture has it too. Then a table gives way to its short form, and then the last risks go, if that is enough; the
chapter on failures has them. So do the last causes of a review, which its note then names. A summary that is still too
long, such as one with long texts of the architect's, runs on to a second page.
"""

from collections.abc import Callable
from copy import replace

from designer.report.content import Block, Figure, GroupRow, Look, Paragraph, Section, Table
from designer.report.typesetting.styles import LOOKS

CLOSE_LOOKS = LOOKS | {
    Look.BODY: LOOKS[Look.BODY].clone("close-body", spaceAfter=4),
    Look.LEAD: LOOKS[Look.LEAD].clone("close-lead", spaceBefore=8, spaceAfter=3),
}
_LEAST_CAUSES = 3


def fitted_to_page(summary: Section, height_of: Callable[[Section], float], page_height: float) -> Section:
    """Return the summary without what it can spare, if it is otherwise too high for the page.

    ``height_of`` measures a summary whose paragraphs stand close.
    """
    if height_of(summary) <= page_height:
        return summary
    needed = tuple(block for block in summary.blocks if not (isinstance(block, Figure) and block.is_dispensable))
    without_picture = replace(summary, blocks=needed)
    if height_of(without_picture) <= page_height:
        return without_picture

    shorter = replace(summary, blocks=tuple(map(_in_short_form, needed)))
    while height_of(shorter) > page_height:
        blocks = tuple(map(_without_last_cause, map(_without_last_risk, shorter.blocks)))
        if blocks == shorter.blocks:
            return without_picture
        shorter = replace(shorter, blocks=blocks)
    return shorter


def _in_short_form(block: Block) -> Block:
    """A table stays whole if the architect has given it a caption or a note."""
    if not isinstance(block, Table) or not block.short_form or block.caption or block.note:
        return block
    return Paragraph(block.short_form, name=block.name)


def _without_last_cause(block: Block) -> Block:
    """The first causes stay, and all do if the architect has reworded the note."""
    if not isinstance(block, Table) or not block.notes_when_cut or len(block.rows) <= _LEAST_CAUSES:
        return block
    if block.note != block.notes_when_cut[len(block.rows) - 1]:
        return block
    return replace(block, rows=block.rows[:-1], note=block.notes_when_cut[len(block.rows) - 2])


def _without_last_risk(block: Block) -> Block:
    """The first risk stays, and so does one in the architect's words."""
    if not isinstance(block, Table) or len(block.row_names) < 2 or isinstance(block.rows[-1], GroupRow):
        return block
    return replace(block, rows=block.rows[:-1], row_names=block.row_names[:-1])
