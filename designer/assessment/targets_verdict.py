"""Whether a variant meets its targets, as the first row of a comparison and its card on Requirements say it.

Each subject of the table that has a target counts once, however many tiers it has. An error, a vendor's confirmation
and the loss of all data are no targets. They have rows of their own, but the verdict mentions them, so that nobody
stops reading at a green mark.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import has_unsupported_nodes
from designer.assessment.requirement_table.row import NOT_ASSESSED, RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import RequirementTable
from designer.base.texts import Message, msg, msg_n, with_commas


class TargetsVerdict(Struct, frozen=True):
    """``note`` is in lower case, and says what is missed or open."""

    text: Message
    status: Status | None
    note: Message | None = None


def targets_verdict_of(variant: Assessment, table: RequirementTable) -> TargetsVerdict:
    targets = [row for row in table.rows if row.is_target]
    if not targets:
        return TargetsVerdict(NOT_ASSESSED, None)

    count = _subject_count(targets)
    missed = [row for row in targets if row.status is Status.MISSED]
    causes = [row for row in missed if not row.is_consequence] or missed
    if variant.idle_count or table.cannot_fail_over:
        return TargetsVerdict(msg("Cannot work"), Status.MISSED, _missed_note(causes))
    if has_unsupported_nodes(variant):
        return TargetsVerdict(msg("Cannot work"), Status.MISSED, msg("its storage does not support these servers"))
    if missed:
        text = msg_n("Misses {some} of {n} target", "Misses {some} of {n} targets", count, some=_subject_count(missed))
        return TargetsVerdict(text, Status.MISSED, _missed_note(causes))

    if undecided := [row for row in targets if row.status is Status.OPEN]:
        text, note = _open_texts(undecided, count)
        return TargetsVerdict(text, Status.OPEN, _reservation(table) or note)

    text, note = msg("Meets all targets"), _reservation(table)
    if any(row.is_open_point for row in table.of(RowId.VENDOR_SUPPORT)):
        return TargetsVerdict(text, Status.OPEN, with_commas(msg("if the vendor confirms its support"), note))
    return TargetsVerdict(text, Status.MET, note)


def _subject_count(rows: Sequence[RequirementRow]) -> int:
    return len({row.id for row in rows})


def _missed_note(rows: Sequence[RequirementRow]) -> Message | None:
    """Say what the missed target asks for. Several would not fit, and each has a marked row."""
    demands = list(dict.fromkeys(row.demand or row.subject for row in rows))
    if len(demands) > 1:
        return msg("see the marked rows below")
    return next(iter(demands), None)


def _open_texts(undecided: Sequence[RequirementRow], target_count: int) -> tuple[Message, Message | None]:
    """Return the verdict and its note for a variant that misses no target, but has open ones."""
    if all(row.awaits_witness for row in undecided):
        return msg("1 target awaits a decision"), msg("automatic site recovery; all others are met")
    open_count = _subject_count(undecided)
    text = msg_n("{n} target is still open", "{n} targets are still open", open_count)
    return text, msg("no other target is missed") if open_count < target_count else None


def _reservation(table: RequirementTable) -> Message | None:
    """Name the gravest thing that counts against a variant although it misses no target."""
    missed = [row for row in table.rows if row.status is Status.MISSED]
    if errors := [row for row in missed if row.is_finding]:
        return msg_n("but it has {n} design error", "but it has {n} design errors", len(errors))
    if missed:
        return msg("but all data can be lost")
    return None
