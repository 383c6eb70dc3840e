"""The cells of the overview that quote a variant's table of requirements."""

from collections.abc import Sequence

from designer.assessment.assess import Assessment
from designer.assessment.conclusion import status_sentence
from designer.assessment.effect import Effect
from designer.assessment.event_result import vms_of_tiers
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.recovery import Means
from designer.assessment.recovery_texts import outage_cell
from designer.assessment.requirement_table.failure_rows import LAGGING_LOSS
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import RequirementTable, judged_table
from designer.assessment.targets_verdict import targets_verdict_of
from designer.base.texts import (
    Message,
    capitalised,
    msg,
    msg_in,
    msg_n,
    sentence_of,
    sentences,
    with_full_stop,
    with_label,
)
from designer.comparison.summary.subjects import text_without_row
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.tiers import tier_title
from designer.model.unknowns import DECIDE_FAILOVER, DECIDE_RESTARTS
from designer.planning.assumed_sizes import unknown_sentence

TONES = {None: None, Status.MET: Judgement.GOOD, Status.OPEN: Judgement.DOUBTFUL, Status.MISSED: Judgement.BAD}
_WITH_LIMIT = frozenset(
    {RowId.AVAILABILITY, RowId.EVACUATION, RowId.CPU, RowId.BANDWIDTH, RowId.LATENCY, RowId.WRITE_LATENCY}
)


def verdict(variant: Assessment, table: RequirementTable) -> OverviewAnswer:
    """Say whether the variant meets its targets. The explanation has each target with its result, and the errors."""
    found = targets_verdict_of(variant, table)
    reason = sentences(*(row.sentence for row in table.rows if row.is_target or row.is_open_point))
    if found.status is None:
        reason = status_sentence(variant)
    return OverviewAnswer(capitalised(found.text), reason, found.note, TONES[found.status])


def quote(variant: Assessment, table: RequirementTable, row_id: RowId) -> OverviewAnswer:
    """Give the subject's one result. The explanation has the target of each tier, and what settles an open row."""
    row = table.overall(row_id)
    if row is None:
        text = text_without_row(variant.design, row_id)
        return OverviewAnswer(capitalised(text), sentence_of(text))
    rows = table.of(row_id)
    actions = dict.fromkeys(sentence_of(own.action) for own in rows if own.action and own.status is Status.OPEN)
    reason = sentences(*(own.sentence for own in rows), *actions)
    note = joined(row.detail, _backup_tiers_note(variant.design, row, rows) if row_id is RowId.SITE else None)
    if row.status is Status.MET and _needs_administrator(row):  # or the green mark would puzzle
        note = joined(note, msg("manual recovery is accepted"))
    if row.status is Status.MISSED and row_id in _WITH_LIMIT:  # such a figure says little without its limit
        note = joined(note, msg("required: {required}", required=row.required))

    # The result of a race is its worse ending, which the architect should know.
    race = next((effect for effect in variant.singles.of() if effect.is_race and effect.event == _event(row)), None)
    if race is not None and not row.cannot_work:
        note, reason = joined(note, msg("if the wrong site wins the witness")), sentences(reason, race.explanation)
    return OverviewAnswer(capitalised(row.result), reason, note, TONES[row.status], _event(row), shown_by=row.shown_by)


def _needs_administrator(row: RequirementRow) -> bool:
    recovery = row.figures.recovery if row.figures else None
    return recovery is not None and recovery.means is Means.MANUAL


def _backup_tiers_note(design: Design, overall: RequirementRow, rows: Sequence[RequirementRow]) -> Message | None:
    """Name the tiers for which the result does not hold, because they rely on backup."""
    covered = overall.figures.tiers if overall.figures and not overall.cannot_work else ()
    others = [row for row in rows if covered and row.tier not in covered]
    if lost := tuple(tier_title(row.tier or "") for row in others if row.is_total_loss):
        return msg("all data of {tiers} is lost", tiers=lost)
    if not others or overall.kind.startswith(Means.OUTAGE.name):  # an outage's own detail counts them
        return None
    tiers = tuple(tier_title(row.tier or "") for row in others)
    count = len(vms_of_tiers(design, [row.tier or "" for row in others]))
    return msg_n("{n} VM ({tiers}) relies on backup", "{n} VMs ({tiers}) rely on backup", count, tiers=tiers)


def tiers_note(row: RequirementRow) -> Message | None:
    """Name the tiers for which a result holds, unless that is all VMs."""
    if row.figures is None or not row.figures.tiers or row.cannot_work:
        return None
    return msg("for {tiers}", tiers=tuple(map(tier_title, row.figures.tiers)))


def error_rows(table: RequirementTable) -> list[RequirementRow]:
    return [row for row in table.rows if row.id.startswith("error-")]


def open_error_rows(table: RequirementTable) -> list[RequirementRow]:
    """Return what is counted as design errors: one for each rule, unless a missed requirement says the same."""
    return [row for row in error_rows(table) if row.is_open_point]


def errors(table: RequirementTable) -> OverviewAnswer:
    """Count the errors, and name them. Accepted ones are named only where there is no other."""
    rows = error_rows(table)
    if not rows:
        return OverviewAnswer(msg("No errors"), msg("No design rule finds an error."))
    reason = sentences(*(row.sentence for row in rows))
    if missed := open_error_rows(table):
        text = msg_n("{n} design error", "{n} design errors", len(missed))
        return OverviewAnswer(text, reason, joined(*map(_error_name, missed)), Judgement.BAD)
    text = msg_n("{n} accepted error", "{n} accepted errors", len(rows))
    return OverviewAnswer(text, reason, joined(*(row.subject for row in rows)))


def _error_name(row: RequirementRow) -> Message:
    """Name an error by what is wrong, where its row says that, and otherwise by its rule."""
    return row.subject if row.detail is None else row.result


def point_texts(table: RequirementTable) -> list[Message]:
    """Word each open point: its rows, and then its action."""
    return [
        sentences(*(row.sentence for row in table.summed_up(point)), sentence_of(point.action))
        for point in table.open_points
    ]


def unknown_answer(design: Design, *, is_of_server: bool = False) -> OverviewAnswer | None:
    """Return what stands in place of a failure's result that depends on something unknown; None if it does not."""
    reason = unknown_sentence(design, DECIDE_RESTARTS if is_of_server else DECIDE_FAILOVER)
    if reason is None:
        return None
    return OverviewAnswer(msg_in("result", "Unknown"), reason, None, Judgement.DOUBTFUL)


def failover_answer(table: RequirementTable, effect: Effect) -> OverviewAnswer | None:
    """Return what the rows say instead of this failure's own figures; None unless those rest on a missed row."""
    needs_copy = effect.changes_site or effect.case is FailureCase.SITE
    if not needs_copy or effect.recovery.needs_backup:
        return None
    causes = [
        row for point in table.open_points for row in point.rows if row.status is Status.MISSED and not row.figures
    ]
    reason = sentences(*(row.sentence for row in causes))
    if table.cannot_fail_over:
        return OverviewAnswer(msg("Cannot work"), reason, None, Judgement.BAD, effect.event)
    if table.has_lagging_replicas and effect.changes_site:
        note = joined(outage_cell(effect.recovery), LAGGING_LOSS)
        return OverviewAnswer(effect.impact.label, reason, note, Judgement.DOUBTFUL, effect.event, loss=LAGGING_LOSS)
    return None


def backup_advice(variant: Assessment) -> Message | None:
    """Return the remedy for a slow or impossible restore after ransomware. No ranking shows it."""
    row = judged_table(variant).overall(RowId.RANSOMWARE)
    if row is None or row.action is None:
        return None
    return sentences(with_full_stop(with_label(row.title, row.whole_result)), sentence_of(row.action))


def _event(row: RequirementRow) -> str:
    return row.figures.event if row.figures else ""
