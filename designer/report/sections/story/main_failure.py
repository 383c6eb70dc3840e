"""The failure by which the summary and the slides judge a design: a lost site, or else a failed server."""

from designer.analysis.lookups import is_stretched
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.row import FailureFigures, RowId
from designer.assessment.requirement_table.table import judged_table
from designer.model.design import Design
from designer.report.sections.story.need import count_for_site_loss


def main_row_id(design: Design) -> RowId:
    """Return the row of a lost site if the design has two or must survive it, and otherwise that of a server."""
    return RowId.SITE if is_stretched(design) or count_for_site_loss(design) else RowId.SERVER


def main_figures(chosen: Assessment) -> FailureFigures | None:
    """Return the worst figures of all tiers that must survive the main failure; None if it is not assessed."""
    row = judged_table(chosen).overall(main_row_id(chosen.design))
    return None if row is None else row.figures
