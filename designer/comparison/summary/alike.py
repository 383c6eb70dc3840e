"""Decide whether all variants fare alike in a row, so that it is printed once.

They do if their cells are equal. They also do if only a time differs, and by too little to affect the ranking: a site
that is recovered in 2.5 min or in 2.7 min is no reason to prefer a variant. The shared cell then has the longest time.
"""

from collections.abc import Sequence
from copy import replace

from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import joined
from designer.assessment.recovery import Recovery
from designer.assessment.requirement_table.row import RequirementRow
from designer.base.texts import msg
from designer.comparison.ranking.measures import is_noticeably_shorter
from designer.infrastructure.backup.restore import estimate_text
from designer.infrastructure.storage.racks import is_campus_among_sites
from designer.model.design import Design


def shared_answer(
    designs: Sequence[Design], cells: Sequence[OverviewAnswer], rows: Sequence[RequirementRow | None]
) -> OverviewAnswer | None:
    """Return the one answer for all variants; None if they differ. ``rows`` are what the ``cells`` quote."""
    if len(cells) < 2 or len({(str(cell.text), cell.tone) for cell in cells}) > 1:
        return None
    if len({str(cell.note) for cell in cells}) == 1:
        return cells[0]

    recoveries = [_plain_recovery(row) for row in rows]
    is_of_racks = any(is_campus_among_sites(design, designs) for design in designs)
    if not rows or None in recoveries or is_of_racks:
        return None
    known = list(filter(None, recoveries))
    if len({(recovery.means, recovery.loss, recovery.loss_s, recovery.certainty) for recovery in known}) > 1:
        return None
    times_s = [recovery.time_s for recovery in known]
    if not min(times_s) or is_noticeably_shorter(min(times_s), max(times_s)):
        return None

    slowest = cells[times_s.index(max(times_s))]
    longest = str(estimate_text(max(times_s)))
    timed = zip(designs, times_s, strict=True)
    faster = tuple(design.label for design, time_s in timed if str(estimate_text(time_s)) != longest)
    if not faster:
        return None
    return replace(slowest, note=joined(slowest.note, msg("slightly faster in {labels}", labels=faster)))


def _plain_recovery(row: RequirementRow | None) -> Recovery | None:
    """Return the row's recovery, if that says all there is: no VM stays off, and no other failure is worse."""
    if row is None or row.figures is None or row.shown_by is None:
        return None
    is_whole = not (row.figures.others or row.figures.tiers or row.figures.is_limited or row.shown_by.off_count)
    return row.figures.recovery if is_whole else None
