"""A variant's table of requirements with tried remedies, and how it stands among its rivals that meet the targets."""

from collections.abc import Sequence
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import meets_every_target, misses_no_target
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import RowId, Status
from designer.assessment.requirement_table.table import (
    RequirementTable,
    requirement_table,
    table_without_move,
)
from designer.comparison.improvements.remedy import changes_to_meet_targets
from designer.comparison.ranking.order import can_be_ranked, difference_of

_MENDABLE = frozenset({RowId.SERVER, RowId.COMPONENT, RowId.SITE, RowId.MEMORY})


def requirements_of(variant: Assessment, *, with_move: bool = True) -> RequirementTable:
    """Return the table for an output that shows actions or open points.

    An output that does not show the rows for planned moves saves their simulation by ``with_move``.
    """
    table = requirement_table(variant) if with_move else table_without_move(variant)
    return _with_tried_remedy(table, variant)


def is_least_costly(variant: Assessment, variants: Sequence[Assessment]) -> bool:
    """Whether it has rivals, meets every target, and costs no more than any of them that does.

    Errors do not count, and nor does a rival that awaits its vendor's support.
    """
    rivals = _rivals(variant, variants)
    if not rivals or not meets_every_target(variant):
        return False
    return all(
        difference_of(rival, variant).amount >= 0
        for rival in rivals
        if not rival.awaits_support and meets_every_target(rival)
    )


def is_alone_in_meeting_targets(variant: Assessment, variants: Sequence[Assessment]) -> bool:
    """Whether it has rivals, and meets every target while none of them does."""
    rivals = _rivals(variant, variants)
    return bool(rivals) and meets_every_target(variant) and not any(map(misses_no_target, rivals))


def cheaper_without_support(variant: Assessment, variants: Sequence[Assessment]) -> list[Assessment]:
    """Return the rivals that meet every target and cost less, but await their vendor's support."""
    awaiting = [rival for rival in _rivals(variant, variants) if rival.awaits_support]
    return [rival for rival in awaiting if meets_every_target(rival) and difference_of(rival, variant).amount < 0]


def _rivals(variant: Assessment, variants: Sequence[Assessment]) -> list[Assessment]:
    return [other for other in variants if other.design.id != variant.design.id and can_be_ranked(other)]


def _with_tried_remedy(table: RequirementTable, variant: Assessment) -> RequirementTable:
    """Where a small change makes the variant meet every target, that change is the action for the rows it mends."""
    missed = [row for row in table.rows if row.is_target and row.status is Status.MISSED]
    mended = [row for row in missed if row.id in _MENDABLE]
    changes = changes_to_meet_targets(variant) if mended else ()
    if not changes:
        return table
    action = actions.change_design(changes)
    return replace(table, rows=tuple(replace(row, action=action) if row in mended else row for row in table.rows))
