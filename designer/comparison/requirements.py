"""A variant's table of requirements, with what only the other variants can tell.

A default target that holds is met. But if a variant without it would cost a tenth less than the one that ranks first,
the client should confirm that it is wanted, and its row is open in every variant. For example, automatic failover is a
default, and rules out Hyper-V Replica.
"""

from collections.abc import Sequence
from copy import replace

from designer.assessment.assess import Assessment
from designer.assessment.assumed_targets import assumed_fact_id
from designer.assessment.conclusion import meets_every_target, misses_no_target
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import (
    RequirementTable,
    requirement_table,
    table_without_evacuation,
    table_without_move,
)
from designer.base.texts import msg, with_semicolons
from designer.comparison.improvements.remedy import changes_to_meet_targets
from designer.comparison.questions.single_servers import LEAST_SAVING, single_servers_question
from designer.comparison.questions.targets import facts_to_ask
from designer.comparison.ranking.common_targets import on_common_targets
from designer.comparison.ranking.order import can_be_ranked, difference_of, first_ranked, is_ruled_out, missed_only_by
from designer.infrastructure.storage.racks import worded_for
from designer.model.design import Design

_MENDED_BY_SUGGESTION = frozenset({RowId.SERVER, RowId.COMPONENT, RowId.SITE, RowId.MEMORY})


def requirements_of(
    variant: Assessment, variants: Sequence[Assessment] = (), *, with_move: bool = True
) -> RequirementTable:
    """Return the table that every output quotes. ``variants`` are those compared, and may include this one.

    An output that does not show the row for a planned move saves its simulation by ``with_move``.
    """
    return _with_tried_remedy(results_of(variant, variants, with_move=with_move), variant)


def results_of(variant: Assessment, variants: Sequence[Assessment] = (), *, with_move: bool = True) -> RequirementTable:
    """Return the same results and statuses sooner, for an output that shows neither actions nor open points."""
    table = requirement_table(variant) if with_move else table_without_move(variant)
    return _with_costly_defaults(table, variant, variants)


def results_without_evacuation(variant: Assessment, variants: Sequence[Assessment]) -> RequirementTable:
    """Return :func:`results_of` without the time for emptying a site, unless that has a target."""
    return _with_costly_defaults(table_without_evacuation(variant), variant, variants)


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


def _with_costly_defaults(
    table: RequirementTable, variant: Assessment, variants: Sequence[Assessment]
) -> RequirementTable:
    has_met_default = any(row.assumed_facts and row.status is Status.MET for row in table.rows)
    if not has_met_default or not can_be_ranked(variant):
        return table
    compared = [other for other in variants if can_be_ranked(other)]
    if all(other.design.id != variant.design.id for other in compared):
        compared.append(variant)
    first = first_ranked(compared)
    costly = _costly_defaults(first, _rivals(first, compared))
    rows = tuple(_opened(variant.design, row, costly) for row in table.rows)
    opened_ids = {row.id for row in rows if row.is_open_point} - {row.id for row in table.rows if row.is_open_point}
    totals = tuple(_unconfirmed(total) if total.id in opened_ids else total for total in table.totals)
    return replace(table, rows=rows, totals=totals)


def _opened(design: Design, row: RequirementRow, costly_fact_ids: Sequence[str]) -> RequirementRow:
    fact_id = next((fact_id for fact_id in costly_fact_ids if fact_id in row.assumed_facts), None)
    if fact_id is None or row.status is not Status.MET:
        return row
    action = worded_for(actions.CONFIRM_TARGET[fact_id], design)
    return replace(_unconfirmed(row), status=Status.OPEN, action=action)


def _unconfirmed(row: RequirementRow) -> RequirementRow:
    """Say why the row is open although its result is good."""
    return replace(row, detail=with_semicolons(row.detail, msg("the target is not confirmed")))


def _costly_defaults(variant: Assessment, rivals: Sequence[Assessment]) -> list[str]:
    """Return the facts of the default targets that alone hold back a variant which costs a tenth less."""
    own, *others = on_common_targets([variant, *rivals])
    fact_ids: list[str] = []
    for rival in others:
        saving = -difference_of(rival, own).amount
        if rival.idle_count or is_ruled_out(rival) or saving < LEAST_SAVING * own.total.amount:
            continue
        obstacles = [assumed_fact_id(variant.design, check) for check in missed_only_by(rival, own)]
        if all(obstacles):
            fact_ids += facts_to_ask(list(filter(None, obstacles)))

    # Propose leaves out one server at each site while a default target rules that out, so no rival shows its cost.
    question = single_servers_question([own, *others])
    if question is not None and question.amount >= LEAST_SAVING * own.total.amount:
        fact_ids += question.assumptions
    return fact_ids


def _with_tried_remedy(table: RequirementTable, variant: Assessment) -> RequirementTable:
    """Where a small change makes the variant meet every target, that change is the action for the rows it mends."""
    mended = [row for row in table.rows if row.id in _MENDED_BY_SUGGESTION and row.status is Status.MISSED]
    changes = changes_to_meet_targets(variant) if mended else ()
    if not changes:
        return table
    action = actions.change_design(changes)
    return replace(table, rows=tuple(replace(row, action=action) if row in mended else row for row in table.rows))
